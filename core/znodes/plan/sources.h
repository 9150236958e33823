// Detects changes to the source of a copy, move or import since it was read, so that outdated values are not
// written. The functions may be called on any thread.
#pragma once

#include "plan/plan.h"

namespace zk::plan {

// A znode of a source as it was read. Its value and its ACL are in the Wanted with the same sourceIndex.
struct SourceState {
    std::string path;
    writes::Revision revision;
    std::int32_t counter = 0; // The number of the next sequential child.
};
using SourceStates = std::vector<SourceState>; // They are in tree order.

// Returns the states of the znodes, in the same order.
SourceStates statesOf(const acts::Images& source);

// Returns the source's paths that were added, removed, or given another value or ACL, in tree order. It omits
// those whose rows the user has deselected, or has not selected in a comparison. `read` describes the source
// of `shown`, and `now` is in tree order.
std::vector<std::string> changedSources(const Plan& shown, const SourceStates& read, const acts::Images& now);

} // namespace zk::plan
