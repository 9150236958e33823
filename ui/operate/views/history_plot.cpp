#include "ui/operate/views/history_plot.h"

#include "base/time_format.h"
#include "ui/bridge/text.h"
#include "ui/common/views/style.h"

#include <QDateTime>
#include <QFontMetricsF>
#include <QGraphicsLayout>
#include <QKeyEvent>
#include <QLocale>
#include <QMouseEvent>
#include <QPainter>
#include <QtCharts/QChart>
#include <QtCharts/QLegend>
#include <QtCharts/QLineSeries>
#include <QtCharts/QValueAxis>

#include <algorithm>
#include <cmath>

namespace viv {
namespace {

// These sizes are in pixels.
constexpr double kHistoryLineWidth = 1.6, kZxidLineWidth = 2.2;
constexpr double kHistoryOverhang = 7; // Qt Charts clips a line at the plot area, so that area is larger.
constexpr double kHistoryPointerReach = 24;

std::chrono::seconds historyUtcOffset(zk::WallTime time) {
    return std::chrono::seconds(QDateTime::fromMSecsSinceEpoch(time.ms).offsetFromUtc());
}

QString historyTimeText(zk::WallTime time, const QString& format) {
    return QLocale().toString(QDateTime::fromMSecsSinceEpoch(time.ms), format);
}

// Returns a member's value during one period, and its state if it did not serve.
QString historyValueText(const zk::health::HistoryPoint& point, zk::health::Metric metric) {
    using zk::health::State;
    QStringList parts;
    if (metric == zk::health::Metric::Zxid) {
        if (point.zxid) parts += fromUtf8(zk::health::zxidLabel(*point.zxid));
    } else if (const auto& range = point.value(metric)) {
        const QString low = fromUtf8(zk::health::figureLabel(range->low));
        const QString high = fromUtf8(zk::health::figureLabel(range->high));
        parts += low == high ? high : QStringLiteral("%1\u2013%2").arg(low, high);
    }
    if (point.was(State::Down))
        parts += HistoryPlot::tr("down");
    else if (point.was(State::NotResponding))
        parts += HistoryPlot::tr("not responding");
    else if (point.was(State::Looking))
        parts += QStringLiteral("LOOKING");
    return parts.isEmpty() ? QStringLiteral("\u2013") : listed(parts);
}

} // namespace

QPen historyPen(const zk::health::ChartKey& key, const Theme& theme) {
    return {theme.lineOf(key.style), kHistoryLineWidth, theme.dash(key.style), Qt::FlatCap, Qt::BevelJoin};
}

QColor historyElectionColour(const Theme& theme) {
    return mixed(theme.ground, theme.looking, 0.3);
}

// The axes only scale the series. Their labels and grid are painted here, because the labels of Qt Charts
// cannot be placed at round local times, and need more height than these charts have.
HistoryPlot::HistoryPlot(QWidget* parent)
    : QChartView(parent), timeAxis_(new QValueAxis(this)), valueAxis_(new QValueAxis(this)) {
    setFrameShape(QFrame::NoFrame);
    setRenderHint(QPainter::Antialiasing);
    setViewportUpdateMode(FullViewportUpdate);
    setInteractive(false);
    setContextMenuPolicy(Qt::NoContextMenu);
    setFocusPolicy(Qt::TabFocus);
    viewport()->setMouseTracking(true);
    chart()->legend()->hide();
    chart()->setBackgroundVisible(false);
    chart()->setMargins({});
    chart()->layout()->setContentsMargins(0, 0, 0, 0);
    chart()->addAxis(timeAxis_, Qt::AlignBottom);
    chart()->addAxis(valueAxis_, Qt::AlignLeft);
    timeAxis_->hide();
    valueAxis_->hide();
    valueAxis_->setReverse();
}

void HistoryPlot::display(std::shared_ptr<const zk::health::MetricHistory> history,
                          std::vector<zk::health::ChartKey> keys, zk::health::Metric shown) {
    history_ = std::move(history);
    keys_ = std::move(keys);
    metric_ = shown;
    lines_ = zk::health::chartOf(*history_, shown);
    std::ranges::stable_sort(lines_.runs, std::greater(), [](const auto& run) { return run.points.size(); });
    using zk::health::Metric;
    notes_ = zk::health::chartNotes(*history_);
    ends_ = shown == Metric::Zxid ? zk::health::chartEnds(*history_) : std::vector<zk::health::ChartEnd>();
    lanes_.clear();
    if (shown == Metric::Zxid || shown == Metric::Lag || shown == Metric::Writes)
        for (const auto& member : history_->members)
            lanes_.push_back(zk::health::chartLane(*history_, member));
    periods_.clear();
    for (const auto& member : history_->members)
        for (const auto& point : member.points)
            periods_.push_back(point.time.ms);
    std::ranges::sort(periods_);
    periods_.erase(std::unique(periods_.begin(), periods_.end()), periods_.end());

    const auto longRuns =
        std::ranges::count_if(lines_.runs, [](const auto& run) { return run.points.size() > 1; });
    const std::size_t needed = std::min(std::size_t(longRuns), kMaxSeries);
    for (; series_.size() > needed; series_.pop_back()) {
        chart()->removeSeries(series_.back());
        delete series_.back();
    }
    while (series_.size() < needed) {
        QLineSeries* line = series_.emplace_back(new QLineSeries(this));
        chart()->addSeries(line);
        line->attachAxis(timeAxis_);
        line->attachAxis(valueAxis_);
    }
    layOut();
    recolour();
    // The selected period may have been replaced by a later one.
    const auto period = selected_ ? std::ranges::lower_bound(periods_, selected_->ms) : periods_.end();
    select(period != periods_.end() ? std::optional(zk::WallTime{*period}) : std::nullopt);
    selectAtPointer();
}

// The series have the coordinates of the widget. A level part of a line needs only its two ends.
void HistoryPlot::fillSeries() {
    for (std::size_t i = 0; i < series_.size(); ++i) {
        const auto& all = lines_.runs[i].points;
        QList<QPointF> points;
        for (std::size_t at = 0; at < all.size(); ++at)
            if (at == 0 || at + 1 == all.size() || all[at - 1].value != all[at].value ||
                all[at + 1].value != all[at].value)
                points += positionOf(all[at], lines_.runs[i].member);
        series_[i]->replace(points);
    }
}

void HistoryPlot::select(std::optional<zk::WallTime> time) {
    selected_ = time && std::ranges::binary_search(periods_, time->ms) ? time : std::nullopt;
    QStringList description;
    if (selected_) {
        description += selectedTimeText();
        for (const Reading& reading : readings())
            description += tr("%1: %2").arg(reading.name, reading.value);
    } else {
        for (const zk::health::ChartEnd& end : ends_)
            description += end.status ? listed({endText(end), fromCore(end.status)}) : endText(end);
        if (!notes_.empty()) description += fromCore(notes_.back().text);
        description += tr("Press the Left and Right keys to read the values.");
    }
    setAccessibleDescription(description.join(QLatin1Char('\n')));
    viewport()->update();
}

QFont HistoryPlot::labelFont() const {
    return scaled(font(), 0.85);
}

void HistoryPlot::layOut() {
    const QFontMetricsF metrics(labelFont());
    // Exported charts are stacked, so they get the same margin.
    double labels = metrics.horizontalAdvance(live_ ? QStringLiteral("000") : QStringLiteral("00,000,000"));
    for (const zk::health::ChartLabel& label : lines_.labels)
        labels = std::max(labels, metrics.horizontalAdvance(fromUtf8(label.text)));
    if (!lanes_.empty()) labels = std::max(labels, metrics.horizontalAdvance(tr("Server %1").arg(1000)));
    // The minimum keeps the plot from changing its width whenever a label does.
    double right = ends_.empty() && live_ ? 3 : 8 * metrics.height();
    for (const zk::health::ChartEnd& end : ends_)
        for (const QString& text : {endText(end), fromCore(end.status)})
            right = std::max(right, metrics.horizontalAdvance(text) + 10);
    const double row = std::ceil(metrics.height()), count = double(lanes_.size());
    const double gap = lanes_.empty() ? 0 : kHistoryOverhang + 0.5;
    const double left = std::ceil(labels) + 10, top = row + std::max(0.5, gap);
    const double room = height() - top - gap - row - 6;
    const double lanes = count * std::floor(std::min(row + 4, room * 0.45 / std::max(1.0, count)));
    area_ = QRectF(left, top, std::max(1.0, width() - left - right),
                   std::max(2.0, 2 * std::floor((room - lanes) / 2)));
    laneArea_ = QRectF(left, area_.bottom() + gap, area_.width(), lanes);
    const QRectF plot = area_.adjusted(0, -kHistoryOverhang, 0, kHistoryOverhang);
    chart()->setPlotArea(plot);
    timeAxis_->setRange(plot.left(), plot.right());
    valueAxis_->setRange(plot.top(), plot.bottom());
    fillSeries();
}

QPen HistoryPlot::penOf(const zk::health::ChartRun& run) const {
    QPen pen = historyPen(keys_[run.member], themeOf(*this));
    if (!lanes_.empty()) pen.setWidthF(kZxidLineWidth);
    if (run.halted) pen.setStyle(Qt::DotLine);
    return pen;
}

void HistoryPlot::recolour() {
    for (std::size_t i = 0; i < series_.size(); ++i)
        series_[i]->setPen(penOf(lines_.runs[i]));
}

double HistoryPlot::xOf(zk::WallTime time) const {
    const double share = double(time.ms - lines_.from.ms) / double(lines_.to.ms - lines_.from.ms);
    return area_.left() + area_.width() * std::clamp(share, 0.0, 1.0);
}

double HistoryPlot::yOf(double value) const {
    return area_.bottom() - area_.height() * (value - lines_.low) / (lines_.high - lines_.low);
}

// Servers that are in sync have equal values, so their lines are shifted to run side by side.
QPointF HistoryPlot::positionOf(const zk::health::ChartPoint& point, std::size_t member) const {
    const auto count = double(lanes_.size());
    const double pitch = lanes_.empty() ? 0 : std::min(kZxidLineWidth, 2 * kHistoryOverhang / count);
    return {xOf(point.time), yOf(point.value) + pitch * (double(member) - (count - 1) / 2)};
}

QString HistoryPlot::selectedTimeText() const {
    const std::int64_t start = selected_->ms, step = history_->step.count();
    //: A date and time in the format of QDateTime::toString().
    const QString format = step < 60'000 ? QStringLiteral("HH:mm:ss") : tr("MMM d, HH:mm");
    const QString time = history_->recorded
                             ? tr("%L1 s ago").arg(double(lines_.to.ms - start) / 1000, 0, 'f', 2)
                             : historyTimeText(*selected_, format);
    // With short periods, an election may fall between two points.
    const std::int64_t reach = history_->recorded ? step : std::max<std::int64_t>(0, 2500 - step / 2);
    for (const zk::health::HistoryNote& note : notes_)
        if (note.to.ms >= start - reach && note.from.ms < start + step + reach)
            return listed({time, lanes_.empty() ? tr("election") : fromCore(note.text)});
    return time;
}

std::vector<HistoryPlot::Reading> HistoryPlot::readings() const {
    std::vector<Reading> all;
    for (std::size_t member = 0; member < keys_.size(); ++member) {
        const auto& points = history_->members[member].points;
        const auto point = std::ranges::lower_bound(points, selected_->ms, {},
                                                    [](const auto& each) { return each.time.ms; });
        if (point == points.end() || point->time.ms != selected_->ms) continue;
        QString value = historyValueText(*point, metric_);
        if (const auto* phase = history_->members[member].phaseAt(*selected_))
            value = listed({laneText(phase->state), value});
        all.push_back({member, fromUtf8(keys_[member].shortName), value});
    }
    return all;
}

void HistoryPlot::changeEvent(QEvent* event) {
    QChartView::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) recolour();
    if (event->type() == QEvent::FontChange) layOut();
}

