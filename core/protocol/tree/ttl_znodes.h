// Counts the TTL znodes of a tree. Call the function on the thread that owns the tree.
#pragma once

#include "tree/data_tree.h"

namespace zk::tree {

// Returns the number of znodes that were created with a TTL. Without TreeOptions::extendedTypes, the tree
// treats them as ephemeral znodes of a session that does not exist. Those are counted too.
inline std::size_t countTtlZnodes(const DataTree& tree) {
    std::size_t count = 0;
    std::uint64_t place = 0;
    while (const Znode* const znode = tree.nextRemovable(place))
        if (znode->ownerKind() == OwnerKind::Ttl) ++count;

    for (const auto& [owner, paths] : tree.ephemeralsBySession())
        if (ownerKind(owner, true) == OwnerKind::Ttl && !tree.sessions().contains(owner))
            count += paths.size();
    return count;
}

} // namespace zk::tree
