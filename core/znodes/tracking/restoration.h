// Turns the recorded versions of a tracked subtree into a write, which plan::planWrite() plans like any
// other. Use the functions on the timeline's thread.
#pragma once

#include "plan/producers.h"
#include "tracking/operations.h"

namespace zk::tracking {

struct Restoration {
    plan::WriteRequest write;
    // These znodes are left as they are, because the version to restore is not recorded.
    std::vector<std::string> unknown = {};
    std::size_t ephemerals = 0; // The number of znodes that are left as they are because they are ephemeral.
    bool recreates = false;     // True if a znode that no longer exists is restored.
    bool mayLackShortLived = false; // True if znodes that existed only briefly may have been dropped.
};

// Returns what gives a znode the version that it had before this change. A created znode is deleted with its
// descendants. A deleted one returns with the descendants that were deleted with it, and with any missing
// ancestors. A znode that has changed again since gets plan::Caution::Changed.
Restoration restorationOf(const Timeline& timeline, const TrackedChange& change);

// Returns what reverts all changes at or after this time, which is in milliseconds since 1970.
Restoration restorationBefore(const Timeline& timeline, std::int64_t atMs);

} // namespace zk::tracking
