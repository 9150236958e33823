// Applies the logs of a data directory to a tree. Private to tools/inspect.
#pragma once

#include "inspect/directory.h"
#include "tree/data_tree.h"

namespace zk::inspect {

// Describes whether the logs contain all transactions in a range of zxids.
struct LogCoverage {
    std::optional<Gap> gap; // Transactions are certainly missing here.
    // The last change of the epoch at which transactions may be missing, because the
    // server may have received a snapshot from the leader. The zxids do not show whether they are.
    std::optional<Gap> doubt;
};
// Examines the range after `from`, up to and including `to`. It does not read the disk.
LogCoverage logCoverage(const DataDirectory& directory, Zxid from, Zxid to);

// The evidence that a replay has found for and against its result.
struct ReplayEvidence {
    std::optional<Position> lastDigest; // The last transaction that has a digest.
    bool digestMatches = false;         // True if the tree had that digest after that transaction.
    std::optional<Position> lastMisfit; // The last transaction that could not be applied.
};
// Applies the transactions after `from`, up to and including `to`, as a server does.
Result<ReplayEvidence> replayLogs(const DataDirectory& directory, tree::DataTree& tree, Zxid from, Zxid to,
                                  const OnProgress& progress);
// Applies the same transactions to a tree that is known to be incomplete. A missing znode that a transaction
// needs is created with an open ACL and zxid 0, and one that should no longer exist is deleted.
Result<void> replayLogsLeniently(const DataDirectory& directory, tree::DataTree& tree, Zxid from, Zxid to,
                                 const OnProgress& progress);

} // namespace zk::inspect
