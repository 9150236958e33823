#include "ui/chart/views/history_plot.h"

#include "ui/bridge/text.h"
#include "ui/common/views/style.h"

#include <QApplication>
#include <QDateTime>
#include <QFontMetricsF>
#include <QGraphicsLayout>
#include <QKeyEvent>
#include <QLocale>
#include <QMouseEvent>
#include <QPainter>
#include <QWheelEvent>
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
        const QString low = fromUtf8(zk::health::valueLabel(range->low));
        const QString high = fromUtf8(zk::health::valueLabel(range->high));
        parts += low == high ? high : QStringLiteral("%1\u2013%2").arg(low, high);
    }

    if (point.was(State::Down))
        parts += HistoryPlot::tr("down");
    else if (point.was(State::NotResponding))
        parts += HistoryPlot::tr("not responding");
    else if (point.was(State::NotServing))
        parts += HistoryPlot::tr("not serving");

    return parts.isEmpty() ? QStringLiteral("\u2013") : listed(parts);
}

// Divides the shared runs wherever their leader changes, and gives each part to its leader. A part remains
// shared only if it has no leader. On a slide, the line of a single running server is treated likewise.
std::vector<zk::health::ChartRun> runsByLeader(const HistoryPlotData& data) {
    std::vector<zk::health::ChartRun> parts;
    for (zk::health::ChartRun& run : zk::health::sharedRuns(*data.history, data.lines.runs)) {
        const bool hasOwnColour = !run.shared && (!data.compact || run.halted);
        if (hasOwnColour || run.points.size() < 2) {
            parts.push_back(std::move(run));
            continue;
        }

        std::optional<std::size_t> previous;
        for (std::size_t end = 1; end < run.points.size(); ++end) {
            const auto leader = data.leaderOf(run.member, run.points[end].time);
            if (end == 1 || leader != previous)
                parts.push_back({leader.value_or(run.member), {run.points[end - 1]}, run.halted, !leader});
            parts.back().points.push_back(run.points[end]);
            previous = leader;
        }
    }
    return parts;
}

} // namespace

QPen historyPen(const zk::health::ChartKey& key, const Theme& theme) {
    return {theme.lineOf(key.style), kHistoryLineWidth, theme.dash(key.style), Qt::FlatCap, Qt::BevelJoin};
}

