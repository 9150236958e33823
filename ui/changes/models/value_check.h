// Checks the syntax of the values that a review is about to write. GUI thread only.
#pragma once

#include "plan/producers.h"
#include "ui/bridge/session.h"

namespace viv {

// Returns the check for plan::PlanningOptions. It decodes the values as the session's editor does, and may be
// called on any thread.
zk::plan::ValueCheck valueCheckFor(Session& session);

} // namespace viv
