// An UndoRecord collects the steps of an Executor. The executor writes it on the client's thread. Other
// threads may read it once the executor has ended and has nothing to verify.
#pragma once

#include "plan/row.h"
#include "plan/step.h"

#include <limits>

namespace zk::plan {

class UndoRecord {
  public:
    // A znode whose previous state would exceed `maxBytes` of memory in total is not changed.
    explicit UndoRecord(std::size_t maxBytes = std::numeric_limits<std::size_t>::max())
        : freeBytes_(maxBytes) {}

    // One step for each znode, in the order of the writes. Those whose results are unknown are included.
    Steps steps;
    // If set, this is called before the first request that changes a znode.
    std::function<void(const Attempt& attempt)> beforeChange;

    // Reserves memory for the attempt's step, and calls `beforeChange`. Fails if not enough memory is left.
    Result<void> prepare(const Attempt& attempt);

  private:
    std::size_t freeBytes_;
};

// Returns what an applied row should do, for the log of an operation. After an interruption, planIntents()
// plans it again. The function may be called on any thread.
Wanted intentOf(const Row& row);

} // namespace zk::plan
