// The parts of a chart that explain its lines: the state lanes, the notes, and the labels of the latest
// zxids.
#include "health/chart.h"

#include <algorithm>
#include <utility>

namespace zk::health {
namespace {

// Returns the member that the first polls after an election found to be the only leader, before `until`.
std::optional<Sid> leaderAfterElection(const MetricHistory& history, WallTime election, std::int64_t until) {
    std::vector<std::optional<Sid>> leaders;
    for (const MemberHistory& member : history.members) {
        const auto point = std::ranges::lower_bound(member.points, election.ms, {},
                                                    [](const auto& each) { return each.time.ms; });
        if (point != member.points.end() && point->was(State::Leading) &&
            point->time.ms + history.step.count() <= until &&
            point->time.ms - election.ms <= (history.step + 2 * point->interval).count())
            leaders.push_back(member.id);
    }
    return leaders.size() == 1 ? leaders.front() : std::nullopt;
}

// If a period has several states, a failure takes precedence.
trace::ServerState laneState(const HistoryPoint& point) {
    for (const State state : {State::Down, State::NotResponding, State::NotServing, State::Leading,
                              State::Following, State::Observing, State::Standalone})
        if (point.was(state)) return memberShape(state);
    return memberShape(State::Unknown);
}

} // namespace

trace::ServerState memberShape(State state) {
    switch (state) {
    case State::Down:
    case State::NotResponding: return trace::ServerState::Crashed;
    case State::NotServing: return trace::ServerState::Looking;
    case State::Leading: return trace::ServerState::Leading;
    case State::Following: return trace::ServerState::Following;
    case State::Observing: return trace::ServerState::Observing;
    case State::Standalone: return trace::ServerState::Standalone;
    case State::Unknown: break;
    }
    return trace::ServerState::Stopped;
}

std::vector<StatePhase> chartLane(const MetricHistory& history, const MemberHistory& member) {
    if (history.recorded) return member.phases;
    std::vector<StatePhase> lane;
    for (const HistoryPoint& point : member.points) {
        const bool continues =
            !lane.empty() && point.time.ms - lane.back().to.ms <= 2 * point.interval.count();
        if (continues) lane.back().to = point.time;
        if (!continues || lane.back().state != laneState(point))
            lane.push_back({point.time, {}, laneState(point)});
        lane.back().to = {point.time.ms + history.step.count()};
    }
    return lane;
}

std::vector<HistoryNote> chartNotes(const MetricHistory& history) {
    std::vector<HistoryNote> notes = history.notes;
    for (auto election = history.elections.begin(); election != history.elections.end(); ++election) {
        const bool isLast = election + 1 == history.elections.end();
        const auto leader = leaderAfterElection(history, *election, isLast ? INT64_MAX : election[1].ms);
        notes.push_back({*election, *election,
                         leader ? Core::tr("Election · leader: server %1", *leader) : Core::tr("Election")});
        notes.back().shorter = {Core::tr("Election")};
    }
    return notes;
}

bool isInSync(const MemberHistory& member, const HistoryPoint& point) {
    using enum trace::ServerState;
    const StatePhase* const phase = member.phaseAt(point.time);
    if (phase != nullptr && phase->state != Leading && phase->state != Following && phase->state != Observing)
        return false;
    const auto& lag = point.value(Metric::Lag);
    return lag ? lag->low <= 0 : point.was(State::Leading);
}

std::vector<ChartEnd> chartEnds(const MetricHistory& history) {
    std::vector<ChartEnd> ends;
    for (std::size_t member = 0; member < history.members.size(); ++member) {
        const auto& points = history.members[member].points;
        const auto last = std::find_if(points.rbegin(), points.rend(),
                                       [](const auto& each) { return each.zxid.has_value(); });
        if (last == points.rend()) continue;

        ChartEnd end{{member}, last->zxid.value_or(Zxid())};
        const auto& lag = last->value(Metric::Lag);
        const bool isStale = last != points.rbegin() ||
                             history.to.ms - last->time.ms > (history.step + 2 * last->interval).count();
        if (isStale) {
            end.status = Core::tr("last seen");
        } else if (lag && lag->low > 0) {
            end.status = Core::tr("%1 behind", (history.polled ? "≥ " : "") + valueLabel(lag->low));
            end.isBehind = true;
        } else {
            end.inSync = isInSync(history.members[member], *last);
        }
        ends.push_back(end);
    }

    // The members that are in sync get their lowest zxid of the same epoch first, because another member may
    // have that one too.
    std::map<std::int64_t, Zxid> common;
    for (const ChartEnd& end : ends) {
        if (!end.inSync) continue;
        Zxid& lowest = common.try_emplace(end.zxid.epoch(), end.zxid).first->second;
        lowest = std::min(lowest, end.zxid);
    }

    for (ChartEnd& end : std::exchange(ends, {})) {
        if (end.inSync) end.zxid = common.at(end.zxid.epoch());
        const auto same = std::ranges::find_if(ends, [&](const ChartEnd& other) {
            return other.status == end.status && other.zxid == end.zxid;
        });
        if (same == ends.end())
            ends.push_back(end);
        else
            same->members.push_back(end.members.front());
    }

    std::ranges::stable_sort(ends, std::greater(), &ChartEnd::zxid);
    return ends;
}

bool isIdle(const MetricHistory& history) {
    std::optional<double> rate;
    for (const MemberHistory& member : history.members)
        if (const auto writes =
                member.points.empty() ? std::nullopt : member.points.back().value(Metric::Writes))
            rate = std::max(rate.value_or(0), writes->high);
    return rate == 0.0;
}

} // namespace zk::health
