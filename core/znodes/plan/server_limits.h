// Predicts whether the selected rows of a plan exceed a server's limits. These predictions are not a Risk,
// because a client cannot read whether the servers enforce quotas, or whether they accept larger requests.
// The functions may be called on any thread.
#pragma once

#include "plan/plan.h"

namespace zk::plan {

// Returns a message for each hard quota that the plan would exceed at any time.
std::vector<Sentence> quotaWarnings(const Plan& plan);
// Returns messages for the first few values that exceed the default limit for a request.
std::vector<Sentence> oversizedValueWarnings(const Plan& plan);

} // namespace zk::plan
