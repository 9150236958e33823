// Draws the servers of a diagram with their timers, and combines them with the network and the messages.
#include "ui/diagram/models/diagram_servers.h"

#include "ui/bridge/text.h"
#include "ui/diagram/models/classroom_tooltips.h"
#include "ui/diagram/models/diagram_messages.h"
#include "ui/diagram/models/diagram_network.h"
#include "ui/diagram/models/diagram_values.h"
#include "ui/diagram/models/server_style.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>
#include <set>

namespace viv {

namespace {

class ServerText {
    Q_DECLARE_TR_FUNCTIONS(ServerText)
};

constexpr TextStyle kServerDetailStyle{.tint = {Hue::Quiet}};

enum class Countdown { FinalWait, SyncTimeout, Session };

LegendEntry countdownLegend(Countdown countdown) {
    using Thing = ClassroomTooltips::InDiagram;
    const auto entry = [](Hue hue, double width, const QString& text, Thing thing) {
        return LegendEntry{.kind = Shape::Kind::Arc,
                           .fill = {thing == Thing::Session ? Hue::Quiet : Hue::None},
                           .stroke = {{hue}, width},
                           .text = text,
                           .explanation = ClassroomTooltips::of(thing)};
    };

    switch (countdown) {
    case Countdown::FinalWait:
        return entry(Hue::Text, 3, ServerText::tr("200 ms final wait"), Thing::LastWait);
    case Countdown::SyncTimeout:
        return entry(Hue::Quiet, 5, ServerText::tr("sync timeout"), Thing::SyncTimeout);
    case Countdown::Session: break;
    }
    return entry(Hue::Text, 3, ServerText::tr("session timeout"), Thing::Session);
}

struct RunningCountdown {
    Countdown kind;
    TimerInterval wait;
};

// Returns the timer that decides what the server does next. A replay shows timers only in its waits.
std::optional<RunningCountdown> countdownOf(const SceneServer& server, const DiagramInput& input) {
    if (!server.isUp() || (input.step != nullptr && !input.step->isWait())) return {};
    const Instant moment = input.moment;
    // The overview has no legend, so it shows only a timeout that visibly runs down.
    if (input.view == View::Overview &&
        (input.clean || !server.silenceTimeout.runsAt(moment - ElectionScene::kFinalizeWait)))
        return {};
    if (server.silenceTimeout.runsAt(moment))
        return RunningCountdown{Countdown::SyncTimeout, server.silenceTimeout};
    if (server.finalizeWait.runsAt(moment))
        return RunningCountdown{Countdown::FinalWait, server.finalizeWait};
    return {};
}

// Returns, for each server that has lost clients, the timeout of the session that expires first. Only a
// leader expires sessions, so no timeout runs without one. The Logs view and the steps of an election
// leave clients out.
std::map<ServerKey, TimerInterval> expiringSessions(const DiagramInput& input, const ElectionScene& scene) {
    const Instant moment = input.moment;
    std::map<ServerKey, TimerInterval> first;
    if (input.view == View::Logs || input.step != nullptr || scene.sessions.empty() ||
        scene.predict().kind != Prediction::Kind::HasLeader)
        return first;
    for (const auto& [id, session] : scene.sessions) {
        if (!session.left.runsAt(moment) || !scene.servers.contains(session.server)) continue;
        const auto [found, isNew] = first.try_emplace(session.server, session.left);
        if (!isNew && session.left.until < found->second.until) found->second = session.left;
    }
    return first;
}

// Draws the remaining time as a shrinking arc.
void drawCountdown(Canvas& canvas, const RunningCountdown& countdown, Instant moment, const QRectF& square) {
    const TimerInterval& wait = countdown.wait;
    canvas.arc(square, double((wait.until - moment).count()) / double((wait.until - wait.from).count()),
               countdownLegend(countdown.kind).stroke);
}

std::vector<LegendEntry> countdownsLegend(const DiagramInput& input, const ElectionScene& scene) {
    std::set<Countdown> running;
    for (const auto& [key, server] : scene.servers)
        if (const auto countdown = countdownOf(server, input)) running.insert(countdown->kind);
    if (!expiringSessions(input, scene).empty()) running.insert(Countdown::Session);

    std::vector<LegendEntry> entries;
    for (const Countdown countdown : running)
        entries.push_back(countdownLegend(countdown));
    return entries;
}

bool isCatchingUp(const SceneServer& server) {
    return server.isUp() && (server.phase == Phase::Discovery || server.phase == Phase::Synchronisation);
}

// Returns the server's status, followed by an explanation of it. The text does not contain the remaining time
// of a timer, because it would then differ in every frame of an exported page.
QString explainServer(ServerKey key, const SceneServer& server, const DiagramInput& input) {
    if (server.hasNoLog)
        return ServerText::tr("Server %1 reported nothing, so its state is unknown.").arg(input.nameOf(key));

    QStringList lines = {
        ServerText::tr("Server %1, %2").arg(input.nameOf(key), ProtocolText::stateOf(server)),
        ServerText::tr("Epoch %1, last zxid %2")
            .arg(ProtocolText::epochOf(server), ProtocolText::zxidOf(server))};
    if (server.inferred) lines += ClassroomTooltips::of(ClassroomTooltips::InDiagram::Inferred);
    // A remote server that does not respond may still be running, so its state is not explained.
    if (server.inferred && !zk::ensemble::isRunning(server.state)) return lines.join(QLatin1Char('\n'));
    lines += QString();
    lines +=
        isCatchingUp(server) ? ClassroomTooltips::of(phaseOf(server)) : ClassroomTooltips::of(server.state);
    if (const auto countdown = countdownOf(server, input))
        lines += countdownLegend(countdown->kind).explanation;
    return lines.join(QLatin1Char('\n'));
}

// Reserves room next to a server, preferably on the outside of the ring, where no links pass.
std::optional<QRectF> placeNextToServer(LabelSpace& space, const Ring& ring, ServerKey key, QSizeF size,
                                        double reach) {
    const auto place = space.nearestFree(centredAt(ring.outside(key), size), reach);
    if (place) space.occupy(*place);
    return place;
}

constexpr QSizeF kWritingClientBox(124, 52), kSmallWritingClientBox(68, 28);

// Returns a place for the client of a write. If possible, no message of the write passes through it.
std::optional<QRectF> placeWritingClient(const ElectionScene& scene, ServerKey server, ServerKey leader,
                                         const Ring& ring, LabelSpace space) {
    constexpr double kArrowRoom = 22, kNear = 100, kAnywhere = 2000;
    constexpr int kPointsPerLink = 12;
    const QRectF disc = ring.body(server),
                 surroundings = disc.adjusted(-kArrowRoom, -kArrowRoom, kArrowRoom, kArrowRoom);

    LabelSpace clear = space;
    for (const auto& [key, other] : scene.servers)
        for (int point = 1; point < kPointsPerLink && scene.servers.contains(leader); ++point)
            clear.occupy(centredAt(ring.link(leader, key).pointAt(double(point) / kPointsPerLink), {8, 8}));
    const auto corner =
        clear.nearestFree(centredAt(2 * ring.outside(server) - disc.center(), kSmallWritingClientBox), kNear);

    clear.occupy(surroundings);
    if (const auto box = placeNextToServer(clear, ring, server, kWritingClientBox, kNear)) return box;
    if (corner) return corner;
    if (const auto box = placeNextToServer(clear, ring, server, kSmallWritingClientBox, 2 * kNear))
        return box;
    space.occupy(surroundings);
    return placeNextToServer(space, ring, server, kSmallWritingClientBox, kAnywhere);
}

// Draws the client of a replayed write, and its connection to the server's disc.
void drawWritingClient(Canvas& canvas, const Recording::Write& write, ReplayStep::Kind kind,
                       const QRectF& box, const QRectF& disc) {
    const auto [status, hue] = writingClientStatus(write, kind);
    QLineF line({std::clamp(disc.center().x(), box.left(), box.right()),
                 std::clamp(disc.center().y(), box.top(), box.bottom())},
                disc.center());
    line.setLength(line.length() - disc.width() / 2 - 2);
    canvas.begin(FrameItem::Role::Link, QStringLiteral("connection"));
    if (kind == ReplayStep::Kind::Requested)
        canvas.arrow(line, {{Hue::Text}, 4});
    else if (kind == ReplayStep::Kind::Responded)
        canvas.arrow({line.p2(), line.p1()}, {{hue}, 4});
    else
        canvas.line(QPolygonF() << line.p1() << line.p2(),
                    {{hue}, 2.5, hue == Hue::Crashed ? Stroke::Dash::Dotted : Stroke::Dash::Solid});

    canvas.begin(FrameItem::Role::Client, QStringLiteral("client"));
    canvas.box(box, {Hue::Ground}, {{hue}});
    const bool hasStatus = box.height() > kSmallWritingClientBox.height() + 1;
    canvas.text(ServerText::tr("Client"), {.bold = true}, box.center() - QPointF(0, hasStatus ? 11 : 0),
                Qt::AlignCenter);
    if (hasStatus) canvas.text(status, {.tint = {hue}}, box.center() + QPointF(0, 11), Qt::AlignCenter);
}

void drawExpiringSessions(Canvas& canvas, const DiagramInput& input, const ElectionScene& scene,
                          const Ring& ring, LabelSpace& space) {
    const LegendEntry look = countdownLegend(Countdown::Session);
    for (const auto& [key, wait] : expiringSessions(input, scene)) {
        const auto place = placeNextToServer(space, ring, key, {26, 26}, 200);
        if (!place) continue;
        const QString lost =
            ServerText::tr("A client has lost its connection to server %1.").arg(input.nameOf(key));
        canvas.begin(FrameItem::Role::Client, QStringLiteral("session:%1").arg(input.nameOf(key)),
                     oneAfterTheOther({lost, look.explanation}));
        canvas.ellipse(*place, {Hue::Ground});
        canvas.ellipse(place->adjusted(8, 8, -8, -8), look.fill);
        drawCountdown(canvas, {Countdown::Session, wait}, input.moment, place->adjusted(2, 2, -2, -2));
        canvas.describe(lost);
    }
}

// Labels the servers that have a leader but do not serve clients yet.
void drawServerPhases(Canvas& canvas, const ElectionScene& scene, const Ring& ring, LabelSpace& space) {
    for (const auto& [key, server] : scene.servers) {
        if (!isCatchingUp(server) || server.inferred) continue;
        const QString phase = QLatin1Char('(') + ProtocolText::of(phaseOf(server)) + QLatin1Char(')');
        const QSizeF size = measureText(phase, kServerDetailStyle);
        const auto place =
            placeNextToServer(space, ring, key, size, (ring.bounds(key).width() + size.width()) / 2 + 5);
        if (!place) continue;
        canvas
            .begin(FrameItem::Role::Label, QStringLiteral("phase:%1").arg(nameOf(scene, key)),
                   ClassroomTooltips::of(phaseOf(server)))
            .server = key;
        canvas.text(phase, kServerDetailStyle, place->center(), Qt::AlignCenter);
    }
}

} // namespace

void drawOneServer(Canvas& canvas, const DiagramInput& input, const ElectionScene& scene, ServerKey key,
                   const Ring& ring) {
    const SceneServer& server = scene.servers.at(key);
    const QString explanation = explainServer(key, server, input);
    FrameItem& item = canvas.begin(FrameItem::Role::Server,
                                   QStringLiteral("server:%1").arg(input.nameOf(key)), explanation);
    item.server = key;

    const QRectF disc = ring.body(key);
    drawServerDisc(canvas, scene, key, disc);
    if (input.selected == key)
        canvas.ellipse(disc.adjusted(-4.5, -4.5, 4.5, 4.5), {}, {{supportedHueOf(scene, key), 28}, 6});

    // At the end of a wait, only specks would be left of the other servers' countdowns.
    const bool waitIsOver =
        input.step != nullptr && input.step->isWait() && input.moment >= input.step->until;
    if (const auto countdown = countdownOf(server, input); countdown && !waitIsOver)
        drawCountdown(canvas, *countdown, input.moment, disc.adjusted(-6, -6, 6, 6));
    drawVoteBadge(canvas, server, disc);
    item.bounds = ring.bounds(key); // The corners of a timer's square are empty.

    const QString id = input.nameOf(key), state = ProtocolText::stateOf(server);
    canvas.describe(server.hasNoLog
                        ? explanation
                        : ServerText::tr("Server %1 is %2, with epoch %3 and zxid %4.")
                              .arg(id, state, ProtocolText::epochOf(server), ProtocolText::zxidOf(server)));
}

std::pair<QString, Hue> writingClientStatus(const Recording::Write& write, ReplayStep::Kind kind) {
    switch (kind) {
    case ReplayStep::Kind::LinksCut: return {ServerText::tr("ready"), Hue::Quiet};
    case ReplayStep::Kind::NoSession: return {ServerText::tr("no session"), Hue::Crashed};
    case ReplayStep::Kind::NoResponse: return {ServerText::tr("no response"), Hue::Crashed};
    case ReplayStep::Kind::Responded:
        if (write.outcome == Recording::Write::Outcome::Succeeded)
            return {ServerText::tr("success"), Hue::Text};
        return {ServerText::tr("error"), Hue::Crashed};
    default: return {ServerText::tr("waiting"), Hue::Quiet};
    }
}

double minimumServersHeight(std::size_t servers) {
    return Ring::minimumHeight(servers) + 2 * kRegionMargin;
}

std::vector<LegendEntry> serversLegend(const DiagramInput& input) {
    const ElectionScene& scene = input.recording.sceneAt(input.moment);
    std::vector<LegendEntry> legend = networkLegend(scene, partitionsOf(scene));
    for (LegendEntry& entry : countdownsLegend(input, scene))
        legend.push_back(std::move(entry));
    if (std::ranges::any_of(shownMessages(input, scene), &ShownMessage::lost))
        legend.push_back(lostMessageLegend());
    return legend;
}

void drawServers(Canvas& canvas, const DiagramInput& input, const QRectF& area) {
    const ElectionScene scene = input.scene();
    const Partitions partitions = partitionsOf(scene);
    const Ring ring(area.adjusted(kRegionMargin, kRegionMargin, -kRegionMargin, -kRegionMargin), scene);

    LabelSpace space(area);
    const std::vector<ShownMessage> messages = shownMessages(input, scene);
    drawNetwork(canvas, scene, partitions, ring, space);
    drawSupportLinks(canvas, input, scene, ring, messages);
    for (const auto& [key, server] : scene.servers)
        space.occupy(ring.bounds(key));

    // The panels have the zxids, and all but the chart have the epochs. Between more than three servers,
    // values would cover the messages.
    constexpr double kWidestValue = 120;
    zk::lesson::Drawing drawing{.parts = {}};
    if (scene.servers.size() <= 3) drawing.parts.insert(zk::lesson::Part::Values);
    if (input.showsChart) drawing.parts.insert(zk::lesson::Part::Epochs);
    if (!input.lesson) drawServerValues(canvas, input, scene, drawing, ring, kWidestValue, space);

    const auto write = input.step != nullptr ? input.replay->write : std::nullopt;
    const auto client = write && scene.servers.contains(write->server)
                            ? placeWritingClient(scene, write->server, input.step->leader, ring, space)
                            : std::nullopt;
    if (client) space.occupy(*client);
    drawExpiringSessions(canvas, input, scene, ring, space);
    if (!input.clean && input.step == nullptr && scene.servers.size() <= 3)
        drawServerPhases(canvas, scene, ring, space);

    drawMessages(canvas, input.recording, messages, ring, space);
    if (write && client)
        drawWritingClient(canvas, *write, input.step->kind, *client, ring.body(write->server));
    for (const auto& [key, server] : scene.servers)
        drawOneServer(canvas, input, scene, key, ring);
}

} // namespace viv
