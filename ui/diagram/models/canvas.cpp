#include "ui/diagram/models/canvas.h"

#include "ui/bridge/text.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace viv {

using zk::trace::ServerState;

namespace {

constexpr double kLegendRowHeight = 26, kLegendSampleWidth = 26, kLegendTextGap = 8, kLegendEntryGap = 20;
constexpr TextStyle kLegendTextStyle{.tint = {Hue::Quiet}};

TextStyle tagTextStyle(Hue hue) {
    return {.tint = {hue}, .bold = true, .fixed = true};
}

// Returns a regular polygon with a corner at the top. Every second corner is at `inner` times the radius.
QPolygonF iconPolygon(const QRectF& square, int corners, double inner) {
    QPolygonF points;
    for (int corner = 0; corner < corners; ++corner) {
        const double angle = 2 * std::numbers::pi * corner / corners;
        const double radius = square.width() / 2 * (corner % 2 == 1 ? inner : 1);
        points << square.center() + QPointF(std::sin(angle), -std::cos(angle)) * radius;
    }
    return points;
}

// Returns the rectangle of each entry, relative to the top left of the legend.
std::vector<QRectF> legendCells(const std::vector<LegendEntry>& entries, double width) {
    std::vector<QRectF> cells;
    QPointF next;
    for (const LegendEntry& entry : entries) {
        const double needed =
            kLegendSampleWidth + kLegendTextGap + measureText(entry.text, kLegendTextStyle).width();
        if (next.x() > 0 && next.x() + needed > width) next = {0, next.y() + kLegendRowHeight};
        cells.emplace_back(next, QSizeF(needed, kLegendRowHeight));
        next.rx() += needed + kLegendEntryGap;
    }
    return cells;
}

} // namespace

Hue hueOfCandidate(zk::Sid sid) {
    constexpr int kColours = int(Hue::Server8) - int(Hue::Server0) + 1;
    return Hue(int(Hue::Server0) + int(std::max<zk::Sid>(sid, 0) % kColours));
}

Tint softTintOf(Hue hue) {
    if (hue < Hue::Server0 || hue > Hue::Server8) return {hue, 10};
    return {Hue(int(Hue::SoftServer0) + int(hue) - int(Hue::Server0))};
}

double legendHeight(const std::vector<LegendEntry>& entries, double width) {
    return entries.empty() ? 0 : legendCells(entries, width).back().bottom();
}

Canvas::Canvas(QSizeF size) {
    frame_.size = size;
}

FrameItem& Canvas::begin(FrameItem::Role role, const QString& key, const QString& explanation) {
    frame_.items.push_back({.role = role, .key = key, .explanation = explanation});
    return frame_.items.back();
}

void Canvas::append(Shape shape) {
    if (frame_.items.empty()) begin(FrameItem::Role::Label);
    FrameItem& item = frame_.items.back();
    item.bounds = item.bounds.united(shape.points.isEmpty() ? shape.box : shape.points.boundingRect());
    item.shapes.push_back(std::move(shape));
}

void Canvas::box(const QRectF& box, Tint fill, const Stroke& stroke, double corner) {
    const double radius = std::max(0.0, std::min({corner, box.width() / 2, box.height() / 2}));
    append({.kind = Shape::Kind::Box, .box = box, .amount = radius, .fill = fill, .stroke = stroke});
}

void Canvas::ellipse(const QRectF& box, Tint fill, const Stroke& stroke) {
    append({.kind = Shape::Kind::Ellipse, .box = box, .fill = fill, .stroke = stroke});
}

void Canvas::arc(const QRectF& box, double fraction, const Stroke& stroke) {
    append(
        {.kind = Shape::Kind::Arc, .box = box, .amount = std::clamp(fraction, 0.0, 1.0), .stroke = stroke});
}

void Canvas::polygon(const QPolygonF& points, Tint fill, const Stroke& stroke) {
    append({.kind = Shape::Kind::Polygon, .points = points, .fill = fill, .stroke = stroke});
}

void Canvas::line(const QPolygonF& points, const Stroke& stroke) {
    append({.kind = Shape::Kind::Line, .points = points, .stroke = stroke});
}

void Canvas::arrow(const QLineF& line, const Stroke& stroke) {
    const double length = line.length();
    if (length < 1) return;
    const double head = std::min(7 + 3 * stroke.width, length);
    const QPointF forward = (line.p2() - line.p1()) / length, base = line.p2() - forward * head;
    const QPointF aside = QPointF(-forward.y(), forward.x()) * head * 0.38;
    this->line(QPolygonF() << line.p1() << base, stroke);
    polygon(QPolygonF() << line.p2() << base + aside << base - aside, stroke.tint);
}