QColor historyElectionColour(const Theme& theme) {
    return mixed(theme.ground, theme.quiet, 0.13);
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
    data_.history = std::move(history);
    data_.keys = std::move(keys);
    metric_ = shown;
    data_.lines = zk::health::chartOf(*data_.history, shown);
    using zk::health::Metric;
    data_.notes = zk::health::chartNotes(*data_.history);
    data_.ends =
        shown == Metric::Zxid ? zk::health::chartEnds(*data_.history) : std::vector<zk::health::ChartEnd>();
    data_.lanes.clear();
    if (shown == Metric::Zxid || shown == Metric::Lag || shown == Metric::Writes)
        for (const auto& member : data_.history->members)
            data_.lanes.push_back(zk::health::chartLane(*data_.history, member));
    runs_ = data_.lanes.empty() ? data_.lines.runs : runsByLeader(data_);
    std::ranges::stable_sort(runs_, std::greater(), [](const auto& run) { return run.points.size(); });
    periods_.clear();
    for (const auto& member : data_.history->members)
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

void HistoryPlot::displayStates(std::shared_ptr<const zk::health::MetricHistory> history) {
    data_ = {};
    data_.history = std::move(history);
    data_.live = false;
    data_.statesOnly = true;
    data_.lines.from = data_.history->from;
    data_.lines.to = data_.history->to;

    for (const zk::health::MemberHistory& member : data_.history->members) {
        const std::string name = member.id ? std::to_string(*member.id) : member.address.host;
        data_.keys.push_back({member.id.value_or(std::ssize(data_.keys) + 1), name, name});
        data_.lanes.push_back(member.phases);
    }
    layOut();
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
                line.points += QPointF(layout_.xOf(all[at].time), layout_.yOf(all[at].value));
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
        for (const zk::health::ChartEnd& end : data_.ends)
            description += layout_.endText(end);
        if (!data_.notes.empty()) description += fromCore(data_.notes.back().text);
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
    if (std::exchange(data_.activatable, activatable) != activatable) layOut();
}

void HistoryPlot::reserveCorner(QSize size) {
    if (std::exchange(data_.corner, size) != size) layOut();
}

void HistoryPlot::layOut() {
    layout_.update(size(), labelFont(), themeOf(*this));
    const QRectF plot = layout_.area().adjusted(0, -kHistoryOverhang, 0, kHistoryOverhang);
    chart()->setPlotArea(plot);
    timeAxis_->setRange(plot.left(), plot.right());
    valueAxis_->setRange(plot.top(), plot.bottom());
    fillSeries();
    viewport()->update();
}

// Above lanes, a broken, grey line always means that the server was not running.
QPen HistoryPlot::penOf(const zk::health::ChartRun& run) const {
    const Theme& theme = themeOf(*this);
    QPen pen = historyPen(data_.keys[run.member], theme);
    if (data_.lanes.empty()) return pen;
    pen.setWidthF(kZxidLineWidth * std::max(1.0, QFontMetricsF(labelFont()).height() / kUsualHistoryRow));
    pen.setStyle(run.halted ? Qt::DotLine : Qt::SolidLine);
    if (run.shared) pen.setColor(theme.text);
    if (run.halted) pen.setColor(theme.quiet);
    return pen;
}

// Returns the note that is nearest to the selected period, if one is close enough.
const zk::health::HistoryNote* HistoryPlot::selectedNote() const {
    const std::int64_t start = selected_.value().ms, step = data_.history->step.count();
    // With short periods, an election may fall between two points.
    std::int64_t reach = data_.history->recorded ? step : std::max<std::int64_t>(0, 2500 - step / 2);
    const zk::health::HistoryNote* nearest = nullptr;
    for (const zk::health::HistoryNote& note : data_.notes) {
        const auto distance =
            std::max<std::int64_t>({0, start - note.to.ms, note.from.ms - (start + step - 1)});
        if (distance > reach) continue;
        reach = distance;
        nearest = &note;
    }
    return nearest;
}

QString HistoryPlot::selectedTimeText() const {
    const std::int64_t start = selected_.value().ms, step = data_.history->step.count();
    //: A date and time in the format of QDateTime::toString().
    const QString format = step < 60'000 ? QStringLiteral("HH:mm:ss") : tr("MMM d, HH:mm");
    const QString time =
        data_.history->recorded
            ? tr("%L1 s ago")
                  .arg(double(data_.pausedAt.value_or(data_.lines.to).ms - start) / 1000, 0, 'f', 2)
            : historyTimeText(selected_.value(), format);
    const zk::health::HistoryNote* const note = selectedNote();
    return note == nullptr ? time
                           : listed({time, data_.lanes.empty() ? tr("Election") : fromCore(note->text)});
}

std::vector<HistoryPlot::Reading> HistoryPlot::readings() const {
    std::vector<Reading> all;
    for (std::size_t member = 0; member < data_.keys.size(); ++member) {
        const auto& points = data_.history->members[member].points;
        const auto point = std::ranges::lower_bound(points, selected_.value().ms, {},
                                                    [](const auto& each) { return each.time.ms; });
        if (point == points.end() || point->time.ms != selected_.value().ms) continue;
        QString value = historyValueText(*point, metric_);
        if (const auto* phase = data_.history->members[member].phaseAt(selected_.value()))
            value = listed({layout_.laneText(phase->state), value});
        all.push_back({member, fromUtf8(data_.keys[member].shortName), value});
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
    for (const HistoryPlotLayout::Band& band : layout_.marks().bands)
        painter->fillRect(band.box, historyElectionColour(theme));

    painter->setPen(theme.line);
    painter->drawLines(layout_.marks().grid.data(), int(layout_.marks().grid.size()));
    for (const HistoryPlotLayout::Lane& lane : layout_.marks().lanes) {
        painter->setPen(lane.dashed ? QPen(theme.quiet, 1.2, Qt::DashLine) : QPen(Qt::NoPen));
        painter->setBrush(lane.fill);
        painter->drawRoundedRect(lane.box, HistoryPlotLayout::Lane::kCorner,
                                 HistoryPlotLayout::Lane::kCorner);
    }

    for (const HistoryPlotLayout::Label& label : layout_.marks().labels) {
        painter->setFont(label.font);
        painter->setPen(label.colour);
        // Chinese text uses a fallback font, whose line is taller than its characters.
        painter->drawText(label.box, Qt::AlignVCenter | Qt::TextSingleLine | Qt::TextDontClip, label.text);
    }

    const bool lacksLines = data_.lines.runs.empty() && data_.history && !data_.statesOnly;
    if (lacksLines) {
        painter->setFont(labelFont());
        painter->setPen(theme.quiet);
        painter->drawText(QRectF(8, layout_.area().top(), width() - 16, layout_.area().height()),
                          Qt::AlignCenter | Qt::TextWordWrap,
                          periods_.empty() && data_.history->polled
                              ? tr("The chart appears after the first poll.")
                              : tr("No server reported this metric in this time range."));
    }

    painter->restore();
}

void HistoryPlot::drawForeground(QPainter* painter, const QRectF&) {
    const Theme& theme = themeOf(*this);
    painter->save();
    for (std::size_t i = series_.size(); i < drawn_.size(); ++i) {
        const auto& [points, pen] = drawn_[i];
        const bool isDot = (points.back() - points.front()).manhattanLength() < 2;
        if (isDot) {
            painter->setPen(QPen(pen.color(), 2 * kHistoryLineWidth, Qt::SolidLine, Qt::RoundCap));
            painter->drawPoints(points);
        } else {
            painter->setPen(pen);
            painter->drawPolyline(points);
        }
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
    if (!data_.lanes.empty())
        box.moveTop(std::max(box.top(), layout_.laneArea().bottom() - box.height() + 0.5));
    const double x = std::floor(layout_.xOf(selected_.value())) + 0.5;
    box.moveLeft(std::max(0.5, x > width() / 2.0 ? x - 8 - box.width()
                                                 : std::min(x + 8, width() - box.width() - 0.5)));

    painter.setPen(theme.quiet);
    painter.drawLine(QPointF(x, layout_.area().top()), QPointF(x, layout_.laneArea().bottom()));
    painter.setPen(theme.line);
    painter.setBrush(theme.raised);
    painter.drawRoundedRect(box, 4, 4);
    painter.setPen(theme.quiet);
    painter.drawText(QRectF(box.left() + kPadding, box.top() + kPadding / 2, box.width(), row), time);
    for (std::size_t i = 0; i < all.size(); ++i) {
        const double cellWidth = box.width() / double(columns);
        const std::size_t column = i / rows;
        const QRectF cell(box.left() + kPadding + cellWidth * double(column),
                          box.top() + kPadding / 2 + row * double(i % rows + 1), cellWidth - 2 * kPadding,
                          row);
        painter.setPen(historyPen(data_.keys[all[i].member], theme));
        painter.drawLine(QPointF(cell.left(), cell.center().y()),
                         QPointF(cell.left() + kSwatch, cell.center().y()));
        painter.setPen(theme.text);
        painter.drawText(cell.adjusted(kSwatch + kPadding, 0, 0, 0), Qt::TextSingleLine,
                         metrics.elidedText(all[i].name, Qt::ElideMiddle, names));
        painter.drawText(cell, Qt::AlignRight, all[i].value);
    }
}

// --- Mouse and keyboard ---

// Returns the election whose label is at this position, or else the nearest band within a few pixels.
const zk::health::HistoryNote* HistoryPlot::electionAt(QPointF position) const {
    constexpr double kReach = 4;
    for (const HistoryPlotLayout::Label& label : layout_.marks().labels)
        if (label.note && label.box.contains(position))
            return data_.canActivate(data_.notes[*label.note]) ? &data_.notes[*label.note] : nullptr;

    const HistoryPlotLayout::Band* nearest = nullptr;
    const auto distance = [&](const HistoryPlotLayout::Band& band) {
        return std::abs(band.box.center().x() - position.x());
    };

    for (const HistoryPlotLayout::Band& band : layout_.marks().bands) {
        const bool isCandidate = data_.canActivate(data_.notes[band.note]) &&
                                 band.box.adjusted(-kReach, 0, kReach, 0).contains(position);
        if (isCandidate && (nearest == nullptr || distance(band) < distance(*nearest))) nearest = &band;
    }
    return nearest != nullptr ? &data_.notes[nearest->note] : nullptr;
}

// Returns the election at the selected time, or the latest one if no time is selected.
const zk::health::HistoryNote* HistoryPlot::currentElection() const {
    if (selected_) {
        const zk::health::HistoryNote* const note = selectedNote();
        return note != nullptr && data_.canActivate(*note) ? note : nullptr;
    }
    const auto last = std::find_if(data_.notes.rbegin(), data_.notes.rend(),
                                   [&](auto& note) { return data_.canActivate(note); });
    return last != data_.notes.rend() ? &*last : nullptr;
}

void HistoryPlot::selectElection(bool later) {
    std::optional<std::int64_t> found;
    const std::int64_t current = selected_ ? selected_->ms : INT64_MAX;
    for (const zk::health::HistoryNote& note : data_.notes) {
        const auto next = std::ranges::upper_bound(periods_, note.from.ms);
        const std::int64_t period = next == periods_.begin() ? *next : *std::prev(next);
        if (!note.member && (later ? period > current && !found : period < current)) found = period;
    }
    if (found) Q_EMIT selectionRequested(zk::WallTime{*found});
}

void HistoryPlot::selectAtPointer() {
    constexpr double kReach = 24; // In pixels.
    if (!pointer_) return;
    viewport()->setCursor(electionAt(*pointer_) != nullptr ? Qt::PointingHandCursor : Qt::ArrowCursor);

    std::optional<zk::WallTime> nearest;
    double distance = kReach;
    // The values would hide the label of an election while the user points at it.
    const bool isOnLabel = data_.activatable && !layout_.marks().bands.empty() &&
                           pointer_->y() < layout_.marks().bands.front().box.top();
    for (const std::int64_t ms : periods_)
        if (const double away = std::abs(layout_.xOf({ms}) - pointer_->x()); away <= distance && !isOnLabel) {
            distance = away;
            nearest = zk::WallTime{ms};
        }

    const bool selectionDiffers =
        nearest.has_value() != selected_.has_value() || (nearest && nearest->ms != selected_->ms);
    if (selectionDiffers) Q_EMIT selectionRequested(nearest);
}

// The chart scrolls, so the election is determined when the button is pressed.
void HistoryPlot::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return event->ignore();
    const zk::health::HistoryNote* const note = electionAt(event->position());
    press_ = {event->position().x(), note != nullptr ? note->voted : zk::kNever};
}

bool HistoryPlot::isBeingAimedAt() const {
    const auto isLink = [this](const zk::health::HistoryNote& note) { return data_.canActivate(note); };
    return pointer_ && !aiming_.hasExpired() && std::ranges::any_of(data_.notes, isLink);
}

void HistoryPlot::mouseMoveEvent(QMouseEvent* event) {
    constexpr std::chrono::seconds kAimingTime(2);
    aiming_.setRemainingTime(kAimingTime);
    pointer_ = event->position();
    if (navigable_ && press_ && event->buttons().testFlag(Qt::LeftButton)) {
        const double moved = pointer_->x() - press_->x;
        if (press_->dragged || std::abs(moved) >= QApplication::startDragDistance()) {
            press_ = {pointer_->x(), zk::kNever, true};
            Q_EMIT scrollRequested(-moved / layout_.area().width());
        }
    }
    selectAtPointer();
}

void HistoryPlot::mouseReleaseEvent(QMouseEvent*) {
    const auto press = std::exchange(press_, std::nullopt);
    if (press && press->election != zk::kNever) Q_EMIT electionActivated(press->election);
}

void HistoryPlot::wheelEvent(QWheelEvent* event) {
    if (!navigable_ || event->modifiers() != Qt::NoModifier) return event->ignore();
    event->accept();
    wheel_ += event->angleDelta().y(); // A touchpad sends fractions of a step.
    const int steps = wheel_ / QWheelEvent::DefaultDeltasPerStep;
    wheel_ %= QWheelEvent::DefaultDeltasPerStep;
    if (steps != 0)
        Q_EMIT zoomRequested(
            steps > 0,
            std::clamp((event->position().x() - layout_.area().left()) / layout_.area().width(), 0.0, 1.0));
}

void HistoryPlot::leaveEvent(QEvent* event) {
    QChartView::leaveEvent(event);
    pointer_.reset();
    if (selected_) Q_EMIT selectionRequested(std::nullopt);
}

void HistoryPlot::focusOutEvent(QFocusEvent* event) {
    QChartView::focusOutEvent(event);
    if (selected_) Q_EMIT selectionRequested(std::nullopt);
}

// While the plot has the focus, these keys are not shortcuts of the page around it.
bool HistoryPlot::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride && navigable_) {
        const auto* const press = static_cast<QKeyEvent*>(event);
        const QList<int> keys = {Qt::Key_Up,   Qt::Key_Down,  Qt::Key_Return, Qt::Key_Enter,
                                 Qt::Key_Plus, Qt::Key_Equal, Qt::Key_Minus};
        if (keys.contains(press->key()) &&
            !press->modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier)) {
            event->accept();
            return true;
        }
    }
    return QChartView::event(event);
}

