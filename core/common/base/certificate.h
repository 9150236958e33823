// CertificateInfo: an X.509 certificate as a person reads it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace zk {

struct CertificateInfo {
    std::string subject, issuer;              // "CN=a,O=b", after RFC 2253
    std::vector<std::string> names;           // that it is made out to: "DNS:zk1.example", "IP:10.0.0.1"
    std::int64_t notBefore = 0, notAfter = 0; // seconds since 1970
    std::string serial, fingerprint;          // of SHA-256, "AB:CD:..."
    std::string key, signature;               // "EC 256 bits", "ecdsa-with-SHA256"
    bool authority = false;                   // it may sign others
    std::string pem;
};

} // namespace zk
