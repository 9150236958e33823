// Paints frames on a widget, an image or an SVG file.
#pragma once

#include "ui/common/models/theme.h"
#include "ui/diagram/models/frame.h"

#include <utility>

class QPainter;

namespace viv {

// Returns the colour of a tint. Hue::None is transparent.
QColor colourOf(Tint tint, const Theme& theme);
// Returns the lengths of a dash and of the following gap, in units, for a line with round caps. Both are 0
// for a solid line.
std::pair<double, double> dashesOf(const Stroke& stroke);
// Paints the ground and all items, with one unit as one pixel of the painter's coordinate system.
void paintFrame(QPainter& painter, const Frame& frame, const Theme& theme);
// Paints one item over what the painter's device already shows, in the same coordinates.
void paintFrameItem(QPainter& painter, const FrameItem& item, const Theme& theme);

} // namespace viv
