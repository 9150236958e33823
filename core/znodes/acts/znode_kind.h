// Derives a znode's type (ephemeral, container or TTL) from the owner field of its stat. Servers report only
// ephemeral znodes to clients. The other two types occur in stats that were read from files.
#pragma once

#include "jute/client_records.h"
#include "tree/owner.h"

namespace zk::acts {

inline bool isContainer(const jute::Stat& stat) {
    return tree::ownerKind(stat.ephemeralOwner, true) == tree::OwnerKind::Container;
}
inline bool isTtl(const jute::Stat& stat) {
    return tree::ownerKind(stat.ephemeralOwner, true) == tree::OwnerKind::Ttl;
}
inline bool isEphemeral(const jute::Stat& stat) {
    return tree::ownerKind(stat.ephemeralOwner, true) == tree::OwnerKind::Session;
}

} // namespace zk::acts
