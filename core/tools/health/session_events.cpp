#include "health/session_events.h"

#include "base/time_format.h"
#include "health/rules_wording.h"

#include <algorithm>

namespace zk::health {

void SessionEvents::add(const SessionInfo& session, Instant now) {
    constexpr std::size_t kHostsKept = 1000;
    const WallTime seen = session.lastSeen;
    const std::int64_t gapMs = longestGap() / std::chrono::milliseconds(1);
    const auto found = std::ranges::find_if(groups_, [&](const Group& each) {
        return seen.ms >= each.first.ms - gapMs && seen.ms <= each.last.ms + gapMs;
    });
    Group& group = found != groups_.end() ? *found : groups_.emplace_back(Group{seen, seen, now, now});

    group.first.ms = std::min(group.first.ms, seen.ms);
    group.last.ms = std::max(group.last.ms, seen.ms);
    group.extendedAt = now;
    ++group.count;
    if (group.hosts.size() < kHostsKept) group.hosts.insert(session.host);
}

std::vector<Event> SessionEvents::take(Instant now) {
    const auto isComplete = [&](const Group& each) {
        return now - each.extendedAt > longestGap() || now - each.createdAt >= 12 * interval_;
    };

    std::vector<Event> events;
    for (const Group& each : groups_)
        if (isComplete(each)) events.push_back(each.event());
    std::erase_if(groups_, isComplete);
    return events;
}

Event SessionEvents::Group::event() const {
    const std::string number = rules::grouped(static_cast<double>(count));
    const Sentence clients = rules::listText({hosts.begin(), hosts.end()});
    const auto span = std::chrono::round<std::chrono::seconds>(std::chrono::milliseconds(last.ms - first.ms));

    const Sentence text =
        span.count() == 0
            ? Core::tr(
                  "%1 {session has ended, and was|sessions have ended, and were} last seen at this time (%2)",
                  number, clients)
            : Core::tr("%1 sessions have ended, and were last seen between this time and %2 later (%3)",
                       number, durationText(span), clients);
    return {first, Event::Kind::SessionsEnded, Severity::Info, text};
}

} // namespace zk::health
