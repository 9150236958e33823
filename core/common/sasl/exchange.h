// A SASL exchange is one side of one authentication, with DIGEST-MD5 (RFC 2831) or GSSAPI (RFC 4752). It
// turns the peer's tokens into its own, and does not know how they travel. No security layer is negotiated.
#pragma once

#include "base/result.h"
#include "base/sasl_options.h"

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace zk::sasl {

// The code of every Error from this module. No message contains a password or a token.
enum class Errc {
    Malformed = 1,   // The peer's token is invalid, too large, or belongs to another mechanism.
    WrongPassword,   // The user is unknown or the password is wrong.
    ServerNotProven, // The server did not prove that it knows the password or the service's key.
    Unavailable,     // The system lacks the mechanism: no GSSAPI library, or no MD5.
    NoTicket,        // The cache has no valid ticket, or the keytab does not yield one.
    WrongPrincipal,  // The KDC does not know the service principal, or the server has no key for it.
    ClockSkew,
    KdcUnreachable, // The KDC did not respond. This may be temporary.
    Rejected,       // Kerberos reported another error.
    Busy,           // Too many steps are waiting for a thread (net/sasl_stepper.h). This is temporary.
};
const boost::system::error_category& saslCategory();
inline boost::system::error_code make_error_code(Errc code) {
    return {static_cast<int>(code), saslCategory()};
}

// Returns true if the same credentials may work in another attempt, without any action by the user.
inline bool isTemporary(const boost::system::error_code& code) {
    return code == make_error_code(Errc::KdcUnreachable) || code == make_error_code(Errc::Busy);
}

// A larger token is refused. Tickets from Active Directory can approach this size.
inline constexpr std::size_t kTokenLimit = std::size_t{64} * 1024;

// Use an object on one thread at a time.
class Exchange {
  public:
    virtual ~Exchange() = default;
    // Processes the peer's token, and returns the token to send. An empty optional is ZooKeeper's null token.
    // The side that connects starts with an empty token. After an error, the exchange must not be used.
    virtual Result<std::optional<std::string>> step(std::string_view token) = 0;
    // Returns true once this side needs no more tokens. The result of the last step may still have to be
    // sent.
    virtual bool isComplete() const = 0;
    // Returns true if step() can wait for a file or the network. It must then run on a background thread.
    virtual bool mayBlock() const = 0;
    // Returns true if step() can wait for a KDC, which may take a minute.
    virtual bool mayContactKdc() const { return false; }
    // Returns the Kerberos principal for which the first step has requested a ticket, or an empty name.
    virtual std::string requestedService() const { return {}; }
    // These two are valid on the side that accepts, once the exchange is complete. The first returns the
    // peer's user name or full principal. The second returns the name that the peer asked to act as, which is
    // not authenticated and may be empty.
    virtual std::string authenticatedName() const = 0;
    virtual std::string requestedName() const = 0;
};

// The service that an exchange authenticates to.
struct Target {
    // DIGEST-MD5 uses "PROTOCOL/REALM" as its URI. Servers use "zookeeper-quorum" and "zk-quorum-sasl-md5"
    // between themselves.
    std::string protocol = "zookeeper", realm = "zk-sasl-md5";
    // Kerberos, on the side that connects. In this principal, "_HOST" stands for `host` in lower case. The
    // realm is optional.
    std::string principal = {};
    std::string host = {};         // The server's name as the user gave it, never the local end of a tunnel.
    bool canonicalizeHost = false; // If true, DNS replaces an alias or an IP address with the canonical name.
};
// Returns the target of a client that connects to this host.
Target targetOf(const SaslOptions& options, const std::string& host);

// Neither function blocks. The first step reports unusable credentials. Kerberos tickets that come from a
// keytab are shared within the process, and are obtained again before they expire. On Linux, a renewable
// ticket in a cache is renewed in the background from its first use on.
std::unique_ptr<Exchange> initiate(const SaslLogin& login, const Target& target);
std::unique_ptr<Exchange> accept(const SaslLogin& login, const Target& target = {});

// Checks that accept() can work: the mechanism is available, and the keytab has a key for the principal. It
// may read files, but it does not contact the KDC.
Result<void> checkAcceptor(const SaslLogin& login);

} // namespace zk::sasl

template <>
struct boost::system::is_error_code_enum<zk::sasl::Errc> : std::true_type {};
