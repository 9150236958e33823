// Compares two subtrees, each on a server or in an export file, without holding either in memory.
#pragma once

#include "acts/branch.h"

namespace zk::acts {

// One side of a comparison: a subtree on a server if `client` is set, and otherwise a subtree of `file`.
struct CompareSide {
    std::string root;
    client::Client* client = nullptr;
    std::shared_ptr<const Branch> file = nullptr;
};

struct Difference {
    enum class Kind { OnlyLeft, OnlyRight, Value, Acl, ValueAndAcl, Unreadable };
    std::string path; // Relative to the roots: "" for the roots themselves, otherwise "/a/b".
    Kind kind = Kind::Value;
};

struct CompareResult {
    std::size_t compared = 0;   // The number of paths that exist on either side.
    std::size_t differing = 0;  // The number of differences, which may exceed the size of the list.
    std::size_t ephemerals = 0; // The ephemeral znodes that were skipped.
    std::vector<Difference> differences; // Sorted by path. The list is truncated at a documented limit.
};

// Compares the values and ACLs of two subtrees. /zookeeper and ephemeral znodes are skipped. Call it on the
// thread of the clients, which must both belong to that thread and may be the same one. Fails with NoNode if
// neither root exists.
void compareSubtrees(CompareSide left, CompareSide right, Stopped stopped,
                     client::Callback<CompareResult> done);

} // namespace zk::acts
