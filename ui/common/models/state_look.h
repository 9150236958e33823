// A server's state as it looks everywhere: one shape and one word for each; what is inferred is drawn dashed.
#pragma once

#include "ui/common/models/theme.h"

#include <QPainterPath>
#include <QString>

class QPainter;

namespace viv {

// "LEADING"
QString stateWord(zk::trace::ServerState state);
// Paints the state's shape into the rectangle in its colour. `breath` from 0 to 1 fades a LOOKING diamond.
void paintState(QPainter& painter, const QRectF& rect, zk::trace::ServerState state, bool inferred,
                const Theme& theme, double breath = 0);
// Returns the theme with neutral colours for all states. The sidebar uses it, because colours identify the
// servers there, as in the chart.
Theme withNeutralStates(Theme theme);

} // namespace viv
