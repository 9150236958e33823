// The regular expressions of auth_to_local rules, with a bound on the work that matching may take. This
// header is private to the module. The functions may be called on any thread.
#pragma once

#include "base/result.h"

#include <cstddef>
#include <string>
#include <string_view>

namespace zk::sasl {

// Fails if the pattern is invalid, or if the replacement refers to a group that the pattern lacks.
Result<void> checkPattern(const std::string& pattern, std::string_view replacement = {});

// The next two functions subtract the steps that they take from `steps`, and fail if none are left.

// Returns true if the pattern matches the whole text.
Result<bool> matchesPattern(const std::string& pattern, std::string_view text, std::size_t& steps);
// Replaces the first match or all matches, as Java's Matcher does. Fails if the result exceeds kNameLimit.
Result<std::string> replacePattern(const std::string& pattern, std::string_view replacement, bool all,
                                   std::string_view text, std::size_t& steps);

} // namespace zk::sasl
