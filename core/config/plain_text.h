// Details of how Apache ZooKeeper reads the text of a zoo.cfg.
#pragma once

#include <string>
#include <string_view>

namespace zk::config {

// Where a remark begins behind a value, such as the blank in "/data # old"; npos: there is none.
std::size_t remarkIn(std::string_view value);

// A name as Apache's server has it, which reads the file in Latin-1: "é" of UTF-8 becomes "Ã©".
std::string readAsLatin1(std::string_view name);

} // namespace zk::config
