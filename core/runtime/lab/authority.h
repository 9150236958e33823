// Creates the certificates of a secured lab. The function may be called on any thread.
#pragma once

#include "base/result.h"

#include <string>
#include <vector>

namespace zk::lab {

// An unencrypted P-256 private key and its certificate, both in PEM format.
struct CertifiedKey {
    std::string key, certificate;
};

struct LabCertificates {
    CertifiedKey authority;
    // All servers share this one. It is valid for localhost and the loopback addresses, in both directions.
    CertifiedKey server;
    // Each has the subject CN=NAME. It names no host, so a user cannot pose as a server.
    std::vector<CertifiedKey> users;
};

// Creates a new authority, and certificates that are valid for ten years. Fails only if OpenSSL does.
Result<LabCertificates> createCertificates(const std::vector<std::string>& users);

} // namespace zk::lab
