#include "ui/tracking/models/tracked_subtree.h"

#include "tracking/operations.h"
#include "ui/bridge/background_task.h"

#include <QDateTime>

#include <atomic>

namespace viv {

TrackedSubtree::TrackedSubtree(Contents contents, HistoryFolder* folder, QObject* parent)
    : QObject(parent), root_(contents.timeline.coverage().root),
      timeline_(std::make_shared<tracking::Timeline>(std::move(contents.timeline))),
      store_(std::move(contents.store)), folder_(folder), isNew_(contents.isNew),
      loadError_(std::move(contents.loadError)) {
    storeRetry_.setSingleShot(true);
    storeRetry_.setInterval(kStoreRetryMs);
    connect(&storeRetry_, &QTimer::timeout, this, &TrackedSubtree::storeAll);
    if (loadError_) return;

    tracker_ = std::make_shared<tracking::Tracker>(
        *timeline_, isNew_ ? tracking::Source::Baseline : tracking::Source::WhileClosed,
        [] { return zk::WallTime{QDateTime::currentMSecsSinceEpoch()}; },
        guarded(this, [this](tracking::Tracker::Update update) { receive(std::move(update)); }));
}

TrackedSubtree::~TrackedSubtree() {
    BackgroundTask::release(std::move(timeline_));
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

// Returns true if another thread may be reading the timeline.
bool TrackedSubtree::isShared() const {
    const bool hasReader = timeline_.use_count() > 1;
    std::atomic_thread_fence(std::memory_order_acquire); // A later write must follow the last reader.
    return hasReader;
}

// Applies a change that processes this many items, and then calls `then`. Only one may be in progress.
void TrackedSubtree::modify(std::size_t items, std::function<void(tracking::Timeline&)> change,
                            std::function<void()> then) {
    if (items <= kInlineItems && !isShared()) {
        change(*timeline_);
        return then();
    }

    const auto changeCopy = [original = timeline_, change = std::move(change)] {
        auto copy = std::make_shared<tracking::Timeline>(*original);
        change(*copy);
        return copy;
    };
    const auto adopt = [this, then = std::move(then)](std::shared_ptr<tracking::Timeline> copy) {
        for (const tracking::Observation& seen : seenMeanwhile_.value())
            copy->apply(seen);
        seenMeanwhile_.reset();
        BackgroundTask::release(std::exchange(timeline_, std::move(copy)));
        then();
    };
    seenMeanwhile_.emplace();
    BackgroundTask::run(this, changeCopy, adopt);
}

void TrackedSubtree::receive(tracking::Tracker::Update update) {
    const bool halts = update.status.problem && !status_.problem;
    status_ = update.status;
    if (halts) Q_EMIT halted();
    if (!update.endsRound) return Q_EMIT changed();

    const std::size_t first = timeline_->changes().size();
    const auto round = std::make_shared<tracking::Observations>(std::move(update.observations));
    const auto apply = [round, first](tracking::Timeline& timeline) {
        for (const tracking::Observation& observation : *round)
            timeline.apply(observation);
        for (const auto& seen :
             seenPartsOfRecreations(timeline, std::span(timeline.changes()).subspan(first)))
            timeline.apply(round->emplace_back(seen));
    };

    // The next round waits for the disk, so that nothing accumulates.
    const int pauseMs = int(std::max<std::size_t>(kPauseMs, update.bytesRead / (kBytesPerSecond / 1000)));
    const auto stored = [this, pauseMs] { QTimer::singleShot(pauseMs, this, &TrackedSubtree::trim); };

    modify(round->size(), apply, [this, round, first, stored] {
        const bool isBaseline = isNew_ && status_.comparedAtMs != 0;
        append(std::move(*round), stored);
        if (isBaseline) {
            isNew_ = false;
            storeAll();
        }

        if (timeline_->changes().size() > first) Q_EMIT recorded(first);
        Q_EMIT changed();
    });
}

// Applies the limits between two rounds, and then allows the next one.
void TrackedSubtree::trim() {
    const std::int64_t nowMs = QDateTime::currentMSecsSinceEpoch();
    if (!timeline_->needsTrimming(nowMs)) return proceed();

    const auto announce = [this, droppedUntilMs = timeline_->coverage().droppedUntilMs] {
        Q_EMIT trimmed();
        if (timeline_->coverage().droppedUntilMs != droppedUntilMs)
            storeAll(); // This deletes the expired values.
        Q_EMIT changed();
        proceed();
    };
    modify(
        timeline_->znodes().size() + timeline_->changes().size(),
        [nowMs](tracking::Timeline& timeline) { timeline.trim(nowMs); }, announce);
}

void TrackedSubtree::proceed() {
    if (watches_)
        watches_->use([tracker = tracker_](zk::client::Client& client) { tracker->proceed(client); });
}

void TrackedSubtree::markSeen(const tracking::Observations& seen) {
    if (seen.empty()) return;

    if (isShared()) timeline_ = std::make_shared<tracking::Timeline>(*timeline_);
    for (const tracking::Observation& observation : seen)
        timeline_->apply(observation);
    if (seenMeanwhile_) seenMeanwhile_->insert(seenMeanwhile_->end(), seen.begin(), seen.end());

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
    folder_->post([store = store_, timeline = timeline_, done] {
        done(store->replace(timeline->coverage(), timeline->observations()));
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
