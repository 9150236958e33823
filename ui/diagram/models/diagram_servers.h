// The parts of the servers' picture that the overview shares with drawServers(). Use these functions on the
// GUI thread only.
#pragma once

#include "ui/diagram/models/diagram.h"
#include "ui/diagram/models/ring.h"

#include <utility>

namespace viv {

// Draws a server with its state, its timer and its vote.
void drawOneServer(Canvas& canvas, const DiagramInput& input, const ElectionScene& scene, ServerKey key,
                   const Ring& ring);
// Returns the status of the client of a replayed write, and its colour.
std::pair<QString, Hue> writingClientStatus(const Recording::Write& write, ReplayStep::Kind kind);

} // namespace viv
