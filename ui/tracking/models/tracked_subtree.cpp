#include "ui/tracking/models/tracked_subtree.h"

#include "tracking/operations.h"

#include <QDateTime>

namespace viv {

TrackedSubtree::TrackedSubtree(Contents contents, HistoryFolder* folder, QObject* parent)
    : QObject(parent), timeline_(std::move(contents.timeline)), store_(std::move(contents.store)),
      folder_(folder), isNew_(contents.isNew), loadError_(std::move(contents.loadError)) {
    storeRetry_.setSingleShot(true);
    storeRetry_.setInterval(kStoreRetryMs);
    connect(&storeRetry_, &QTimer::timeout, this, &TrackedSubtree::storeAll);
    if (loadError_) return;

    tracker_ = std::make_shared<tracking::Tracker>(
        timeline_, isNew_ ? tracking::Source::Baseline : tracking::Source::WhileClosed,
        [] { return zk::WallTime{QDateTime::currentMSecsSinceEpoch()}; },
        guarded(this, [this](const tracking::Tracker::Update& update) { receive(update); }));
}

void TrackedSubtree::start(Session& watches) {
    if (!tracker_) return;
    watches_ = &watches;
    watches.use([tracker = tracker_](zk::client::Client& client) { tracker->start(client); });
}

void TrackedSubtree::stop() {
    if (watches_) watches_->use([tracker = tracker_](zk::client::Client& client) { tracker->stop(client); });
    watches_.clear();
}

void TrackedSubtree::compare() {
    if (watches_)
        watches_->use([tracker = tracker_](zk::client::Client& client) { tracker->compare(client); });
}

void TrackedSubtree::receive(const tracking::Tracker::Update& update) {
    const bool halts = update.status.problem && !status_.problem;
    status_ = update.status;
    if (halts) Q_EMIT halted();
    if (!update.endsRound) return Q_EMIT changed();

    const std::size_t first = timeline_.changes().size();
    for (const tracking::Observation& observation : update.observations)
        timeline_.apply(observation);

    // The next round waits for the disk, so that nothing accumulates.
    const auto pauseMs = std::max<std::size_t>(kPauseMs, update.bytesRead / (kBytesPerSecond / 1000));
    append(update.observations, [this, pauseMs] { proceedAfter(int(pauseMs)); });
    if (isNew_ && status_.comparedAtMs != 0) {
        isNew_ = false;
        storeAll();
    }
    markSeen(tracking::seenPartsOfRecreations(timeline_, std::span(timeline_.changes()).subspan(first)));
    if (timeline_.changes().size() > first) Q_EMIT recorded(first);

    const std::int64_t droppedUntilMs = timeline_.coverage().droppedUntilMs;
    if (timeline_.trim(QDateTime::currentMSecsSinceEpoch())) Q_EMIT trimmed();
    if (timeline_.coverage().droppedUntilMs != droppedUntilMs) storeAll(); // This deletes the expired values.
    Q_EMIT changed();
}

void TrackedSubtree::proceedAfter(int pauseMs) {
    QTimer::singleShot(pauseMs, this, [this] {
        if (watches_)
            watches_->use([tracker = tracker_](zk::client::Client& client) { tracker->proceed(client); });
    });
}

void TrackedSubtree::markSeen(const tracking::Observations& seen) {
    if (seen.empty()) return;

    for (const tracking::Observation& observation : seen)
        timeline_.apply(observation);
    append(seen, [] {});
    Q_EMIT changed();
}

void TrackedSubtree::setStore(std::shared_ptr<tracking::TimelineStore> store, HistoryFolder* folder) {
    store_ = std::move(store);
    folder_ = folder;
    storeError_.reset();
    lacksKey_ = false;
    storeAll();
    Q_EMIT changed();
}

void TrackedSubtree::append(tracking::Observations observations, std::function<void()> then) {
    if (!store_ || !folder_ || isNew_ || storeError_) return then();

    const auto done = guarded(this, [this, then = std::move(then)](const Saved& saved) {
        takeResult(saved);
        if (saved && saved->needsSnapshot) storeAll();
        then();
    });
    folder_->post([store = store_, observations = std::move(observations), done] {
        done(store->append(observations));
    });
}

void TrackedSubtree::storeAll() {
    if (!store_ || !folder_ || isNew_ || loadError_) return;

    // Later observations are appended after this snapshot, even before its result is known.
    storeError_.reset();
    const auto done = guarded(this, [this](const Saved& saved) {
        if (saved) lacksKey_ = false;
        takeResult(saved);
    });
    folder_->post([store = store_, coverage = timeline_.coverage(), all = timeline_.observations(), done] {
        done(store->replace(coverage, all));
    });
}

void TrackedSubtree::takeResult(const Saved& saved) {
    if (!store_) return;

    if (saved) {
        lacksKey_ = lacksKey_ || saved->lacksKey;
    } else {
        storeError_ = saved.error();
        storeRetry_.start();
    }
    Q_EMIT changed();
}

} // namespace viv
