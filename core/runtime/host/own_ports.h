// OwnPorts moves a running server's listeners when a reconfiguration changes its addresses. Use it on the
// loop's thread.
#pragma once

#include "host/turn.h"

#include <array>
#include <functional>

namespace zk::host {

// A port that cannot be opened is tried again at this interval. Another server may be about to release it.
inline constexpr Duration kRebindInterval = std::chrono::milliseconds(500);

class OwnPorts {
  public:
    struct Port {
        Sentence name;
        std::optional<config::Endpoint> bound; // The address is empty while the port is closed.
        std::function<Result<std::unique_ptr<net::Listener>>(const config::Endpoint&)> open;
        std::function<void(std::unique_ptr<net::Listener>)> use; // Passing null closes the port.
        std::optional<config::Endpoint> wanted = {};
        Sentence problem = {}; // The last failure, which is logged once.
    };

    // `turn` and `loop` must outlive this object.
    OwnPorts(Turn& turn, net::Loop& loop, Port client, Port quorum, Port election)
        : turn_(turn), ports_{std::move(client), std::move(quorum), std::move(election)}, retry_(loop) {}

    // Listens on the addresses of this entry from now on. An observer opens no quorum port.
    void moveTo(const config::Server& own);
    // Returns the line that a lab's server uses instead of `own`, as lab::assignMembers() records it. A
    // wildcard address does not widen the client port, and a server that accepts only TLS gets no other port.
    config::Server restricted(config::Server own) const;

  private:
    void rebind();
    bool reopen(Port& port, const config::Endpoint& wanted, const std::optional<config::Endpoint>& before);

    Turn& turn_;
    std::array<Port, 3> ports_;
    net::Timer retry_;
};

} // namespace zk::host
