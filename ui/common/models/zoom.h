// The zoom scales all text, and the lengths that must fit text. Like the font, it belongs to the application.
// GUI thread only.
#pragma once

#include <QFont>

namespace viv {

// Returns the current zoom, which is 1 by default.
double zoomFactor();
// Only applyZoom() calls this, because the existing widgets must change too.
void setZoomFactor(double factor);

// These two scale a length or a font that is meant for the default zoom.
int zoomed(int pixels);
QFont zoomed(QFont font);

} // namespace viv
