#include "election/polled_election.h"

#include <algorithm>
#include <utility>

namespace zk::election {

PolledElection::PolledElection(ElectionOptions options, trace::Tracer& tracer)
    : options_(std::move(options)), tracer_(tracer) {}

void PolledElection::start(Instant now, Zxid lastLogged, std::int64_t currentEpoch) {
    started_ = true;
    state_ = ServerState::Looking;
    own_ = vote_ = isVoter() ? Vote{options_.self, lastLogged, 0, currentEpoch} : nobodysVote(0);
    ready_ = {};
    ready_.connectAll = true;
    queryAll(now);
}

void PolledElection::sendVote(Sid to, const Vote& vote) {
    ready_.send.push_back({to, {state_, vote, 2, options_.config}});
}

// --- Polling ---

void PolledElection::queryAll(Instant now) {
    ++round_;
    answers_.clear();
    if (isVoter()) answers_[options_.self] = vote_;
    const std::set<Sid>& voters = options_.quorum.voters();
    unasked_.assign(voters.rbegin(), voters.rend());
    std::erase(unasked_, options_.self);
    queryNext(now);
}

void PolledElection::queryNext(Instant now) {
    if (unasked_.empty()) return count(now);
    asked_ = unasked_.back();
    unasked_.pop_back();
    wakeAt_ = now + kResponseTimeout;
    sendVote(asked_, nobodysVote(round_));
}

void PolledElection::receive(Instant now, Sid from, const Notification& notification) {
    if (!started_ || from == options_.self) return;
    tracer_.tell(trace::VoteReceived{from, notification.state, notification.vote});
    if (notification.vote.leader == kNobody) {
        if (isVoter()) sendVote(from, vote_);
    } else if (looking() && from == asked_) {
        answers_[from] = notification.vote;
        queryNext(now);
    }
}

// The query or its response may have been lost with the previous connection. The driver resends only the last
// message, which may be a response to the peer's own query.
void PolledElection::reachable(Sid peer) {
    const bool isFirstConnection = connected_.insert(peer).second;
    if (!isFirstConnection && peer == asked_) sendVote(peer, nobodysVote(round_));
}

void PolledElection::tick(Instant now) {
    if (!started_ || !looking() || now < wakeAt_) return;
    if (asked_ == 0)
        queryAll(now);
    else
        queryNext(now);
}

// --- Counting ---

// A vote for a server that has not responded does not count. Each candidate is credited with the largest zxid
// that any vote for it reports.
void PolledElection::count(Instant now) {
    struct Candidate {
        Vote vote;
        std::set<Sid> electors;
    };
    std::map<Sid, Candidate> candidates;
    for (const auto& [sid, vote] : answers_) {
        if (!answers_.contains(vote.leader) || vote.zxid == kNoData) continue;
        Candidate& candidate = candidates[vote.leader];
        if (candidate.electors.empty() || vote.zxid > candidate.vote.zxid) candidate.vote = vote;
        candidate.electors.insert(sid);
    }

    for (const auto& [leader, candidate] : candidates)
        if (options_.quorum.contains(candidate.electors)) return decide(candidate.vote);

    const auto best =
        std::max_element(candidates.begin(), candidates.end(), [](const auto& one, const auto& other) {
            return std::pair(one.second.vote.zxid, one.first) <
                   std::pair(other.second.vote.zxid, other.first);
        });
    if (isVoter() && own_.zxid != kNoData) vote_ = best == candidates.end() ? own_ : best->second.vote;
    asked_ = 0;
    wakeAt_ = now + kPause;
}

void PolledElection::decide(const Vote& vote) {
    vote_ = vote;
    if (vote.leader == options_.self)
        state_ = ServerState::Leading;
    else
        state_ = isVoter() ? ServerState::Following : ServerState::Observing;
    asked_ = 0;
    wakeAt_ = kNever;
    ready_.decided = Decision{vote_, state_};
    tracer_.tell(trace::ElectionDecided{state_, vote_});
}

void PolledElection::appoint(Sid leader) {
    ready_.send.clear(); // Drops the queued queries, which are no longer needed.
    Vote vote = own_;
    vote.leader = leader;
    decide(vote);
}

void PolledElection::epochAgreed(std::int64_t epoch) {
    if (!looking()) vote_.peerEpoch = epoch;
}

void PolledElection::setMembers(Quorum quorum, std::set<Sid> everyone, std::string config) {
    options_.quorum = std::move(quorum);
    options_.everyone = std::move(everyone);
    options_.config = std::move(config);
    if (state_ == ServerState::Observing && isVoter()) state_ = ServerState::Following;
}

Ready PolledElection::take() {
    for (const auto& [to, notification] : ready_.send)
        tracer_.tell(trace::VoteSent{to, notification.state, notification.vote});
    ready_.wakeAt = wakeAt_;
    return std::exchange(ready_, {});
}

} // namespace zk::election
