// Observers holds the subscribers of an ensemble. Every Ensemble owns one and passes its events to it.
#pragma once

#include "ensemble/ensemble.h"

#include <atomic>
#include <mutex>

namespace zk::ensemble {

// May be used from any thread. Only one observer is called at a time. A subscription may outlive this object.
class Observers {
  public:
    Observers() = default;
    Observers(const Observers&) = delete;
    Observers& operator=(const Observers&) = delete;

    // See the functions of the same names in Ensemble.
    Subscription subscribe(Observer& observer) { return add(observer, false); }
    Subscription listenToTransactions(Observer& observer) { return add(observer, true); }

    // These notify the matching subscribers.
    void event(const trace::Event& event);
    void changed();
    // Returns true if any observer is subscribed to transaction events.
    bool wantTransactions() const { return state_->wantTransactions; }
    // Calls `changed` whenever wantTransactions() changes, until the subscription ends. The callback must not
    // block or call other functions of this object.
    [[nodiscard]] Subscription onWantTransactions(std::function<void()> changed);

  private:
    struct Entry {
        Observer* observer;
        bool ofTransactions; // If true, the observer gets only transaction events, and otherwise all others.
        bool operator==(const Entry&) const = default;
    };
    struct State {
        std::mutex mutex; // Held while an observer or a callback in `followers` is called.
        std::vector<Entry> entries;
        std::vector<std::shared_ptr<std::function<void()>>> followers; // See onWantTransactions().
        std::atomic<bool> wantTransactions = false;
    };
    Subscription add(Observer& observer, bool ofTransactions);

    const std::shared_ptr<State> state_ = std::make_shared<State>();
};

} // namespace zk::ensemble
