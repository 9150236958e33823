// Words the state of the quorum. This is the only place that may state that an ensemble tolerates a failure.
//
// An operator who reads that statement stops a server, so it needs proof. A count of the serving voters is
// not enough, because those that remain must also be able to elect a leader and to commit writes.
#pragma once

#include "health/tracker_situation.h"

namespace zk::health::rules {

// Returns the situation's quorum with its tolerance and its summary. `findings` are the current ones.
Quorum describeQuorum(const Situation& situation, const std::vector<Finding>& findings);

} // namespace zk::health::rules
