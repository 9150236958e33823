// A Survey looks for znodes that are approaching a limit: large values, long child lists and high sequence
// numbers. It reads a bounded number of stats and child lists, and never reads a value or writes.
//
// Use it on the client's thread only.
#pragma once

#include "client/client.h"

namespace zk::health {

// The measurements of one znode.
struct ZnodeSize {
    std::string path; // Relative to the chroot.
    std::int64_t valueBytes = 0, children = 0;
    std::int64_t listBytes = 0; // The size of the response that lists the children. It may be an estimate.
    std::int64_t sequence = 0;  // The number that the next sequential child would get.
};

class Survey {
  public:
    // `chroot` is "" or the root of the subtree to survey. The client itself must have no chroot.
    explicit Survey(std::string chroot);
    // Adds znodes that later runs measure even if they are outside the bounded search.
    void include(const std::vector<std::string>& paths);
    // Measures the largest known znodes again, and occasionally searches for new ones. Calls `done` once,
    // unless the client or the survey is destroyed first. Znodes that cannot be read are omitted.
    void run(client::Client& client, Instant now, std::function<void(std::vector<ZnodeSize>)> done);
};

} // namespace zk::health
