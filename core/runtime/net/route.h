// Route: where a server is reached that is not called directly, and what becomes of connections on that way.
// launch's tunnels are such; net knows no more of them than this.
#pragma once

#include "base/tunnel_options.h"
#include "client/client.h"
#include "net/sockets.h"

#include <vector>

namespace zk::net {

// One loop's thread.
class Route {
  public:
    virtual ~Route() = default;
    using Found = std::function<void(Result<client::Address>)>;
    // The address to dial instead of this server's, which may be a Unix socket, once the way is open; `found`
    // comes once, in this call or later, and not after the Route has been destroyed.
    virtual void find(const client::Address& server, Found found) = 0;
    // Why a connection to this server on this way was lost, where the way knows; empty where it does not.
    virtual Sentence trouble(const client::Address& server) = 0;
};

// Makes a way to these servers; nothing is opened before the first find().
using Tunnels =
    std::function<std::shared_ptr<Route>(Loop&, const TunnelOptions&, const std::vector<client::Address>&)>;

} // namespace zk::net
