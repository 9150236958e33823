#include "sim/guarantees.h"

namespace zk::sim {

namespace {

constexpr Guarantee kGuarantees[] = {
    {"responses arrive in order", checkResponseOrder},
    {"requests stay in order across a reconnect", checkOrderAcrossReconnects},
    {"a moved session's old connection cannot write", checkMovedSessions},
    {"a read after sync sees earlier writes", checkSync},
    {"a lock never waits for itself", checkLockRecovery},
    {"reads return committed data", checkReads},
    {"acknowledged writes stay committed", checkAcknowledgedWrites},
    {"one conditional write wins per version", checkConditionalWrites},
    {"sequence numbers increase", checkSequenceNumbers},
    {"a multi is atomic", checkMultis},
    {"containers and TTL znodes are deleted only when due", checkContainersAndTtls},
    {"a session that pings does not expire", checkLiveSessions},
    {"a session survives a failover", checkFailover},
    {"a silent session expires on time", checkSilentSessions},
    {"ephemeral znodes are deleted when their session expires", checkEphemerals},
    {"a lock has one holder", checkMutualExclusion},
    {"data watches fire before the new data", checkDataWatches},
    {"child and recursive watches fire before the new data", checkChildAndRecursiveWatches},
    {"creation and deletion trigger watches", checkExistenceWatches},
    {"events arrive once and in order", checkEventOrder},
    {"a healthy majority serves", checkHealthyMajority},
    {"equally slow disks cause no outage", checkEquallySlowDisks},
    {"a connected client's data is recent", checkTimeliness},
    {"connections last while there is no fault", checkConnectionsWithoutFaults},
};

} // namespace

std::span<const Guarantee> guarantees() {
    return kGuarantees;
}

} // namespace zk::sim
