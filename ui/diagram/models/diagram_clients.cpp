// Draws the Clients panel: the clients, the znodes, and the watches and notifications between them.
#include "ui/diagram/models/diagram_clients_content.h"

#include "ui/common/models/state_look.h"
#include "ui/diagram/models/classroom_tooltips.h"
#include "ui/diagram/models/diagram_panels.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>

namespace viv {

namespace {

class ClientsPanel {
    Q_DECLARE_TR_FUNCTIONS(ClientsPanel)

  public:
    ClientsPanel(Canvas& canvas, const DiagramInput& input, const QRectF& area)
        : canvas_(canvas), input_(input), area_(area), clients_(clientCardsOf(input)),
          znodes_(znodeCardsOf(input)) {}
    void draw();

  private:
    using Role = FrameItem::Role;

    static constexpr double kLabelHeight = 30, kLegendRow = 26;
    static constexpr std::size_t kMaxArrows = 16;

    // An arrow between two visible cards.
    struct Route {
        ClientArrow arrow;
        const ClientCard* client = nullptr;
        const ZnodeCard* znode = nullptr;
        QPolygonF points{}; // From the client to the znode.
        std::optional<QRectF> label{};
    };

    void layOutSideBySide(const QRectF& area);
    void layOutStacked(const QRectF& area);
    void layOutZnodes(const QRectF& column, double top);
    void chooseCards(std::size_t clients, std::size_t znodes);
    void drawHeadings(const QRectF& clients, const QRectF& znodes);
    double portOf(const Route& route, bool atClient) const;
    void placeLabel(Route& route, double left, double right) const;
    void drawLine(const Route& route);
    void drawEnsemble(const QRectF& area);
    std::vector<LegendEntry> legend() const;

    static Stroke strokeOf(bool notification) {
        return notification ? Stroke{{Hue::Looking}, 3} : Stroke{{Hue::Accent}, 3, Stroke::Dash::Dotted};
    }

