// Asks the operating system whether a port of this machine is in use.
#pragma once

#include <cstdint>
#include <string>

namespace viv {

// Returns true if binding the TCP port fails because another socket has it. `host` is an IP address; for a
// host name, the loopback address is checked. The call does not block and sends nothing.
bool isPortInUse(const std::string& host, std::uint16_t port);

} // namespace viv
