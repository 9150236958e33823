// Finds the bursts of expiring sessions in a server's log. Each burst is judged by its own lines and by what
// follows them directly, so the rest of the log can neither hide nor extend it.
//
// The functions perform no I/O, and may be called on any thread. followStates() must have run.
#pragma once

#include "explain/servers.h"

namespace zk::explain {

// At least kSmallestBurst expiries, each of which follows the previous one within kLongestPauseInBurst.
struct ExpiryBurst {
    LogTime from{}, to{}; // The times of its first and its last line.
    std::uint64_t count = 0;
    std::size_t example = 0; // The index of an entry that quotes one of its lines.
    // True if the log shows that the server kept serving. The attempts of a replaced leader have no effect.
    bool tookEffect = false;
};

// Returns the bursts in chronological order. A log without timestamps has none.
std::vector<ExpiryBurst> findExpiryBursts(const Server& server);

// Returns a statement without a full stop, such as "Server 3 expired 30 sessions from ... to ...".
Sentence burstText(const Server& server, const ExpiryBurst& burst);

} // namespace zk::explain
