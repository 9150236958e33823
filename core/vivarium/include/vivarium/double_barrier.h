// Lets a fixed number of participants start a computation together and finish it together.
// <vivarium/recipes.h> has the rules for threads, timeouts and destruction.
#pragma once

#include <vivarium/client.h>

namespace vivarium {

// A DoubleBarrier is one participant, which can enter and leave repeatedly. Every participant that enters
// must also leave: if none does, the barrier stays open.
class DoubleBarrier {
  public:
    // Does not enter the barrier. Throws BadArguments if `participants` is less than 1.
    DoubleBarrier(Client& client, const std::string& path, int participants);
    // Withdraws this participant without waiting for the others.
    ~DoubleBarrier();
    DoubleBarrier(const DoubleBarrier&) = delete;
    DoubleBarrier& operator=(const DoubleBarrier&) = delete;

    // Waits until all participants have entered. Throws BadArguments if this one has already entered.
    void enter();
    // Waits until all participants have left or lost their sessions. Throws BadArguments if this one has not
    // entered.
    void leave();
    // These two withdraw the participant and return false if `timeout` elapses first. Here, the timeout
    // includes the wait for the server.
    bool tryEnter(std::chrono::milliseconds timeout);
    bool tryLeave(std::chrono::milliseconds timeout);

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

} // namespace vivarium
