// Arranges the steps of an election in fixed stages, so that a replay does not depend on which thread ran
// first. It merges and reorders what the servers reported, and adds nothing. The function keeps no state.
#pragma once

#include "recording/replay.h"

namespace zk::recording {

// The steps that inStages() receives must be at least this far apart, because it inserts others between them.
inline constexpr Duration kStepGap{3};

// Returns the election with each period of voting as three stages: the servers become LOOKING, they vote for
// themselves, and they change their votes. Each change leads from the vote of the previous step to the
// server's last vote. A truncation becomes a step of its own, before the servers serve.
Replay inStages(Replay election);

} // namespace zk::recording
