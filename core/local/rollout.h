// Rollout applies a changed configuration to a running ensemble by restarting its servers. If the quorum
// survives the loss of any one server, it restarts them one at a time, the leader last. Otherwise it restarts
// them together, which interrupts service for one election.
//
// Its calls block until the servers respond. The owner must make them from a single thread.
#pragma once

#include "base/quorum.h"
#include "base/time.h"
#include "ensemble/ensemble.h"

#include <condition_variable>
#include <functional>
#include <mutex>
#include <set>

namespace zk::local {

class Rollout {
  public:
    // `rejoinTimeout` is how long a restarted server may take to load its data and catch up.
    explicit Rollout(ensemble::Ensemble& ensemble, Duration rejoinTimeout = std::chrono::seconds(60))
        : ensemble_(ensemble), rejoinTimeout_(rejoinTimeout) {}

    // These may be called on any thread. Call changed() when a server's state changes. Call close() when the
    // ensemble closes, to end any wait.
    void changed();
    void close();
    bool closed();

    std::set<Sid> running() const;
    std::set<Sid> serving() const;
    // Performs the operation and waits for it. Returns an error message, or an empty one on success.
    Sentence act(ensemble::Verb verb, Sid sid);
    // Restarts those of `servers` that are running, and waits until they serve clients. `before` and `after`
    // are the voters of the old and the new configuration.
    Sentence renew(std::set<Sid> servers, const Quorum& before, const Quorum& after, bool together = false);

  private:
    bool canSpareOne(const Quorum& quorum) const;
    Sid next(const std::set<Sid>& left) const;
    Sentence awaitServing(const std::set<Sid>& servers);

    ensemble::Ensemble& ensemble_;
    const Duration rejoinTimeout_;
    std::mutex mutex_;
    std::condition_variable wakeUp_;
    bool closed_ = false;
};

} // namespace zk::local
