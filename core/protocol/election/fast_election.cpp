// The rules of Fast Leader Election: rounds, votes, and when there are enough of them.
#include "election/fast_election.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace zk::election {

namespace {

// Two candidates that do not reach one another, and a voter between them, could take back their decisions for
// ever. After so many a server leaves time for the better vote to come by way of the others.
constexpr int kMostUndone = 2;

} // namespace

bool beats(const Vote& candidate, const Vote& current, const Quorum& quorum) {
    if (quorum.weight(candidate.leader) == 0) return false;
    if (quorum.weight(current.leader) == 0) return true;
    return std::tie(candidate.peerEpoch, candidate.zxid, candidate.leader) >
           std::tie(current.peerEpoch, current.zxid, current.leader);
}

Sentence revokedDecisionReason(Sid leader) {
    return Core::tr("the votes that elected server %1 as leader have changed", leader);
}

FastElection::FastElection(ElectionOptions options, trace::Tracer& tracer)
    : options_(std::move(options)), tracer_(tracer) {}

void FastElection::start(Instant now, Zxid lastLogged, std::int64_t currentEpoch) {
    started_ = true;
    state_ = ServerState::Looking;
    if (round_ < INT64_MAX) ++round_;
    current_.clear();
    settled_.clear();
    outsiders_.clear();
    ready_.decided.reset();
    ready_.undone = false;
    own_ = isVoter() ? Vote{options_.self, lastLogged, round_, currentEpoch} : nobodysVote(round_);
    ready_.connectAll = true;
    propose(now, own_);
    checkQuorum(now);
}

// Makes a vote ours in the present round and tells everyone.
void FastElection::propose(Instant now, const Vote& vote) {
    vote_ = vote;
    vote_.round = round_;
    if (isVoter()) current_[options_.self] = {vote_, ServerState::Looking, 2};
    interval_ = options_.minInterval;
    broadcast(now);
}

// Discards the votes of the current round, and proposes `vote` in a newer one.
void FastElection::joinRound(Instant now, std::int64_t round, const Vote& vote) {
    round_ = round;
    current_.clear();
    decideAt_ = kNever;
    propose(now, vote);
}

void FastElection::broadcast(Instant now) {
    for (const Sid sid : options_.quorum.voters())
        if (sid != options_.self) send(sid);
    resendAt_ = now + interval_;
}

void FastElection::send(Sid to) {
    std::erase_if(ready_.send, [to](const Outgoing& message) { return message.to == to; });
    ready_.send.push_back({to, {state_, vote_, 2, options_.config}});
}

void FastElection::receive(Instant now, Sid from, const Notification& notification) {
    if (!started_ || from == options_.self) return;
    reachable(from);
    tracer_.tell(trace::VoteReceived{from, notification.state, notification.vote});
    const bool peerLooks = notification.state == ServerState::Looking;
    if (!options_.quorum.isVoter(from)) {
        if (peerLooks) answerOutsider(from, notification);
        return;
    }
    if (!looking()) {
        if (!peerLooks) return;
        return undoes(from, notification.vote) ? undo(now) : send(from);
    }
    // Only a voter corrects a server that is rounds behind: the others do not count our vote.
    if (peerLooks && notification.vote.round < round_ && isVoter()) send(from);
    if (!options_.quorum.isVoter(notification.vote.leader)) {
        // During a membership change, servers can disagree about the voters. Such a vote does not count, but
        // its round does. Otherwise its sender would ignore all our votes as outdated.
        if (peerLooks && notification.vote.round > round_ && isVoter() && own_.zxid != kNoData) {
            joinRound(now, notification.vote.round, own_);
            checkQuorum(now);
        }
        return;
    }
    const Ballot ballot{notification.vote, notification.state, notification.version};
    if (peerLooks)
        fromLooking(now, from, ballot);
    else if (notification.state != ServerState::Observing)
        fromSettled(from, ballot);
}

// Servers without a vote learn the outcome only by asking. One whose round is ahead of ours would take our
// LOOKING vote for an old one and ask again at once, so it, like all that asked early, is told when there is
// a decision.
void FastElection::answerOutsider(Sid from, const Notification& notification) {
    if (looking() && options_.everyone.contains(from)) outsiders_.insert(from);
    if (!looking() || notification.vote.round <= round_) send(from);
}

void FastElection::fromLooking(Instant now, Sid from, const Ballot& ballot) {
    if (ballot.vote.zxid == kNoData || own_.zxid == kNoData || ballot.vote.round < round_) return;
    if (ballot.vote.round > round_) {
        joinRound(now, ballot.vote.round, beats(ballot.vote, own_, options_.quorum) ? ballot.vote : own_);
    } else if (beats(ballot.vote, vote_, options_.quorum)) {
        decideAt_ = kNever;
        propose(now, ballot.vote);
    } else if (!current_.contains(from) && ballot.vote != vote_) {
        send(from); // it has just begun, and did not keep what we sent it before
    }
    current_[from] = ballot;
    checkQuorum(now);
}

// The last wait begins when a quorum has our proposal, and ends early where it has it no longer; or at once,
// where there is nobody to wait for.
void FastElection::checkQuorum(Instant now) {
    if (own_.zxid == kNoData || !quorumFor(current_, {vote_, ServerState::Looking, 2}))
        decideAt_ = kNever;
    else if (!options_.alwaysWaits && undone_ < kMostUndone && everybodyAgrees())
        decideAt_ = now;
    else if (decideAt_ == kNever)
        decideAt_ = now + options_.finalizeWait;
}

