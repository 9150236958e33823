// Runs the steps of a SASL exchange for a Loop, without ever blocking the loop's thread.
#pragma once

#include "net/sockets.h"
#include "sasl/exchange.h"

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace zk::net {

// Steps that may block share this many threads in the process. Those that may wait for a KDC have as many
// threads of their own, so that an unreachable KDC does not keep a server from accepting tickets. A thread
// exists only while it has work.
inline constexpr std::size_t kSaslThreads = 8;
// If this many steps are already waiting for a thread, another one fails with sasl::Errc::Busy.
inline constexpr std::size_t kSaslQueueLimit = 1024;

// Use it on the loop's thread, and destroy it before the loop.
class SaslStepper {
  public:
    // Receives the result of Exchange::step(). It may destroy the stepper or start the next step.
    using Done = std::function<void(Result<std::optional<std::string>>)>;

    // The exchange may be destroyed on another thread. Nobody else may use it while isBusy() is true, or
    // after the stepper was destroyed in that state.
    SaslStepper(Loop& loop, std::shared_ptr<sasl::Exchange> exchange);
    // Cancels the step in progress, whose callback is then never called. It does not wait for the step.
    ~SaslStepper();
    SaslStepper(const SaslStepper&) = delete;
    SaslStepper& operator=(const SaslStepper&) = delete;

    // Processes the token: at once if the exchange cannot block, and otherwise on a background thread. In
    // both cases `done` is called once, from the loop, and never before this function has returned. There is
    // no timeout. Precondition: isBusy() is false.
    void step(std::string token, Done done);
    // Returns true from step() until just before its callback is called.
    bool isBusy() const;
    // Precondition: isBusy() is false.
    const sasl::Exchange& exchange() const;

  private:
    struct Step;
    class Workers;

    Loop& loop_;
    std::shared_ptr<sasl::Exchange> exchange_;
    std::shared_ptr<Step> step_;
};

} // namespace zk::net
