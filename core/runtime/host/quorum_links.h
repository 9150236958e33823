// QuorumLinks: the connections on the quorum port: learners' that come in while we lead, and our own to the
// leader. The node numbers those that it wants dialled from 1, and we those that come in from 2^63.
#pragma once

#include "host/peer_gate.h"
#include "host/turn.h"

#include <map>

namespace zk::host {

// A delayed link is not read while this many of its bytes are waiting.
inline constexpr std::size_t kDelayedPeerInputLimit = 16 * 1024 * 1024;

class QuorumLinks {
  public:
    // Without a listener it only dials: nobody learns from an observer.
    QuorumLinks(Turn& turn, net::Loop& loop, PeerGate& gate, const config::ServerConfig& config,
                std::unique_ptr<net::Listener> listener);
    ~QuorumLinks();

    void open();
    void cutOff(const CutPeers& peers);
    // Delays the messages to and from other servers. As with a cut, the server that opened a connection does
    // that for both directions.
    void setDelays(PeerDelays to, PeerDelays from);
    // Replaces the listener. Null closes the port. Open connections are kept.
    void listen(std::unique_ptr<net::Listener> listener);
    // The end of a turn: dials, writes, hangs up.
    void finish(server::Ready& ready);

  private:
    struct Link;
    void setMembers(const std::map<Sid, config::Server>& members);
    void add(server::LinkId id, std::unique_ptr<net::Stream> stream, std::optional<Sid> dialled = {});
    void accepted(PeerStream opened);
    void dial(const server::DialQuorum& wanted);
    void lose(server::LinkId id, const Sentence& why);

    Turn& turn_;
    net::Loop& loop_;
    PeerGate& gate_;
    CutPeers cuts_;
    PeerDelays delayTo_, delayFrom_;
    std::map<Sid, config::Endpoint> peers_;
    std::unique_ptr<net::Listener> listener_;
    server::LinkId lastIncoming_ = std::uint64_t{1} << 63;
    server::LinkId paused_ = 0; // The link that the node does not want to read, or 0.
    std::map<server::LinkId, std::unique_ptr<Link>> links_;
    std::map<server::LinkId, std::unique_ptr<PeerHandshake>> dials_;
    std::vector<std::unique_ptr<Link>> gone_; // until the end of the turn: their calls may still be under way
};

} // namespace zk::host
