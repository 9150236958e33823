#include "ui/slides/views/exported_chart.h"

#include "ui/chart/views/zxid_chart.h"
#include "ui/common/views/style.h"
#include "ui/diagram/models/frame_painter.h"

#include <QFontInfo>
#include <QVector3D>

#include <algorithm>
#include <limits>

namespace viv {

namespace {

// Returns the tint that looks most like this colour in the theme. A frame has no fixed colours.
Tint tintNearestTo(const QColor& colour, const Theme& theme) {
    const auto fromGround = [&ground = theme.ground](const QColor& each) {
        return QVector3D(each.redF() - ground.redF(), each.greenF() - ground.greenF(),
                         each.blueF() - ground.blueF());
    };
    const QVector3D wanted = fromGround(colour);

    Tint nearest;
    float leastError = std::numeric_limits<float>::max();
    for (int hue = int(Hue::Line); hue <= int(Hue::SoftServer8); ++hue) {
        const QVector3D pure = fromGround(colourOf({Hue(hue)}, theme));
        if (pure.isNull()) continue;

        const float share =
            std::clamp(QVector3D::dotProduct(wanted, pure) / pure.lengthSquared(), 0.0F, 1.0F);
        const float error = (pure * share - wanted).length();
        // A mixed colour must not become a server's colour, which can be very different in another theme.
        const bool onlyResemblesServer = Hue(hue) >= Hue::Server0 && (pure - wanted).length() > 0.01F;
        if (error >= leastError || onlyResemblesServer) continue;

        leastError = error;
        nearest = {Hue(hue), qRound(100 * share)};
    }
    return nearest;
}

// Returns what the plot draws, in its own coordinates.
Frame frameOfPlot(const HistoryPlot& plot) {
    const Theme& theme = themeOf(plot);
    const HistoryPlotLayout::Marks& marks = plot.marks();
    Canvas canvas(plot.size());

    canvas.begin(FrameItem::Role::Background, QStringLiteral("chart:grid"));
    for (const HistoryPlotLayout::Band& band : marks.bands)
        canvas.box(band.box, tintNearestTo(historyElectionColour(theme), theme), {}, 0);
    for (const QLineF& line : marks.grid)
        canvas.line(QPolygonF() << line.p1() << line.p2(), {{Hue::Line}, 1});
    for (const HistoryPlotLayout::Lane& lane : marks.lanes)
        canvas.box(lane.box, tintNearestTo(lane.fill, theme),
                   lane.dashed ? Stroke{{Hue::Quiet}, 1.2, Stroke::Dash::Dashed} : Stroke{},
                   HistoryPlotLayout::Lane::kCorner);

    canvas.begin(FrameItem::Role::Label, QStringLiteral("chart:labels"));
    for (const HistoryPlotLayout::Label& label : marks.labels) {
        const TextStyle style{QFontInfo(label.font).pixelSize(), tintNearestTo(label.colour, theme),
                              label.font.bold()};
        canvas.text(label.text, style, {label.box.left(), label.box.center().y()});
    }

    canvas.begin(FrameItem::Role::Link, QStringLiteral("chart:lines"));
    for (const auto& [points, pen] : plot.lines()) {
        const auto dash = pen.style() == Qt::SolidLine ? Stroke::Dash::Solid : Stroke::Dash::Dotted;
        canvas.line(points, {tintNearestTo(pen.color(), theme), pen.widthF(), dash});
    }
    return canvas.releaseFrame();
}

} // namespace

ExportedChart::ExportedChart(const ZxidChart& shown)
    : history_(shown.plot().history()), metric_(shown.selectedMetric()), range_(shown.range().length()) {
    plot_.setCompact(true);
    plot_.setPausedAt(shown.range().pausedAt());
    plot_.setFont(
        scaled(plot_.font(), double(kSmallestText) / std::max(1, QFontInfo(plot_.font()).pixelSize())));
}

void ExportedChart::addTo(Frame& frame) {
    const auto place = std::ranges::find(frame.items, QStringLiteral("chart"), &FrameItem::key);
    if (place == frame.items.end() || !history_) return;

    plot_.resize(place->bounds.size().toSize());
    plot_.display(history_, chartKeysOf(*history_), metric_);

    Canvas canvas(frame.size);
    canvas.add(frame, {});
    canvas.add(frameOfPlot(plot_), place->bounds.topLeft());
    frame = canvas.releaseFrame();
}

void ExportedChart::addTo(Frame& frame, const DiagramInput& input) {
    if (!input.showsChart) return;
    if (!recorded_) recorded_.emplace(input.recording);

    history_ = std::make_shared<const zk::health::MetricHistory>(recorded_->history(input.moment, range_));
    plot_.setPausedAt({});
    addTo(frame);
}

} // namespace viv
