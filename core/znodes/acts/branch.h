// A Branch is an in-memory copy of one or more subtrees, with their values, ACLs and types. It is independent
// of any server, and can be written to another path (branch_acts.h) or to a file.
//
// It omits ephemeral znodes, ZooKeeper's own znodes (/zookeeper), and unreadable znodes with their
// descendants.
#pragma once

#include "acts/subtree.h"

namespace zk::acts {

struct Branch {
    std::vector<std::string> roots;
    Images znodes;               // Each parent precedes its children.
    std::size_t ephemerals = 0;  // The number of ephemeral znodes that were skipped.
    std::vector<Failure> unread; // The znodes that could not be read. The list may be truncated.
    std::size_t leftOut = 0;     // The number of skipped znodes, excluding ephemeral ones.
};

// Collects the znodes while reading() runs on a Subtree of the roots. branchOf() then builds the Branch.
struct BranchRead {
    Images znodes;
    std::size_t ephemerals = 0, reserved = 0; // The numbers of skipped znodes.
};
Subtree::Act reading(std::shared_ptr<BranchRead> read);
Branch branchOf(std::vector<std::string> roots, BranchRead read, const Subtree::Report& report);

// Returns the znodes with each root moved to its target. `targets` has the order of the roots.
Images placedAt(Branch branch, const std::vector<std::string>& targets);
// Returns the path of each root as a child of `parent`. If a copy would have the path of its source, "-copy"
// is appended to its name, followed by a number if that name exists too.
std::vector<std::string> targetsBelow(const std::string& parent, const std::vector<std::string>& roots,
                                      bool sameTree,
                                      const std::function<bool(const std::string& path)>& exists);
// Returns the deepest common ancestor of the paths. A path counts as its own ancestor.
std::string commonPlace(const std::vector<std::string>& paths);
std::vector<std::string> movedFrom(const std::string& place, const std::vector<std::string>& paths,
                                   const std::string& to);
// Inserts the targets' ancestors that are not known to exist at the front of `images`, and returns their
// number. They are created only if they are missing.
std::size_t addAncestors(Images& images, const std::vector<std::string>& targets,
                         const std::function<bool(const std::string& path)>& exists);

} // namespace zk::acts
