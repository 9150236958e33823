// Draws the network of a diagram: the links between the servers, the cuts, and the regions of a partition.
// Use these functions on the GUI thread only.
#pragma once

#include "ui/diagram/models/diagram.h"
#include "ui/diagram/models/label_space.h"
#include "ui/diagram/models/ring.h"

#include <set>
#include <vector>

namespace viv {

// The room that a region needs around its servers.
inline constexpr double kRegionMargin = 6;

// The groups of servers between which no message can pass. There is one group if the network is not split.
using Partitions = std::vector<std::set<ServerKey>>;
// Returns the groups in the order of their smallest IDs.
Partitions partitionsOf(const ElectionScene& scene);
// Returns the legend's entries for the marks that drawNetwork() uses in this scene.
std::vector<LegendEntry> networkLegend(const ElectionScene& scene, const Partitions& partitions);
// Draws the regions and the links, and reserves the marks of cut links in `space`. If `showsLinks` is
// false, only the cuts within a group are visible. If the regions of two groups would cross, each run of
// neighbours gets a region of its own, and the links that join the regions of a group are always visible.
void drawNetwork(Canvas& canvas, const ElectionScene& scene, const Partitions& partitions, const Ring& ring,
                 LabelSpace& space, bool showsLinks);
// Draws the links between each leader and its learners in the leader's colour, for the present of a live
// ensemble. While a leader commits writes, each of its links has one pulse, whose key starts with "pulse:".
void drawLeaderLinks(Canvas& canvas, const DiagramInput& input, const ElectionScene& scene, const Ring& ring);

} // namespace viv
