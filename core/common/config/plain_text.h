// Details of how Apache ZooKeeper reads the text of a zoo.cfg.
#pragma once

#include <string>
#include <string_view>

namespace zk::config {

// Returns the position of the space before a trailing comment, as in "/data # old", or npos if there is none.
std::size_t commentStart(std::string_view value);

// Returns the name as Apache ZooKeeper reads it. It decodes the file as Latin-1, so UTF-8 "é" becomes "Ã©".
std::string readAsLatin1(std::string_view name);

} // namespace zk::config
