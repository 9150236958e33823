// Derives the znodes that one server holds from its log, for the overview of a lesson. The functions are
// pure.
#pragma once

#include "ensemble/scene_log.h"
#include "ensemble/scriptable.h"

#include <span>
#include <string>
#include <vector>

namespace zk::lesson {

using ensemble::LoggedWrite;

struct ServerValues {
    // The latest committed write of each znode that exists, in zxid order.
    std::vector<LoggedWrite> committed;
    // The writes and deletions that are stored but not committed, in zxid order.
    std::vector<LoggedWrite> pending;
};

// `writes` has the contents of the transactions. A log entry that is not among them is ignored, and so is a
// znode whose latest write is older than the listed entries.
ServerValues valuesOf(const ensemble::SceneLog& log, std::span<const LoggedWrite> writes);

} // namespace zk::lesson