    Canvas& canvas_;
    const DiagramInput& input_;
    const QRectF area_;
    std::vector<ClientCard> clients_;
    std::vector<ZnodeCard> znodes_;
    std::vector<Route> routes_; // They point into the two lists of cards.
    int hiddenClients_ = 0, hiddenZnodes_ = 0, hiddenArrows_ = 0;
};

void ClientsPanel::draw() {
    if (clients_.empty() && znodes_.empty()) {
        drawPanelHeading(canvas_, tr("Clients"), area_);
        drawEmptyPanel(
            canvas_,
            tr("No clients are connected. In a lesson, this view shows the clients with their sessions, "
               "watches and znodes."),
            area_.adjusted(0, kPanelHeadingHeight, 0, -kLegendRow));
        drawEnsemble(QRectF(area_.left(), area_.bottom() - kLegendRow, area_.width(), kLegendRow));
        return;
    }
    const bool stacked = area_.height() > area_.width();
    const std::vector<LegendEntry> entries = legend();
    const QRectF body = area_.adjusted(2, 0, -2, -legendHeight(entries, area_.width()) - 8);
    if (stacked)
        layOutStacked(body);
    else
        layOutSideBySide(body);

    for (const Route& route : routes_)
        drawLine(route);
    for (const ClientCard& card : clients_)
        drawClientCard(canvas_, input_, card);
    for (const ZnodeCard& card : znodes_)
        drawZnodeCard(canvas_, card);
    for (const Route& route : routes_) {
        const ClientArrow& arrow = route.arrow;
        canvas_.describe(arrow.description);
        if (!route.label) continue;
        canvas_.begin(Role::Message, arrow.key, arrow.description + u'\n' + arrow.explanation);
        drawArrowLabel(canvas_, arrow.label, strokeOf(arrow.notification).tint.hue, *route.label);
    }

    const QRectF footer(QPointF(area_.left(), body.bottom() + 8), area_.bottomRight());
    canvas_.legend(entries, footer);
    const double left = canvas_.frame().items.back().bounds.right() + 24;
    drawEnsemble(QRectF(QPointF(left, footer.bottom() - kLegendRow), footer.bottomRight()));
}

std::vector<LegendEntry> ClientsPanel::legend() const {
    return {{Shape::Kind::Line, {}, strokeOf(false), tr("watch")},
            {Shape::Kind::Line, {}, strokeOf(true), tr("notification")}};
}

// --- Layout ---

// Keeps at most this many cards, and the arrows between them.
void ClientsPanel::chooseCards(std::size_t clients, std::size_t znodes) {
    hiddenClients_ = int(clients_.size() - std::min(clients_.size(), clients));
    hiddenZnodes_ = int(znodes_.size() - std::min(znodes_.size(), znodes));
    keepImportantCards(clients_, clients, input_);
    keepImportantCards(znodes_, znodes, input_);

    for (const ClientArrow& arrow : clientArrowsOf(input_)) {
        const auto client = std::ranges::find_if(
            clients_, [&](const ClientCard& card) { return card.client.name == arrow.client; });
        const auto znode = std::ranges::find_if(
            znodes_, [&](const ZnodeCard& card) { return card.znode.path == arrow.path; });
        if (client != clients_.end() && znode != znodes_.end() && routes_.size() < kMaxArrows)
            routes_.push_back({arrow, &*client, &*znode});
        else
            ++hiddenArrows_;
    }
}

void ClientsPanel::drawHeadings(const QRectF& clients, const QRectF& znodes) {
    const auto more = [](int count) { return count > 0 ? tr("%Ln not shown", nullptr, count) : QString(); };
    const bool onlyArrows = hiddenClients_ == 0 && hiddenArrows_ > 0;
    drawPanelHeading(canvas_, tr("Clients"), clients,
                     onlyArrows ? tr("%Ln arrows not shown", nullptr, hiddenArrows_) : more(hiddenClients_));
    drawPanelHeading(canvas_, tr("Znodes"), znodes, more(hiddenZnodes_));
    if (hiddenZnodes_ > 0 || !znodes_.empty()) return;
    canvas_.begin(Role::Label);
    canvas_.text(tr("No znodes yet"), kQuietText, znodes.topLeft() + QPointF(0, kPanelHeadingHeight + 14));
}

// The cards share the height of the column from `top` down.
void ClientsPanel::layOutZnodes(const QRectF& column, double top) {
    const auto headings = double(std::ranges::count_if(znodes_, &ZnodeCard::heading));
    const double boxes = std::max(1.0, double(znodes_.size()) - headings);
    const bool roomy = column.bottom() - top >= 62 * boxes + 44 * headings;
    const double headingRow = roomy ? 44 : 30;
    const double headingHeight = roomy ? 36 : 27;
    const double pitch = std::min(112.0, (column.bottom() - top - headings * headingRow + 4) / boxes);
    const double height = std::min(80.0, pitch - (pitch >= 62 ? 10 : 5));

    for (ZnodeCard& card : znodes_) {
        const double left = column.left() + 24 * std::min(card.depth, 2);
        card.box = QRectF(left, top, column.right() - left, card.heading ? headingHeight : height);
        top += card.heading ? headingRow : pitch;
    }
}

void ClientsPanel::layOutSideBySide(const QRectF& area) {
    const double top = area.top() + kPanelHeadingHeight, height = area.bottom() - top;
    chooseCards(std::size_t(height / (2 * kClientCardLine + kClientCardPadding + 8)),
                std::size_t(height / 36));
    const double znodesWidth = std::clamp(area.width() * 0.29, 268.0, 440.0);
    const double between = std::clamp(area.width() * 0.34 - 50, 240.0, 520.0);
    const QRectF left(area.topLeft(), QSizeF(area.width() - znodesWidth - between, area.height()));
    const QRectF right(QPointF(area.right() - znodesWidth, area.top()), area.bottomRight());
    drawHeadings(left, right);

    const double pitch = std::min(140.0, (height + 8) / double(std::max<std::size_t>(clients_.size(), 1)));
    double y = top;
    for (ClientCard& card : clients_) {
        card.box = QRectF(left.left(), y, left.width(), std::min(122.0, pitch - 8));
        y += pitch;
    }
    layOutZnodes(right, top);
    for (Route& route : routes_)
        route.points << QPointF(left.right() + 5, portOf(route, true))
                     << QPointF(route.znode->box.left() - 5, portOf(route, false));
    for (Route& route : routes_)
        placeLabel(route, left.right(), right.left());
}

// Spreads the arrows of a card along its edge, in the order of their other ends so that they do not cross.
double ClientsPanel::portOf(const Route& route, bool atClient) const {
    const auto place = [atClient](const Route& each) {
        return std::pair(atClient ? each.znode->box.top() : each.client->box.top(), &each);
    };
    double before = 0, count = 0;
    for (const Route& other : routes_) {
        if (atClient ? other.client != route.client : other.znode != route.znode) continue;
        ++count;
        if (place(other) < place(route)) ++before;
    }
    const QRectF& box = atClient ? route.client->box : route.znode->box;
    return box.center().y() + (before - (count - 1) / 2) * std::min(48.0, box.height() / count);
}

// Puts a label as near to its preferred place on the arrow as possible. It never covers another label, and
// covers another arrow only if it must.
void ClientsPanel::placeLabel(Route& route, double left, double right) const {
    const auto heightAt = [](const Route& of, double x) {
        const QPointF from = of.points.front(), to = of.points.back();
        return from.y() + (to.y() - from.y()) * (x - from.x()) / (to.x() - from.x());
    };

    const double width = arrowLabelWidth(route.arrow.label), spare = right - left - width;
    if (spare < 0) return;

    const double margin = std::min(spare / 2, 34.0), first = left + margin, range = spare - 2 * margin;
    const double preferred = route.arrow.notification ? 1 - 0.85 * route.arrow.progress : 0.5;
    double best = std::numeric_limits<double>::max();
    for (const double share : {preferred, 0.0, 0.125, 0.25, 0.375, 0.5, 0.625, 0.75, 0.875, 1.0}) {
        for (int shift = -64; shift <= 64; shift += 8) {
            const double x = first + share * range;
            const QRectF box(x, heightAt(route, x + width / 2) - kLabelHeight / 2 + shift, width,
                             kLabelHeight);
            double cost = 30 * std::abs(share - preferred) + std::abs(shift) * (std::abs(shift) > 8 ? 6 : 2);
            const bool isOutside = box.top() < area_.top() + 24 || box.bottom() > area_.bottom() - kLegendRow;
            if (cost >= best || isOutside) continue;

            bool free = true;
            for (const Route& other : routes_) {
                if (&other == &route) continue;
                free = free && !(other.label && other.label->adjusted(-2, -2, 2, 2).intersects(box));
                const double one = heightAt(other, box.left()), two = heightAt(other, box.right());
                if (std::max(one, two) > box.top() && std::min(one, two) < box.bottom()) cost += 20;
                if (std::abs(heightAt(other, box.center().x()) - box.center().y()) < kLabelHeight) cost += 20;
            }

            if (!free || cost >= best) continue;
            best = cost;
            route.label = box;
        }
    }
}

// The labels of a client's arrows are under its card. Each arrow runs down its own lane on the right.
void ClientsPanel::layOutStacked(const QRectF& area) {
    constexpr double kMinCard = 3 * kClientCardLine + kClientCardPadding + 6, kMinZnode = 33, kLabelRow = 30;
    const double height = area.height() - 2 * kPanelHeadingHeight - 4;
    const auto clients = std::min(clients_.size(), std::size_t(height * 0.55 / kMinCard));
    const auto arrows = std::min(clientArrowsOf(input_).size(), std::size_t(height * 0.2 / kLabelRow));
    const double rest = height - double(clients) * kMinCard - double(arrows) * kLabelRow;
    chooseCards(clients, std::size_t(std::max(1.0, rest / kMinZnode)));
    const double znodesHeight = std::max(1.0, double(znodes_.size())) * kMinZnode;
    while (!routes_.empty() &&
           double(clients) * kMinCard + double(routes_.size()) * kLabelRow + znodesHeight > height) {
        routes_.pop_back();
        ++hiddenArrows_;
    }
    const double spare =
        height - double(clients) * kMinCard - double(routes_.size()) * kLabelRow - znodesHeight;
    const double pitch = kMinCard + std::clamp(spare / double(clients + znodes_.size() + 1), 0.0, 48.0);
    const double lane = std::min(12.0, 60 / double(routes_.size() + 1));
    const double right = area.right() - (routes_.empty() ? 0 : 22 + lane * double(routes_.size() - 1));

    double y = area.top() + kPanelHeadingHeight, x = area.right();
    for (ClientCard& card : clients_) {
        card.box = QRectF(area.left(), y, right - area.left(), pitch - 6);
        y += pitch;
        for (Route& route : routes_) {
            if (route.client != &card) continue;
            const double middle = y - 3 + kLabelRow / 2, width = arrowLabelWidth(route.arrow.label);
            const double start = area.left() + 70, way = std::max(0.0, right - 10 - width - start);
            const double progress = route.arrow.notification ? route.arrow.progress : 1;
            route.label = QRectF(start + way * (1 - progress), middle - 14, width, 28);
            route.points << QPointF(area.left() + 34, card.box.bottom() + 2)
                         << QPointF(area.left() + 34, middle + 4) << QPointF(x, middle + 4);
            x -= lane;
            y += kLabelRow;
        }
    }
    const QRectF znodes(QPointF(area.left(), y + 4), QPointF(right, area.bottom()));
    drawHeadings(area, znodes);
    layOutZnodes(znodes, znodes.top() + kPanelHeadingHeight);
    for (Route& route : routes_) {
        const QRectF& box = route.znode->box;
        const double end =
            route.znode->heading ? box.left() + 14 * double(route.znode->name.size()) + 8 : box.right() + 4;
        const double port = 2 * box.center().y() - portOf(route, false); // The outer lane ends lowest.
        route.points << QPointF(route.points.back().x(), port)
                     << QPointF(std::min(end, box.right() + 4), port);
    }
}

// --- Drawing ---

// A notification in flight is a faint line, with an arrow up to the point that it has reached.
void ClientsPanel::drawLine(const Route& route) {
    const ClientArrow& arrow = route.arrow;
    const Stroke stroke = strokeOf(arrow.notification);
    QPolygonF points = route.points;
    if (arrow.notification) std::reverse(points.begin(), points.end());

    canvas_.begin(Role::Link, arrow.key + QStringLiteral(":line"),
                  arrow.description + u'\n' + arrow.explanation);
    if (arrow.progress < 1) canvas_.line(points, {{stroke.tint.hue, 25}, 2});

    double remaining = 0;
    for (qsizetype index = 1; index < points.size(); ++index)
        remaining += QLineF(points[index - 1], points[index]).length() * arrow.progress;

    for (qsizetype index = 1; index < points.size(); ++index) {
        QLineF part(points[index - 1], points[index]);
        if (index + 1 == points.size() || remaining <= part.length()) {
            part.setLength(std::max(1.0, remaining));
            canvas_.arrow(part, stroke);
            break;
        }
        canvas_.line(QPolygonF() << part.p1() << part.p2(), stroke);
        remaining -= part.length();
    }
}

// Draws the servers' states at the right end of the area, with as much text as fits.
void ClientsPanel::drawEnsemble(const QRectF& area) {
    const auto& servers = input_.recording.sceneAt(input_.moment).servers;
    for (int detail = 2; detail >= 0; --detail) {
        const auto textOf = [&](ServerKey sid, const SceneServer& server) {
            const QString name = detail > 0 ? tr("server %1").arg(input_.nameOf(sid)) : input_.nameOf(sid);
            const QString state = stateWord(server.state);
            const bool named = !server.isUp() || captionHasWord(input_.caption, state);
            return detail > 1 && named ? name + u' ' + state : name;
        };

        double x = area.right() + 16;
        for (const auto& [sid, server] : servers)
            x -= 22 + widthOfText(textOf(sid, server), kQuietText) + 16;
        if (x < area.left()) continue;

        for (const auto& [sid, server] : servers) {
            canvas_
                .begin(Role::Label, QStringLiteral("ensemble:%1").arg(input_.nameOf(sid)),
                       ClassroomTooltips::of(server.state))
                .server = sid;
            canvas_.stateIcon(server.state, QRectF(x, area.center().y() - 9, 18, 18), server.inferred);
            x = canvas_.text(textOf(sid, server), kQuietText, {x + 22, area.center().y()}).right() + 16;
        }
        return;
    }
}

} // namespace

QSizeF minimumClientsSize(bool stacked, bool hasQuestion) {
    if (stacked) return {490, 700};
    return {840, hasQuestion ? 310.0 : 384.0};
}

void drawClients(Canvas& canvas, const DiagramInput& input, const QRectF& area) {
    ClientsPanel(canvas, input, area).draw();
}

} // namespace viv
