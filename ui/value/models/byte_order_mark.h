// Recognises the byte order marks of the Unicode encodings.
#pragma once

#include <string_view>

namespace viv {

// Returns the encoding's byte order mark if the bytes start with it, and otherwise an empty string.
inline std::string_view byteOrderMarkOf(std::string_view bytes, std::string_view encoding) {
    const std::string_view mark = encoding == "UTF-8"      ? "\xef\xbb\xbf"
                                  : encoding == "UTF-16LE" ? "\xff\xfe"
                                  : encoding == "UTF-16BE" ? "\xfe\xff"
                                                           : "";
    return bytes.starts_with(mark) ? mark : std::string_view();
}

} // namespace viv
