#include "ui/labs/views/progress_charts.h"

#include "ui/bridge/text.h"
#include "ui/common/models/state_look.h"

#include <QEvent>
#include <QGraphicsLayout>
#include <QtCharts/QChart>
#include <QtCharts/QLegend>

#include <algorithm>
#include <cmath>

namespace viv {

using zk::trace::ServerState;

namespace {
constexpr int kLeft = 28; // room for the bands' labels
constexpr int kStateBandHeight = 9, kBandStep = 12, kTicks = 5, kRoomForTicks = 110, kRoomForThreeTicks = 56;
constexpr int kBandLabels = 44;         // The width of a server's number and line sample.
constexpr int kStackedPlotHeight = 110; // With less height for the plot, the bands move beside it.
constexpr int kLagLabels = 60;          // The width of the labels at the ends of the lines.
constexpr int kSideBySideWidth = 560;
constexpr double kLineWidth = 2, kShareOfBands = 0.52;
constexpr double kPale = 0.35;                 // the colours of states; those of servers are the lines'
constexpr int kQuietSamples = 5;               // while nothing moves the picture slides twice a second

// The next round number, four of which hold `value`.
double niceTop(double value) {
    const double step = std::max(1.0, value / (kTicks - 1));
    const double power = std::pow(10.0, std::floor(std::log10(step)));
    for (const double factor : {1.0, 2.0, 2.5, 3.0, 4.0, 5.0, 6.0, 8.0, 10.0})
        if (factor * power >= step && (power > 1 || factor != 2.5)) return factor * power * (kTicks - 1);
    return value;
}

// Moves points so that now is 0, and lets the first enter from the left edge of the picture.
QList<QPointF> slid(QList<QPointF> points, double now, double span) {
    for (QPointF& point : points)
        point.rx() = std::max(point.x() - now, -span);
    return points;
}

QString bandWord(ServerState state, const Progress& progress) {
    if (progress.isPolled() && state == ServerState::Crashed) return ZxidChart::tr("NOT RESPONDING");
    if (progress.isPolled() && state == ServerState::Stopped) return ZxidChart::tr("UNKNOWN");
    return stateWord(state);
}
} // namespace

ProgressChart::ProgressChart(const QString& accessibleName, const QString& emptyText, QWidget* parent)
    : QChartView(parent), seconds_(new QValueAxis(this)), height_(new QValueAxis(this)),
      emptyText_(emptyText) {
    setAccessibleName(accessibleName);
    setFrameShape(QFrame::NoFrame);
    setRenderHint(QPainter::Antialiasing);
    setMinimumHeight(100);
    chart()->legend()->hide();
    chart()->setMargins({kLeft, 6, 12, 4});
    chart()->setBackgroundRoundness(0);
    chart()->layout()->setContentsMargins(0, 0, 0, 0);
    seconds_->setRange(-span_, 0);
    seconds_->setTickCount(7);
    // Otherwise Qt Charts converts the label formats to Latin-1. In this mode, a format needs a precision.
    chart()->setLocalizeNumbers(true);
    seconds_->setLabelFormat(ZxidChart::tr("%1 s").arg(QStringLiteral("%.0f")));
    height_->setRange(0, kTicks - 1);
    height_->setTickCount(kTicks);
    height_->setLabelFormat(QStringLiteral("%.0f"));
    chart()->addAxis(seconds_, Qt::AlignBottom);
    chart()->addAxis(height_, Qt::AlignLeft);
}

void ProgressChart::draw(const Progress& progress) {
    if (progress_ != nullptr) progress_->disconnect(this);
    progress_ = &progress;
    connect(progress_, &Progress::sampled, this, &ProgressChart::sampled);
    if (isVisible()) refresh();
}

void ProgressChart::sampled() {
    if (!isVisible()) return;
    if (progress_->quiet() && ++skipped_ < kQuietSamples) return;
    refresh();
}

QLineSeries* ProgressChart::addLine() {
    auto* line = new QLineSeries(this);
    chart()->addSeries(line);
    line->attachAxis(seconds_);
    line->attachAxis(height_);
    return line;
}

QRectF ProgressChart::plot() const {
    return chart()->mapRectToScene(chart()->plotArea());
}

double ProgressChart::xOf(double seconds, const QRectF& area) const {
    const double share = (seconds - edge()) / span_;
    return area.left() + area.width() * std::clamp(share, 0.0, 1.0);
}

void ProgressChart::refresh() {
    if (progress_ == nullptr) return;
    skipped_ = 0;
    now_ = progress().now();
    // A young picture shows a quarter of a minute, then half, then the whole window.
    span_ = progress().age() < 15 ? 15 : progress().age() < 30 ? 30 : Progress::kWindowSeconds;
    if (seconds_->min() != -span_) {
        seconds_->setRange(-span_, 0);
        seconds_->setTickCount(span_ == 15 ? 4 : 7);
    }
    const double top = niceTop(fill());
    if (height_->max() != top) height_->setRange(0, top);
    // As many figures as have room.
    const int ticks = plot().height() < kRoomForThreeTicks ? 2 : plot().height() < kRoomForTicks ? 3 : kTicks;
    if (height_->tickCount() != ticks) height_->setTickCount(ticks);
    viewport()->update();
}

void ProgressChart::showEvent(QShowEvent* event) {
    QChartView::showEvent(event);
    recolour();
    refresh();
}

void ProgressChart::resizeEvent(QResizeEvent* event) {
    QChartView::resizeEvent(event);
    if (isVisible()) refresh();
}

void ProgressChart::changeEvent(QEvent* event) {
    QChartView::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) recolour();
}

