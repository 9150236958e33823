#include "ui/classroom/models/diagram.h"

#include "ui/classroom/models/classroom_tooltips.h"
#include "ui/classroom/models/diagram_panels.h"
#include "ui/classroom/models/replay_text.h"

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
constexpr double kPanelFooterHeight = 28;

bool isStackedDiagram(QSizeF size) {
    return size.height() > size.width();
}

double minimumServersWidth(std::size_t servers) {
    return std::max(400.0, minimumServersHeight(servers, true) + 20);
}

double captionHeightOf(const DiagramInput& input, bool stacked) {
    if (!input.captioned) return 0;
    return stacked ? 160 : 96;
}

// Returns the least area of the panel next to the servers. A replay can show the logs at any step.
QSizeF minimumPanelSize(const DiagramInput& input, std::size_t servers) {
    const QSizeF footer(0, input.captioned ? kPanelFooterHeight : 0);
    if (input.view == View::Timeline) return minimumTimelineSize(input) + footer;
    if (input.view == View::Logs || input.captioned) return minimumLogsSize(input) + footer;
    return {440, minimumVotesHeight(servers)};
}

// A step that is not about votes shows the panel that its caption refers to.
void drawDiagramPanel(Canvas& canvas, DiagramInput input, const QRectF& area) {
    if (input.showsChart) {
        canvas.begin(FrameItem::Role::Label, QStringLiteral("heading"));
        canvas.text(DiagramStatusText::tr("Zxid progress"), {.bold = true}, area.topLeft(),
                    Qt::AlignLeft | Qt::AlignTop);
        canvas.begin(FrameItem::Role::Background, QStringLiteral("chart")).bounds =
            area.adjusted(0, kPanelHeadingHeight - 6, 0, 0);
        return;
    }
    if (input.view == View::Timeline) return drawTimeline(canvas, input, area);
    if (input.step != nullptr && input.replay->write) return drawWrite(canvas, input, area);

    if (input.step != nullptr && input.step->kind == ReplayStep::Kind::Truncated) {
        input.view = View::Logs;
        input.caption = ReplayText::captionOf(input.recording, *input.replay, *input.step).reason;
    }
    if (input.step != nullptr) input.selected.reset();
    if (input.view == View::Logs) return drawLogs(canvas, input, area);
    drawVotes(canvas, input, area);
}

void drawPanelFooter(Canvas& canvas, const DiagramInput& input, const QRectF& area) {
    if (input.step == nullptr) return drawServersLegend(canvas, input, area);
    canvas.begin(FrameItem::Role::Label, QStringLiteral("place"));
    canvas.text(ReplayText::placeOf(*input.replay, *input.step), kQuietText,
                {area.right(), area.center().y()}, Qt::AlignRight | Qt::AlignVCenter);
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

ElectionScene DiagramInput::scene() const {
    return step != nullptr ? sceneOfStep(recording.sceneAt(moment), *step) : recording.sceneAt(moment);
}

Frame layOutDiagram(const DiagramInput& input, QSizeF size) {
    Canvas canvas(size);
    const double side = size.width() >= 1200 ? kWideSideMargin : kNarrowSideMargin;
    const double caption = captionHeightOf(input, isStackedDiagram(size));
    const QRectF area = QRectF({}, size).adjusted(side, kDiagramMargin, -side, -kDiagramMargin - caption);
    if (input.view == View::Clients) {
        drawClients(canvas, input, area);
        return canvas.releaseFrame();
    }
    const std::size_t count = input.recording.sceneAt(input.moment).servers.size();
    const QSizeF least = minimumPanelSize(input, count);
    QRectF servers = area, panel = area;
    if (isStackedDiagram(size)) {
        const double wanted = area.height() * (count <= 3 ? 0.55 : 0.48);
        const double available = area.height() - kDiagramMargin - least.height();
        servers.setHeight(
            std::max(std::min(wanted, available), minimumServersHeight(count, input.captioned)));
        panel.setTop(servers.bottom() + kDiagramMargin);
    } else {
        // Many servers need more room for the messages between them, and the votes for their reasons.
        const double usual = input.view == View::Votes ? 0.42 : 0.46;
        const double wanted = area.width() * (count > 5 || input.captioned ? 0.48 : usual);
        servers.setWidth(
            std::max(std::min(wanted, area.width() - side - least.width()), minimumServersWidth(count)));
        panel.setLeft(servers.right() + side);
    }

    if (input.captioned) {
        panel.setHeight(panel.height() - kPanelFooterHeight);
        drawCaption(canvas, input, {area.bottomLeft(), QSizeF(area.width(), caption)});
        drawPanelFooter(canvas, input, {panel.bottomLeft(), QSizeF(panel.width(), kPanelFooterHeight)});
    }
    drawServers(canvas, input, servers);
    drawDiagramPanel(canvas, input, panel);
    return canvas.releaseFrame();
}

QSizeF minimumDiagramSize(const DiagramInput& input, QSizeF available) {
    const bool stacked = isStackedDiagram(available);
    const QSizeF margins(2 * kNarrowSideMargin, 2 * kDiagramMargin + captionHeightOf(input, stacked));
    const QSizeF usual = stacked ? QSizeF(540, 760) : QSizeF(900, 400);
    if (input.view == View::Clients) return usual.expandedTo(minimumClientsSize(stacked) + margins);
    const std::size_t count = input.recording.sceneAt(input.moment).servers.size();
    const QSizeF panel = minimumPanelSize(input, count);
    const double servers = minimumServersHeight(count, input.captioned);
    const QSizeF needed = stacked ? QSizeF(std::max(panel.width(), minimumServersWidth(count)),
                                           servers + kDiagramMargin + panel.height())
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
    const ElectionScene scene = input.scene();
    const std::size_t shown = scene.servers.size();
    if (const std::size_t missing = input.recording.coverage().missing; missing > 0)
        return DiagramStatusText::tr("%1 of %2 servers shown").arg(shown).arg(shown + missing);
    if (ProtocolText::isPolled(scene))
        return DiagramStatusText::tr("%1 of %2 responding")
            .arg(shown - ProtocolText::unresponsive(scene).size())
            .arg(shown);
    const auto logs =
        std::ranges::count_if(scene.servers, [](const auto& each) { return !each.second.hasNoLog; });
    if (std::size_t(logs) < shown)
        return DiagramStatusText::tr("Logs of %1 of %2 servers").arg(logs).arg(shown);

    const int running = int(scene.running().size()), voters = scene.voters();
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
