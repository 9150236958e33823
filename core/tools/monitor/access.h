// Access holds what all connections of one monitor share: the TLS context, the SSH tunnel, the proxy and the
// timeout. Use it on the loop's thread.
#pragma once

#include "ensemble/restrictable_dialer.h"
#include "health/admin_transport.h"
#include "health/sample.h"
#include "net/proxy.h"
#include "net/route.h"
#include "net/tls.h"

namespace zk::monitor {

class Access {
  public:
    Access(net::Loop& loop, client::Options connection, net::Tunnels tunnels);

    net::Loop& loop() const { return loop_; }
    const client::Options& connection() const { return connection_; }
    // Returns true if `other` has the same servers, chroot, identities, SASL login, TLS settings and tunnel.
    bool isFor(const client::Options& other) const;

    // Sets the addresses to contact besides `members`. If the route lacks one, it is replaced, and the
    // function returns true. With an ensemble::SharedTunnel, the new route uses the same SSH login.
    bool setServers(const std::vector<client::Address>& probes, std::optional<std::uint16_t> adminPort);
    // Returns true if another member runs on the same host.
    bool sharesHost(const client::Address& member) const;

    // Returns the tunnel, or null if the connection has none or the program does not support tunnels.
    const std::shared_ptr<net::Route>& route() const { return route_; }
    // Returns the tunnel for the monitor's session. A target gets a separate one, because a poll can end a
    // port forward.
    std::shared_ptr<net::Route> sessionRoute() const {
        return isTarget() ? net::routeFor(loop_, connection_, tunnels_) : route_;
    }
    // Returns true if the connection names an ensemble in Kubernetes, Docker or Podman.
    bool isTarget() const { return client::targetOf(connection_.connect.servers).has_value(); }
    // Returns the TLS context for an AdminServer, or for a client port if `admin` is null. The context is
    // null for a plain connection. Fails if the key or trust store cannot be read.
    Result<std::shared_ptr<const net::TlsContext>> tls(const health::AdminTransport* admin);
    // Makes tls() read the files again, which the user may have replaced.
    void reloadTls() { tls_.clear(); }

    Duration timeout{};       // A request fails if the server sends nothing for this long.
    Duration handshakeWait{}; // Closing a session that is still being opened waits this long for the server.
    health::AdminTransport adminTransport;
    ensemble::AddressFilter mayDial;              // See MonitorOptions::mayDial.
    std::function<void(SessionId)> sessionOpened; // See MonitorOptions::sessionOpened.
    std::vector<health::MemberInfo> members;      // Call setServers() after changing them.
    // Returns the proxy settings. It is called for each connection, so that a change takes effect.
    std::function<net::ProxySettings()> proxies = net::systemProxies;

  private:
    net::Loop& loop_;
    const client::Options connection_;
    const net::Tunnels tunnels_;
    std::vector<client::Address> forwarded_;
    std::shared_ptr<net::Route> route_;
    std::map<std::string, std::unique_ptr<net::TlsSource>> tls_; // The key is AdminTransport::trustFile.
};

} // namespace zk::monitor
