// Creates the certificates of a secured lab. The function may be called on any thread.
#pragma once

#include "base/result.h"

#include <optional>
#include <string>
#include <vector>

namespace zk::lab {

// An unencrypted P-256 private key and its certificate, both in PEM format.
struct CertifiedKey {
    std::string key, certificate;
};

struct LabCertificates {
    CertifiedKey authority;
    // All servers use this certificate to accept and to connect. It covers localhost and loopback addresses.
    CertifiedKey server;
    // Each user's certificate has the subject CN=NAME and names no host, so a user cannot pose as a server.
    std::vector<CertifiedKey> users;
};

// Creates a new authority, and certificates that are valid for ten years. Fails only if OpenSSL does.
Result<LabCertificates> createCertificates(const std::vector<std::string>& users);
// Returns a new certificate for the servers that also covers these host names and IP addresses. Returns
// nothing if `current`, in PEM format, already covers them, or if another authority has issued it. Fails with
// Malformed if the authority's files are invalid.
Result<std::optional<CertifiedKey>> reissueServerCertificate(const CertifiedKey& authority,
                                                             const std::string& current,
                                                             const std::vector<std::string>& hosts);

} // namespace zk::lab
