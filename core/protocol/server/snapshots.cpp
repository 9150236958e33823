#include "server/snapshots.h"

#include <utility>

namespace zk::server {

void Snapshots::start() {
    chooseThreshold();
    if (common_.config.purgeInterval.count() > 0) purgeAt_ = common_.now;
    tick();
}

void Snapshots::tick() {
    if (purgeAt_ > common_.now) return;
    common_.store.push(Purge{common_.config.snapRetainCount});
    purgeAt_ = common_.now + common_.config.purgeInterval;
}

// Picks a random threshold between half and all of each limit, so that servers take snapshots at different
// times.
void Snapshots::chooseThreshold() {
    const auto between = [this](std::uint64_t half) {
        return half + common_.rng.below(std::max<std::uint64_t>(half, 1));
    };
    threshold_.transactions = between(common_.config.snapCount / 2);
    const std::uint64_t bytes = common_.config.snapSizeLimitKilobytes * 1024;
    threshold_.bytes = bytes == 0 ? UINT64_MAX : between(bytes / 2);
}

void Snapshots::beginIfDue() {
    beginFirstIfDue();

    const TxnHistory::Volume& since = history_.sinceSnapshot();
    if (view_ || inBackground_ > 0 ||
        (since.transactions < threshold_.transactions && since.bytes < threshold_.bytes))
        return;
    begin();
}

void Snapshots::beginFirstIfDue() {
    const bool isDue = history_.hasOldSnapshot() && history_.sinceSnapshot().transactions > 0;
    if (isDue && common_.config.keepsHistory) write([](std::optional<Zxid>) {});
}

void Snapshots::write(Done done) {
    next_.push_back(std::move(done));
    if (!view_) begin();
}

void Snapshots::cancelPending() {
    notify(std::exchange(next_, {}), {});
}

void Snapshots::abandon() {
    if (!view_) return;
    view_.reset();
    common_.store.push(AbandonSnapshot{});
    notify(std::exchange(waiting_, {}), {});
    notify(std::exchange(next_, {}), {});
}

void Snapshots::notify(std::vector<Done> callbacks, std::optional<Zxid> zxid) {
    for (const Done& done : callbacks)
        done(zxid);
}

void Snapshots::begin() {
    since_ = common_.now;
    waiting_ = std::exchange(next_, {});
    isRequested_ = !waiting_.empty();
    history_.snapshotBegun();
    chooseThreshold();
    view_ = history_.view();
    common_.store.push(RollLog{});
    common_.store.push(BeginSnapshot{view_->zxid(), true});
    writePiece();
}

void Snapshots::afterWritten(std::function<void()> then) {
    common_.store.after([this, then = std::move(then)]() mutable {
        if (inBackground_ > 0)
            afterBackground_.push_back(std::move(then));
        else
            then();
    });
}

void Snapshots::backgroundDone() {
    if (--inBackground_ > 0) return;
    for (const auto& then : std::exchange(afterBackground_, {}))
        then();
}

void Snapshots::backgroundFailed() {
    ++failures_;
    abandon();
    backgroundDone();
}

// Only one piece is queued at a time, so that transactions can be logged between pieces.
void Snapshots::writePiece() {
    std::string piece;
    piece.reserve(kSnapshotPieceBytes + kSnapshotPieceBytes / 64); // The last znode may exceed the size.
    const bool more = view_->next(piece, kSnapshotPieceBytes);
    if (!piece.empty()) common_.store.push(SnapshotPiece{std::move(piece)});
    if (more) {
        afterWritten([this, view = view_] {
            if (view == view_) writePiece();
        });
        return;
    }

    common_.store.push(
        FinishSnapshot{common_.config.digestEnabled ? std::optional(view_->digest()) : std::nullopt});
    if (!common_.config.keepsHistory) common_.store.push(Purge{1});
    afterWritten([this, zxid = view_->zxid(), since = since_, failures = failures_,
                  waiting = std::exchange(waiting_, {})]() mutable {
        if (failures != failures_) return notify(std::move(waiting), {});

        common_.measures.add(Summary::Snapshottime, common_.now - since);
        notify(std::move(waiting), zxid);
        if (!view_ && !next_.empty()) begin();
        common_.tracer.tell(trace::SnapshotTaken{zxid});
    });
    view_.reset();
}

} // namespace zk::server
