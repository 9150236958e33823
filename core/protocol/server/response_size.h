// Estimates the size of a read's response before the read is executed, so that a server can stop accepting
// requests whose responses it could not hold.
#pragma once

#include "tree/data_tree.h"

namespace zk::server {

// Returns the approximate size in bytes of the response to a read, given the current tree. Each value counts
// as at least `leastValue` bytes, because a write that precedes the read may enlarge it. An invalid request,
// and one whose response is always small, counts as 0.
std::size_t expectedResponseSize(const tree::DataTree& tree, SessionId session, jute::OpCode op,
                                 std::string_view body, std::size_t leastValue);

} // namespace zk::server
