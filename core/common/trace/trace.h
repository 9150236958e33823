// What a server did, as events: every machine tells its story through a Tracer. An event is a stamp (when, by
// which server) and one of the structs below, each with the fields that it needs.
//
// State and election events are always told; those of single transactions (isOfTransaction) only while the
// sink asks for them.
#pragma once

#include "base/time.h"
#include "jute/quorum_records.h"

#include <variant>

namespace zk::trace {

// A server as people see it. The first four are the protocol's own numbers.
enum class ServerState : std::int32_t {
    Looking = 0,
    Following = 1,
    Leading = 2,
    Observing = 3,
    Stopped = 4,
    Crashed = 5,    // killed, or taken down by its own fault
    Standalone = 6, // serves alone, without an ensemble
    Paused = 7,
};
// "LOOKING"; the words that the window and the shell show.
std::string_view name(ServerState state);

enum class Severity : std::int32_t { Info = 0, Warning = 1, Error = 2 };

// Whom a server wants as the leader, and why: what it proposes in an election.
struct Vote {
    Sid leader = 0;
    Zxid zxid;
    std::int64_t round = 0;     // the logical clock of the election in which it was cast
    std::int64_t peerEpoch = 0; // the epoch of the proposed leader
    ZK_FIELDS(Vote, leader, zxid, round, peerEpoch);
};

// The two ports on which servers speak to one another.
enum class Port : std::int32_t { Election = 0, Quorum = 1 };
std::string_view name(Port port); // "election"

// --- What happens ---

struct Log {
    Severity severity = Severity::Info;
    Sentence text;
    ZK_FIELDS(Log, severity, text);
};
// The server has read its disk and begins: whatever it had only in memory is gone.
struct Started {
    ZK_FIELDS(Started);
};
struct StateChanged {
    ServerState state = ServerState::Looking;
    Zxid zxid; // the last logged one
    std::int64_t epoch = 0;
    Sentence why; // for people; may be empty
    ZK_FIELDS(StateChanged, state, zxid, epoch, why);
};
struct VoteSent {
    Sid to = 0;
    ServerState state = ServerState::Looking; // the sender's
    Vote vote;
    ZK_FIELDS(VoteSent, to, state, vote);
};
struct VoteReceived {
    Sid from = 0;
    ServerState state = ServerState::Looking; // the sender's
    Vote vote;
    ZK_FIELDS(VoteReceived, from, state, vote);
};
struct ElectionDecided {
    ServerState state = ServerState::Looking; // what this server becomes
    Vote vote;                                // the winning one
    ZK_FIELDS(ElectionDecided, state, vote);
};
// A leader offers this epoch, or a learner accepts it.
struct EpochProposed {
    std::int64_t epoch = 0;
    ZK_FIELDS(EpochProposed, epoch);
};
// A quorum has taken it.
struct EpochAgreed {
    std::int64_t epoch = 0;
    ZK_FIELDS(EpochAgreed, epoch);
};
struct SyncStarted {
    Sid learner = 0;
    jute::PacketType way = jute::PacketType::Diff; // or Trunc, or Snap
    Zxid zxid;                                     // the packet's
    ZK_FIELDS(SyncStarted, learner, way, zxid);
};
struct SyncFinished {
    Sid learner = 0;
    Zxid zxid; // what it now has
    ZK_FIELDS(SyncFinished, learner, zxid);
};
// The server answers clients from here on.
struct Serving {
    std::int64_t epoch = 0;
    ZK_FIELDS(Serving, epoch);
};
struct Proposed {
    Zxid zxid;
    ZK_FIELDS(Proposed, zxid);
};
struct Acknowledged {
    Sid by = 0;
    Zxid zxid;
    ZK_FIELDS(Acknowledged, by, zxid);
};
struct Committed {
    Zxid zxid;
    ZK_FIELDS(Committed, zxid);
};
struct SessionOpened {
    SessionId session = 0;
    std::int32_t timeoutMs = 0;
    ZK_FIELDS(SessionOpened, session, timeoutMs);
};
struct SessionClosed {
    SessionId session = 0;
    bool byItsClient = false; // false: it expired, or its client is another server's
    ZK_FIELDS(SessionClosed, session, byItsClient);
};
struct LinkUp {
    Sid peer = 0;
    Port port = Port::Election;
    ZK_FIELDS(LinkUp, peer, port);
};
struct LinkDown {
    Sid peer = 0;
    Port port = Port::Election;
    Sentence why;
    ZK_FIELDS(LinkDown, peer, port, why);
};
struct LogTruncated {
    Zxid zxid; // the last one that stayed
    ZK_FIELDS(LogTruncated, zxid);
};
struct SnapshotTaken {
    Zxid zxid;
    ZK_FIELDS(SnapshotTaken, zxid);
};
struct ClientConnected {
    SessionId session = 0;
    std::string address; // "10.0.0.7:41234"
    ZK_FIELDS(ClientConnected, session, address);
};
struct ClientDisconnected {
    SessionId session = 0;
    std::string address;
    ZK_FIELDS(ClientDisconnected, session, address);
};
// The tree's digest differs from the leader's after this transaction.
struct DigestMismatch {
    Zxid zxid;
    ZK_FIELDS(DigestMismatch, zxid);
};

// A packet on the quorum port, as it leaves and as it is taken up. PINGs are not told.
struct PacketSent {
    Sid to = 0;
    jute::PacketType type = jute::PacketType::Request;
    Zxid zxid; // -1 where the packet names none
    ZK_FIELDS(PacketSent, to, type, zxid);
};
struct PacketReceived {
    Sid from = 0;
    jute::PacketType type = jute::PacketType::Request;
    Zxid zxid;
    ZK_FIELDS(PacketReceived, from, type, zxid);
};

// The server appended a transaction to its log. The transaction may not be committed yet.
struct Logged {
    Zxid zxid;
    std::string operation; // Such as "create", "setData" or "createSession".
    std::string path;      // Empty if the operation has no path. At most kForeignLimit bytes.
    SessionId session = 0; // The session that requested the operation.
    ZK_FIELDS(Logged, zxid, operation, path, session);
};

// A new one goes to the end: their order is known to the control port.
using What =
    std::variant<Log, StateChanged, VoteSent, VoteReceived, ElectionDecided, EpochProposed, EpochAgreed,
                 SyncStarted, SyncFinished, Serving, Proposed, Acknowledged, Committed, SessionOpened,
                 SessionClosed, LinkUp, LinkDown, LogTruncated, SnapshotTaken, ClientConnected,
                 ClientDisconnected, DigestMismatch, Started, PacketSent, PacketReceived, Logged>;

struct Event {
    Instant at{}; // by the driver's clock
    WallTime wall;
    Sid server = 0;
    What what;

