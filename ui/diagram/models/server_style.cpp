#include "ui/diagram/models/server_style.h"

#include "ui/diagram/models/label_space.h"
#include "ui/replay/models/protocol_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <cstdint>
#include <vector>

namespace viv {

using zk::trace::ServerState;

namespace {

class ServerStyleText {
    Q_DECLARE_TR_FUNCTIONS(ServerStyleText)
};

constexpr double kDiscEdge = 3;

bool leadsOrIsStandalone(const SceneServer& server) {
    return server.state == ServerState::Leading || server.state == ServerState::Standalone;
}

std::optional<ServerKey> polledLeaderInScene(const ElectionScene& scene, const SceneServer& learner) {
    std::vector<ServerKey> leaders;
    std::vector<std::int64_t> epochs;
    for (const auto& [key, server] : scene.servers) {
        if (server.state != ServerState::Leading) continue;
        leaders.push_back(key);
        epochs.push_back(server.epoch);
    }

    const auto index = zk::ensemble::leaderOfPolled(learner.epoch, epochs);
    return index ? std::optional(leaders[*index]) : std::nullopt;
}

// Returns the largest style, up to the given one, in which the text fits the width.
TextStyle shrunkToFit(const QString& text, TextStyle style, double width) {
    style.size = std::clamp(int(style.size * width / measureText(text, style).width()), 1, style.size);
    return style;
}

TextStyle candidateChipStyle(double height) {
    return {.size = std::max(kSmallestText, int(height * 0.64)), .tint = {Hue::Ground}, .bold = true};
}

} // namespace

std::optional<ServerKey> supportedBy(const ElectionScene& scene, ServerKey key) {
    const SceneServer& server = scene.servers.at(key);
    if (!server.isUp() || server.hasNoLog) return {};
    if (leadsOrIsStandalone(server)) return key;

    const bool isLooking = server.state == ServerState::Looking;
    if (isLooking && !hasVoteBadge(server)) return {};
    if (server.inferred) return polledLeaderInScene(scene, server);
    if (!server.vote || server.vote->leader < 0) return {};
    return server.vote->leader;
}

Hue ownHueOf(const ElectionScene& scene, ServerKey key) {
    if (const auto id = scene.idOf(key)) return hueOfCandidate(*id);

    const auto hasKey = [key](const auto& each) { return ServerKey(each.first) == key; };
    return hueOfCandidate(std::ranges::find_if(scene.unidentified, hasKey)->first);
}

Hue supportedHueOf(const ElectionScene& scene, ServerKey key) {
    const auto supported = supportedBy(scene, key);
    return supported ? ownHueOf(scene, *supported) : Hue::Quiet;
}

Hue hueOfEpoch(const Recording& recording, std::int64_t epoch) {
    const ElectionScene& first = recording.firstScene();
    for (const auto& [key, server] : first.servers)
        if (leadsOrIsStandalone(server) && server.phase == Phase::Broadcast && server.epoch == epoch)
            return ownHueOf(first, key);

    // A leader reports its new epoch when it starts to serve, which is before its next change of state.
    const auto& events = recording.events();
    for (const auto& [key, changes] : recording.changes())
        for (const std::size_t index : changes) {
            const auto& changed = *events[index].as<zk::trace::StateChanged>();
            if (changed.state != ServerState::Leading || changed.epoch > epoch) continue;

            const auto next = std::find_if(
                events.begin() + std::ptrdiff_t(index) + 1, events.end(), [&](const auto& event) {
                    return event.server == events[index].server &&
                           event.template is<zk::trace::Serving, zk::trace::StateChanged>();
                });
            const auto* const serving = next != events.end() ? next->as<zk::trace::Serving>() : nullptr;
            if (serving != nullptr && serving->epoch == epoch) return ownHueOf(first, key);
        }
    return Hue::Quiet;
}

void drawServerDisc(Canvas& canvas, const ElectionScene& scene, ServerKey key, const QRectF& disc) {
    const SceneServer& server = scene.servers.at(key);
    const Hue hue = supportedHueOf(scene, key);
    const bool isSolid = leadsOrIsStandalone(server), isDown = !server.isUp() || server.hasNoLog;
    const double radius = disc.width() / 2;

    Stroke edge{{hue, isDown ? 35 : 100}, kDiscEdge};
    if (server.state == ServerState::Looking) edge.dash = Stroke::Dash::Dashed;
    if (server.state == ServerState::Observing) edge.width = 2;
    canvas.ellipse(disc, isSolid ? Tint{hue} : softTintOf(hue), edge);
    if (server.state == ServerState::Observing) canvas.ellipse(disc.adjusted(4, 4, -4, -4), {}, edge);

    const Hue ink = isSolid ? Hue::Ground : hue;
    const bool hasIcon = server.state == ServerState::Leading || (isDown && !server.inferred);
    if (hasIcon)
        canvas.stateIcon(server.state,
                         centredAt(disc.center() - QPointF(0, radius * 0.68), QSizeF(radius, radius) * 0.28),
                         false, ink);

    const TextStyle nameStyle{
        .size = int(radius * 0.68), .tint = {isSolid || isDown ? ink : Hue::Text}, .bold = true};
    const QString name =
        elideText(nameOf(scene, key), {.size = 12, .bold = true}, 1.5 * radius, Qt::ElideMiddle);
    canvas.text(name, shrunkToFit(name, nameStyle, 1.5 * radius), disc.center() - QPointF(0, radius * 0.2),
                Qt::AlignCenter);

    const QString state = ProtocolText::stateOf(server);
    const TextStyle stateStyle{
        .size = std::min(kSmallestText, qRound(radius * 0.26)), .tint = {ink}, .bold = true};
    const double room = 1.7 * radius - (server.state == ServerState::Observing ? 8 : 0);
    canvas.text(state, shrunkToFit(state, stateStyle, room), disc.center() + QPointF(0, radius * 0.375),
                Qt::AlignCenter);
}

bool hasVoteBadge(const SceneServer& server) {
    return server.state == ServerState::Looking && !server.observer && !server.inferred && server.vote &&
           server.vote->leader >= 0;
}

QRectF voteBadgeOf(const QRectF& disc) {
    const double radius = disc.width() / 2, width = std::max(88.0, 1.6 * radius);
    return {disc.center() + QPointF(-width / 2, 0.66 * radius), QSizeF(width, std::max(26.0, radius / 2))};
}

void drawVoteBadge(Canvas& canvas, const SceneServer& server, const QRectF& disc) {
    if (!hasVoteBadge(server)) return;

    const QRectF badge = voteBadgeOf(disc);
    const Sid candidate = server.vote.value().leader;
    const QString text = ServerStyleText::tr("Vote: %1").arg(candidate);
    canvas.box(badge, {hueOfCandidate(candidate)}, {{Hue::Ground}}, badge.height() / 2);
    canvas.text(text, shrunkToFit(text, {.tint = {Hue::Ground}, .bold = true}, badge.width() - 8),
                badge.center(), Qt::AlignCenter);
}

QSizeF candidateChipSize(Sid candidate, double height) {
    const double width = measureText(QString::number(candidate), candidateChipStyle(height)).width();
    return {std::max(height, width + 8), height};
}

void drawCandidateChip(Canvas& canvas, Sid candidate, QPointF centre, double height) {
    canvas.box(centredAt(centre, candidateChipSize(candidate, height)), {hueOfCandidate(candidate)}, {},
               height / 2);
    canvas.text(QString::number(candidate), candidateChipStyle(height), centre, Qt::AlignCenter);
}

void drawBrokenLink(Canvas& canvas, const QLineF& line) {
    constexpr Stroke kStroke{{Hue::Quiet, 45}, 2.5, Stroke::Dash::Dotted};
    const double half = 0.5 - std::min(0.2, 14 / std::max(line.length(), 1.0));
    canvas.line(QPolygonF() << line.p1() << line.pointAt(half), kStroke);
    canvas.line(QPolygonF() << line.p2() << line.pointAt(1 - half), kStroke);
}

} // namespace viv
