// Decides what a fault search has shown, and what it has left untested. The functions may be called on any
// thread.
#pragma once

#include "base/verdict.h"
#include "faultsearch/search.h"

namespace zk::faultsearch {

// Returns the number of selected requests that exceeded kRecordedRequestLimit, and therefore got no faults.
std::size_t unrecordedRequests(const Report& report);

// The outcome is Found if a run has failed. Each omission is a reason why the search has tested less than it
// planned. Two kinds do not prevent a complete result: the faults beyond Search::maxRuns, and a fault that
// was not reached although a similar one was, which is normal for a command that polls. The texts are
// English.
zk::Verdict coverageOf(const Report& report);

} // namespace zk::faultsearch