    // What happened, if it is of that type; otherwise null.
    template <class T>
    const T* as() const {
        return std::get_if<T>(&what);
    }
    template <class... Ts>
    bool is() const {
        return (std::holds_alternative<Ts>(what) || ...);
    }
};

// One line for a log file: "LEADING at 0x100000005, epoch 1".
Sentence sentence(const Event& event);
// Returns the level at which a log shows the event.
Severity severityOf(const Event& event);

// The number of the message that an event tells of, a vote or a packet: the same with the server that sent it
// and with the one that received it, so that a picture can join the two. It is made of what is told of the
// message, so nothing is added to the wire, and a message that is said again has its number again: the latest
// sending counts. Nothing for other events. Compare numbers of one program only.
std::optional<std::uint64_t> messageNumber(const Event& event);

// Is this told of each transaction or request, and so only while somebody listens to them?
constexpr bool isOfTransaction(const auto&) {
    return false;
}
constexpr bool isOfTransaction(const Proposed&) {
    return true;
}
constexpr bool isOfTransaction(const Acknowledged&) {
    return true;
}
constexpr bool isOfTransaction(const Committed&) {
    return true;
}
constexpr bool isOfTransaction(const Logged&) {
    return true;
}
bool isOfTransaction(const PacketSent& packet); // not those of discovery and synchronisation: they are few
bool isOfTransaction(const PacketReceived& packet);
inline bool isOfTransaction(const What& what) {
    return std::visit([](const auto& one) { return isOfTransaction(one); }, what);
}
inline bool isOfTransaction(const Event& event) {
    return isOfTransaction(event.what);
}

// Is it a line of a server's log? Transactions would fill one, and packets are for pictures.
inline bool isOfLog(const Event& event) {
    return !isOfTransaction(event) && !event.is<PacketSent, PacketReceived>();
}

inline constexpr std::size_t kTextLimit = 1000;   // bytes of an event's text
inline constexpr std::size_t kForeignLimit = 100; // of them, what a client has said

// Where a server's events go. Called on the thread that owns the server.
class Sink {
  public:
    virtual ~Sink() = default;
    virtual void event(const Event& event) = 0;
    // Does anybody listen to per-transaction events now?
    virtual bool wantsTransactions() const { return false; }
};

// A server's voice: stamps events with the time and the server. The server sets the time at the start of each
// step. Must not outlive its sink.
class Tracer {
  public:
    Tracer(Sid server, Sink& sink) : server_(server), sink_(sink) {}

    void setTime(Instant now, WallTime wall) { now_ = now, wall_ = wall; }
    template <class T>
    void tell(T what) {
        if (tells(what)) say(std::move(what));
    }
    // Does anybody listen to this now?
    template <class T>
    bool tells(const T& what) const {
        return !isOfTransaction(what) || sink_.wantsTransactions();
    }
    void log(Severity severity, Sentence text) { tell(Log{severity, std::move(text)}); }
    Sid server() const { return server_; }

  private:
    void say(What what);

    Sid server_;
    Sink& sink_;
    Instant now_{};
    WallTime wall_{};
};

} // namespace zk::trace
