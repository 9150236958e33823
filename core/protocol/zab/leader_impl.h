// Leader's inside, shared by the files of its activities: leader.cpp (life, links, time), leader_epoch.cpp
// (discovery and the quorums of the handshake), leader_sync.cpp (bringing a learner to our history),
// leader_broadcast.cpp, and leader_output.cpp (the queue of each link).
//
// Order on a link: until the leader is established nothing but the handshake is sent.
// What follows NEWLEADER is held back until the learner's ACK, and then goes out
// behind UPTODATE: so nothing ever overtakes NEWLEADER, and no COMMIT reaches a learner between the two,
// where Apache 3.8.0 stumbles over it (ZOOKEEPER-4394). Behind a SNAP stream everything waits until the
// stream has ended.
#pragma once

#include "zab/leader.h"
#include "zab/packet.h"

namespace zk::zab {

enum class Phase { Discovery, AgreeEpoch, Synchronise, Established, HandOver, Over };

// How far a learner's handshake has come.
enum class Step {
    Unknown,
    Announced,
    Offered,
    EpochTaken,
    AskingLog, // The server is checking whether its log has what the learner lacks.
    Synchronising,
    Synced
};

// A proposal whose acknowledgement is timed.
struct Timed {
    Zxid zxid;
    Instant since{};
};

// A packet that has not been encoded yet. It shares its transaction with the log and the other links.
struct QueuedPacket {
    jute::PacketType type{};
    Zxid zxid;
    std::optional<TxnBytes> data;
};

// The committed transactions in (after, last], which are read from the log when the learner is ready for
// them.
struct LogRange {
    Zxid after, last;
    bool informs = false; // Each is sent as INFORM instead of PROPOSAL and COMMIT.
};

using Queued = std::variant<QueuedPacket, LogRange>;

struct Link {
    LinkId id = 0;
    std::string in;                           // received and not yet a whole packet
    Output now;                               // to be given out with the next take()
    std::size_t unsent = 0;                   // The bytes encoded since the socket last accepted everything.
    std::deque<Queued> queue;                 // What follows those bytes, in order.
    std::size_t queuedBytes = 0;              // The memory that `queue` uses.
    bool spilling = false;                    // The queue is full, so it records only ranges of the log.
    std::deque<LogEntry> fromLog;             // Transactions that were read for a LogRange but not yet sent.
    Zxid proposed;                            // The last uncommitted proposal that was sent or queued.
    bool holding = false;                     // NEWLEADER is given, and its ACK has not come
    std::unique_ptr<SnapshotSource> snapshot; // the SNAP stream under way
    bool logAsked = false;                    // more of the log is on its way to us
    Step step = Step::Unknown;
    bool bySnapshot = false; // its history was brought so
    Sid sid = 0;
    bool observer = false;
    bool offersTruncation = false; // Its ACKEPOCH contained kTruncationOffer.
    bool truncatedEarly = false;   // It got a TRUNC because the quorum could not wait for it.
    bool upToDate = false; // UPTODATE was sent
    Zxid last;             // what its log ends with: by its ACKEPOCH, then by what it was sent
    Zxid acknowledged;
    Zxid unacknowledged; // a proposal whose ACK is awaited; 0: none
    Instant unacknowledgedSince{};
    std::optional<Timed> timed;
    Instant deadline{};                                              // silent until then: dropped
    std::int64_t packetsReceived = 0, packetsSent = 0, requests = 0; // beyond the handshake
    Zxid lastSent{-1};
};

// Why a link is to be dropped; empty: it is not.
using Fault = Sentence;

struct Leader::Impl {
    Impl(Instant now, LeaderOptions options, Zxid lastLogged, std::int64_t currentEpoch,
         std::int64_t acceptedEpoch, History& history, trace::Tracer& tracer);

    // leader.cpp
    void drop(LinkId link, const Sentence& why, bool close = true);
    void stepDown(Sentence why);
    void finishHandOver();
    void received(LinkId link, std::string_view bytes);
    Fault handle(Link& link, jute::QuorumPacket& packet);
    void tick();
    void pingAll();
    void dropSilent();
    void enter(Phase phase);
    Duration ticks(int count) const { return options.tick * count; }
    Zxid newLeaderZxid() const { return Zxid(epoch, 0); }
    LeaderReady take();

    // leader_disk.cpp
    Duration diskBusyFor() const { return now - std::min(now, diskBusySince); }
    bool isDiskSlow() const;
    bool isBacklogFull() const;
    Instant stallAt() const;
    void batchStored();
    void checkHeldCommits();

