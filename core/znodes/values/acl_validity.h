// The one check of an ACL before it is written. The ACL editor and the shell both call it. The functions may
// be called on any thread.
//
// `identities` are those of the connection that writes the ACL. A digest has the form "user:hash".
#pragma once

#include "base/result.h"
#include "jute/client_records.h"

namespace zk::values {

// Returns true if the connection could not change the ACL again after applying it.
bool locksOut(const std::vector<jute::Acl>& acl, const std::vector<jute::Id>& identities);

// Returns true if the server would expand an "auth" entry to several passwords of one user.
bool admitsEarlierPassword(const std::vector<jute::Acl>& acl, const std::vector<jute::Id>& identities);

// Returns why the ACL does not admit the users that it seems to name, or an empty sentence.
Sentence checkAclEntries(const std::vector<jute::Acl>& acl, const std::vector<jute::Id>& identities);

} // namespace zk::values
