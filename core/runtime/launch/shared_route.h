// Gives users on several threads access to one ssh; see ensemble/shared_tunnel.h.
#pragma once

#include "launch/tunnel.h"

namespace zk::launch {

// Returns a route for use on `loop`. It adds `servers` to the shared tunnel, whose ssh ends with the last
// such route.
std::shared_ptr<net::Route> makeSharedRoute(net::Loop& loop, const Ssh& ssh, const TunnelOptions& options,
                                            const std::vector<client::Address>& servers,
                                            const std::shared_ptr<ensemble::SharedTunnel>& shared);

} // namespace zk::launch
