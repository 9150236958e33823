// Route is the console's definition of "the same servers". Histories, passwords, imports and the protection
// of production ensembles all compare routes.
//
// A route only identifies servers. The unrelated zk::net::Route finds the address that a socket dials.
#pragma once

#include "client/client.h"

#include <QStringList>

#include <optional>
#include <string>
#include <vector>

namespace viv {

class HostNames;

// A set of servers, a chroot, and the SSH tunnel through which they are reached. The order and case of the
// hosts, and the spelling of the loopback address, do not matter. It may be used on any thread.
class Route {
  public:
    // A gateway may lead each user or port to another network, in which the same address is another server.
    // Port 0 is not the same as 22, because ssh's configuration may set another port.
    struct Ssh {
        std::string host, user;
        int port = 0;
    };

    // Parses a connect string or a container target. If it is invalid, the route has no servers.
    explicit Route(const QString& hosts, std::optional<Ssh> ssh = {});
    explicit Route(const zk::client::Options& options);
    // Returns the route whose key() this is.
    static Route fromKey(const std::string& key);

    // Returns a text such as "a:2181,b:2181/app through jo@jump port 2201". Stored data is named after it, so
    // it must not change.
    std::string key() const;
    // Returns the part of key() that names the servers and the chroot.
    std::string hosts() const;
    const std::vector<zk::client::Address>& servers() const { return servers_; }
    const std::string& chroot() const { return chroot_; }
    const std::optional<Ssh>& ssh() const { return ssh_; }
    // Returns the SSH host without a user, or an empty string if there is no tunnel.
    std::string sshHost() const;

    Route withoutChroot() const;
    // Returns the route with these servers added. Each has the form "host:port".
    Route withServers(const QStringList& addresses) const;
    // Returns a direct route to the same machines. A loopback address behind a tunnel becomes the SSH host.
    Route withoutTunnel() const;

    // Returns true if both routes certainly lead to the same znodes.
    bool operator==(const Route& other) const;
    // Returns true if both routes are direct, or have the same SSH host, user and port.
    bool hasSameTunnel(const Route& other) const;
    // Returns true if `other` has every server of this route, behind the same tunnel. A password that was
    // entered for `other` may then be sent along this route.
    bool isWithin(const Route& other) const;
    // Returns true if the routes may lead to the same ensemble, because they have a server in common under
    // any of its `names`. Only two different SSH hosts rule that out, so that an ensemble stays protected on
    // a VPN or for another user.
    bool overlaps(const Route& other, const HostNames& names) const;

  private:
    Route(const zk::client::ConnectString& connect, std::optional<Ssh> ssh);
    std::string tunnelKey() const;

    std::vector<zk::client::Address> servers_; // They are normalised, sorted and unique.
    std::string chroot_;
    std::optional<Ssh> ssh_;
};

} // namespace viv
