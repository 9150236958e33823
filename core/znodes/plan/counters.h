// A znode's sequence counter (subtrees/sequence_counter.h) is part of its data: if a copy has a lower counter
// than its source, an application receives numbers that it has used before. A plan therefore advances every
// such counter. If it cannot, it lists the counter in Summary::lowCounters, and its Executor fails.
//
// The functions may be called on any thread.
#pragma once

#include "plan/plan.h"

namespace zk::plan {

// Adds the advances, the counters that stay lower, and their warnings to the summary. It is a step of
// evaluate().
void planCounters(Plan& plan);

// Returns the error of a counter that the plan cannot advance.
Error lowCounterError(CounterObstacle obstacle);

// Returns a warning if the plan deletes znodes whose counters an undo cannot restore, or an empty message.
// It is a step of evaluate(), which stores it in the summary.
Sentence lostCountersWarning(const Plan& plan);

} // namespace zk::plan
