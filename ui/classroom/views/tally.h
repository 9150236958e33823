// Paints a vote count as a bar. Each voter is a segment whose width is its weight, and the candidate's voters
// come first. A mark shows the quorum.
#pragma once

#include "ui/classroom/models/recording.h"
#include "ui/common/models/theme.h"

class QPainter;

namespace viv {

using zk::ensemble::Share;

// Paints the bar for all voters, or for the voting group that `share` names. `votes` has the servers that
// voted for the candidate. See ElectionScene::shares().
void paintShare(QPainter& painter, const QRectF& bar, const ElectionScene& scene, const Share& share,
                const std::set<Sid>& votes, const QColor& colour, const Theme& theme);

} // namespace viv
