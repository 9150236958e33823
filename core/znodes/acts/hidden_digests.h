// The rule by which the console's Compare and the shell's `diff` decide that they cannot compare two ACLs.
#pragma once

#include "acts/image.h"

namespace zk::acts {

// Returns true if two ACLs look the same, but the server has hidden digests that may differ. It may be called
// on any thread.
inline bool mayDifferInHiddenDigests(const std::vector<jute::Acl>& one, const std::vector<jute::Acl>& other) {
    return (hidesDigests(one) || hidesDigests(other)) && looksLikeAcl(one, other);
}

} // namespace zk::acts
