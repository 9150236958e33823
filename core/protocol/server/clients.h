// Clients manages a server's client connections, sessions and requests. It serves reads from the tree and
// passes writes to the server's Role. Responses are sent in request order, and a watch event is sent before
// any response that shows the change.
//
// The behaviour follows Apache's NIOServerCnxn, ZooKeeperServer, FinalRequestProcessor and CommitProcessor.
// See also "Handshake", "SASL", "ACL schemes" and "Requests and responses" in protocol.md.
#pragma once

#include "server/admission.h"
#include "server/history.h"
#include "server/prepare.h"
#include "server/replies.h"
#include "server/request_probe.h"
#include "tree/watches.h"

#include <functional>
#include <map>
#include <unordered_map>
#include <unordered_set>

namespace zk::server {

// The clients that the server currently accepts.
enum class Service {
    Nobody,
    Readers, // There is no quorum, so only read-only clients are accepted.
    Everybody,
    Over, // The server has stopped.
};

// A client that connects during an election waits for a leader until this long after the election began. This
// is longer than a normal election and shorter than a client's timeout. The client is then disconnected, so
// that it can try another server.
inline constexpr std::chrono::milliseconds kAwaitsLeader{400};

// The interface through which Clients calls the server's Role. The Role calls back at once or later.
class Requests {
  public:
    virtual ~Requests() = default;
    // Creates a session with this ID, then calls Clients::opened().
    virtual void openSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) = 0;
    // Checks whether the session is still alive, then calls Clients::opened().
    virtual void reopenSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) = 0;
    // Records activity on the session. Returns SessionExpired if it is closed or closing, and SessionMoved if
    // it has moved to another server.
    virtual jute::ErrorCode touch(SessionId session, std::int32_t timeoutMs) = 0;
    // Submits a write. Clients::committed() is called once it is committed.
    virtual void write(const WriteRequest& request, const Origin& origin) = 0;
    // Calls Clients::synced() once this server has applied everything that the leader has committed so far.
    virtual void sync(const WriteRequest& request, const Origin& origin) = 0;
    // Closes a read-only session.
    virtual void closeReadOnlySession(SessionId session) = 0;
    // Returns the size of the uncommitted writes of this server's clients, including disconnected ones.
    virtual std::size_t writeBytes() const = 0;
    // Returns true if the session may have a write that this server has not applied yet.
    virtual bool hasUnappliedWrites(SessionId session) const = 0;
};

class Clients {
  public:
    // Returns the response to the four-letter word at the start of `bytes`, or nothing if it needs more
    // input.
    using Word = std::function<std::optional<std::string>(std::string_view bytes)>;

    Clients(Common& common, const TxnHistory& history, Requests& requests, Word word);

    void start();
    void tick();
    Instant wakeAt() const;
    // Resumes throttled connections for which the pipeline has room. Call it once per turn of the driver's
    // event loop (see node.h).
    void resumeThrottled();
    // Returns true if resumeThrottled() would resume a connection.
    bool canResumeThrottled() const {
        return !throttled_.empty() && pipeline_.hasRoom() && writeCapacity() > 0;
    }
    // Continues the responses that were waiting for their clients to read. Call it once per turn.
    void continueListings();
    // Ends the latency of this turn's responses, except those that wait for the audit log. If that log is
    // enabled, call it at the end of each turn.
    void releaseUnheldResponses();

    // --- Calls from the driver; see Node ---
    void accepted(ClientLink& link);
    void secured(ClientLink& link, const std::string* subject);
    std::size_t received(ClientLink& link, std::string_view bytes);
    void clientActive(ClientLink& link);
    void outputReleased(ClientLink& link);
    void saslStepped(std::uint64_t id, const Result<std::optional<std::string>>& result);
    void setDefaultRealm(std::string realm) { defaultRealm_ = std::move(realm); }
    void closed(ClientLink& link);
    void setProbe(RequestProbe* probe) {
        probe_ = probe;
        if (probe != nullptr) probe->attached(watches_);
    }

