// Finds the escape sequences that name a character by its number: \u9000, \U0001F600, &#36864; and &#x9000;.
// Their digits are not text, so a replacement must not change some of them. The function may be called on any
// thread.
#pragma once

#include "matching/pattern.h"

#include <optional>
#include <string_view>

namespace zk::matching {

// Returns the escape sequence that a cut at this byte offset would split, if there is one. A doubled
// backslash makes no difference, because that is how JSON inside a JSON string is escaped.
std::optional<Range> numericEscapeAround(std::string_view text, std::size_t offset);

} // namespace zk::matching
