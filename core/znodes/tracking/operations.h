// A deployment that deletes and recreates a subtree is recorded as many changes, over several rounds. These
// functions recognise the changes that belong together. Use them on the timeline's thread.
#pragma once

#include "tracking/timeline.h"

#include <span>

namespace zk::tracking {

// Deletions and recreations count as one operation if no pause between them is longer than this.
inline constexpr std::chrono::minutes kDeletionPause{1};

// Returns the creation that has followed a deletion within kDeletionPause. Returns null if there is none, or
// if the change is not a deletion.
SharedChange recreationAfter(const Timeline& timeline, const TrackedChange& deletion);

// Returns a change as it is listed. A deletion and its recreation are one change, which compares the new
// znode with the deleted one, and has the time of the creation. For that deletion, the result is null.
SharedChange asListed(const Timeline& timeline, const SharedChange& change);

// Returns the observations that mark the deletions before these changes as seen if they are not listed, and
// also the recreations that have changed neither the value nor the ACL. No other change becomes seen.
Observations seenPartsOfRecreations(const Timeline& timeline, std::span<const SharedChange> changes);

// Returns the latest time up to `atMs` before which no subtree was half deleted, or awaited its recreation.
// Both times are in milliseconds since 1970.
std::int64_t startOfOperation(const Timeline& timeline, std::int64_t atMs);

} // namespace zk::tracking
