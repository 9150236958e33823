// Draws the servers of a diagram with their timers, and combines them with the network and the messages.
#include "ui/classroom/models/diagram.h"

#include "ui/bridge/text.h"
#include "ui/classroom/models/classroom_tooltips.h"
#include "ui/classroom/models/diagram_messages.h"
#include "ui/classroom/models/diagram_network.h"
#include "ui/common/models/state_look.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>
#include <set>

namespace viv {

namespace {

class ServerText {
    Q_DECLARE_TR_FUNCTIONS(ServerText)
};

// The legend always has room for two rows, so that the servers do not move when its entries change.
constexpr double kServerLegendHeight = 52;
constexpr TextStyle kServerZxidStyle{.fixed = true}, kServerDetailStyle{.tint = {Hue::Quiet}};

enum class Countdown { Resend, FinalWait, SyncTimeout, Session };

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
    case Countdown::Resend: return entry(Hue::Looking, 2, ServerText::tr("resend timer"), Thing::Resend);
    case Countdown::FinalWait:
        return entry(Hue::Looking, 5, ServerText::tr("200 ms final wait"), Thing::LastWait);
    case Countdown::SyncTimeout:
        return entry(Hue::Crashed, 4, ServerText::tr("sync timeout"), Thing::SyncTimeout);
    case Countdown::Session: break;
    }
    return entry(Hue::Crashed, 3, ServerText::tr("session timeout"), Thing::Session);
}

struct RunningCountdown {
    Countdown kind;
    TimerInterval wait;
};

// Returns the timer that decides what the server does next.
std::optional<RunningCountdown> countdownOf(const SceneServer& server, Instant moment) {
    if (!server.isUp()) return {};
    if (server.silenceTimeout.runsAt(moment))
        return RunningCountdown{Countdown::SyncTimeout, server.silenceTimeout};
    if (server.finalizeWait.runsAt(moment))
        return RunningCountdown{Countdown::FinalWait, server.finalizeWait};
    if (server.resendWait.runsAt(moment)) return RunningCountdown{Countdown::Resend, server.resendWait};
    return {};
}