// Has every voter that can be reached voted as we do? Then a better vote can come from nobody. In
// the first round who cannot be reached may be starting, too: servers that start together elect as Apache's
// do.
bool FastElection::everybodyAgrees() const {
    const std::set<Sid>& voters = options_.quorum.voters();
    return std::all_of(voters.begin(), voters.end(), [this](Sid voter) {
        const auto found = current_.find(voter);
        return (vote_.round > 1 && unreachable_.contains(voter)) ||
               (found != current_.end() && agree(found->second, {vote_, ServerState::Looking, 2}));
    });
}

void FastElection::unreachable(Instant now, Sid peer) {
    if (!options_.quorum.isVoter(peer)) return;
    unreachable_.insert(peer);
    electors_.erase(peer);
    if (started_ && looking()) checkQuorum(now);
}

// A server that comes while others decide can win over those who have not yet. A leader whose electors are no
// quorum any more, or one whose leader looks anew, would wait for the rest until initLimit.
bool FastElection::undoes(Sid from, const Vote& vote) {
    if (electors_.empty() || (vote.leader == vote_.leader && vote.round == vote_.round)) return false;
    if (vote_.leader != options_.self) return from == vote_.leader;
    electors_.erase(from);
    return !options_.quorum.contains(electors_);
}

void FastElection::undo(Instant now) {
    ++undone_;
    electors_.clear();
    ready_.undone = !ready_.decided;
    if (ready_.undone) return;

    // The server has not taken its role yet, but the trace already has the decision.
    tracer_.tell(trace::StateChanged{ServerState::Looking, own_.zxid, own_.peerEpoch,
                                     revokedDecisionReason(vote_.leader)});
    start(now, own_.zxid, own_.peerEpoch);
}

// Votes of this round count together with those of servers that still look. All of them are also weighed
// apart, because the members of a standing quorum may have come to it in different rounds.
void FastElection::fromSettled(Sid from, const Ballot& ballot) {
    if (ballot.vote.round == round_) {
        current_[from] = {ballot.vote, ballot.state, 0}; // within a round the leader tells enough
        if (quorumFor(current_, ballot) && leaderConfirms(current_, ballot.vote)) return decide(ballot.vote);
    }
    settled_[from] = ballot;
    if (!quorumFor(settled_, ballot) || !leaderConfirms(settled_, ballot.vote)) return;
    round_ = ballot.vote.round;
    decide(ballot.vote);
}

bool FastElection::agree(const Ballot& one, const Ballot& other) {
    if (one.state == ServerState::Looking || other.state == ServerState::Looking)
        return one.vote == other.vote;
    if (one.vote.leader != other.vote.leader) return false;
    return (one.version > 0) != (other.version > 0) || one.vote.peerEpoch == other.vote.peerEpoch;
}

bool FastElection::quorumFor(const Ballots& ballots, const Ballot& wanted) const {
    std::set<Sid> supporters;
    for (const auto& [sid, ballot] : ballots)
        if (agree(ballot, wanted)) supporters.insert(sid);
    const bool joinsLeader = wanted.state != ServerState::Looking && wanted.vote.leader != options_.self;
    return options_.quorum.contains(supporters) || (joinsLeader && committed_.contains(supporters));
}

// Followers may still name a leader that is gone; so it has to say itself that it leads.
bool FastElection::leaderConfirms(const Ballots& ballots, const Vote& vote) const {
    if (vote.leader == options_.self) return vote.round == round_;
    const auto found = ballots.find(vote.leader);
    return found != ballots.end() && found->second.state == ServerState::Leading;
}

void FastElection::decide(const Vote& vote) {
    vote_ = vote;
    if (vote.leader == options_.self)
        state_ = ServerState::Leading;
    else
        state_ = options_.everyone.contains(options_.self) && !isVoter() ? ServerState::Observing
                                                                         : ServerState::Following;
    decideAt_ = resendAt_ = kNever;
    electors_.clear();
    for (const Ballots* const ballots : {&current_, &settled_})
        for (const auto& [sid, ballot] : *ballots)
            if (ballot.vote.leader == vote.leader) electors_.insert(sid);
    current_.clear();
    settled_.clear();
    ready_.decided = Decision{vote_, state_};
    tracer_.tell(trace::ElectionDecided{state_, vote_});
    for (const Sid outsider : std::exchange(outsiders_, {}))
        send(outsider);
}

void FastElection::tick(Instant now) {
    if (!started_ || !looking()) return;
    if (now >= decideAt_) return decide(Vote(vote_));
    if (now < resendAt_) return;
    if (!unreachable_.empty()) ready_.connectAll = true;
    interval_ = std::min(interval_ * 2, options_.maxInterval);
    broadcast(now);
}

void FastElection::epochAgreed(std::int64_t epoch) {
    if (looking()) return;
    vote_.peerEpoch = epoch;
    electors_.clear();
    undone_ = 0;
}

void FastElection::setMembers(Quorum quorum, std::set<Sid> everyone, std::string config) {
    options_.quorum = std::move(quorum);
    options_.everyone = std::move(everyone);
    options_.config = std::move(config);
    if (state_ == ServerState::Observing && isVoter()) state_ = ServerState::Following;
    std::erase_if(unreachable_, [this](Sid sid) { return !options_.quorum.isVoter(sid); });
}

void FastElection::appoint(Sid leader) {
    ready_.send.clear(); // which would say that we look for one
    Vote vote = own_;
    vote.leader = leader;
    decide(vote);
    // Voters that missed the appointment start an election. If they are needed, this server joins it.
    electors_ = options_.quorum.voters();
}

Ready FastElection::take() {
    for (const auto& [to, notification] : ready_.send)
        tracer_.tell(trace::VoteSent{to, notification.state, notification.vote});
    ready_.wakeAt = std::min(resendAt_, decideAt_);
    return std::exchange(ready_, {});
}

} // namespace zk::election
