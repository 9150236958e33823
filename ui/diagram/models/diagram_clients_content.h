// Chooses the cards and arrows of the Clients panel, without their geometry. All types are plain values.
#pragma once

#include "ui/diagram/models/diagram_clients_cards.h"

#include <cstddef>
#include <string>
#include <vector>

namespace viv {

// A watch from a client to a znode, or a notification from a znode to a client.
struct ClientArrow {
    std::string client{}, path{};
    bool notification = false;
    double progress = 1; // A notification travels from 0 at the znode to 1 at the client.
    QString key{}, label{}, description{}, explanation{};
};

// Returns the cards of all clients, and of all existing, watched and just deleted znodes in tree order.
std::vector<ClientCard> clientCardsOf(const DiagramInput& input);
std::vector<ZnodeCard> znodeCardsOf(const DiagramInput& input);
// Returns the notifications that were sent during the step, and then the watches. Those that the caption
// names are first.
std::vector<ClientArrow> clientArrowsOf(const DiagramInput& input);

// These remove all but the `count` most important cards: those that the caption names, then those that have
// an arrow. The second one also sets the name, the depth and the heading flag of each remaining card.
void keepImportantCards(std::vector<ClientCard>& cards, std::size_t count, const DiagramInput& input);
void keepImportantCards(std::vector<ZnodeCard>& cards, std::size_t count, const DiagramInput& input);

} // namespace viv
