// The last step of a preview. It reads the ACLs and sequence counters that an operation depends on, predicts
// which znodes will fail, and decides which need a temporary ACL (temporary_acl.h) or a higher counter
// (sequence_counter.h). It only reads. A prediction can be wrong, for example on a server that runs with
// skipACL, so the operation still attempts every znode.
#pragma once

#include "acts/subtree.h"

namespace zk::acts {

// Completes `found`, which has one entry for each image of `known`, and calls back with notes for the
// preview. Both arguments must outlive the call. Runs on the client's thread, and fails if the connection is
// lost permanently or `stopped` returns true.
void forecast(client::Client& client, const Subtree::Known& known, std::vector<Subtree::Found>& found,
              Stopped stopped, client::Callback<Subtree::Notes> done);

// Returns the error that a znode with this risk is expected to fail with.
Error expectedError(Subtree::Risk risk);
// Returns the warning for a stopped operation that has left this many znodes with a temporary ACL.
Sentence unfinishedWarning(std::size_t count);
// Returns the warning for an operation whose user has chosen not to advance this many sequence counters.
Sentence skippedCountersWarning(std::size_t count);

} // namespace zk::acts
