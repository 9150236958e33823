#include "shell/words.h"

#include <gtest/gtest.h>

namespace zk::shell {

using Words = std::vector<std::string>;

TEST(ShellWords, AreSeparatedByBlanks) {
    EXPECT_EQ(splitWords("  create\t/a  b \r\n").value(), (Words{"create", "/a", "b"}));
    EXPECT_EQ(splitWords("").value(), Words{});
    EXPECT_EQ(splitWords("   ").value(), Words{});
}

TEST(ShellWords, QuotesKeepBlanksTogether) {
    EXPECT_EQ(splitWords(R"(set /a "two words" 'x "y"' '')").value(),
              (Words{"set", "/a", "two words", "x \"y\"", ""}));
    EXPECT_EQ(splitWords(R"(set /a "a \"b\" \\")").value(), (Words{"set", "/a", "a \"b\" \\"}));
    EXPECT_EQ(splitWords(R"(set /a C:\x{"k":1})").value(), (Words{"set", "/a", R"(C:\x{"k":1})"}));
    EXPECT_EQ(splitWords(R"(set /a "C:\temp" 'C:\temp')").value(),
              (Words{"set", "/a", R"(C:\temp)", R"(C:\temp)"}));
}

TEST(ShellWords, AnOpenQuoteIsAnError) {
    for (const char* line : {"set /a \"x", "set '", "\"a\\\""}) {
        const auto words = splitWords(line);
        ASSERT_TRUE(words.has_error()) << line;
        EXPECT_NE(words.error().detail.english().find("quote"), std::string::npos);
    }
}

TEST(ShellWords, APathIsWrittenSoThatItIsOneWord) {
    EXPECT_EQ(asWord("/plain"), "/plain");
    EXPECT_EQ(asWord("/two words"), "\"/two words\"");
    for (const char* path : {"/a\"b\\c", "/it's", "/tab\there"})
        EXPECT_EQ(splitWords("ls " + asWord(path)).value(), (Words{"ls", path}));
    EXPECT_EQ(asWord("/line\nbreak"), "");
}

TEST(ShellWords, SecretsAreNeitherShownNorKept) {
    const std::pair<const char*, const char*> lines[] = {
        {"addauth digest ann:secret", "addauth digest ***"},
        {"  AddAuth 'digest' \"ann:two words\"", "  AddAuth 'digest' ***"},
        {"adauth digest ann:secret", "adauth digest ***"},
        {"addauth ann:secret", "addauth ***"},
        {"addauth sasl ticket", "addauth sasl ***"},
        {"setAcl /a digest:ann:oesAyb=:cdrwa", "setAcl /a digest:ann:***:cdrwa"},
        {"create /a x \"world:anyone:r,auth:ann:secret:cdrwa\"",
         "create /a x \"world:anyone:r,auth:ann:***:cdrwa\""},
    };
    for (const auto& [typed, shown] : lines) {
        EXPECT_EQ(withoutSecrets(typed), shown);
        EXPECT_FALSE(mayBeKept(typed)) << typed;
    }
    for (const char* line :
         {"ls /", "set /auth/digest x", "setAcl /a auth::cdrwa", "setAcl /a world:anyone:r", "get  /a ",
          "help addauth", "addauth digest", "set /a {\"port\":1}"}) {
        EXPECT_EQ(withoutSecrets(line), line);
        EXPECT_TRUE(mayBeKept(line)) << line;
    }
    EXPECT_FALSE(mayBeKept(" set /password x")) << "a blank in front keeps it out";
    EXPECT_FALSE(mayBeKept(""));
}

TEST(ShellWords, ValuesAreLeftOutOfWhatAFileHolds) {
    const std::pair<const char*, const char*> lines[] = {
        {"create /db/password s3cret", "create /db/password "},
        {"create -s -t 100 /a s3cret world:anyone:r", "create -s -t 100 /a "},
        {"  set -v3 '/two words' \"s3 cret\"", "  set -v3 '/two words' "},
        {"set /a /s3cret -v 3", "set /a "},
        {"set \"/a s3cret", "set "},
        {"set s3cret /a", "set "},
        {"crate /a s3cret", ""},
        {"password=s3cret", ""},
    };
    for (const auto& [typed, kept] : lines) {
        EXPECT_EQ(withoutValues(typed), kept);
        EXPECT_EQ(withoutValues(kept), kept);
    }
    for (const char* line : {"", "create /a", "create -e /a", "delete -v 3 /a", "setAcl /a world:anyone:r",
                             "setquota -n 5 /a", "connect 10.0.0.1:2181/app"})
        EXPECT_EQ(withoutValues(line), line);
}

TEST(ShellWords, TheUnfinishedWordIsTheLastOne) {
    EXPECT_EQ(unfinishedWord("ls /a/b").stem, "/a/b");
    EXPECT_EQ(unfinishedWord("ls /a/b").before, Words{"ls"});
    EXPECT_EQ(unfinishedWord("ls -s ").stem, "");
    EXPECT_EQ(unfinishedWord("ls -s ").before, (Words{"ls", "-s"}));
    EXPECT_EQ(unfinishedWord("cr").stem, "cr");
    EXPECT_TRUE(unfinishedWord("cr").before.empty());
}

} // namespace zk::shell
