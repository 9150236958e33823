// Stores the options of `viv server start` in <dataDir>/viv-server.options, so that a restart cannot weaken a
// server by forgetting one. The file never contains a secret. The functions block.
#pragma once

#include "viv/server/server_config.h"

namespace zk::viv {

// Stores the options, and the system properties from the environment. If there are none, the file is deleted.
Result<void> saveStartOptions(const ServerArguments& arguments, const config::ServerConfig& config);

// Returns `given` with those options of the last start that it does not set, and with the system
// properties that the environment no longer sets. It lists them on standard error. Fails if the file is
// invalid, or if a secret of that start is not set any more.
Result<ServerArguments> withStartOptions(ServerArguments given, const config::ServerConfig& config);

} // namespace zk::viv
