#include "host/quit.h"

#include <condition_variable>
#include <mutex>

namespace zk::host {

struct Quit::Impl {
    std::mutex mutex;
    std::condition_variable changed;
    bool requested = false;
};

Quit::Quit() : impl_(std::make_unique<Impl>()) {}
Quit::~Quit() = default;

void Quit::request() {
    {
        const std::lock_guard lock(impl_->mutex);
        impl_->requested = true;
    }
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

} // namespace zk::host
