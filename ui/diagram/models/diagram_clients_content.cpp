#include "ui/diagram/models/diagram_clients_content.h"

#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/diagram/models/diagram_panels.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>
#include <numeric>
#include <utility>

namespace viv {

namespace {

class ClientArrowTexts {
    Q_DECLARE_TR_FUNCTIONS(ClientArrowTexts)

  public:
    static ClientArrow of(const zk::lesson::SceneWatch& watch);
    static ClientArrow of(const zk::lesson::Notification& notification);
};

ClientArrow ClientArrowTexts::of(const zk::lesson::SceneWatch& watch) {
    using Kind = zk::lesson::SceneWatch::Kind;
    ClientArrow arrow{watch.client, watch.path};
    const QString path = fromUtf8(watch.path);
    arrow.key =
        QStringLiteral("watch:%1:%2:%3").arg(QString::number(int(watch.kind)), fromUtf8(watch.client), path);

    switch (watch.kind) {
    case Kind::Data:
        arrow.label = tr("data watch");
        arrow.explanation =
            tr("A data watch fires once, when the znode's value changes or the znode is deleted.");
        break;
    case Kind::Children:
        arrow.label = tr("child watch");
        arrow.explanation =
            tr("A child watch fires once, when a child is created or deleted, or when the znode "
               "itself is deleted.");
        break;
    case Kind::Exists:
        arrow.label = tr("exists watch");
        arrow.explanation = tr("An exists watch fires once, when the znode is created, changed or deleted.");
        break;
    case Kind::Persistent:
        arrow.label = tr("persistent watch");
        arrow.explanation =
            tr("A persistent watch fires for every change of the znode or of its list of children.");
        break;
    case Kind::Recursive:
        arrow.label = tr("recursive watch");
        arrow.explanation =
            tr("A recursive watch fires whenever a znode in this subtree is created, changed or deleted.");
        break;
    }

    arrow.description = tr("Client %1 watches %2 (%3).").arg(clientNameText(watch.client), path, arrow.label);
    return arrow;
}

ClientArrow ClientArrowTexts::of(const zk::lesson::Notification& notification) {
    ClientArrow arrow{notification.client, notification.path, true};
    const QString path = fromUtf8(notification.path);
    arrow.label = fromUtf8(notification.event);
    arrow.key = QStringLiteral("notification:%1:%2:%3").arg(arrow.label, fromUtf8(notification.client), path);
    arrow.description = tr("The server sends %1 for %2 to client %3.")
                            .arg(arrow.label, path, clientNameText(notification.client));
    arrow.explanation =
        tr("A watch has fired. The notification contains only the type of the change and the path, "
           "so the client must read the znode again to get its current state.");
    return arrow;
}

double notificationProgress(const DiagramInput& input, const zk::lesson::Notification& notification) {
    const Duration elapsed = input.moment - notification.sent;
    const Duration whole = std::max(notification.received - notification.sent, input.shortest);
    if (input.clean || elapsed >= whole) return 1;
    return input.reducedMotion ? 0.5 : double(elapsed.count()) / double(whole.count());
}

// Keeps the `count` cards with the highest ranks, in their original order.
template <class Card, class Rank>
void keepHighestRankedCards(std::vector<Card>& cards, std::size_t count, const Rank& rankOf) {
    if (cards.size() <= count) return;
    std::vector<std::pair<int, std::size_t>> order;
    for (std::size_t index = 0; index < cards.size(); ++index)
        order.emplace_back(-rankOf(cards[index]), index);
    std::ranges::sort(order);
    order.resize(count);
    std::ranges::sort(order, {}, &std::pair<int, std::size_t>::second);
    std::vector<Card> kept;
    for (const auto& [rank, index] : order)
        kept.push_back(std::move(cards[index]));
    cards = std::move(kept);
}

} // namespace

std::vector<ClientCard> clientCardsOf(const DiagramInput& input) {
    const auto& sessions = input.recording.sceneAt(input.moment).sessions;
    std::vector<ClientCard> cards;
    for (const zk::lesson::SceneClient& client : input.clients.clients) {
        ClientCard card{client};
        card.watching =
            std::ranges::count(input.clients.watches, client.name, &zk::lesson::SceneWatch::client) > 0;
        card.notified =
            std::ranges::any_of(input.clients.notifications, [&](const zk::lesson::Notification& each) {
                return each.client == client.name && each.received <= input.moment &&
                       notificationProgress(input, each) == 1;
            });
        card.mayExpire =
            client.state == zk::lesson::SceneClient::State::Disconnected && sessions.contains(client.session);

        // The unnamed client only prepares znodes, so it has a card only while it does something.
        if (!client.name.empty() || !client.command.empty() || card.watching)
            cards.push_back(std::move(card));
    }
    return cards;
}

std::vector<ZnodeCard> znodeCardsOf(const DiagramInput& input) {
    std::map<std::string, ZnodeCard, decltype(&zk::tree::inTreeOrder)> byPath(&zk::tree::inTreeOrder);
    for (const zk::lesson::Znode& znode : input.clients.znodes)
        byPath[znode.path] = {znode};
    for (const zk::lesson::Znode& znode : input.clients.deleted)
        byPath[znode.path] = {znode, true};

    // A notification needs a card to start from, even if its znode was deleted in an earlier step.
    for (const zk::lesson::Notification& notification : input.clients.notifications) {
        const auto [card, isNew] = byPath.try_emplace(notification.path);
        if (!isNew) continue;
        card->second.znode.path = notification.path;
        card->second.znode.exists = notification.path == "/";
    }

    std::vector<ZnodeCard> cards;
    for (auto& [path, card] : byPath) {
        card.showsVersion = input.overview.drawing.has(zk::lesson::Part::Versions);
        cards.push_back(std::move(card));
    }
    return cards;
}

std::vector<ClientArrow> clientArrowsOf(const DiagramInput& input) {
    std::vector<ClientArrow> arrows;
    std::map<QString, std::pair<std::size_t, int>> copies; // The index and the count of each notification.
    for (const zk::lesson::Notification& notification : input.clients.notifications) {
        if (notification.sent > input.moment) continue;
        ClientArrow arrow = ClientArrowTexts::of(notification);
        arrow.progress = notificationProgress(input, notification);

        auto& [index, count] = copies.try_emplace(arrow.key, arrows.size(), 0).first->second;
        if (++count == 1)
            arrows.emplace_back();
        else
            arrow.label += QStringLiteral(" ×%1").arg(count);
        arrows[index] = std::move(arrow);
    }

    for (const zk::lesson::SceneWatch& watch : input.clients.watches) {
        ClientArrow arrow = ClientArrowTexts::of(watch);
        if (copies.try_emplace(arrow.key, arrows.size(), 1).second) arrows.push_back(std::move(arrow));
    }

    std::ranges::stable_partition(arrows, [&input](const ClientArrow& arrow) {
        return arrow.notification && captionHasWord(input.caption, arrow.label.section(u' ', 0, 0));
    });
    return arrows;
}

void keepImportantCards(std::vector<ClientCard>& cards, std::size_t count, const DiagramInput& input) {
    keepHighestRankedCards(cards, count, [&input](const ClientCard& card) {
        const std::string& name = card.client.name;
        const bool notified =
            std::ranges::count(input.clients.notifications, name, &zk::lesson::Notification::client) > 0;
        return 8 * captionHasWord(input.caption, fromUtf8(name)) + 4 * notified +
               2 * !card.client.command.empty() + card.watching;
    });
}

void keepImportantCards(std::vector<ZnodeCard>& cards, std::size_t count, const DiagramInput& input) {
    keepHighestRankedCards(cards, count, [&input](const ZnodeCard& card) {
        const std::string& path = card.znode.path;
        const bool fired =
            std::ranges::count(input.clients.notifications, path, &zk::lesson::Notification::path) > 0;
        const bool watched =
            std::ranges::count(input.clients.watches, path, &zk::lesson::SceneWatch::path) > 0;
        return 8 * captionHasPath(input.caption, path) + 4 * fired + 2 * watched + card.deleted;
    });

    std::vector<ZnodeCard*> ancestors;
    for (ZnodeCard& card : cards) {
        const std::string& path = card.znode.path;
        while (!ancestors.empty() && !zk::tree::isAtOrBelow(path, ancestors.back()->znode.path))
            ancestors.pop_back();

        card.depth = int(ancestors.size());
        card.name = fromUtf8(ancestors.empty() ? path : path.substr(ancestors.back()->znode.path.size() + 1));
        if (!ancestors.empty()) {
            ZnodeCard& parent = *ancestors.back();
            parent.heading = parent.znode.exists && !parent.deleted && parent.znode.value.empty();
        }
        if (path != "/") ancestors.push_back(&card); // The root's children keep their slash.
    }
}

} // namespace viv
