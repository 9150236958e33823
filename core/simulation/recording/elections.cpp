#include "recording/elections.h"

#include "ensemble/recent_elections.h"
#include "recording/stages.h"
#include "recording/writes.h"
#include "trace/handover.h"

#include <algorithm>
#include <chrono>
#include <iterator>

namespace zk::recording {

using ensemble::ElectionScene;
using ensemble::isElectionEvent;
using ensemble::Phase;
using ensemble::SceneServer;
using ensemble::ServerKey;
using jute::PacketType;
using trace::Event;
using trace::ServerState;

namespace {

using StepKind = ReplayStep::Kind;

// An election ends after the first of these silences, or after the second if a timeout or a handshake is in
// progress.
constexpr Duration kElectionSilence = std::chrono::seconds(1), kHandshakeSilence = std::chrono::seconds(30);
// A fault counts as the cause of an election that begins this soon after it, or after a timeout.
constexpr Duration kCauseWindow = std::chrono::seconds(5);
// The events of a lab can arrive this late without making the index start again.
constexpr Duration kLateEvents = std::chrono::seconds(2);
constexpr std::size_t kMaxRememberedFaults = 16;

ReplayStep stepOf(StepKind kind, Instant at, Sid server, const ReplayStep::Part& part = {}) {
    return {.kind = kind, .from = at, .until = at, .servers = {{server, part}}};
}

ReplayStep::Message messageOf(const Event& event) {
    return {trace::messageNumber(event).value_or(0), event.at, event.server};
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
    return server.phase != Phase::Broadcast || (leader != scene.servers.end() && !leader->second.hasNoLog &&
                                                !ensemble::isRunning(leader->second.state));
}

// Returns true if every server that can reach this leader is a serving member.
bool isSettled(const ElectionScene& scene, Sid leader) {
    return std::ranges::none_of(scene.servers, [&](const auto& each) {
        return scene.joined(each.first, leader) &&
               (each.second.state == ServerState::Looking || (each.second.isOutsider && each.second.isUp()) ||
                isInTransition(scene, each.second));
    });
}

// Returns true if the server can reach a quorum. A former leader counts only the servers that it still leads.
bool reachesQuorum(const ElectionScene& scene, Sid sid, bool asLeader) {
    std::set<ServerKey> reached{sid};
    for (const auto& [other, server] : scene.servers) {
        const bool counts = server.isUp() && (!asLeader || candidateOf(server) == sid);
        if (server.hasNoLog || (counts && scene.joined(sid, other))) reached.insert(other);
    }
    return scene.isMajority(reached);
}

// Returns true if `next` continues the step `last`. inStages() merges the steps of voting.
bool continuesStep(const ReplayStep& last, const ReplayStep& next) {
    if (last.kind != next.kind || last.leader != next.leader || last.epoch != next.epoch) return false;
    if (next.isFault()) return next.from - last.until < kElectionSilence;
    if (next.kind == StepKind::Decided)
        return last.established == next.established && last.isHandover == next.isHandover;
    return !next.isVoting();
}

// A server can adopt several votes in one turn, of which the audience sees only the last. This makes its
// change start from the vote that it had before that turn.
void startChangeFrom(ReplayStep::Part& part, Sid sid, std::optional<trace::Vote> shown) {
    if (part.polls || !part.vote || !shown || shown->leader == part.vote->leader) return;
    if (shown->leader == sid) shown->round = part.vote->round; // A newer round starts from the same vote.
    part.before = shown;
}

void extendStep(ReplayStep& step, const ReplayStep& next) {
    const Instant until = std::max(step.until, next.until);
    step.length += until - step.until;
    step.until = until;
    for (const auto& [sid, part] : next.servers)
        step.servers[sid] = part;
    step.messages.insert(step.messages.end(), next.messages.begin(), next.messages.end());
}

} // namespace

void eraseRoutineEvents(std::vector<Event>& events, Instant until, const std::vector<Write>& writes) {
    std::vector<Event> kept;
    std::set<Sid> committed; // These servers have a later commit before the next event that stays.
    for (auto event = events.rbegin(); event != events.rend(); ++event) {
        const auto includesEvent = [&](const Write& write) {
            return write.at <= event->at && event->at <= horizonOf(write);
        };
        // An entry without an operation corrects a sampled log at a cut.
        const auto* const logged = event->as<trace::Logged>();
        const bool isCorrection = logged != nullptr && logged->operation.empty();
        if (event->at >= until || isCorrection || isElectionEvent(*event) ||
            std::ranges::any_of(writes, includesEvent))
            committed.clear();
        else if (!event->is<trace::Committed>() || !committed.insert(event->server).second)
            continue;
        kept.push_back(std::move(*event));
    }
    events.assign(std::make_move_iterator(kept.rbegin()), std::make_move_iterator(kept.rend()));
}

// --- ElectionNarrator ---

void ElectionNarrator::narrate(const Event& event, ElectionScene& scene) {
    const auto found = scene.servers.find(event.server);
    if (found == scene.servers.end() || found->second.inferred || !isElectionEvent(event))
        return scene.applyEvent(event);
    endIfIdle(event.at);
    const SceneServer before = found->second;
    scene.applyEvent(event);
    const SceneServer& server = found->second;
    const auto* const received = event.as<trace::VoteReceived>();
    if (received != nullptr && scene.isVoter(received->from))
        votes_[{event.server, received->from}] = {received->vote.leader, messageOf(event)};

    const auto* const sent = event.as<trace::VoteSent>();
    if (sent != nullptr && server.sent == sent->vote && server.vote == sent->vote)
        confirmChange(event.server, sent->vote);
    if (const auto* const decided = event.as<trace::ElectionDecided>())
        confirmChange(event.server, decided->vote);

    // A newer round can replace a change that the server has not reported yet, even with the same candidate.
    const bool changesVote = before.vote && server.vote && before.vote != server.vote &&
                             (candidateOf(before) != candidateOf(server) || changes_.contains(event.server));
    if (event.is<trace::StateChanged>()) {
        changeState(event, before, scene);
    } else if (event.is<trace::ElectionDecided>()) {
        decide(event, before, scene);
    } else if (event.is<trace::PacketReceived>()) {
        receivePacket(event, scene);
    } else if (event.is<trace::Serving>() && current_) {
        serve(event, scene);
    } else if ((received != nullptr || server.polls) && changesVote) {
        ReplayStep step = stepOf(StepKind::VoteChange, event.at, event.server,
                                 {.vote = server.vote, .before = server.before, .polls = server.polls});
        if (received != nullptr) step.messages = {messageOf(event)};
        startChangeFrom(step.servers[event.server], event.server, before.sent);
        changes_[event.server] = step;
        const bool returnsToSentVote = before.sent && before.sent->leader == candidateOf(server);
        if (returnsToSentVote && !server.polls) changes_.erase(event.server);
        if (server.polls) confirmChange(event.server, *server.vote);
    } else if (sent == nullptr || !noteFirstVote(event, before, scene)) {
        return;
    }
    updateOutlook(event.at, scene);
}

void ElectionNarrator::narrate(const Link& link, ElectionScene& scene) {
    endIfIdle(link.at);
    scene.setLink(link.from, link.to, link.cut, link.at);
    addFault(
        {.kind = link.cut ? StepKind::LinksCut : StepKind::LinksRestored, .from = link.at, .until = link.at});
    updateOutlook(link.at, scene);
}

void ElectionNarrator::narrate(const Members& members, ElectionScene& scene) {
    endIfIdle(members.at);
    const ElectionScene before = scene;
    scene.setSeats(members.seats);

    ReplayStep step{.kind = StepKind::Reconfigured, .from = members.at, .until = members.at};
    for (const auto* const servers : {&before.servers, &std::as_const(scene).servers})
        for (const auto& [sid, server] : *servers)
            if (const auto id = scene.idOf(sid);
                id && !server.inferred && before.isVoter(sid) != scene.isVoter(sid))
                step.servers[*id] = {};
    if (step.servers.empty() || scene.running().empty()) return;

    reconfiguration_ = step;
    if (current_) return updateOutlook(members.at, scene);
    current_ = Replay{.began = std::max(members.at, last_ + kStepGap)};
    end();
}

void ElectionNarrator::serve(const Event& event, const ElectionScene& scene) {
    const SceneServer& server = scene.servers.at(event.server);
    ReplayStep step = stepOf(StepKind::Serving, event.at, event.server);
    step.leader = candidateOf(server);
    step.epoch = server.epoch;
    if (const auto& sync = server.log.sync)
        step.servers[event.server] = {.isSynchronised = true,
                                      .method = sync->method,
                                      .from = sync->before,
                                      .to = sync->zxid,
                                      .removed = sync->removed};
    if (const auto message = syncs_.extract(event.server)) step.messages = {message.mapped()};

    add(step);
    if (isSettled(scene, step.leader)) end();
}

void ElectionNarrator::changeState(const Event& event, const SceneServer& before,
                                   const ElectionScene& scene) {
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
    if (state != ServerState::Looking) {
        // A real server takes its role a moment after it decides. The step of that decision shows the role.
        if (!current_ || current_->steps.empty()) return;
        ReplayStep& last = current_->steps.back();
        if (last.kind != StepKind::Decided || !last.servers.contains(event.server)) return;
        extendStep(last, {.until = event.at});
        last_ = last.until;
        return;
    }

    // The silence began up to half a tick before the fault, so the timeout seems shorter than it is.
    const ensemble::TimerInterval& silence = before.silenceTimeout;
    const bool timedOut = silence.from != kNever && event.at - silence.from >= before.silence / 2;
    const ReplayStep looking =
        stepOf(StepKind::Looking, event.at, event.server,
               {.was = before.state,
                .formerLeader = candidateOf(before),
                .isCutOff = !reachesQuorum(scene, event.server, before.state == ServerState::Leading)});
    syncs_.erase(event.server);

    // In a handover, the server decides at once, and only that becomes a step.
    inHandover_.erase(event.server);
    if (trace::isHandover(*event.as<trace::StateChanged>())) {
        inHandover_.insert(event.server);
        return;
    }

    const bool isFirst = !current_;
    begin(looking, timedOut ? silence.from : kNever);
    if (isFirst && timedOut) {
        ReplayStep wait = stepFor(StepKind::Timeout);
        wait.from = silence.from;
        wait.until = event.at - kStepGap;
        wait.length = event.at - silence.from;
        append(wait);
    }
    add(looking);
}

// Adds a server's first vote to the step in which it became LOOKING. Returns false for any later vote.
bool ElectionNarrator::noteFirstVote(const Event& event, const SceneServer& before,
                                     const ElectionScene& scene) {
    if (!current_ || current_->steps.empty() || !current_->steps.back().isVoting()) return false;
    const Sid sid = event.server;
    const auto looking =
        std::find_if(current_->steps.rbegin(), current_->steps.rend(), [sid](const ReplayStep& step) {
            return !step.isVoting() || step.servers.contains(sid);
        });

    // Another server's revoked decision can separate that step from the vote.
    const bool hasStep = looking != current_->steps.rend() && looking->isVoting();
    std::optional<trace::Vote> separated;
    std::optional<trace::Vote>& first = hasStep ? looking->servers.at(sid).vote : separated;
    if (first) return false;

    const trace::Vote& sent = event.as<trace::VoteSent>()->vote;
    if (sent.leader == sid) {
        first = sent;
        return hasStep;
    }

    // Every voter starts from a vote for itself, but it can adopt a better one before it has sent that.
    if (before.vote || !before.zxid || scene.servers.at(sid).sent != sent) return false;
    first = trace::Vote{sid, *before.zxid, sent.round, before.epoch};
    ReplayStep change = stepOf(StepKind::VoteChange, event.at, sid, {.vote = sent, .before = first});
    for (const auto& [link, heard] : votes_)
        if (link.first == sid && heard.first == sent.leader) change.messages = {heard.second};
    add(change);
    return true;
}

// The scene infers a change of vote from the vote that caused it. It becomes a step when the server reports
// it.
void ElectionNarrator::confirmChange(Sid sid, const trace::Vote& reported) {
    const auto change = changes_.extract(sid);
    if (change.empty() || change.mapped().servers.at(sid).vote != reported) return;
    begin(change.mapped());
    add(change.mapped());
}

void ElectionNarrator::decide(const Event& event, const SceneServer& before, const ElectionScene& scene) {
    const trace::Vote& vote = event.as<trace::ElectionDecided>()->vote;
    ReplayStep step =
        stepOf(StepKind::Decided, event.at, event.server, {.vote = vote, .before = before.vote});
    step.leader = vote.leader;
    step.established = isServingLeader(scene, vote.leader);
    step.isHandover = inHandover_.contains(event.server) && !before.sent;
    for (const auto& [link, heard] : votes_)
        if (link.first == event.server && heard.first == vote.leader) step.messages.push_back(heard.second);
    begin(step);

    const bool isFirst =
        current_.value().steps.empty() || current_.value().steps.back().kind < StepKind::FinalWait;
    if (isFirst && before.finalizeWait.until <= event.at) {
        ReplayStep wait = stepOf(StepKind::FinalWait, before.finalizeWait.from, event.server);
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
        if (handshake_ == Handshake::Brief && kind != StepKind::EpochOffered) {
            if (kind == StepKind::Synchronising && packet.type != PacketType::NewLeader)
                syncs_[sid] = messageOf(event);
            return;
        }

        ReplayStep step = stepOf(kind, event.at, sid);
        step.leader = leader;
        step.established = isServingLeader(scene, leader);
        step.messages = {messageOf(event)};
        if (kind == StepKind::EpochOffered || kind == StepKind::Synchronised)
            step.epoch = packet.zxid.epoch();
        if (kind == StepKind::Serving) step.epoch = learner->second.epoch;
        if (kind == StepKind::Synchronising) {
            const auto& sync = learner->second.log.sync;
            if (!sync) return;
            step.servers[sid] = {
                .isSynchronised = true, .method = sync->method, .from = sync->before, .to = sync->zxid};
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

// A fault is a step of the current election, and a possible cause of later ones.
void ElectionNarrator::addFault(const ReplayStep& fault) {
    const bool continues = !faults_.empty() && continuesStep(faults_.back(), fault) &&
                           (current_ || faults_.back().from >= last_);
    if (continues)
        extendStep(faults_.back(), fault);
    else
        faults_.push_back(fault);
    if (faults_.size() > kMaxRememberedFaults) faults_.erase(faults_.begin());

    if (current_) add(fault);
}

// Returns the fault that led to the first step of an election, or null. `silentSince` is the start of the
// timeout that has expired, or kNever.
const ReplayStep* ElectionNarrator::causeOf(const ReplayStep& first, Instant silentSince) const {
    const auto latest = [this](const auto& matches) {
        const auto found = std::find_if(faults_.rbegin(), faults_.rend(), matches);
        return found == faults_.rend() ? nullptr : &*found;
    };
    if (silentSince != kNever)
        return latest(
            [&](const ReplayStep& fault) { return fault.from <= silentSince && silentSince <= fault.until; });

    // After links are restored, a LOOKING server may not repeat its vote for a long time.
    if (first.kind != StepKind::Looking)
        return latest([&](const ReplayStep& fault) {
            return fault.from >= last_ &&
                   (fault.kind == StepKind::LinksRestored ||
                    (fault.kind == StepKind::Resumed && first.from - fault.until <= kCauseWindow));
        });

    const Sid sid = first.servers.begin()->first;
    const ReplayStep::Part& part = first.servers.begin()->second;
    if (!ensemble::isRunning(part.was)) return nullptr;

    // The side without a quorum may notice a partition only after the other side's election.
    if (part.isCutOff && !faults_.empty() && faults_.back().kind == StepKind::LinksCut)
        return &faults_.back();

    // A fault of a third server matters only if it has cost the quorum.
    return latest([&](const ReplayStep& fault) {
        const bool matters = part.isCutOff || fault.servers.empty() || fault.servers.contains(sid) ||
                             fault.servers.contains(part.formerLeader);
        return matters && fault.from >= last_ && first.from - fault.until <= kCauseWindow;
    });
}

// Begins an election unless one is in progress. The caller must add `first` to it.
void ElectionNarrator::begin(const ReplayStep& first, Instant silentSince) {
    if (current_) return;
    current_ = Replay{.began = std::max(first.from, last_ + kStepGap)};
    const ReplayStep* const cause = causeOf(first, silentSince);
    if (cause == nullptr) return;

    current_->cause = *cause;
    const Instant earliest = std::max(cause->from, last_);
    for (const ReplayStep& fault : faults_)
        if (fault.from >= earliest) append(fault);
}

// After a decision, the steps follow the fastest server. A slower one joins the step that it catches up with.
void ElectionNarrator::add(const ReplayStep& step) {
    if (current_.value().steps.empty()) return append(step);
    ReplayStep& last = current_.value().steps.back();
    if (continuesStep(last, step)) {
        extendStep(last, step);
        last_ = last.until;
        return;
    }

    const bool startsAgain =
        step.kind == StepKind::Looking &&
        (decided_.contains(step.servers.begin()->first) || step.servers.begin()->second.isCutOff ||
         !ensemble::isRunning(step.servers.begin()->second.was));
    const bool isSlower = !step.isFault() && !startsAgain && last.kind >= StepKind::Decided &&
                          step.kind < last.kind && (step.leader == 0 || step.leader == last.leader);
    if (isSlower && step.from - active_ < kElectionSilence) return;

    // Many servers can change their votes many times, and inStages() merges those steps.
    if (std::size_t(std::ranges::count(current_.value().steps, false, &ReplayStep::isVoting)) >= kMostSteps ||
        current_.value().steps.size() >= kMostSteps * Recorded::kMaxServers) {
        end();
        begin(step);
    }
    append(step);
}

void ElectionNarrator::append(ReplayStep step) {
    step.from = std::max(step.from, last_ + kStepGap);
    step.until = std::max(step.until, step.from);
    if (!step.isWait() && !current_.value().steps.empty()) step.length = step.until - last_;
    last_ = step.until;
    current_.value().steps.push_back(std::move(step));
}

void ElectionNarrator::updateOutlook(Instant at, const ElectionScene& scene) {
    active_ = at;
    expectsMore_ = false;
    looking_.clear();
    for (const auto& [sid, server] : scene.servers) {
        if (const auto id = scene.idOf(sid); id && server.state == ServerState::Looking) looking_.insert(*id);
        expectsMore_ = expectsMore_ || isInTransition(scene, server) || server.silenceTimeout.from != kNever;
    }

    const ensemble::Prediction outlook = scene.cuts.empty() ? ensemble::Prediction() : scene.predict();
    const auto reachesLeader = [&](Sid sid) { return scene.joined(sid, outlook.leader); };
    hasUnreachableLeader_ = outlook.kind == ensemble::Prediction::Kind::HasLeader &&
                            std::ranges::none_of(looking_, reachesLeader);

    // Servers that are stopped together are often LOOKING for a moment, which is not worth a replay.
    if (current_ && decided_.empty() && scene.running().empty()) {
        current_.reset();
        reconfiguration_.reset();
    }
}

void ElectionNarrator::endIfIdle(Instant now) {
    if (!current_ || now - active_ < (expectsMore_ ? kHandshakeSilence : kElectionSilence)) return;
    ReplayStep step{
        .kind = StepKind::NoLeader, .from = active_, .until = active_, .established = hasUnreachableLeader_};
    for (const Sid sid : looking_)
        step.servers[sid] = {.was = ServerState::Looking};
    if (!looking_.empty()) append(step);
    end();
}

void ElectionNarrator::end() {
    if (auto step = std::exchange(reconfiguration_, std::nullopt)) append(std::move(*step));
    ended_.push_back(inStages(std::exchange(current_, std::nullopt).value()));
    decided_.clear();
    votes_.clear();
}

std::optional<Replay> ElectionNarrator::current() const {
    if (!current_) return {};
    Replay election = inStages(*current_);
    election.inProgress = true;
    return election;
}

// --- ElectionIndex ---

void ElectionIndex::Position::advance(const Source& source, Instant until) {
    const auto applyChanges = [&](Instant moment) {
        for (; members < source.members.size() && source.members[members].at <= moment; ++members)
            narrator.narrate(source.members[members], scene);
        for (; links < source.links.size() && source.links[links].at <= moment; ++links)
            narrator.narrate(source.links[links], scene);
    };
    for (; events < source.events.size() && source.events[events].at <= until; ++events) {
        applyChanges(source.events[events].at);
        narrator.narrate(source.events[events], scene);
    }
    applyChanges(until);
    narrator.endIfIdle(until);
    at = until;
}

void ElectionIndex::setHandshake(Handshake handshake) {
    handshake_ = handshake;
    invalidate(Instant::min());
}

void ElectionIndex::invalidate(Instant from) {
    isValid_ = false;
    if (settled_ && from <= settled_->at) settled_.reset();
}

const std::vector<Replay>& ElectionIndex::elections(const Source& source) {
    if (std::exchange(isValid_, true)) return elections_;
    if (!settled_) {
        settled_ = Position{source.first, ElectionNarrator(handshake_)};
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
