// Translates a pattern into the syntax of PCRE2. The functions may be called on any thread.
#pragma once

#include "matching/pattern.h"

#include <string_view>

namespace zk::matching {

// A regular expression for PCRE2.
struct Expression {
    std::string text;
    bool matchesBytes = false; // If false, it matches the characters of UTF-8 text.
    bool namesEnd = false;     // True if it has \z, which must also match after the last line.
};

// Returns the expression for a pattern, without the conditions for whole words. It may be invalid.
//
// The expression may contain \uXXXX, as in Java and Python. Its \n also matches CRLF, except in a set, in a
// lookbehind, or if the expression has \r.
Expression translate(const Pattern& pattern);

// Returns the regular expression that matches exactly this text.
std::string escapeRegex(std::string_view text);

} // namespace zk::matching
