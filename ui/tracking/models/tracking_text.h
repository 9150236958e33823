// The sentences about tracked subtrees, and the reviews that restore them. GUI thread only.
#pragma once

#include "tracking/restoration.h"
#include "ui/changes/models/review.h"
#include "ui/tracking/models/tracking.h"

namespace viv {

// Returns the root of a subtree for display.
QString trackedRootText(const TrackedSubtree& subtree);
// Returns what is tracked, followed by each gap, limit and problem that applies now.
QString trackingStatusText(const Tracking& tracking);
// Returns what tracking a subtree will read, where its versions are kept, and the limits.
QString trackingCostText(const Tracking& tracking, const tracking::Cost& cost, bool includesEphemerals);

// Returns the review of a restoration of the subtree at `root` to its state before this time.
ReviewRequest restorationRequest(tracking::Restoration restoration, const std::string& root,
                                 std::int64_t atMs);

} // namespace viv
