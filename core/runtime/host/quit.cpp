#include "host/quit.h"

#include <condition_variable>
#include <cstdio>
#include <cstdlib>
#include <mutex>
#include <utility>

namespace zk::host {

struct Quit::Impl {
    std::mutex mutex;
    std::condition_variable changed;
    bool requested = false;
};

Quit::Quit() : impl_(std::make_unique<Impl>()) {}
Quit::~Quit() = default;

void Quit::request() {
    const std::lock_guard lock(impl_->mutex); // The waiter may destroy this as soon as it is released.
    impl_->requested = true;
    impl_->changed.notify_all();
}

void Quit::wait() {
    std::unique_lock lock(impl_->mutex);
    impl_->changed.wait(lock, [this] { return impl_->requested; });
}

bool Quit::wait(std::chrono::milliseconds most) {
    std::unique_lock lock(impl_->mutex);
    return impl_->changed.wait_for(lock, most, [this] { return impl_->requested; });
}

StopDeadline::StopDeadline(Quit& quit, std::chrono::milliseconds limit, std::function<void(const char*)> log)
    : quit_(quit), thread_([this, limit, log = std::move(log)] {
          quit_.wait();
          if (stopped_.wait(limit)) return;

          const char* const message = "The servers did not stop in time. Exiting without waiting for them.";
          if (log) log(message);
          std::fprintf(stderr, "%s\n", message);
          std::_Exit(1);
      }) {}

StopDeadline::~StopDeadline() {
    stopped_.request();
    quit_.request();
    thread_.join();
}

} // namespace zk::host
