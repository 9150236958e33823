// ElectionLinks: the connections on the election port, one for each pair of servers (protocol.md,
// "Connections"). The server with the larger id keeps the connection that it opened; the other one's is
// closed, and dialled back. For each peer one message waits at most, and the latest wins; a new connection
// starts with the last message where none waits.
//
// After a network partition, TCP would resend a vote only when its retransmission timer fires, which can take
// minutes. So a connection fails once a message has not been acknowledged for a few seconds, and a server
// without a leader keeps dialling the members that it cannot reach.
#pragma once

#include "host/peer_gate.h"
#include "host/turn.h"

#include <map>

namespace zk::host {

class ElectionLinks {
  public:
    ElectionLinks(Turn& turn, net::Loop& loop, PeerGate& gate, const config::ServerConfig& config,
                  std::unique_ptr<net::Listener> listener);
    ~ElectionLinks();

    void open();
    // Replaces the listener. Null closes the port. Open connections are kept.
    void listen(std::unique_ptr<net::Listener> listener);
    void cutOff(const CutPeers& peers);
    // Delays the messages from other servers.
    void setDelays(PeerDelays from);
    // The end of a turn: sends what the node wants sent, and connects where it asks for that.
    void finish(server::Ready& ready);

  private:
    struct Peer;
    struct Connection;
    friend struct Connection;

    void setMembers(const std::map<Sid, config::Server>& members,
                    const std::map<Sid, config::Endpoint>& pending);
    void send(Sid to, std::string payload);
    void dial(Sid to);
    void dial(Peer& peer, const config::Endpoint& where);
    void dialled(Sid to, Result<PeerStream> opened);
    void redialLater(Peer& peer, Instant since);
    void accepted(PeerStream opened);
    void adopt(Sid sid, PeerStream opened, bool dialledByUs);
    void drop(Peer& peer);
    void down(Peer& peer, const Sentence& why);
    void replace(Peer& peer);
    void pump(Peer& peer);
    void received(Peer& peer, std::string_view bytes);
    void compareIds(const Peer& peer, std::string_view message);
    void deliver(Peer& peer, std::string_view message);

    Turn& turn_;
    net::Loop& loop_;
    CutPeers cuts_;
    PeerDelays delays_;
    Duration connectPatience_; // cnxTimeout
    bool keepAlive_;           // tcpKeepAlive
    PeerGate& gate_;
    const Sid self_;
    std::unique_ptr<net::Listener> listener_;
    Sid lastAnonymous_ = 0;
    std::map<Sid, Peer> peers_;
    std::vector<std::unique_ptr<net::StreamUser>>
        gone_; // until the end of the turn: their calls may still be under way
};

} // namespace zk::host
