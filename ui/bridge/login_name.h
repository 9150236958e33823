// The name with which a session logs in. The function may be called on any thread.
#pragma once

#include "client/client.h"
#include "ui/bridge/text.h"

namespace viv {

// Returns the user or principal with which the session logs in. It is empty without SASL, and for the default
// Kerberos principal. A server may map a principal to a shorter name, which whoAmI() returns.
inline QString saslNameOf(const zk::client::Options& options) {
    if (!options.sasl) return {};

    const zk::SaslLogin& login = options.sasl->login;
    return fromUtf8(login.mechanism == zk::SaslLogin::Mechanism::Digest ? login.user : login.principal);
}

} // namespace viv