void Canvas::cross(QPointF centre, double reach, const Stroke& stroke) {
    for (const QPointF arm : {QPointF(reach, reach), QPointF(reach, -reach)})
        line(QPolygonF() << centre - arm << centre + arm, stroke);
}

void Canvas::stateIcon(ServerState state, const QRectF& square, bool inferred, Hue hue) {
    const Tint tint{hue}, fill = inferred ? Tint{} : tint;
    const double half = square.width() / 2;
    const Stroke outline{inferred ? tint : Tint{}}, pen{tint, std::max(2.0, half / 3.5)};
    const auto shrunk = [&](double share) {
        const double margin = half * (1 - share);
        return square.adjusted(margin, margin, -margin, -margin);
    };

    switch (state) {
    case ServerState::Leading: polygon(iconPolygon(square, 10, 0.45), fill, outline); break;
    case ServerState::Standalone: polygon(iconPolygon(square, 5, 1), fill, outline); break;
    case ServerState::Looking: polygon(iconPolygon(square, 4, 1), fill, outline); break;
    case ServerState::Following: ellipse(shrunk(0.8), fill, outline); break;
    case ServerState::Stopped: box(shrunk(0.7), fill, outline, 1); break;
    case ServerState::Crashed: cross(square.center(), half * 0.62, pen); break;
    case ServerState::Observing:
        ellipse(shrunk(0.78), {}, {tint});
        ellipse(shrunk(0.32), tint);
        break;
    case ServerState::Paused:
        for (const double x : {-0.35, 0.35})
            line(QPolygonF() << square.center() + QPointF(x, -0.6) * half
                             << square.center() + QPointF(x, 0.6) * half,
                 pen);
        break;
    }
}

QSizeF Canvas::tagSize(const QString& text) {
    return {measureText(text, tagTextStyle(Hue::Text)).width() + 20, 32};
}

void Canvas::tag(const QString& text, Hue hue, QPointF centre, Stroke::Dash dash) {
    QRectF outline({}, tagSize(text));
    outline.moveCenter(centre);
    const bool isFilled = dash == Stroke::Dash::Solid;
    box(outline, {isFilled ? hue : Hue::Ground}, {{isFilled ? Hue::Ground : hue}, 2, dash},
        outline.height() / 2);
    this->text(text, tagTextStyle(isFilled ? Hue::Ground : hue), centre, Qt::AlignCenter);
}

void Canvas::legend(const std::vector<LegendEntry>& entries, const QRectF& area) {
    const std::vector<QRectF> cells = legendCells(entries, area.width());
    for (std::size_t each = 0; each < entries.size(); ++each) {
        const LegendEntry& entry = entries[each];
        const QRectF cell = cells[each].translated(area.topLeft());
        const QRectF sample(cell.left(), cell.center().y() - 9, kLegendSampleWidth, 18);
        const QRectF round = sample.adjusted(4, 0, -4, 0);
        const QPointF reach(kLegendSampleWidth / 2, 0);

        begin(FrameItem::Role::Label, {}, entry.explanation);
        switch (entry.kind) {
        case Shape::Kind::Ellipse: ellipse(round, entry.fill, entry.stroke); break;
        case Shape::Kind::Arc:
            if (entry.fill.hue != Hue::None) ellipse(round.adjusted(5, 5, -5, -5), entry.fill);
            arc(round, 0.75, entry.stroke);
            break;
        case Shape::Kind::Line:
            line(QPolygonF() << sample.center() - reach << sample.center() + reach, entry.stroke);
            break;
        default: box(sample, entry.fill, entry.stroke, 4); break;
        }

        if (entry.crossed) cross(sample.center(), 5, {{Hue::Text}, 3});
        text(entry.text, kLegendTextStyle, {sample.right() + kLegendTextGap, cell.center().y()});
    }
}

void Canvas::describe(const QString& sentence) {
    frame_.description = oneAfterTheOther({frame_.description, sentence});
}

void Canvas::add(const Frame& other, QPointF offset) {
    for (FrameItem item : other.items) {
        item.bounds.translate(offset);
        for (Shape& shape : item.shapes) {
            if (shape.points.isEmpty()) shape.box.translate(offset);
            shape.points.translate(offset);
        }
        frame_.items.push_back(std::move(item));
    }
    describe(other.description);
}

} // namespace viv
