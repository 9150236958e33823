// Creates a saved lab whose servers start with a tree that was reconstructed from a data directory.
#pragma once

#include "ensemble/ensemble.h"
#include "inspect/past_tree.h"

namespace viv {

// Starts creating the lab on the stage's thread, and returns the work for a BackgroundTask, which reports the
// progress and waits for the result. The work does not use the stage, so it may outlive it. If the work is
// cancelled or destroyed before the data has been written, the stage deletes the unfinished lab.
std::function<zk::Result<void>(const zk::inspect::OnProgress&)>
createLabFromTree(zk::ensemble::Stage& stage, zk::ensemble::LabOptions options,
                  std::shared_ptr<const zk::inspect::PastTree> tree);

} // namespace viv
