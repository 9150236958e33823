// AdminTransport describes how the AdminServers of an ensemble are contacted. An AdminServer has its own TLS
// settings, so its scheme can differ from that of the client port. These are plain values.
#pragma once

#include "client/client.h"

namespace zk::health {

struct AdminTransport {
    enum class Scheme { AsClientPort, Http, Https };
    Scheme scheme = Scheme::AsClientPort;
    // The certificate authorities for HTTPS. If it is empty, those of the connection are trusted, or those of
    // the system if the connection does not use TLS.
    std::string trustFile = {};

    bool usesHttps(const client::Options& connection) const {
        return scheme == Scheme::AsClientPort ? connection.tls.has_value() : scheme == Scheme::Https;
    }
    bool operator==(const AdminTransport&) const = default;
};

// Returns the transport for a scheme ("http", "https" or empty) and a trust file that the user has typed. A
// trust file implies HTTPS. Fails with Errc::Malformed if the scheme is unknown or would ignore the file.
inline Result<AdminTransport> parseAdminTransport(const std::string& scheme, const std::string& trustFile) {
    using enum AdminTransport::Scheme;
    if (scheme.empty()) return AdminTransport{trustFile.empty() ? AsClientPort : Https, trustFile};
    if (scheme == "https") return AdminTransport{Https, trustFile};
    if (scheme != "http")
        return Error{Errc::Malformed,
                     Core::tr("\"%1\" is not a valid AdminServer scheme. Use http or https.", scheme)};
    if (trustFile.empty()) return AdminTransport{Http};
    return Error{Errc::Malformed,
                 Core::tr("The scheme http cannot use the certificates in %1. Use https, or omit the file.",
                          trustFile)};
}

} // namespace zk::health
