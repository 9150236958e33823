// PastTree is the data tree as it was at one zxid, rebuilt from a snapshot and the logs. It is immutable, so
// any number of threads may read it.
//
// Accuracy describes the znodes, with their values, Stats and ACLs. It does not cover the list of sessions or
// the znodes below /zookeeper, which each server updates without transactions. It also cannot show whether a
// transaction was committed: a server's log can end with proposals that the ensemble later discarded.
#pragma once

#include "base/verdict.h"
#include "inspect/directory.h"
#include "subtrees/subtree_contents.h"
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
    // which the result is exact, and uses the readable part of a damaged one only if nothing is better. If
    // that transaction is missing from the logs, the tree is incomplete. In an incomplete tree, a znode that
    // is known only from later transactions has an open ACL and czxid 0. Fails if nothing can be read.
    static Result<std::shared_ptr<const PastTree>> at(std::shared_ptr<const DataDirectory> directory,
                                                      Zxid zxid, const OnProgress& progress = {});
    // Like at(), but starts from the newest intact snapshot that is not after `zxid`, as a server does, even
    // if an older one gives an exact tree. A fault in that snapshot therefore shows in the result.
    static Result<std::shared_ptr<const PastTree>> asLoaded(std::shared_ptr<const DataDirectory> directory,
                                                            Zxid zxid, const OnProgress& progress = {});

    const tree::DataTree& tree() const;
    const std::shared_ptr<const DataDirectory>& directory() const;
    Zxid zxid() const;
    std::optional<WallTime> time() const; // Empty if the logs do not contain zxid().
    Accuracy accuracy() const;
    const Sentence& caveat() const; // Returns why the tree is not exact, or an empty message.
    // Returns true if the logs have no gap, but the tree differs from the digest that the leader recorded.
    bool contradictsDigest() const { return contradictsDigest_; }

    // How the user chose the tree. The latest state counts as chosen by time.
    enum class Chosen { ByZxid, ByTime };
    // Returns NoneFound if this is exactly the state that the user chose, and otherwise CannotTell. The tree
    // must then be exported or restored only if the user accepts that. A tree that was chosen by time is
    // also in doubt if the transactions that follow it are missing. The function does not read the disk.
    Verdict verdict(Chosen chosen) const;

    // Copies a subtree for an export or a restore. Ephemeral znodes are counted and left out, and /zookeeper
    // is left out. Containers and TTL znodes keep their type. A znode whose value or ACL is unknown becomes
    // an omission. If the verdict is CannotTell, the root is listed as an omission too, even if it is copied,
    // because it may lack descendants. Fails with NoNode if the path does not exist.
    Result<subtrees::SubtreeContents> subtree(const std::string& path, const OnProgress& progress = {},
                                              Chosen chosen = Chosen::ByZxid) const;
    // Writes the tree as a snapshot and epoch files into a new dataDir, from which a server can start,
    // standalone or as any member of a new ensemble. Only this user can read the files. The directory may
    // exist, but its version-2 must be empty. /zookeeper/config is reset, so it names no server. Ephemeral
    // znodes and their sessions are kept, and expire after the sessions' timeouts, as after a restart.
    Result<void> writeDataDirectory(const std::string& dataDir, const OnProgress& progress = {}) const;
    // Returns true if the tree has TTL znodes. A server needs extendedTypesEnabled=true to load them
    // correctly.
    bool hasTtlZnodes() const;

  private:
    PastTree() = default;
    // Tries at most `attempts` intact snapshots in search of an exact tree.
    static Result<std::shared_ptr<const PastTree>> rebuild(std::shared_ptr<const DataDirectory> directory,
                                                           Zxid zxid, int attempts,
                                                           const OnProgress& progress);

    std::shared_ptr<const DataDirectory> directory_;
    std::unique_ptr<const tree::DataTree> tree_;
    Zxid zxid_;
    Accuracy accuracy_ = Accuracy::Exact;
    Sentence caveat_;
    bool contradictsDigest_ = false;
};

// Calls `visit` for the znode at `root`, if it exists, and for its descendants, in the order of
// tree::inTreeOrder(). Stops and returns false if `visit` returns false.
using VisitZnode = std::function<bool(const std::string& path, const tree::Znode& znode)>;
bool walkSubtree(const tree::DataTree& tree, std::string_view root, const VisitZnode& visit);

} // namespace zk::inspect
