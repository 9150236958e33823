// Passes one result from a background thread to a Loop that the thread may outlive.
#pragma once

#include "net/sockets.h"

#include <functional>
#include <memory>
#include <mutex>
#include <utility>

namespace zk::net {

// Create it with std::make_shared, and share it with the background thread. The loop may be destroyed as soon
// as the callback has been called or cancel() has returned.
template <class Value>
class PendingResult : public std::enable_shared_from_this<PendingResult<Value>> {
  public:
    PendingResult(Loop& loop, std::function<void(Value)> callback)
        : callback_(std::move(callback)), loop_(&loop) {}

    // Calls the callback in a later turn of the loop, unless cancel() is called before that turn. Call it at
    // most once, from any thread.
    void deliver(Value value) {
        const std::lock_guard lock(mutex_);
        if (loop_ == nullptr) return;
        loop_->post([self = this->shared_from_this(), value = std::move(value)] {
            self->releaseLoop();
            if (const auto callback = std::exchange(self->callback_, nullptr)) callback(value);
        });
    }
    // Destroys the callback without calling it. Call it on the loop's thread.
    void cancel() {
        callback_ = nullptr;
        releaseLoop();
    }
    // Returns true until the callback is about to be called or is cancelled. Call it on the loop's thread.
    bool isPending() const { return callback_ != nullptr; }

  private:
    // Waits until the background thread has left Loop::post(), and prevents it from using the loop again.
    void releaseLoop() {
        const std::lock_guard lock(mutex_);
        loop_ = nullptr;
    }

    std::function<void(Value)> callback_; // Used only on the loop's thread.
    std::mutex mutex_;
    Loop* loop_; // Guarded by the mutex. Null after releaseLoop().
};

} // namespace zk::net
