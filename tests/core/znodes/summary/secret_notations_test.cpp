// Tests that a secret is masked in each notation, and that the settings around it are not.
#include "base/rng.h"
#include "summary/secret_ranges.h"
#include "summary/secrets.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

namespace zk::summary {
namespace {

std::string substituted(std::string text, std::string_view placeholder, std::string_view value) {
    for (std::size_t at = 0; (at = text.find(placeholder, at)) != std::string::npos; at += value.size())
        text.replace(at, placeholder.size(), value);
    return text;
}

// NAME is the name of a secret, and each HIDE is a part of it. Each SHOW must stay visible.
struct Notation {
    std::string text;
    std::string punctuation = "!#%*+,./:;=?@^~"; // The characters that the notation allows in a secret.
};

const Notation kNotations[] = {
    {"NAME=HIDE"},
    {"NAME[0] = HIDE\\\n  HIDE"},
    {"NAME=\"HIDE\"HIDE"},
    {"NAME HIDE1"},
    {"NAME={HIDE\nb=SHOW}"},
    {"NAME=[HIDE\n\nb.c = SHOW"},
    {"NAME='HIDE\n# It's SHOW."},
    {"NAME=\"HIDE\nb=\"SHOW\""},
    {"NAME=\"HIDE\nHIDE==\"", "+/"},
    {"db:\n  passwords:\n    master: HIDE\n    length: SHOW\n  host: SHOW"},
    {"api_keys:\n  stripe: HIDE\nhost: SHOW"},
    {"[app.secrets]\nstripe = \"HIDE\"\nttl = \"SHOW\"\n[other]\nstripe = \"SHOW\""},
    {"<apiKeys>\n  <stripe>HIDE</stripe>\n</apiKeys><stripe>SHOW</stripe>"},
    {R"(<secrets><entry id="SHOW" value="HIDE"/></secrets><entry value="SHOW"/>)"},
    {"url=redis://HIDE@SHOW:6379", "!#*+,./;=^~"},
    {"url=jdbc:oracle:thin:SHOW/\"HIDE\"@SHOW:1521/db"},
    {"  NAME \"HIDE HIDE\";"},
    {"NAME = \"\"\"\nHIDE\"\nHIDE\"\"\"\""},
    {"NAME = '''\nHIDE\n\nHIDE\\'''"},
    {"NAME = 'HIDE\\'"},
    {"NAME: HIDE\n  HIDE"},
    {"NAME: !!str |2- # comment\n   HIDE\n\n  HIDE: HIDE"},
    {"NAME: # comment\n  # comment\n  HIDE"},
    {"NAME:\n- HIDE\n- HIDE"},
    {"{\"NAME\"\n:\n\"HIDE\", \"a\": \"SHOW\"}"},
    {R"({"name":"NAME","type":"SHOW }","more":{"name":"a","value":"SHOW"},"value":"HIDE"})"},
    {R"([{"value":"SHOW","key":"a"},{"value":"HIDE}","key":"NAME"},{"value":"SHOW"}])"},
    {R"({"ParameterKey":"/app/NAME","Type":"SHOW","ParameterValue":"HIDE"})"},
    {R"({"jwk":{"kty":"oct","kid":"SHOW","k":"HIDE"},"more":{"k":"SHOW"}})"},
    {R"({"keys":[{"d":"HIDE","n":"SHOW","kty":"RSA"},{"d":"SHOW"}]})"},
    {"env:\n- name: NAME\n  type: SHOW\n  value: HIDE\n- value: SHOW\n  name: a"},
    {"env:\n- value: HIDE\n  name: NAME\n- name: a\n  value: SHOW"},
    {"[[env]]\nvalue = \"HIDE\"\nname = \"NAME\"\n[[env]]\nvalue = \"SHOW\"\n[other]"},
    {"<p><name>NAME</name><about>SHOW</about><value>HIDE</value></p><p><value>SHOW</value></p>"},
    {"<p>\n<param-value>HIDE</param-value>\n<param-name>NAME</param-name>\n</p>"},
    {R"(<p value="HIDE\" type="SHOW" name="NAME"/><p value="SHOW"/>)"},
    {"<p name=\"NAME\">\n  <value>HIDE</value>\n</p>"},
    {"<NAME><!-- comment -->HIDE</NAME>"},
    {"run --NAME HIDE --host SHOW"},
    {"requirepass HIDE"},
    {"dsn = SHOW:HIDE@(SHOW:3306)/db"},
    {"RequestHeader set Authorization \"Basic HIDE\"", "+=.~"},
    {"user SHOW on >HIDE ~SHOW"},
    {"# masterauth HIDE"},
    {"sentinel auth-pass main HIDE", "!#*+,./:=?@^~"},
    {"  proxy_set_header Authorization \"Basic HIDE\";\n  proxy_pass http://SHOW;"},
    {"Authorization: Bearer HIDE", "+=.~"},
    {R"({"Authorization":"Bearer HIDE","Accept":"SHOW"})", "+=.~"},
    {"product_auth = \"HIDE\""},
    {"DataSource: SHOW:HIDE@tcp(SHOW:3306)/SHOW"},
    {R"({"a":"SHOW","dsn":"SHOW:HIDE HIDE@unix(/SHOW)/db"})", "!#*+,./;=?@^~"},
    {"users:\n  - SHOW@SHOW:HIDE\nprovider: SHOW"},
    {"- 'SHOW@%:HIDE'"},
    {"url=Protocol=SHOW;AccountKey=HIDE;Suffix=SHOW", "+/="}};

