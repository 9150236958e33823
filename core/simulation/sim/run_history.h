// The history of a run: what each application sent and received, which faults were active, and which
// transactions were committed. Everything has a timestamp, so the checks in sim/guarantees.h can judge each
// observation by the faults of its own time. The thread that owns the World owns the history.
#pragma once

#include "jute/client_records.h"
#include "sim/world.h"

#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace zk::sim {

// --- Observations of clients ---

struct WatchEvent {
    jute::EventType type = jute::EventType::None;
    std::string path;

    bool operator==(const WatchEvent&) const = default;
};

// A request, and its response if one arrived.
struct Call {
    jute::OpCode op = jute::OpCode::Ping;
    std::string path = {};
    bool watch = false;
    std::int32_t version = -1; // The condition of a setData request.
    jute::CreateMode mode = jute::CreateMode::Persistent;
    std::int64_t ttlMs = 0;
    std::vector<std::string> parts = {}; // The znodes that a multi creates or deletes.
    std::int32_t xid = 0;
    Instant sentAt{};

    Instant answeredAt = kNever;
    std::vector<WatchEvent> events = {}; // The events received since the previous response.
    jute::ReplyHeader reply = {};
    jute::ErrorCode error = jute::ErrorCode::ConnectionLoss; // For a multi, this includes its operations.
    std::string created = {};
    jute::Stat stat = {};
    std::vector<std::string> children = {};

    bool isAnswered() const { return answeredAt != kNever; }
    bool succeeded() const { return error == jute::ErrorCode::Ok; }
    // Returns true if the request changes znodes.
    bool isWrite() const;
    // Returns true if the response shows the state of a znode.
    bool isRead() const;
};

// The watches that a client library remembers for its session.
struct ClientWatches {
    std::set<std::string> data, exist, child, recursive;

    // Adds the watch that an answered call has set, if any.
    void add(const Call& call);
    // Removes the one-time watches that the event triggers. Returns true if there was one.
    bool trigger(const WatchEvent& event);
    // Returns true if a recursive watch reports the event.
    bool coversRecursively(const WatchEvent& event) const;

    bool operator==(const ClientWatches&) const = default;
};

// A connection that received a handshake response.
struct ClientConnection {
    enum class End {
        Left,    // The application closed it.
        Lost,    // The server closed it, or the client timed out.
        Expired, // The handshake reported that the session had expired.
        Silent,  // The application stopped sending, and never used the session again.
        Moved,   // The application resumed the session elsewhere, but left this connection open.
    };

    SessionId session = 0;
    Duration timeout{};
    Sid server = 0;
    bool toLearner = false; // True if the server was a follower or an observer.
    std::int64_t epoch = 0; // The server's epoch.
    Instant dialledAt{}, openedAt{}, endedAt = kNever;
    End end = End::Left;
    std::deque<Call> calls = {};
    std::vector<WatchEvent> events = {}; // The events received since the last response.
};

// A period in which a connected client believed that it held the lock.
struct LockHold {
    SessionId session = 0;
    Instant from{}, until = kNever;
};

// --- Faults ---

struct ServerCondition {
    bool up = false, paused = false;
    std::uint64_t starts = 0;
    Duration diskDelay{};

    bool isHealthy() const { return up && !paused && diskDelay == Duration::zero(); }
    bool operator==(const ServerCondition&) const = default;
};

// A period in which no fault began or ended. Its limits can be late by kFaultSampling.
struct FaultPhase {
    Instant from{}, until{};
    std::map<Sid, ServerCondition> servers = {};
    Network::Cuts cuts = {};
    bool losesVotes = false;
};
inline constexpr Duration kFaultSampling = std::chrono::milliseconds(50);

// --- Committed transactions ---

// The start of service of a leader or a standalone server.
struct LeaderTerm {
    Instant from{};
    std::int64_t epoch = 0;
    Zxid inherited; // The last transaction of the history that it continues.
};

struct CommittedTxn {
    Zxid zxid;
    jute::OpCode op = jute::OpCode::Error;
    SessionId session = 0;
    std::int32_t xid = 0;
    std::int64_t wallMs = 0; // The leader's clock.
    Instant leaderSince{}, proposedAt{}, committedAt{};
    std::vector<WatchEvent> changes = {}; // It is empty if the request failed.
};

// The state of a znode after a transaction.
struct ZnodeState {
    bool exists = false;
    Zxid mzxid, pzxid;
    std::int32_t version = 0;
    std::set<std::string> children;
};

struct RunHistory {
    WorldOptions options;

    std::map<SessionId, std::deque<ClientConnection>> sessions; // Each session's connections, oldest first.
    std::deque<LockHold> lockHolds;
    std::vector<SessionId> selfBlockedLocks; // The sessions that found two znodes of one lock attempt.
    Instant clientsStoppedAt = kNever;

    std::vector<FaultPhase> phases;
    std::vector<Instant> elections; // The times at which a server won an election.
    std::vector<LeaderTerm> terms;
    std::map<std::pair<SessionId, Sid>, Instant>
        disconnects; // When a server last lost a session's connection.

    std::map<Zxid, CommittedTxn> txns;
    std::map<std::pair<SessionId, std::int32_t>, Zxid> zxidOfRequest; // The key is the session and the xid.
    std::map<SessionId, Zxid> expiries;
    std::map<std::string, std::map<Zxid, ZnodeState>> znodes;

    // Calls `visit(connection, call)` for every call, in the order of each session.
    void forEachCall(const std::function<void(const ClientConnection&, const Call&)>& visit) const;
    // Returns the transaction by which the call changed znodes, or null if it had no effect.
    const CommittedTxn* effectOf(SessionId session, const Call& call) const;
    // Returns the transaction that expired the session, or null.
    const CommittedTxn* expiryOf(SessionId session) const;
    // Returns the state of a znode after all transactions up to `zxid`.
    const ZnodeState& stateAt(const std::string& path, Zxid zxid) const;
    // Returns true if a link was cut or a server was paused at any time in this period.
    bool hadPartitionOrPause(Instant from, Instant until) const;

    Duration syncLimit() const { return options.tick * options.syncLimit; }
    Duration initLimit() const { return options.tick * options.initLimit; }
};

// These format values for the message of a violation. Times match those of `viv simulate --verbose`.
std::string inMs(Duration duration);
std::string inMs(Instant time);
std::string nameOf(const ClientConnection& connection);

} // namespace zk::sim
