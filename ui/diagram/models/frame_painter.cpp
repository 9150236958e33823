#include "ui/diagram/models/frame_painter.h"

#include "ui/diagram/models/canvas.h"

#include <QPainter>

#include <cmath>

namespace viv {

namespace {

QColor colourOfHue(Hue hue, const Theme& theme) {
    switch (hue) {
    case Hue::None: break;
    case Hue::Ground: return theme.ground;
    case Hue::Raised: return theme.raised;
    case Hue::Line: return theme.line;
    case Hue::Text: return theme.text;
    case Hue::Quiet: return theme.quiet;
    case Hue::Accent: return theme.accent;
    case Hue::OnAccent: return theme.onAccent;
    case Hue::Leading: return theme.leading;
    case Hue::Following: return theme.following;
    case Hue::Observing: return theme.observing;
    case Hue::Looking: return theme.looking;
    case Hue::Stopped: return theme.stopped;
    case Hue::Crashed: return theme.crashed;
    default:
        if (hue >= Hue::SoftServer0) return theme.softOf(int(hue) - int(Hue::SoftServer0));
        return theme.lineOf(int(hue) - int(Hue::Server0));
    }
    return Qt::transparent;
}

QPen penOfStroke(const Stroke& stroke, const Theme& theme) {
    if (stroke.tint.hue == Hue::None || stroke.width <= 0) return Qt::NoPen;
    QPen pen(colourOf(stroke.tint, theme), stroke.width, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin);
    if (const auto [dash, gap] = dashesOf(stroke); gap > 0)
        pen.setDashPattern({dash / stroke.width, gap / stroke.width});
    return pen;
}

void paintFrameShape(QPainter& painter, const Shape& shape, const Theme& theme) {
    painter.setPen(penOfStroke(shape.stroke, theme));
    painter.setBrush(shape.fill.hue == Hue::None ? QBrush() : QBrush(colourOf(shape.fill, theme)));

    switch (shape.kind) {
    case Shape::Kind::Box: painter.drawRoundedRect(shape.box, shape.amount, shape.amount); break;
    case Shape::Kind::Ellipse: painter.drawEllipse(shape.box); break;
    case Shape::Kind::Arc:
        painter.drawArc(shape.box, 90 * 16, -int(std::lround(shape.amount * 360 * 16)));
        break;
    case Shape::Kind::Polygon: painter.drawPolygon(shape.points); break;
    case Shape::Kind::Line: painter.drawPolyline(shape.points); break;
    case Shape::Kind::Text:
        painter.setPen(colourOf(shape.style.tint, theme));
        painter.setFont(fontOf(shape.style));
        painter.drawText(shape.box.topLeft() + QPointF(0, shape.amount), shape.text);
        break;
    }
}

} // namespace

QColor colourOf(Tint tint, const Theme& theme) {
    const QColor pure = colourOfHue(tint.hue, theme);
    return tint.hue == Hue::None || tint.percent >= 100 ? pure
                                                        : mixed(theme.ground, pure, tint.percent / 100.0);
}

std::pair<double, double> dashesOf(const Stroke& stroke) {
    switch (stroke.dash) {
    case Stroke::Dash::Dashed: return {2.5 * stroke.width, 2.5 * stroke.width};
    case Stroke::Dash::Dotted: return {0.5 * stroke.width, 2.5 * stroke.width};
    case Stroke::Dash::Solid: break;
    }
    return {0, 0};
}

void paintFrame(QPainter& painter, const Frame& frame, const Theme& theme) {
    painter.fillRect(QRectF({}, frame.size), theme.ground);
    for (const FrameItem& item : frame.items)
        paintFrameItem(painter, item, theme);
}

void paintFrameItem(QPainter& painter, const FrameItem& item, const Theme& theme) {
    painter.save();
    painter.setRenderHints(QPainter::Antialiasing | QPainter::TextAntialiasing);
    for (const Shape& shape : item.shapes)
        paintFrameShape(painter, shape, theme);
    painter.restore();
}

} // namespace viv
