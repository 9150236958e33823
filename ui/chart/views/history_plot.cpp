#include "ui/chart/views/history_plot.h"

#include "ui/bridge/text.h"
#include "ui/common/views/style.h"

#include <QDateTime>
#include <QFontMetricsF>
#include <QGraphicsLayout>
#include <QLocale>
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
constexpr double kHistoryOverhang = 7;  // Qt Charts clips a line at the plot area, so that area is larger.
constexpr double kUsualHistoryRow = 15; // Lines have the widths above if a label is this high.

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
    using zk::health::Metric;
    notes_ = zk::health::chartNotes(*history_);
    ends_ = shown == Metric::Zxid ? zk::health::chartEnds(*history_) : std::vector<zk::health::ChartEnd>();
    lanes_.clear();
    if (shown == Metric::Zxid || shown == Metric::Lag || shown == Metric::Writes)
        for (const auto& member : history_->members)
            lanes_.push_back(zk::health::chartLane(*history_, member));
    runs_ = lanes_.empty() ? lines_.runs : zk::health::sharedRuns(*history_, lines_.runs);
    std::ranges::stable_sort(runs_, std::greater(), [](const auto& run) { return run.points.size(); });
    periods_.clear();
    for (const auto& member : history_->members)
        for (const auto& point : member.points)
            periods_.push_back(point.time.ms);
    std::ranges::sort(periods_);
    periods_.erase(std::unique(periods_.begin(), periods_.end()), periods_.end());

    const auto longRuns = std::ranges::count_if(runs_, [](const auto& run) { return run.points.size() > 1; });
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
    // The selected period may have been replaced by a later one.
    const auto period = selected_ ? std::ranges::lower_bound(periods_, selected_->ms) : periods_.end();
    select(period != periods_.end() ? std::optional(zk::WallTime{*period}) : std::nullopt);
    selectAtPointer();
}

// The series have the coordinates of the widget. A level part of a line needs only its two ends.
void HistoryPlot::fillSeries() {
    drawn_.clear();
    for (const zk::health::ChartRun& run : runs_) {
        const auto& all = run.points;
        Line& line = drawn_.emplace_back(Line{{}, penOf(run)});
        for (std::size_t at = 0; at < all.size(); ++at)
            if (at == 0 || at + 1 == all.size() || all[at - 1].value != all[at].value ||
                all[at + 1].value != all[at].value)
                line.points += QPointF(xOf(all[at].time), yOf(all[at].value));
    }
    for (std::size_t i = 0; i < series_.size(); ++i) {
        series_[i]->replace(drawn_[i].points);
        series_[i]->setPen(drawn_[i].pen);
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
            description += endText(end);
        if (!notes_.empty()) description += fromCore(notes_.back().text);
        description += tr("Press the Left and Right keys to read the values.");
        if (currentElection() != nullptr)
            description += tr("Press the Up and Down keys to choose an election, and Enter to replay it.");
    }
    setAccessibleDescription(description.join(QLatin1Char('\n')));
    viewport()->update();
}

QFont HistoryPlot::labelFont() const {
    return scaled(font(), 0.85);
}

void HistoryPlot::setElectionsActivatable(bool activatable) {
    if (std::exchange(activatable_, activatable) != activatable) layOut();
}

void HistoryPlot::highlightElection(std::optional<zk::Instant> during) {
    if (std::exchange(highlighted_, during) != during) layOut();
}

void HistoryPlot::reserveCorner(QSize size) {
    if (std::exchange(corner_, size) != size) layOut();
}

void HistoryPlot::layOut() {
    placeAreas();
    const QRectF plot = area_.adjusted(0, -kHistoryOverhang, 0, kHistoryOverhang);
    chart()->setPlotArea(plot);
    timeAxis_->setRange(plot.left(), plot.right());
    valueAxis_->setRange(plot.top(), plot.bottom());
    fillSeries();
    placeMarks();
    viewport()->update();
}

