// The guarantees that are checked against the history of a run with applications. guarantees.md in the manual
// lists them. Each check is a pure function that returns one sentence per violation. Its definition states
// the rule, and the cases in which Apache ZooKeeper does not keep it either.
#pragma once

#include "sim/checkers.h"
#include "sim/run_history.h"

namespace zk::sim {

struct Guarantee {
    std::string_view name;
    Violations (*check)(const RunHistory& history);
};

// Returns all of the checks below, with the names under which their violations are reported.
std::span<const Guarantee> guarantees();

// guarantees_order.cpp
Violations checkResponseOrder(const RunHistory& history);
Violations checkOrderAcrossReconnects(const RunHistory& history);
Violations checkMovedSessions(const RunHistory& history);
Violations checkSync(const RunHistory& history);
Violations checkLockRecovery(const RunHistory& history);

// guarantees_data.cpp
Violations checkReads(const RunHistory& history);
Violations checkAcknowledgedWrites(const RunHistory& history);
Violations checkConditionalWrites(const RunHistory& history);
Violations checkSequenceNumbers(const RunHistory& history);
Violations checkMultis(const RunHistory& history);
Violations checkContainersAndTtls(const RunHistory& history);

// guarantees_sessions.cpp
Violations checkLiveSessions(const RunHistory& history);
Violations checkFailover(const RunHistory& history);
Violations checkSilentSessions(const RunHistory& history);
Violations checkEphemerals(const RunHistory& history);
Violations checkMutualExclusion(const RunHistory& history);

// guarantees_watches.cpp
Violations checkDataWatches(const RunHistory& history);
Violations checkChildAndRecursiveWatches(const RunHistory& history);
Violations checkExistenceWatches(const RunHistory& history);
Violations checkEventOrder(const RunHistory& history);

// guarantees_availability.cpp
Violations checkHealthyMajority(const RunHistory& history);
Violations checkEquallySlowDisks(const RunHistory& history);
Violations checkTimeliness(const RunHistory& history);
Violations checkConnectionsWithoutFaults(const RunHistory& history);

} // namespace zk::sim
