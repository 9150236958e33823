// Turns the differences that a user has selected (compare.h) into the znodes to copy or to delete. The
// ordinary bulk operations then preview and perform the changes. These functions may be called on any thread.
//
// In each of them, `selected` has one flag for each entry of `differences`, which is in tree order.
#pragma once

#include "acts/compare.h"

namespace zk::acts {

// Returns true if a difference of this kind can be resolved by copying the znode to this side.
constexpr bool isCopyableTo(WhichSide target, Difference::Kind kind) {
    return kind != onlyOn(target) && kind != Difference::Kind::Unreadable;
}

struct CopySelection {
    std::vector<std::string> paths; // The absolute paths at the source, in tree order.
    std::size_t parents = 0;        // Counts the ancestors that were added because the target lacks them.
    std::size_t refused = 0;        // Selected znodes that would be written to /zookeeper or into the source.
    bool overwrites = false;        // True if any of the znodes existed at the target.
    // The states that the comparison found, keyed by the absolute paths at the source and at the target.
    Revisions atSource, atTarget;
};
// Returns the znodes to copy to `target`. Their missing ancestors are included, so that these get the value
// and the ACL that they have at the source.
CopySelection selectForCopy(const CompareScope& scope, const std::vector<Difference>& differences,
                            const std::vector<bool>& selected, WhichSide target);

// Returns the paths of the znodes that were read from a server in another state than the comparison found.
std::vector<std::string> changedSinceComparison(const CopySelection& selection, const Images& read);

struct DeletionSelection {
    Revisions znodes;        // The states that the comparison found, keyed by the absolute paths.
    std::size_t refused = 0; // Counts the selected znodes that are reserved or have a remaining descendant.
};
// Returns the selected znodes that exist only on `side`. It never adds a znode. It leaves out each znode that
// has a listed descendant which is not deleted.
DeletionSelection selectForDeletion(const CompareScope& scope, const std::vector<Difference>& differences,
                                    const std::vector<bool>& selected, WhichSide side);

// Returns these znodes of an export file. The paths are in tree order and at or below `root`. If the file
// omits znodes between `root` and a path, the result has a separate root below the gap.
SubtreeContents pickFromFile(const SubtreeContents& file, const std::string& root,
                             const std::vector<std::string>& paths);

} // namespace zk::acts
