#include "ui/diagram/models/label_space.h"

#include <algorithm>
#include <cmath>

namespace viv {

void LabelSpace::occupy(const QRectF& rectangle) {
    occupied_.push_back(rectangle.adjusted(-3, -3, 3, 3));
}

bool LabelSpace::isFree(const QRectF& rectangle) const {
    if (!area_.contains(rectangle)) return false;
    for (const QRectF& other : occupied_)
        if (other.intersects(rectangle)) return false;
    return true;
}

// Along each axis, the closest free rectangle is either not moved or touches an edge of something, so only
// those shifts are tried.
std::optional<QRectF> LabelSpace::nearestFree(const QRectF& wanted, double reach) const {
    constexpr double kClearance = 0.01; // Absorbs rounding errors.
    std::vector<double> across = {0, area_.left() - wanted.left() + kClearance,
                                  area_.right() - wanted.right() - kClearance};
    std::vector<double> down = {0, area_.top() - wanted.top() + kClearance,
                                area_.bottom() - wanted.bottom() - kClearance};
    for (const QRectF& other : occupied_) {
        across.push_back(other.left() - wanted.right() - kClearance);
        across.push_back(other.right() - wanted.left() + kClearance);
        down.push_back(other.top() - wanted.bottom() - kClearance);
        down.push_back(other.bottom() - wanted.top() + kClearance);
    }

    for (auto* const shifts : {&across, &down}) {
        std::erase_if(*shifts, [reach](double shift) { return std::abs(shift) >= reach; });
        std::ranges::stable_sort(*shifts, {}, [](double shift) { return std::abs(shift); });
    }

    std::optional<QRectF> nearest;
    for (const double x : across)
        for (const double y : down) {
            const double distance = std::hypot(x, y);
            if (distance >= reach) break;
            if (!isFree(wanted.translated(x, y))) continue;
            nearest = wanted.translated(x, y);
            reach = distance;
        }
    return nearest;
}

QRectF centredAt(QPointF centre, QSizeF size) {
    return {centre - QPointF(size.width() / 2, size.height() / 2), size};
}

} // namespace viv
