// A SharedTunnel makes all sessions, monitors and downloads of one connection use the same ssh, so that the
// user logs in once. It is passed to them in TunnelOptions, and runtime/launch runs the ssh.
//
// Every function may be called on any thread.
#pragma once

#include "base/sentence.h"
#include "base/tunnel_options.h"

#include <atomic>
#include <functional>
#include <memory>

namespace zk::ensemble {

// The number of times that one login asks for the same password or passphrase.
inline constexpr int kSshAttempts = 3;

// The functions are called on the tunnel's thread, and must not block.
struct TunnelEvents {
    // `attempt` is 1 when a login first asks this question. It is higher if ssh has rejected the answer.
    // Answering with nothing cancels the login.
    std::function<void(const TunnelQuestion&, int attempt, TunnelOptions::Answer)> ask;
    std::function<void()> opened; // The login has succeeded.
    // The login has failed. If `isFinal` is true, only the user can correct the cause, so the tunnel does not
    // try again until SharedTunnel::retry() is called.
    std::function<void(const Sentence& cause, bool isFinal)> failed;
    // ssh shows a notice that needs no response, such as a request to touch a security key.
    std::function<void(const std::string& text)> notified = {};
    // The last notice or unanswered question is obsolete and must be closed. A later answer is ignored.
    std::function<void()> withdrawn = {};
};

class SharedTunnel {
  public:
    explicit SharedTunnel(TunnelEvents events) : events_(std::move(events)) {}

    const TunnelEvents& events() const { return events_; }
    // Lets a tunnel that has failed for good log in again when it is next used.
    void retry() { ++retries_; }
    int retries() const { return retries_; }

    // The thread that runs ssh. It exists while the tunnel has a user. Only runtime/launch uses this member,
    // under a lock of its own.
    struct Worker;
    std::weak_ptr<Worker> worker;

  private:
    const TunnelEvents events_;
    std::atomic<int> retries_ = 0;
};

// Assign this to TunnelOptions::ask. All copies of those options then share the tunnel.
struct AskSharedTunnel {
    std::shared_ptr<SharedTunnel> tunnel;

    void operator()(const TunnelQuestion& question, TunnelOptions::Answer answer) const {
        tunnel->events().ask(question, 1, std::move(answer));
    }
};

// Returns the tunnel that these options share, or null.
inline std::shared_ptr<SharedTunnel> sharedTunnelOf(const TunnelOptions& options) {
    const auto* const ask = options.ask.target<AskSharedTunnel>();
    return ask != nullptr ? ask->tunnel : nullptr;
}

} // namespace zk::ensemble
