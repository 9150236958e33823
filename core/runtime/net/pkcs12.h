// Reads the keys and certificates of a PKCS12 file (RFC 7292), with the trust marks that Java's keytool adds.
// The function keeps no state, and may be called on any thread. Passwords are UTF-8.
#pragma once

#include "net/tls_store.h"

#include <openssl/pkcs12.h>

namespace zk::net {

struct Pkcs12Certificate {
    Owned<X509> certificate;
    // True for a trusted certificate entry, as "keytool -importcert" creates it. The certificates in the
    // chain of a key are not trusted.
    bool isTrusted = false;
    std::string alias; // The alias is in lower case, or empty if the certificate has none.
};

// The contents of a file, in the file's order.
struct Pkcs12Contents {
    std::vector<Owned<EVP_PKEY>> keys;
    std::vector<Pkcs12Certificate> certificates;
    bool hasUnreadableKey = false; // True if a key is missing from `keys` because it could not be decrypted.
};

// Decrypts a file whose checksum the caller has verified. Secret keys are skipped. Fails with Errc::Malformed
// if the certificates cannot be decrypted or parsed.
Result<Pkcs12Contents> unpackPkcs12(const PKCS12& file, const std::string& password);

} // namespace zk::net
