// Draws the network of a diagram: the links between the servers, the cuts, and the regions of a partition.
// Use these functions on the GUI thread only.
#pragma once

#include "ui/diagram/models/diagram.h"
#include "ui/diagram/models/diagram_messages.h"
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
// Draws the regions and the cuts within a group, and reserves the marks of the cuts in `space`. Every link
// gets an item, so that the user can cut it, but most are invisible. If the regions of two groups would
// cross, each run of neighbours gets a region of its own, and the links that join them are visible.
void drawNetwork(Canvas& canvas, const ElectionScene& scene, const Partitions& partitions, const Ring& ring,
                 LabelSpace& space);
// Links each server to the one that it supports, in that server's colour, unless one of the messages has its
// arrow there. The links of a server that is down are broken. In the present of a live ensemble, each working
// link of a leader has a pulse (see pulses.h).
void drawSupportLinks(Canvas& canvas, const DiagramInput& input, const ElectionScene& scene, const Ring& ring,
                      const std::vector<ShownMessage>& messages);

} // namespace viv
