// SpaceScan measures a subtree: the largest subtrees, values and child lists. It reads stats and child lists,
// but no values, and its memory does not grow with the number of znodes that it has finished.
//
// Use it on the client's thread only.
#pragma once

#include "acts/failure.h"
#include "acts/walk.h"

namespace zk::acts {

// The size of a znode and its descendants.
struct SubtreeSize {
    std::string path;
    std::int64_t znodes = 0;     // The znode itself is included.
    std::int64_t valueBytes = 0; // The total size of the values.
    std::int64_t ephemerals = 0;
};

// Measures `root` and its descendants. The result has `root` and each of its descendants down to `depth`
// levels, parents first and siblings sorted by name. Fails with NoNode if `root` does not exist.
struct Usage {
    std::vector<SubtreeSize> subtrees;
    std::int64_t unreadable = 0; // The znodes whose children could not be listed. The totals omit those.
};
void measureUsage(client::Client& client, const std::string& root, std::size_t depth, Stopped stopped,
                  client::Callback<Usage> done);

} // namespace zk::acts
