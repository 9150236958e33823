#include "config/config.h"

#include <gtest/gtest.h>

namespace zk::config {
namespace {

TEST(Secrets, PasswordsAndTheSuperDigestAreHidden) {
    EXPECT_TRUE(isSecret("ssl.keyStore.password"));
    EXPECT_TRUE(isSecret("zookeeper.DigestAuthenticationProvider.superDigest"));
    EXPECT_FALSE(isSecret("ssl.keyStore.passwordPath"));
    EXPECT_FALSE(isSecret("digest.enabled"));
    EXPECT_EQ(withoutSecrets("dataDir=/d\r\n"
                             "  ssl.keyStore.password = one\\\n"
                             "   and more\n"
                             "# ssl.trustStore.password: two\n"
                             "DigestAuthenticationProvider.superDigest super:three\n"
                             "tickTime=2000"),
              "dataDir=/d\r\n"
              "  ssl.keyStore.password = ***\n"
              "# ssl.trustStore.password: ***\n"
              "DigestAuthenticationProvider.superDigest ***\n"
              "tickTime=2000");
    EXPECT_EQ(withoutSecrets("ssl.keyStore.password＝one\n"), "ssl.keyStore.password***\n");
    EXPECT_EQ(withoutSecrets(""), "");
}

} // namespace
} // namespace zk::config
