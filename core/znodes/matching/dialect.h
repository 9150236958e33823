// Translates a pattern into the syntax of PCRE2. The functions may be called on any thread.
#pragma once

#include "matching/pattern.h"

#include <string_view>

namespace zk::matching {

// The rules by which a regular expression is read. Both dialects accept \uXXXX, as Java and Python do.
// In both, \n also matches CRLF, except in a set, in a lookbehind, or if the expression has \r.
enum class Dialect {
    Perl,
    // The dialect of the shell's `find`. It adds grep's \<, \>, \` and \', and the classes \l, \u, \L and \U.
    // An expression that names a byte above \x7F matches bytes. One that is only ASCII matches characters in
    // UTF-8 text, and bytes in any other value.
    Find,
};

// A regular expression for PCRE2.
struct Expression {
    std::string text;
    bool matchesBytes = false;         // If false, it matches the characters of UTF-8 text.
    bool namesEnd = false;             // True if it has \z, which must also match after the last line.
    bool matchesBinaryAsBytes = false; // If true, it matches bytes in a value that is not valid UTF-8.
};

// Returns the expression for a pattern, without the conditions for whole words. It may be invalid.
Expression translate(const Pattern& pattern, Dialect dialect);

// Returns the regular expression that matches exactly this text, in the Perl dialect.
std::string escapeRegex(std::string_view text);

} // namespace zk::matching
