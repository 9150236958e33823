// Functions shared by viv's Windows sources. Names are passed in UTF-8, as the program's manifest specifies.
#pragma once

#include "base/result.h"

#include <string>

#include <windows.h>

namespace zk::viv {

// Returns an error that consists of `what` and the system's message for the error number.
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

// Returns the path of this executable.
inline std::wstring ownProgram() {
    std::wstring name(32768, L'\0'); // The maximum path length.
    name.resize(GetModuleFileNameW(nullptr, name.data(), DWORD(name.size())));
    return name;
}

} // namespace zk::viv
