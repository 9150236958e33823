#include "viv/common/identities.h"

#include <gtest/gtest.h>

namespace zk::viv {

namespace {

std::string asked;

std::optional<std::string> answer(const std::string& question) {
    asked = question;
    return "sec:ret";
}

std::string authOf(const Result<client::Identity>& identity) {
    return identity ? identity->scheme + " " + identity->auth : identity.error().message();
}

} // namespace

TEST(Identities, APasswordThatIsLeftOutIsAskedFor) {
    asked.clear();
    EXPECT_EQ(authOf(parseIdentity("digest:ops:given", answer)), "digest ops:given");
    EXPECT_EQ(authOf(parseIdentity("ip:10.0.0.1", answer)), "ip 10.0.0.1");
    EXPECT_EQ(asked, "");
    EXPECT_EQ(authOf(parseIdentity("digest:ops", answer)), "digest ops:sec:ret");
    EXPECT_EQ(asked, "Password for ops: ");
}

TEST(Identities, WithNobodyToAskAFileIsNamed) {
    const auto nobody = [](const std::string&) { return std::optional<std::string>(); };
    EXPECT_NE(authOf(parseIdentity("digest:ops", nobody)).find("--auth-file"), std::string::npos);
    EXPECT_NE(authOf(parseIdentity("nonsense", nobody)).find("digest:user:password"), std::string::npos);
}

TEST(Identities, AFileHasOneALine) {
    const auto read = readIdentities("# of production\n\ndigest:ops:one\r\ndigest:ann:t:wo", "file");
    ASSERT_TRUE(read.has_value()) << read.error().message();
    ASSERT_EQ(read->size(), 2u);
    EXPECT_EQ((*read)[0].auth, "ops:one");
    EXPECT_EQ((*read)[1].auth, "ann:t:wo");
}

TEST(Identities, AFaultInAFileIsNamedByItsLineAndNotRepeated) {
    const auto read = readIdentities("digest:ops:one\njust-the-s3cret", "file");
    ASSERT_FALSE(read.has_value());
    EXPECT_NE(read.error().message().find("file:2"), std::string::npos);
    EXPECT_EQ(read.error().message().find("s3cret"), std::string::npos);
}

TEST(IdentityFile, ALineThatProbablyMeansAnotherIdentityGetsAWarning) {
    const auto warningsOf = [](const char* line) {
        return identityWarnings(readIdentities(line, "f").value(), "f");
    };
    for (const char* line : {"digest: alice:secret", "digest :alice:secret", "digest:alice: secret",
                             "digest:alice:secret # prod", "digest:alice:secret\xE9"}) {
        ASSERT_EQ(warningsOf(line).size(), 1U) << line;
        EXPECT_EQ(warningsOf(line).front().english().find("secret"), std::string::npos);
    }
    EXPECT_TRUE(warningsOf("digest:alice:two words#1").empty());
}

} // namespace zk::viv
