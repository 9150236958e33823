#include "values/secret_chips.h"

#include <gtest/gtest.h>

namespace zk::values {
namespace {

TEST(SecretChips, ReplaceSecretsAndRestoreThem) {
    SecretChips chips;
    const std::string text = "a=one\nb=two\nlines\nc=one";
    const std::string concealed = chips.conceal(text, {{20, 23}, {8, 14}, {2, 5}, {12, 17}}).value();

    EXPECT_EQ(chips.mask(concealed), "a=***\nb=***\nc=***");
    EXPECT_EQ(chips.reveal(concealed), text);
    EXPECT_EQ(chips.size(), 2U);
    EXPECT_EQ(chips.concealedLines(concealed), (std::vector{0, 1, 1, 2}));
    EXPECT_EQ(chips.revealedOffset(concealed, 14), 18U);
    EXPECT_EQ(chips.concealedOffset(concealed, 18), 14U);
    EXPECT_EQ(chips.concealedOffset(concealed, 12), 9U);

    const syntax::Fault fault = chips.concealedFault(concealed, {4, 6, {}});
    EXPECT_EQ(std::pair(fault.line, fault.column), std::pair(3, 4));
}

TEST(SecretChips, TextThatLooksLikeAChipIsNotMistakenForOne) {
    SecretChips chips;
    const std::string text = "key " + SecretChips::chipAt(0) + SecretChips::chipAt(1) + "\xF3";
    EXPECT_EQ(chips.reveal(chips.conceal(text, {{0, 3}}).value()), text);
}

TEST(SecretChips, HaveALimit) {
    SecretChips chips;
    for (std::size_t index = 0; index < SecretChips::kMaxChips; ++index) {
        const std::string secret = std::to_string(index);
        ASSERT_EQ(chips.reveal(chips.conceal(secret, {{0, secret.size()}}).value()), secret);
    }
    EXPECT_TRUE(chips.conceal("7", {{0, 1}}));
    EXPECT_FALSE(chips.conceal("new", {{0, 3}}));
}

TEST(SecretChips, ASecretWhoseNameOnAnotherLineHasChangedIsFound) {
    const std::string after = "<p>\n<name>db.passord</name>\n<value>hunter2</value>\n</p>\n";
    const SecretRanges found =
        displacedSecrets("<p>\n<name>db.password</name>\n<value>hunter2</value>\n</p>\n", after);
    ASSERT_EQ(found.size(), 1U);
    EXPECT_EQ(found[0].start, after.find("hunter2"));
}

TEST(SecretChips, ASecretWhoseNameHasChangedIsFound) {
    const std::string before = "user=admin\npassword=admin\n";
    EXPECT_TRUE(displacedSecrets(before, "user=admin\npassword=admin\nrole=admin\n").empty());

    const SecretRanges found = displacedSecrets(before, "user=admin\nword=admin\n");
    ASSERT_EQ(found.size(), 1U);
    EXPECT_EQ(found[0].start, 16U);
    EXPECT_TRUE(covers({{10, 18}, {18, 21}}, found));
    EXPECT_FALSE(covers({{10, 20}}, found));
}

} // namespace
} // namespace zk::values
