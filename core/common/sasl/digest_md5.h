// DIGEST-MD5 (RFC 2831) without a security layer. This header is private to the module and its tests.
#pragma once

#include "sasl/exchange.h"

namespace zk::sasl {

// RFC 2831 allows no larger token.
inline constexpr std::size_t kDigestTokenLimit = 4096;

// The nonce is random unless one is given, which only tests may do.
std::unique_ptr<Exchange> initiateDigest(const SaslLogin& login, const Target& target,
                                         std::string nonce = {});
std::unique_ptr<Exchange> acceptDigest(const SaslLogin& login, const Target& target, std::string nonce = {});

// Fails with Errc::Unavailable if the system's OpenSSL configuration does not allow MD5.
Result<void> checkMd5();

} // namespace zk::sasl
