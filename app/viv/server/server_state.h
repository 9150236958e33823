// The commands that inspect servers on this machine: viv server status, list and check.
#pragma once

#include "viv/server/server_config.h"

namespace zk::viv {

// Prints "Mode: leader", as zkServer.sh does, or "Mode: looking" and the unreachable servers. Returns 0 if
// the server is serving clients, otherwise 1.
int printStatus(const ServerArguments& arguments);

// Lists the running servers, as `jps` does for Apache ZooKeeper. Returns 0, even if there are none.
int printServers(const ServerArguments& arguments);

// Prints the effective configuration, with warnings on standard error, without starting a server. Returns 1
// if a server could not start with this configuration.
int checkConfig(const ServerArguments& arguments);

} // namespace zk::viv
