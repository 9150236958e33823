#include "ensemble/election_scene.h"

#include "election/election.h"
#include "ensemble/seats.h"

#include <algorithm>
#include <cctype>
#include <functional>

namespace zk::ensemble {

using trace::ClientConnected;
using trace::ClientDisconnected;
using trace::ElectionDecided;
using trace::EpochAgreed;
using trace::Event;
using trace::ServerState;
using trace::Serving;
using trace::SessionClosed;
using trace::SessionOpened;
using trace::Started;
using trace::StateChanged;
using trace::SyncStarted;
using trace::Vote;
using trace::VoteReceived;
using trace::VoteSent;

DecidingField decidingFieldOf(const Vote& better, const Vote& other) {
    if (better.peerEpoch != other.peerEpoch) return DecidingField::Epoch;
    if (better.zxid != other.zxid) return DecidingField::Zxid;
    return better.leader != other.leader ? DecidingField::Id : DecidingField::None;
}

std::optional<Zxid> reportedZxid(const StateChanged& changed, bool isPolled) {
    const bool serves = isAwake(changed.state) && changed.state != ServerState::Looking;
    if (changed.zxid == kUnknownZxid || (isPolled && !serves)) return {};
    return changed.zxid;
}

std::optional<std::size_t> leaderOfPolled(std::int64_t learnerEpoch,
                                          const std::vector<std::int64_t>& leaders) {
    const auto isPossible = [learnerEpoch](std::int64_t epoch) { return epoch >= learnerEpoch; };
    if (std::ranges::count_if(leaders, isPossible) != 1) return {};
    return std::size_t(std::ranges::find_if(leaders, isPossible) - leaders.begin());
}

bool isSample(const Event& event) {
    return event.wall.ms == 0 && event.is<trace::Committed>();
}

// Returns SceneServer::isSampled for the time after an event. A sample that skips transactions shows that the
// server is busy. Its zxid is exact again when it reports the end of its log.
static bool isSampledAfter(const Event& event, const SceneServer& server) {
    constexpr std::int64_t kSkippedUnderLoad = 3;
    if (const auto* const changed = event.as<StateChanged>())
        return server.isSampled && (changed->state == ServerState::Paused ||
                                    (server.state == ServerState::Paused && isRunning(changed->state)));
    if (const auto* const logged = event.as<trace::Logged>())
        return server.isSampled && logged->operation.empty();
    if (server.isSampled || !isSample(event) || !server.zxid) return server.isSampled;

    const Zxid sampled = event.as<trace::Committed>()->zxid;
    return sampled.value - std::max(*server.zxid, Zxid(sampled.epoch(), 0)).value >= kSkippedUnderLoad;
}

bool SceneServer::isUp() const {
    return ensemble::isAwake(state);
}

// --- Membership ---

std::string ElectionScene::nameOf(ServerKey key) const {
    const auto found = unidentified.find(key.sid_);
    if (found == unidentified.end()) return std::to_string(key.sid_);

    const client::Address& own = found->second;
    const auto isUnique = [&](const auto& partOf) {
        return std::ranges::count_if(
                   unidentified, [&](const auto& each) { return partOf(each.second) == partOf(own); }) == 1;
    };
    // A part of an IP address could be mistaken for an ID.
    const auto firstLabel = [](const client::Address& address) {
        const bool isName =
            !address.host.empty() && std::isalpha(static_cast<unsigned char>(address.host.front())) != 0;
        return isName ? address.host.substr(0, address.host.find('.')) : address.host;
    };

    // On this machine, the host does not distinguish a server from those whose IDs are known.
    const bool isLocal = own.host == "localhost" || own.host == "127.0.0.1";
    if (!isLocal && isUnique(firstLabel)) return firstLabel(own);
    if (!isLocal && isUnique(std::mem_fn(&client::Address::host))) return own.host;
    if (isUnique(std::mem_fn(&client::Address::port))) return ":" + std::to_string(own.port);
    return client::toString(own);
}

std::optional<Sid> ElectionScene::idOf(ServerKey key) const {
    if (unidentified.contains(key.sid_)) return {};
    return key.sid_;
}

std::vector<ServerView> ElectionScene::views() const {
    std::vector<ServerView> all;
    for (const auto& [key, server] : servers) {
        ServerView& view = all.emplace_back();
        static_cast<Seat&>(view) = server;
        view.sid = key.sid_;
        view.state = server.state;
        view.serving = server.phase == Phase::Broadcast;
        view.epoch = server.epoch;
        view.zxid = server.zxid.value_or(kUnknownZxid);
    }
    return all;
}

void ElectionScene::setSeat(Sid sid, const Seat& seat) {
    static_cast<Seat&>(servers[sid]) = seat;
    updateQuorum();
}

void ElectionScene::setSeats(const std::map<Sid, Seat>& seats) {
    std::erase_if(servers, [&](const auto& each) { return !seats.contains(each.first.sid_); });
    std::erase_if(cuts,
                  [&](const auto& cut) { return !seats.contains(cut.first) || !seats.contains(cut.second); });
    for (const auto& [sid, seat] : seats) {
        SceneServer& server = servers[sid];
        // A removed voter has the seat of an observer until it stops, but it never observes.
        if (seat.observer && !server.observer && server.isUp() && server.state != ServerState::Observing)
            server.isOutsider = true;
        static_cast<Seat&>(server) = seat;
    }
    updateQuorum();
}

void ElectionScene::updateQuorum() {
    std::map<Sid, Seat> seats;
    for (auto& [key, server] : servers) {
        // A former voter's next vote is not the result of a comparison.
        if (server.observer) server.before.reset();
        server.isOutsider = server.isOutsider && server.observer;
        server.inferred = server.inferred || server.hasNoLog;
        seats.emplace(key.sid_, server);
    }
    quorum_ = quorumOf(seats);
}

bool ElectionScene::votesInGroups() const {
    return std::ranges::any_of(servers, [](const auto& each) { return each.second.group.has_value(); });
}

// Computes the same sums that Quorum uses to decide on a majority.
std::vector<VoteShare> ElectionScene::shares(const std::set<ServerKey>& votes) const {
    const bool grouped = votesInGroups();
    std::map<std::optional<std::int64_t>, VoteShare> all;
    for (const Sid sid : quorum_.voters()) {
        const Seat& seat = servers.at(sid);
        const std::int64_t weight = grouped ? seat.weight : 1;
        VoteShare& share = all[seat.group];
        share.group = seat.group;
        share.all += weight;
        if (votes.contains(sid)) share.votes += weight;
    }

    std::vector<VoteShare> counted;
    for (const auto& [group, share] : all)
        if (share.all > 0) counted.push_back(share);
    return counted;
}

std::set<ServerKey> ElectionScene::running() const {
    std::set<ServerKey> up;
    for (const auto& [sid, server] : servers)
        if (!server.observer && server.isUp()) up.insert(sid);
    return up;
}

// --- Events ---

void ElectionScene::applyEvent(const Event& event) {
    const auto found = servers.find(event.server);
    if (found == servers.end()) return;

    SceneServer& server = found->second;
    server.isSampled = isSampledAfter(event, server);
    // A learner's sample also extends its leader's log.
    if (server.isSampled && isSample(event) && server.vote)
        if (const auto leader = servers.find(server.vote->leader);
            leader != servers.end() && leader->second.state == ServerState::Leading)
            leader->second.isSampled = true;
    trackLog(server, event);
    if (event.is<Started>()) { // Only what is on the server's disk remains.
        SceneServer restarted;
        static_cast<Seat&>(restarted) = static_cast<const Seat&>(server);
        restarted.epoch = server.epoch;
        restarted.zxid = server.zxid;
        restarted.log = std::move(server.log);
        server = std::move(restarted);
    } else if (const auto* const changed = event.as<StateChanged>()) {
        changeState(server, *changed);
        // A server reports its messages at the end of a turn, so its last vote can follow its decision.
        if (server.phase == Phase::Discovery && server.decision) adoptDecision(event.server);
        if (!isRunning(changed->state)) abandon(event.server, event.at);
    } else if (const auto* const sent = event.as<VoteSent>()) {
        if (server.observer && sent->vote.leader == event.server) server.isOutsider = true;
        // A reply to an observer can carry a vote that the server has changed later in the same turn.
        if (sent->state == ServerState::Looking && quorum_.isVoter(event.server) &&
            quorum_.isVoter(sent->to)) {
            if (sent->vote.leader == election::kNobody)
                startPolling(event.server);
            else
                sendVote(server, event.at, sent->vote);
        }
    } else if (const auto* const received = event.as<VoteReceived>()) {
        receiveVote(event.server, event.at, *received);
    } else if (const auto* const decided = event.as<ElectionDecided>()) {
        decide(event.server, *decided);
    } else {
        settle(server, event);
        trackSessions(event);
    }

    // A polled server reports its zxid only while it serves.
    if (server.inferred && (!server.isUp() || server.phase == Phase::Election)) server.zxid.reset();
    if (event.is<VoteSent, VoteReceived>()) updateFinalizeWait(event.server, event.at);
    if (event.is<StateChanged, Serving>()) updateTimeouts(event.at);
}

bool ElectionScene::isPauseOrResume(const SceneServer& server, const StateChanged& changed) {
    return changed.state == ServerState::Paused ||
           (server.state == ServerState::Paused && isRunning(changed.state));
}

void ElectionScene::changeState(SceneServer& server, const StateChanged& changed) {
    const bool keepsEverything = isPauseOrResume(server, changed);
    server.state = changed.state;
    if (keepsEverything) return;

    if (changed.state == ServerState::Observing) server.isOutsider = false;
    server.epoch = changed.epoch;
    server.finalizeWait = server.resendWait = {};
    switch (changed.state) {
    case ServerState::Looking: server.phase = Phase::Election; break;
    case ServerState::Standalone: server.phase = Phase::Broadcast; return;
    case ServerState::Stopped:
    case ServerState::Crashed: server.phase = Phase::Down; break;
    default: server.phase = Phase::Discovery; return;
    }

    server.vote.reset();
    server.before.reset();
    server.sent.reset();
    server.decision.reset();
    server.heard.clear();
}

// In the older, polled election, a server starts by voting for itself and sends its vote only on request.
void ElectionScene::startPolling(Sid sid) {
    SceneServer& server = servers.at(sid);
    server.polls = true;
    if (!server.vote) server.vote = Vote{sid, server.zxid.value_or(Zxid()), 0, server.epoch};
}

// A new vote is resent after 200 ms, and the delay then doubles each time. A vote sent between those moments
// is a reply.
void ElectionScene::recordVote(SceneServer& server, Instant at, const Vote& vote) {
    if (server.vote != vote) {
        server.before = server.vote;
        server.vote = vote;
        server.joined = false;
        server.finalizeWait = {};
        if (!server.polls) server.resendWait = {at, at + kFirstResendDelay};
    } else if (at >= server.resendWait.until) {
        const Duration longer =
            std::min(2 * (server.resendWait.until - server.resendWait.from), kLongestResendDelay);
        server.resendWait = {at, at + longer};
    }
}

// The vote that a server sends is the truth. If receiveVote() inferred another, the server never held that.
void ElectionScene::sendVote(SceneServer& server, Instant at, const Vote& vote) {
    if (server.vote != vote && server.sent) server.vote = server.sent;
    recordVote(server, at, vote);
    server.sent = vote;
}

// A server that receives several better votes in one turn sends only the best. Repeating its comparisons
// reveals the one that decided.
void ElectionScene::receiveVote(Sid sid, Instant at, const VoteReceived& received) {
    SceneServer& server = servers.at(sid);
    const Vote& vote = received.vote;
    if (server.state != ServerState::Looking || !quorum_.isVoter(received.from)) return;
    // A vote from an earlier round gets a reply but does not count.
    if (vote.leader == election::kNobody || (server.vote && vote.round < server.vote->round)) return;
    server.heard[received.from] = vote;
    const bool compares = server.vote && server.vote != server.decision && !server.polls &&
                          received.state == ServerState::Looking && quorum_.isVoter(sid) &&
                          quorum_.isVoter(vote.leader);
    if (!compares) return;
    // In a newer round, the server starts again from a vote for itself.
    if (vote.round > server.vote->round)
        recordVote(server, at, {sid, server.zxid.value_or(Zxid()), vote.round, server.epoch});
    if (election::beats(vote, *server.vote, quorum_)) recordVote(server, at, vote);
}

bool ElectionScene::waitsAt(Instant moment) const {
    return std::ranges::any_of(servers,
                               [moment](const auto& each) {
                                   return each.second.finalizeWait.runsAt(moment) ||
                                          each.second.silenceTimeout.runsAt(moment);
                               }) ||
           std::ranges::any_of(sessions,
                               [moment](const auto& each) { return each.second.left.runsAt(moment); });
}

std::set<Sid> ElectionScene::supporters(Sid of) const {
    std::set<Sid> all;
    const auto found = servers.find(of);
    if (found == servers.end() || !found->second.vote) return all;
    all.insert(of);
    for (const auto& [sid, vote] : found->second.heard)
        if (vote == found->second.vote.value()) all.insert(sid);
    return all;
}

// The final wait starts when a quorum shares this server's vote, and is cancelled if that quorum is lost.
void ElectionScene::updateFinalizeWait(Sid sid, Instant at) {
    SceneServer& server = servers.at(sid);
    if (server.polls || server.state != ServerState::Looking || !quorum_.contains(supporters(sid)))
        server.finalizeWait = {};
    else if (server.finalizeWait.from == kNever)
        server.finalizeWait = {at, at + kFinalizeWait};
}

void ElectionScene::decide(Sid sid, const ElectionDecided& decided) {
    servers.at(sid).decision = decided.vote;
    adoptDecision(sid);
}

void ElectionScene::adoptDecision(Sid sid) {
    SceneServer& server = servers.at(sid);
    if (quorum_.isVoter(sid) && !server.inferred && server.vote && server.vote != server.decision) {
        if (server.vote->leader != server.decision.value().leader) server.before = server.vote;
        server.joined = true;
    }
    server.vote = server.decision;
    server.finalizeWait = server.resendWait = {};
}

// Handles the events after an election: the new epoch, synchronisation, then client writes.
void ElectionScene::settle(SceneServer& server, const Event& event) {
    if (const auto* const agreed = event.as<EpochAgreed>()) {
        server.epoch = agreed->epoch;
        server.phase = Phase::Synchronisation;
    } else if (const auto* const begun = event.as<SyncStarted>()) {
        if (begun->learner == event.server) server.phase = Phase::Synchronisation;
    } else if (const auto* const serving = event.as<Serving>()) {
        server.epoch = serving->epoch;
        server.phase = Phase::Broadcast;
    }
}

// --- Timeouts ---

void ElectionScene::setLink(Sid from, Sid to, bool cut, Instant at) {
    if (cut)
        cuts.insert({from, to});
    else
        cuts.erase({from, to});
    updateTimeouts(at);
}

// Returns true if the server is waiting for a silent leader, or for silent followers that its quorum needs.
// Stopped servers do not count as silent, because their closed connections are noticed immediately.
bool ElectionScene::lacksQuorumContact(ServerKey sid) const {
    const SceneServer& server = servers.at(sid);
    if (!server.isUp() || !server.vote) return false;

    const Sid leader = server.vote->leader;
    const auto isSilent = [&](ServerKey other) {
        return !joined(sid, other) || servers.at(other).state == ServerState::Paused;
    };
    if (server.state == ServerState::Following || server.state == ServerState::Observing)
        return servers.contains(leader) && isSilent(leader);
    if (server.state != ServerState::Leading || server.phase != Phase::Broadcast) return false;

    std::set<ServerKey> heard = {sid}, connected = {sid};
    for (const auto& [other, its] : servers) {
        if (other == sid || !isRunning(its.state) || !its.vote || its.vote->leader != sid) continue;
        connected.insert(other);
        if (!isSilent(other)) heard.insert(other);
    }
    return isMajority(connected) && !isMajority(heard);
}

void ElectionScene::updateTimeouts(Instant at) {
    for (auto& [sid, server] : servers) {
        if (server.silence == Duration(0) || !lacksQuorumContact(sid))
            server.silenceTimeout = {};
        else if (server.silenceTimeout.from == kNever)
            server.silenceTimeout = {at, at + server.silence};
    }
}

// Tracks which clients are disconnected and when their sessions expire. A new leader restarts the timeout of
// every session.
void ElectionScene::trackSessions(const Event& event) {
    if (const auto* const opened = event.as<SessionOpened>()) {
        if (sessions.size() < kMostSessions && opened->timeoutMs > 0)
            sessions.try_emplace(opened->session,
                                 SceneSession{std::chrono::milliseconds(opened->timeoutMs), 0, {}});
    } else if (const auto* const closed = event.as<SessionClosed>()) {
        sessions.erase(closed->session);
    } else if (const auto* const connected = event.as<ClientConnected>()) {
        const auto found = sessions.find(connected->session);
        if (found == sessions.end()) return;
        found->second.server = event.server;
        found->second.left = {};
    } else if (const auto* const gone = event.as<ClientDisconnected>()) {
        const auto found = sessions.find(gone->session);
        if (found != sessions.end() && found->second.server == event.server)
            found->second.left = {event.at, event.at + found->second.timeout};
    } else if (event.is<Serving>() && servers.at(event.server).state == ServerState::Leading) {
        for (auto& [id, session] : sessions)
            if (session.left.from != kNever) session.left = {event.at, event.at + session.timeout};
    }
}

void ElectionScene::abandon(Sid server, Instant at) {
    for (auto& [id, session] : sessions)
        if (session.server == server && session.left.from == kNever)
            session.left = {at, at + session.timeout};
}

// --- Prediction ---

std::pair<Sid, std::set<Sid>> ElectionScene::frontRunner() const {
    std::map<Sid, std::set<Sid>> votes;
    for (const auto& [sid, server] : servers)
        if (server.vote && !server.observer && server.isUp()) votes[server.vote->leader].insert(sid.sid_);
    std::pair<Sid, std::set<Sid>> most;
    for (auto& [leader, voters] : votes)
        if (voters.size() >= most.second.size()) most = {leader, std::move(voters)};
    return most;
}

// Returns the leader that has a quorum, if any. A joining server follows it, whatever its own zxid.
std::optional<ServerKey> ElectionScene::establishedLeader() const {
    for (const auto& [leader, server] : servers) {
        if (server.state != ServerState::Leading && server.state != ServerState::Standalone) continue;
        std::set<ServerKey> with = {leader};
        for (const auto& [sid, other] : servers)
            if (other.isUp() && joined(sid, leader) && other.vote && other.vote->leader == leader)
                with.insert(sid);
        if (isMajority(with)) return leader;
    }
    return {};
}

// Votes propagate. A server that is only indirectly connected to the best candidate still votes for it, and
// discovers afterwards that it cannot reach it.
std::set<Sid> ElectionScene::reachableFrom(Sid from) const {
    std::set<Sid> reached = {from};
    for (std::vector<Sid> open = {from}; !open.empty();) {
        const Sid next = open.back();
        open.pop_back();
        for (const Sid sid : quorum_.voters())
            if (servers.at(sid).isUp() && joined(next, sid) && reached.insert(sid).second)
                open.push_back(sid);
    }
    return reached;
}

Prediction ElectionScene::predict() const {
    Prediction made;
    std::vector<Vote> candidates; // the best first
    for (const Sid sid : quorum_.voters()) {
        const SceneServer& server = servers.at(sid);
        if (server.isUp())
            candidates.push_back({sid, server.zxid.value_or(Zxid()), 0, server.epoch});
        else
            made.out.insert(sid);
    }

    if (const auto leader = establishedLeader()) {
        made.kind = Prediction::Kind::HasLeader;
        made.leader = *leader;
        return made;
    }
    if (!isMajority(running())) return made;

    made.kind = Prediction::Kind::Partitioned;
    std::ranges::sort(candidates, [this](const Vote& one, const Vote& other) {
        return election::beats(one, other, quorum_);
    });
    const auto best = std::ranges::find_if(
        candidates, [this](const Vote& each) { return quorum_.contains(reachableFrom(each.leader)); });
    if (best == candidates.end()) return made;

    made.leader = best->leader;
    std::set<Sid> with;
    for (const Vote& each : candidates)
        if (joined(best->leader, each.leader))
            with.insert(each.leader);
        else
            made.out.insert(each.leader);
    if (!quorum_.contains(with)) return made;

    made.kind = Prediction::Kind::WillLead;
    const auto next = std::find_if(best + 1, candidates.end(),
                                   [&](const Vote& each) { return with.contains(each.leader); });
    if (next != candidates.end()) made.edge = decidingFieldOf(*best, *next);
    return made;
}

} // namespace zk::ensemble