void ProgressChart::recolour() {
    const Theme& theme = themeOf(palette());
    chart()->setBackgroundBrush(theme.ground);
    chart()->setBackgroundPen(Qt::NoPen);
    setBackgroundBrush(theme.ground);
    QFont small = font();
    small.setPointSizeF(std::max(7.0, small.pointSizeF() * 0.85));
    for (QValueAxis* axis : {seconds_, height_}) {
        axis->setLabelsColor(theme.quiet);
        axis->setLabelsFont(small);
        axis->setGridLineColor(theme.line);
        axis->setLinePenColor(theme.line);
    }
    colour(theme);
}

void ProgressChart::drawForeground(QPainter* painter, const QRectF&) {
    if (progress_ == nullptr || !progress().lines().empty()) return;
    painter->setPen(themeOf(palette()).quiet);
    painter->drawText(plot(), Qt::AlignCenter, emptyText_);
}

ZxidChart::ZxidChart(QWidget* parent)
    : ProgressChart(tr("Lag and state of each server over the last minute"),
                    tr("Each server's lag behind the leader appears here while the servers are running."),
                    parent) {
    setToolTip(
        tr("The lines show how many transactions each server is behind the leader. The bands show each "
           "server's state. Elections are shaded."));
}

double ZxidChart::fill() {
    const auto& lines = progress().lines();
    bool added = false;
    for (const auto& [sid, line] : lines)
        if (!series_.contains(sid)) series_[sid] = addLine(), added = true;
    std::erase_if(series_, [&](const auto& entry) {
        if (lines.contains(entry.first)) return false;
        chart()->removeSeries(entry.second);
        entry.second->deleteLater();
        return true;
    });
    layOut();
    double top = 0;
    for (const auto& [sid, line] : lines) {
        const QList<QPointF> points = slid(line.points.from(edge()), now_, span_);
        for (const QPointF& point : points)
            top = std::max(top, point.y());
        series_[sid]->replace(points);
    }
    if (added) colour(themeOf(palette()));
    return top;
}

void ZxidChart::colour(const Theme& theme) {
    for (const auto& [sid, series] : series_)
        series->setPen(QPen(theme.lineOf(sid), kLineWidth, theme.dash(sid), Qt::FlatCap));
}

