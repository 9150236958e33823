#include "net/system_trust.h"

#include <gtest/gtest.h>
#include <openssl/x509.h>

#include <memory>

namespace zk::net {
namespace {

// OpenSSL's own default paths do not exist on Windows, so these certificates come from the system's store.
TEST(SystemTrust, LoadsTheRootCertificatesOfWindows) {
    const std::unique_ptr<SSL_CTX, void (*)(SSL_CTX*)> context(SSL_CTX_new(TLS_client_method()),
                                                               SSL_CTX_free);
    ASSERT_NE(context, nullptr);
    trustSystem(context.get());
    EXPECT_GT(sk_X509_OBJECT_num(X509_STORE_get0_objects(SSL_CTX_get_cert_store(context.get()))), 0);
}

} // namespace
} // namespace zk::net
