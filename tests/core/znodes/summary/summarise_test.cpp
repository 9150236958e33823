// The limits, failures and masking that apply to all summaries.
#include "summary/cells.h"
#include "summary/secrets.h"
#include "summary_tree.h"

namespace zk::summary {

TEST(Summarise, AnOrdinaryParentListsItsChildrenWithoutTheirValues) {
    SummaryTree tree;
    tree.add("/app/n10", "abc");
    tree.add("/app/n9", "", 7);
    const Summary summary = tree.at("/app");
    EXPECT_EQ(column(summary, "name"), "n9|n10");
    EXPECT_EQ(column(summary, "bytes"), "0|3");
    EXPECT_EQ(column(summary, "session"), "0x7|-");
    EXPECT_EQ(tree.valueBytes, 0U);
}

TEST(Summarise, DoesNotListMoreChildrenThanTheLimit) {
    SummaryTree tree;
    tree.add("/app/one");
    tree.znodes["/app"].stat.numChildren = kMaxChildren + 1;
    const Summary summary = tree.at("/app");
    EXPECT_EQ(fact(summary, "children"), "100001");
    EXPECT_TRUE(mentions(summary.gaps, "not listed"));
    EXPECT_EQ(tree.stats + tree.listings, 1U);
    tree.znodes["/app"].stat.numChildren = kMaxChildren;
    EXPECT_TRUE(tree.at("/app").gaps.empty());
}

TEST(Summarise, ALargeQueueIsRecognisedOrHasAGap) {
    SummaryTree tree;
    for (int number = 0; number < 20'000; ++number)
        tree.add(tree::sequential("/jobs/qn-", number));
    EXPECT_EQ(fact(tree.at("/jobs", Fallback::Empty), "entries"), "20000");

    tree.znodes["/jobs"].stat.numChildren = kMaxChildren + 1;
    EXPECT_TRUE(mentions(tree.at("/jobs", Fallback::Empty).gaps, "not listed"));
}

TEST(Summarise, ALongLineKeepsItsHolderAndItsLength) {
    SummaryTree tree;
    for (int number = 0; number <= int(kMaxRows); ++number)
        tree.add(tree::sequential("/x/" + std::to_string(999 - number) + "__lock__", number),
                 "c" + std::to_string(number), 1);
    const Summary summary = tree.at("/x");
    EXPECT_EQ(summary.tables[0].rows.size(), kMaxRows);
    EXPECT_EQ(fact(summary, "holder"), "c0");
    EXPECT_EQ(fact(summary, "waiting"), "500");
    EXPECT_TRUE(mentions(summary.gaps, "first 500 of 501"));
}

TEST(Summarise, PreviewsAreBoundedPlainText) {
    SummaryTree tree;
    tree.add("/q/qn-0000000001", std::string(kMaxPreviewBytes + 1, 'a'));
    tree.add("/q/qn-0000000002", "\xff\x1b");
    tree.add("/q/qn-0000000003", "a\nb");
    EXPECT_EQ(column(tree.at("/q"), "value"), "4097|2|a\\x0ab");
    EXPECT_EQ(tree.valueBytes, 5U);
    EXPECT_TRUE(shown(textCell(std::string(kMaxCellBytes + 1, 'a'))).ends_with("(1 more byte)"));
}

TEST(Summarise, FailsIfTheZnodeOrTheConnectionIsLost) {
    SummaryTree tree;
    EXPECT_TRUE(client::is(tree.attempt("/app").error(), jute::ErrorCode::NoNode));
    tree.add("/app/one");
    tree.refusals["/app/one"] = jute::ErrorCode::ConnectionLoss;
    EXPECT_TRUE(client::is(tree.attempt("/app").error(), jute::ErrorCode::ConnectionLoss));
    tree.deny("/app");
    EXPECT_TRUE(client::is(tree.attempt("/app").error(), jute::ErrorCode::NoAuth));
}

TEST(Summarise, SendsNothingAfterItIsStopped) {
    SummaryTree tree;
    for (int number = 0; number < 20; ++number)
        tree.add("/app/" + std::to_string(number));
    EXPECT_FALSE(tree.attempt("/app", [&] { return tree.stats == 6; }));
    EXPECT_EQ(tree.stats, 6U);
}

TEST(Secrets, AreMaskedInUrlsSettingsAndJson) {
    EXPECT_EQ(withoutSecrets("x://ann:p@s/s@host/a?b=c"), "x://ann:***@host/a?b=c");
    EXPECT_EQ(withoutSecrets(R"({"accessKey": "a\"b", "n": 1})"), R"({"accessKey": "***", "n": 1})");
    EXPECT_EQ(withoutSecrets("x%3A%2F%2Fh%3Fpassword%3Dp%26a%3D1"), "x://h?password=***&a=1");
    for (const char* text : {"http://token-service:8080/a?mail=a@b", "100%", "a%2Fb", "=", "password="})
        EXPECT_EQ(withoutSecrets(text), text);
}

TEST(Secrets, AreMaskedInTheFormatsOfApplications) {
    const std::pair<const char*, const char*> cases[] = {
        {"digestType: HMAC\npassword: \"a\\\"b\"\ncToken: 7\n",
         "digestType: HMAC\npassword: \"***\"\ncToken: 7\n"},
        {"db.password=a&b c\r\nuser=ann\r\n", "db.password=***\r\nuser=ann\r\n"},
        {"password:1234", "password:***"},
        {R"({"pwd":1234,"url":"jdbc:x://h?password=a","n":1})",
         R"({"pwd":***,"url":"jdbc:x://h?password=***","n":1})"},
        {R"({"inner":"{\"apiKey\":\"a\",\"n\":1}"})", R"({"inner":"{\"apiKey\":\"***\",\"n\":1}"})"},
        {"aes-key-value: abc", "aes-key-value: ***"},
        {"{\"credentials\": {\n\"solr\": \"a} b\"\n}, \"n\": 1}",
         "{\"credentials\": ***\n***\n***, \"n\": 1}"},
        {"\"salt=a,stored_key=b,server_key=c\"", "\"salt=a,stored_key=***"},
        {"<password>a</password><user>b</user>", "<password>***</password><user>b</user>"},
        {"<str name=\"secret\"><![CDATA[a<b]]></str>", "<str name=\"secret\"><![CDATA[***]]></str>"},
        {"<name>s3.secret.key</name>\n<value>a</value>", "<name>s3.secret.key</name>\n<value>***</value>"},
        {"<p name=\"password\" value=\"a\"/>", "<p name=\"password\" value=\"***\"/>"},
        {"token: |\n  a\n  b\nuser: c\n", "token: ***\n***\n***\nuser: c\n"},
        {"-----BEGIN RSA PRIVATE KEY-----\na\n-----END RSA PRIVATE KEY-----",
         "-----BEGIN RSA PRIVATE KEY-----\n***\n-----END RSA PRIVATE KEY-----"},
        {"ATTACH USER a IDENTIFIED WITH plaintext_password BY 'b';",
         "ATTACH USER a IDENTIFIED WITH plaintext_password BY '***';"},
        {"a+b\nx%3Ftoken%3Dc\n", "a+b\nx?token=***\n"},
    };
    for (const auto& [text, masked] : cases)
        EXPECT_EQ(withoutSecrets(text), masked);

    for (const char* text :
         {"password: \"\"", "{\"tokenizer\":\"standard\",\"useToken\":true}", "passwordFile=/a",
          "url=http://h:80\nmail=a@b", "<password>\n<a>b</a></password>"})
        EXPECT_EQ(withoutSecrets(text), text);
}

TEST(Secrets, AreMaskedInElementsWithAttributesAndInJaas) {
    for (const std::string masked :
         {"<password type=\"plain\">***</password><a>b</a>", "<wsse:Password\n Type='t'>***</wsse:Password>",
          "<str name=\"secret\" a=\"b\">***</str>", "<password type=\"plain\" value=\"***\"/>text",
          "token:***", "token.prod:***", "user_bob=\"***\"",
          "a.DigestLoginModule required\n user_name = \"***\" user_b=\"***\";", "password.account=***",
          "password.sms=***", "token.mail-service=***", "tokenizer.password=***", "pass: ***", "DB_PASS=***",
          "url=jdbc:oracle:thin:scott/***@//db:1521/a"}) {
        std::string text = masked;
        while (text.find(kMask) != std::string::npos)
            text.replace(text.find(kMask), kMask.size(), "9abc");
        EXPECT_EQ(withoutSecrets(text), masked);
    }
    EXPECT_EQ(withoutSecrets("token:1234"), "token:***");
}

TEST(Secrets, SettingsThatOnlyDescribeOneAreNotMasked) {
    for (const char* text :
         {"<f class=\"solr.LimitTokenCountFilterFactory\" maxTokenCount=\"10000\"/>", "TOKEN_TTL_SECONDS=60",
          "<f maxTokenLength=\"255\" tokenSeparator=\" \" tokenizerFactory=\"a\">b</f>",
          "password.min.length=8", "token_type: Bearer", "user_id=\"7\"", "<a user_level=\"7\"/>",
          "http://auth-token:8080/", "token-1:2181,token-2:2181", "bypass=3", "jdbc:oracle:thin:@//db:1521/a",
          "<secrets a=\"b\">\n<file>d</file></secrets>"})
        EXPECT_EQ(withoutSecrets(text), text);
    for (const char* path : {"/config/password", "/db.password", "/API_KEY", "/api%2Dkey"})
        EXPECT_TRUE(isSecretZnode(path)) << path;
    for (const char* path :
         {"/", "/password/host", "/com.example.TokenService", "/x%3A%2F%2Fh%3Fmethods%3DgetToken"})
        EXPECT_FALSE(isSecretZnode(path)) << path;
}

TEST(Secrets, ADubboRuleIsNotASecretBecauseOfItsName) {
    for (const std::string service : {"com.x.TokenService::", "com.x.PasswordApi:1.0.0:a", "token-app"})
        for (const char* suffix : {".configurators", ".condition-router", ".tag-router", ".script-router"})
            EXPECT_FALSE(isSecretZnode("/dubbo/config/dubbo/" + service + suffix)) << service << suffix;
    for (const char* path : {"/password.router", "/configurators.token", "/a.configurators/token"})
        EXPECT_TRUE(isSecretZnode(path)) << path;

    const std::string rule = "key: com.x.TokenService:1.0.0\nconfigs:\n- parameters:\n    timeout: 6000\n";
    EXPECT_EQ(withoutSecrets(rule + "    token: abc\n"), rule + "    token: ***\n");
}

TEST(Secrets, ACellKeepsItsTextForRevealing) {
    EXPECT_EQ(textCell("token=a").text.english(), "token=***");
    EXPECT_EQ(textCell("token=a").revealed.english(), "token=a");
    EXPECT_TRUE(textCell("user=a").revealed.empty());
}

} // namespace zk::summary
