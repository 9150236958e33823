// Reads what identifies an ensemble regardless of the address through which a client reaches it. ZooKeeper
// has no cluster ID, so this uses the member list and the creation of old znodes. Call it on the client's
// thread.
#pragma once

#include "client/client.h"

namespace zk::ensemble {

// The children of the root are not listed if there are more than this.
inline constexpr int kIdentityChildrenMax = 10'000;

struct EnsembleIdentity {
    // The connected server, and the client addresses that the members probably have.
    std::vector<client::Address> addresses;
    // Each fingerprint combines a member's name with the creation zxid and time of a top-level znode. Names
    // alone repeat in other networks, and znodes alone repeat in an ensemble that was restored from a backup.
    std::vector<std::string> fingerprints;
};

// Reads the identity from outside any chroot. Znodes that are missing or protected are skipped. Fails only if
// the connection or the session is lost.
void readIdentity(client::Client& client, client::Callback<EnsembleIdentity> done);

} // namespace zk::ensemble
