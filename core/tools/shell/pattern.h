// The patterns of `find`: globs, literal text and regular expressions. Ignoring case affects only ASCII
// letters. A matcher may be used on any thread.
#pragma once

#include "base/result.h"

#include <functional>
#include <string>
#include <string_view>

namespace zk::shell {

// Returns true if the text matches. Fails if a regular expression needs too much time or memory for it.
using Matcher = std::function<Result<bool>(std::string_view text)>;

// Matches the whole text against a glob with *, ?, [a-z], [!a-z] and backslash escapes.
Matcher globMatcher(std::string_view glob, bool ignoreCase);
// Matches any text that contains `part`.
Matcher substringMatcher(std::string_view part, bool ignoreCase);
// Matches any text in which the Perl-style regular expression finds a match. Fails if it is invalid.
Result<Matcher> regexMatcher(const std::string& expression, bool ignoreCase);

} // namespace zk::shell
