// The credentials with which an anonymous connection obtains temporary ACL entries (access.h).
#pragma once

#include "client/temporary_user.h"

#include <random>

namespace zk::plan {

// Returns the temporary user with a random password. It is the same for all sessions of the process, so that
// a new session can finish the work of an expired one. It may be called on any thread.
inline const client::Identity& temporaryIdentity() {
    static const client::Identity kIdentity = [] {
        constexpr int kDigits = 32;
        std::random_device entropy;
        std::string credentials = std::string(client::kTemporaryUser) + ':';
        for (int digit = 0; digit < kDigits; ++digit)
            credentials += "0123456789abcdef"[entropy() % 16];
        return client::Identity{"digest", credentials};
    }();
    return kIdentity;
}

} // namespace zk::plan