// Reserves the margins around the plot. The caption is above the plot, the epochs are above the bands, and
// the key is at the bottom.
void ZxidChart::layOut() {
    textRow_ = fontMetrics().height() + 2;
    const int bands = int(progress().lines().size()) * kBandStep;
    const int stacked = bands + 2 * textRow_;
    sideBySide_ = width() >= kSideBySideWidth && height() - stacked - 2 * textRow_ < kStackedPlotHeight;
    const QMargins margins = sideBySide_ ? QMargins(4, textRow_ + 6, int(width() * kShareOfBands), textRow_)
                                         : QMargins(kLeft, textRow_ + 6, kLagLabels, stacked);
    setMinimumHeight(std::max(100, bands + 3 * textRow_));
    if (chart()->margins() == margins) return;
    chart()->setMargins(margins);
    chart()->layout()->activate();
}

QRectF ZxidChart::bandArea() const {
    const QRectF whole = chart()->mapRectToScene(chart()->rect()), lags = plot();
    if (sideBySide_)
        return {QPointF(lags.right() + kLagLabels + kBandLabels, whole.top() + textRow_),
                QPointF(whole.right() - 16, whole.bottom() - 2 * textRow_)};
    const double height = double(progress().lines().size()) * kBandStep;
    return {lags.left(), whole.bottom() - textRow_ - height, lags.width(), height};
}

void ZxidChart::drawForeground(QPainter* painter, const QRectF& rect) {
    ProgressChart::drawForeground(painter, rect);
    if (series_.empty()) return;
    const Theme& theme = themeOf(palette());
    painter->save();
    QFont small = font();
    small.setPointSizeF(std::max(7.0, small.pointSizeF() * 0.85));
    painter->setFont(small);
    drawElections(*painter, theme);
    drawLagLabels(*painter, theme);
    drawBands(*painter, theme);
    painter->restore();
}

// Draws the caption of the vertical axis, one line for all servers that are in sync, and the number of each
// server that is behind at the end of its line.
void ZxidChart::drawLagLabels(QPainter& painter, const Theme& theme) const {
    const QRectF area = plot();
    painter.setPen(theme.quiet);
    painter.drawText(QRectF(12, area.top() - textRow_ - 6, area.right(), textRow_), Qt::AlignVCenter,
                     tr("Lag behind the leader (transactions)"));
    painter.setPen(QPen(theme.leading, kLineWidth + 1, Qt::SolidLine, Qt::FlatCap));
    painter.drawLine(QPointF(xOf(now_ - progress().age(), area), area.bottom()), area.bottomRight());
    std::map<double, QStringList> byLag;
    for (const auto& [sid, line] : progress().lines())
        if (!line.points.empty()) byLag[line.points.last().y()] += QString::number(sid);
    double free = area.bottom() + textRow_; // Labels are stacked upwards, so that they do not overlap.
    for (const auto& [lag, servers] : byLag) {
        const QString text = lag == 0              ? tr("in sync")
                             : servers.size() == 1 ? tr("server %1").arg(servers.front())
                                                   : listed(servers);
        const double y = area.bottom() - area.height() * lag / height_->max();
        const double bottom = std::min(free, y + textRow_ / 2.0);
        const QRectF place(area.right() + 6, bottom - textRow_, kLagLabels - 6, textRow_);
        painter.setPen(lag == 0 ? theme.leading : theme.text);
        painter.drawText(place, Qt::AlignVCenter,
                         painter.fontMetrics().elidedText(text, Qt::ElideRight, int(place.width())));
        free = place.top() + 4;
    }
}

// The labels have a row of their own above the bands. If two would overlap, the newer one is drawn.
void ZxidChart::drawElections(QPainter& painter, const Theme& theme) const {
    const QRectF bands = bandArea();
    QColor shade = theme.looking;
    shade.setAlphaF(0.22F);
    painter.setPen(theme.looking);
    double free = bands.right();
    const auto& elections = progress().elections();
    for (auto election = elections.rbegin(); election != elections.rend(); ++election) {
        if (election->to && *election->to < edge()) break;
        for (const QRectF& area : {plot(), bands}) {
            const double left = xOf(election->from, area), right = xOf(election->to.value_or(now_), area);
            painter.fillRect(QRectF(left, area.top(), std::max(right - left, 3.0), area.height()), shade);
        }
        const QString label = election->to ? tr("epoch %1").arg(election->epoch) : tr("election");
        const double width = painter.fontMetrics().horizontalAdvance(label) + 8;
        const double x = std::min(xOf(election->from, bands) - width / 2, bands.right() - width);
        if (x + width > free + 1) continue;
        painter.drawText(QRectF(x, bands.top() - textRow_, width, textRow_), Qt::AlignCenter, label);
        free = x;
    }
}

