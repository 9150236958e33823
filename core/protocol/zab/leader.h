// Leader: Zab as the elected server speaks it. It collects learners, agrees on a new epoch with a quorum of
// them, brings each to its own history (DIFF, TRUNC or SNAP), and from then on proposes, counts
// acknowledgements and commits in order.
//
// Life: construct -> (FOLLOWERINFO of a quorum) LEADERINFO -> (ACKEPOCH of a quorum) sync, NEWLEADER -> (its
// ACK by a quorum) established: it serves. It steps down when it loses its quorum. The server assigns zxids
// and calls propose() with them in order; it applies `committed` before it feeds the next input. No sockets,
// threads, clocks. Rules: Apache's Leader and LearnerHandler; protocol.md, "Quorum port".
#pragma once

#include "base/quorum.h"
#include "trace/trace.h"
#include "zab/ready.h"

#include <deque>
#include <map>
#include <set>

namespace zk::zab {

struct LeaderOptions {
    Sid self = 0;
    Quorum quorum;
    std::string config; // the quorum verifier's text, sent with NEWLEADER
    std::int64_t configVersion = 0;
    Duration tick{};
    int initLimit = 10, syncLimit = 5;
    std::int32_t packetDataLimit = jute::kPacketDataLimit;
    // These limits are in bytes. The first two apply to each learner; see leader_output.cpp.
    std::size_t outputLimit = SIZE_MAX, queueLimit = SIZE_MAX;
    // Commits wait for the leader's own disk while it is this far behind them.
    std::size_t unsyncedLimit = SIZE_MAX;
    // If it is larger, it replaces unsyncedLimit from a stall of the disk until the disk has caught up.
    std::size_t stallLimit = 0;
};

// A transaction that changes the members.
struct MemberChange {
    Quorum during = {};      // It commits the transaction, and any others that are outstanding.
    Quorum after = {};       // It commits the later ones.
    std::string config = {}; // The text of the new members. Their version is the transaction's zxid.
    bool keepsLeader = true; // If false, the leader hands over to one of the new voters.
};

// What the leader needs to know of the server's history; asked only inside the leader's own calls.
class History {
  public:
    virtual ~History() = default;
    virtual Zxid lastProcessed() const = 0; // applied to the tree
    // The last committed transactions, oldest first, up to and with lastProcessed.
    virtual const std::deque<LogEntry>& committedLog() const = 0;
    // From this transaction on the log on the disk is our history and nothing else. What lies before it may
    // have been given up for a leader's snapshot.
    virtual Zxid logBegins() const = 0;
    virtual std::unique_ptr<SnapshotSource> openSnapshot() = 0; // at lastProcessed
};

struct Forwarded {
    LinkId link = 0;
    Sid learner = 0;
    jute::ForwardedRequest request;
    std::vector<jute::Id> authinfo;
};

struct RevalidateAsk {
    LinkId link = 0;
    Sid learner = 0;
    SessionId session = 0;
    std::int32_t timeoutMs = 0;
};

// A learner begins to be brought to our history, by a snapshot or by transactions; with it so many are under
// way.
struct SyncBegun {
    bool snapshot = false;
    std::size_t underWay = 0;
};

// What follows this transaction in the log is wanted, for a learner that lacks more than committedLog() has.
struct MissedAsk {
    LinkId link = 0;
    Zxid after;
    bool maySnapshot = true; // If false, the learner's DIFF has already begun or ended, so it needs the log.
};

// From a proposal to one voter's word that it has logged it, also behind the commit. Of one proposal in so
// many, as Apache's leader has it.
struct TimedAck {
    static constexpr std::int64_t kOneIn = 1000;
    Sid voter = 0;
    Duration took{};
};

struct LeaderReady {
    std::vector<Persist> persist;
    std::vector<Send> sendNow;
    std::vector<LogEntry> committed;         // apply, in order
    std::vector<Forwarded> requests;         // of learners' clients, `sync` among them, in order per learner
    std::vector<RevalidateAsk> revalidate;   // answer each with revalidated()
    std::vector<jute::SessionTouch> touched; // sessions that learners heard from
    std::vector<DueSync> localSyncs;         // of syncLocal()
    std::vector<LinkId> close;
    std::vector<SyncBegun> syncsBegun;
    std::vector<TimedAck> timedAcks;
    std::vector<MissedAsk> missed;           // answer each with missed()
    bool storesEpoch = false;                // If true, call epochStored() when `persist` is durable.
    bool established = false;                // set once: serve clients from now on
    Sentence steppedDown;                    // not empty: why; look for a leader again
    std::optional<Sid> successor;            // Set with steppedDown if this leader has named the next one.
    Instant wakeAt = kNever;
};

struct LearnerStatus {
    Sid sid = 0;
    LinkId link = 0;
    bool observer = false, synced = false;
    Zxid acknowledged;
    std::int64_t received = 0, sent = 0; // packets beyond the handshake
    std::int64_t requests = 0;           // of those received
    Zxid lastSent{-1};                   // the last one that a packet to it named; -1: none
};

class Leader {
  public:
    // `lastLogged`: what our log ends with; a leader has applied all of it (the server does so before).
    Leader(Instant now, LeaderOptions options, Zxid lastLogged, std::int64_t currentEpoch,
           std::int64_t acceptedEpoch, History& history, trace::Tracer& tracer);
    ~Leader();

