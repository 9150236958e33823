// The sentences that describe an open data directory and its past tree.
#pragma once

#include <QString>

#include "inspect/past_tree.h"

namespace viv {

// Returns the zxid of the tree, and its local time if that is known.
QString pastMomentText(const zk::inspect::PastTree& tree);
// Returns a warning with its cause if the tree is not exact, and otherwise an empty string.
QString inexactTreeWarning(const zk::inspect::PastTree& tree);
// Returns a line such as "3 snapshots, 5 logs · 4,812 transactions · opened read-only".
QString directorySummary(const zk::inspect::DataDirectory& directory);

} // namespace viv