void ZxidChart::drawBands(QPainter& painter, const Theme& theme) const {
    const QRectF area = bandArea();
    const double step = area.height() / double(std::max<std::size_t>(1, progress().lines().size()));
    double y = area.top() + (step - kStateBandHeight) / 2;
    std::set<ServerState> shown;
    for (const auto& [sid, line] : progress().lines()) {
        for (std::size_t i = 0; i < line.phases.size(); ++i) {
            const bool last = i + 1 == line.phases.size();
            const double left = xOf(line.phases[i].from, area);
            const double right = xOf(last ? now_ : line.phases[i + 1].from, area);
            if (right <= left) continue;
            const ServerState state = line.phases[i].state;
            shown.insert(state);
            painter.fillRect(QRectF(left, y, right - left, kStateBandHeight),
                             mixed(theme.ground, theme.state(state), kPale));
            if (right - left > kStateBandHeight)
                paintState(painter, QRectF(left, y, kStateBandHeight, kStateBandHeight), state, false, theme);
        }
        painter.setPen(QPen(theme.lineOf(sid), 2, theme.dash(sid)));
        painter.drawLine(QPointF(area.left() - 22, y + kStateBandHeight / 2.0),
                         QPointF(area.left() - 6, y + kStateBandHeight / 2.0));
        painter.setPen(theme.text);
        const QRectF label(area.left() - 48, y - kBandStep / 2.0, 22, kBandStep + kStateBandHeight);
        painter.drawText(label, Qt::AlignVCenter | Qt::AlignRight, QString::number(sid));
        y += step;
    }
    if (sideBySide_) { // The bands need a time axis of their own.
        const QRectF axis(area.left(), area.bottom(), area.width(), textRow_);
        painter.setPen(theme.quiet);
        painter.drawText(axis, Qt::AlignLeft | Qt::AlignVCenter, tr("%1 s").arg(-int(span_)));
        painter.drawText(axis, Qt::AlignRight | Qt::AlignVCenter, tr("%1 s").arg(0));
    }
    const QRectF whole = chart()->mapRectToScene(chart()->rect());
    double keyWidth = 0;
    for (const ServerState state : shown)
        keyWidth +=
            painter.fontMetrics().horizontalAdvance(bandWord(state, progress())) + kStateBandHeight + 21;
    const double keyLeft = std::max(0.0, std::min(area.left(), whole.right() - keyWidth));
    drawKey(painter, QPointF(keyLeft, whole.bottom() - textRow_), shown, theme);
}

// What the signs and colours of the bands mean.
void ZxidChart::drawKey(QPainter& painter, QPointF at, const std::set<ServerState>& shown,
                        const Theme& theme) const {
    painter.setPen(theme.quiet);
    for (const ServerState state : shown) {
        const QString word = bandWord(state, progress());
        const double width = painter.fontMetrics().horizontalAdvance(word);
        paintState(painter, QRectF(at.x(), at.y() + 3, kStateBandHeight, kStateBandHeight), state, false,
                   theme);
        painter.drawText(QRectF(at.x() + kStateBandHeight + 5, at.y(), width, textRow_), Qt::AlignVCenter,
                         word);
        at.rx() += kStateBandHeight + width + 21;
    }
}

CommitsChart::CommitsChart(QWidget* parent)
    : ProgressChart(tr("Commits per second over the last minute"),
                    tr("Commits per second appear here while the servers are running."), parent),
      line_(addLine()) {
    setToolTip(tr("The number of transactions that the ensemble commits per second."));
}

double CommitsChart::fill() {
    const QList<QPointF> points = slid(progress().commitsPerSecond().from(edge()), now_, span_);
    double top = 0;
    for (const QPointF& point : points)
        top = std::max(top, point.y());
    line_->replace(points);
    return top;
}

void CommitsChart::colour(const Theme& theme) {
    line_->setPen(QPen(theme.accent, 2));
}

} // namespace viv
