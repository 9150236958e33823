// Converts UTF-8, the encoding of all text in Vivarium, to a file system path. On Windows, a path constructed
// from a plain string would be decoded with a different encoding.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

namespace zk {

inline std::filesystem::path pathOf(std::string_view text) {
    return std::u8string(text.begin(), text.end());
}

// Returns the path as UTF-8, with forward slashes.
inline std::string pathText(const std::filesystem::path& path) {
    const std::u8string text = path.generic_u8string();
    return {text.begin(), text.end()};
}

} // namespace zk
