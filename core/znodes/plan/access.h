// Compares ACLs, and estimates what a connection may do. The functions may be called on any thread.
//
// If a znode's ACL would prevent the rest of an operation, or would not protect its value in time, the znode
// first gets a temporary ACL. That consists of the wanted entries and one entry for the connection's own
// identity, which never grants reading. An anonymous connection gets an identity for this purpose
// (temporary_identity.h). A stopped operation leaves the entry in place, so that repeating the
// operation can finish it.
#pragma once

#include "plan/row.h"

namespace zk::plan {

// Returns true if the ACL gives everyone every permission.
bool isOpen(const Acl& acl);
// Returns true if `acl` grants an identity a permission that `other` grants neither to it nor to everyone.
// If the server hides the digests of either ACL, only their user names are compared.
bool grantsMore(const Acl& acl, const Acl& other, std::int32_t permissions = jute::kPermAll);

// Returns the digest identities that a server may have derived from these credentials. It does not report its
// algorithm, so each password has one identity for each usual algorithm.
std::vector<jute::Id> possibleDigests(const std::vector<client::Identity>& credentials);

// What a connection may do, according to whoAmI.
struct Access {
    std::vector<jute::Id> identities; // It is empty if they were not requested or not reported.
    bool isUnreported = false;        // True if the server does not support whoAmI.

    // Returns false only if the ACL is known, and certainly grants none of the permissions.
    bool mayHave(const Acl* acl, std::int32_t permissions) const;
    // Like mayHave(), but it does not rely on the user name of a digest, whose password may differ.
    bool has(const Acl& acl, std::int32_t permissions) const;
    // Returns true unless the connection is known to have an identity other than its address.
    bool isAnonymous() const;
};

// The permissions of a temporary ACL entry.
inline constexpr std::int32_t kTemporaryPermissions = jute::kPermAll & ~jute::kPermRead;

// Returns true if an existing znode was created with a temporary ACL on its way to this value and ACL, and
// has not changed since.
bool isUnfinished(const Buffer& value, const Acl& acl, const SeenState& seen);

} // namespace zk::plan
