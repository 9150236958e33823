// Finds out which changes of an interrupted operation were made, by comparing its log with the server. The
// result is an ordinary entry for the undo history, so rolling back is the same as undoing.
#pragma once

#include "plan/producers.h"
#include "undo/operation.h"

namespace zk::undo {

using SharedLogContents = std::shared_ptr<const OperationLog::Contents>;

// What an interrupted operation is known to have done.
struct AppliedChange {
    // Its name depends only on Operation::firstAtMs(), so neither a repeated check nor a further attempt
    // produces a second change.
    Change change;
    // The number of znodes that could not be read. They may have been changed too, and only the log has their
    // previous states.
    std::size_t unknown = 0;
};

// Returns true if `attempt` repeats the command of an interrupted operation, and therefore continues it.
bool continues(const Operation& attempt, const Operation& interrupted);
// Returns true if the operation is a deletion, and nothing remains to be deleted after these steps.
bool isCompleteDeletion(const Operation& operation, const OperationLog::Contents& log,
                        const plan::Steps& steps);

// Calls `done` with the change that the operation made. Its `count` is 0 if none was found. If a later write
// or deletion hides whether a bulk operation has changed a znode, the znode gets a step and counts in
// Change::unknown. The function runs on the client's thread. It writes nothing, but adds the operation's
// temporary login to the session. It fails if the connection is lost.
void findAppliedChange(client::Client& client, const Operation& operation, const SharedLogContents& log,
                       client::Callback<AppliedChange> done);

// Plans to undo the copy that an interrupted move within one connection has made. A znode whose source has
// been deleted since is the only one with its data, and is not selected. It runs and fails like
// planRemainder().
void planRollbackOfCopy(client::Client& client, const Operation& move, const Change& copy,
                        plan::PlanningOptions options, plan::OnPlan done);

// Returns the znodes that an interrupted operation may have written. `change` has the steps of all its
// attempts. The function may be called on any thread.
subtrees::PathSet possiblyWritten(const OperationLog::Contents& log, const Change& change);
// In a plan that finishes an operation, deselects the rows that would create one of the `written` znodes
// again, and evaluates the plan. An application may have deleted it, as a consumer does with a queue's
// entries. The function may be called on any thread.
void deselectRecreations(plan::Plan& remainder, const subtrees::PathSet& written);

// Plans the rows of an interrupted operation that have not been applied. It runs on the client's thread, and
// fails like the functions of plan/producers.h.
void planRemainder(client::Client& client, const Operation& operation, const SharedLogContents& log,
                   plan::PlanningOptions options, plan::OnPlan done);

} // namespace zk::undo
