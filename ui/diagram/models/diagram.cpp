#include "ui/diagram/models/diagram.h"

#include "ui/diagram/models/classroom_tooltips.h"
#include "ui/diagram/models/diagram_caption.h"
#include "ui/diagram/models/diagram_overview.h"
#include "ui/diagram/models/diagram_panels.h"
#include "ui/replay/models/replay_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <utility>

namespace viv {

using zk::trace::ServerState;

namespace {

class DiagramStatusText {
    Q_DECLARE_TR_FUNCTIONS(DiagramStatusText)
};

constexpr double kDiagramMargin = 8; // Above and below the diagram, and between stacked parts.
constexpr double kNarrowSideMargin = 16, kWideSideMargin = 32;
constexpr double kPanelFooterHeight = 28, kPanelButtonsHeight = 32;

bool isStackedDiagram(QSizeF size) {
    return size.height() > size.width();
}

double minimumServersWidth(std::size_t servers) {
    return std::max(400.0, minimumServersHeight(servers) + 20);
}

double sideMarginOf(QSizeF size) {
    return size.width() >= 1200 ? kWideSideMargin : kNarrowSideMargin;
}

// Returns the question below a panel of this width, or an empty frame.
Frame questionBelowPanel(const DiagramInput& input, double width) {
    const SlideQuestion* const question = questionInPanel(input);
    return question != nullptr ? layOutQuestion(*question, width, false) : Frame{.size = {width, 0}};
}

// Returns the least height of the panel, the legend and the question together.
double minimumColumnHeight(const DiagramInput& input, double width) {
    return minimumPanelSize(input).height() + kPanelFooterHeight +
           (input.hasPanelButtons ? kPanelButtonsHeight : 0) + questionBelowPanel(input, width).size.height();
}

// Returns the areas of the servers and of the column with the panel.
std::pair<QRectF, QRectF> divideDiagram(const DiagramInput& input, const QRectF& area, QSizeF whole) {
    const std::size_t count = input.recording.sceneAt(input.moment).servers.size();
    QRectF servers = area, column = area;
    if (isStackedDiagram(whole)) {
        const double wanted = area.height() * (count <= 3 ? 0.55 : 0.48);
        const double available = area.height() - kDiagramMargin - minimumColumnHeight(input, area.width());
        servers.setHeight(std::max(std::min(wanted, available), minimumServersHeight(count)));
        column.setTop(servers.bottom() + kDiagramMargin);
    } else {
        const double available = area.width() - sideMarginOf(whole) - minimumPanelSize(input).width();
        // A lesson's panel also has the rounds and the questions.
        const double wanted = area.width() * (input.lesson && count <= 5 ? 0.42 : 0.48);
        servers.setWidth(std::max(std::min(wanted, available), minimumServersWidth(count)));
        column.setLeft(servers.right() + sideMarginOf(whole));
    }
    return {servers, column};
}

// A step that is not about votes shows the panel that its caption refers to.
void drawDiagramPanel(Canvas& canvas, DiagramInput input, const QRectF& area) {
    if (input.showsChart) {
        canvas.begin(FrameItem::Role::Label, QStringLiteral("heading"));
        canvas.text(DiagramStatusText::tr("Zxid progress"), {.size = 20, .bold = true},
                    area.topLeft() + QPointF(0, 2), Qt::AlignLeft | Qt::AlignTop);
        canvas.begin(FrameItem::Role::Background, QStringLiteral("chart")).bounds =
            area.adjusted(0, kPanelHeadingHeight, 0, 0);
        return;
    }
    if (input.view == View::Timeline) return drawTimeline(canvas, input, area);
    if (input.step != nullptr && input.replay->write) return drawWrite(canvas, input, area);

    if (input.step != nullptr && input.step->kind == ReplayStep::Kind::Truncated) {
        input.view = View::Logs;
        input.caption = ReplayText::captionOf(input.recording, *input.replay, *input.step).title;
    }
    if (input.step != nullptr) input.selected.reset();
    if (input.view == View::Logs) return drawLogs(canvas, input, area);
    drawVotes(canvas, input, area);
}

// Explains the sign of sampled zxids at the bottom left of the area, if there are any. Returns its width.
double drawSampledNote(Canvas& canvas, const DiagramInput& input, const QRectF& area) {
    const auto isSampled = [](const auto& each) { return each.second.isSampled; };
    if (input.showsChart || std::ranges::none_of(input.recording.sceneAt(input.moment).servers, isSampled))
        return 0;

    canvas.begin(
        FrameItem::Role::Label, QStringLiteral("sampled"),
        DiagramStatusText::tr("Under load, zxids are only sampled, so a log may be slightly longer."));
    const QRectF note = canvas.text(DiagramStatusText::tr("≈ sampled"), kQuietText,
                                    {area.left(), area.bottom() - kPanelFooterHeight / 2});
    return note.width() + 16;
}

// Draws the place in a replay, or else the legend, at the bottom of the panel's area. Returns its top.
double drawPanelFooter(Canvas& canvas, const DiagramInput& input, QRectF area) {
    area.setLeft(area.left() + drawSampledNote(canvas, input, area));
    if (input.step != nullptr) {
        canvas.begin(FrameItem::Role::Label, QStringLiteral("place"));
        QString place = ReplayText::placeOf(*input.replay, *input.step);
        if (widthOfText(place, kQuietText) > area.width()) place.truncate(place.lastIndexOf(u" \u00b7 "));
        canvas.text(place, kQuietText, {area.right(), area.bottom() - kPanelFooterHeight / 2},
                    Qt::AlignRight | Qt::AlignVCenter);
        return area.bottom() - kPanelFooterHeight;
    }

    // Only a lesson's panel gives way to a second row, because the chart must keep its size.
    const double room =
        std::max(kPanelFooterHeight, input.lesson ? area.height() - minimumPanelSize(input).height() : 0);
    std::vector<LegendEntry> legend = serversLegend(input);
    while (legendHeight(legend, area.width()) > room)
        legend.pop_back();

    const double height = legendHeight(legend, area.width());
    const double top = area.bottom() - std::max(height, kPanelFooterHeight);
    canvas.legend(legend, {area.left(), (top + area.bottom() - height) / 2, area.width(), height});
    return top;
}

QString ensemblePhaseText(const ElectionScene& scene) {
    std::int64_t round = 0;
    std::optional<ServerKey> isolatedLeader;
    for (const auto& [key, server] : scene.servers) {
        if (server.state == ServerState::Standalone) return DiagramStatusText::tr("Standalone");
        if (server.state == ServerState::Leading) isolatedLeader = key;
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

    if (isolatedLeader)
        return DiagramStatusText::tr("Leader %1 cannot commit writes").arg(nameOf(scene, *isolatedLeader));
    return scene.running().empty() ? DiagramStatusText::tr("Stopped") : DiagramStatusText::tr("No leader");
}

} // namespace

ElectionScene DiagramInput::scene() const {
    ElectionScene shown = recording.sceneAt(moment);
    if (step != nullptr) return sceneOfStep(std::move(shown), *step);
    if (!lesson || since > moment) return shown;
    return zk::recording::withChangesSince(std::move(shown), recording.sceneAt(since));
}

// A replay can show the logs at any step, so the votes get the same width.
QSizeF minimumPanelSize(const DiagramInput& input) {
    if (input.view == View::Timeline) return minimumTimelineSize(input);
    const QSizeF logs = minimumLogsSize(input);
    if (input.view == View::Logs || !input.lesson) return logs;
    return {logs.width(), minimumVotesHeight(input.recording.sceneAt(input.moment).servers.size())};
}

Frame layOutDiagram(const DiagramInput& input, QSizeF size) {
    Canvas canvas(size);
    const double side = sideMarginOf(size);
    const double caption = captionHeight(input, size.width() - 2 * side, isStackedDiagram(size));
    const QRectF area = QRectF({}, size).adjusted(side, kDiagramMargin, -side, -kDiagramMargin - caption);
    if (input.captioned) drawCaption(canvas, input, {area.bottomLeft(), QSizeF(area.width(), caption)});
    if (input.view == View::Overview) {
        drawOverview(canvas, input, area.adjusted(0, input.hasPanelButtons ? kPanelButtonsHeight : 0, 0, 0));
        return canvas.releaseFrame();
    }
    if (input.view == View::Clients) {
        const Frame question = questionBelowPanel(input, area.width());
        const QRectF panel = area.adjusted(0, 0, 0, -question.size.height());
        canvas.add(question, panel.bottomLeft());
        drawClients(canvas, input, panel);
        return canvas.releaseFrame();
    }

    auto [servers, panel] = divideDiagram(input, area, size);
    // The chart's heading shares its row with the buttons.
    if (input.hasPanelButtons && !input.showsChart) panel.setTop(panel.top() + kPanelButtonsHeight);
    const Frame question = questionBelowPanel(input, panel.width());
    panel.setHeight(panel.height() - question.size.height());
    canvas.add(question, panel.bottomLeft());
    panel.setBottom(drawPanelFooter(canvas, input, panel));

    drawServers(canvas, input, servers);
    drawDiagramPanel(canvas, input, panel);
    return canvas.releaseFrame();
}

QSizeF minimumDiagramSize(const DiagramInput& input, QSizeF available) {
    const bool stacked = isStackedDiagram(available);
    const QRectF area(0, 0, available.width() - 2 * sideMarginOf(available), available.height());
    const QSizeF margins(2 * kNarrowSideMargin,
                         2 * kDiagramMargin + captionHeight(input, area.width(), stacked));
    const QSizeF usual = stacked ? QSizeF(540, 760) : QSizeF(900, 400);
    if (input.view == View::Overview) return usual.expandedTo(minimumOverviewSize(stacked) + margins);
    if (input.view == View::Clients) {
        const QSizeF question(0, questionBelowPanel(input, area.width()).size.height());
        return usual.expandedTo(minimumClientsSize(stacked, input.hasQuestion()) + question + margins);
    }

    const std::size_t count = input.recording.sceneAt(input.moment).servers.size();
    const QSizeF servers(minimumServersWidth(count), minimumServersHeight(count));
    const QSizeF least = minimumPanelSize(input);
    const double width = std::max(least.width(), divideDiagram(input, area, available).second.width());
    const double column = minimumColumnHeight(input, width);
    const QSizeF needed =
        stacked
            ? QSizeF(std::max(least.width(), servers.width()), servers.height() + kDiagramMargin + column)
            : QSizeF(servers.width() + kNarrowSideMargin + least.width(), std::max(servers.height(), column));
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
    if (input.lesson && input.lesson->exercise) return input.lesson->exercise->status;
    if (input.view == View::Overview) return {}; // It shows no term that its lesson has not introduced.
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
    QString phase = ensemblePhaseText(scene);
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
