// The SASL mechanism GSSAPI (RFC 4752), and what it needs from each system's Kerberos. This header is private
// to the module and its tests. The functions may be called on any thread.
#pragma once

#include "sasl/exchange.h"

namespace zk::sasl {

std::unique_ptr<Exchange> initiateKerberos(const SaslLogin& login, const Target& target);
std::unique_ptr<Exchange> acceptKerberos(const SaslLogin& login);
Result<void> checkKerberosAcceptor(const SaslLogin& login);

// Returns the name that the host's address has in DNS, if that name resolves to the address again. Otherwise
// returns `host`. Java does the same. The function blocks.
std::string canonicalHost(const std::string& host);

// Returns an error that says what to do. `server` is the service principal, and `cause` is the system's own
// message.
Error kerberosError(Errc kind, const std::string& server, std::string_view cause);

// One side of a Kerberos security context (RFC 4121). Use it on one thread at a time.
class KerberosContext {
  public:
    virtual ~KerberosContext() = default;
    // Processes the peer's token, and returns the token to send, which may be empty. An initiator counts as
    // established only after the server has authenticated itself.
    virtual Result<std::string> establish(std::string_view token) = 0;
    virtual bool isEstablished() const = 0;
    // The next three need an established context. Messages are signed, but not encrypted.
    virtual Result<std::string> wrap(std::string_view message) = 0;
    virtual Result<std::string> unwrap(std::string_view token) = 0;
    // Returns the client's full principal. Only an acceptor knows it.
    virtual std::string client() const = 0;
};

// Each system implements these two, and defaultRealm() of names.h, in kerberos_SYSTEM.cpp. They may read
// files, and the first may contact the KDC. `server` is a principal whose realm is optional.
Result<std::unique_ptr<KerberosContext>> openInitiator(const SaslLogin& login, const std::string& server);
Result<std::unique_ptr<KerberosContext>> openAcceptor(const SaslLogin& login);

} // namespace zk::sasl
