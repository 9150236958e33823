#include "tracking/operations.h"

#include "tree/path.h"

#include <algorithm>
#include <cstdlib>

namespace zk::tracking {
namespace {

constexpr std::int64_t kOperationPauseMs = std::chrono::milliseconds(kDeletionPause).count();

// Returns the change of the same znode that is `step` positions later, if it is within the pause.
SharedChange neighbourOf(const Timeline& timeline, const TrackedChange& change, std::ptrdiff_t step) {
    const auto znode = timeline.znodes().find(change.path);
    if (znode == timeline.znodes().end()) return nullptr;

    const std::vector<SharedChange>& changes = znode->second.changes;
    const auto own = std::ranges::lower_bound(changes, change.atMs, {},
                                              [](const SharedChange& each) { return each->atMs; });
    const std::ptrdiff_t index = own - changes.begin() + step;
    if (index < 0 || index >= std::ssize(changes)) return nullptr;

    const SharedChange& neighbour = changes[static_cast<std::size_t>(index)];
    return std::abs(neighbour->atMs - change.atMs) <= kOperationPauseMs ? neighbour : nullptr;
}

SharedChange deletionBefore(const Timeline& timeline, const TrackedChange& creation) {
    return creation.kind() == TrackedChange::Kind::Created ? neighbourOf(timeline, creation, -1) : nullptr;
}

bool removesZnode(const TrackedChange& change) {
    return change.kind() == TrackedChange::Kind::Deleted || change.kind() == TrackedChange::Kind::Recreated;
}

bool isIdenticalRecreation(const TrackedChange& change) {
    return change.kind() == TrackedChange::Kind::Recreated && change.version->value &&
           change.version->value == change.before->value && change.version->acl == change.before->acl;
}

// Marking a change as seen also marks the earlier changes of its znode.
bool hasUnseenPredecessor(const Timeline& timeline, const TrackedChange& change) {
    return std::ranges::any_of(timeline.znodes().at(change.path).changes, [&](const SharedChange& each) {
        return each->atMs < change.atMs && !timeline.isSeen(*each);
    });
}

} // namespace

SharedChange recreationAfter(const Timeline& timeline, const TrackedChange& deletion) {
    const SharedChange next = deletion.version ? nullptr : neighbourOf(timeline, deletion, 1);
    return next && next->kind() == TrackedChange::Kind::Created ? next : nullptr;
}

SharedChange asListed(const Timeline& timeline, const SharedChange& change) {
    if (recreationAfter(timeline, *change)) return nullptr;

    const SharedChange deletion = deletionBefore(timeline, *change);
    if (!deletion) return change;

    TrackedChange recreation = *change;
    recreation.before = deletion->before;
    return std::make_shared<const TrackedChange>(std::move(recreation));
}

Observations seenPartsOfRecreations(const Timeline& timeline, std::span<const SharedChange> changes) {
    Observations seen;
    for (const SharedChange& change : changes) {
        const SharedChange listed = asListed(timeline, change), deletion = deletionBefore(timeline, *change);
        const bool isIdentical = listed && isIdenticalRecreation(*listed);
        if (!isIdentical && !deletion) continue;

        if (!hasUnseenPredecessor(timeline, deletion ? *deletion : *change))
            seen.push_back(
                {change->path, nullptr, Source::Seen, isIdentical ? change->atMs : deletion->atMs});
    }
    return seen;
}

std::int64_t startOfOperation(const Timeline& timeline, std::int64_t atMs) {
    std::int64_t startMs = atMs;
    std::map<std::string_view, std::int64_t> removals; // The time of each znode's next removal.

    // Returns true if something at or after the start completes this earlier removal.
    const auto isCompletedLater = [&](const TrackedChange& removal) {
        const SharedChange recreation = recreationAfter(timeline, removal);
        if (recreation && recreation->atMs >= startMs) return true;

        for (std::string_view path = removal.path; path != "/";) {
            const auto ancestor = removals.find(path = tree::parentOf(path));
            if (ancestor != removals.end() && ancestor->second >= startMs) return true;
        }
        return false;
    };

    for (auto each = timeline.changes().rbegin(); each != timeline.changes().rend(); ++each) {
        const TrackedChange& change = **each;
        if (change.atMs > atMs + kOperationPauseMs || !removesZnode(change)) continue;
        if (change.atMs < startMs - kOperationPauseMs) break;

        if (change.atMs < startMs && isCompletedLater(change)) startMs = change.atMs;
        removals[change.path] = change.atMs;
    }
    return startMs;
}

} // namespace zk::tracking
