// Operations that write a Branch (an in-memory copy of subtrees) to a server, undo such a write, and delete
// the source of a move. A write has two steps. The plan compares the Branch with the existing znodes. The
// write then overwrites a znode only if it still has the version that the plan found.
#pragma once

#include "acts/bulk_acts.h"

namespace zk::acts {

// Returns the plan for writing the images. The first `ancestors` images are created only if they are missing.
Subtree::Known asPlanned(std::shared_ptr<const Images> images, std::size_t ancestors = 0);

// The overwrite option of writing(), and its result, which is updated on the client's thread.
struct BranchWriting {
    bool overwrites = false;        // If false, existing znodes that differ are skipped.
    std::vector<std::size_t> whole; // The indices of the images that the server now matches.
};
Subtree::Act writing(std::shared_ptr<const Images> images, std::shared_ptr<BranchWriting> how,
                     std::shared_ptr<Kept> kept);

// Undoes a write: restores each znode to its image, unless the znode has changed since the write. If the
// image isAbsent(), the znode is deleted. `kept` receives what is needed to undo the restoration.
Subtree::Act unwriting(std::shared_ptr<const Images> images, std::shared_ptr<Kept> kept);
Subtree::Known asWritten(std::shared_ptr<const Images> images);

// Deletes the znodes that still have the stats of their images and have gained no children.
Subtree::Act takingAway(std::shared_ptr<const Images> images, std::shared_ptr<Kept> kept);

} // namespace zk::acts
