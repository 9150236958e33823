// Decides what travels in the overview of a lesson. Real delays differ a hundredfold, so the overview keeps
// only their order: a request travels, then the messages between the servers, then the servers change, and
// then the responses travel. The last frame of a step has the true state. Use it on the GUI thread only.
#pragma once

#include "ui/diagram/models/diagram.h"

#include <QString>

#include <optional>
#include <string>
#include <vector>

namespace viv {

struct TravellingMessage {
    // If `client` is set, it is the sender or the receiver, whichever is 0.
    Sid from = 0, to = 0;
    std::optional<std::string> client{};
    QString text{}, explanation{};
    Hue hue = Hue::Text;
    double way = 0; // It runs from 0 at the sender to 1 at the receiver.
};

struct OverviewMovement {
    Instant moment{}; // The servers are drawn in their state at this time.
    std::vector<TravellingMessage> messages{};
};

OverviewMovement movementOf(const DiagramInput& input);
// Returns a plain word for a message. A proposal or a DIFF is labelled with the write that it carries.
QString plainMessageText(const Recording& recording, const zk::trace::Event& sending);

} // namespace viv
