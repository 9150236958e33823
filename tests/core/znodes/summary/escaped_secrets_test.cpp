// Tests masking and matching in text that a serialiser has escaped, and the detection of copied masks.
#include "base/rng.h"
#include "formats/escapes.h"
#include "summary/secrets.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace zk::summary {
namespace {

// Escapes the characters that JSON or XML requires, and some others.
std::string escapedRandomly(std::string_view text, Rng& random) {
    const bool isXml = random.chance(0.4);
    const std::string_view required = isXml ? "<&\"" : "\\\"\n";
    std::string result;
    for (const char each : text) {
        const std::string digits{"0123456789abcdef"[each / 16], "0123456789ABCDEF"[each % 16]};
        const bool isOptional = std::string_view("=&<>/:'").find(each) != std::string_view::npos;
        if (required.find(each) == std::string_view::npos && !(isOptional && random.chance(0.5)))
            result += each;
        else if (isXml)
            result += each == '&' ? "&amp;" : "&#x" + digits + ";";
        else if (each == '\\' || each == '"' || each == '/')
            result += {'\\', each};
        else
            result += "\\u00" + digits;
    }
    return isXml ? "<v>" + result + "</v>" : "{\"v\":\"" + result + "\"}";
}

TEST(EscapedSecrets, RandomEscapesHideNothingFromMaskingOrSearch) {
    const std::string values[] = {"jdbc:mysql://db/shop?user=app&password=ZZ=ZZ&ssl=true",
                                  "mysql://app:ZZ/ZZ@db/shop",
                                  R"({"apiKey":"ZZ\"ZZ","n":1})",
                                  "<password>ZZ:ZZ</password>",
                                  "a=1\ndb.password=ZZ'ZZ\nb=2",
                                  "token: 'ZZ&ZZ'"};
    for (const std::uint64_t seed : zk::test::SeedRange(3000)) {
        Rng random(seed);
        const std::string& plain = values[random.below(std::size(values))];
        std::string text = plain;
        for (auto levels = random.below(formats::kMaxEscapeLevels + 1); levels > 0; --levels)
            text = escapedRandomly(text, random);

        const std::string masked = withoutSecrets(text);
        SCOPED_TRACE(text + " became " + masked);
        ASSERT_EQ(masked.find('Z'), std::string::npos);
        ASSERT_EQ(std::ranges::count(masked, '\n'), std::ranges::count(text, '\n'));
        ASSERT_TRUE(firstMaskedLine(masked));
        ASSERT_TRUE(formats::matchesValue(
            text, [&](std::string_view form) { return form.find(plain) != std::string_view::npos; }));
    }
}

TEST(EscapedSecrets, OnlyTheSecretIsReplaced) {
    const std::pair<const char*, const char*> cases[] = {
        {R"({"u":"x://h?a\u003d1\u0026password\u003dp\u0026b\u003d2"})",
         R"({"u":"x://h?a\u003d1\u0026password\u003d***\u0026b\u003d2"})"},
        {R"({"u":"mysql:\/\/ann:p@h\/db"})", R"({"u":"mysql:\/\/ann:***@h\/db"})"},
        {R"(url=amqp\://ann\:p@h)", R"(url=amqp\://ann\:***@h)"},
        {R"({"pass\u0077ord":"p","n":"\u8ba2"})", R"({"pass\u0077ord":"***","n":"\u8ba2"})"},
        {"password=a\\\n  b\nuser=ann", "password=***\n***\nuser=ann"},
        {"password: 'it''s'\ntoken: ''\nuser: ann", "password: '***'\ntoken: ''\nuser: ann"}};
    for (const auto& [text, masked] : cases)
        EXPECT_EQ(withoutSecrets(text), masked);
}

TEST(EscapedSecrets, OnlyValidSequencesAreResolved) {
    EXPECT_EQ(formats::UnescapedText(R"(\u8ba2\ud83d\ude00\U0001F600\xe9)", '\\').text(), "订😀😀é");
    EXPECT_EQ(formats::UnescapedText("&lt;&#21333;&amp;gt;", '&').text(), "<单&gt;");
    for (const char* text : {"\\", "\\u12", "\\ud83d", "\\ud83d\\u", "\\ude00", "\\U00110000", "C:\\data",
                             "&", "&#;", "&#x;", "&#-1;", "&#99999999;", "a&b;"}) {
        EXPECT_TRUE(formats::unescapedForms(text).empty()) << text;
        EXPECT_EQ(withoutSecrets(text), text);
    }
}

TEST(CopiedMasks, AreFoundOnlyInPlaceOfASecret) {
    EXPECT_EQ(firstMaskedLine("# *** Database ***\ntoken=abc\npassword=***\n"), 3U);
    EXPECT_EQ(firstMaskedLine("-----BEGIN PRIVATE KEY-----\n***\n-----END PRIVATE KEY-----"), 2U);
    EXPECT_EQ(firstMaskedLine("***\n"), 1U);
    for (const char* text : {"", "password=*****", "a\n***\nb", R"({"stars":"***","password":"a"})"})
        EXPECT_EQ(firstMaskedLine(text), std::nullopt) << text;
}

TEST(Secrets, TheSettingsAfterOneOnTheSameLineStayVisible) {
    EXPECT_EQ(withoutSecrets("[db]\n;password=a;b"), "[db]\n;password=***");
    EXPECT_EQ(withoutSecrets("jdbc:sqlserver://h;password=a b;database=shop"),
              "jdbc:sqlserver://h;password=***;database=shop");
    EXPECT_EQ(withoutSecrets("db: {password: hush, host: a}"), "db: {password: ***, host: a}");
    EXPECT_EQ(withoutSecrets("a: {b: 1}\npassword: a,b;c"), "a: {b: 1}\npassword: ***");
}

TEST(Secrets, AValueNeedsNeitherTheLineOfItsNameNorAnEqualsSign) {
    EXPECT_EQ(withoutSecrets("db:\n  password:\n    hush\n  host: a\n"),
              "db:\n  password:\n    ***\n  host: a\n");
    EXPECT_EQ(withoutSecrets("- password:\n    \"a: b\"\n  host: a"), "- password:\n    ***\n  host: a");
    EXPECT_EQ(withoutSecrets("db.password hush\ndb.host a"), "db.password ***\ndb.host a");

    for (const char* text :
         {"token:\n  issuer: shop\n", "password:\nhost\n", "password expired", "a db.password b"})
        EXPECT_EQ(withoutSecrets(text), text);
}

} // namespace
} // namespace zk::summary
