// RequestFeed traces the requests of one session of a lab, and delivers them to the GUI thread in batches.
// The trace ends when the feed is destroyed or the lab is closed. GUI thread only.
#pragma once

#include "ui/bridge/result_signal.h"

#include <QObject>
#include <QTimer>

#include "ensemble/fault_injector.h"

namespace viv {

class LiveEnsemble;

class RequestFeed : public QObject {
    Q_OBJECT

  public:
    // A batch holds at most this many requests. Any more that arrive before its delivery count as skipped.
    static constexpr std::size_t kLargestBatch = 5'000;

    // Precondition: `ensemble` has a fault injector.
    RequestFeed(LiveEnsemble& ensemble, zk::SessionId session, QObject* parent = nullptr);

  Q_SIGNALS:
    // Emitted once the servers are tracing, or with an error if they cannot.
    void started(const zk::Result<void>& result);
    // `skipped` is the number of requests that were left out since the previous batch.
    void received(const std::vector<zk::ensemble::TracedRequest>& requests, std::uint64_t skipped);
    // Emitted after the last batch, when the session has ended and all its requests have been reported.
    void ended();

  private:
    struct Batch;
    void deliver();

    const std::shared_ptr<Batch> batch_;
    zk::ensemble::Subscription subscription_;
    QTimer timer_;
};

} // namespace viv
