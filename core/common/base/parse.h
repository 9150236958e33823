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

// The next five functions return views of `text`, which must outlive them.

// Removes spaces, tabs, form feeds and line breaks from both ends of the text.
std::string_view trimmed(std::string_view text);
// Removes the text up to and including the first separator, and returns it without the separator. If there is
// none, it takes the whole text.
std::string_view takeUntil(std::string_view& text, char separator);
// Removes the first line from the text, and returns it without its LF or CR LF.
std::string_view takeLine(std::string_view& text);
// Splits the text at each separator. Empty parts are kept, so there is always at least one part.
std::vector<std::string_view> splitAt(std::string_view text, char separator);
// Splits a list at each separator, trims the items and drops the empty ones.
std::vector<std::string_view> listItems(std::string_view text, char separator);

// Decodes %XX, and keeps invalid escapes. A plus sign becomes `plus`: a space, except in the path of a URL.
std::string urlDecoded(std::string_view text, char plus = ' ');

} // namespace zk
