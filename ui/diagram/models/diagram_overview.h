// Draws the overview: the servers' picture without a panel, with the clients and with each server's values,
// zxid and epoch. A lesson can omit parts of it. Use these functions on the GUI thread only.
#pragma once

#include "ui/diagram/models/diagram.h"

#include <QRectF>
#include <QString>

namespace viv {

// The ensemble must have at most kMaxOverviewServers servers.
void drawOverview(Canvas& canvas, const DiagramInput& input, const QRectF& area);
// Returns the smallest area in which the parts of the overview do not overlap.
QSizeF minimumOverviewSize(bool stacked);
// Returns true if the caption is one large sentence. See Step::isSentence().
bool hasSentenceCaption(const DiagramInput& input);
// Draws that caption in the middle of the area.
void drawSentenceCaption(Canvas& canvas, const QString& sentence, const QRectF& area);

} // namespace viv
