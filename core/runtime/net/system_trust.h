// Loads the certificate authorities that the operating system trusts.
#pragma once

#include <openssl/ssl.h>

namespace zk::net {

// Adds the system's authorities to the context. Failures are left in OpenSSL's error queue.
void trustSystem(SSL_CTX* context);

} // namespace zk::net