void HistoryPlot::resizeEvent(QResizeEvent* event) {
    QChartView::resizeEvent(event);
    layOut();
}

void HistoryPlot::mouseMoveEvent(QMouseEvent* event) {
    pointerX_ = event->position().x();
    selectAtPointer();
}

void HistoryPlot::setElectionsActivatable(bool activatable) {
    activatable_ = activatable;
}

void HistoryPlot::highlightElection(std::optional<zk::Instant> during) {
    highlighted_ = during;
    viewport()->update();
}

void HistoryPlot::mouseReleaseEvent(QMouseEvent* event) {
    const double x = event->position().x();
    for (const zk::health::HistoryNote& note : notes_)
        if (activatable_ && note.voted != zk::kNever && x >= xOf(note.from) - 4 && x <= xOf(note.to) + 4)
            return Q_EMIT electionActivated(note.voted);
}

void HistoryPlot::selectAtPointer() {
    if (!pointerX_) return;
    std::optional<zk::WallTime> nearest;
    double distance = kHistoryPointerReach;
    for (const std::int64_t ms : periods_)
        if (const double away = std::abs(xOf({ms}) - *pointerX_); away <= distance) {
            distance = away;
            nearest = zk::WallTime{ms};
        }
    if (nearest.has_value() != selected_.has_value() || (nearest && nearest->ms != selected_->ms))
        Q_EMIT selectionRequested(nearest);
}

