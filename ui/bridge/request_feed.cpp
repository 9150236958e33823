#include "ui/bridge/request_feed.h"

#include "base/error_message.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/live_ensemble.h"
#include "ui/bridge/text.h"

#include <mutex>
#include <utility>

namespace viv {

using zk::ensemble::TracedRequest;

static constexpr int kRequestBatchIntervalMs = 100;

// The lab's threads fill it, and the GUI thread empties it.
struct RequestFeed::Batch {
    std::mutex mutex;
    std::vector<TracedRequest> requests;
    std::uint64_t skipped = 0;
    bool isLast = false;
};

RequestFeed::RequestFeed(LiveEnsemble& ensemble, zk::SessionId session, QObject* parent)
    : QObject(parent), batch_(std::make_shared<Batch>()) {
    const auto collect = [batch = batch_](const TracedRequest& request, std::uint64_t skipped) {
        const std::lock_guard lock(batch->mutex);
        batch->skipped += skipped;
        if (request.isEnd())
            batch->isLast = true;
        else if (batch->requests.size() < kLargestBatch)
            batch->requests.push_back(request);
        else
            ++batch->skipped;
    };
    const auto onStart = [this](const zk::Sentence& problem) { Q_EMIT started(zk::toResult(problem)); };
    subscription_ = ensemble.faultInjector()->trace(session, collect, guarded(this, onStart));
    connect(&ensemble, &LiveEnsemble::aboutToRelease, this, [this] { subscription_.reset(); });
    connect(&timer_, &QTimer::timeout, this, &RequestFeed::deliver);
    timer_.start(kRequestBatchIntervalMs);
}

void RequestFeed::deliver() {
    std::vector<TracedRequest> requests;
    std::uint64_t skipped = 0;
    bool isLast = false;
    {
        const std::lock_guard lock(batch_->mutex);
        requests.swap(batch_->requests);
        skipped = std::exchange(batch_->skipped, 0);
        isLast = std::exchange(batch_->isLast, false);
    }
    if (!requests.empty() || skipped > 0) Q_EMIT received(requests, skipped);
    if (isLast) Q_EMIT ended();
}

} // namespace viv
