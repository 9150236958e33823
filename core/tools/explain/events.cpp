// Lists what happened to the servers. Each event is one line of one log, or a burst of expiries, at the
// time of its first line. Apache logs nothing when it is killed, so no downtime has a duration.
#include "explain/expiries.h"

namespace zk::explain {

namespace {

using trace::ServerState;

Sentence joiningText(const Server& server, std::size_t index) {
    const Entry& entry = server.entries[index];
    const Status& status = server.statuses[index + 1];
    const Sentence& who = server.subject;
    if (!changesState(entry.kind)) return Core::tr("%1 was serving clients.", who);

    if (status.state == ServerState::Leading) return Core::tr("%1 began to serve as the leader.", who);
    if (status.leader) return Core::tr("%1 joined the leader, server %2.", who, *status.leader);
    return Core::tr("%1 joined a quorum.", who);
}

Sentence lossText(const Server& server, std::size_t index) {
    const Entry& entry = server.entries[index];
    Sentence other = entry.kind == Kind::LeaderLost ? Core::tr("its leader") : Core::tr("a follower");
    if (const auto peer = server.peerAt(index)) other = Core::tr("server %1", *peer);

    return entry.failure == Failure::Silent
               ? Core::tr("%1 timed out waiting for %2.", server.subject, other)
               : Core::tr("%1 lost its connection to %2.", server.subject, other);
}

std::vector<Event> eventsOf(const Server& server, const std::vector<Server>& all) {
    std::vector<Event> events;
    const Sentence& who = server.subject;
    const auto add = [&](std::size_t index, std::string_view id, Sentence text) {
        events.push_back({id, server.entries[index].time, server.id, {}, std::move(text)});
    };

    const std::set<LogTime> lostAt = timesOfLosing(server, all);
    const auto followsSilence = [&](std::size_t start) {
        if (start == 0 || !server.from() || server.statuses[start].isDown()) return false;

        const LogTime from = server.entries[start - 1].time.value(), to = server.entries[start].time.value();
        return to - from > kClockError && lostAt.lower_bound(from) == lostAt.upper_bound(to);
    };

    for (std::size_t index = 0; index < server.entries.size(); ++index) {
        const Status &before = server.statuses[index], &after = server.statuses[index + 1];
        if (std::ranges::binary_search(server.starts, index)) {
            if (followsSilence(index))
                add(index - 1, "silent",
                    Core::tr("The log of %1 is silent until its next start, at %2.", server.name,
                             timeText(server.entries[index].time.value())));
            add(index, "started", Core::tr("%1 started.", who));
        }

        if (std::ranges::binary_search(server.losses, index)) {
            add(index, "lost-peer", lossText(server, index));
            events.back().peer = server.peerAt(index);
        }

        // Apache can retry after a fatal error, and then logs it again.
        const bool isRepeated = !events.empty() && events.back().id == "stopped";
        if (after.isDown() && !before.isDown() && !isRepeated)
            add(index, "stopped",
                after.state == ServerState::Crashed ? Core::tr("%1 logged a fatal error.", who)
                                                    : Core::tr("%1 stopped.", who));
        else if (before.hasJoined == true && after.state == ServerState::Looking)
            add(index, "looking", Core::tr("%1 left its quorum and began an election.", who));
        else if (server.joinsAt(index) && after.state != ServerState::Standalone)
            add(index, "serving", joiningText(server, index));
    }

    for (const ExpiryBurst& burst : findExpiryBursts(server))
        events.push_back(
            {"sessions-expiring", burst.from, server.id, {}, Core::tr("%1.", burstText(server, burst))});
    return events;
}

} // namespace

std::set<LogTime> timesOfLosing(const Server& lost, const std::vector<Server>& all) {
    std::set<LogTime> times;
    for (const Server& witness : all)
        for (const std::size_t index : witness.losses)
            if (lost.id && witness.peerAt(index) == lost.id && witness.from())
                times.insert(witness.entries[index].time.value());
    return times;
}

std::vector<Event> loggedEvents(const std::vector<Server>& servers) {
    std::vector<Event> events;
    for (const Server& server : servers)
        std::ranges::move(eventsOf(server, servers), std::back_inserter(events));

    std::ranges::stable_sort(events, {}, &Event::time);
    return events;
}

} // namespace zk::explain
