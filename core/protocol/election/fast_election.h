// FastElection implements Fast Leader Election, following Apache's FastLeaderElection. A LOOKING server sends
// its vote to all voters. When it receives a better vote, it adopts that vote and sends it to all voters. The
// candidate that a quorum votes for becomes the leader.
#pragma once

#include "election/election.h"

#include <map>

namespace zk::election {

// Returns the reason why a server that has chosen this leader becomes LOOKING again before it serves.
Sentence revokedDecisionReason(Sid leader);

class FastElection final : public Election {
  public:
    FastElection(ElectionOptions options, trace::Tracer& tracer);

    void start(Instant now, Zxid lastLogged, std::int64_t currentEpoch) override;
    void receive(Instant now, Sid from, const Notification& notification) override;
    void tick(Instant now) override;
    void unreachable(Instant now, Sid peer) override;
    void reachable(Sid peer) override { unreachable_.erase(peer); }
    void epochAgreed(std::int64_t epoch) override;
    void setMembers(Quorum quorum, std::set<Sid> everyone, std::string config) override;
    void setCommittedVoters(const Quorum& voters) override { committed_ = voters; }
    void appoint(Sid leader) override;

    bool looking() const override { return state_ == ServerState::Looking; }
    const Vote& vote() const override { return vote_; }
    std::int64_t round() const { return round_; }
    Ready take() override;

  private:
    // The relevant part of a peer's last notification.
    struct Ballot {
        Vote vote;
        ServerState state = ServerState::Looking;
        std::int32_t version = 2;
    };
    using Ballots = std::map<Sid, Ballot>;

    static bool agree(const Ballot& one, const Ballot& other);
    bool isVoter() const { return options_.quorum.isVoter(options_.self); }
    bool quorumFor(const Ballots& ballots, const Ballot& wanted) const;
    bool leaderConfirms(const Ballots& ballots, const Vote& vote) const;
    void propose(Instant now, const Vote& vote);
    void joinRound(Instant now, std::int64_t round, const Vote& vote);
    void broadcast(Instant now);
    void send(Sid to);
    void fromLooking(Instant now, Sid from, const Ballot& ballot);
    void fromSettled(Sid from, const Ballot& ballot);
    void answerOutsider(Sid from, const Notification& notification);
    void checkQuorum(Instant now);
    bool everybodyAgrees() const;
    bool undoes(Sid from, const Vote& vote);
    void undo(Instant now);
    void decide(const Vote& vote);

    ElectionOptions options_;
    Quorum committed_;
    trace::Tracer& tracer_;
    ServerState state_ = ServerState::Looking;
    Vote vote_;
    std::int64_t round_ = 0;
    std::set<Sid> unreachable_; // This set contains only voters.
    Ready ready_;
    bool started_ = false;
    Vote own_;        // The vote that start() proposed: for this server, or for nobody if it is not a voter.
    Ballots current_; // The votes of this round, including our own.
    Ballots settled_; // The votes of all servers that follow or lead, from any round.
    std::set<Sid> outsiders_; // Non-voting servers that asked before the election was decided.
    std::set<Sid> electors_;  // The servers whose votes decided the election. Kept until we serve.
    int undone_ = 0;          // The number of decisions revoked since we last served.
    Duration interval_{};     // The delay before the proposal is resent.
    Instant resendAt_ = kNever, decideAt_ = kNever;
};

} // namespace zk::election
