// Draws what each server holds next to its disc: its values, its last zxid and its epoch. Use these functions
// on the GUI thread only.
#pragma once

#include "ui/diagram/models/diagram.h"
#include "ui/diagram/models/label_space.h"
#include "ui/diagram/models/ring.h"

#include <QString>

#include <string>

namespace viv {

// Draws the parts Values, Zxids and Epochs of `drawing` in boxes of at most this width, and reserves their
// room in `space`. If room is short, it shows only the latest values. What is unknown is omitted.
void drawServerValues(Canvas& canvas, const DiagramInput& input, const ElectionScene& scene,
                      const zk::lesson::Drawing& drawing, const Ring& ring, double widest, LabelSpace& space);
// Returns true if the drawing includes this server.
bool includesServer(const zk::lesson::Drawing& drawing, const ElectionScene& scene, ServerKey key);
// Returns the last component of a path.
QString shortZnodeName(const std::string& path);
// Returns the text of a write, such as "x = 8".
QString writeText(const zk::ensemble::LoggedWrite& write);

} // namespace viv
