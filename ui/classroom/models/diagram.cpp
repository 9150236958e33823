#include "ui/classroom/models/diagram.h"

#include "ui/classroom/models/classroom_tooltips.h"
#include "ui/classroom/models/diagram_panels.h"

#include <QCoreApplication>

#include <algorithm>

namespace viv {

using zk::trace::ServerState;

namespace {

class DiagramStatusText {
    Q_DECLARE_TR_FUNCTIONS(DiagramStatusText)
};

constexpr double kDiagramMargin = 8; // Above and below the diagram, and between stacked parts.
constexpr double kNarrowSideMargin = 16, kWideSideMargin = 32;

bool isStackedDiagram(QSizeF size) {
    return size.height() > size.width();
}

// Many servers form two columns, and the label of a message must fit between these.
double minimumServersWidth(std::size_t servers) {
    return servers <= 5 ? 400 : 490;
}

// Returns the least area of the panel next to the servers.
QSizeF minimumPanelSize(const DiagramInput& input, std::size_t servers) {
    const QSizeF caption(0, input.step != nullptr ? kStepCaptionHeight : 0);
    if (input.view == View::Logs) return minimumLogsSize(input) + caption;
    if (input.view == View::Timeline) return minimumTimelineSize(input) + caption;
    return QSizeF(440, minimumVotesHeight(servers)) + caption;
}

QString ensemblePhaseText(const ElectionScene& scene) {
    std::int64_t round = 0;
    std::optional<Sid> isolatedLeader;
    for (const auto& [sid, server] : scene.servers) {
        if (server.state == ServerState::Standalone) return DiagramStatusText::tr("Standalone");
        if (server.state == ServerState::Leading) isolatedLeader = sid;
        if (server.state == ServerState::Looking && server.vote && !server.polls && !server.observer)
            round = std::max(round, server.vote->round);
    }
    const auto epoch = [&scene] { return scene.servers.at(scene.predict().leader).epoch; };
    switch (phaseOf(scene)) {
    case Phase::Election:
        return round > 0 ? DiagramStatusText::tr("Election, round %1").arg(round)
                         : DiagramStatusText::tr("Election");
    case Phase::Discovery: return DiagramStatusText::tr("Discovery, new epoch");
    case Phase::Synchronisation: return DiagramStatusText::tr("Synchronisation, epoch %1").arg(epoch());
    case Phase::Broadcast: return DiagramStatusText::tr("Broadcast, epoch %1").arg(epoch());
    case Phase::Down: break;
    }
    if (isolatedLeader) return DiagramStatusText::tr("Leader %1 cannot commit writes").arg(*isolatedLeader);
    return scene.running().empty() ? DiagramStatusText::tr("Stopped") : DiagramStatusText::tr("No leader");
}

} // namespace

Frame layOutDiagram(const DiagramInput& input, QSizeF size) {
    Canvas canvas(size);
    const double side = size.width() >= 1200 ? kWideSideMargin : kNarrowSideMargin;
    const QRectF area = QRectF({}, size).adjusted(side, kDiagramMargin, -side, -kDiagramMargin);
    if (input.view == View::Clients) {
        drawClients(canvas, input, area);
        return canvas.take();
    }
    const std::size_t count = input.recording.sceneAt(input.moment).servers.size();
    const QSizeF least = minimumPanelSize(input, count);
    QRectF servers = area, panel = area;
    if (isStackedDiagram(size)) {
        const double wanted = area.height() * (count <= 3 ? 0.55 : 0.48);
        const double available = area.height() - kDiagramMargin - least.height();
        servers.setHeight(std::max(std::min(wanted, available), minimumServersHeight(count)));
        panel.setTop(servers.bottom() + kDiagramMargin);
    } else {
        // Many servers need more room for the messages between them, and the votes for their reasons.
        const double wanted = area.width() * (count > 5 ? 0.48 : input.view == View::Votes ? 0.42 : 0.46);
        servers.setWidth(
            std::max(std::min(wanted, area.width() - side - least.width()), minimumServersWidth(count)));
        panel.setLeft(servers.right() + side);
    }
    if (input.step != nullptr) {
        panel.setHeight(panel.height() - kStepCaptionHeight);
        drawStepCaption(canvas, input, {panel.bottomLeft(), QSizeF(panel.width(), kStepCaptionHeight)});
    }
    drawServers(canvas, input, servers);
    if (input.view == View::Votes)
        drawVotes(canvas, input, panel);
    else if (input.view == View::Logs)
        drawLogs(canvas, input, panel);
    else
        drawTimeline(canvas, input, panel);
    return canvas.take();
}

QSizeF minimumDiagramSize(const DiagramInput& input, QSizeF available) {
    const bool stacked = isStackedDiagram(available);
    const QSizeF margins(2 * kNarrowSideMargin, 2 * kDiagramMargin);
    const QSizeF usual = stacked ? QSizeF(540, 760) : QSizeF(900, 400);
    if (input.view == View::Clients) return usual.expandedTo(minimumClientsSize(stacked) + margins);
    const std::size_t count = input.recording.sceneAt(input.moment).servers.size();
    const QSizeF panel = minimumPanelSize(input, count);
    const double servers = minimumServersHeight(count);
    const QSizeF needed = stacked ? QSizeF(panel.width(), servers + kDiagramMargin + panel.height())
                                  : QSizeF(minimumServersWidth(count) + kNarrowSideMargin + panel.width(),
                                           std::max(servers, panel.height()));
    return usual.expandedTo(needed + margins);
}

Phase phaseOf(const SceneServer& server) {
    return server.phase == Phase::Discovery && server.log.sync ? Phase::Synchronisation : server.phase;
}

Phase phaseOf(const ElectionScene& scene) {
    const Prediction prediction = scene.predict();
    const auto anyServer = [&scene](const auto& matches) {
        return std::ranges::any_of(
            scene.servers, [&](const auto& each) { return each.second.isUp() && matches(each.second); });
    };
    if (prediction.kind != Prediction::Kind::HasLeader) {
        const bool electing = anyServer(
            [](const SceneServer& server) { return !server.observer && server.phase == Phase::Election; });
        return electing ? Phase::Election : Phase::Down;
    }
    const Phase phase = scene.servers.at(prediction.leader).phase;
    const bool catchingUp =
        anyServer([](const SceneServer& server) { return phaseOf(server) == Phase::Synchronisation; });
    return phase == Phase::Broadcast && catchingUp ? Phase::Synchronisation : phase;
}

QString statusOf(const DiagramInput& input) {
    const ElectionScene& scene = input.recording.sceneAt(input.moment);
    const int running = int(scene.running().size()), voters = scene.voters();
    if (const std::size_t unknown = ProtocolText::unresponsive(scene).size(); unknown > 0)
        return DiagramStatusText::tr("%1 of %2 responding")
            .arg(scene.servers.size() - unknown)
            .arg(scene.servers.size());
    if (input.view == View::Clients)
        return DiagramStatusText::tr("Ensemble: %1 of %2 running").arg(running).arg(voters);
    const QString phase = ensemblePhaseText(scene);
    if (voters < 2) return phase;
    if (scene.votesInGroups())
        return DiagramStatusText::tr("%1 · %2 of %3 running").arg(phase).arg(running).arg(voters);
    if (running == voters)
        return DiagramStatusText::tr("%1 · quorum: %2 of %3").arg(phase).arg(scene.needed()).arg(voters);
    return DiagramStatusText::tr("%1 · %2 of %3 running, quorum %4")
        .arg(phase)
        .arg(running)
        .arg(voters)
        .arg(scene.needed());
}

QString statusExplanation(const DiagramInput& input) {
    QStringList parts = {ClassroomTooltips::of(phaseOf(input.recording.sceneAt(input.moment))),
                         ClassroomTooltips::of(ClassroomTooltips::InDiagram::Majority)};
    parts.removeAll(QString());
    return parts.join(QStringLiteral("\n\n"));
}

} // namespace viv
