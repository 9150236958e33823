// These functions reproduce details of how Apache ZooKeeper reads a zoo.cfg.
#pragma once

#include <string_view>

namespace zk::config {

// Returns the position of the space before a trailing comment, as in "/data # old", or npos if there is none.
std::size_t commentStart(std::string_view value);

// Returns true if the line ends in an unescaped backslash.
bool continuesOnNextLine(std::string_view line);

} // namespace zk::config
