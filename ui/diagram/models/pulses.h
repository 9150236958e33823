// Pulses are the dots that travel along the links of a live ensemble. A view moves them without laying out
// its frame again, because they move for a whole class. Use these functions on the GUI thread only.
#pragma once

#include "base/time.h"
#include "ui/diagram/models/canvas.h"

#include <QLineF>

namespace viv {

// A heartbeat is a small dot that travels every two seconds, which is slower than the real ones. Writes are
// larger dots that travel all the time.
enum class Pulse { Heartbeat, Write };

// Adds an item with a pulse in the middle of the line from a leader to the learner that has this name. Its
// key starts with "heartbeat:" or "pulse:".
void drawPulse(Canvas& canvas, Pulse pulse, const QString& learner, const QLineF& line, Hue hue);
// Returns true for an item that drawPulse() has added.
bool isPulse(const FrameItem& item);
// Moves the pulses to their places at this time. A pulse is invisible while it rests or passes a server, so a
// view can paint the pulses on top of everything else.
void movePulses(Frame& frame, zk::Instant now);

} // namespace viv
