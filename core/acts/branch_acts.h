// Operations that write a Branch to a server: the plan compares it with the existing znodes, and the write
// overwrites only the versions that the plan found. Also undoes such a write, and deletes the source of a
// move.
#pragma once

#include "acts/bulk_acts.h"

namespace zk::acts {

// Returns the plan for writing the images. The first `ancestors` images are created only if they are missing.
Subtree::Known asPlanned(std::shared_ptr<const Images> images, std::size_t ancestors = 0);

// The option and the result of a write. The client's thread updates it.
struct BranchWriting {
    bool overwrites = false;        // If false, existing znodes that differ are skipped.
    std::vector<std::size_t> whole; // The indices of the images that the server now matches.
};
Subtree::Act writing(std::shared_ptr<const Images> images, std::shared_ptr<BranchWriting> how,
                     std::shared_ptr<Kept> kept);

// Restores each znode to its image, unless it has changed since the write. A znode with an absent image is
// deleted. `kept` receives what is needed to undo the restoration.
Subtree::Act unwriting(std::shared_ptr<const Images> images, std::shared_ptr<Kept> kept);
Subtree::Known asWritten(std::shared_ptr<const Images> images);

// Deletes the znodes that still have the stats of their images and have gained no children.
Subtree::Act takingAway(std::shared_ptr<const Images> images, std::shared_ptr<Kept> kept);

} // namespace zk::acts