void HistoryPlot::leaveEvent(QEvent* event) {
    QChartView::leaveEvent(event);
    pointerX_.reset();
    if (selected_) Q_EMIT selectionRequested(std::nullopt);
}

void HistoryPlot::focusOutEvent(QFocusEvent* event) {
    QChartView::focusOutEvent(event);
    if (selected_) Q_EMIT selectionRequested(std::nullopt);
}

void HistoryPlot::keyPressEvent(QKeyEvent* event) {
    if (periods_.empty() || event->modifiers().testFlag(Qt::AltModifier)) return event->ignore();
    pointerX_.reset();
    const std::ptrdiff_t count = std::ssize(periods_);
    std::ptrdiff_t index =
        selected_ ? std::ranges::lower_bound(periods_, selected_->ms) - periods_.begin() : count;
    switch (event->key()) {
    case Qt::Key_Left: --index; break;
    case Qt::Key_Right: ++index; break;
    case Qt::Key_PageUp: index -= count / 10 + 1; break;
    case Qt::Key_PageDown: index += count / 10 + 1; break;
    case Qt::Key_Home: index = 0; break;
    case Qt::Key_End: index = count; break;
    case Qt::Key_Escape: Q_EMIT selectionRequested(std::nullopt); return;
    default: return event->ignore();
    }
    Q_EMIT selectionRequested(
        zk::WallTime{periods_[std::size_t(std::clamp<std::ptrdiff_t>(index, 0, count - 1))]});
}

