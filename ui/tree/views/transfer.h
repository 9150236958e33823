// Opens the reviews of changes to a tree's connection, and updates the tree afterwards. GUI thread only.
#pragma once

#include "ui/changes/models/review_requests.h"
#include "ui/changes/views/review_dialog.h"

namespace viv {

class NodeTree;

// Lists the parents of these znodes again, which is needed if the tree does not follow changes.
void refreshParents(NodeTree& tree, const std::vector<std::string>& roots);

// Opens the dialog. The tree must have a session.
ReviewDialog* openReview(NodeTree& tree, std::unique_ptr<Review> review);
ReviewDialog* openReview(NodeTree& tree, ReviewRequest request);
// Like openReview(), and goes to the first root once something has been written.
ReviewDialog* openWritingReview(NodeTree& tree, std::unique_ptr<Review> review);

// Opens the review of a copy or a move. `targets` maps each root in `from` to its destination in `to`.
// The user can edit the destination of a paste.
void reviewTransfer(NodeTree& from, NodeTree& to, std::map<std::string, std::string> targets, bool moves,
                    bool isPaste = false);
// Opens the review of the connection's pending changes, if there are any.
void reviewPendingChanges(NodeTree& tree);
// Opens the review of the rest of the connection's interrupted operation, if there is one.
void finishInterrupted(NodeTree& tree);

} // namespace viv