// Returns, for each server that has lost clients, the timeout of the session that expires first. Only a
// leader expires sessions, so no timeout runs without one. The Logs view and the steps of an election
// leave clients out.
std::map<Sid, TimerInterval> expiringSessions(const DiagramInput& input, const ElectionScene& scene) {
    const Instant moment = input.moment;
    std::map<Sid, TimerInterval> first;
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

std::vector<LegendEntry> serverLegend(const DiagramInput& input, const ElectionScene& scene) {
    std::set<Countdown> running;
    bool observers = false, polled = false;
    for (const auto& [sid, server] : scene.servers) {
        if (const auto countdown = countdownOf(server, input.moment)) running.insert(countdown->kind);
        observers = observers || server.observer;
        polled = polled || server.inferred;
    }
    if (!expiringSessions(input, scene).empty()) running.insert(Countdown::Session);
    std::vector<LegendEntry> entries;
    if (observers || polled)
        entries.push_back({.kind = Shape::Kind::Ellipse,
                           .stroke = {{Hue::Quiet}, 2, Stroke::Dash::Dashed},
                           .text = polled ? ServerText::tr("polled server") : ServerText::tr("observer"),
                           .explanation = polled
                                              ? ClassroomTooltips::of(ClassroomTooltips::InDiagram::Inferred)
                                              : ClassroomTooltips::of(zk::trace::ServerState::Observing)});
    for (const Countdown countdown : running)
        entries.push_back(countdownLegend(countdown));
    return entries;
}

QString serverEpochText(const SceneServer& server) {
    return ServerText::tr("epoch %1").arg(server.epoch);
}

bool isCatchingUp(const SceneServer& server) {
    return server.isUp() && (server.phase == Phase::Discovery || server.phase == Phase::Synchronisation);
}

// Returns the server's status, followed by an explanation of it. The text does not contain the remaining time
// of a timer, because it would then differ in every frame of an exported page.
QString explainServer(Sid sid, const SceneServer& server, Instant moment) {
    QStringList lines = {
        ServerText::tr("Server %1, %2").arg(sid).arg(ProtocolText::of(server.state, server.inferred)),
        ServerText::tr("Epoch %1, last zxid %2").arg(server.epoch).arg(zxidText(server.zxid))};
    if (const QString why = ProtocolText::whyChanged(server); !why.isEmpty()) lines += why;
    if (server.inferred) lines += ClassroomTooltips::of(ClassroomTooltips::InDiagram::Inferred);
    // A remote server that does not respond may still be running, so its state is not explained.
    if (server.inferred && !zk::ensemble::isRunning(server.state)) return lines.join(QLatin1Char('\n'));
    lines += QString();
    lines +=
        isCatchingUp(server) ? ClassroomTooltips::of(phaseOf(server)) : ClassroomTooltips::of(server.state);
    if (const auto countdown = countdownOf(server, moment)) {
        lines += countdownLegend(countdown->kind).explanation;
        if (countdown->kind == Countdown::Resend)
            lines += ServerText::tr("Current interval: %1")
                         .arg(ProtocolText::time(server.resendWait.until - server.resendWait.from));
    }
    return lines.join(QLatin1Char('\n'));
}

// Draws the content of a disc. Returns the square for the server's timer.
QRectF fillServerDisc(Canvas& canvas, Sid sid, const SceneServer& server, const Ring& ring) {
    const QRectF disc = ring.body(sid);
    const double radius = disc.width() / 2, icon = radius * 0.4, x = disc.center().x();
    const QString id = QString::number(sid);
    const TextStyle idStyle{.size = id.size() > 2 ? 20 : int(radius * 0.56), .bold = true};
    const double idY = disc.center().y() - radius * 0.46;
    const double left = x - (icon + 6 + measureText(id, idStyle).width()) / 2;
    canvas.stateIcon(server.state, {left, idY - icon / 2, icon, icon}, server.inferred);
    canvas.text(id, idStyle, {left + icon + 6, idY});

    const double zxidY = disc.center().y() + radius * 0.1;
    const QString zxid = zxidText(server.zxid), name = QStringLiteral("zxid");
    const double zxidWidth = measureText(zxid, kServerZxidStyle).width();
    const double labelled = measureText(name, kServerDetailStyle).width() + 6 + zxidWidth;
    const double width = labelled <= 1.75 * radius ? labelled : zxidWidth;
    if (width > zxidWidth) canvas.text(name, kServerDetailStyle, {x - width / 2, zxidY});
    canvas.text(zxid, kServerZxidStyle, {x + width / 2 - zxidWidth, zxidY});
    canvas.text(serverEpochText(server), kServerDetailStyle, {x, zxidY + 22}, Qt::AlignCenter);

    canvas.text(ProtocolText::of(server.state, server.inferred),
                {.size = radius >= 62 ? 19 : 18, .tint = {hueOf(server.state)}, .bold = true},
                ring.stateBox(sid).center(), Qt::AlignCenter);
    return disc.adjusted(-7, -7, 7, 7);
}

// Draws the content of a card. Returns the square for the server's timer, which surrounds the icon.
QRectF fillServerCard(Canvas& canvas, Sid sid, const SceneServer& server, const Ring& ring, bool hasTimer) {
    const QRectF card = ring.body(sid);
    const bool compact = ring.form() == Ring::Form::SmallCard;
    const QPointF icon = card.topLeft() + QPointF(20, compact ? 16 : 18);
    canvas.stateIcon(server.state, centredAt(icon, hasTimer ? QSizeF(10, 10) : QSizeF(18, 18)),
                     server.inferred);
    canvas.text(QString::number(sid), {.size = 21, .bold = true}, icon + QPointF(17, 0));
    canvas.text(zxidText(server.zxid), kServerZxidStyle, {card.right() - 9, icon.y()},
                Qt::AlignRight | Qt::AlignVCenter);
    const QPointF state(card.center().x(), icon.y() + 24);
    canvas.text(ProtocolText::of(server.state, server.inferred),
                {.tint = {hueOf(server.state)}, .bold = true}, state, Qt::AlignCenter);
    if (!compact)
        canvas.text(serverEpochText(server), kServerDetailStyle, state + QPointF(0, 22), Qt::AlignCenter);
    return centredAt(icon, {21, 21});
}

void drawOneServer(Canvas& canvas, const DiagramInput& input, Sid sid, const SceneServer& server,
                   const Ring& ring) {
    FrameItem& item = canvas.begin(FrameItem::Role::Server, QStringLiteral("server:%1").arg(sid),
                                   explainServer(sid, server, input.moment));
    item.server = sid;
    item.bounds = ring.bounds(sid);
    const bool selected = input.selected == sid, disc = ring.form() == Ring::Form::Disc;
    const Tint fill = selected ? Tint{Hue::Accent, 14} : Tint{server.isUp() ? Hue::Ground : Hue::Raised};
    const Stroke outline{{hueOf(server.state)},
                         (disc ? 3.0 : 2.5) + (selected ? 1.5 : 0),
                         server.observer || server.inferred ? Stroke::Dash::Dashed : Stroke::Dash::Solid};
    if (disc)
        canvas.ellipse(ring.body(sid), fill, outline);
    else
        canvas.box(ring.body(sid), fill, outline, 10);
    const auto countdown = countdownOf(server, input.moment);
    const QRectF timer = disc ? fillServerDisc(canvas, sid, server, ring)
                              : fillServerCard(canvas, sid, server, ring, countdown.has_value());
    if (countdown) drawCountdown(canvas, *countdown, input.moment, timer);
    canvas.describe(ServerText::tr("Server %1 is %2, with epoch %3 and zxid %4.")
                        .arg(QString::number(sid), ProtocolText::of(server.state, server.inferred),
                             QString::number(server.epoch), zxidText(server.zxid)));
}

// Reserves room next to a server, preferably on the side of its state, where few links pass.
std::optional<QRectF> placeNextToServer(LabelSpace& space, const Ring& ring, Sid sid, QSizeF size,
                                        double reach) {
    const auto place = space.nearestFree(centredAt(ring.stateBox(sid).center(), size), reach);
    if (place) space.occupy(*place);
    return place;
}

void drawExpiringSessions(Canvas& canvas, const DiagramInput& input, const ElectionScene& scene,
                          const Ring& ring, LabelSpace& space) {
    const LegendEntry look = countdownLegend(Countdown::Session);
    for (const auto& [sid, wait] : expiringSessions(input, scene)) {
        const auto place = placeNextToServer(space, ring, sid, {26, 26}, 200);
        if (!place) continue;
        const QString lost = ServerText::tr("A client has lost its connection to server %1.").arg(sid);
        canvas.begin(FrameItem::Role::Client, QStringLiteral("session:%1").arg(sid),
                     oneAfterTheOther({lost, look.explanation}));
        canvas.ellipse(*place, {Hue::Ground});
        canvas.ellipse(place->adjusted(8, 8, -8, -8), look.fill);
        drawCountdown(canvas, {Countdown::Session, wait}, input.moment, place->adjusted(2, 2, -2, -2));
        canvas.describe(lost);
    }
}

// Labels the servers that have a leader but do not serve clients yet. Only discs leave room for this.
void drawServerPhases(Canvas& canvas, const ElectionScene& scene, const Ring& ring, LabelSpace& space) {
    if (ring.form() != Ring::Form::Disc) return;
    for (const auto& [sid, server] : scene.servers) {
        if (!isCatchingUp(server) || server.inferred) continue;
        const QString phase = QLatin1Char('(') + ProtocolText::of(phaseOf(server)) + QLatin1Char(')');
        const QSizeF size = measureText(phase, kServerDetailStyle);
        const auto place =
            placeNextToServer(space, ring, sid, size, (ring.bounds(sid).width() + size.width()) / 2 + 5);
        if (!place) continue;
        canvas
            .begin(FrameItem::Role::Label, QStringLiteral("phase:%1").arg(sid),
                   ClassroomTooltips::of(phaseOf(server)))
            .server = sid;
        canvas.text(phase, kServerDetailStyle, place->center(), Qt::AlignCenter);
    }
}

// Returns the width of the widest zxid or epoch. An ID of several digits shares a card's line with the zxid.
double widestServerNumber(const ElectionScene& scene) {
    double widest = 0;
    for (const auto& [sid, server] : scene.servers)
        widest = std::max({widest, measureText(serverEpochText(server), kServerDetailStyle).width() - 10,
                           measureText(zxidText(server.zxid), kServerZxidStyle).width() +
                               15 * double(QString::number(sid).size()) - 8});
    return widest;
}

} // namespace

