#include "ui/diagram/models/frame.h"

#include <QLineF>

#include <algorithm>

namespace viv {

namespace {

constexpr double kLineHitDistance = 6;

double distanceToSegment(QPointF point, QPointF from, QPointF to) {
    const QPointF along = to - from;
    const double squared = QPointF::dotProduct(along, along);
    const double share = squared == 0 ? 0 : QPointF::dotProduct(point - from, along) / squared;
    return QLineF(point, from + along * std::clamp(share, 0.0, 1.0)).length();
}

bool shapeContains(const Shape& shape, QPointF point) {
    if (shape.kind == Shape::Kind::Polygon) return shape.points.containsPoint(point, Qt::OddEvenFill);
    if (shape.kind != Shape::Kind::Line) return shape.box.contains(point);
    for (qsizetype end = 1; end < shape.points.size(); ++end)
        if (distanceToSegment(point, shape.points[end - 1], shape.points[end]) <= kLineHitDistance)
            return true;
    return false;
}

} // namespace

const FrameItem* Frame::itemAt(QPointF point) const {
    const auto contains = [point](const Shape& shape) { return shapeContains(shape, point); };
    for (auto item = items.rbegin(); item != items.rend(); ++item) {
        if (item->explanation.isEmpty() && !item->server && !item->index) continue;
        const bool byShape = item->role == FrameItem::Role::Link || item->role == FrameItem::Role::Background;
        if (byShape ? std::ranges::any_of(item->shapes, contains) : item->bounds.contains(point))
            return &*item;
    }
    return nullptr;
}

} // namespace viv
