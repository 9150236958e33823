// Draws the card below a diagram, and the question of a lesson. All sizes are in units. Use these functions
// on the GUI thread only.
#pragma once

#include "ui/diagram/models/diagram.h"

namespace viv {

// Returns the height that the card needs at this width, or 0 if the input has no caption. The card grows only
// for a long text of a lesson, so that the servers do not move from one step to the next.
double captionHeight(const DiagramInput& input, double width, bool stacked);
// Draws the text of the lesson's step or of the replay's step, or else a summary of the scene. If a live
// caption describes an election, the item "replay" keeps a place free for the button that replays it.
void drawCaption(Canvas& canvas, const DiagramInput& input, const QRectF& area);
// Returns the texts of the step's caption, or those of its open question, in reading order. Some may be
// empty.
QStringList captionPartsOf(const SlideStep& step);

// Returns the question that belongs in the panel, or null. If the panel has no room for the input's question,
// that question replaces the caption instead.
const SlideQuestion* questionInPanel(const DiagramInput& input);
// Returns the question with its answers. The frame is as tall as they need at this width. If `explains` is
// true, the explanation of a revealed answer replaces the question's text.
Frame layOutQuestion(const SlideQuestion& question, double width, bool explains);

} // namespace viv
