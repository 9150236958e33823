// PastTree is the data tree as it was at one zxid, rebuilt from a snapshot and the logs. It is immutable, so
// any number of threads may read it.
#pragma once

#include "acts/branch.h"
#include "inspect/directory.h"
#include "tree/data_tree.h"

namespace zk::inspect {

enum class Accuracy {
    Exact,
    // The snapshot was written while the tree changed, so it may contain changes made after this zxid.
    Fuzzy,
    // Transactions are missing, or there is no snapshot to start from. Znodes may be absent or out of date.
    Incomplete,
};
// Returns "exact", "fuzzy" or "incomplete".
std::string_view name(Accuracy accuracy);

class PastTree {
  public:
    // Returns the tree after the last transaction whose zxid is at most `zxid`. It prefers a snapshot from
    // which the result is exact, and skips damaged ones.
    static Result<std::shared_ptr<const PastTree>> at(std::shared_ptr<const DataDirectory> directory,
                                                      Zxid zxid, const OnProgress& progress = {});

    const tree::DataTree& tree() const;
    const std::shared_ptr<const DataDirectory>& directory() const;
    Zxid zxid() const;
    std::optional<WallTime> time() const; // Empty if the logs do not contain zxid().
    Accuracy accuracy() const;
    const Sentence& caveat() const; // Explains why the tree is not exact. Empty if it is.

    // Copies a subtree for an export or a restore. Ephemeral znodes are counted and left out. Fails if the
    // path does not exist.
    Result<acts::Branch> branch(const std::string& path, const OnProgress& progress = {}) const;
    // Writes the tree as a snapshot and epoch files into a new dataDir, from which a server can start.
    Result<void> writeDataDirectory(const std::string& dataDir, const OnProgress& progress = {}) const;
};

} // namespace zk::inspect
