// Chooses the review that undoes a change. The two halves of a move (undo/reversal.h) are undone in one
// review, even if they belong to different connections. GUI thread only.
#pragma once

#include "ui/changes/models/review.h"

namespace viv {

// Returns the review that undoes the change with this id in the journal of `session`. `open` has all open
// sessions. The review of a move runs on the connection of its source. The function fails if the source of a
// move cannot be restored, because the copy must then stay.
zk::Result<std::unique_ptr<Review>> undoReviewOf(Session& session, int id, const std::vector<Session*>& open);

} // namespace viv