const std::string kNames[] = {"password",       "db.password",   "DB_PASS", "apiKey",
                              "encryption.key", "client-secret", "DB_PW",   "bindpw",
                              "数据库密码",     "db.口令",       "API密钥", "访问令牌"};

const std::string kHarmless[] = {"host=SHOW",
                                 "port: SHOW",
                                 "# Clients issue AUTH <PASSWORD> before SHOW.",
                                 "<float name=\"thresholdTokenFrequency\">SHOW</float>",
                                 R"({"authorization":{"class":"SHOW"},"clientAuth":"need","a":"SHOW"})",
                                 "repositories:\n- git@host:SHOW",
                                 "# Set auth for SHOW",
                                 "fastcgi_pass SHOW:9000;",
                                 "auth: http://SHOW",
                                 "module=com.example.auth:SHOW"};

std::size_t occurrences(std::string_view text, std::string_view part) {
    std::size_t count = 0;
    for (std::size_t at = 0; (at = text.find(part, at)) != std::string_view::npos; at += part.size())
        ++count;
    return count;
}

// Only secrets contain the letter Z.
std::string randomSetting(Rng& random) {
    const Notation& notation = kNotations[random.below(std::size(kNotations))];
    std::string secret = "Z";
    for (auto left = random.below(5); left > 0; --left)
        secret += {notation.punctuation[random.below(notation.punctuation.size())], 'Z'};
    return substituted(substituted(notation.text, "NAME", kNames[random.below(std::size(kNames))]), "HIDE",
                       secret);
}

TEST(SecretNotations, ChineseNamesFollowTheSameRules) {
    EXPECT_EQ(withoutSecrets("用户：张三\n密码：芝麻开门\n"), "用户：张三\n密码：***\n");
    EXPECT_EQ(withoutSecrets(R"(\u5bc6\u7801=hunter2)"), R"(\u5bc6\u7801=***)");
    EXPECT_TRUE(isSecretZnode("/配置/数据库密码"));
    EXPECT_FALSE(isSecretZnode("/配置/密码长度"));

    for (const std::string text : {"密码长度=8", "令牌有效期: 30", "密钥文件=/etc/key", "令牌桶容量=100",
                                   "# 请定期修改密码。\n端口=2181"})
        EXPECT_EQ(withoutSecrets(text), text);
}

TEST(SecretNotations, TheValueDecidesAboutANameThatEndsWithKey) {
    const std::string generated[] = {"9f86d081884c7d659a2feaa0c55ad015",
                                     "q8Zr+T1vXk/3mWb7LpN0aA==", "550e8400-e29b-41d4-a716-446655440000"};
    for (const std::string notation : {"NAME=VALUE", "NAME: 'VALUE'", R"({"NAME": "VALUE"})",
                                       "<NAME>VALUE</NAME>", "- name: NAME\n  value: VALUE"}) {
        const auto isMasked = [&notation](const std::string& name, const std::string& value) {
            const std::string text = substituted(substituted(notation, "NAME", name), "VALUE", value);
            return withoutSecrets(text).find(value) == std::string::npos;
        };

        for (const std::string& value : generated) {
            for (const char* name : {"stripe_key", "MAILGUN_KEY", "weatherKey"})
                EXPECT_TRUE(isMasked(name, value)) << notation << name << value;
            for (const char* name : {"partition_key", "sortKey", "cache.key.prefix", "key", "monkey"})
                EXPECT_FALSE(isMasked(name, value)) << notation << name << value;
        }
        for (const char* value :
             {"orders", "customer_account_id_v2", "customerAccountId2", "/etc/ssl/shop-2024.key"})
            EXPECT_FALSE(isMasked("lookup_key", value)) << notation << value;
        EXPECT_TRUE(isMasked("billing", "sk_live_example")) << notation;
    }

    for (const std::string& text : {"stripe_key=" + generated[0], std::string("billing=sk_live_example")})
        EXPECT_EQ(firstMaskedLine(withoutSecrets(text)), 1U) << text;

    EXPECT_TRUE(isWholeValueSecret("/app/stripe_key", generated[0]));
    EXPECT_FALSE(isWholeValueSecret("/app/stripe_key", "orders"));
    EXPECT_FALSE(isWholeValueSecret("/app/partition_key", generated[0]));
}

