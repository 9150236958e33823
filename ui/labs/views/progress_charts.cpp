#include "ui/labs/views/progress_charts.h"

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
constexpr int kStateBandHeight = 9, kBandStep = 12, kKeyHeight = 16, kTicks = 5, kRoomForTicks = 90;
constexpr double kLineWidth = 2, kApart = 2.5; // lines that run together stand side by side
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
} // namespace

ProgressChart::ProgressChart(const QString& accessibleName, const QString& emptyText, QWidget* parent)
    : QChartView(parent), seconds_(new QValueAxis(this)), height_(new QValueAxis(this)),
      emptyText_(emptyText) {
    setAccessibleName(accessibleName);
    setFrameShape(QFrame::NoFrame);
    setRenderHint(QPainter::Antialiasing);
    setMinimumHeight(120);
    chart()->legend()->hide();
    chart()->setMargins({kLeft, 6, 12, 4});
    chart()->setBackgroundRoundness(0);
    chart()->layout()->setContentsMargins(0, 0, 0, 0);
    seconds_->setRange(-span_, 0);
    seconds_->setTickCount(7);
    seconds_->setLabelFormat(tr("%d s"));
    height_->setRange(0, kTicks - 1);
    height_->setTickCount(kTicks);
    height_->setLabelFormat(QStringLiteral("%d"));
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

double ProgressChart::pixel() const {
    return height_->max() / std::max(1.0, plot().height());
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

double ProgressChart::xOf(double seconds) const {
    const QRectF area = plot();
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
    const int ticks = plot().height() < kRoomForTicks ? 2 : kTicks;
    if (height_->tickCount() != ticks) height_->setTickCount(ticks);
    viewport()->update();
}

void ProgressChart::showEvent(QShowEvent* event) {
    QChartView::showEvent(event);
    recolour();
    refresh();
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
    : ProgressChart(tr("Zxid progress of every server over the last minute"),
                    tr("The progress of each server appears here once the lab runs."), parent) {
    setToolTip(tr("How far each server has got: a line for each, and beneath it a band with its state. "
                  "Elections are shaded."));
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
    const int bands = int(lines.size()) * kBandStep + 6 + kKeyHeight;
    if (chart()->margins().bottom() != bands) chart()->setMargins({kLeft, 6, 12, bands});
    double top = 0, above = 0;
    for (const auto& [sid, line] : lines) {
        QList<QPointF> points = slid(line.points.from(edge()), now_, span_);
        for (QPointF& point : points) {
            point.ry() += above;
            top = std::max(top, point.y());
        }
        series_[sid]->replace(points);
        above += kApart * pixel();
    }
    if (added) colour(themeOf(palette()));
    return top;
}

void ZxidChart::colour(const Theme& theme) {
    for (const auto& [sid, series] : series_)
        series->setPen(QPen(theme.lineOf(sid), kLineWidth, theme.dash(sid), Qt::FlatCap));
}

void ZxidChart::drawForeground(QPainter* painter, const QRectF& rect) {
    ProgressChart::drawForeground(painter, rect);
    const Theme& theme = themeOf(palette());
    painter->save();
    QFont small = font();
    small.setPointSizeF(std::max(7.0, small.pointSizeF() * 0.85));
    painter->setFont(small);
    drawElections(*painter, theme);
    drawBands(*painter, theme);
    painter->restore();
}

void ZxidChart::drawElections(QPainter& painter, const Theme& theme) const {
    const QRectF area = plot();
    for (const Progress::Election& election : progress().elections()) {
        const double left = xOf(election.from), right = std::max(xOf(election.to.value_or(now_)), left + 3);
        QColor shade = theme.looking;
        shade.setAlphaF(0.22F);
        painter.fillRect(QRectF(left, area.top(), right - left, area.height()), shade);
        const QString label = election.to ? tr("epoch %1").arg(election.epoch) : tr("election");
        const double width = painter.fontMetrics().horizontalAdvance(label) + 8;
        // Beside the span, on the side where there is room.
        const double x = right + width < area.right() ? right + 2 : left - width - 2;
        painter.setPen(theme.looking);
        painter.drawText(QRectF(x, area.top() + 2, width, painter.fontMetrics().height()), Qt::AlignCenter,
                         label);
    }
}

void ZxidChart::drawBands(QPainter& painter, const Theme& theme) const {
    const QRectF area = plot();
    const double bottom = chart()->mapRectToScene(chart()->rect()).bottom() - kKeyHeight;
    double y = bottom - double(progress().lines().size()) * kBandStep;
    std::set<ServerState> shown;
    for (const auto& [sid, line] : progress().lines()) {
        for (std::size_t i = 0; i < line.phases.size(); ++i) {
            const bool last = i + 1 == line.phases.size();
            const double left = xOf(line.phases[i].from), right = xOf(last ? now_ : line.phases[i + 1].from);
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
        y += kBandStep;
    }
    drawKey(painter, QPointF(area.left(), bottom), shown, theme);
}

// What the signs and colours of the bands mean.
void ZxidChart::drawKey(QPainter& painter, QPointF at, const std::set<ServerState>& shown,
                        const Theme& theme) const {
    painter.setPen(theme.quiet);
    for (const ServerState state : shown) {
        const QString word = stateWord(state);
        const double width = painter.fontMetrics().horizontalAdvance(word);
        paintState(painter, QRectF(at.x(), at.y() + 3, kStateBandHeight, kStateBandHeight), state, false,
                   theme);
        painter.drawText(QRectF(at.x() + kStateBandHeight + 5, at.y(), width, kKeyHeight), Qt::AlignVCenter,
                         word);
        at.rx() += kStateBandHeight + width + 21;
    }
}

CommitsChart::CommitsChart(QWidget* parent)
    : ProgressChart(tr("Commits per second over the last minute"),
                    tr("Commits per second appear here once the lab runs."), parent),
      line_(addLine()) {
    setToolTip(tr("Transactions that the lab committed, per second."));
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
