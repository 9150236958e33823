// LabelSpace finds room for labels in an area, so that they overlap neither each other nor the things that
// are already there. It is a value type, so a copy can be used to try out a layout.
#pragma once

#include <QRectF>

#include <optional>
#include <vector>

namespace viv {

class LabelSpace {
  public:
    explicit LabelSpace(const QRectF& area) : area_(area) {}

    // Marks a rectangle, and a small margin around it, as occupied.
    void occupy(const QRectF& rectangle);
    // Returns true if the rectangle is inside the area and overlaps nothing.
    bool isFree(const QRectF& rectangle) const;
    // Returns the free rectangle of the same size that is closest to `wanted`, or nothing if none is within
    // the distance `reach`.
    std::optional<QRectF> nearestFree(const QRectF& wanted, double reach) const;

  private:
    QRectF area_;
    std::vector<QRectF> occupied_;
};

// Returns the rectangle of this size around a point.
QRectF centredAt(QPointF centre, QSizeF size);

} // namespace viv