    // --- Calls from the Role ---
    void serve(Service service);
    bool isServed() const { return service_ == Service::Readers || service_ == Service::Everybody; }
    // Closes every connection and stops serving.
    void dropAll();
    // Called when an election starts or restarts. Closes the connections that were being served.
    void awaitLeader();
    // Completes a connection's session request. `valid` is false if the session cannot be opened.
    void opened(std::uint64_t connection, bool valid);
    // Called before a transaction of this session is applied. Executes the reads that must not see it.
    void committing(SessionId session) {
        if (!listings_.empty()) executeEarlierReads(connectionOf(session));
    }
    // Sends the watch events for a transaction, then the response to the client that requested it. `origin`
    // is empty if the request did not come from a client of this server.
    void committed(const Origin& origin, const jute::TxnHeader& header, const tree::Applied& applied);
    void synced(const Origin& origin);
    // Called when Requests::hasUnappliedWrites() may have become false for the session.
    void resumeAfterEarlierWrites(SessionId session);
    // Called when a read-only session has expired.
    void expired(SessionId session);
    bool hasWatches() const { return !watches_.empty(); }

    void describe(admin::NodeStatus& status, admin::Parts parts) const;
    // Returns the sizes of the connections' queues. The other fields are 0.
    Buffered buffered() const;
    void resetCounts();
    void resetConnectionCounts();

  private:
    // --- clients.cpp: connections and sessions ---
    void handshakeEnded(ClientLink& link);
    void closeSessionless();
    void frame(Connection& connection, std::string_view payload);
    void connect(Connection& connection, std::string_view payload);
    void openSession(Connection& connection);
    void reopenSession(Connection& connection, const jute::ConnectRequest& request);
    void takeOverSession(Connection& connection);
    void finishOpen(Connection& connection, bool valid);
    void refuse(Connection& connection, const Sentence& why); // Logs the reason and closes the connection.
    // Like refuse(), but logs at most one line per minute, because all clients keep retrying.
    void refuseWithoutQuorum(Connection& connection, const Sentence& why);
    void close(Connection& connection);
    void pause(Connection& connection);
    void resume(Connection& connection);
    void markDirty(ClientLink& link);
    Connection* find(std::uint64_t connection);
    Connection* connectionOf(SessionId session);

    // --- clients_auth.cpp: authentication and its enforcement ---
    void authenticate(Connection& connection, std::int32_t xid, std::string_view body);
    void saslRequest(Connection& connection, std::int32_t xid, std::string_view body);
    void saslSucceeded(Connection& connection, const std::optional<std::string>& token);
    void saslFailed(Connection& connection, const Error& error);
    void addIdentities(Connection& connection, const std::vector<jute::Id>& identities);
    void respondAtOnce(Connection& connection, std::int32_t xid, jute::ErrorCode err,
                       std::string_view body = {});
    void refuseUnauthenticated(Connection& connection, std::int32_t xid);
    void closeUnauthenticated();
    void deferSession(Connection& connection);
    void finishDeferred(Connection& connection, bool valid);

    // --- clients_flow.cpp: back-pressure ---
    bool admit(Connection& connection, std::string_view payload);
    void admitEarly();
    bool admitAfterEarlierWrites(Connection& connection, jute::OpCode op);
    bool hasRoomForWrite(const Connection& connection, std::size_t size) const;
    bool hasRoomForSession() const;
    void renewPausedSessions();
    bool detectSilence(Connection& connection);
    bool entersPipeline(const Connection& connection, jute::OpCode op) const;
    // Returns how many more bytes of writes the server accepts now.
    std::size_t writeCapacity() const;
    // Returns true at globalOutstandingLimit. Connections with a request in flight are then paused.
    bool isOverLimit() const {
        const int limit = common_.config.globalOutstandingLimit;
        return limit > 0 && pipeline_.requests() >= limit;
    }
    Pending& enqueue(Connection& connection, std::int32_t xid, jute::OpCode op, Pending::Kind kind,
                     std::size_t size, std::size_t responseSize = 0);
    Pending dequeue(Connection& connection);
    void resumeIfDrained(Connection& connection);
    void awaitOutput(Connection& connection);
    void executeEarlierReads(Connection* connection);

