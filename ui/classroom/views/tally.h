// Votes against a majority, as a bar: a piece for each voter, as wide as its vote weighs, those that have
// voted first, and a mark where enough is reached.
#pragma once

#include "ui/classroom/models/recording.h"
#include "ui/common/models/theme.h"

class QPainter;

namespace viv {

using zk::ensemble::Share;

// Of one share of the voters: see ElectionScene::shares().
void paintShare(QPainter& painter, const QRectF& bar, const ElectionScene& scene, const Share& share,
                const std::set<Sid>& votes, const QColor& colour, const Theme& theme);

} // namespace viv