void HistoryPlot::drawBackground(QPainter* painter, const QRectF& exposed) {
    const Theme& theme = themeOf(*this);
    painter->save();
    painter->fillRect(exposed, theme.ground);
    painter->setFont(labelFont());
    painter->setPen(theme.quiet);
    const double row = painter->fontMetrics().height();
    if (!lines_.runs.empty()) {
        double free = height(); // The next label must be above this position.
        for (const zk::health::ChartLabel& label : lines_.labels) {
            const double y = std::floor(yOf(label.value)) + 0.5;
            if (y > free) continue;
            free = y - row;
            painter->setPen(theme.line);
            painter->drawLine(QPointF(area_.left(), y), QPointF(area_.right(), y));
            painter->setPen(theme.quiet);
            painter->drawText(QRectF(0, y - row / 2, area_.left() - 6, row),
                              Qt::AlignRight | Qt::AlignVCenter, fromUtf8(label.text));
        }
        drawTimeAxis(*painter);
        drawNotes(*painter, theme);
        drawLanes(*painter, theme);
        drawEnds(*painter, theme);
    } else if (history_) {
        painter->drawText(
            QRectF(8, area_.top(), width() - 16, area_.height()), Qt::AlignCenter | Qt::TextWordWrap,
            periods_.empty() && history_->polled ? tr("The chart appears after the first poll.")
                                                 : tr("No server reported this metric in this time range."));
    }
    painter->restore();
}

