#include "ui/diagram/models/diagram_overview.h"

#include "ui/bridge/text.h"
#include "ui/diagram/models/classroom_tooltips.h"
#include "ui/diagram/models/diagram_panels.h"
#include "ui/diagram/models/label_space.h"
#include "ui/diagram/models/lesson_language.h"
#include "ui/diagram/models/overview_layout.h"
#include "ui/diagram/models/overview_movement.h"
#include "ui/diagram/models/server_style.h"

#include <QCoreApplication>
#include <QLineF>
#include <QStringList>
#include <QTransform>

#include <algorithm>
#include <chrono>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace viv {

namespace {

std::vector<ServerKey> overviewServers(const ElectionScene& scene) {
    std::vector<ServerKey> keys;
    for (const auto& [key, server] : scene.servers)
        keys.push_back(key);
    return keys;
}

std::span<const zk::lesson::SceneClient> overviewClients(const DiagramInput& input) {
    if (!input.overview.drawing.has(zk::lesson::Part::Clients)) return {};
    const std::span all(input.clients.clients);
    return all.first(std::min(all.size(), OverviewLayout::kMaxClients));
}

class OverviewPainter {
    Q_DECLARE_TR_FUNCTIONS(OverviewPainter)

  public:
    OverviewPainter(Canvas& canvas, const DiagramInput& input, const QRectF& area)
        : canvas_(canvas), input_(input), drawing_(input.overview.drawing), movement_(movementOf(input)),
          scene_(input.lesson ? input.recording.sceneAt(movement_.moment) : input.scene()),
          clients_(overviewClients(input)), layout_(area, overviewServers(scene_), clients_.size()) {}
    void draw();

  private:
    using Part = zk::lesson::Part;
    using Role = FrameItem::Role;
    using State = zk::trace::ServerState;
    using ClientState = zk::lesson::SceneClient::State;

    // A line of text next to a server.
    struct Row {
        enum class Kind { Committed, Pending, Note };
        Kind kind = Kind::Note;
        QString text{};
    };

    bool isDrawn(ServerKey key) const;
    bool follows(ServerKey follower, ServerKey leader) const;
    void drawLink(ServerKey one, ServerKey other);
    void drawServer(ServerKey key);
    std::vector<Row> rowsOf(ServerKey key) const;
    void drawRows(ServerKey key);
    void drawClient(std::size_t index);
    QString statusOf(const zk::lesson::SceneClient& client) const;
    QPolygonF routeOf(const TravellingMessage& message) const;
    void drawMessage(const TravellingMessage& message);

