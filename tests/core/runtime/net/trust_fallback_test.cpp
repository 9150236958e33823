#include "net/trust_fallback.h"

#include <gtest/gtest.h>

#include <set>
#include <string>

namespace zk::net {
namespace {

const char* fallbackAmong(const std::set<std::string>& existing) {
    return fallbackTrustFile({"/built-in/cert.pem", "/built-in/certs"},
                             [&](const char* path) { return existing.contains(path); });
}

TEST(TrustFallback, FindsTheFilesOfMacosAndFedora) {
    for (const char* file : {"/etc/ssl/cert.pem", "/etc/pki/tls/certs/ca-bundle.crt"})
        EXPECT_STREQ(fallbackAmong({file}), file);
    EXPECT_EQ(fallbackAmong({}), nullptr);
}

TEST(TrustFallback, AddsNothingIfABuiltInPathExists) {
    EXPECT_EQ(fallbackAmong({"/built-in/cert.pem", "/etc/ssl/cert.pem"}), nullptr);
    EXPECT_EQ(fallbackAmong({"/built-in/certs", "/etc/ssl/cert.pem"}), nullptr);
}

} // namespace
} // namespace zk::net
