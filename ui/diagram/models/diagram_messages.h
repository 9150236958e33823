// Selects and draws the messages between the servers of a diagram. Each message is an arrow with a label. The
// label stays in place so that it can be read, and a dot travels along the arrow unless traffic is heavy. Use
// these functions on the GUI thread only.
#pragma once

#include "ui/diagram/models/diagram.h"
#include "ui/diagram/models/label_space.h"
#include "ui/diagram/models/ring.h"

#include <optional>
#include <vector>

namespace viv {

struct ShownMessage {
    std::size_t index = 0;            // The index into Recording::messages().
    std::optional<double> progress{}; // It runs from 0 (sender) to 1, and is empty on a clean frame.
    bool lost = false;
    bool labelled = true;
    QString label{}; // If this is set, it replaces the protocol's name.
};

// Returns the messages that the diagram shows, in the order in which they were sent.
std::vector<ShownMessage> shownMessages(const DiagramInput& input, const ElectionScene& scene);
// Returns the legend's entry for a lost message.
LegendEntry lostMessageLegend();
// Draws the messages, with their labels in the free parts of `space`. If there are too many for a label each,
// similar messages share one.
void drawMessages(Canvas& canvas, const Recording& recording, const std::vector<ShownMessage>& messages,
                  const Ring& ring, LabelSpace space);

} // namespace viv
