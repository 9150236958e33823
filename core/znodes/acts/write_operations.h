// Operations that write SubtreeContents (an in-memory copy of subtrees) to a server, undo such a write, and
// delete the source of a move. A write has two steps. The plan compares the SubtreeContents with the existing
// znodes. The write then overwrites a znode only if it still has the version that the plan found.
#pragma once

#include "acts/bulk_acts.h"
#include "acts/overwrite.h"

namespace zk::acts {

using Revisions = std::map<std::string, Revision>; // The key is the path.

struct PlanOptions {
    std::size_t ancestors = 0; // The number of leading images that are created only if they are missing.
    bool keepsAcls = false;    // If true, existing znodes get only their values from the images.
    // If set, a znode that is no longer in the state that the user has reviewed is skipped.
    std::shared_ptr<const Revisions> reviewed = {};
};
// Returns the plan for writing the images.
Subtree::Known asPlanned(std::shared_ptr<const Images> images, const PlanOptions& options = {});

// The overwrite option of writing(), and its result, which is updated on the client's thread.
struct SubtreeWriting {
    bool overwrites = false;              // If false, existing znodes that differ are skipped.
    std::vector<std::size_t> whole;       // The indices of the images that the server now matches.
    std::size_t written = 0, skipped = 0; // Neither includes the znodes that were up to date or failed.
};
Subtree::Act writing(std::shared_ptr<const Images> images, std::shared_ptr<SubtreeWriting> how,
                     std::shared_ptr<Kept> kept);

// Undoes a write: restores each znode to its image, unless the znode has changed since the write. If the
// image isAbsent(), the znode is deleted. `kept` receives what is needed to undo the restoration.
Subtree::Act undoOfWrite(std::shared_ptr<const Images> images, std::shared_ptr<Kept> kept);
Subtree::Known asWritten(std::shared_ptr<const Images> images);

// Deletes the znodes that still have the stats of their images and have gained no children.
Subtree::Act deletionIfUnchanged(std::shared_ptr<const Images> images, std::shared_ptr<Kept> kept);
Subtree::Known asRead(std::shared_ptr<const Images> images);

} // namespace zk::acts
