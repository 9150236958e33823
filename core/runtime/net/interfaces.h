// Lists the addresses of this machine's network interfaces. The function may be called on any thread.
#pragma once

#include <string>
#include <vector>

namespace zk::net {

// Returns the addresses of the interfaces that are up, as text. They include loopback and link-local
// addresses. The list is empty if the system cannot provide them.
std::vector<std::string> interfaceAddresses();

} // namespace zk::net
