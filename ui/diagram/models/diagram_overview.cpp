#include "ui/diagram/models/diagram_overview.h"

#include "ui/bridge/text.h"
#include "ui/diagram/models/diagram_clients_cards.h"
#include "ui/diagram/models/diagram_network.h"
#include "ui/diagram/models/diagram_panels.h"
#include "ui/diagram/models/diagram_servers.h"
#include "ui/diagram/models/diagram_values.h"
#include "ui/diagram/models/lesson_language.h"
#include "ui/diagram/models/overview_movement.h"
#include "ui/diagram/models/routes.h"
#include "ui/diagram/models/server_style.h"

#include <QCoreApplication>
#include <QLineF>
#include <QStringList>
#include <QTransform>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

namespace viv {

namespace {

constexpr std::size_t kMaxOverviewClients = 4;
constexpr QSizeF kOverviewClient(176, 76);
constexpr double kOverviewGap = 6;

// Only a lesson introduces the parts one at a time.
zk::lesson::Drawing overviewDrawingOf(const DiagramInput& input) {
    using enum zk::lesson::Part;
    return input.lesson ? input.overview.drawing
                        : zk::lesson::Drawing{.parts = {Clients, Values, States, Zxids, Epochs}};
}

DiagramInput inputAtMoment(DiagramInput input, Instant moment) {
    input.moment = moment;
    return input;
}

bool isTallOverview(const QRectF& area) {
    return area.height() > area.width();
}

double widestOverviewValue(const ElectionScene& scene) {
    return scene.servers.size() <= 3 ? 190 : 140;
}

// The clients are at the left, or at the top of a tall area. Of three servers, the one with the largest ID
// usually leads, so it faces them.
Ring overviewRingOf(const QRectF& area, const ElectionScene& scene) {
    const bool isTriangle = scene.servers.size() == 3;
    const QRectF inside = area.adjusted(kRegionMargin, kRegionMargin, -kRegionMargin, -kRegionMargin);
    if (isTallOverview(area)) {
        constexpr double kSide = 20, kAbove = 190, kBelow = 116;
        return {inside.adjusted(kSide, isTriangle ? kAbove : kAbove / 2, -kSide, -kBelow), scene,
                isTriangle ? 120.0 : 0.0};
    }

    const double values = widestOverviewValue(scene);
    return {inside.adjusted(kOverviewClient.width() + values, 0, -values - kOverviewGap, 0), scene,
            isTriangle ? 30.0 : 0.0};
}

class OverviewPainter {
    Q_DECLARE_TR_FUNCTIONS(OverviewPainter)

  public:
    OverviewPainter(Canvas& canvas, const DiagramInput& input, const QRectF& area)
        : canvas_(canvas), area_(area), drawing_(overviewDrawingOf(input)), movement_(movementOf(input)),
          input_(inputAtMoment(input, movement_.moment)), scene_(input_.scene()),
          ring_(overviewRingOf(area, scene_)), space_(area) {}
    void draw();

  private:
    using Part = zk::lesson::Part;
    using Role = FrameItem::Role;
    using ClientState = zk::lesson::SceneClient::State;

    struct Client {
        zk::lesson::SceneClient state;
        QString status;
        QRectF box{};
        QPolygonF route{}; // It leads to the client's server, and is empty if there is none.
    };

    bool isDrawn(ServerKey key) const { return includesServer(drawing_, scene_, key); }
    void drawLinks(const std::vector<ShownMessage>& messages);
    void drawServer(ServerKey key);
    QString statusOf(const zk::lesson::SceneClient& client) const;
    void placeClients();
    void routeClients(const Frame& values);
    void drawClient(const Client& client);
    QPolygonF routeOf(const TravellingMessage& message) const;
    void drawMessage(const TravellingMessage& message);

