#include "ui/requests/models/request_feed.h"

#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"

namespace viv {

RequestFeed::RequestFeed(QObject* parent) : QObject(parent) {
    timer_.setInterval(std::chrono::milliseconds(250));
    connect(&timer_, &QTimer::timeout, this, &RequestFeed::read);
}

void RequestFeed::setLab(LabFaults* lab) {
    if (lab_) lab_->disconnect(this);
    lab_ = lab;
    if (lab != nullptr) connect(lab, &LabFaults::changed, this, &RequestFeed::followEnsemble);
    followEnsemble();
}

void RequestFeed::followEnsemble() {
    LiveEnsemble* const current = lab_ ? lab_->ensemble() : nullptr;
    if (current != nullptr && current == ensemble_) return;

    ensemble_ = current;
    cursor_ = {};
    ++generation_;
    isReading_ = false;
    problem_.clear();
    Q_EMIT restarted();
    read();
}

void RequestFeed::setActive(bool active) {
    if (!active) return timer_.stop();
    timer_.start();

    // The marks of new console sessions may be queued. They must reach the lab before it numbers its clients.
    QMetaObject::invokeMethod(this, &RequestFeed::read, Qt::QueuedConnection);
}

void RequestFeed::read() {
    if (!timer_.isActive() || isReading_ || !lab_ || !lab_->isAvailable()) return;
    isReading_ = true;

    const auto finish = [this,
                         generation = generation_](const zk::Result<zk::ensemble::LabRequests>& result) {
        if (generation != generation_) return;
        isReading_ = false;
        if (!timer_.isActive()) return; // The cursor stays, so the next read repeats these records.

        problem_ = result ? QString() : fromCore(result.error().sentence());
        if (!result) return Q_EMIT failed();
        cursor_ = result->page.next;
        Q_EMIT received(*result);
    };
    lab_->ensemble()->faultInjector()->requests(cursor_, guarded(this, finish));
}

} // namespace viv
