#include "matching/numeric_escape.h"

#include <algorithm>

namespace zk::matching {
namespace {

constexpr std::size_t kLongestEscapeBytes = 12;

// Returns the length of the escape sequence with which the text begins, or 0.
std::size_t numericEscapeLength(std::string_view text) {
    constexpr std::string_view kDecimal = "0123456789", kHexadecimal = "0123456789abcdefABCDEF";
    text = text.substr(0, kLongestEscapeBytes);

    if (text.starts_with("\\u") || text.starts_with("\\U")) {
        const std::size_t length = text[1] == 'u' ? 6 : 10;
        return std::min(text.find_first_not_of(kHexadecimal, 2), text.size()) >= length ? length : 0;
    }
    if (!text.starts_with("&#")) return 0;

    const bool isHexadecimal = text.starts_with("&#x");
    const std::size_t firstDigit = isHexadecimal ? 3 : 2;
    const std::size_t end = text.find_first_not_of(isHexadecimal ? kHexadecimal : kDecimal, firstDigit);
    return end != std::string_view::npos && end > firstDigit && text[end] == ';' ? end + 1 : 0;
}

} // namespace

std::optional<Range> numericEscapeAround(std::string_view text, std::size_t offset) {
    for (std::size_t begin = offset - std::min(offset, kLongestEscapeBytes); begin < offset; ++begin) {
        if (text[begin] != '\\' && text[begin] != '&') continue;

        const std::size_t end = begin + numericEscapeLength(text.substr(begin));
        if (end > offset) return Range{begin, end};
    }
    return {};
}

} // namespace zk::matching
