// Decides the ACL of a znode that is created some time after its ACL was read, such as a pending creation
// that inherits its parent's ACL, or a deleted znode that is recreated from an unsaved edit. The subtree may
// have been protected in the meantime, so the ACL that was read is compared with the parent's current one.
//
// The result admits no reader whom either of the two ACLs excludes.
#pragma once

#include "plan/producers.h"

#include <string>
#include <vector>

namespace zk::plan {

// Returns the stricter of the ACL that the user has seen and the parent's current ACL. Read access is
// compared first, and `seen` is kept if neither is stricter. Fails if each admits readers whom the other
// excludes, or if the parent's ACL is stricter but has hidden digests. It may be called on any thread.
Result<Acl> chooseCreationAcl(const Acl& seen, const Acl& parent);

// Calls chooseCreationAcl() with the ACL of the nearest existing ancestor of `path`. It also fails if that
// ACL cannot be read. Call this on the client's thread.
void readCreationAcl(client::Client& client, const std::string& path, Acl seen, client::Callback<Acl> done);

// Returns true if the step creates a znode with its parent's ACL. `step.before` is then that parent.
bool inheritsAcl(const TransactionStep& step);

// Like planTransaction(), but each step that inherits its ACL gets the result of readCreationAcl(). Call this
// on the client's thread.
void planWithCurrentAcls(client::Client& client, std::vector<TransactionStep> steps, OnPlan done);

} // namespace zk::plan
