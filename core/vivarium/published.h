// Published holds the state that a recipe reports on the session's thread. Other threads read it or wait for
// it, and the user's callbacks receive it on the watcher thread. All functions are thread-safe.
#pragma once

#include "vivarium/client_session.h"

#include <deque>

namespace vivarium::internal {

// If this many changes are waiting for a callback, each new one replaces the last.
inline constexpr std::size_t kMaxUndeliveredChanges = 64;

template <class T>
class Published : public std::enable_shared_from_this<Published<T>> {
  public:
    using OnChange = std::function<void(const T&)>;
    using OnError = std::function<void(const Error&)>;

    // The watcher thread must outlive all calls of publish(), fail(), onChange() and onError().
    explicit Published(Client& client) : watchers_(ClientAccess::sessionOf(client)->watchers()) {}

    void publish(T value) {
        const std::lock_guard lock(mutex_);
        value_ = std::make_shared<const T>(std::move(value));
        changed_.notify_all();
        queueChange();
    }
    // Records that there will be no further values.
    void fail(const Error& error) {
        const std::lock_guard lock(mutex_);
        error_.emplace(error.code(), error.what());
        changed_.notify_all();
        queueError();
    }

    // Returns the latest value, even after a failure. Returns null before the first value.
    std::shared_ptr<const T> latest() const {
        const std::lock_guard lock(mutex_);
        return value_;
    }
    void throwIfFailed() const {
        const std::lock_guard lock(mutex_);
        if (error_) throw Error(error_->first, error_->second);
    }
    // Returns false if `timeout` elapses before a value satisfies the condition. Throws after a failure.
    bool waitUntil(const std::function<bool(const T&)>& condition, Milliseconds timeout) const {
        const auto until = deadlineAfter(timeout);
        for (;;) {
            throwIfFailed();
            const auto seen = latest();
            if (seen && condition(*seen)) return true;
            std::unique_lock lock(mutex_);
            if (!changed_.wait_until(lock, until, [&] { return value_ != seen || error_; })) return false;
        }
    }
    bool waitForFirstValue(Milliseconds timeout) const {
        return waitUntil([](const T&) { return true; }, timeout);
    }

    void onChange(OnChange callback) {
        auto shared = callback ? std::make_shared<const OnChange>(std::move(callback)) : nullptr;
        const std::lock_guard lock(mutex_);
        onChange_.swap(shared);
        if (undelivered_.empty()) queueChange();
    }
    void onError(OnError callback) {
        auto shared = callback ? std::make_shared<const OnError>(std::move(callback)) : nullptr;
        const std::lock_guard lock(mutex_);
        onError_.swap(shared);
        queueError();
    }
    // Removes the callbacks, and waits for one that is running on another thread.
    void stopCallbacks() {
        const std::lock_guard calling(calling_);
        onChange({});
        onError({});
    }

  private:
    // These two are called with `mutex_` held.
    void queueChange() {
        if (!onChange_ || !value_) return;
        if (undelivered_.size() == kMaxUndeliveredChanges) {
            undelivered_.back() = value_;
            return;
        }
        undelivered_.push_back(value_);
        watchers_.post([self = this->shared_from_this()] { self->deliverChange(); });
    }
    void queueError() {
        if (onError_ && error_) watchers_.post([self = this->shared_from_this()] { self->deliverError(); });
    }

    void deliverChange() {
        const std::lock_guard calling(calling_);
        std::unique_lock lock(mutex_);
        const auto callback = onChange_;
        const auto value = std::move(undelivered_.front());
        undelivered_.pop_front();
        lock.unlock();
        if (callback) (*callback)(*value);
    }
    void deliverError() {
        const std::lock_guard calling(calling_);
        std::unique_lock lock(mutex_);
        const auto callback = std::exchange(onError_, nullptr);
        const Error error(error_.value().first, error_.value().second);
        lock.unlock();
        if (callback) (*callback)(error);
    }

    zk::net::LoopThread& watchers_;
    std::recursive_mutex calling_; // Held during a callback, which may itself destroy the recipe.
    mutable std::mutex mutex_;     // Guards the members below.
    mutable std::condition_variable changed_;
    std::shared_ptr<const T> value_;
    std::optional<std::pair<ErrorCode, std::string>> error_;
    std::shared_ptr<const OnChange> onChange_;
    std::shared_ptr<const OnError> onError_;
    std::deque<std::shared_ptr<const T>> undelivered_;
};

} // namespace vivarium::internal
