// The order in which people look for names: digits count as numbers ("node-2" before "node-10"), the rest
// byte by byte. A strict weak ordering; names that differ are never equal.
#pragma once

#include <algorithm>
#include <cstring>
#include <string_view>

namespace zk::acts {

inline bool naturallyBefore(std::string_view a, std::string_view b) {
    const auto isDigit = [](char c) { return c >= '0' && c <= '9'; };
    // What two names begin with in common decides nothing, but a number is read whole. The names of a large
    // level have much in common, so this is where its sorting spends its time.
    const std::size_t shorter = std::min(a.size(), b.size());
    std::size_t common = 0;
    for (std::size_t left = 0, right = 0; common + sizeof left <= shorter; common += sizeof left) {
        std::memcpy(&left, a.data() + common, sizeof left);
        std::memcpy(&right, b.data() + common, sizeof right);
        if (left != right) break;
    }
    while (common < shorter && a[common] == b[common])
        ++common;
    while (common > 0 && isDigit(a[common - 1]))
        --common;
    std::size_t i = common, j = common;
    while (i < a.size() && j < b.size()) {
        if (!isDigit(a[i]) || !isDigit(b[j])) {
            if (a[i] != b[j]) return static_cast<unsigned char>(a[i]) < static_cast<unsigned char>(b[j]);
            ++i, ++j;
            continue;
        }
        const auto number = [&](std::string_view text, std::size_t& at) {
            while (at + 1 < text.size() && text[at] == '0' && isDigit(text[at + 1]))
                ++at;
            const std::size_t first = at;
            while (at < text.size() && isDigit(text[at]))
                ++at;
            return text.substr(first, at - first);
        };
        const std::string_view left = number(a, i), right = number(b, j);
        if (left.size() != right.size()) return left.size() < right.size();
        // Numbers are short, so a loop is faster than the library calls that compare two strings.
        for (std::size_t digit = 0; digit < left.size(); ++digit)
            if (left[digit] != right[digit]) return left[digit] < right[digit];
    }
    if (i < a.size() || j < b.size()) return j < b.size();
    return a < b; // the same but for leading zeros
}

} // namespace zk::acts
