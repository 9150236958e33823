// Forkable is an ensemble that can return to a history that a rewind has discarded. Only simulated ensembles
// implement it, in addition to Timeline. Every call may be made from any thread and returns immediately. The
// work is done in order with the other calls on the ensemble.
#pragma once

#include "base/time.h"

#include <functional>

namespace zk::ensemble {

class Forkable {
  public:
    // Puts the ensemble back into a saved state. The events that led to it are not reported again, and open
    // client sessions expire. It may be called repeatedly, but only while the ensemble exists.
    using Restore = std::function<void()>;

    virtual ~Forkable() = default;
    // Saves the history up to and including `moment`, which must not be in the future.
    virtual Restore saveHistory(Instant moment) = 0;
};

} // namespace zk::ensemble
