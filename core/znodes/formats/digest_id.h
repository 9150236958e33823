// Recognises a common mistake in an ACL: a password in the place of its hash.
#pragma once

#include "jute/client_records.h"

namespace zk::formats {

// Returns true for a digest id of the form "user:text" whose text cannot be a hash, and so is probably a
// password. The function may be called on any thread.
bool hasPlainPassword(const jute::Id& id);

} // namespace zk::formats
