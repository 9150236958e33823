// The state of an Ensemble, which ensemble.cpp and faults.cpp share. All functions are thread-safe.
#pragma once

#include <vivarium/ensemble.h>

#include "ensemble/ensemble.h"

#include <condition_variable>
#include <mutex>

namespace vivarium {

struct Ensemble::Impl : zk::ensemble::Observer {
    explicit Impl(const EnsembleOptions& options);

    void open(const EnsembleOptions& options);
    void waitUntilServing(std::chrono::milliseconds timeout);

    // These two are called on the servers' threads.
    void event(const zk::trace::Event&) override {}
    void changed() override;

    // The subscriptions of the running traces. A RequestTrace can outlive the lab, but its subscription
    // cannot.
    struct Traces {
        std::mutex mutex;
        std::set<zk::ensemble::Subscription> subscriptions;
    };

    std::mutex mutex; // Guards `changes`.
    std::condition_variable haveChanged;
    std::uint64_t changes = 0;
    std::shared_ptr<zk::ensemble::Ensemble> lab;
    zk::ensemble::Subscription watching;
    const std::shared_ptr<Traces> traces = std::make_shared<Traces>();
};

} // namespace vivarium
