#include "ui/diagram/models/routes.h"

#include <algorithm>
#include <cmath>

namespace viv {

namespace {

// Returns how far the centre of a label must be from the end of a line to keep clear of what is there.
double clearanceOf(const QLineF& line, QSizeF label) {
    const QLineF unit = line.unitVector();
    return (std::abs(unit.dx()) * label.width() + std::abs(unit.dy()) * label.height()) / 2 + 16;
}

// Returns the length of a route, with a penalty for each obstacle that it crosses.
double costOfRoute(const QPolygonF& route, const std::vector<QRectF>& obstacles) {
    constexpr double kCrossing = 400, kMargin = 4;
    double cost = 0;
    for (qsizetype point = 1; point < route.size(); ++point) {
        const QLineF leg(route[point - 1], route[point]);
        cost += leg.length();
        for (const QRectF& obstacle : obstacles)
            if (routeCrosses(leg, obstacle.adjusted(-kMargin, -kMargin, kMargin, kMargin))) cost += kCrossing;
    }
    return cost;
}

} // namespace

bool routeCrosses(const QLineF& route, const QRectF& box) {
    return route.intersects({box.topLeft(), box.bottomRight()}, nullptr) == QLineF::BoundedIntersection ||
           route.intersects({box.bottomLeft(), box.topRight()}, nullptr) == QLineF::BoundedIntersection;
}

QPolygonF routeToDisc(QPointF start, const QRectF& disc, const std::vector<QRectF>& obstacles,
                      const QRectF& area) {
    const auto completed = [&disc](QPolygonF route) {
        QLineF radius(disc.center(), route.back());
        radius.setLength(disc.width() / 2);
        route << radius.p2();
        return route;
    };
    QPolygonF best = completed(QPolygonF() << start);
    double lowest = costOfRoute(best, obstacles);

    constexpr int kGrid = 16;
    constexpr double kBend = 30;
    for (int column = 0; column < kGrid; ++column)
        for (int row = 0; row < kGrid; ++row) {
            const QPointF bend =
                area.topLeft() + QPointF(area.width() * (column + 0.5), area.height() * (row + 0.5)) / kGrid;
            if (QLineF(bend, disc.center()).length() < disc.width() || QLineF(bend, start).length() < kBend)
                continue;

            const QPolygonF route = completed(QPolygonF() << start << bend);
            if (const double cost = costOfRoute(route, obstacles) + kBend; cost < lowest) {
                best = route;
                lowest = cost;
            }
        }
    return best;
}

QPointF centreOnRoute(const QPolygonF& route, QSizeF label, double way) {
    std::vector<QLineF> legs;
    double length = 0;
    for (qsizetype point = 1; point < route.size(); ++point)
        length += legs.emplace_back(route[point - 1], route[point]).length();

    const double first = std::min(clearanceOf(legs.front(), label), length / 2);
    const double last = std::max(length - clearanceOf(legs.back(), label), length / 2);
    double distance = first + way * (last - first);
    for (const QLineF& leg : legs) {
        if (distance <= leg.length()) return leg.pointAt(distance / leg.length());
        distance -= leg.length();
    }
    return route.back();
}

} // namespace viv
