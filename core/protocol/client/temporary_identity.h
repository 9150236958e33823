// An anonymous session has no identity that other clients lack. If it must keep access to a znode for a
// while, it authenticates with the temporary identity, whose random password exists only in this process.
//
// A session cannot drop an identity. An ACL that admitted only this one would lock the user out as soon as
// the process exits, so the client rejects "auth" entries as it would for an anonymous session, unless their
// ID is kTemporaryUser. Everything here may be used on any thread.
#pragma once

#include "client/client.h"

#include <random>

namespace zk::client {

// The user name of the temporary identity.
inline constexpr const char* kTemporaryUser = "vivarium-copy";

// Returns the temporary identity. It is the same for all sessions of the process, so that a new session can
// finish the work of an expired one.
inline const Identity& temporaryIdentity() {
    static const Identity kIdentity = [] {
        constexpr int kDigits = 32;
        std::random_device entropy;
        std::string credentials = std::string(kTemporaryUser) + ':';
        for (int digit = 0; digit < kDigits; ++digit)
            credentials += "0123456789abcdef"[entropy() % 16];
        return Identity{"digest", credentials};
    }();
    return kIdentity;
}

} // namespace zk::client
