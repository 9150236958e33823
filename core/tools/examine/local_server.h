// Polls a server on this machine without opening a session.
#pragma once

#include "health/local_server.h"

#include <string>

namespace zk::examine {

// Sends `srvr` to the loopback address, at this client port or at that of this zoo.cfg. It blocks for a few
// seconds at most, and may be called on any thread. Fails if the file is invalid or has no fixed port.
// The result has no configuration if the dataDir is relative, because its myid cannot be located.
Result<health::LocalServer> pollLocalServer(const std::string& portOrFile);

} // namespace zk::examine
