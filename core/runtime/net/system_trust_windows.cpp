// Windows has its own certificate store, which OpenSSL can read only from version 3.2 on.
#include "net/system_trust.h"

#include <openssl/x509.h>

#include <windows.h>

#include <wincrypt.h>

namespace zk::net {

void trustSystem(SSL_CTX* context) {
    X509_STORE* const trusted = SSL_CTX_get_cert_store(context);
    const HCERTSTORE system = CertOpenSystemStoreW(0, L"ROOT");
    if (system == nullptr) return;
    for (const CERT_CONTEXT* each = nullptr; (each = CertEnumCertificatesInStore(system, each)) != nullptr;) {
        const unsigned char* bytes = each->pbCertEncoded;
        X509* const certificate = d2i_X509(nullptr, &bytes, static_cast<long>(each->cbCertEncoded));
        if (certificate == nullptr) continue;
        X509_STORE_add_cert(trusted, certificate);
        X509_free(certificate);
    }
    CertCloseStore(system, 0);
}

} // namespace zk::net
