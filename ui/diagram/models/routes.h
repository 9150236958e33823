// Computes the lines from clients to servers, and the places of labels on lines. The functions are pure, and
// all lengths are in units.
#pragma once

#include <QLineF>
#include <QPolygonF>
#include <QRectF>

#include <vector>

namespace viv {

// Returns a line from a point to the edge of a disc. It is straight, unless one bend inside `area` avoids
// more of the obstacles.
QPolygonF routeToDisc(QPointF start, const QRectF& disc, const std::vector<QRectF>& obstacles,
                      const QRectF& area);
// Returns the centre of a label on a route. The label is just clear of the route's start if `way` is 0, and
// of its end if `way` is 1.
QPointF centreOnRoute(const QPolygonF& route, QSizeF label, double way);
// Returns true if the line crosses a diagonal of the box.
bool routeCrosses(const QLineF& route, const QRectF& box);

} // namespace viv
