// PeerGate opens and accepts all connections between this server and the other servers, on both the election
// port and the quorum port. It hands over a connection only after its PeerHandshake has succeeded, so the
// links and the Node never see a peer that lacks the required credentials. Use it on the loop's thread.
#pragma once

#include "host/peer_handshake.h"
#include "host/turn.h"
#include "net/tls.h"

#include <list>
#include <map>
#include <set>

namespace zk::host {

// The largest number of incoming handshakes in progress. Another connection closes the oldest handshake of
// the address that has the most, so one host cannot keep the others out.
inline constexpr std::size_t kElectionHandshakeLimit = 64, kQuorumHandshakeLimit = 256;
// Within this interval, each failure is logged once per peer, up to this many lines. The rest are counted.
inline constexpr Duration kPeerLogInterval = std::chrono::seconds(60);
inline constexpr std::size_t kPeerLogLimit = 32;

class PeerGate {
  public:
    // Loads the key store and the trust store, and checks the keytabs. Fails if the protection that the
    // configuration asks for cannot be provided. The arguments must outlive the gate.
    static Result<std::unique_ptr<PeerGate>> open(Turn& turn, net::Loop& loop,
                                                  const config::ServerConfig& config);

    // Starts accepting connections, and calls `admitted` for each that passes its handshake.
    void listen(net::Listener& listener, trace::Port port, std::function<void(PeerStream)> admitted);
    // Connects to a server and performs the handshake. Destroying the result cancels the attempt. The result
    // must not outlive the gate.
    std::unique_ptr<PeerHandshake> dial(trace::Port port, Sid to, const config::Endpoint& where,
                                        Duration connectTimeout, PeerHandshake::Done done);
    // Certificates and Kerberos principals are compared with the host names of these servers.
    void setMembers(const std::map<Sid, config::Server>& members);
    // Attempts to connect to these servers fail from now on.
    void cutOff(const CutPeers& peers) { cuts_ = peers; }
    // Logs why an incoming connection is closed, within the limits above.
    void reportRefusal(trace::Severity severity, trace::Port port, const net::Stream& stream,
                       const Sentence& why);

  private:
    friend class PeerHandshake;
    using Incoming = std::list<std::unique_ptr<PeerHandshake>>; // The oldest comes first.

    PeerGate(Turn& turn, net::Loop& loop, const config::ServerConfig& config);
    Result<void> openTls();
    Result<void> checkSasl() const;
    bool isProtected() const;
    void accept(trace::Port port, std::unique_ptr<net::Stream> stream,
                const std::function<void(PeerStream)>& admitted);
    static void evictOne(Incoming& handshakes);
    // Logs the text, unless a text with the same key was logged recently.
    void logOnce(trace::Severity severity, std::string key, Sentence text);

    // PeerHandshake uses the following functions.
    net::Loop& loop() { return loop_; }
    const config::ServerConfig& settings() const { return config_; }
    const config::Server& own() const { return own_; }
    const std::vector<std::string>& memberHosts() const { return memberHosts_; }
    bool isCutOff(Sid peer) const { return cuts_.has(peer); }
    // Returns the time that a whole handshake may take.
    Duration timeout() const;
    // Returns the context for a new connection. It reloads the stores first if that is enabled and necessary.
    std::shared_ptr<const net::TlsContext> tlsContext(net::TlsContext::Side side);
    void reportFailure(trace::Port port, Sid dialled, const Sentence& why);
    void reportConnection(trace::Port port, std::optional<Sid> dialled, const net::Stream& stream,
                          bool usesSasl);

    Turn& turn_;
    net::Loop& loop_;
    const config::ServerConfig& config_;
    std::unique_ptr<net::TlsSource> serverTls_, clientTls_; // Null if that side does not use TLS.
    config::Server own_; // This server's entry in the last member list that had one.
    std::vector<std::string> memberHosts_;
    CutPeers cuts_;
    std::set<std::string> logged_; // These keys of logOnce() were logged in the current interval.
    std::size_t notLogged_ = 0;
    net::Timer logInterval_;
    Incoming electionHandshakes_, quorumHandshakes_;
};

} // namespace zk::host
