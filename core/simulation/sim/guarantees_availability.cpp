// Checks that clients are served, with recent data, while faults last. Apache documents no time limits for
// this, so the limits here are derived from initLimit and syncLimit. The checks for progress need an
// application that keeps writing, and that can connect to every server.
#include "sim/guarantees.h"

#include <algorithm>

namespace zk::sim {

namespace {

// The time that a client needs to give up an unresponsive server, reconnect, and send a request.
constexpr Duration kClientRecovery = std::chrono::seconds(3);

// Lost votes can delay an election without limit, and a phase does not record changes of the voters.
bool hasTimeLimits(const RunHistory& history, const FaultPhase& phase) {
    return !phase.losesVotes && history.options.joiners == 0 && history.options.spares == 0;
}

// Returns true if a majority of the voters is healthy and on one side of any partition. As in Apache, a link
// that fails in only one direction can prevent an election.
bool hasHealthyMajority(const RunHistory& history, const FaultPhase& phase) {
    for (const auto& [from, to] : phase.cuts)
        if (!phase.cuts.contains({to, from})) return false;

    const int voters = std::max(history.options.servers, 1);
    for (Sid member = 1; member <= voters; ++member) {
        int healthy = 0;
        for (Sid peer = 1; peer <= voters; ++peer)
            if (phase.servers.at(peer).isHealthy() && !phase.cuts.contains({member, peer})) ++healthy;
        if (healthy > voters / 2) return true;
    }
    return false;
}

// Reports each part of the phase that is longer than `limit` and contains none of the times in `progress`.
void reportOutages(const RunHistory& history, const FaultPhase& phase, const std::set<Instant>& progress,
                   Duration limit, Violations& found) {
    const Instant end = std::min(phase.until, history.clientsStoppedAt);
    for (Instant from = phase.from; from < end;) {
        const auto next = progress.upper_bound(from);
        const Instant until = next == progress.end() ? end : std::min(*next, end);
        if (until - from > limit)
            found.push_back("no client saw a write complete from " + inMs(from) + " to " + inMs(until) +
                            " (limit: " + inMs(limit) + ")");
        from = until;
    }
}

// Returns the times at which a response showed a newer zxid than any client had seen.
std::set<Instant> timesOfNewData(const RunHistory& history) {
    std::multimap<Instant, Zxid> responses;
    history.forEachCall([&](const ClientConnection&, const Call& call) {
        if (call.isAnswered()) responses.emplace(call.answeredAt, call.reply.zxid);
    });

    std::set<Instant> times;
    Zxid newest;
    for (const auto& [at, zxid] : responses) {
        if (zxid > newest) times.insert(at);
        newest = std::max(newest, zxid);
    }
    return times;
}

// Returns true if slow disks are the only fault that the run has had up to the end of this phase.
bool isFirstFault(const RunHistory& history, const FaultPhase& phase) {
    const auto neverFailed = [](const auto& server) { return server.second.up && server.second.starts == 1; };
    return phase.from == history.phases.front().until && std::ranges::all_of(phase.servers, neverFailed);
}

} // namespace

// A healthy majority acknowledges writes. It may need syncLimit to notice a fault, and each server with a
// slow disk may win one election and time out. Apache is weaker: if a disk hangs while no write is pending,
// its server can win every election.
Violations checkHealthyMajority(const RunHistory& history) {
    std::set<Instant> acknowledged;
    history.forEachCall([&](const ClientConnection&, const Call& call) {
        if (call.isWrite() && call.succeeded()) acknowledged.insert(call.answeredAt);
    });

    Violations found;
    for (const FaultPhase& phase : history.phases) {
        if (!hasTimeLimits(history, phase) || !hasHealthyMajority(history, phase)) continue;

        const auto isSlow = [](const auto& server) { return server.second.diskDelay > Duration::zero(); };
        const auto attempts = std::max<std::ptrdiff_t>(1, std::ranges::count_if(phase.servers, isSlow));
        const Duration elections = attempts * (history.initLimit() + history.syncLimit());
        reportOutages(history, phase, acknowledged, history.syncLimit() + elections + kClientRecovery, found);
    }
    return found;
}

// If all disks are equally slow, no other leader would do better. So the leader keeps its role, an election
// with another cause is not repeated, and writes continue. This includes a standalone server. If one sync
// takes syncLimit or longer, Apache drops its followers too.
Violations checkEquallySlowDisks(const RunHistory& history) {
    constexpr int syncsToRecover = 8; // For the backlog, both epochs, the history, a session and a write.

    Violations found;
    for (const FaultPhase& phase : history.phases) {
        const Duration delay = phase.servers.begin()->second.diskDelay;
        const bool areEqual = std::ranges::all_of(phase.servers, [delay](const auto& server) {
            return server.second.up && !server.second.paused && server.second.diskDelay == delay;
        });
        const bool isTolerable =
            delay + history.options.syncMax + history.options.tick / 2 < history.syncLimit();
        if (delay == Duration::zero() || !areEqual || !isTolerable) continue;
        if (!phase.cuts.empty() || !hasTimeLimits(history, phase)) continue;

        const bool isOnlyFault = isFirstFault(history, phase);
        const auto elections = std::ranges::count_if(history.elections, [&](Instant at) {
            return at >= phase.from && at < phase.until - kFaultSampling;
        });
        if (elections > (isOnlyFault ? 0 : 2))
            found.push_back("each sync took " + inMs(delay) + " from " + inMs(phase.from) + " to " +
                            inMs(phase.until) + "; elections in that time: " + std::to_string(elections));

        const Duration recovery = isOnlyFault ? 2 * delay : history.initLimit() + syncsToRecover * delay;
        reportOutages(history, phase, timesOfNewData(history), recovery + kClientRecovery, found);
    }
    return found;
}

// A server that responds, even to a ping, is at most about syncLimit behind. As in Apache, a partition can
// double that: a deposed leader needs syncLimit to notice it, and its followers need as long again.
Violations checkTimeliness(const RunHistory& history) {
    Violations found;
    history.forEachCall([&](const ClientConnection& connection, const Call& call) {
        const auto missed = history.txns.upper_bound(call.reply.zxid);
        if (!call.isAnswered() || missed == history.txns.end()) return;

        const Instant committedAt = missed->second.committedAt;
        const Duration age = call.sentAt - committedAt,
                       limit = history.syncLimit() + 3 * history.options.tick;
        if (age <= limit) return;
        if (age <= limit + history.syncLimit() && history.hadPartitionOrPause(committedAt, call.sentAt))
            return;

        found.push_back(nameOf(connection) + " had not seen transaction " + hex(missed->first) + " at " +
                        inMs(call.sentAt) + ", " + inMs(age) + " after its commit");
    });
    return found;
}

// Before the first fault, no client times out or is disconnected, however it sends and reads.
Violations checkConnectionsWithoutFaults(const RunHistory& history) {
    const FaultPhase& phase = history.phases.front();
    if (!hasTimeLimits(history, phase)) return {};

    Violations found;
    for (const auto& [session, connections] : history.sessions)
        for (const ClientConnection& connection : connections)
            if (connection.end == ClientConnection::End::Lost &&
                connection.endedAt < phase.until - kFaultSampling)
                found.push_back(nameOf(connection) + " lost its connection at " + inMs(connection.endedAt));
    return found;
}

} // namespace zk::sim
