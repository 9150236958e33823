// Small parsers for text that any module may need. They do not depend on the locale, and may be called on any
// thread.
#pragma once

#include "base/ids.h"

#include <charconv>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace zk {

// Returns the integer that is the whole text, or nothing if the text is not one or the type cannot hold it.
// Spaces, a plus sign and a prefix such as 0x are not accepted. Only a signed type accepts a minus sign.
template <class Integer = std::int64_t>
std::optional<Integer> parseInteger(std::string_view text, int base = 10) {
    Integer number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
    if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
    return number;
}

// Parses a session ID in hexadecimal, with or without 0x. Returns nothing if the text is not one.
inline std::optional<SessionId> parseSessionId(std::string_view text) {
    if (text.starts_with("0x") || text.starts_with("0X")) text.remove_prefix(2);
    const auto bits = parseInteger<std::uint64_t>(text, 16);
    return bits ? std::optional(static_cast<SessionId>(*bits)) : std::nullopt;
}

// Splits the text at each separator. Empty parts are kept, so there is always at least one part.
inline std::vector<std::string_view> splitAt(std::string_view text, char separator) {
    std::vector<std::string_view> parts;
    for (std::size_t end = 0; (end = text.find(separator)) != std::string_view::npos;
         text.remove_prefix(end + 1))
        parts.push_back(text.substr(0, end));
    parts.push_back(text);
    return parts;
}

} // namespace zk