    Canvas& canvas_;
    const DiagramInput& input_;
    const zk::lesson::Drawing& drawing_;
    const OverviewMovement movement_;
    const ElectionScene scene_;
    const std::span<const zk::lesson::SceneClient> clients_;
    const OverviewLayout layout_;
};

void OverviewPainter::draw() {
    std::vector<ServerKey> servers = overviewServers(scene_);
    std::erase_if(servers, [this](ServerKey key) { return !isDrawn(key); });
    for (const ServerKey one : servers)
        for (const ServerKey other : servers)
            if (one < other) drawLink(one, other);

    for (std::size_t index = 0; index < clients_.size(); ++index)
        drawClient(index);
    for (const ServerKey key : servers) {
        drawServer(key);
        drawRows(key);
    }
    for (const TravellingMessage& message : movement_.messages)
        drawMessage(message);
}

// --- Servers ---

bool OverviewPainter::isDrawn(ServerKey key) const {
    if (!scene_.servers.contains(key)) return false;
    return drawing_.servers.empty() || drawing_.servers.contains(scene_.idOf(key).value());
}

// Returns true if the follower is connected to this leader, even if one of them is paused.
bool OverviewPainter::follows(ServerKey follower, ServerKey leader) const {
    const SceneServer& server = scene_.servers.at(follower);
    return server.state != State::Looking && server.vote && ServerKey(server.vote->leader) == leader;
}

// Two followers exchange nothing, so they have no link unless it is cut.
void OverviewPainter::drawLink(ServerKey one, ServerKey other) {
    const State first = scene_.servers.at(one).state, second = scene_.servers.at(other).state;
    const bool isDown = !zk::ensemble::isRunning(first) || !zk::ensemble::isRunning(second);
    const bool isCut = !isDown && !scene_.joined(one, other);
    const bool isLed = follows(one, other) || follows(other, one);
    if (!isDown && !isCut && !isLed && first != State::Looking && second != State::Looking) return;

    const QString name = QStringLiteral("link:%1:%2").arg(input_.nameOf(one), input_.nameOf(other));
    FrameItem& item = canvas_.begin(Role::Link, name);
    item.server = one;
    item.peer = other;

    const QPolygonF ends = layout_.link(one, other);
    const QLineF line(ends.front(), ends.back());
    if (isDown) return drawBrokenLink(canvas_, line);
    if (isCut) {
        canvas_.line(ends, {{Hue::Crashed}, 2.5, Stroke::Dash::Dotted});
        canvas_.cross(line.pointAt(0.14), 10, {{Hue::Crashed}, 4});
        return canvas_.describe(
            tr("The link between servers %1 and %2 is cut.").arg(input_.nameOf(one), input_.nameOf(other)));
    }

    const Hue hue = ownHueOf(scene_, follows(one, other) ? other : one);
    canvas_.line(ends, {isLed && drawing_.has(Part::States) ? Tint{hue} : Tint{Hue::Quiet, 50}, 3});
}

void OverviewPainter::drawServer(ServerKey key) {
    const SceneServer& server = scene_.servers.at(key);
    const QString name = input_.nameOf(key);
    const QRectF disc = layout_.disc(key);
    const bool hasState = drawing_.has(Part::States) || !server.isUp();
    FrameItem& item = canvas_.begin(Role::Server, QStringLiteral("server:%1").arg(name),
                                    hasState ? ClassroomTooltips::of(server.state) : QString());
    item.server = key;

    if (hasState) {
        drawServerDisc(canvas_, scene_, key, disc);
        canvas_.describe(tr("Server %1 is %2.").arg(name, ProtocolText::stateOf(server)));
    } else {
        const double radius = disc.width() / 2;
        canvas_.ellipse(disc, {Hue::Ground}, {{Hue::Text}, 3});
        canvas_.text(name, {.size = int(radius * 0.68), .bold = true},
                     disc.center() - QPointF(0, radius * 0.2), Qt::AlignCenter);
        canvas_.text(tr("Server"), kQuietText, disc.center() + QPointF(0, radius * 0.42), Qt::AlignCenter);
        canvas_.describe(tr("Server %1 is running.").arg(name));
    }

    // The timeout is drawn only while it visibly runs down.
    const QRectF ring = disc.adjusted(-7, -7, 7, 7);
    const TimerInterval& wait = server.silenceTimeout;
    if (server.isUp() && wait.runsAt(movement_.moment - std::chrono::milliseconds(200)) && !input_.clean)
        canvas_.arc(ring,
                    std::chrono::duration<double>(wait.until - movement_.moment) / (wait.until - wait.from),
                    {{Hue::Quiet}, 5});
    else if (input_.selected == key)
        canvas_.ellipse(ring, {}, {{supportedHueOf(scene_, key), 35}, 3});
    if (hasState) drawVoteBadge(canvas_, server, disc);
    item.bounds = disc;
}

// Returns the latest writes, as many as there is room for, and then the notes.
std::vector<OverviewPainter::Row> OverviewPainter::rowsOf(ServerKey key) const {
    const SceneServer& server = scene_.servers.at(key);
    const zk::lesson::ServerValues values = zk::lesson::valuesOf(server.log, input_.overview.writes);

    std::vector<Row> rows;
    if (drawing_.has(Part::Values)) {
        for (const zk::lesson::LoggedWrite& write : values.committed)
            rows.push_back({Row::Kind::Committed, writeText(write)});
        for (const zk::lesson::LoggedWrite& write : values.pending)
            rows.push_back({Row::Kind::Pending, writeText(write)});
        if (rows.empty() && !server.log.hasEarlier) rows.push_back({Row::Kind::Note, tr("no data")});
    }

    const auto& latest = values.pending.empty() ? values.committed : values.pending;
    if (drawing_.has(Part::Zxids) && !latest.empty())
        rows.push_back({Row::Kind::Note, tr("zxid %1").arg(zxidText(latest.back().zxid))});
    if (drawing_.has(Part::Epochs)) rows.push_back({Row::Kind::Note, tr("epoch %1").arg(server.epoch)});

    rows.erase(rows.begin(), rows.end() - std::ptrdiff_t(std::min(rows.size(), OverviewLayout::kMaxRows)));
    return rows;
}

void OverviewPainter::drawRows(ServerKey key) {
    const std::vector<Row> rows = rowsOf(key);
    const QString name = input_.nameOf(key);
    const bool isRunning = zk::ensemble::isRunning(scene_.servers.at(key).state);
    for (std::size_t index = 0; index < rows.size(); ++index) {
        const auto& [kind, text] = rows[index];
        const QRectF box = layout_.row(key, index, rows.size());
        TextStyle style{.size = 20, .tint = {isRunning ? Hue::Text : Hue::Quiet}, .bold = true};

        QString meaning = tr("Server %1: %2.").arg(name, text);
        if (kind == Row::Kind::Committed) meaning = tr("Server %1 has committed %2.").arg(name, text);
        if (kind == Row::Kind::Pending)
            meaning = tr("Server %1 has stored %2, but has not committed it.").arg(name, text);
        const QString prefix = kind == Row::Kind::Note ? QStringLiteral("note") : QStringLiteral("value");
        canvas_.begin(Role::Entry, QStringLiteral("%1:%2:%3").arg(prefix, name).arg(index), meaning);
        canvas_.describe(meaning);

        if (kind == Row::Kind::Committed) {
            canvas_.box(box, {Hue::Quiet, isRunning ? 12 : 5}, {}, 6);
        } else if (kind == Row::Kind::Pending) {
            style.tint = {supportedHueOf(scene_, key)};
            canvas_.box(box, {Hue::Ground}, {style.tint, 2, Stroke::Dash::Dashed}, 6);
        } else {
            style = {.size = 20, .tint = {Hue::Quiet}};
        }

        if (widthOfText(text, style) > box.width() - 8) style.size = kSmallestText;
        canvas_.text(elideText(text, style, box.width() - 4), style, box.center(), Qt::AlignCenter);
    }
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

void OverviewPainter::drawClient(std::size_t index) {
    const zk::lesson::SceneClient& client = clients_[index];
    const QString id = fromUtf8(client.name);
    const bool isActive = client.state == ClientState::Connected && !client.paused;

    // A first request travels before the client's session exists.
    std::optional<Sid> server;
    if (client.state == ClientState::Connected) server = client.server;
    for (const TravellingMessage& message : movement_.messages)
        if (message.client == client.name) server = std::max(message.from, message.to);
    if (server && isDrawn(*server)) {
        canvas_.begin(Role::Link, QStringLiteral("connection:") + id);
        canvas_.line(layout_.connection(index, *server),
                     {{Hue::Quiet, 50}, 3, isActive ? Stroke::Dash::Solid : Stroke::Dash::Dotted});
    }

    const QRectF box = layout_.client(index);
    const QString name = clients_.size() == 1 || id.isEmpty() ? tr("Client") : tr("Client %1").arg(id);
    const QString status = statusOf(client);
    canvas_.begin(Role::Client, QStringLiteral("client:") + id);
    canvas_.box(box, {isActive ? Hue::Ground : Hue::Raised},
                {{isActive ? Hue::Text : Hue::Quiet}, client.holdsLock && isActive ? 5.0 : 2.5}, 12);

    const TextStyle nameStyle{.size = 23, .tint = {isActive ? Hue::Text : Hue::Quiet}, .bold = true};
    canvas_.text(elideText(name, nameStyle, box.width() - 8), nameStyle,
                 box.center() - QPointF(0, status.isEmpty() ? 0 : 14), Qt::AlignCenter);
    canvas_.text(elideText(status, kQuietText, box.width() - 8), kQuietText, box.center() + QPointF(0, 16),
                 Qt::AlignCenter);
    canvas_.describe(
        tr("%1: %2.").arg(name, status.isEmpty() ? tr("on server %1").arg(client.server) : status));
}

// --- Messages ---

// Returns an empty route if the sender or the receiver is not drawn.
QPolygonF OverviewPainter::routeOf(const TravellingMessage& message) const {
    if (!message.client)
        return isDrawn(message.from) && isDrawn(message.to) ? layout_.link(message.from, message.to)
                                                            : QPolygonF();

    const auto client = std::ranges::find(clients_, *message.client, &zk::lesson::SceneClient::name);
    const Sid server = std::max(message.from, message.to);
    if (client == clients_.end() || !isDrawn(server)) return {};
    QPolygonF route = layout_.connection(std::size_t(client - clients_.begin()), server);
    if (message.to == 0) std::ranges::reverse(route);
    return route;
}

// Draws a pill with an arrowhead that points to the receiver.
void OverviewPainter::drawMessage(const TravellingMessage& message) {
    constexpr double kArrowRoom = 18, kWidestText = 140;
    const QPolygonF route = routeOf(message);
    if (route.isEmpty()) return;

    const TextStyle style{.tint = {Hue::Ground}, .bold = true};
    const QString text = elideText(message.text, style, kWidestText);
    const QSizeF size(widthOfText(text, style) + kArrowRoom + 26, 34);
    const QRectF pill = centredAt(centreOnRoute(route, size, message.way), size);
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
