// The steps from one server's entries to its findings: collecting the entries that show the same problem,
// deciding whether it has ended, and grouping the findings of all servers by their cause.
//
// The functions perform no I/O, and may be called on any thread. followStates() must have run.
#pragma once

#include "explain/causes.h"

namespace zk::explain {

// A server that restarts normally returns within this time.
inline constexpr LogTime kLongRestart = std::chrono::minutes(2);

// The occurrences of one cause in one log.
struct Problem {
    Cause cause;
    std::optional<Sid> peer;
    std::vector<std::size_t> entries = {}; // The indices of its occurrences, in order.
    std::size_t example = 0;               // The index of the occurrence that the finding quotes.
    bool isEarlier = false; // True if these occurrences ended before the same failure began again.
};

// Returns the few other entries that were logged just before and after the one at `index`.
std::vector<const Entry*> entriesNear(const Server& server, std::size_t index);

// Returns the server's problems, without those that another entry describes better.
std::vector<Problem> collectProblems(const Server& server, const std::vector<Server>& all);

// Returns how long the problem has lasted, or 0 if there are no timestamps.
LogTime spanOf(const Server& server, const Problem& problem);

// Returns true if an ordinary failure outlasted a restart, or kept a server that had served without a quorum.
bool isWorthRecalling(const Server& server, const Problem& problem);

// Returns true if the problem ends between its last occurrence and the entry at `end`. A problem that only
// silence can end must be absent for `quietTime`.
bool recovers(const Server& server, const Problem& problem, std::size_t end, LogTime quietTime);

// Returns true if the logs show that the problem has ended for good.
bool hasEnded(const Server& server, const Problem& problem, const std::vector<Server>& all);

// A finding with the facts that decide its place among the others.
struct RankedFinding {
    Finding finding;
    const Server* writer = nullptr;
    Rank rank = Rank::OwnSetup;
    Weight weight = Weight::Fault;
    std::int64_t amount = 0;       // The duration or size in the quoted message, or 0.
    std::string_view wording = {}; // See Message::wording.
};

// Sorts the findings, and sets the findings and the diagnoses of the result.
void groupByCause(std::vector<RankedFinding> findings, Explanation& result);

} // namespace zk::explain
