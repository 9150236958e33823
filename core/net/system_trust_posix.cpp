#include "net/system_trust.h"

#include <cstdlib>
#include <filesystem>

namespace zk::net {

// OpenSSL's built-in paths are those of the machine that built it. They do not exist on a Mac without
// Homebrew, or on Fedora for an archive that was packed on Debian.
void trustSystem(SSL_CTX* context) {
    SSL_CTX_set_default_verify_paths(context);
    if (std::getenv(X509_get_default_cert_file_env()) != nullptr ||
        std::getenv(X509_get_default_cert_dir_env()) != nullptr)
        return; // The user has chosen whom to trust.
    std::error_code ignored;
    if (std::filesystem::exists(X509_get_default_cert_file(), ignored) ||
        std::filesystem::exists(X509_get_default_cert_dir(), ignored))
        return;
    for (const char* bundle : {"/etc/ssl/cert.pem", "/etc/pki/tls/certs/ca-bundle.crt",
                               "/etc/ssl/certs/ca-certificates.crt", "/etc/ssl/ca-bundle.pem"})
        if (SSL_CTX_load_verify_file(context, bundle) == 1) return;
}

} // namespace zk::net