double minimumServersHeight(std::size_t servers) {
    return Ring::minimumHeight(servers) + 2 * kRegionMargin + kServerLegendHeight;
}

void drawServers(Canvas& canvas, const DiagramInput& input, const QRectF& area) {
    const ElectionScene& scene = input.recording.sceneAt(input.moment);
    const Partitions partitions = partitionsOf(scene);
    const std::vector<ShownMessage> messages = shownMessages(input, scene);

    std::vector<LegendEntry> legend = networkLegend(scene, partitions);
    for (LegendEntry& entry : serverLegend(input, scene))
        legend.push_back(std::move(entry));
    if (std::ranges::any_of(messages, &ShownMessage::lost)) legend.push_back(lostMessageLegend());
    // A longer legend takes room from the servers, but never so much that they overlap.
    const double spare = std::max(0.0, area.height() - minimumServersHeight(scene.servers.size()));
    while (legendHeight(legend, area.width()) > kServerLegendHeight + spare)
        legend.pop_back();
    const double legendNeeds = legendHeight(legend, area.width());
    const QRectF stage = area.adjusted(0, 0, 0, -std::max(kServerLegendHeight, legendNeeds));

    const Ring ring(stage.adjusted(kRegionMargin, kRegionMargin, -kRegionMargin, -kRegionMargin),
                    ringOrder(partitions), widestServerNumber(scene));
    LabelSpace space(stage);
    drawNetwork(canvas, scene, partitions, ring, space);
    for (const auto& [sid, server] : scene.servers)
        space.occupy(ring.bounds(sid));
    drawExpiringSessions(canvas, input, scene, ring, space);
    if (!input.clean) drawServerPhases(canvas, scene, ring, space);
    drawMessages(canvas, input.recording, messages, ring, space);
    for (const auto& [sid, server] : scene.servers)
        drawOneServer(canvas, input, sid, server, ring);
    const double legendTop = stage.bottom() + (area.bottom() - stage.bottom() - legendNeeds) / 2;
    canvas.legend(legend, {area.left(), legendTop, area.width(), legendNeeds});
}

} // namespace viv
