// The geometry of a treemap. The functions keep no state.
#pragma once

#include <QPoint>
#include <QRectF>

#include <vector>

namespace viv {

// Divides `bounds` into one rectangle per weight, in the order of the weights. The areas are proportional to
// the weights, and the shapes are as close to squares as the algorithm of Bruls, Huizing and van Wijk
// ("Squarified Treemaps", 2000) makes them. A weight that is not positive gets an empty rectangle.
std::vector<QRectF> squarify(const std::vector<double>& weights, const QRectF& bounds);

// Returns the index of the rectangle next to rectangles[from] in a direction, such as (1, 0) for right or
// (0, -1) for up. Returns -1 if there is none.
int adjacentRectangle(const std::vector<QRectF>& rectangles, int from, QPoint direction);

} // namespace viv
