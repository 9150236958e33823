// Helpers that visit many znodes with a limited number of requests in flight. They rely on the requests of
// one session being executed and answered in order.
//
// Use them on the client's thread only. No callback runs after the client has been destroyed.
#pragma once

#include "client/client.h"

namespace zk::acts {

// Limits the requests in flight. If a response arrives within the call that sent the request, the running
// loop continues instead of recursing.
class Window {
  public:
    explicit Window(std::size_t most) : most_(most) {}

    // Calls `ask` until the window is full. `ask` sends one request, or returns false if there is none to
    // send. Returns true if no request is in flight.
    template <class Ask>
    bool fill(const Ask& ask) {
        if (std::exchange(filling_, true)) return false;
        while (inFlight_ < most_) {
            ++inFlight_;
            if (ask()) continue;
            --inFlight_;
            break;
        }
        filling_ = false;
        return inFlight_ == 0;
    }
    // Call this first when a response arrives.
    void answered() { --inFlight_; }

  private:
    const std::size_t most_;
    std::size_t inFlight_ = 0;
    bool filling_ = false;
};

// Called before each request. Returning true cancels the rest. If it is null, the work cannot be cancelled.
using Stopped = std::function<bool()>;
inline bool isStopped(const Stopped& stopped) {
    return stopped && stopped();
}
// Returns an operation_canceled error whose message includes the progress so far.
Error stoppedError(const Sentence& howFar);

// The options and callbacks of a traversal, which descends from some roots level by level.
struct Walk {
    std::size_t window; // The maximum number of requests in flight. Must be positive.
    // Descends into the most recently listed znode first, which keeps fewer names in memory.
    bool deepFirst = false;
    Stopped stopped;
    // Called just before the znode's children are requested.
    std::function<void(const std::string& path)> reached = {};
    // Called with the response. The walk descends into the names that the callback leaves in it.
    std::function<void(const std::string& path, Result<client::Children>& children)> listed;
    // Called once, after the last response. `whole` is true if every znode was listed.
    std::function<void(bool whole)> over;
    // A listing is retried this many times after a lost connection before `listed` receives the error.
    int retries = 0;
};
void walk(client::Client& client, const std::vector<std::string>& roots, Walk told);

// The number of requests that a recursive command keeps in flight.
inline constexpr std::size_t kWindow = 500;

// Lists `path` and its descendants, each parent before its sorted children. Znodes that disappear during the
// walk are omitted. Fails with NoNode if `path` does not exist.
void listBranch(client::Client& client, const std::string& path, const Stopped& stopped,
                client::Callback<std::vector<std::string>> done);

// forEach() runs an action on each path in order, and stops at the first error. Its result is false if it was
// cancelled. `window` must be positive.
using ActOnPath = std::function<void(const std::string& path, client::Callback<void> done)>;
void forEach(std::vector<std::string> paths, std::size_t window, Stopped stopped, ActOnPath act,
             client::Callback<bool> done);

} // namespace zk::acts
