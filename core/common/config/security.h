// The settings for SASL, for the connections between servers, and for the audit log. They are plain values.
#pragma once

#include "base/sasl_options.h"
#include "base/tls_options.h"
#include "sasl/names.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace zk::config {

// These settings specify how the server authenticates its clients.
struct ClientSasl {
    std::optional<SaslLogin> login;      // The JAAS section "Server". Without it, the server has no SASL.
    bool aclScheme = false;              // True if an authProvider names SASLAuthenticationProvider.
    std::vector<std::string> superUsers; // superUser and superUser.N
    sasl::NameMapping names;
    bool allowFailedClients = false; // allowSaslFailedClients
    // A client must have an identity of one of these schemes. They come from sessionRequireClientSASLAuth and
    // enforce.auth.*. If the list is empty, nothing is enforced.
    std::vector<std::string> enforcedSchemes;
    // The parser has already applied these two to `login`. They are kept for write().
    std::string section = "Server"; // sasl.serverconfig
    std::string superPassword;      // SASLAuthenticationProvider.superPassword
    bool operator==(const ClientSasl&) const = default;
};

// These settings specify how the election and quorum ports are protected.
struct PeerSecurity {
    bool useTls = false;          // sslQuorum
    bool portUnification = false; // portUnification: the ports accept both TLS and plain connections.
    TlsOptions tls;               // ssl.quorum.* and sslQuorumReloadCertFiles
    bool verifyClientHost = true; // ssl.quorum.clientHostnameVerification
    bool allowReverseDns = true;  // ssl.quorum.allowReverseDnsLookup

    bool enableSasl = false, learnerRequireSasl = false, serverRequireSasl = false; // quorum.auth.*
    // The two JAAS sections. The parser fills both if a member of an ensemble has enableSasl.
    std::optional<SaslLogin> learnerLogin, serverLogin;
    std::string servicePrincipal = "zkquorum/localhost"; // quorum.auth.kerberos.servicePrincipal
    std::string learnerSection = "QuorumLearner";        // quorum.auth.learner.saslLoginContext
    std::string serverSection = "QuorumServer";          // quorum.auth.server.saslLoginContext
    bool operator==(const PeerSecurity&) const = default;
};

struct Audit {
    bool enabled = false; // audit.enable
    std::string file;     // audit.file. If it is empty, ServerConfig::auditFile() returns the default.
    std::uint64_t fileSizeLimitKilobytes = 10240; // audit.fileSizeLimitInKb. 0 disables rotation.
    int retainCount = 10; // audit.retainCount: the number of rotated files that are kept.
    std::string user; // The user name for the server's own operations. The driver sets it; it is not a key.
    bool operator==(const Audit&) const = default;
};

} // namespace zk::config
