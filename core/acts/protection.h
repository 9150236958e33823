// Summarises the ACLs of znodes, for the warnings of plans and exports. May be called on any thread.
#pragma once

#include "acts/image.h"

namespace zk::acts {

// Numbers of znodes, by what their ACL contains.
struct Protection {
    std::size_t restricted = 0;  // The ACL is not the open one.
    std::size_t unreadable = 0;  // The ACL does not let world:anyone read the value.
    std::size_t withDigests = 0; // The ACL contains a password hash.
};
// Counts the protected znodes. Absent images are skipped.
Protection protectionOf(const Images& images);

} // namespace zk::acts
