// Defines how a server looks on a slide. A colour names a server, and never a state: a server has the colour
// of the candidate or leader that it supports. Its fill and its edge show its state. Use the drawing
// functions on the GUI thread only.
#pragma once

#include "ui/diagram/models/canvas.h"
#include "ui/replay/models/recording.h"

#include <optional>

namespace viv {

// Returns the candidate or the leader that a server supports. A leader supports itself. The result is empty
// if the server is down, has not voted, or has a leader that the scene does not reveal.
std::optional<ServerKey> supportedBy(const ElectionScene& scene, ServerKey key);
// Returns the colour that names this server.
Hue ownHueOf(const ElectionScene& scene, ServerKey key);
// Returns the colour of the server that this one supports, or Hue::Quiet if there is none.
Hue supportedHueOf(const ElectionScene& scene, ServerKey key);
// Returns the colour of the server that led this epoch, or Hue::Quiet if the recording does not reveal it.
Hue hueOfEpoch(const Recording& recording, std::int64_t epoch);

// Adds a server's disc with its name and its state to the current item. The disc is solid for LEADING, soft
// for FOLLOWING, and grey for a server that is down. Its edge is dashed for LOOKING, and double for
// OBSERVING. The first shape that is added is the disc.
void drawServerDisc(Canvas& canvas, const ElectionScene& scene, ServerKey key, const QRectF& disc);
// Returns true if the server has a badge, which is the case only while it is LOOKING and has a vote.
bool hasVoteBadge(const SceneServer& server);
// Returns the place of the badge of a disc.
QRectF voteBadgeOf(const QRectF& disc);
// Adds the server's badge to the current item, if it has one.
void drawVoteBadge(Canvas& canvas, const SceneServer& server, const QRectF& disc);
// Adds a small solid disc or pill with a candidate's ID to the current item. See candidateChipSize().
void drawCandidateChip(Canvas& canvas, Sid candidate, QPointF centre, double height);
QSizeF candidateChipSize(Sid candidate, double height);
// Adds a grey, dotted line with a gap in its middle to the current item.
void drawBrokenLink(Canvas& canvas, const QLineF& line);

} // namespace viv
