// The messages that the console and the shell show for the rows of a plan. Those for a row start in lower
// case, because they follow its path. They are empty for the enumerator None. Call them on any thread.
#pragma once

#include "plan/plan.h"

namespace zk::plan {

// Explains why a row is skipped, needs attention, or widens access.
Sentence describe(Skip skip);
Sentence describe(Caution caution);
Sentence describe(Widening widening);

// Returns the reasons above for which a row needs attention or cannot be written.
std::vector<Sentence> warningsOf(const Row& row);

// Returns the error that a row with this risk is expected to fail with, or may fail with.
Error expectedError(Risk risk);

// Returns the warning for a stopped operation that has left this many znodes with a temporary ACL.
Sentence unfinishedWarning(std::size_t count);

} // namespace zk::plan
