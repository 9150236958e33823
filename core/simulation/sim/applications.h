// The simulated applications. Each uses ZooKeeper in one typical way, and they all share the subtree /app.
#pragma once

#include "sim/application.h"
#include "sim/scenario.h"

namespace zk::sim {

// Starts the applications, after running the world until their znodes exist. The result must stay alive while
// the world runs.
std::vector<std::unique_ptr<Application>>
startApplications(World& world, RunHistory& history, const std::vector<ApplicationGroup>& groups, Rng rng);

} // namespace zk::sim
