// Finds where the histories of several members differ, and which znodes differ between two trees.
#pragma once

#include "base/verdict.h"
#include "inspect/operations.h"
#include "tree/data_tree.h"

namespace zk::inspect {

struct ZnodeDifference {
    enum class Kind { OnlyLeft, OnlyRight, Changed };
    Kind kind = Kind::Changed;
    std::string path;
    // These describe a Changed znode, and at least one of them is true.
    bool value = false, acl = false;
    bool recreated = false; // True if different transactions created the two znodes.
    bool rewritten = false; // True if the value and ACL are equal, but a version differs.
};
// Calls `take` in tree order for each znode at or below `root` that differs, until it returns false. A znode
// does not differ merely because its children do. The znodes below /zookeeper are compared only if `root` is
// there, because servers change them without a transaction.
Result<void> compareTrees(const tree::DataTree& left, const tree::DataTree& right, const std::string& root,
                          const std::function<bool(const ZnodeDifference&)>& take,
                          const OnProgress& progress = {});

inline constexpr std::size_t kMaxDivergentOperations = 10, kMaxDivergentZnodes = 100;

struct Divergence {
    enum class Kind {
        Transaction, // The two members have different transactions with this zxid.
        Missing,     // Only the first has this transaction, although both have continued in a later epoch.
        Uncommitted, // A later epoch left out transactions of the first member, which has not built on them.
        Tree,        // No logged transaction differs, but the trees at this zxid do.
    };
    Kind kind = Kind::Transaction;
    Zxid zxid;
    std::size_t first = 0, second = 0; // The indexes of the two members.
    // For Kind::Tree, this holds the first kMaxDivergentZnodes differences. `first` is the left side.
    std::vector<ZnodeDifference> znodes = {};
    std::size_t differingZnodes = 0; // Counts all differences, including those that are not listed.
    // For Kind::Missing and Kind::Uncommitted, these are the last of the transactions and their number.
    Zxid lastSkipped = {};
    std::uint64_t skippedCount = 0;
};
// Returns the name that JSON output uses, such as "uncommitted".
std::string_view name(Divergence::Kind kind);

struct MemberComparison {
    struct Member {
        std::string name;                // The name is unique among the members.
        std::optional<Zxid> firstLogged; // Empty if the member has no transactions.
        Zxid last;
        // If there is a divergence, this holds up to kMaxDivergentOperations operations from its zxid on.
        std::vector<Operation> operations;
    };
    std::vector<Member> members;
    // The most serious divergence: the lowest one in the logs, else one in the trees, else the lowest of
    // Kind::Uncommitted, which is often harmless. The verdict and the advice cover all divergences.
    std::optional<Divergence> divergence;
    std::uint64_t transactionsCompared = 0; // The count is summed over all pairs of members.
    std::size_t treesCompared = 0;          // The number of pairs whose trees were compared.
    Verdict verdict;                        // The outcome is Found if there is a divergence.
    Sentence advice;                        // The advice is empty if there is no divergence.
    std::vector<Sentence> notes;
};

// Compares the logs of each pair of members. If they agree, it also compares the trees at the last zxid that
// two members share, with two trees in memory. A member that is behind, has purged its logs, or has received
// a snapshot from the leader has not diverged, but transactions that such a snapshot discarded are reported.
// Agreement is reported only if the trees were compared.
// Fails if there are fewer than two different directories.
Result<MemberComparison> compareMembers(const std::vector<std::shared_ptr<const DataDirectory>>& members,
                                        const OnProgress& progress = {});

// Reads the logs of all members at these locations. A directory that occurs twice is opened once.
Result<std::vector<std::shared_ptr<const DataDirectory>>> openMembers(const std::vector<Location>& locations,
                                                                      const OnProgress& progress = {});

} // namespace zk::inspect
