// The MonitorService for real servers. All of its monitors share one thread.
#pragma once

#include "health/monitor.h"
#include "net/route.h"

namespace zk::monitor {

// `tunnels` opens the SSH tunnels that connections ask for. If it is null, the members of such a connection
// are reported as down, and are never contacted directly. Destroying the service waits at most a second
// for the sessions of its monitors to close.
std::unique_ptr<health::MonitorService> makeService(net::Tunnels tunnels = nullptr);

} // namespace zk::monitor
