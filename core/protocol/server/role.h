// Role moves a server between its states (see state.h), and passes each input to the current one. It also
// runs the election, which stays active in every state of an ensemble member, because other servers may still
// ask for its vote.
//
// A server joins an election only when its disk has caught up. Until then, it neither votes nor responds to
// votes, so the others elect a leader as if it had crashed. It must not vote for another server instead,
// because a shorter log could then win over a committed write that only this server has.
//
// The behaviour follows Apache's QuorumPeer. See also "Election port" and "Quorum port" in protocol.md.
#pragma once

#include "server/following.h"
#include "server/state.h"

namespace zk::server {

class Role final : public Requests {
  public:
    // `clients` may be constructed after this object, but must be alive during every call.
    Role(Common& common, TxnHistory& history, Snapshots& snapshots, Clients& clients);

    void start();
    void tick();
    Instant wakeAt() const;
    // Performs the actions that the state machines request, until none are left.
    void pump();
    // Called when a batch of disk operations is durable or has failed.
    void stored(std::uint64_t batch, Performed performed);
    void snapshotStored(Performed performed);
    void stop();

    // Returns the current state. Do not keep the reference, because any input may replace the state.
    State& current() { return *state_; }
    const State& current() const { return *state_; }
    trace::ServerState state() const { return state_->kind(); }
    bool isServing() const { return state_->isServing(); }
    bool isOver() const {
        return state() == trace::ServerState::Stopped || state() == trace::ServerState::Crashed;
    }
    admin::Condition condition() const;
    // Returns the age of the disk batch in flight, or 0 if there is none.
    std::chrono::milliseconds diskWriteAge() const;

    // --- Input from other servers; see Node ---
    void electionMessage(Sid from, std::string_view payload);
    void electionUndelivered(Sid to);
    void electionConnected(Sid peer);
    void quorumAccepted(LinkId link, std::string address);
    void quorumReceived(LinkId link, std::string_view bytes);
    void quorumClosed(LinkId link, const Sentence& why);

    // --- Clients ---
    void openSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) override {
        state_->openSession(session, timeoutMs, connection);
    }
    void reopenSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) override {
        state_->reopenSession(session, timeoutMs, connection);
    }
    jute::ErrorCode touch(SessionId session, std::int32_t timeoutMs) override {
        return state_->touch(session, timeoutMs);
    }
    void write(const WriteRequest& request, const Origin& origin) override { state_->write(request, origin); }
    void sync(const WriteRequest& request, const Origin& origin) override { state_->sync(request, origin); }
    void closeReadOnlySession(SessionId session) override { state_->closeReadOnlySession(session); }
    std::size_t writeBytes() const override { return state_->writeBytes(); }
    bool hasUnappliedWrites(SessionId session) const override { return state_->hasUnappliedWrites(session); }

  private:
    // The state of a server that waits for its disk before it joins an election.
    struct Abstention {
        Instant warnAt = kNever; // It is kNever once the warning has been logged.
        std::map<Sid, election::Notification>
            votes{}; // The last vote of each peer, which may not resend it soon.
    };

    bool isLooking() const { return state() == trace::ServerState::Looking; }
    bool isLearner() const {
        return state() == trace::ServerState::Following || state() == trace::ServerState::Observing;
    }
    bool pumpElection();
    bool pumpState();

    void reportState(trace::ServerState state, Sentence why = {});
    void leave(bool keepIncoming);
    void lookForLeader(Sentence why, std::optional<Sid> successor = {});
    void startElection();
    void abstainUntilStored();
    void endAbstention();
    void takeRole(const election::Decision& decision);
    void serve();
    void forgetRejectedLeader();
    void end(trace::ServerState state, Sentence why);
    bool checkDiskResult(Performed& performed);
    Duration stuckDiskThreshold() const;
    Instant nextDiskWarning() const;
    void warnOfStuckDisk();
    admin::NotServing whyNotServing(bool diskStuck) const;

    bool propagateMembers();
    void applyMembers();
    void adoptMembersFromVote(Sid from, const std::string& text);
    void notePendingFromVote(Sid from, const election::Notification& notification);

    Common& common_;
    TxnHistory& history_;
    QuorumPort port_;
    const StateContext context_;
    std::unique_ptr<State> state_;                 // Never null.
    std::unique_ptr<election::Election> election_; // Null if the server is standalone or has stopped.
    std::optional<Abstention> abstention_;
    // The members as the election and the driver know them.
    std::map<Sid, config::Server> everyone_;
    Quorum quorum_;
    Following::Failures failures_;
    std::optional<Sid> rejectedLeader_;     // The leader whose epoch is lower than this server has accepted.
    std::optional<Instant> warnedOfDiskAt_; // It is set if the batch in flight has caused a warning.
    Instant lookingSince_{}, unavailableSince_{};
};

} // namespace zk::server
