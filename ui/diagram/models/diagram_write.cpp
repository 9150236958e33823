// Draws the panel for the replay of a write: the logs that have it, and its acknowledgements.
#include "ui/diagram/models/diagram_panels.h"

#include "ui/bridge/text.h"
#include "ui/diagram/models/diagram_logs_columns.h"
#include "ui/diagram/models/server_style.h"

#include <QCoreApplication>

#include <algorithm>
#include <cstddef>
#include <set>
#include <vector>

namespace viv {

namespace {

class WritePanelText {
    Q_DECLARE_TR_FUNCTIONS(WritePanelText)
};

constexpr double kWriteBarHeight = 66, kWriteCellGap = 6, kWriteCellPadding = 10, kWriteIdWidth = 36;

QString writeEntryText(zk::Zxid zxid, bool committed) {
    return (committed ? WritePanelText::tr("%1 committed") : WritePanelText::tr("%1 logged, not committed"))
        .arg(zxidText(zxid));
}

// Returns the zxids of the columns before the write, which are the last ones in the leader's log and the
// end of every other log. Under load there are none, because the sampled logs would differ although the true
// ones are equal.
std::vector<zk::Zxid> zxidsBeforeWrite(const ElectionScene& scene, const ReplayStep& step) {
    const auto leader = scene.servers.find(step.leader);
    const auto isSampled = [](const auto& each) { return each.second.isSampled; };
    if (leader == scene.servers.end() || std::ranges::any_of(scene.servers, isSampled)) return {};

    std::set<zk::Zxid> zxids;
    for (const zk::ensemble::LogEntry& entry : leader->second.log.entries)
        zxids.insert(entry.zxid);
    for (const auto& [key, server] : scene.servers)
        if (!server.log.entries.empty()) zxids.insert(server.log.entries.back().zxid);
    return {zxids.begin(), step.progress.zxid ? zxids.lower_bound(*step.progress.zxid) : zxids.end()};
}

void drawWriteRow(Canvas& canvas, ServerKey key, const ElectionScene& scene, const ReplayStep& step,
                  const QRectF& row) {
    const SceneServer& server = scene.servers.at(key);
    const ReplayStep::Progress& progress = step.progress;
    const Hue hue = ownHueOf(scene, step.leader);
    const QString name = nameOf(scene, key);
    canvas.begin(FrameItem::Role::Entry, QStringLiteral("write:%1").arg(name)).server = key;
    canvas.text(name, {.bold = true}, {row.left() + 4, row.center().y()});

    const std::vector<zk::Zxid> columns = zxidsBeforeWrite(scene, step);
    const zk::Zxid zxid = progress.zxid.value_or(columns.empty() ? zk::Zxid() : columns.back());
    const double ownWidth = widthOfText(writeEntryText(zxid, false), {}) + 2 * kWriteCellPadding;
    const QRectF own(row.right() - ownWidth, row.top(), ownWidth, row.height());
    const double room = own.left() - row.left() - kWriteIdWidth;
    const double pitch = widthOfText(zxidText(zxid), {}) + kWriteCellPadding + kWriteCellGap;
    const auto count = std::min(std::size_t(std::clamp(int(room / pitch), 0, 2)), columns.size());

    const double width = room / double(std::max<std::size_t>(count, 1));
    for (std::size_t column = 0; column < count; ++column) {
        const auto earlier = std::ranges::find(server.log.entries, columns[columns.size() - count + column],
                                               &zk::ensemble::LogEntry::zxid);
        if (earlier == server.log.entries.end()) continue;

        // Within the write's own epoch, a busy lab does not report each commit.
        const QRectF cell(row.left() + kWriteIdWidth + width * double(column), row.top(),
                          width - kWriteCellGap, row.height());
        const bool isLeftOver =
            !earlier->committed && (earlier->zxid.epoch() < zxid.epoch() || server.phase == Phase::Election);
        if (isLeftOver || awaitsQuorum(scene, earlier->zxid))
            canvas.box(cell, {Hue::Ground}, {{hue}, 2, Stroke::Dash::Dashed}, 6);
        else
            canvas.box(cell, {Hue::Raised}, {{Hue::Quiet, 45}}, 6);
        canvas.text(zxidText(earlier->zxid), kQuietText, cell.center(), Qt::AlignCenter);
    }

    const bool committed = std::ranges::count(progress.committed, key) > 0;
    if (!committed && std::ranges::count(progress.logged, key) == 0) return;
    canvas.box(own, committed ? softTintOf(hue) : Tint{Hue::Ground},
               {{hue}, 2, committed ? Stroke::Dash::Solid : Stroke::Dash::Dashed}, 6);
    canvas.text(writeEntryText(zxid, committed), {}, {own.left() + kWriteCellPadding, own.center().y()});
    canvas.describe(WritePanelText::tr("Server %1: %2.").arg(name).arg(writeEntryText(zxid, committed)));
}

} // namespace

void drawWrite(Canvas& canvas, const DiagramInput& input, const QRectF& area) {
    const ElectionScene& scene = input.recording.sceneAt(input.moment);
    const ReplayStep::Progress& progress = input.step->progress;
    const Hue hue = ownHueOf(scene, input.step->leader);
    drawPanelHeading(canvas, WritePanelText::tr("Transaction logs"), area);

    const double rows = std::max(1.0, double(scene.servers.size()));
    const double pitch = std::min(56.0, (area.height() - kPanelHeadingHeight - kWriteBarHeight) / rows);
    QRectF row(area.left(), area.top() + kPanelHeadingHeight, area.width(), pitch * 0.84);
    for (const auto& [key, server] : scene.servers) {
        drawWriteRow(canvas, key, scene, *input.step, row);
        row.translate(0, pitch);
    }
    if (scene.voters() < 2 || scene.votesInGroups()) return;

    const std::set<ServerKey> acknowledged(progress.acknowledged.begin(), progress.acknowledged.end());
    const zk::ensemble::VoteShare share = scene.shares(acknowledged).front();
    const QRectF bar(area.left() + area.width() * 0.45, row.top() + 34, area.width() * 0.55, 24);
    canvas.begin(FrameItem::Role::Label, QStringLiteral("acknowledged"));
    canvas.text(WritePanelText::tr("Acknowledged: %1").arg(share.votes), {},
                {area.left() + 4, bar.center().y()});
    drawQuorumLabel(canvas, scene, drawQuorumBar(canvas, scene, share, acknowledged, hue, bar), row);
}

} // namespace viv
