// One simulated run from a seed: an ensemble under a workload and a nemesis, then peace, while checkers hold
// it to every promise.
#pragma once

#include "sim/scenario.h"
#include "sim/world.h"

#include <functional>
#include <string>
#include <vector>

namespace zk::sim {

struct RunOptions {
    std::uint64_t seed = 1;
    Duration trouble = std::chrono::seconds(12); // how long the nemesis is at work
    int clients = 4;
    bool tell = false; // print every event as it happens
    bool hashesTrace = false; // Computes Outcome::traceHash, which slows the run down.
    // For tests that put a bug in: the last word on the World's options, and on the World before it starts.
    std::function<void(WorldOptions&)> shape = {};
    std::function<void(World&)> prepare = {};
    std::optional<Scenario> scenario = {}; // Overrides the scenario of the seed.
};

struct Outcome {
    std::uint64_t seed = 0;
    std::vector<std::string> violations; // empty: all is well. Each begins with the promise that is broken
    std::size_t elections = 0, commits = 0, crashes = 0, partitions = 0, acknowledged = 0;
    std::size_t refused = 0;     // writes, by servers without a quorum
    std::size_t reconfigurations = 0; // The acknowledged reconfig requests.
    std::uint64_t traceHash = 0; // over every event: the same seed gives the same
};

// Three servers, or by the seed five, or three and an observer, or three to five that join and leave, or
// three that serve readers while they have no quorum: then what goes wrong lasts longer. A quarter of the
// seeds have five servers whose membership changes through reconfig requests. In two seeds of thirteen, the
// queues have tiny limits, the bandwidth is limited, and two clients are heavy (see sim/workload.h).
// About half of the seeds run applications on slow disks instead (see sim/scenario.h).
Outcome run(const RunOptions& options);

} // namespace zk::sim
