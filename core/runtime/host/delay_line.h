// DelayLine delays messages for a lab's injected faults, and keeps their order. Use it on the loop's thread.
// Its owner limits its size.
#pragma once

#include "base/rng.h"
#include "net/sockets.h"

#include <deque>

namespace zk::host {

class DelayLine {
  public:
    // `deliver` is called from a timer, never from a function of this class. It must not destroy the line.
    DelayLine(net::Loop& loop, std::function<void(const std::string& message)> deliver);

    // Delays each message by `latency` plus a random time of up to `jitter`. If `held` is true, no message is
    // delivered. The settings also apply to the messages that are already waiting.
    void setDelay(Duration latency, Duration jitter = {}, bool held = false);
    void push(std::string message);

    // Returns true if a new message has to pass through the line. Otherwise the owner may deliver it
    // directly.
    bool isActive() const { return delays_ || !waiting_.empty(); }
    // Returns the total size of the waiting messages.
    std::size_t bytes() const { return bytes_; }

  private:
    struct Message {
        std::string bytes;
        Instant pushed;
        double jitterShare = 0; // This fraction of the jitter, from 0 to 1, is added to the latency.
    };
    Instant nextDue() const;
    void schedule();
    void deliverDue();

    const std::function<void(const std::string&)> deliver_;
    Duration latency_{}, jitter_{};
    bool held_ = false, delays_ = false;
    std::deque<Message> waiting_;
    std::size_t bytes_ = 0;
    Rng rng_;
    net::Timer timer_;
};

} // namespace zk::host
