// Compares two subtrees, each on a server or in an export file, without holding a server's subtree in memory.
// It only reports differences. To apply them, use a plan (plan/comparison.h), which must hold its source.
//
// The comparison descends through both subtrees together. It reads the ACLs and stats of a znode first, and
// its values only if they have the same length.
//
// Two values are equal if they have the same bytes; a null value differs from an empty one, except in a
// folder. Two ACLs are equal if they have the same entries in any order. The result is not a snapshot: znodes
// that change during the comparison are compared as they were when they were read.
#pragma once

#include "queries/compare_counts.h"
#include "queries/compare_side.h"
#include "queries/per_side.h"

namespace zk::queries {

struct Difference {
    // Unreadable means that the comparison of the znode or of its children is incomplete; see `problem`.
    enum class Kind { OnlyLeft, OnlyRight, Value, Acl, ValueAndAcl, Unreadable };
    std::string path; // The path is relative to the roots: "" for the roots themselves, otherwise "/a/b".
    Kind kind = Kind::Value;
    // Explains what could not be compared. It is set for Unreadable, and for a Value whose ACL is hidden.
    Sentence problem = {};
};

// The maximum length of the list of differences.
inline constexpr std::size_t kMaxDifferences = 100'000;
// Lists of children are requested together until they have this many names. A single list may be longer.
inline constexpr std::size_t kCompareBatchNames = 50'000;

struct CompareResult : CompareCounts {
    std::size_t compared = 0;  // The number of paths that exist on either side.
    std::size_t differing = 0; // The number of differences, which may exceed the size of the list.
    // The first kMaxDifferences differences in tree order. The descendants of a znode that exists on only one
    // side are listed too. Those of a znode that cannot be read are not compared.
    std::vector<Difference> differences;
};

// Compares the values and ACLs of two subtrees. It skips ephemeral znodes, and the server's own /zookeeper
// and the other side's root if they are below a root. Requests are repeated after a lost connection. Fails
// with NoNode if neither root exists, and with operation_canceled if it is stopped. Call it on the client's
// thread.
void compareSubtrees(client::Client& client, PerSide<CompareSide> sides, scheduling::Stopped stopped,
                     client::Callback<CompareResult> done);

} // namespace zk::queries
