#include "net/system_trust.h"

#include "net/trust_fallback.h"

#include <cstdlib>
#include <filesystem>

namespace zk::net {

void trustSystem(SSL_CTX* context) {
    SSL_CTX_set_default_verify_paths(context);
    if (std::getenv(X509_get_default_cert_file_env()) != nullptr ||
        std::getenv(X509_get_default_cert_dir_env()) != nullptr)
        return; // The user has selected the trusted certificates through the environment.
    const auto exists = [](const char* path) {
        std::error_code ignored;
        return std::filesystem::exists(path, ignored);
    };
    if (const char* file =
            fallbackTrustFile({X509_get_default_cert_file(), X509_get_default_cert_dir()}, exists))
        SSL_CTX_load_verify_file(context, file);
}

} // namespace zk::net
