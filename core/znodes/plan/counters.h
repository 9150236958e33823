// A znode's sequence counter (subtrees/sequence_counter.h) is part of its data: if a copy has a lower counter
// than its source, an application receives numbers that it has used before. Advancing a counter costs writes
// and triggers watches, so CounterRule::Affordable limits it:
//
// - Every counter is advanced beyond the sequential children that the plan writes.
// - A znode that the plan creates also gets its source's counter, as far as kAffordableCounterSteps allows.
//
// The plan warns about each counter that stays behind. The functions may be called on any thread.
#pragma once

#include "plan/plan.h"

namespace zk::plan {

// The total number of steps that a plan takes by default to give new znodes their sources' counters.
inline constexpr std::int64_t kAffordableCounterSteps = 1000;

// Adds the advances and their warnings to the summary. It is a step of evaluate().
void planCounters(Plan& plan);

// Returns a warning if the plan deletes znodes whose counters an undo cannot restore, or an empty message.
// It is a step of evaluate(), which stores it in the summary.
Sentence lostCountersWarning(const Plan& plan);

} // namespace zk::plan
