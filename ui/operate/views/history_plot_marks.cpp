// Paints what explains the lines of a HistoryPlot: the state lanes, the notes and the latest zxids.
#include "ui/operate/views/history_plot.h"

#include "ui/bridge/text.h"
#include "ui/common/models/state_look.h"
#include "ui/common/views/style.h"

#include <QPainter>

#include <algorithm>

namespace viv {

// Chinese text uses a fallback font, which is taller than a row.
static constexpr int kMarkTextFlags = Qt::AlignVCenter | Qt::TextSingleLine | Qt::TextDontClip;

QString HistoryPlot::laneText(zk::trace::ServerState state) const {
    if (history_->polled && state == zk::trace::ServerState::Crashed) return tr("NO RESPONSE");
    if (history_->polled && state == zk::trace::ServerState::Stopped) return tr("UNKNOWN");
    return stateWord(state);
}

QString HistoryPlot::laneName(std::size_t member) const {
    const QString name = fromUtf8(keys_[member].shortName);
    return history_->members[member].id ? tr("Server %1").arg(name) : name;
}

// Members without an ID are identified by their colour, because addresses are too long.
QString HistoryPlot::endText(const zk::health::ChartEnd& end) const {
    QStringList ids;
    for (const std::size_t member : end.members)
        if (history_->members[member].id) ids += fromUtf8(keys_[member].shortName);
    const int count = int(end.members.size());
    const QString who =
        count > 3 || (count > 1 && ids.size() < count) ? tr("%Ln servers", nullptr, count) : listed(ids);
    return QStringLiteral("%1   %2").arg(who, fromUtf8(zk::health::zxidLabel(end.zxid))).trimmed();
}

// Returns the position of a member's last point at or before this time.
QPointF HistoryPlot::positionAt(std::size_t member, zk::WallTime time) const {
    zk::health::ChartPoint found{lines_.from, lines_.low};
    for (const zk::health::ChartRun& run : lines_.runs)
        for (const zk::health::ChartPoint& point : run.points)
            if (run.member == member && point.time.ms <= time.ms && point.time.ms >= found.time.ms)
                found = point;
    return positionOf(found, member);
}

void HistoryPlot::drawLanes(QPainter& painter, const Theme& theme) const {
    constexpr int kSmallestLaneText = 8; // In pixels.
    if (lanes_.empty()) return;
    const double step = laneArea_.height() / double(lanes_.size());
    QFont bold = inBold(labelFont());
    bold.setPixelSize(std::max(kSmallestLaneText, std::min(QFontInfo(bold).pixelSize(), int(step) - 3)));
    const QFontMetricsF metrics(bold);
    const bool hasText = step > kSmallestLaneText;
    painter.setFont(bold);
    for (std::size_t member = 0; member < lanes_.size(); ++member) {
        QRectF cell(0, laneArea_.top() + step * double(member), area_.left() - 6, step - (step > 12 ? 2 : 1));
        painter.setPen(historyPen(keys_[member], theme));
        if (hasText)
            painter.drawText(cell, Qt::AlignRight | Qt::AlignVCenter | Qt::TextDontClip,
                             metrics.elidedText(laneName(member), Qt::ElideMiddle, cell.width()));
        else
            painter.drawLine(QLineF(cell.right() - 16, cell.center().y(), cell.right(), cell.center().y()));
        for (const zk::health::StatePhase& phase : lanes_[member]) {
            cell.setLeft(xOf(phase.from));
            cell.setRight(xOf(phase.to));
            painter.fillRect(cell, mixed(theme.ground, theme.state(phase.state), hasText ? 0.2 : 0.5));
            painter.setPen(mixed(theme.state(phase.state), theme.text, 0.2));
            const QString text = laneText(phase.state);
            if (hasText && metrics.horizontalAdvance(text) + 8 <= cell.width())
                painter.drawText(cell.adjusted(6, 0, 0, 0), Qt::AlignVCenter | Qt::TextDontClip, text);
        }
    }
    painter.setFont(labelFont());
}

// The text of an election is above the plot, where no line crosses it. If two texts would overlap, the newer
// one is drawn. Selecting a time shows the others.
void HistoryPlot::drawNotes(QPainter& painter, const Theme& theme) const {
    constexpr double kNarrowestBand = 5;
    const QFontMetricsF metrics(painter.font());
    QRegion used;
    for (std::size_t i = notes_.size(); i-- > 0;) {
        const zk::health::HistoryNote& note = notes_[i];
        if (note.member && metric_ != zk::health::Metric::Zxid) continue;
        const QString text = metrics.elidedText(lanes_.empty() ? tr("election") : fromCore(note.text),
                                                Qt::ElideRight, width() - 8);
        QRectF place(xOf(note.from), 0, metrics.horizontalAdvance(text) + 8, metrics.height());
        if (note.member) {
            place.translate(10, positionAt(*note.member, note.from).y() - place.height() / 2);
            if (place.right() > area_.right()) continue;
        } else {
            const double band = std::max(kNarrowestBand, xOf(note.to) - place.left());
            painter.fillRect(
                QRectF(place.left() - 1, place.bottom(), band, laneArea_.bottom() - place.bottom()),
                historyElectionColour(theme));
            painter.setPen(theme.accent);
            if (highlighted_ && note.began <= *highlighted_ && *highlighted_ <= note.ended)
                painter.drawRect(
                    QRectF(place.left() - 1, place.bottom(), band, laneArea_.bottom() - place.bottom()));
            place.moveRight(std::min<double>(place.right(), width()));
        }
        if (used.intersects(place.toRect())) continue;
        used += place.toRect();
        painter.fillRect(place, theme.ground);
        painter.setPen(note.member ? theme.quiet : theme.looking);
        painter.drawText(place, kMarkTextFlags, text);
    }
}

// Each label is next to the end of its line, or below the previous label if that is in the way.
void HistoryPlot::drawEnds(QPainter& painter, const Theme& theme) const {
    const double row = painter.fontMetrics().height();
    QRectF place(area_.right() + 8, row, width(), row);
    for (const zk::health::ChartEnd& end : ends_) {
        place.moveTop(
            std::max(place.top(), positionAt(end.members[end.members.size() / 2], lines_.to).y() - row / 2));
        painter.setPen(end.members.size() == 1 ? theme.lineOf(keys_[end.members.front()].style) : theme.text);
        painter.drawText(place, kMarkTextFlags, endText(end));
        place.translate(0, row);
        if (!end.status) continue;
        painter.setPen(theme.quiet);
        painter.drawText(place, kMarkTextFlags, fromCore(end.status));
        place.translate(0, row);
    }
}

} // namespace viv
