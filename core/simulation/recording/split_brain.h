// Shortens the replays of a split brain to its story: a write stalls on one side of a partition, the other
// side elects a leader and writes, and the stalled write is discarded when the links are restored. A class
// has seen the details of elections and writes before. Steps are only omitted. The functions keep no state.
#pragma once

#include "recording/replay.h"

#include <vector>

namespace zk::recording {

// Returns true if this is the replay of a write that was sent just after a partition, and has stalled.
bool beginsSplitBrain(const Replay& write);

// Omits the details from the first two writes and the elections of each such partition, and from the recovery
// after it. An election without any step left is removed. All three lists must be in chronological order.
void abridgeSplitBrains(std::vector<Replay>& elections, std::vector<Replay>& writes,
                        const std::vector<Link>& links);

} // namespace zk::recording
