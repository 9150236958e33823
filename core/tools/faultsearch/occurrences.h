// A fault is injected at the Nth of several similar requests. If their number or order varies, as it does in
// a loop that polls, the Nth is not always the same request. The function may be called on any thread.
#pragma once

#include "faultsearch/plan.h"

namespace zk::faultsearch {

// Returns true if the similar requests differ between the two runs without faults, or between those and the
// part of `faulted` that ends with the fault.
bool mayHaveHitAnotherOccurrence(const Injection& injection, const Selection& selection, const History& first,
                                 const History& second, const History& faulted);

} // namespace zk::faultsearch
