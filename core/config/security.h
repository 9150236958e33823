// The settings for SASL, for the connections between servers, and for the audit log. They are plain values.
#pragma once

#include "base/sasl_options.h"
#include "base/tls_options.h"
#include "sasl/names.h"

#include <optional>
#include <string>
#include <vector>

namespace zk::config {

// How the server authenticates its clients.
struct ClientSasl {
    std::optional<SaslLogin> login;      // The JAAS section "Server". Without it, the server has no SASL.
    bool aclScheme = false;              // An authProvider names SASLAuthenticationProvider.
    std::vector<std::string> superUsers; // superUser and superUser.N
    sasl::NameMapping names;
    bool allowFailedClients = false; // allowSaslFailedClients
    // A client must have an identity of one of these schemes. They come from sessionRequireClientSASLAuth and
    // enforce.auth.*. If the list is empty, nothing is enforced.
    std::vector<std::string> enforcedSchemes;
    bool operator==(const ClientSasl&) const = default;
};

// How the election and quorum ports are protected.
struct PeerSecurity {
    bool useTls = false;          // sslQuorum
    bool portUnification = false; // portUnification: the ports accept both TLS and plain connections.
    TlsOptions tls;               // ssl.quorum.* and sslQuorumReloadCertFiles
    bool verifyClientHost = true; // ssl.quorum.clientHostnameVerification
    bool allowReverseDns = true;  // ssl.quorum.allowReverseDnsLookup

    bool enableSasl = false, learnerRequireSasl = false, serverRequireSasl = false; // quorum.auth.*
    std::optional<SaslLogin> learnerLogin,
        serverLogin; // The JAAS sections "QuorumLearner" and "QuorumServer".
    std::string servicePrincipal = "zkquorum/localhost"; // quorum.auth.kerberos.servicePrincipal
    bool operator==(const PeerSecurity&) const = default;
};

struct Audit {
    bool enabled = false; // audit.enable
    std::string file;     // The log's path. The parser supplies the default.
    bool operator==(const Audit&) const = default;
};

} // namespace zk::config