    // leader_output.cpp
    bool mayWrite(const Link& link) const;
    // Encodes a packet at once, ahead of everything in the link's queue.
    void write(Link& link, jute::PacketType type, Zxid zxid, const TxnBytes* data = nullptr);
    // Sends a packet after everything in the link's queue.
    void send(Link& link, jute::PacketType type, Zxid zxid, const TxnBytes* data = nullptr);
    void send(Link& link, jute::PacketType type, Zxid zxid, std::string data);
    static void sendFromLog(Link& link, const LogRange& range);
    bool spills(Link& link) const;
    void sendProposal(Link& link, const LogEntry& entry);
    void sendCommit(Link& link, const LogEntry& entry);
    void pump(Link& link);
    void pumpSnapshot(Link& link);
    bool pumpRange(Link& link, LogRange& range);
    void askLog(Link& link, Zxid after);
    void logRead(Link& link, const std::vector<LogEntry>& entries);

    // leader_epoch.cpp
    Fault announced(Link& link, const jute::QuorumPacket& packet);
    Fault epochTaken(Link& link, const jute::QuorumPacket& packet);
    Fault newLeaderAcknowledged(Link& link);
    void offerEpoch(Link& link);
    void offerEpochToWaiting();
    void storeEpoch(Persist duty);
    void epochStored();
    void checkDiscovery();
    void checkAgreement();
    void checkEstablished();
    void bringUpToDate(Link& link);

    // leader_sync.cpp
    void synchroniseWhoMay();
    void truncateOneIfNeeded();
    void synchronise(Link& link);
    void sendDifference(Link& link, Zxid after);
    void sendCommitted(Link& link, const LogEntry& entry);
    void begin(Link& link, jute::PacketType way, Zxid zxid);
    void missed(Link& link, const std::vector<LogEntry>& entries);
    void startSnapshot(Link& link);
    void startForwarding(Link& link, Zxid after);
    void countSync(Link& link, bool snapshot);

    // leader_broadcast.cpp
    void propose(Zxid zxid, TxnBytes txn);
    Fault acknowledged(Link& link, Zxid zxid);
    void timeAck(Sid voter, std::optional<Timed>& awaited, Zxid upTo);
    std::set<Sid> followersWith(Zxid zxid) const;
    void commitWhatMay();
    void commitHead();
    Sid activateChange();
    void sendActivation(const LogEntry& entry);
    void answerSyncs();
    Fault steady(Link& link, jute::QuorumPacket& packet);
    void syncFor(LinkId link, std::uint64_t token);

    LeaderOptions options;
    const Zxid lastLogged;
    const std::int64_t currentEpoch;
    History& history;
    trace::Tracer& tracer;

    Instant now;
    Phase phase = Phase::Discovery;
    Instant phaseEnds = kNever;
    Instant nextPing, nextCheck;
    std::int64_t epoch = 0; // the new one, once a quorum has announced itself; before: the greatest accepted
    bool storingEpoch = false;
    std::set<Sid> announcedBy, takenBy, acknowledgedBy;
    std::set<Sid> ahead; // whose history is newer than ours
    std::map<LinkId, Link> links;

    Zxid lastProposed, lastCommitted, durable;
    std::optional<Timed> ownTimed;
    Zxid changeZxid; // The outstanding transaction that changes the members, or 0.
    MemberChange change;
    Sid successor = 0;                // Valid in Phase::HandOver.
    std::deque<LogEntry> outstanding; // proposed, not committed
    std::deque<LogEntry> handedOver;  // committed, and perhaps not yet applied by the server
    // The zxids and sizes of the transactions that were committed before this server's disk had them.
    std::deque<std::pair<Zxid, std::size_t>> unsynced;
    std::size_t unsyncedBytes = 0;
    bool absorbsStall = false; // True while LeaderOptions::stallLimit applies.
    Instant diskBusySince = kNever;
    Duration lastBatchTime{};
    Instant blockingSince = kNever; // When this server's slow disk began to delay commits.
    Sentence quorumLoss; // The reason to report if the quorum is lost, unless the last follower timed out.
    struct WaitingSync {
        Zxid after;
        LinkId link = 0; // 0: ours
        std::uint64_t token = 0;
    };
    std::deque<WaitingSync> syncs;
    LeaderReady ready;
};

} // namespace zk::zab