void HistoryPlot::drawTimeAxis(QPainter& painter) const {
    using Shows = zk::health::ChartTick::Shows;
    const QFontMetricsF metrics(painter.font());
    const double baseline = laneArea_.bottom() + 5 + metrics.ascent();
    double free = width(); // Labels end before this position.
    if (live_) {
        const double x = area_.right() - metrics.horizontalAdvance(tr("now"));
        painter.drawText(QPointF(x, baseline), tr("now"));
        free = x - 8;
    }
    if (history_->recorded) {
        const std::int64_t span = lines_.to.ms - lines_.from.ms, step = span / (span > 60'000 ? 5 : 4);
        for (std::int64_t age = span; age > 0; age -= step) {
            const QString text = u'\u2212' + fromCore(zk::durationText(std::chrono::milliseconds(age)));
            painter.drawText(
                QPointF(xOf({lines_.to.ms - age}) - metrics.horizontalAdvance(text) / 2, baseline), text);
        }
        return;
    }
    const int limit =
        std::max(2, int(area_.width() / (metrics.horizontalAdvance(QStringLiteral("00:00:00")) + 14)));
    for (const auto& tick : zk::health::chartTicks(lines_.from, lines_.to, limit, historyUtcOffset)) {
        //: A date in the format of QDateTime::toString().
        const QString date = tr("MMM d");
        const QString text =
            historyTimeText(tick.time, tick.shows == Shows::Date      ? date
                                       : tick.shows == Shows::Seconds ? QStringLiteral("HH:mm:ss")
                                                                      : QStringLiteral("HH:mm"));
        const double x = xOf(tick.time), half = metrics.horizontalAdvance(text) / 2;
        if (x + half > free) break;
        painter.fillRect(QRectF(std::floor(x), laneArea_.bottom() + 0.5, 1, 3), themeOf(*this).line);
        painter.drawText(QPointF(x - half, baseline), text);
    }
}

void HistoryPlot::drawForeground(QPainter* painter, const QRectF&) {
    const Theme& theme = themeOf(*this);
    painter->save();
    for (std::size_t i = series_.size(); i < lines_.runs.size(); ++i) {
        QPolygonF points;
        for (const zk::health::ChartPoint& point : lines_.runs[i].points)
            points += positionOf(point, lines_.runs[i].member);
        QPen pen = penOf(lines_.runs[i]);
        const bool isDot = points.back().x() - points.front().x() < 2;
        if (isDot) pen = QPen(pen.color(), 2 * kHistoryLineWidth, Qt::SolidLine, Qt::RoundCap);
        painter->setPen(pen);
        isDot ? painter->drawPoints(points) : painter->drawPolyline(points);
    }
    if (selected_) drawSelection(*painter, theme);
    if (hasFocus()) {
        painter->setPen(theme.accent);
        painter->setBrush(Qt::NoBrush);
        painter->drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
    }
    painter->restore();
}

// Draws a vertical line, and beside it a box with the values. Many members get several columns.
void HistoryPlot::drawSelection(QPainter& painter, const Theme& theme) const {
    constexpr double kPadding = 6, kSwatch = 12;
    painter.setFont(labelFont());
    const QFontMetricsF metrics(painter.font());
    const std::vector<Reading> all = readings();
    const QString time = selectedTimeText();
    const double row = metrics.height();
    const auto fitting = std::size_t(std::max(1.0, (height() - kPadding - 2) / row - 1));
    const std::size_t columns = std::max<std::size_t>(1, (all.size() + fitting - 1) / fitting);
    const std::size_t rows = (all.size() + columns - 1) / columns;
    double names = 0, values = 0;
    for (const Reading& reading : all) {
        names = std::max(names, std::ceil(metrics.horizontalAdvance(reading.name)) + 1);
        values = std::max(values, metrics.horizontalAdvance(reading.value));
    }
    const double fixed = kSwatch + values + 4 * kPadding;
    names = std::max(0.0, std::min(names, (width() - kPadding) / double(columns) - fixed));
    const double columnWidth = fixed + names;
    QRectF box(
        0, 1.5,
        std::ceil(std::max(columnWidth * double(columns), metrics.horizontalAdvance(time) + 2 * kPadding)),
        std::ceil(double(rows + 1) * row + kPadding));
    if (!lanes_.empty()) box.moveTop(std::max(box.top(), laneArea_.bottom() - box.height() + 0.5));
    const double x = std::floor(xOf(*selected_)) + 0.5;
    box.moveLeft(std::max(0.5, x > width() / 2.0 ? x - 8 - box.width()
                                                 : std::min(x + 8, width() - box.width() - 0.5)));

    painter.setPen(theme.quiet);
    painter.drawLine(QPointF(x, area_.top()), QPointF(x, laneArea_.bottom()));
    painter.setPen(theme.line);
    painter.setBrush(theme.raised);
    painter.drawRoundedRect(box, 4, 4);
    painter.setPen(theme.quiet);
    painter.drawText(QRectF(box.left() + kPadding, box.top() + kPadding / 2, box.width(), row), time);
    for (std::size_t i = 0; i < all.size(); ++i) {
        const double cellWidth = box.width() / double(columns);
        const QRectF cell(box.left() + kPadding + cellWidth * double(i / rows),
                          box.top() + kPadding / 2 + row * double(i % rows + 1), cellWidth - 2 * kPadding,
                          row);
        painter.setPen(historyPen(keys_[all[i].member], theme));
        painter.drawLine(QPointF(cell.left(), cell.center().y()),
                         QPointF(cell.left() + kSwatch, cell.center().y()));
        painter.setPen(theme.text);
        painter.drawText(cell.adjusted(kSwatch + kPadding, 0, 0, 0), Qt::TextSingleLine,
                         metrics.elidedText(all[i].name, Qt::ElideMiddle, names));
        painter.drawText(cell, Qt::AlignRight, all[i].value);
    }
}

} // namespace viv
