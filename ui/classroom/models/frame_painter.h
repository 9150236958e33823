// Paints frames on a widget, an image or an SVG file.
#pragma once

#include "ui/classroom/models/frame.h"
#include "ui/common/models/theme.h"

class QPainter;

namespace viv {

// Returns the colour of a tint. Hue::None is transparent.
QColor colourOf(Tint tint, const Theme& theme);
// Paints the ground and all items, with one unit as one pixel of the painter's coordinate system.
void paintFrame(QPainter& painter, const Frame& frame, const Theme& theme);

} // namespace viv
