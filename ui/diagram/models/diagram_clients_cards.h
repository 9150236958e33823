// Draws the cards of the Clients panel: one for each client, and one for each znode. A card shows as much as
// fits into its box. Use these functions on the GUI thread only.
#pragma once

#include "ui/diagram/models/diagram.h"

#include <QRectF>
#include <QString>

#include <string>

namespace viv {

struct ClientCard {
    zk::lesson::SceneClient client{};
    bool notified = false; // A notification has reached it during the step.
    bool watching = false;
    bool mayExpire = false; // The client is disconnected and its session is still valid.
    QRectF box{};
};

struct ZnodeCard {
    zk::lesson::Znode znode{};
    bool deleted = false; // It was deleted during the step.
    int depth = 0;        // The number of its ancestors that have a card.
    QString name{};       // Its path, relative to the nearest of those ancestors.
    bool heading = false; // It only holds other cards' znodes, so it is drawn as a line of text.
    bool showsVersion = false;
    QRectF box{};
};

// The height of each line of a client's card, and of its padding above and below together, in units.
inline constexpr double kClientCardLine = 22, kClientCardPadding = 8;

// Returns the name of a client for use in a sentence.
QString clientNameText(const std::string& name);
// Returns a sentence that explains the state of the client's session.
QString clientExplanation(const zk::lesson::SceneClient& client);
// These draw a card and add it to the description.
void drawClientCard(Canvas& canvas, const DiagramInput& input, const ClientCard& card);
void drawZnodeCard(Canvas& canvas, const ZnodeCard& card);

} // namespace viv
