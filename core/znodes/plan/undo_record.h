// An UndoRecord collects the previous states of the znodes that an Executor changes. The executor writes it
// on the client's thread. Other threads may read it once the executor has ended and has nothing to verify.
//
// The functions below convert between the stored images and the inputs of a plan, on any thread.
#pragma once

#include "plan/row.h"

#include <limits>

namespace zk::plan {

class UndoRecord {
  public:
    // A znode whose previous state would exceed `maxBytes` of memory in total is not changed.
    explicit UndoRecord(std::size_t maxBytes = std::numeric_limits<std::size_t>::max())
        : freeBytes_(maxBytes) {}

    // The znodes in the order in which they were changed, including those whose results are unknown:
    // - A created znode isAbsent(), and has its new stat.
    // - A changed znode has its previous value and ACL, and its new stat. Goal::SetAcl records no value.
    // - A deleted znode has its last state, and `deleted` is set.
    acts::Images images;
    // If set, this is called before the first request that changes a znode, with its state at that time.
    std::function<void(const acts::Image& before)> beforeChange;

    // Reserves memory for the state of a znode that is about to be changed, and calls `beforeChange`. Fails
    // if there is not enough memory left.
    Result<void> prepare(const acts::Image& before);

  private:
    std::size_t freeBytes_;
};

// What the images of an UndoRecord or of an operation's log describe.
enum class RecordKind {
    Writes,    // The znodes are created, changed or deleted. This suits every plan without Goal::SetAcl.
    Deletions, // All znodes are deleted.
    Acls,      // Only the ACLs are changed.
};

// Returns what restores the images of an UndoRecord, for planUndo().
WantedZnodes reversalOf(RecordKind kind, acts::Images before);

// Returns what restores the state of a znode before an edit of its value. `left` is the version that the edit
// has left. An existing znode keeps its ACL. The image's ACL is empty if it is unknown.
WantedZnodes reversalOfEdit(acts::Image before, Zxid czxid, std::int32_t left);

// Returns an image that describes the action of a row, for the log of an operation.
acts::Image intentOf(const Row& row);
// Converts the results of intentOf() back, for planIntents(). `seen` has the revision of each value that the
// user agreed to replace. If it is empty, each value that differs gets Caution::Changed.
WantedZnodes intentsOf(RecordKind kind, acts::Images logged, const std::vector<writes::Revision>& seen);

} // namespace zk::plan