    Canvas& canvas_;
    const QRectF area_;
    const zk::lesson::Drawing drawing_;
    const OverviewMovement movement_;
    const DiagramInput input_;
    const ElectionScene scene_;
    const Ring ring_;
    LabelSpace space_;
    std::vector<Client> clients_;
};

void OverviewPainter::draw() {
    std::vector<ShownMessage> messages;
    if (!input_.lesson) messages = shownMessages(input_, scene_);
    for (ShownMessage& message : messages) {
        const std::size_t sending = input_.recording.messages()[message.index].sending;
        message.label = plainMessageText(input_.recording, input_.recording.events()[sending]);
    }
    drawLinks(messages);

    placeClients();
    for (const auto& [key, server] : scene_.servers)
        space_.occupy(ring_.bounds(key));

    // The values leave the way from the clients to the nearest of three servers free.
    LabelSpace room = space_;
    if (!isTallOverview(area_) && scene_.servers.size() == 3) {
        const QRectF nearest = ring_.body(scene_.servers.rbegin()->first);
        room.occupy({area_.left(), nearest.center().y() - 20, nearest.left() - area_.left(), 40});
    }
    Canvas values(area_.size());
    drawServerValues(values, input_, scene_, drawing_, ring_, widestOverviewValue(scene_), room);
    for (const FrameItem& item : values.frame().items)
        space_.occupy(item.bounds);

    routeClients(values.frame());
    for (const Client& client : clients_)
        drawClient(client);
    drawMessages(canvas_, input_.recording, messages, ring_, space_);
    for (const auto& [key, server] : scene_.servers)
        if (isDrawn(key)) drawServer(key);
    canvas_.add(values.frame(), {});

    for (const TravellingMessage& message : movement_.messages)
        drawMessage(message);
}

// --- Servers ---

void OverviewPainter::drawLinks(const std::vector<ShownMessage>& messages) {
    if (drawing_.has(Part::States) && drawing_.servers.empty()) {
        drawNetwork(canvas_, scene_, partitionsOf(scene_), ring_, space_);
        return drawSupportLinks(canvas_, input_, scene_, ring_, messages);
    }

    // Until a lesson has introduced the states of all servers, their links have no colour.
    for (const auto& [key, server] : scene_.servers) {
        const auto leader = supportedBy(scene_, key);
        if (!leader || leader == key || !isDrawn(key) || !isDrawn(*leader)) continue;

        const QLineF line = ring_.link(*leader, key);
        canvas_.begin(Role::Link,
                      QStringLiteral("supports:%1:%2").arg(input_.nameOf(key), input_.nameOf(*leader)));
        if (scene_.joined(key, *leader))
            canvas_.line(QPolygonF() << line.p1() << line.p2(), {{Hue::Quiet, 50}, 3});
        else
            drawBrokenLink(canvas_, line);
    }
}

void OverviewPainter::drawServer(ServerKey key) {
    if (drawing_.has(Part::States) || !scene_.servers.at(key).isUp())
        return drawOneServer(canvas_, input_, scene_, key, ring_);

    const QString name = input_.nameOf(key), running = tr("Server %1 is running.").arg(name);
    const QRectF disc = ring_.body(key);
    const double radius = disc.width() / 2;
    canvas_.begin(Role::Server, QStringLiteral("server:%1").arg(name), running).server = key;
    canvas_.ellipse(disc, {Hue::Ground}, {{Hue::Text}, 3});
    canvas_.text(tr("Server"), kQuietText, disc.center() - QPointF(0, radius * 0.4), Qt::AlignCenter);
    canvas_.text(name, {.size = int(radius * 0.68), .bold = true}, disc.center() + QPointF(0, radius * 0.22),
                 Qt::AlignCenter);
    canvas_.describe(running);
}

// --- Clients ---

QString OverviewPainter::statusOf(const zk::lesson::SceneClient& client) const {
    if (!client.label.empty()) return plainTextOf(client.label).simplified();
    if (client.paused) return tr("frozen");
    switch (client.state) {
    case ClientState::Connecting: return tr("connecting");
    case ClientState::Disconnected: return tr("disconnected");
    case ClientState::Expired: return tr("session expired");
    case ClientState::Closed: return tr("session closed");
    case ClientState::Connected: break;
    }

    if (client.pending) return tr("waiting");
    if (client.holdsLock) return tr("holds the lock");
    const bool watches =
        std::ranges::count(input_.clients.watches, client.name, &zk::lesson::SceneWatch::client) > 0;
    return watches ? tr("watching") : QString();
}

// The client of a replayed write takes the place of the lesson's clients.
void OverviewPainter::placeClients() {
    if (input_.step != nullptr && input_.replay->write) {
        const Recording::Write& write = *input_.replay->write;
        const auto [status, hue] = writingClientStatus(write, input_.step->kind);
        const ClientState state = hue == Hue::Crashed ? ClientState::Disconnected : ClientState::Connected;
        clients_.push_back(
            {{.name = {}, .state = state, .server = write.server, .label = {}, .command = {}, .response = {}},
             status});
    } else if (drawing_.has(Part::Clients)) {
        for (const zk::lesson::SceneClient& client : input_.clients.clients)
            if (clients_.size() < kMaxOverviewClients) clients_.push_back({client, statusOf(client)});
    }

    const bool isTall = isTallOverview(area_);
    const double count = double(clients_.size());
    QSizeF size = kOverviewClient;
    double& extent = isTall ? size.rwidth() : size.rheight();
    const double pitch =
        std::min((isTall ? area_.width() : area_.height()) / std::max(count, 1.0), 2.2 * extent);
    extent = std::min(extent, pitch - kOverviewGap);

    // With more than three servers, values are in the middle of the left side, so one client is at the top.
    QPointF centre(area_.left() + size.width() / 2, area_.center().y() - pitch * (count - 1) / 2);
    if (scene_.servers.size() > 3 && clients_.size() == 1)
        centre.setY(ring_.body(scene_.servers.begin()->first).center().y());
    if (isTall) centre = {area_.center().x() - pitch * (count - 1) / 2, area_.top() + size.height() / 2};
    for (Client& client : clients_) {
        client.box = centredAt(centre, size);
        space_.occupy(client.box);
        centre += isTall ? QPointF(pitch, 0) : QPointF(0, pitch);
    }
}

void OverviewPainter::routeClients(const Frame& values) {
    for (Client& client : clients_) {
        // A first request travels before the client's session exists.
        std::optional<Sid> server;
        if (client.state.state == ClientState::Connected) server = client.state.server;
        for (const TravellingMessage& message : movement_.messages)
            if (message.client == client.state.name) server = std::max(message.from, message.to);
        if (!server || !isDrawn(*server)) continue;

        std::vector<QRectF> obstacles;
        for (const FrameItem& item : values.items)
            obstacles.push_back(item.bounds);
        for (const auto& [key, other] : scene_.servers)
            if (key != *server) obstacles.push_back(ring_.bounds(key));

        const QRectF& box = client.box;
        const QPointF start = isTallOverview(area_) ? QPointF(box.center().x(), box.bottom())
                                                    : QPointF(box.right(), box.center().y());
        client.route = routeToDisc(start, ring_.body(*server), obstacles, area_);
    }
}

void OverviewPainter::drawClient(const Client& client) {
    const QString id = fromUtf8(client.state.name);
    const bool isActive = client.state.state == ClientState::Connected && !client.state.paused;
    if (!client.route.isEmpty()) {
        canvas_.begin(Role::Link, QStringLiteral("connection:") + id);
        canvas_.line(client.route,
                     {{Hue::Quiet, 50}, 3, isActive ? Stroke::Dash::Solid : Stroke::Dash::Dotted});
    }

    const QRectF& box = client.box;
    const QString& status = client.status;
    const QString name = clients_.size() == 1 || id.isEmpty() ? tr("Client") : tr("Client %1").arg(id);
    const QString description =
        tr("%1: %2.").arg(name, status.isEmpty() ? tr("on server %1").arg(client.state.server) : status);
    canvas_.begin(Role::Client, QStringLiteral("client:") + id,
                  description + u'\n' + clientExplanation(client.state));
    canvas_.box(box, {isActive ? Hue::Ground : Hue::Raised},
                {{isActive ? Hue::Text : Hue::Quiet}, client.state.holdsLock && isActive ? 5.0 : 2.5}, 12);

    const TextStyle nameStyle{.size = 23, .tint = {isActive ? Hue::Text : Hue::Quiet}, .bold = true};
    canvas_.text(elideText(name, nameStyle, box.width() - 8), nameStyle,
                 box.center() - QPointF(0, status.isEmpty() ? 0 : 14), Qt::AlignCenter);
    canvas_.text(elideText(status, kQuietText, box.width() - 8), kQuietText, box.center() + QPointF(0, 16),
                 Qt::AlignCenter);
    canvas_.describe(description);
}

// --- Messages ---

// Returns an empty route if the sender or the receiver is not drawn.
QPolygonF OverviewPainter::routeOf(const TravellingMessage& message) const {
    if (!message.client) {
        if (!isDrawn(message.from) || !isDrawn(message.to)) return {};
        const QLineF line = ring_.route(message.from, message.to);
        return QPolygonF() << line.p1() << line.p2();
    }

    const auto client =
        std::ranges::find_if(clients_, [&](const Client& each) { return each.state.name == message.client; });
    if (client == clients_.end()) return {};
    QPolygonF route = client->route;
    if (message.to == 0) std::ranges::reverse(route);
    return route;
}

// Draws a pill with an arrowhead that points to the receiver.
void OverviewPainter::drawMessage(const TravellingMessage& message) {
    constexpr double kArrowRoom = 18, kWidestText = 170;
    const QPolygonF route = routeOf(message);
    if (route.isEmpty()) return;

    const TextStyle style{.tint = {Hue::Ground}, .bold = true};
    const QString text = elideText(message.text, style, kWidestText);
    const QSizeF size(widthOfText(text, style) + kArrowRoom + 26, 34);

    // The links of many servers meet at their leader, so their messages stay near the middle.
    const bool isCrowded = !message.client && scene_.servers.size() > 3;
    QRectF pill = centredAt(centreOnRoute(route, size, isCrowded ? message.way / 2 : message.way), size);
    pill = space_.isFree(pill) ? pill : space_.nearestFree(pill, 2 * size.height()).value_or(pill);
    space_.occupy(pill);

    const QString key = QStringLiteral("message:%1:%2:%3").arg(message.from).arg(message.to);
    canvas_.begin(Role::Message, key.arg(fromUtf8(message.client.value_or(""))), message.explanation);
    canvas_.box(pill, {message.hue}, {{Hue::Ground}, 3}, size.height() / 2);

    const QLineF heading(route.front(), route.back());
    const double side = heading.dx() < 0 ? -1 : 1;
    const QPolygonF head =
        QTransform().rotate(-heading.angle()).map(QPolygonF({{8, 0}, {-7, -6}, {-3, 0}, {-7, 6}}));
    canvas_.polygon(head.translated(pill.center() + QPointF(side * (size.width() / 2 - kArrowRoom), 0)),
                    {Hue::Ground});
    canvas_.text(text, style, pill.center() - QPointF(side * kArrowRoom / 2, 0), Qt::AlignCenter);
    canvas_.describe(tr("Message: %1.").arg(text));
}

} // namespace

void drawOverview(Canvas& canvas, const DiagramInput& input, const QRectF& area) {
    OverviewPainter(canvas, input, area).draw();
}

QSizeF minimumOverviewSize(bool stacked) {
    return stacked ? QSizeF(500, 720) : QSizeF(940, 340);
}

bool hasSentenceCaption(const DiagramInput& input) {
    return input.lesson && input.lesson->isSentence && !input.lesson->question &&
           input.lesson->problem.isEmpty();
}

void drawSentenceCaption(Canvas& canvas, const QString& sentence, const QRectF& area) {
    constexpr double kLeading = 1.3;
    TextStyle style{.size = 27, .bold = true};
    const auto heightOf = [&](double width) {
        return double(wrapText(sentence, style, width).size()) * style.size * kLeading;
    };
    while (style.size > kSmallestText && heightOf(area.width()) > area.height())
        style.size -= 1;

    // The lines get similar lengths, so that the last one is not a single word.
    const double height = heightOf(area.width());
    double width = area.width();
    while (width > area.width() / 2 && heightOf(width - 20) <= height)
        width -= 20;

    canvas.begin(FrameItem::Role::Label, QStringLiteral("caption"));
    QPointF centre = area.center() - QPointF(0, (height - style.size * kLeading) / 2);
    for (const QString& line : wrapText(sentence, style, width)) {
        canvas.text(line, style, centre, Qt::AlignCenter);
        centre.ry() += style.size * kLeading;
    }
    canvas.describe(sentence);
}

} // namespace viv
