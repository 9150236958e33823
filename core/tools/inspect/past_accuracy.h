// Decides whether a tree that was rebuilt from a snapshot and the logs is exact. Private to tools/inspect.
//
// Apache's server names a snapshot after its last zxid, and then copies one znode after another while it
// keeps applying transactions (DataTree.serializeNode). The file can therefore contain later values, ACLs and
// znodes, and lack znodes that were deleted later. The transactions whose effects it may contain are called
// its window. A replay becomes exact when it has passed the window, or earlier if no later change was copied.
//
// Since 3.6, each transaction has the digest of the tree, which covers all paths, values and Stats and
// decides the question. Without digests, the end of the window is derived from the next snapshot or from the
// file's modification time, and each transaction up to it is checked for traces in the tree.
#pragma once

#include "inspect/past_replay.h"
#include "inspect/past_snapshot.h"
#include "inspect/past_tree.h"

namespace zk::inspect {

struct AccuracyVerdict {
    Accuracy accuracy = Accuracy::Exact;
    Sentence caveat = {};
    bool contradictsDigest = false; // See PastTree::contradictsDigest().
};

// A replay on an intact snapshot, or on the empty tree, without a certain gap.
struct FinishedReplay {
    const DataFile* file;         // Null if the replay started with the empty tree.
    const SnapshotTree& snapshot; // The transactions have been applied to this tree.
    bool sealed;                  // True if isSealed() was true before the replay.
    Zxid zxid;
    ReplayEvidence evidence;
    std::optional<Gap> doubt;
};

// Returns true if the snapshot itself shows that the tree did not change while it was written.
bool isSealed(const DataFile& file, const SnapshotTree& snapshot);

// Fails only if it is cancelled or a log can no longer be read.
Result<AccuracyVerdict> judgeAccuracy(const DataDirectory& directory, const FinishedReplay& replay,
                                      const OnProgress& progress);

} // namespace zk::inspect
