// Decides how the changes in a history are undone.
//
// A move is stored as two changes, because its halves can belong to two connections: the *copy*, which has
// written the destination, and the *removal* of the source. To undo it, revert the removal first, and revert
// the copy only if that was complete. The two undos form a move themselves.
#pragma once

#include "plan/producers.h"
#include "subtrees/root_index.h"
#include "subtrees/subtree_contents.h"
#include "undo/change.h"

namespace zk::undo {

// Plans to undo a change that hasCopy(), other than that of a quota. A commit is reverted in one transaction
// if possible. Call it on the client's thread. It fails like the functions of plan/producers.h.
void planReversal(client::Client& client, const Change& change, plan::PlanningOptions options,
                  plan::OnPlan done);

// Finds the znodes of a move's copy that are the only ones with their data: their sources do not exist, and
// undoing `removal` does not restore them. That happens if a source outlasted the move, and was deleted
// later. `source` is the client of the removal's connection. Call it on that client's thread. It fails if a
// read does, and does not call `done` if it is stopped.
void findOnlyCopies(client::Client& source, const Change& removal, const Change& copy,
                    scheduling::Stopped stopped, client::Callback<subtrees::PathSet> done);

// The remaining functions may be called on any thread.

// Returns true if the user must see the plan of this change's undo, even if it has no conflict.
bool needsReview(const Change& change);
// Returns the change that records an undo with these steps, so that the undo can be undone too.
Change changeOfUndo(const Change& undone, plan::Steps undo);

// The destination of a move may have handed out further sequence numbers, which the restored source must not
// repeat. Returns `removal` with those higher counters, or nothing if there are none. `reversal` is the plan
// that undoes `copy`.
std::optional<Change> withCountersOfCopy(const Change& removal, const Change& copy,
                                         const plan::Plan& reversal);
// Maps the paths at the destination of a move to those at its source.
class MoveSources {
  public:
    MoveSources(const Change& removal, const Change& copy);
    // Returns the path from which the move has copied the znode at `path`, or an empty string if it has not.
    std::string sourceOf(const std::string& path) const;

  private:
    std::vector<std::string> targets_;
    subtrees::RootIndex index_;
    std::vector<std::string> sources_; // The source of each target. It is empty if it is unknown.
};
// Returns true if the change has removed the source of a move.
inline bool isRemoval(const Change& change) {
    return !change.movedTo.empty();
}
// Returns true if the change has written the destination of a move whose source may have been removed.
inline bool isMovedCopy(const Change& change) {
    return change.origin.kind == Origin::Kind::Move;
}
// Returns true if `removal` may have removed the source of `copy`, although it does not name it. That happens
// after a crash, after a repeated attempt, and in the histories of earlier releases.
bool mayHaveRemovedSource(const Change& removal, const Change& copy);

} // namespace zk::undo
