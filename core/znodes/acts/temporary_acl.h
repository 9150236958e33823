// Writes znodes whose ACL would prevent the rest of an operation, or would not protect the value in time.
//
// Such a znode first gets a temporary ACL: the wanted entries, and one entry for the connection's own
// identity (Subtree::Found::grantee). That entry never grants reading. If other clients may share the
// identity, a protected value is also withheld until just before the wanted ACL is set. An operation that is
// stopped leaves the entry in place, so that repeating the operation can finish it.
//
// Call the functions that take a client on that client's thread.
#pragma once

#include "acts/bulk_acts.h"

namespace zk::acts {

// The permissions of the temporary entry.
inline constexpr std::int32_t kTemporaryPerms = jute::kPermAll & ~jute::kPermRead;

// Returns true if `acl` consists of the wanted entries and temporary ones.
bool isTemporaryAcl(const std::vector<jute::Acl>& acl, const std::vector<jute::Acl>& wanted);
// Returns true if an existing znode was created with a temporary ACL for this image, and has not changed
// since.
bool isUnfinished(const Image& wanted, const std::vector<jute::Acl>& acl, const jute::Stat& stat);

// Runs the current pass of a creation that has a grantee: the Main pass creates the znode with the temporary
// ACL, and the Late pass sets the wanted one. Between the two, the znode is pending in `kept`.
void createWithTemporaryAcl(client::Client& client, const Image& wanted, const Subtree::Found& one,
                            const std::shared_ptr<Kept>& kept, const client::Callback<void>& done);

// Replaces both the value and the ACL. In between, a client can read the znode only if both ACLs allow it. If
// the value cannot be written, the previous ACL is restored.
void replaceWithTemporaryAcl(client::Client& client, const Image& wanted, Image before,
                             const Subtree::Found& one, const std::shared_ptr<Kept>& kept,
                             const client::Callback<void>& done);

} // namespace zk::acts
