// BackgroundRead lets a loop's thread read files without depending on their volume. The read runs on another
// thread. A healthy volume responds at once, so the result is current. If a volume hangs, only the first call
// waits, for kTimeout, and the caller continues with what it had. Use each object on one thread.
#pragma once

#include <chrono>
#include <functional>
#include <future>
#include <optional>
#include <system_error>

namespace zk::net {

template <class Value>
class BackgroundRead {
  public:
    static constexpr std::chrono::milliseconds kTimeout{500};

    // Starts `read` and returns its result, or nothing if it takes too long. If an earlier read took too
    // long, the function starts none, and returns that read's result once it is available. The destructor
    // waits for a read in progress.
    std::optional<Value> poll(std::function<Value()> read) {
        const bool starts = !pending_.valid();
        try {
            if (starts) pending_ = std::async(std::launch::async, std::move(read));
        } catch (const std::system_error&) { // No thread is available.
            return std::nullopt;
        }

        const auto timeout = starts ? kTimeout : std::chrono::milliseconds::zero();
        if (pending_.wait_for(timeout) != std::future_status::ready) return std::nullopt;
        return pending_.get();
    }

  private:
    std::future<Value> pending_;
};

} // namespace zk::net
