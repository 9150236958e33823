// What viv's files for Windows share. Names are passed in UTF-8, which the program's manifest asks for.
#pragma once

#include "base/result.h"

#include <string>

#include <windows.h>

namespace zk::viv {

// `what` could not be done, and the system's reason.
inline Error systemError(const Sentence& what, DWORD number = GetLastError()) {
    const boost::system::error_code code(static_cast<int>(number), boost::system::system_category());
    return {code, Core::tr("%1: %2", what, code)};
}

inline std::string utf8(std::wstring_view text) {
    std::string bytes(text.size() * 3, '\0');
    bytes.resize(std::size_t(WideCharToMultiByte(CP_UTF8, 0, text.data(), int(text.size()), bytes.data(),
                                                 int(bytes.size()), nullptr, nullptr)));
    return bytes;
}

// The file that this program runs from.
inline std::wstring ownProgram() {
    std::wstring name(32768, L'\0'); // no path is longer
    name.resize(GetModuleFileNameW(nullptr, name.data(), DWORD(name.size())));
    return name;
}

} // namespace zk::viv
