#include "ui/common/models/zoom.h"

namespace viv {

static double currentZoom = 1;

double zoomFactor() {
    return currentZoom;
}

void setZoomFactor(double factor) {
    currentZoom = factor;
}

int zoomed(int pixels) {
    return qRound(pixels * currentZoom);
}

QFont zoomed(QFont font) {
    if (currentZoom != 1) font.setPointSizeF(font.pointSizeF() * currentZoom);
    return font;
}

} // namespace viv
