// Role: what a server does among the others, or alone. It looks for a leader, leads or follows, and carries
// what Zab asks for between the links, the disk and the tree; its clients' writes and syncs go through it.
//
// What state the server is in is one variant: each of its structs holds what that state needs and no other
// does. The election goes on in all of them, since others may still ask for our vote.
//
// Rules: Apache's QuorumPeer; protocol.md, "Election port" and "Quorum port".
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
    // The clients are made after it, and outlive every call.
    Role(Common& common, History& history, Snapshots& snapshots, Clients& clients)
        : common_(common), history_(history), snapshots_(snapshots), clients_(clients) {}

    void start();
    void tick();
    // Carries out what the machines ask for, until they ask for nothing more.
    void pump();
    // A batch of duties is durable, or has failed.
    void stored(std::uint64_t batch, Performed performed);
    void snapshotStored(Performed performed);
    // A server that stands alone commits what is durable, a bounded number at a time. `hands`: a batch goes
    // to the disk in this turn.
    void commitAlone(bool hands);
    void stop();
    Instant wakeAt() const;

    trace::ServerState state() const;
    bool isServing() const;
    bool isOver() const { return is<Over>(); }

    // --- The others; see Node ---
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
        std::string address; // of one that came in
        WallTime since{};    // likewise
        std::string early;   // what came while nobody could take it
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
    // Null where others decide.
    Authority* authority();
    const Authority* authority() const { return const_cast<Role*>(this)->authority(); }
    // Those that this server watches over; null where others do.
    Sessions* sessions();
    const Sessions* sessions() const { return const_cast<Role*>(this)->sessions(); }
    bool isLooking() const { return is<Looking>() || is<ReadOnly>(); }
    // An observer may do without a log.
    bool logs() const { return common_.config.syncEnabled || state() != trace::ServerState::Observing; }

    std::int32_t packetDataLimit() const {
        return static_cast<std::int32_t>(
            std::clamp<std::size_t>(common_.config.largestTxn(), jute::kPacketDataLimit, INT32_MAX));
    }

    // --- role.cpp: from one state to the next ---
    void tellState(trace::ServerState state, Sentence why = {});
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

    // --- role_members.cpp: members that others change ---
    void spreadMembers();
    void heedMembers();
    void hearOfMembers(Sid from, const std::string& text);

    // --- role_status.cpp ---
    void describeLearners(admin::NodeStatus& status) const;
    void describeMembers(admin::NodeStatus& status) const;

    // --- role_leading.cpp ---
    void lead();
    bool pumpLeader();
    void serveLearners(zab::LeaderReady& ready);

    // --- role_missed.cpp: what a learner missed, from the log ---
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
    std::unique_ptr<election::Election> election_; // null where the server stands alone, or is over
    std::uint64_t term_ = 0;  // counts the states taken; what belongs to an older one is dropped
    bool truncating_ = false; // nobody knows what the log ends with
    bool needsTree_ = false;  // the log could not be cut as a leader wanted: it is to send its tree instead
    int failedFollows_ = 0;   // since the last time that this server served
    std::unordered_map<LinkId, QuorumLink> links_; // open ones
    LinkId lastLink_ = 0;
    Instant earlyUntil_ = kNever; // then those who came while we look for a leader are sent away

    Instant lookingSince_{}, unavailableSince_{}, servingSince_{};
    std::map<std::string, std::int64_t> quotaRefusals_; // by top-level znode
    Instant quotaLogAt_{};
};

} // namespace zk::server