bool HistoryPlot::navigate(const QKeyEvent& event) {
    const int key = event.key();
    const bool isShifted = event.modifiers().testFlag(Qt::ShiftModifier);
    if (key == Qt::Key_Space)
        Q_EMIT pauseRequested();
    else if (key == Qt::Key_Plus || key == Qt::Key_Equal || key == Qt::Key_Minus)
        Q_EMIT zoomRequested(
            key != Qt::Key_Minus,
            selected_ ? (layout_.xOf(*selected_) - layout_.area().left()) / layout_.area().width() : 1);
    else if (isShifted && (key == Qt::Key_Left || key == Qt::Key_Right))
        Q_EMIT scrollRequested(key == Qt::Key_Left ? -0.25 : 0.25);
    else
        return false;
    return true;
}

void HistoryPlot::keyPressEvent(QKeyEvent* event) {
    if (event->modifiers().testFlag(Qt::AltModifier)) return event->ignore();
    if (navigable_ && navigate(*event)) return;
    if (periods_.empty()) return event->ignore();

    pointer_.reset();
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
    case Qt::Key_Up:
    case Qt::Key_Down:
        if (!navigable_) return event->ignore();
        return selectElection(event->key() == Qt::Key_Down);
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (const auto* const note = currentElection()) return Q_EMIT electionActivated(note->voted);
        return event->ignore();
    case Qt::Key_Escape: Q_EMIT selectionRequested(std::nullopt); return;
    default: return event->ignore();
    }

    Q_EMIT selectionRequested(
        zk::WallTime{periods_[std::size_t(std::clamp<std::ptrdiff_t>(index, 0, count - 1))]});
}

} // namespace viv
