// The steps that delete all data of a running lab, without ending the process that hosts it. They use only
// the Ensemble interface, so they also work for a lab in another process or in memory.
#pragma once

#include "ensemble/ensemble.h"

namespace zk::ensemble {

// Starts one step, and may be called on any thread. `done` is called as for Ensemble::act().
using ResetStep = std::function<void(Ensemble& lab, std::function<void(Sentence problem)> done)>;

// Returns the steps that clear all faults, and then stop, wipe and start all servers. Start each step when
// the previous one has succeeded.
const std::vector<ResetStep>& resetSteps();

} // namespace zk::ensemble
