// Turn: what the links of a host (client, election and quorum connections) need of it.
#pragma once

#include "net/clock.h"
#include "net/sockets.h"
#include "server/node.h"

#include <map>
#include <set>

namespace zk::host {

// The servers to which this one's links are cut, each way. The links do not break; what they carry waits. Of
// two servers the one that opened a connection holds what is to wait on it, since it alone knows from the
// start whom it is with.
struct CutPeers {
    std::set<Sid> unheard; // we hear nothing of them
    std::set<Sid> deaf;    // they hear nothing of us
    // Then no connection comes about: one that was opened is dropped before a word is said.
    bool has(Sid peer) const { return unheard.contains(peer) || deaf.contains(peer); }
};
inline Error cutOffError() {
    return {boost::system::errc::make_error_code(boost::system::errc::host_unreachable),
            Core::tr("the link between the two servers has been cut")};
}

// The injected delays of the links to or from other servers.
using PeerDelays = std::map<Sid, Duration>;
inline Duration delayOf(const PeerDelays& delays, Sid peer) {
    const auto found = delays.find(peer);
    return found == delays.end() ? Duration::zero() : found->second;
}

class Turn {
  public:
    virtual ~Turn() = default;
    // The node, with its clock set: the first call of a turn ticks it.
    virtual server::Node& node() = 0;
    // Returns the node after ticking it again. A new connection can deliver a message that was sent after
    // this turn began, and the event of its arrival must not be older than that of its sending.
    server::Node& nodeAtPresent() {
        server::Node& ticked = node();
        ticked.tick(net::now(), net::wallNow());
        return ticked;
    }
    virtual void log(trace::Severity severity, Sentence text) = 0;
    virtual void tell(trace::What what) = 0;
    // See to it that there is another turn, though nothing came in.
    virtual void again() = 0;
    // Reports a mistake in the configuration that only became apparent from another server's messages.
    virtual void reportMistake(Sentence mistake) { log(trace::Severity::Warning, std::move(mistake)); }
};

// How long a connection that we close may take to accept what we still have for it.
inline constexpr Duration kClosePatience = std::chrono::seconds(5);

} // namespace zk::host
