// Route: where a server is reached that is not called directly, and what becomes of connections on that way.
// launch's tunnels are such; net knows no more of them than this.
#pragma once

#include "base/tunnel_options.h"
#include "client/client.h"
#include "ensemble/deployment.h"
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

    // If the route leads to a target (client/target.h), returns its members as they were last listed. Returns
    // null before the first listing, which find() and refresh() both start.
    virtual const ensemble::Deployment* deployment() const { return nullptr; }
    // Lists the members again, unless that has just been done. `done` is called like `found`, and receives
    // the cause of a failure or an empty message.
    virtual void refresh(std::function<void(Sentence)> done) { done({}); }
};

// Makes a way to these servers; nothing is opened before the first find().
using Tunnels =
    std::function<std::shared_ptr<Route>(Loop&, const TunnelOptions&, const std::vector<client::Address>&)>;

// Returns true if the servers cannot be dialled directly.
inline bool needsRoute(const client::Options& options) {
    return options.tunnel || client::targetOf(options.connect.servers);
}
// Returns the route to the servers, or null if they need none or `tunnels` is null.
inline std::shared_ptr<Route> routeFor(Loop& loop, const client::Options& options, const Tunnels& tunnels) {
    if (!needsRoute(options) || !tunnels) return nullptr;
    return tunnels(loop, options.tunnel.value_or(TunnelOptions()), options.connect.servers);
}

// The errors of Route::find(). Only serverAbsent() reveals anything about the server.
inline Error serverAbsent(Sentence why) {
    return {make_error_code(boost::system::errc::host_unreachable), std::move(why)};
}
inline Error noAccess(Sentence why) {
    return {make_error_code(boost::system::errc::permission_denied), std::move(why)};
}
inline bool isNoAccess(const Error& error) {
    return error.code == boost::system::errc::permission_denied;
}

} // namespace zk::net
