// Prepares the values of the Activity feed for display. In the results, the old value is on the left and the
// new one on the right, and an unknown value is empty. The functions may run on any thread.
#pragma once

#include "queries/activity.h"
#include "ui/value/models/compare_text.h"

namespace viv {

// Returns the size to pass to BackgroundTask::run() for the functions below.
std::size_t decodingCostOf(const zk::queries::ActivityEntry& entry);
// Returns a part of each value on one line. The parts start shortly before the first difference.
PerSide<QString> activityPreviews(const zk::queries::ActivityEntry& entry, const ValueDecoder& decode);
// Returns the values side by side. If one is unknown, nothing is marked as different.
PerSide<AlignedText> activityDifference(const zk::queries::ActivityEntry& entry, const ValueDecoder& decode);

} // namespace viv
