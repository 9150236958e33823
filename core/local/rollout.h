// Rollout: brings a changed configuration to the servers of an ensemble that run, by starting them anew: one
// after another, the leader last, as long as the others can do without one; otherwise together, which takes
// as long as an election.
//
// Its calls wait for the servers, and come on one thread of their owner's.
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
    explicit Rollout(ensemble::Ensemble& ensemble) : ensemble_(ensemble) {}

    // Any thread: something of the servers has changed; the ensemble closes, so nobody is waited for any
    // more.
    void changed();
    void close();
    bool closed();

    std::set<Sid> running() const;
    std::set<Sid> serving() const;
    // Carries it out, and waits for the outcome: an empty string, or what is wrong.
    Sentence act(ensemble::Verb verb, Sid sid);
    // Starts those of `servers` that run anew, and waits until they serve. `before` and `after`: who votes.
    Sentence renew(std::set<Sid> servers, const Quorum& before, const Quorum& after, bool together = false);

  private:
    bool canSpareOne(const Quorum& quorum) const;
    Sid next(const std::set<Sid>& left) const;
    Sentence awaitServing(const std::set<Sid>& servers);

    ensemble::Ensemble& ensemble_;
    std::mutex mutex_;
    std::condition_variable told_;
    bool closed_ = false;
};

} // namespace zk::local
