// Learner's inside, shared by learner.cpp (life, time, the server's part, broadcast) and learner_sync.cpp
// (handshake and synchronisation).
#pragma once

#include "zab/learner.h"
#include "zab/packet.h"
#include "zab/txn_room.h"

#include <deque>
#include <map>

namespace zk::zab {

enum class Stage {
    Connecting,
    Discovering,  // FOLLOWERINFO sent, LEADERINFO awaited
    Awaiting,     // ACKEPOCH sent; DIFF, TRUNC or SNAP awaited
    Streaming,    // the SNAP stream's body goes to the sink
    Trailing,     // the ustring after it
    Rebuilding,   // our disk truncates or installs; the stream is kept
    CatchingUp,   // proposals and commits until NEWLEADER
    Acknowledged, // NEWLEADER is acknowledged; UPTODATE awaited
    Serving,
    Failed,
};

// No session has this ID, so a request to revalidate it has no effect on the leader.
inline constexpr SessionId kProbeSession = 0;

struct Learner::Impl {
    Impl(Instant now, LearnerOptions options, Zxid lastLogged, std::int64_t currentEpoch,
         std::int64_t acceptedEpoch, SnapshotSink& sink, trace::Tracer& tracer);

    // learner.cpp
    void fail(Sentence why);
    void consume();
    void handle(jute::QuorumPacket& packet);
    void broadcast(jute::QuorumPacket& packet);
    void enter(Stage stage);
    bool checkProposal(const jute::QuorumPacket& packet, std::string_view txn);
    // Apache's leader begins to queue what is to follow a snapshot before it reads the snapshot's own zxid.
    bool isInSnapshot(Zxid zxid) const { return stage == Stage::CatchingUp && zxid <= rebuildTo; }
    void propose(Zxid zxid, std::string_view txn);
    void commit(Zxid zxid);
    void inform(Zxid zxid, std::string_view txn);
    void log(LogEntry entry);
    void answerPing(Zxid zxid);
    void send(Output& output, jute::PacketType type, Zxid zxid,
              std::optional<std::string_view> data = std::nullopt);
    void checkLeader(std::string_view named);
    bool waitsForDisk() const;
    Instant deadline() const;

    // learner_lag.cpp
    void notePing(Zxid proposed);
    Instant nextProbeAt() const;
    void probe();
    void probeAnswered();

    // learner_sync.cpp
    void leaderInfo(const jute::QuorumPacket& packet);
    void startSync(const jute::QuorumPacket& packet);
    bool feedSnapshot(std::string_view& left);
    bool skipTrailer(std::string_view& left);
    void rebuilt(const Result<void>& result);
    void newLeader(const jute::QuorumPacket& packet);
    void upToDate();

    const LearnerOptions options;
    SnapshotSink& sink;
    trace::Tracer& tracer;

    Instant now, lastHeard;
    Stage stage = Stage::Connecting;
    std::int64_t currentEpoch, acceptedEpoch, epoch = 0;
    Zxid lastLogged; // with what is queued for NEWLEADER
    Zxid rebuildTo;  // what the log ends with once the disk has rebuilt
    std::string in;
    bool diskBehind = false;
    Instant diskBusySince = kNever;
    Zxid announced, overdue;    // The leader's last proposal according to its last PING, and the PING before.
    std::deque<Instant> probes; // The times at which the unanswered probes were sent.
    Instant lastProbe{}, lastPing{};
    bool stale = false;
    TxnRoom txnRoom;
    std::deque<LogEntry> pending;              // proposed, not committed
    std::vector<LogEntry> early;               // committed before NEWLEADER
    std::deque<Zxid> unsynced;                 // whose ACK waits for the disk
    std::map<SessionId, std::int32_t> touches; // since the last PING: session -> timeout
    LearnerReady ready;
};

} // namespace zk::zab
