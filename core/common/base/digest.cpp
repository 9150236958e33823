#include "base/digest.h"

#include "base/assert.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>

namespace zk {

std::string messageDigest(std::string_view algorithm, std::string_view bytes) {
    // Never freed: a server's thread may still use it while the process exits.
    static OSSL_LIB_CTX* const unconfigured = OSSL_LIB_CTX_new();
    unsigned char digest[EVP_MAX_MD_SIZE];
    std::size_t size = 0;
    const int done = EVP_Q_digest(unconfigured, std::string(algorithm).c_str(), nullptr, bytes.data(),
                                  bytes.size(), digest, &size);
    ZK_ASSERT(done == 1);
    return {reinterpret_cast<const char*>(digest), size};
}

bool isSameSecret(std::string_view one, std::string_view other) {
    return one.size() == other.size() && CRYPTO_memcmp(one.data(), other.data(), one.size()) == 0;
}

} // namespace zk