    // --- clients_requests.cpp: requests and responses ---
    static bool isWrite(jute::OpCode op);
    void request(Connection& connection, std::string_view payload);
    void submit(Connection& connection, std::int32_t xid, jute::OpCode op, std::string_view body);
    void submitSync(Connection& connection, std::int32_t xid, std::string_view body);
    void respondToRead(Connection& connection, std::string& out, std::int32_t xid, jute::OpCode op,
                       std::string_view body, Instant since);
    void respondToUnknown(Connection& connection, std::string& out, std::int32_t xid, jute::OpCode op);
    void respondWithoutBody(Connection& connection, std::int32_t xid, jute::OpCode op, jute::ErrorCode err);
    void closeReadOnlySession(Connection& connection, std::int32_t xid);
    template <class Write>
    void respond(const Origin& origin, Write write);
    void drain(Connection& connection, bool mayWait = true);
    void recordResponse(Connection& connection, jute::OpCode op, std::int32_t xid, Zxid zxid);
    // Call it when a response enters the connection's output. Its latency ends when that output is released.
    void responseQueued(Connection& connection, ResponseTiming timing);
    void recordLatency(Connection& connection, ResponseTiming timing);
    void releaseResponses(Connection& connection);
    void countResponse(std::size_t size);
    void probeResponse(const Connection& connection, std::int32_t xid, Zxid zxid, jute::ErrorCode err,
                       std::int32_t children = 0) {
        if (probe_ != nullptr) [[unlikely]]
            probe_->answered(connection.link, xid, zxid, err, children);
    }
    void probeCommit(const Origin& origin, const jute::TxnHeader& header, const tree::Applied& applied);
    // Writes a watch event, unless `acl` does not let the connection read the znode. Every event passes here.
    // `acl` is null if every client may receive the event.
    void notify(Connection& connection, std::string& out, jute::EventType type, const std::string& path,
                const std::vector<jute::Acl>* acl, Zxid zxid);
    void notifyWatchers(const std::vector<tree::Change>& changes, Zxid zxid);
    void sessionOpened(const Origin& origin, SessionId session);
    void sessionClosed(const Origin& origin, SessionId session);

    // --- clients_listings.cpp: responses that are too long for one turn ---
    void beginListing(Connection& connection, Reply& reply, const tree::Znode& znode, bool withStat);
    void endListing(Connection& connection);

    // --- clients_status.cpp ---
    void describeConnections(admin::NodeStatus& status) const;
    void describeWatches(admin::NodeStatus& status) const;

    Common& common_;
    const TxnHistory& history_;
    Requests& requests_;
    Word word_;
    RequestProbe* probe_ = nullptr; // Null unless the server belongs to a lab.
    Service service_ = Service::Nobody;
    Instant logsRefusalAt_{};          // refuseWithoutQuorum() logs nothing before this time.
    Instant turnsAwayAt_{};            // Without a leader, clients are rejected from this time on.
    std::vector<std::uint64_t> early_; // These connections wait for a leader until turnsAwayAt_.

    std::unordered_map<std::uint64_t, Connection> connections_;
    std::size_t closing_ = 0; // The number of connections in Stage::Closed.
    std::unordered_map<SessionId, std::uint64_t> bySession_;
    std::unordered_map<std::string, int> perAddress_;
    // Each pair is a deadline and a connection ID.
    std::deque<std::pair<Instant, std::uint64_t>> sessionless_;
    int handshakes_ = 0; // TLS handshakes in progress.
    std::optional<SessionIds> ids_;
    SessionTokens tokens_;
    Pipeline pipeline_;
    std::deque<std::uint64_t> throttled_; // Connections that wait for room in the pipeline, oldest first.
    std::vector<std::uint64_t> listings_; // Connections whose responses wait for the client to read.
    std::unordered_set<SessionId> awaitingWrites_; // See admitAfterEarlierWrites().
    Instant renewPausedAt_ = kNever;
    tree::Watches watches_;

    std::string defaultRealm_;
    std::multimap<Instant, std::uint64_t> loginDeadlines_; // These connections must log in by a deadline.
    std::unordered_set<SessionId> renewedBeforeLogin_;     // See deferSession().

    std::int64_t authFailures_ = 0; // The srst command does not reset this count.
    Latency latency_;
    std::int64_t unreleased_ = 0; // The size of Connection::unreleased, summed over all connections.
    std::int64_t packetsReceived_ = 0, packetsSent_ = 0, bytesReceived_ = 0, bytesSent_ = 0, watchBytes_ = 0;
    Sizes responses_;
};

} // namespace zk::server
