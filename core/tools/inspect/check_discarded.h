// Finds the transactions that a server has moved to discarded.log.* files, and that its history has not
// regained. Only the check and the repair include this header. The functions may block.
#pragma once

#include "base/sentence.h"
#include "inspect/check_run.h"

#include <string>
#include <vector>

namespace zk::inspect {

struct DiscardedLog {
    enum class Cause {
        Unknown, // The file cannot be read.
        Gap,     // Recovery removed the transactions, which may have been acknowledged.
        Leader,  // A leader that did not have the transactions told the server to remove them.
    };
    Cause cause = Cause::Unknown;
    std::string path;
    Sentence problem; // Describes the transactions, or the reason why the file cannot be read.
};

// Returns the files that may contain such transactions. It fails only if it is cancelled.
Result<std::vector<DiscardedLog>> findDiscardedLogs(const DataDirectory& directory,
                                                    const OnProgress& progress);

// Adds a finding or an omission for each of those files. It fails only if it is cancelled.
Result<void> checkDiscardedLogs(CheckRun& run);

} // namespace zk::inspect
