// Lays out text for a terminal. The functions may be called on any thread.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace zk::shell {

// Returns one line per row, with two spaces between the columns. All rows must have the same length.
std::string alignedColumns(const std::vector<std::vector<std::string>>& rows);

// Appends the words to `start` in lines of at most `width` bytes, unless a single word is longer. Further
// lines are indented by the length of `start`.
std::string wrappedAfter(const std::string& start, std::string_view words, std::size_t width);

} // namespace zk::shell
