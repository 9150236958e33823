// measureUsage() adds up the znodes and values of a subtree, as `du` does for files. It runs a SpaceScan
// (space_scan.h) without a rate limit.
//
// Use it on the client's thread only.
#pragma once

#include "acts/failure.h"
#include "subtrees/walk.h"

namespace zk::queries {

// The size of a znode and its descendants.
struct SubtreeSize {
    std::string path;
    std::int64_t znodes = 0;     // The count includes the znode itself.
    std::int64_t valueBytes = 0; // The total size of the values.
    std::int64_t ephemerals = 0;
};

struct Usage {
    std::vector<SubtreeSize> subtrees;
    std::int64_t unreadable = 0; // The znodes whose children could not be listed. See SpaceScan.
};

// Measures `root` and its descendants. The result has `root` and each of its descendants down to `depth`
// levels, parents first and siblings sorted by name. Fails with NoNode if `root` does not exist, with NoAuth
// if it may not be listed, and with stoppedError() if it is cancelled.
void measureUsage(client::Client& client, const std::string& root, std::size_t depth,
                  scheduling::Stopped stopped, client::Callback<Usage> done);

} // namespace zk::queries
