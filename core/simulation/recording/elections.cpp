#include "recording/elections.h"

#include "ensemble/recent_elections.h"

#include <algorithm>
#include <chrono>
#include <iterator>

namespace zk::recording {

using ensemble::ElectionScene;
using ensemble::isElectionEvent;
using ensemble::Phase;
using ensemble::SceneServer;
using jute::PacketType;
using trace::Event;
using trace::ServerState;

namespace {

using StepKind = ElectionStep::Kind;

// An election ends after the first of these silences, or after the second if a timeout or a handshake is in
// progress.
constexpr Duration kElectionSilence = std::chrono::seconds(1), kHandshakeSilence = std::chrono::seconds(30);
// A fault counts as the cause of an election that begins this soon after it, or after a timeout.
constexpr Duration kCauseWindow = std::chrono::seconds(5);
// The events of a lab can arrive this late without making the index start again.
constexpr Duration kLateEvents = std::chrono::seconds(2);
// The gap between steps leaves room for the step with the first votes, which is inserted later.
constexpr Duration kStepGap{2};

ElectionStep stepOf(StepKind kind, Instant at, Sid server, const ElectionStep::Part& part = {}) {
    return {.kind = kind, .from = at, .until = at, .servers = {{server, part}}};
}

ElectionStep::Message messageOf(const Event& event) {
    return {trace::messageNumber(event).value_or(0), event.at};
}

Sid candidateOf(const SceneServer& server) {
    return server.vote ? server.vote->leader : 0;
}

bool isServingLeader(const ElectionScene& scene, Sid sid) {
    const auto found = scene.servers.find(sid);
    return found != scene.servers.end() && found->second.state == ServerState::Leading &&
           found->second.phase == Phase::Broadcast;
}

// Returns true if the server is about to serve, or to notice that its leader has stopped.
bool isInTransition(const ElectionScene& scene, const SceneServer& server) {
    if (!server.isUp() || server.phase == Phase::Election) return false;
    const auto leader = scene.servers.find(candidateOf(server));
    return server.phase != Phase::Broadcast ||
           (leader != scene.servers.end() && !ensemble::isRunning(leader->second.state));
}

// Returns true if every server that can reach this leader is serving.
bool isSettled(const ElectionScene& scene, Sid leader) {
    return std::ranges::none_of(scene.servers, [&](const auto& each) {
        return scene.joined(each.first, leader) &&
               (each.second.state == ServerState::Looking || isInTransition(scene, each.second));
    });
}

// Returns true if `next` continues the step `last`. A server's second change of vote is a step of its own.
bool continuesStep(const ElectionStep& last, const ElectionStep& next) {
    if (last.kind != next.kind || last.leader != next.leader || last.epoch != next.epoch) return false;
    if (next.isFault()) return next.from - last.until < kElectionSilence;
    const auto& [sid, part] = *next.servers.begin();
    if (next.kind == StepKind::Looking)
        return ensemble::isRunning(part.was) == ensemble::isRunning(last.servers.begin()->second.was);
    if (next.kind == StepKind::Decided) return last.established == next.established;
    return next.kind != StepKind::VoteChange || next.from <= last.until || !last.servers.contains(sid);
}

void extendStep(ElectionStep& step, const ElectionStep& next) {
    const Instant until = std::max(step.until, next.until);
    step.length += until - step.until;
    step.until = until;
    for (const auto& [sid, part] : next.servers)
        step.servers[sid] = part;
    step.messages.insert(step.messages.end(), next.messages.begin(), next.messages.end());
}

// A server sends its first vote at the moment when it becomes LOOKING. The audience sees these separately.
Election withFirstVotes(Election election) {
    for (auto step = election.steps.begin(); step != election.steps.end(); ++step) {
        if (step->kind != StepKind::Looking || step->messages.empty()) continue;
        ElectionStep votes{.kind = StepKind::FirstVotes,
                           .servers = step->servers,
                           .messages = std::exchange(step->messages, {})};
        votes.from = votes.until = step->until + Duration(1);
        std::erase_if(votes.servers, [](const auto& each) { return !each.second.vote; });
        step = election.steps.insert(std::next(step), std::move(votes));
    }
    return election;
}

} // namespace

void eraseRoutineEvents(std::vector<Event>& events, Instant until) {
    std::vector<Event> kept;
    std::set<Sid> committed; // These servers have a later commit before the next event that stays.
    for (auto event = events.rbegin(); event != events.rend(); ++event) {
        if (event->at >= until || isElectionEvent(*event))
            committed.clear();
        else if (!event->is<trace::Committed>() || !committed.insert(event->server).second)
            continue;
        kept.push_back(std::move(*event));
    }
    events.assign(std::make_move_iterator(kept.rbegin()), std::make_move_iterator(kept.rend()));
}

// --- ElectionNarrator ---

void ElectionNarrator::take(const Event& event, ElectionScene& scene) {
    const auto found = scene.servers.find(event.server);
    if (found == scene.servers.end() || found->second.inferred || !isElectionEvent(event))
        return scene.take(event);
    endIfIdle(event.at);
    const SceneServer before = found->second;
    scene.take(event);
    const SceneServer& server = found->second;
    const auto* const received = event.as<trace::VoteReceived>();
    if (received != nullptr)
        votes_[{event.server, received->from}] = {received->vote.leader, messageOf(event)};

    const auto* const sent = event.as<trace::VoteSent>();
    if (sent != nullptr && server.sent == sent->vote && server.vote == sent->vote)
        confirmChange(event.server, sent->vote);
    if (const auto* const decided = event.as<trace::ElectionDecided>())
        confirmChange(event.server, decided->vote);

    if (event.is<trace::StateChanged>()) {
        changeState(event, before);
    } else if (event.is<trace::ElectionDecided>()) {
        decide(event, before, scene);
    } else if (event.is<trace::PacketReceived>()) {
        receivePacket(event, scene);
    } else if (const auto* const serving = event.as<trace::Serving>(); serving != nullptr && current_) {
        ElectionStep step = stepOf(StepKind::Serving, event.at, event.server);
        step.leader = candidateOf(server);
        step.epoch = serving->epoch;
        add(step);
        if (isSettled(scene, step.leader)) end();
    } else if ((received != nullptr || server.polls) && before.vote && server.vote &&
               candidateOf(before) != candidateOf(server)) {
        ElectionStep step = stepOf(StepKind::VoteChange, event.at, event.server,
                                   {.vote = server.vote, .before = server.before, .polls = server.polls});
        if (received != nullptr) step.messages = {messageOf(event)};
        changes_[event.server] = step;
        if (server.polls) confirmChange(event.server, *server.vote);
    } else {
        if (sent == nullptr || sent->vote.leader != event.server || !current_) return;
        // The first votes belong to the step in which the server became LOOKING. Repeated votes are omitted.
        ElectionStep& last = current_->steps.back();
        if (last.kind != StepKind::Looking || !last.servers.contains(event.server) || event.at != active_)
            return;
        last.servers[event.server].vote = sent->vote;
        last.messages.push_back(messageOf(event));
        return;
    }
    updateOutlook(event.at, scene);
}

void ElectionNarrator::take(const Link& link, ElectionScene& scene) {
    endIfIdle(link.at);
    scene.setLink(link.from, link.to, link.cut, link.at);
    addFault(
        {.kind = link.cut ? StepKind::LinksCut : StepKind::LinksRestored, .from = link.at, .until = link.at});
    updateOutlook(link.at, scene);
}

void ElectionNarrator::changeState(const Event& event, const SceneServer& before) {
    const ServerState state = event.as<trace::StateChanged>()->state;
    const auto stepFor = [&](StepKind kind) {
        return stepOf(kind, event.at, event.server, {.was = before.state});
    };
    if (!ensemble::isRunning(state)) {
        if (ensemble::isRunning(before.state))
            addFault(stepFor(state == ServerState::Crashed ? StepKind::Crashed : StepKind::Stopped));
        return;
    }
    if (state == ServerState::Paused) return addFault(stepFor(StepKind::Paused));
    if (before.state == ServerState::Paused) return addFault(stepFor(StepKind::Resumed));
    if (state != ServerState::Looking) return;

    // The silence began up to half a tick before the fault, so the timeout seems shorter than it is.
    const ensemble::TimerInterval& silence = before.silenceTimeout;
    const bool timedOut = silence.from != kNever && event.at - silence.from >= before.silence / 2;
    const ElectionStep looking = stepFor(StepKind::Looking);
    const bool isFirst = !current_;
    begin(looking, timedOut);
    if (isFirst && timedOut) {
        ElectionStep wait = stepFor(StepKind::Timeout);
        wait.from = silence.from;
        wait.until = event.at - kStepGap;
        wait.length = event.at - silence.from;
        append(wait);
    }
    add(looking);
}

// The scene infers a change of vote from the vote that caused it. It becomes a step when the server reports
// it.
void ElectionNarrator::confirmChange(Sid sid, const trace::Vote& reported) {
    const auto change = changes_.extract(sid);
    if (change.empty() || change.mapped().servers.at(sid).vote != reported) return;
    begin(change.mapped(), false);
    add(change.mapped());
}

void ElectionNarrator::decide(const Event& event, const SceneServer& before, const ElectionScene& scene) {
    const trace::Vote& vote = event.as<trace::ElectionDecided>()->vote;
    ElectionStep step =
        stepOf(StepKind::Decided, event.at, event.server, {.vote = vote, .before = before.vote});
    step.leader = vote.leader;
    step.established = isServingLeader(scene, vote.leader);
    for (const auto& [link, heard] : votes_)
        if (link.first == event.server && heard.first == vote.leader) step.messages.push_back(heard.second);
    begin(step, false);
    const bool isFirst = current_->steps.empty() || current_->steps.back().kind < StepKind::FinalWait;
    if (isFirst && before.finalizeWait.until <= event.at) {
        ElectionStep wait = stepOf(StepKind::FinalWait, before.finalizeWait.from, event.server);
        wait.until = event.at - kStepGap;
        wait.length = event.at - before.finalizeWait.from;
        append(wait);
    }
    add(step);
    decided_.insert(event.server);
}

void ElectionNarrator::receivePacket(const Event& event, const ElectionScene& scene) {
    const auto& packet = *event.as<trace::PacketReceived>();
    const auto addStep = [&](StepKind kind, Sid sid, Sid leader) {
        const auto learner = scene.servers.find(sid);
        if (!current_ || learner == scene.servers.end() || learner->second.phase == Phase::Broadcast) return;
        ElectionStep step = stepOf(kind, event.at, sid);
        step.leader = leader;
        step.established = isServingLeader(scene, leader);
        step.messages = {messageOf(event)};
        if (kind == StepKind::EpochOffered || kind == StepKind::Synchronised)
            step.epoch = packet.zxid.epoch();
        if (kind == StepKind::Serving) step.epoch = learner->second.epoch;
        if (kind == StepKind::Synchronising) {
            const auto& sync = learner->second.log.sync;
            if (!sync) return;
            step.servers[sid] = {.method = sync->method, .from = sync->before, .to = sync->zxid};
        }
        add(step);
    };
    switch (packet.type) {
    case PacketType::FollowerInfo:
    case PacketType::ObserverInfo: return addStep(StepKind::Contact, packet.from, event.server);
    case PacketType::LeaderInfo: return addStep(StepKind::EpochOffered, event.server, packet.from);
    case PacketType::AckEpoch: return addStep(StepKind::EpochAccepted, packet.from, event.server);
    case PacketType::Diff:
    case PacketType::Trunc:
    case PacketType::Snap:
    case PacketType::NewLeader: return addStep(StepKind::Synchronising, event.server, packet.from);
    case PacketType::Ack: return addStep(StepKind::Synchronised, packet.from, event.server);
    case PacketType::UpToDate: return addStep(StepKind::Serving, event.server, packet.from);
    default: return;
    }
}

// A fault is a step of the current election, or else the possible cause of the next one.
void ElectionNarrator::addFault(const ElectionStep& fault) {
    if (current_) return add(fault);
    if (fault_ && continuesStep(*fault_, fault))
        extendStep(*fault_, fault);
    else
        fault_ = fault;
}

// Begins an election unless one is in progress. The caller must add `first` to it.
void ElectionNarrator::begin(const ElectionStep& first, bool timedOut) {
    if (current_) return;
    current_ = Election{.began = std::max(first.from, last_ + kStepGap)};
    const auto fault = std::exchange(fault_, std::nullopt);
    const bool hasStarted =
        first.kind == StepKind::Looking && !ensemble::isRunning(first.servers.begin()->second.was);
    if (!fault || hasStarted) return;
    // After links are restored, a LOOKING server may not repeat its vote for a long time.
    const bool wasAwaited = fault->kind == StepKind::LinksRestored && first.kind != StepKind::Looking;
    if (timedOut || wasAwaited || first.from - fault->until <= kCauseWindow) append(*fault);
}

// After a decision, the steps follow the fastest server. A slower one joins the step that it catches up with.
void ElectionNarrator::add(const ElectionStep& step) {
    if (current_->steps.empty()) return append(step);
    ElectionStep& last = current_->steps.back();
    if (continuesStep(last, step)) {
        extendStep(last, step);
        last_ = last.until;
        return;
    }
    const bool startsAgain =
        step.kind == StepKind::Looking && (decided_.contains(step.servers.begin()->first) ||
                                           !ensemble::isRunning(step.servers.begin()->second.was));
    const bool isSlower = !step.isFault() && !startsAgain && last.kind >= StepKind::Decided &&
                          step.kind < last.kind && (step.leader == 0 || step.leader == last.leader);
    if (isSlower && step.from - active_ < kElectionSilence) return;
    if (current_->steps.size() >= kMostSteps) {
        end();
        begin(step, false);
    }
    append(step);
}

void ElectionNarrator::append(ElectionStep step) {
    step.from = std::max(step.from, last_ + kStepGap);
    step.until = std::max(step.until, step.from);
    if (!step.isWait() && !current_->steps.empty()) step.length = step.until - last_;
    last_ = step.until;
    current_->steps.push_back(std::move(step));
}

void ElectionNarrator::updateOutlook(Instant at, const ElectionScene& scene) {
    active_ = at;
    expectsMore_ = false;
    looking_.clear();
    for (const auto& [sid, server] : scene.servers) {
        if (server.state == ServerState::Looking) looking_.insert(sid);
        expectsMore_ = expectsMore_ || isInTransition(scene, server) || server.silenceTimeout.from != kNever;
    }
    // Servers that are stopped together are often LOOKING for a moment, which is not worth a replay.
    if (current_ && decided_.empty() && scene.running().empty()) current_.reset();
}

void ElectionNarrator::endIfIdle(Instant now) {
    if (!current_ || now - active_ < (expectsMore_ ? kHandshakeSilence : kElectionSilence)) return;
    ElectionStep step{.kind = StepKind::NoLeader, .from = active_, .until = active_};
    for (const Sid sid : looking_)
        step.servers[sid] = {.was = ServerState::Looking};
    if (!looking_.empty()) append(step);
    end();
}

void ElectionNarrator::end() {
    ended_.push_back(withFirstVotes(*std::exchange(current_, std::nullopt)));
    decided_.clear();
    votes_.clear();
}

std::optional<Election> ElectionNarrator::current() const {
    if (!current_) return {};
    Election election = withFirstVotes(*current_);
    election.inProgress = true;
    return election;
}

// --- ElectionIndex ---

void ElectionIndex::Position::advance(const Source& source, Instant until) {
    const auto applyChanges = [&](Instant moment) {
        for (; members < source.members.size() && source.members[members].at <= moment; ++members)
            scene.setSeats(source.members[members].seats);
        for (; links < source.links.size() && source.links[links].at <= moment; ++links)
            narrator.take(source.links[links], scene);
    };
    for (; events < source.events.size() && source.events[events].at <= until; ++events) {
        applyChanges(source.events[events].at);
        narrator.take(source.events[events], scene);
    }
    applyChanges(until);
    narrator.endIfIdle(until);
    at = until;
}

void ElectionIndex::invalidate(Instant from) {
    isValid_ = false;
    if (settled_ && from <= settled_->at) settled_.reset();
}

const std::vector<Election>& ElectionIndex::elections(const Source& source) {
    if (std::exchange(isValid_, true)) return elections_;
    if (!settled_) {
        settled_ = Position{source.first};
        settledElections_ = 0;
    }
    elections_.resize(settledElections_);
    settled_->advance(source, std::max(settled_->at, source.end - kLateEvents));
    std::ranges::move(settled_->narrator.takeEnded(), std::back_inserter(elections_));
    if (elections_.size() > kMostElections)
        elections_.erase(elections_.begin(), elections_.end() - std::ptrdiff_t(kMostElections));
    settledElections_ = elections_.size();

    Position latest = *settled_;
    latest.advance(source, source.end);
    std::ranges::move(latest.narrator.takeEnded(), std::back_inserter(elections_));
    if (auto current = latest.narrator.current()) elections_.push_back(std::move(*current));
    return elections_;
}

} // namespace zk::recording
