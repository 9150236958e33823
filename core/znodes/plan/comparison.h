// A comparison is the plan of a write (producers.h) in which no row is selected initially. Its rows are the
// differences between the source and the destination, and it changes only those that the user selects.
//
// The functions may be called on any thread.
#pragma once

#include "base/verdict.h"
#include "plan/plan.h"

namespace zk::plan {

// Turns the plan of a write into a comparison, and evaluates it.
void makeComparison(Plan& plan);

// Returns whether the two ends of a comparison differ, and what it has not examined.
Verdict verdictOf(const Plan& comparison);

} // namespace zk::plan
