// Decides whether a plan is atomic, and commits its selected rows in one multi request. Only this module uses
// these functions.
#pragma once

#include "plan/outcome.h"
#include "plan/plan.h"
#include "plan/undo_record.h"

namespace zk::plan {

using RowResults = std::map<std::size_t, Result<Outcome>>; // The key is the index of the row.
// `changed` has the rows whose znodes were not in the state that the plan has.
using OnCommitted = std::function<void(const RowResults& results, const std::set<std::size_t>& changed)>;

// Sets Summary::isAtomic and Summary::splitsTransaction. It is the last step of evaluate().
void decideAtomicity(Plan& plan);

// Call this on the client's thread. If the transaction is rejected, the results contain only the rows that
// caused this. After a commit, `undo` has one step for each path, which is the actual one for a sequential
// znode. It has no steps if a previous state could not be read, because a part must not be undone alone.
void commitTransaction(client::Client& client, std::shared_ptr<const Plan> plan,
                       std::shared_ptr<UndoRecord> undo, OnCommitted done);

} // namespace zk::plan
