// An anonymous session has no identity that other clients lack. If it must keep access to a znode for a
// while, it authenticates as the temporary user, with a random password.
//
// A session cannot drop an identity. An ACL that admitted only this one would lock the user out as soon as
// the process exits, so the client rejects "auth" entries as it would for an anonymous session, unless their
// ID is kTemporaryUser. Everything here may be used on any thread.
#pragma once

#include "client/client.h"

namespace zk::client {

// The name of the temporary user in the digest scheme.
inline constexpr const char* kTemporaryUser = "vivarium-copy";

// Returns true if these are credentials of the temporary user.
inline bool isTemporaryUser(const Identity& identity) {
    return identity.scheme == "digest" && identity.auth.starts_with(std::string(kTemporaryUser) + ':');
}

} // namespace zk::client
