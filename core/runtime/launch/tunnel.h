// Tunnels through the system's own ssh: its configuration, agent, keys and known_hosts count as they do in a
// terminal. One ssh for a connection carries a forward for each server of its list, so a session moves
// between members without a new login; each forward is a free port of loopback.
//
// Always true: a host's key is checked strictly. An unknown one is accepted only where a person says so, a
// changed one never. What only a person can mend (a refused key or password) is not tried again by the same
// tunnel. Neither is a login that has failed kFailedLoginsMax times in a row, whatever the cause.
#pragma once

#include "ensemble/shared_tunnel.h"
#include "net/route.h"

#include <string>

namespace zk::launch {

struct Ssh {
    std::string program = "ssh";
    std::string self; // a program whose main() calls answerAsAskpass(): this one. Empty: nobody can be asked
    std::vector<std::string> arguments; // more of them, before those of ours: "-F", "none"
    // How long an ssh that connects through a jump host or a proxy may take to log in or to show its first
    // prompt. No timeout applies after that prompt.
    Duration proxyTimeout = std::chrono::seconds(30);
    // After a failure, the next ssh starts no sooner than this after the previous one, because a host may
    // block an address that connects too often. The pause doubles, up to five times this value.
    Duration firstPause = std::chrono::seconds(2);
};

// If the options have a SharedTunnel, the routes use its ssh. Otherwise each route has its own.
net::Tunnels makeTunnels(Ssh ssh);

// The tunnel behind a SharedTunnel. Use it on the loop's thread.
class SshTunnel : public net::Route {
  public:
    // Adds forwards for these servers, up to kForwardsMax in all. Existing connections are not interrupted.
    virtual void forward(const std::vector<client::Address>& servers) = 0;
    // Allows another login at once, even after a final failure.
    virtual void retry() = 0;
};
// `troubled` receives each message that trouble() would return, and an empty one after a login.
std::unique_ptr<SshTunnel> makeSshTunnel(net::Loop& loop, Ssh ssh, TunnelOptions options,
                                         ensemble::TunnelEvents events,
                                         std::function<void(const Sentence&)> troubled);

inline constexpr int kFailedLoginsMax = 3; // Attempts that do not reach the host are not counted.

inline constexpr std::size_t kForwardsMax = 64; // servers of one connection
inline constexpr std::size_t kWaitingMax = 64;  // calls of find() that wait for a tunnel

} // namespace zk::launch
