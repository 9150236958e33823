// The values that describe a search in text and its result. matcher.h performs the search.
#pragma once

#include <string>

namespace zk::matching {

// Literal text, or a Perl-style regular expression in which ^ and $ match at each line.
struct Pattern {
    std::string text;
    bool isRegex = false;
    bool ignoresCase = false;
    bool matchesWholeWord = false; // If true, a match must not begin or end inside a word or a number.
};

// A part of a text, in bytes. `end` is exclusive.
struct Range {
    std::size_t begin = 0, end = 0;
    bool operator==(const Range&) const = default;
};

} // namespace zk::matching
