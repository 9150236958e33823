// Implements the interface of runtime/ensemble with simulated servers, disks and network, on its own thread.
// Virtual time advances only through Timeline or a client request.
#pragma once

#include "ensemble/ensemble.h"

namespace zk::sim {

// Implements Stage::openSimulation(). The servers are not started. Fails with Errc::Malformed if the options
// are invalid.
Result<ensemble::Stage::Opened> openSimulation(const ensemble::SimulationOptions& options);

} // namespace zk::sim
