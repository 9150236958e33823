// Pending lets a caller's thread wait for a result that another thread delivers. Copies share the result.
#pragma once

#include "client/client.h"

#include <algorithm>
#include <condition_variable>
#include <mutex>

namespace vivarium::internal {

using Milliseconds = std::chrono::milliseconds;
using zk::client::Callback;

// Stands for "no timeout". Longer timeouts are reduced to it, because they would overflow the clock.
inline constexpr Milliseconds kNoTimeout = std::chrono::hours(24 * 365 * 50);

inline std::chrono::steady_clock::time_point deadlineAfter(Milliseconds timeout) {
    return std::chrono::steady_clock::now() + std::clamp(timeout, Milliseconds(0), kNoTimeout);
}

template <class T>
class Pending {
  public:
    // Delivers the result. Only the first call has an effect.
    void set(zk::Result<T> result) const {
        const std::lock_guard lock(state_->mutex);
        if (!state_->result) state_->result.emplace(std::move(result));
        state_->isSet.notify_all();
    }
    Callback<T> callback() const {
        return [copy = *this](zk::Result<T> result) { copy.set(std::move(result)); };
    }
    // Returns false if no result arrives within `timeout`.
    bool wait(Milliseconds timeout) const {
        std::unique_lock lock(state_->mutex);
        return state_->isSet.wait_until(lock, deadlineAfter(timeout),
                                        [this] { return state_->result.has_value(); });
    }
    // Moves the result out. Call it once, after wait() has returned true.
    zk::Result<T> releaseResult() const { return std::move(state_->result.value()); }

  private:
    struct State {
        std::mutex mutex;
        std::condition_variable isSet;
        std::optional<zk::Result<T>> result;
    };
    std::shared_ptr<State> state_ = std::make_shared<State>();
};

} // namespace vivarium::internal
