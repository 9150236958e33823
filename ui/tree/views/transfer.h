// Runs a copy, move or import: previews it, writes the znodes and reports the result. Also finishes an
// operation that was interrupted. GUI thread only.
#pragma once

#include "ui/changes/views/write_dialog.h"

namespace viv {

class NodeTree;

// Returns the plan for copying or moving a subtree that was read from `source`. `targets` maps each root to
// its destination.
WriteDialog::Plan planTransfer(NodeTree& source, const SubtreeContents& branch,
                               const std::map<std::string, std::string>& targets, bool moves);

// Shows the plan, and runs it if the user agrees. A move then deletes the znodes from `source`, which may be
// null for other plans. `worked` is called when the writing has ended, unless no znode reached its
// destination.
void showPlan(NodeTree& target, WriteDialog::Plan plan, NodeTree* source,
              const std::function<void()>& worked = {});

// Previews the deletion of exactly these znodes, without their other descendants; see DeleteDialog. The tree
// must have a session.
PreviewDialog* showExactDeletion(NodeTree& tree, const std::shared_ptr<const Images>& znodes);

// Shows a plan for the rest of the interrupted operation of the tree's connection.
void finishInterrupted(NodeTree& tree);

} // namespace viv
