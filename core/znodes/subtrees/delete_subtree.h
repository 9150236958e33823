// Deletes a subtree without holding all of its paths in memory.
//
// The first pass lists the children of every znode; if an ACL denies that, nothing is deleted. The second
// pass deletes each znode. If a znode has children, it is listed again, and they are deleted first.
#pragma once

#include "acts/failure.h"
#include "subtrees/walk.h"

namespace zk::subtrees {

// The optional callbacks of deleteSubtree().
struct DeletionObserver {
    std::function<void(const std::string& path)> found = {}; // Called for each znode in the first pass.
    // Called between the passes. Unless it calls `proceed`, nothing is deleted and there is no result.
    std::function<void(const std::function<void()>& proceed)> confirm = {};
    std::function<void()> deleted = {}; // Called after each successful deletion.
};

// Calls back with the number of deleted znodes. For "/", deletes the descendants except /zookeeper. Stops at
// the first error, and names its znode. A missing `path` is an error, but a descendant that disappears is
// not. `window` is the user's limit on the operations in flight, and must be positive.
void deleteSubtree(client::Client& client, const std::string& path, std::size_t window,
                   const scheduling::Stopped& stopped, acts::OnFinished<std::size_t> done,
                   DeletionObserver observer = {});

} // namespace zk::subtrees
