#include "explain/expiries.h"

#include <numeric>

namespace zk::explain {

namespace {

// One line about an expiry.
struct Expiry {
    LogTime time;
    std::size_t entry;
    bool isQuoted; // True for the first of the lines that an entry represents.
};

std::vector<Expiry> expiriesOf(const Server& server) {
    std::vector<Expiry> expiries;
    for (std::size_t index = 0; index < server.entries.size(); ++index) {
        const Entry& entry = server.entries[index];
        if (entry.kind != Kind::SessionExpired || !entry.time) continue;

        LogTime time = *entry.time - std::accumulate(entry.pauses.begin(), entry.pauses.end(), LogTime());
        expiries.push_back({time, index, true});
        for (const LogTime pause : entry.pauses)
            expiries.push_back({time += pause, index, false});
    }

    std::ranges::stable_sort(expiries, {}, &Expiry::time);
    return expiries;
}

// A replaced leader steps down within seconds, so the same process must still be serving after that time.
bool keepsServing(const Server& server, std::size_t first, LogTime lastExpiry) {
    for (std::size_t index = first; index < server.entries.size(); ++index) {
        const Entry& entry = server.entries[index];
        if (server.statuses[index].hasJoined == false || entry.kind == Kind::Starting) return false;
        if (entry.time >= lastExpiry + kLongElection) return true;
    }
    return false;
}

} // namespace

std::vector<ExpiryBurst> findExpiryBursts(const Server& server) {
    const std::vector<Expiry> expiries = expiriesOf(server);
    const auto areApart = [](const Expiry& one, const Expiry& next) {
        return next.time - one.time > kLongestPauseInBurst;
    };

    std::vector<ExpiryBurst> bursts;
    for (std::span<const Expiry> rest = expiries; !rest.empty();) {
        const auto last = std::ranges::adjacent_find(rest, areApart);
        const std::span<const Expiry> run(rest.begin(), last == rest.end() ? last : last + 1);
        rest = rest.subspan(run.size());
        if (run.size() < kSmallestBurst) continue;

        const auto quoted = std::ranges::find_if(run, &Expiry::isQuoted);
        bursts.push_back({.from = run.front().time,
                          .to = run.back().time,
                          .count = run.size(),
                          .example = quoted != run.end() ? quoted->entry : run.front().entry,
                          .tookEffect = keepsServing(server, run.front().entry, run.back().time)});
    }
    return bursts;
}

Sentence burstText(const Server& server, const ExpiryBurst& burst) {
    const std::string from = timeText(burst.from), to = timeText(burst.to);
    if (from == to)
        return burst.tookEffect
                   ? Core::tr("%1 expired %2 sessions at %3", server.subject, burst.count, from)
                   : Core::tr("%1 tried to expire %2 sessions at %3", server.subject, burst.count, from);

    return burst.tookEffect
               ? Core::tr("%1 expired %2 sessions from %3 to %4", server.subject, burst.count, from, to)
               : Core::tr("%1 tried to expire %2 sessions from %3 to %4", server.subject, burst.count, from,
                          to);
}

} // namespace zk::explain
