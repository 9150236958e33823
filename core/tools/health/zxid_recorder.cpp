#include "health/zxid_recorder.h"

#include "ensemble/election_scene.h"
#include "health/chart.h"

#include <algorithm>

namespace zk::health {
namespace {

constexpr int kRecordedPoints = 200;
constexpr double kSmallestCatchUp = 10; // In transactions. Every election causes smaller ones.

template <class Value>
std::optional<Value> recordedAt(const std::map<Instant, Value>& changes, Instant at) {
    const auto next = changes.upper_bound(at);
    return next == changes.begin() ? std::nullopt : std::optional(std::prev(next)->second);
}

template <class Value>
void discardChangesBefore(std::map<Instant, Value>& changes, Instant at) {
    const auto next = changes.upper_bound(at);
    if (next != changes.begin()) changes.erase(changes.begin(), std::prev(next));
}

} // namespace

std::optional<Zxid> ZxidRecorder::Server::zxidAt(Instant at) const {
    return recordedAt(zxids, at).value_or(std::nullopt);
}

void ZxidRecorder::sample(const std::vector<ensemble::ServerView>& servers, Instant at, bool eventsMissed) {
    const Instant oldest = at - kKept;
    start_ = std::max(std::min(start_, at), oldest);

    const auto wasRemoved = [&](const auto& entry) {
        return std::ranges::find(servers, entry.first, &ensemble::ServerView::sid) == servers.end();
    };
    if (std::erase_if(servers_, wasRemoved) > 0) lastChange_ = at;

    for (const ensemble::ServerView& view : servers) {
        polled_ = polled_ || view.inferred;
        Server& server = servers_[view.sid];
        if (server.states.empty()) {
            server.states[at] = view.state;
            lastChange_ = at;
        }

        if (eventsMissed) setState(server, view.state, at);
        // A server reports zxid 0 until it has read its disk.
        if (view.zxid.value > 0) setZxid(server, view.zxid, at);
        discardChangesBefore(server.zxids, oldest);
        discardChangesBefore(server.states, oldest);
    }

    outages_.sample(servers, at, eventsMissed);
    outages_.discardBefore(oldest);
    std::erase_if(polledElections_, [&](const PolledElection& election) { return election.at < oldest; });
}

void ZxidRecorder::sampleLinks(const ensemble::Links& cuts, Instant at) {
    outages_.setCuts(cuts, at);
}

void ZxidRecorder::recordEvents(const std::vector<trace::Event>& events) {
    for (const trace::Event& event : events) {
        const auto found = servers_.find(event.server);
        if (found == servers_.end()) continue;
        Server& server = found->second;
        outages_.recordEvent(event);

        if (const auto* changed = event.as<trace::StateChanged>()) {
            // When a server pauses, resumes or crashes, the event has the last zxid that it applied.
            const std::optional<Zxid> zxid = ensemble::reportedZxid(*changed, polled_);
            if (server.state() == ServerState::Looking) server.lastLogged = zxid;
            if (ensemble::isAwake(changed->state) || changed->state == ServerState::Stopped)
                setZxid(server, zxid, event.at);
            setState(server, changed->state, event.at);
        } else if (const auto* committed = event.as<trace::Committed>()) {
            setZxid(server, committed->zxid, event.at);
        } else if (const auto* truncated = event.as<trace::LogTruncated>()) {
            setZxid(server, truncated->zxid, event.at);
        } else if (const auto* synced = event.as<trace::SyncFinished>()) {
            const bool isKnown = synced->zxid != ensemble::kUnknownZxid;
            if (synced->learner == event.server)
                setZxid(server, isKnown ? std::optional(synced->zxid) : std::nullopt, event.at);
        } else if (const auto* serving = event.as<trace::Serving>()) {
            if (server.state() == ServerState::Leading) beginEpoch(event.server, serving->epoch, event.at);
        }
    }
}

void ZxidRecorder::addGap(Sid sid, Instant from, Instant to) {
    const auto found = servers_.find(sid);
    if (!polled_ || found == servers_.end() || from >= to) return;
    Server& server = found->second;
    server.states.emplace(to, recordedAt(server.states, to).value_or(ServerState::Stopped));
    server.states[from] = ServerState::Stopped;
    server.gaps.insert(from);

    for (PolledElection& election : polledElections_)
        if (election.winner == sid && election.at == to) election.from = from;
}

void ZxidRecorder::setZxid(Server& server, std::optional<Zxid> zxid, Instant at) {
    if (server.zxidAt(at) == zxid) return;
    server.zxids[at] = zxid;
    lastChange_ = std::max(lastChange_, at);
}

void ZxidRecorder::setState(Server& server, ServerState state, Instant at) {
    const auto [since, before] = *server.states.rbegin();
    if (state == before) return;
    at = std::max(at, since); // A sample can be ahead of the events.
    server.states[at] = state;
    lastChange_ = std::max(lastChange_, at);
}

void ZxidRecorder::beginEpoch(Sid leader, std::int64_t epoch, Instant at) {
    // Most elections start and end between two polls, so only the new epoch reveals them.
    if (polled_ && epoch_ > 0 && epoch > epoch_) polledElections_.push_back({at, at, leader, epoch});
    epoch_ = std::max(epoch_, epoch);
    const std::optional<Zxid> last = servers_.at(leader).lastLogged;
    if (!polled_ && last && last->epoch() < epoch) beforeEpoch_[epoch] = *last;
}

// Returns the number of transactions after `from` up to `to`, unless an epoch between them ended unobserved.
std::optional<double> ZxidRecorder::distance(Zxid from, Zxid to) const {
    double count = 0;
    while (to.epoch() > from.epoch()) {
        const auto before = beforeEpoch_.find(to.epoch());
        if (before == beforeEpoch_.end()) return std::nullopt;
        count += to.counter();
        to = before->second;
    }
    return to > from ? count + double(to.value - from.value) : count;
}

// If there is no leader, or a deposed one is still LEADING, the highest zxid of the candidates counts.
std::optional<Zxid> ZxidRecorder::leaderZxid(Instant at) const {
    std::optional<Zxid> ofLeader, highest;
    for (const auto& [sid, server] : servers_) {
        const auto zxid = server.zxidAt(at);
        highest = std::max(highest, zxid);
        if (recordedAt(server.states, at) == ServerState::Leading) ofLeader = std::max(ofLeader, zxid);
    }
    return ofLeader ? ofLeader : highest;
}

void ZxidRecorder::addPoints(MetricHistory& history, Instant at) const {
    const Duration period = std::max<Duration>(history.step, std::chrono::seconds(1));
    const auto latest = leaderZxid(at), settled = leaderZxid(at - kSampleInterval),
               earlier = leaderZxid(at - period);

    auto member = history.members.begin();
    for (const auto& [sid, server] : servers_) {
        HistoryPoint& point = (member++)->points.emplace_back();
        point.time = recordedTime(at);
        const bool awake = ensemble::isAwake(recordedAt(server.states, at).value_or(ServerState::Stopped));
        if (awake || !polled_) point.zxid = server.zxidAt(at);

        const auto set = [&](Metric metric, std::optional<Zxid> from, std::optional<Zxid> to, double unit) {
            if (const auto count = from && to ? distance(*from, *to) : std::nullopt)
                point.values[std::size_t(metric)] = Extremes{*count / unit, *count / unit};
        };
        if (!polled_) set(Metric::Lag, point.zxid, awake ? std::min(settled, latest) : latest, 1);
        // The transactions of a whole gap would count as those of one period.
        if (polled_ && recordedAt(server.states, at - period) == ServerState::Stopped) continue;
        // Older transactions that a server receives while it catches up are not new commits.
        set(Metric::Writes, earlier, point.zxid, std::chrono::duration<double>(period).count());
    }
}

// Adds the states of the history's last member, and a note for each time that it caught up.
void ZxidRecorder::addPhases(MetricHistory& history, const Server& server, Instant to) const {
    MemberHistory& member = history.members.back();
    for (auto phase = server.states.begin(); phase != server.states.upper_bound(to); ++phase) {
        const auto [from, state] = *phase;
        const Instant end =
            std::next(phase) == server.states.end() ? to : std::min(to, std::next(phase)->first);
        if (recordedTime(end).ms < history.from.ms || server.gaps.contains(from)) continue;
        member.phases.push_back({recordedTime(from), recordedTime(end), state});

        if (polled_ || (state != ServerState::Following && state != ServerState::Observing)) continue;
        const auto own = server.zxidAt(from - Duration(1)), target = leaderZxid(from);
        if (!own || !target || server.zxidAt(end) < target) continue;
        const double missed = distance(*own, *target).value_or(0);
        if (missed >= kSmallestCatchUp && recordedTime(from).ms >= history.from.ms)
            history.notes.push_back(
                {recordedTime(from),
                 recordedTime(from),
                 Core::tr("Server %1 caught up %2 transactions", member.id.value_or(0), valueLabel(missed)),
                 history.members.size() - 1,
                 {Core::tr("caught up %1 transactions", valueLabel(missed))}});
    }
}

void ZxidRecorder::addPolledElections(MetricHistory& history) const {
    for (const PolledElection& election : polledElections_) {
        const WallTime at = recordedTime(election.at);
        if (at.ms < history.from.ms || at.ms > history.to.ms) continue;
        const Sentence text = Core::tr("Election · leader: server %1", election.winner);
        history.notes.push_back({recordedTime(election.from),
                                 at,
                                 Core::tr("%1 · epoch %2", text, election.epoch),
                                 {},
                                 {Core::tr("Election"), text}});
    }
}

MetricHistory ZxidRecorder::history(Instant to, std::chrono::seconds range,
                                    std::chrono::seconds shortest) const {
    for (const int seconds : {2, 4, 8, 20, 40, 60, 300})
        if (const std::chrono::seconds span(seconds); span >= shortest && to - span <= start_)
            range = std::min(range, span);

    MetricHistory result;
    result.recorded = true;
    result.polled = polled_;
    result.from = recordedTime(to - range);
    result.to = recordedTime(to);
    result.step = std::chrono::milliseconds(range) / kRecordedPoints;
    if (to < start_) return result;

    for (const auto& [sid, server] : servers_) {
        result.members.emplace_back().id = sid;
        addPhases(result, server, to);
    }

    // The points are at fixed times, so that the lines keep their shape while they scroll.
    const WallTime first = periodStart(recordedTime(std::max(start_, to - range)), result.step);
    for (std::int64_t ms = first.ms; ms < result.to.ms; ms += result.step.count())
        addPoints(result, Instant(std::chrono::milliseconds(ms)));
    addPoints(result, to);

    addPolledElections(result);
    if (!polled_) std::ranges::move(outages_.notes(to - range, to), std::back_inserter(result.notes));
    return result;
}

} // namespace zk::health
