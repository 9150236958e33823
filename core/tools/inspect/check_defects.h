// Finds intact data that stops Apache ZooKeeper before 3.8.8 and 3.9.7: invalid quota znodes
// (CVE-2026-100300) and very deep trees (CVE-2026-115448). The rules are those of Apache's DataTree in 3.9.5.
// Only the check of the snapshots includes this header.
#pragma once

#include "inspect/check_run.h"
#include "inspect/txn_decoder.h"

#include <set>

namespace zk::inspect {

// Apache ZooKeeper writes a snapshot with one stack frame per level of the tree. How many fit depends on the
// JVM and its stack size, so the first depth causes a warning, and the second one counts as a failure. With
// the default stack of OpenJDK 17 on x86-64, ZooKeeper 3.8.0 starts with 3,000 levels, but not with 4,000.
inline constexpr std::size_t kDoubtfulDepth = 1000, kFatalDepth = 3000;

// Follows one tree from its snapshot through the replay of the logs, and adds findings to the run.
class DefectFinder {
  public:
    // `state` describes the replay, and receives the problems that remain in the resulting tree.
    DefectFinder(CheckRun& run, const tree::DataTree& tree, Recoverable& state)
        : run_(run), tree_(tree), state_(state) {}

    // Call this before the replay.
    void checkSnapshot();
    // Call this before each transaction is applied.
    void checkTransaction(Position position, const jute::Txn& txn);
    // Call this after the replay, with the path of the tree's deepest znode.
    void checkResult(const std::string& deepest);

  private:
    // Returns the quota znode that makes Apache ZooKeeper fail in this operation, or an empty string.
    std::string failingZnode(const TxnPart& part);
    // Records which subtrees have a usage that Apache ZooKeeper cannot parse after this operation.
    void trackInvalidStats(const TxnPart& part);
    // Returns the znodes in /zookeeper/quota whose location or value is invalid.
    std::vector<std::string> invalidZnodes() const;
    Finding findingInTree(Finding::Kind kind, Sentence problem) const;

    CheckRun& run_;
    const tree::DataTree& tree_;
    Recoverable& state_;
    TxnDecoder decoder_;
    std::set<std::string, std::less<>> invalidStats_; // Holds the subtrees whose usage cannot be parsed.
    bool stopsAtQuota_ = false;
};

} // namespace zk::inspect
