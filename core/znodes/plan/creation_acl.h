// Decides the ACL of a single new znode. ZooKeeper does not inherit ACLs, so without this a child of a
// protected znode would be open to everyone.
//
// Some znodes are created long after their ACL was read, such as a pending creation, or a deleted znode that
// is recreated from an unsaved edit. The subtree may have been protected in the meantime, so that ACL is
// compared with the parent's current one. The result admits no reader whom either of the two excludes.
#pragma once

#include "client/create.h"
#include "plan/producers.h"

#include <string>
#include <vector>

namespace zk::plan {

// Returns the error for a parent whose ACL the connection cannot read with its digests. Its code is NoAuth.
Error unknownParentAcl();

// Returns the parent of a znode that is about to be created. A sequential znode's path may end with a slash.
std::string parentOfNew(const std::string& path);

// Reads the ACL that a new child of `parent` gets by default: that of `parent`, or of its nearest existing
// ancestor. It may fail with unknownParentAcl(). Call this on the client's thread.
void readInheritedAcl(client::Client& client, const std::string& parent, client::Callback<Acl> done);

// Creates a znode and its missing ancestors, which get `ancestorValue` and the result of readInheritedAcl().
// They are passed to `onAncestor`, and remain if a later step fails. Call this on the client's thread.
void createWithAncestors(client::Client& client, const client::CreateOp& op, const Buffer& ancestorValue,
                         const std::function<void(const client::Created&)>& onAncestor,
                         const client::Callback<client::Created>& done);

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
