// Summarises the ACLs of znodes, for warnings before a write or an export. The functions may be called on
// any thread.
#pragma once

#include "acts/image.h"

namespace zk::subtrees {

// Protection counts znodes by the contents of their ACLs.
struct Protection {
    std::size_t restricted = 0;  // The ACL is not world:anyone:cdrwa.
    std::size_t unreadable = 0;  // The ACL does not let world:anyone read the value.
    std::size_t withDigests = 0; // The ACL contains a password hash.
};
// Counts the znodes with a restricted ACL. Skips images that specify no ACL.
Protection protectionOf(const acts::Images& images);

} // namespace zk::subtrees