// Above lanes, a broken line always means that the server was not running.
QPen HistoryPlot::penOf(const zk::health::ChartRun& run) const {
    const Theme& theme = themeOf(*this);
    QPen pen = historyPen(keys_[run.member], theme);
    if (lanes_.empty()) return pen;
    pen.setWidthF(kZxidLineWidth * std::max(1.0, QFontMetricsF(labelFont()).height() / kUsualHistoryRow));
    pen.setStyle(run.halted ? Qt::DotLine : Qt::SolidLine);
    if (run.shared) pen.setColor(theme.text);
    return pen;
}

double HistoryPlot::xOf(zk::WallTime time) const {
    const double share = double(time.ms - lines_.from.ms) / double(lines_.to.ms - lines_.from.ms);
    return area_.left() + area_.width() * std::clamp(share, 0.0, 1.0);
}

double HistoryPlot::yOf(double value) const {
    return area_.bottom() - area_.height() * (value - lines_.low) / (lines_.high - lines_.low);
}

// Returns the note that is nearest to the selected period, if one is close enough.
const zk::health::HistoryNote* HistoryPlot::selectedNote() const {
    const std::int64_t start = selected_->ms, step = history_->step.count();
    // With short periods, an election may fall between two points.
    std::int64_t reach = history_->recorded ? step : std::max<std::int64_t>(0, 2500 - step / 2);
    const zk::health::HistoryNote* nearest = nullptr;
    for (const zk::health::HistoryNote& note : notes_) {
        const auto distance =
            std::max<std::int64_t>({0, start - note.to.ms, note.from.ms - (start + step - 1)});
        if (distance > reach) continue;
        reach = distance;
        nearest = &note;
    }
    return nearest;
}

QString HistoryPlot::selectedTimeText() const {
    const std::int64_t start = selected_->ms, step = history_->step.count();
    //: A date and time in the format of QDateTime::toString().
    const QString format = step < 60'000 ? QStringLiteral("HH:mm:ss") : tr("MMM d, HH:mm");
    const QString time =
        history_->recorded
            ? tr("%L1 s ago").arg(double(pausedAt_.value_or(lines_.to).ms - start) / 1000, 0, 'f', 2)
            : historyTimeText(*selected_, format);
    const zk::health::HistoryNote* const note = selectedNote();
    return note == nullptr ? time : listed({time, lanes_.empty() ? tr("election") : fromCore(note->text)});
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
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange) layOut();
}

void HistoryPlot::resizeEvent(QResizeEvent* event) {
    QChartView::resizeEvent(event);
    layOut();
}

void HistoryPlot::drawBackground(QPainter* painter, const QRectF& exposed) {
    const Theme& theme = themeOf(*this);
    painter->save();
    painter->fillRect(exposed, theme.ground);
    for (const Band& band : marks_.bands)
        painter->fillRect(band.box, historyElectionColour(theme));
    painter->setPen(theme.line);
    painter->drawLines(marks_.grid.data(), int(marks_.grid.size()));
    for (const auto& [box, colour] : marks_.lanes)
        painter->fillRect(box, colour);
    painter->setPen(QPen(theme.accent, 2, Qt::SolidLine, Qt::FlatCap, Qt::MiterJoin));
    for (const Band& band : marks_.bands)
        if (band.outlined) painter->drawRect(band.box);
    for (const Label& label : marks_.labels) {
        painter->setFont(label.font);
        painter->setPen(label.colour);
        // Chinese text uses a fallback font, whose line is taller than its characters.
        painter->drawText(label.box, Qt::AlignVCenter | Qt::TextSingleLine | Qt::TextDontClip, label.text);
    }
    if (lines_.runs.empty() && history_) {
        painter->setFont(labelFont());
        painter->setPen(theme.quiet);
        painter->drawText(
            QRectF(8, area_.top(), width() - 16, area_.height()), Qt::AlignCenter | Qt::TextWordWrap,
            periods_.empty() && history_->polled ? tr("The chart appears after the first poll.")
                                                 : tr("No server reported this metric in this time range."));
    }
    painter->restore();
}

void HistoryPlot::drawForeground(QPainter* painter, const QRectF&) {
    const Theme& theme = themeOf(*this);
    painter->save();
    for (std::size_t i = series_.size(); i < drawn_.size(); ++i) {
        auto [points, pen] = drawn_[i];
        const bool isDot = (points.back() - points.front()).manhattanLength() < 2;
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
