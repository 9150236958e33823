#include "host/delay_line.h"

#include "net/clock.h"

namespace zk::host {

DelayLine::DelayLine(net::Loop& loop, std::function<void(const std::string&)> deliver)
    : deliver_(std::move(deliver)), rng_(static_cast<std::uint64_t>(net::now().time_since_epoch().count())),
      timer_(loop) {}

void DelayLine::setDelay(Duration latency, Duration jitter, bool held) {
    latency_ = latency;
    jitter_ = jitter;
    held_ = held;
    delays_ = held || latency + jitter > Duration::zero();
    if (!waiting_.empty()) schedule();
}

void DelayLine::push(std::string message) {
    constexpr std::uint64_t kSteps = 1'000'000;
    bytes_ += message.size();
    waiting_.push_back(
        {std::move(message), net::now(), static_cast<double>(rng_.below(kSteps + 1)) / kSteps});
    if (waiting_.size() == 1) schedule();
}

Instant DelayLine::nextDue() const {
    if (held_ || waiting_.empty()) return kNever;
    const Message& first = waiting_.front();
    return first.pushed + latency_ + std::chrono::duration_cast<Duration>(jitter_ * first.jitterShare);
}

void DelayLine::schedule() {
    if (const Instant due = nextDue(); due != kNever)
        timer_.at(due, [this] { deliverDue(); });
    else
        timer_.cancel();
}

void DelayLine::deliverDue() {
    for (const Instant now = net::now(); nextDue() <= now;) {
        const std::string message = std::move(waiting_.front().bytes);
        waiting_.pop_front();
        bytes_ -= message.size();
        deliver_(message);
    }
    schedule();
}

} // namespace zk::host
