#include "tracking/timeline.h"

#include <algorithm>

namespace zk::tracking {
namespace {

constexpr std::int64_t millisecondsOf(std::chrono::milliseconds duration) {
    return duration.count();
}

bool isResultOf(const TrackedChange& change, const plan::Step& step) {
    if (step.after) return change.version && change.version->revision() == *step.after;
    return !change.version && change.before && step.before &&
           isSameZnode(change.before->stat, step.before->stat);
}

} // namespace

void Timeline::apply(const Observation& observation) {
    if (observation.source == Source::OmittedName) {
        lacksSecretNames_ = true;
        return;
    }
    if (observation.source == Source::Seen) {
        if (!observation.path.empty()) return markSeen(observation.path, observation.atMs);
        for (const std::string& path : std::vector(unseenPaths_.begin(), unseenPaths_.end()))
            markSeen(path, observation.atMs);
        return;
    }

    Znode& znode = znodes_[observation.path];
    const SharedVersion before = std::exchange(znode.current, observation.version);
    existing_ = existing_ - (before ? 1 : 0) + (znode.current ? 1 : 0);
    if (before && before->isUnreadable) --unreadable_;
    if (znode.current && znode.current->isUnreadable) ++unreadable_;
    latestMs_ = std::max(latestMs_, observation.atMs);
    if (observation.source == Source::Baseline || (!before && !znode.current)) return;

    znode.changes.push_back(std::make_shared<const TrackedChange>(TrackedChange{observation, before}));
    count(znode.changes.back(), znode);
}

void Timeline::count(const SharedChange& change, const Znode& znode) {
    changes_.push_back(change);
    bytes_ += valueBytesOf(change->before);
    mostPerZnode_ = std::max(mostPerZnode_, znode.changes.size());
    if (change->atMs <= znode.seenUntilMs) return;

    ++unseen_;
    unseenPaths_.insert(change->path);
}

void Timeline::markSeen(const std::string& path, std::int64_t untilMs) {
    const auto found = znodes_.find(path);
    if (found == znodes_.end() || found->second.changes.empty()) return;

    Znode& znode = found->second;
    for (const SharedChange& change : znode.changes)
        if (change->atMs > znode.seenUntilMs && change->atMs <= untilMs) --unseen_;
    znode.seenUntilMs = std::max(znode.seenUntilMs, untilMs);
    if (znode.changes.back()->atMs <= untilMs) unseenPaths_.erase(path);
}

Observations Timeline::observations() const {
    Observations all;
    std::map<std::string_view, SharedVersion> replayed;
    for (const SharedChange& change : changes_) {
        if (std::exchange(replayed[change->path], change->version) != change->before)
            all.push_back({change->path, change->before});
        all.push_back(static_cast<const Observation&>(*change));
    }

    for (const auto& [path, znode] : znodes_) {
        const bool isReplayed = !znode.changes.empty() && znode.changes.back()->version == znode.current;
        if (!isReplayed) all.push_back({path, znode.current, Source::Baseline, latestMs_});
        if (!znode.changes.empty() && znode.seenUntilMs > 0)
            all.push_back({path, nullptr, Source::Seen, znode.seenUntilMs});
    }
    return all;
}

Versions Timeline::current() const {
    Versions versions;
    for (const auto& [path, znode] : znodes_)
        if (znode.current) versions.emplace_hint(versions.end(), path, znode.current);
    return versions;
}

std::vector<std::shared_ptr<const plan::State>> Timeline::statesOf(const std::string& path) const {
    const auto found = znodes_.find(path);
    if (found == znodes_.end()) return {};

    std::vector<std::shared_ptr<const plan::State>> states{found->second.current};
    for (const SharedChange& change : found->second.changes)
        states.push_back(change->before);
    std::erase_if(states, [](const auto& state) { return !state || !state->value; });
    return states;
}

bool Timeline::isSeen(const TrackedChange& change) const {
    const auto found = znodes_.find(change.path);
    return found == znodes_.end() || change.atMs <= found->second.seenUntilMs;
}

bool Timeline::hasUnseenWithin(const std::string& path) const {
    const auto [first, end] = descendantsIn(unseenPaths_, path);
    return first != end || unseenPaths_.contains(path);
}

Observations Timeline::seenResultsOf(const plan::Steps& steps) const {
    Observations seen;
    for (const plan::Step& step : steps) {
        if (!unseenPaths_.contains(step.path)) continue;
        for (const SharedChange& change : znodes_.at(step.path).changes)
            if (!isSeen(*change) && isResultOf(*change, step))
                seen.push_back({step.path, nullptr, Source::Seen, change->atMs});
    }
    return seen;
}

// --- Limits ---
// Each step takes time linear in the number of changes, so it leaves room for many further ones.

bool Timeline::needsTrimming(std::int64_t nowMs) const {
    return hasExpiredChanges(nowMs) || hasBusyZnode() || exceeds(4);
}

bool Timeline::hasExpiredChanges(std::int64_t nowMs) const {
    const std::int64_t dueMs = nowMs - millisecondsOf(kMaxAge + std::chrono::hours(1));
    return !changes_.empty() && changes_.front()->atMs < dueMs;
}

bool Timeline::trim(std::int64_t nowMs) {
    const std::size_t before = changes_.size();
    if (hasExpiredChanges(nowMs)) dropUntil(nowMs - millisecondsOf(kMaxAge));
    if (hasBusyZnode()) mergeOldest(kChangesPerZnode);
    if (!exceeds(4)) return changes_.size() != before;

    dropShortLived();
    for (std::size_t kept = kChangesPerZnode; kept > 0 && exceeds(3); kept /= 4)
        mergeOldest(std::max<std::size_t>(kept, 2));
    if (exceeds(3)) dropUntil(excessUntilMs());
    return changes_.size() != before;
}

// Returns true if the changes use more than so many quarters of a limit.
bool Timeline::exceeds(std::size_t quarters) const {
    return changes_.size() > kMaxChanges / 4 * quarters || bytes_ > kMaxBytes / 4 * quarters;
}

// Combines the oldest changes of each busy znode, which preserves the version that preceded all of them.
void Timeline::mergeOldest(std::size_t kept) {
    for (auto& [path, znode] : znodes_) {
        std::vector<SharedChange>& changes = znode.changes;
        if (changes.size() <= kept) continue;

        const TrackedChange& first = *changes.front();
        auto last = changes.end() - static_cast<std::ptrdiff_t>(kept);
        if (!first.before && !(*last)->version) ++last; // A change needs a znode on at least one side.

        TrackedChange merged = **last;
        merged.before = first.before;
        merged.firstMs = first.firstMs != 0 ? first.firstMs : first.atMs;
        merged.unreadWrites = 0;
        *last = std::make_shared<const TrackedChange>(std::move(merged));
        changes.erase(changes.begin(), last);
    }
    reindex();
}

void Timeline::dropShortLived() {
    for (auto& [path, znode] : znodes_) {
        if (znode.current || znode.changes.empty() || znode.changes.front()->before) continue;

        const TrackedChange& first = *znode.changes.front();
        const std::int64_t createdMs = first.firstMs != 0 ? first.firstMs : first.atMs;
        const std::int64_t deletedMs = znode.changes.back()->atMs;
        if (deletedMs - createdMs >= millisecondsOf(kShortLife)) continue;

        coverage_.shortLivedUntilMs = std::max(coverage_.shortLivedUntilMs, deletedMs);
        znode.changes.clear();
    }
    reindex();
}

// Returns the time until which the changes must be dropped. The latest ones always remain.
std::int64_t Timeline::excessUntilMs() const {
    std::size_t left = changes_.size(), bytes = bytes_;
    std::int64_t untilMs = 0;
    for (const SharedChange& change : changes_) {
        const bool fits = left <= kMaxChanges / 4 * 3 && bytes <= kMaxBytes / 4 * 3;
        if (fits || change->atMs == changes_.back()->atMs) break;

        untilMs = change->atMs;
        --left;
        bytes -= valueBytesOf(change->before);
    }
    return untilMs;
}

void Timeline::dropUntil(std::int64_t untilMs) {
    for (auto& [path, znode] : znodes_)
        std::erase_if(znode.changes, [untilMs](const SharedChange& each) { return each->atMs <= untilMs; });
    coverage_.droppedUntilMs = std::max(coverage_.droppedUntilMs, untilMs);
    reindex();
}

void Timeline::reindex() {
    std::erase_if(znodes_,
                  [](const auto& each) { return !each.second.current && each.second.changes.empty(); });
    changes_.clear();
    unseenPaths_.clear();
    unseen_ = bytes_ = mostPerZnode_ = 0;

    // As in the tracker's updates, changes with the same time are in reverse order of their paths.
    for (auto each = znodes_.rbegin(); each != znodes_.rend(); ++each)
        for (const SharedChange& change : each->second.changes)
            count(change, each->second);
    std::ranges::stable_sort(changes_, {}, [](const SharedChange& change) { return change->atMs; });
}

} // namespace zk::tracking