    // --- Links ---
    void accepted(Instant now, LinkId link);
    void received(Instant now, LinkId link, std::string_view bytes); // any piece of the stream
    void closed(Instant now, LinkId link, const Sentence& why);
    // Reports that all output for the link has been written, so that the leader can produce more.
    void writable(LinkId link);

    // --- The server's part ---
    // Proposes a transaction. Precondition: established, and zxid is lastProposed().next().
    void propose(Instant now, Zxid zxid, TxnBytes txn);
    // Like propose(), for a change of the members. Precondition: no other change is outstanding. A leader
    // that hands over commits nothing after the change. It is no longer established, and steps down once its
    // learners have disconnected, or after half a tick.
    void proposeChange(Instant now, Zxid zxid, TxnBytes txn, MemberChange change);
    // Reports that the accepted or current epoch is durable. The leader stores each one while its learners
    // do, but begins the next phase only afterwards, because it counts itself in that phase's quorum.
    void epochStored(Instant now);
    // Our own log is durable up to and with this zxid.
    void synced(Instant now, Zxid upTo);
    // Reports when the disk began its current batch, or kNever if it is idle. synced() ends that batch.
    void setDisk(Instant busySince);
    // Returns the time at which tick() is due because of the disk. setDisk() can change it.
    Instant stallAt() const;
    // The members have changed, or are known to be agreed on: from now on these make a quorum.
    void setMembers(Quorum quorum, std::string config, std::int64_t configVersion);
    // A learner's sync: it is answered when everything proposed so far has been committed.
    void syncFor(LinkId link);
    // The same for a client of our own: the token comes back in localSyncs.
    void syncLocal(std::uint64_t token);
    // Transactions from the log, as a learner lacks them: those right behind what it has, as many as is
    // convenient. None: the log does not lead on from there, or a snapshot is cheaper.
    void missed(Instant now, LinkId link, const std::vector<LogEntry>& entries);
    void revalidated(LinkId link, SessionId session, bool valid);
    void tick(Instant now);

    bool isEstablished() const;
    std::int64_t epoch() const; // the new one, once known
    Zxid lastProposed() const;
    std::size_t outstanding() const; // proposed and not committed
    std::vector<LearnerStatus> learners() const;
    // Returns the size in bytes of the longest queue of packets for a learner.
    std::size_t longestQueue() const;
    // Counts an observer's packets from 0 again, and forgets what was last sent to it.
    void forgetObserversPackets();
    LeaderReady take();

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

} // namespace zk::zab
