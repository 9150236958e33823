// VirtualClock replaces the monotonic clock of the thread that creates it. Qt's timers then expire only when
// the test advances the clock, so a run does not depend on the machine's speed and never has to sleep.
#pragma once

#include <chrono>

namespace viv::test {

class VirtualClock {
  public:
    // Moves the clock to the next full hour, because Qt rounds coarse timers relative to the absolute time.
    VirtualClock();
    void advance(std::chrono::milliseconds duration);
    // Returns the virtual time since the construction.
    std::chrono::milliseconds elapsed() const { return elapsed_; }

  private:
    std::chrono::milliseconds elapsed_{0};
};

} // namespace viv::test