TEST(SecretNotations, RandomSecretsAreMaskedAndCountedAndNothingElseIs) {
    for (const std::uint64_t seed : zk::test::SeedRange(5000)) {
        Rng random(seed);
        std::string text;
        std::size_t secrets = 0;
        for (auto left = 1 + random.below(5); left > 0; --left) {
            const bool isSecret = random.chance(0.5);
            text += (isSecret ? randomSetting(random) : kHarmless[random.below(std::size(kHarmless))]) +
                    "\na=1\n";
            secrets += isSecret ? 1 : 0;
        }
        if (random.chance(0.3)) text = substituted(text, "\n", "\r\n");

        const std::string masked = withoutSecrets(text);
        SCOPED_TRACE(text + "became\n" + masked);
        ASSERT_EQ(occurrences(masked, "Z"), 0U);
        ASSERT_EQ(occurrences(masked, "SHOW"), occurrences(text, "SHOW"));
        ASSERT_EQ(occurrences(masked, "\n"), occurrences(text, "\n"));

        const std::vector<SecretRange> ranges = secretRanges(text);
        ASSERT_EQ(ranges.size(), secrets);
        for (const auto& [start, end] : ranges)
            std::fill(text.data() + start, text.data() + end, '*');
        ASSERT_EQ(occurrences(text, "Z"), 0U);
    }
}

// Replacing a secret in the editor deletes everything in its range.
TEST(SecretNotations, ASecretIncludesNoHostsOrPunctuation) {
    for (const std::string text : {"url = rabbit://nova:HIDE@mq1:5672,nova:HIDE@mq2,nova:HIDE@mq3:5672/",
                                   "  secure_link_secret HIDE; # Rotated in May.\n",
                                   "secure_link_secret HIDE;\r\n", "<password><![CDATA[HIDE]]></password>"})
        for (const char* secret : {"Z1", "Z@Z,Z:Z"})
            EXPECT_EQ(withoutSecrets(substituted(text, "HIDE", secret)), substituted(text, "HIDE", kMask));
}

TEST(SecretNotations, EveryPrivateMemberOfAWebKeyIsMasked) {
    const std::string key = R"({
  "d": "HIDE",
  "dp": "HIDE",
  "dq": "HIDE",
  "e": "AQAB",
  "kty": "RSA",
  "n": "public",
  "p": "HIDE",
  "q": "HIDE",
  "qi": "HIDE"
})";
    EXPECT_EQ(withoutSecrets(key), substituted(key, "HIDE", kMask));
}

TEST(SecretNotations, AnyTextHasValidRangesExactlyIfItIsMasked) {
    const std::string pieces[] = {"password", "auth",  "name", "value", "users", "a",   "=",  ":",
                                  ": ",       " ",     "\n",   "\r\n",  "\"",    "'",   "\\", "<",
                                  ">",        "</",    "<!--", "{",     "}",     "[",   "- ", "#",
                                  "@",        "@tcp(", "|",    "%3D",   "%",     "://", "&"};
    for (const std::uint64_t seed : zk::test::SeedRange(20000)) {
        Rng random(seed);
        std::string text;
        for (auto left = random.below(14); left > 0; --left)
            text += pieces[random.below(std::size(pieces))];

        SCOPED_TRACE(text);
        const std::vector<SecretRange> ranges = secretRanges(text);
        ASSERT_EQ(ranges.empty(), withoutSecrets(text) == text);
        for (const auto& [start, end] : ranges)
            ASSERT_TRUE(start < end && end <= text.size());
    }
}

TEST(SecretNotations, TheRangeOfAnEncodedSecretIsInTheStoredText) {
    const std::string text = "a=1\nx%3A%2F%2Fh%3Fpassword%3Dp%2Bq%26a%3D1";
    const std::vector<SecretRange> ranges = secretRanges(text);
    ASSERT_EQ(ranges.size(), 1U);
    EXPECT_EQ(text.substr(ranges[0].start, ranges[0].end - ranges[0].start), "p%2Bq");
}

} // namespace
} // namespace zk::summary
