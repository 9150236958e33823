// ClientLinks: the connections of one server's client ports, the plain and the secure one. A read is handed
// to the node as it stands in the loop's buffer; only the rest of a frame that is not whole yet is kept. An
// idle connection costs no buffer and no work.
#pragma once

#include "host/session_probe.h"
#include "host/turn.h"
#include "net/tls.h"
#include "net/wait_awake.h"

#include <unordered_map>

namespace zk::host {

// For a stalled or delayed session, a server holds back about this many bytes. It then stops reading from the
// client, and treats it like one that does not read its responses.
inline constexpr std::size_t kStalledInputLimit = 1024 * 1024, kDelayedOutputLimit = 4 * 1024 * 1024;

class ClientLinks {
  public:
    struct Doors {
        std::unique_ptr<net::Listener> plain, secure; // either may be null
        bool unified = false;                    // TLS may be spoken at the plain one too
        std::unique_ptr<net::TlsSource> tls;     // where TLS is spoken
    };
    ClientLinks(Turn& turn, net::Loop& loop, Doors doors, const config::ServerConfig& config);
    ~ClientLinks();

    void open();
    // Replaces the listener for unencrypted clients. Null closes the port. Open connections are kept.
    void listen(std::unique_ptr<net::Listener> listener);
    // Closes the client ports. Open connections are kept.
    void closePorts();
    // Closes the ports and all connections, without involving the node. Only the destructor may follow.
    void abandon();
    // Has the system look after silent clients: clientTcpKeepAlive.
    void keepAlive(bool wanted) { keepAlive_ = wanted; }
    std::uint16_t port() const { return doors_.plain ? doors_.plain->port() : 0; } // 0: there is no such door
    std::uint16_t securePort() const { return doors_.secure ? doors_.secure->port() : 0; }
    // The end of a turn: writes what the node left in the dirty links, reads on, or drops everybody.
    // A response that awaits the audit log is held until it is written up to `auditPosition`.
    void finish(const server::Ready& ready, std::uint64_t auditPosition);
    // Sends the responses that were waiting for the audit log to be written up to this position.
    void auditWritten(std::uint64_t position);
    std::size_t size() const { return connections_.size(); }
    // Until when the next request of a client that has been answered is worth to be looked for awake.
    Instant awakeUntil() const { return awakeUntil_; }

    // Records all further requests in the log. Call it before the first connection is accepted.
    void recordInto(ensemble::RequestLog& log, Sid sid);
    // Replaces the faults of sessions, for current and future connections. See SessionProbe::setPlan().
    void setFaults(const ensemble::FaultPlan& plan, ensemble::ReportSink sink);
    // Returns the connections of these sessions, or of all sessions if the set is empty. A connection that is
    // closing is included only while it has requests that are not recorded yet.
    std::vector<ensemble::ServerSessions::Connection>
    connectionsOf(const std::set<SessionId>& sessions, bool withWatches) const;
    // Closes the session's connections at once.
    void disconnect(SessionId session);

  private:
    struct Connection;
    std::vector<Connection*> allConnections() const;
    void open(net::Listener& door, bool secure);
    void accepted(std::unique_ptr<net::Stream> stream, bool secure);
    std::shared_ptr<const net::TlsContext> tlsContext();
    void startSaslStep(const server::SaslStep& step);
    void written(Connection& connection);
    void remove(Connection& connection);
    void dropAll();

    Turn& turn_;
    net::Loop& loop_;
    const std::size_t frameLimit_;
    const config::BufferLimits limits_;
    std::size_t inputBytes_ = 0; // The buffered input of all connections, beyond frameLimit_ each.
    Doors doors_;
    bool keepAlive_ = false;
    bool hasFaults_ = false; // True if the probe has a plan for any session.
    SessionProbe probe_;
    std::uint64_t lastId_ = 0;
    Instant awakeUntil_{};
    std::map<std::uint64_t, std::uint64_t> heldForAudit_; // Maps a connection's ID to the position it awaits.
    std::unordered_map<std::uint64_t, std::unique_ptr<Connection>> connections_;
    std::vector<std::unique_ptr<Connection>> gone_; // until the end of the turn: the node may still name them
};

} // namespace zk::host
