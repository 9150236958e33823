// Role runs a server as leader, follower, observer or standalone server, and elects a leader when necessary.
// It connects Zab to the quorum links, the disk and the tree. All client writes and syncs pass through it.
//
// The current state is a variant (see state.h). The election object stays active in every state of an
// ensemble member, because other servers may still ask for its vote.
//
// The behaviour follows Apache's QuorumPeer. See also "Election port" and "Quorum port" in protocol.md.
#pragma once

#include "server/clients.h"
#include "server/snapshots.h"
#include "server/state.h"

#include <algorithm>
#include <map>
#include <unordered_map>

namespace zk::server {

class Role final : public Requests {
  public:
    // `clients` may be constructed after this object, but must be alive during every call.
    Role(Common& common, History& history, Snapshots& snapshots, Clients& clients)
        : common_(common), history_(history), snapshots_(snapshots), clients_(clients) {}

    void start();
    void tick();
    // Performs the actions that the state machines request, until none are left.
    void pump();
    // Called when a batch of disk operations is durable or has failed.
    void stored(std::uint64_t batch, Performed performed);
    void snapshotStored(Performed performed);
    // Commits a bounded number of durable transactions on a standalone server. `hands` is true if a batch is
    // submitted to the disk in this turn.
    void commitStandalone(bool hands);
    void stop();
    Instant wakeAt() const;

    trace::ServerState state() const;
    bool isServing() const;
    bool isOver() const { return is<Over>(); }

    // --- Input from other servers; see Node ---
    void electionMessage(Sid from, std::string_view payload);
    void electionUndelivered(Sid to);
    void electionConnected(Sid peer);
    void quorumAccepted(LinkId link, std::string address);
    void quorumConnected(LinkId link);
    void quorumReceived(LinkId link, std::string_view bytes);
    void quorumWritable(LinkId link);
    void quorumClosed(LinkId link, const Sentence& why);

    // --- Clients ---
    void openSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) override;
    void reopenSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) override;
    jute::ErrorCode touch(SessionId session, std::int32_t timeoutMs) override;
    void write(const WriteRequest& request, const Origin& origin) override;
    void sync(const WriteRequest& request, const Origin& origin) override;
    void closeReader(SessionId session) override;

    void describe(admin::NodeStatus& status, admin::Parts parts) const;
    void forgetObserversPackets();

  private:
    struct QuorumLink {
        std::string address; // Incoming links only.
        WallTime since{};    // Incoming links only.
        std::string early;   // Input that arrived before this server became the leader.
        std::optional<Missed> missed{};
    };

    template <class One>
    bool is() const {
        return std::holds_alternative<One>(state_);
    }
    template <class One>
    One* as() {
        return std::get_if<One>(&state_);
    }
    template <class One>
    const One* as() const {
        return std::get_if<One>(&state_);
    }
    // Returns null unless this server is an established leader or standalone.
    Authority* authority();
    const Authority* authority() const { return const_cast<Role*>(this)->authority(); }
    // Returns the sessions that this server expires, or null if it expires none.
    Sessions* sessions();
    const Sessions* sessions() const { return const_cast<Role*>(this)->sessions(); }
    bool isLooking() const { return is<Looking>() || is<ReadOnly>(); }
    // Returns false for an observer that keeps no transaction log.
    bool logs() const { return common_.config.syncEnabled || state() != trace::ServerState::Observing; }

    std::int32_t packetDataLimit() const {
        return static_cast<std::int32_t>(
            std::clamp<std::size_t>(common_.config.largestTxn(), jute::kPacketDataLimit, INT32_MAX));
    }

    // --- role.cpp: state transitions ---
    void reportState(trace::ServerState state, Sentence why = {});
    void lookForLeader(Sentence why);
    void leave();
    void end(trace::ServerState state, Sentence why);
    bool survives(Performed& performed);
    void crash(Sentence why);
    void serve();
    void serveReaders();
    void endReadOnly();
    bool pumpElection();
    void persist(zab::Persist& duty);
    void install(Zxid zxid);
    void send(LinkId link, zab::Output output);
    void hangUp(LinkId link);
    void hangUpAll();

    // --- role_members.cpp: reconfiguration by other servers ---
    void spreadMembers();
    void applyMembers();
    void adoptMembersFromVote(Sid from, const std::string& text);

    // --- role_status.cpp ---
    void describeLearners(admin::NodeStatus& status) const;
    void describeMembers(admin::NodeStatus& status) const;

    // --- role_leading.cpp ---
    void lead();
    bool pumpLeader();
    void serveLearners(zab::LeaderReady& ready);

    // --- role_missed.cpp: catching up a learner from the log ---
    void readMissed(const zab::MissedAsk& wanted);
    void missedRead(LogPiece piece);

    // --- role_following.cpp ---
    void follow(const election::Decision& decision);
    void dial();
    bool pumpLearner();

    // --- role_requests.cpp: from a request to its commit ---
    void propose(const WriteRequest& request, const Origin& origin);
    void quotaExceeded(const QuotaExcess& excess);
    void expireSessions();
    void removeContainers();
    void commitAndSync(const std::vector<zab::LogEntry>& committed, const std::vector<zab::DueSync>& syncs);
    void syncDue(std::uint64_t token);
    void apply(const History::Waiting& committed);
    bool mayCommit() const;

    Common& common_;
    History& history_;
    Snapshots& snapshots_;
    Clients& clients_;

    State state_;
    std::unique_ptr<election::Election> election_; // Null if the server is standalone or has stopped.
    std::uint64_t term_ = 0;  // Counts state changes. Results from an earlier state are dropped.
    bool truncating_ = false; // The log is being truncated, so its last zxid is unknown.
    // Both are counted since this server last served clients.
    int failedFollows_ = 0, failedTruncations_ = 0;
    std::unordered_map<LinkId, QuorumLink> links_; // The open links.
    LinkId lastLink_ = 0;
    Instant earlyUntil_ = kNever; // When learners that connected during the election are disconnected.

    Instant lookingSince_{}, unavailableSince_{}, servingSince_{};
    std::map<std::string, std::int64_t> quotaRefusals_; // Rejected writes, counted per top-level znode.
    Instant quotaLogAt_{};
};

} // namespace zk::server
