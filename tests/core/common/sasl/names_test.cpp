#include "sasl/names.h"

#include "exchanges.h"

namespace zk::sasl {

namespace {

Result<std::string> shortName(const std::string& rules, const std::string& name) {
    EXPECT_TRUE(succeeds(checkRules(rules)));
    return mapName({rules, true, true}, name, "EXAMPLE.COM");
}

TEST(Names, APrincipalHasUpToThreeParts) {
    const Principal full = parsePrincipal("zookeeper/zk1.example.com@EXAMPLE.COM").value();
    EXPECT_EQ(full.name + " " + full.host + " " + full.realm, "zookeeper zk1.example.com EXAMPLE.COM");
    EXPECT_EQ(parsePrincipal("zkquorum/_HOST").value().host, "_HOST");
    EXPECT_EQ(parsePrincipal("alice@R").value().host, "");
    for (const char* invalid : {"", "@R", "a@", "a/@R", "a/b/c@R", "a@b@R", "a@R/b"})
        EXPECT_TRUE(failsWith(parsePrincipal(invalid), Errc::Malformed)) << invalid;
    EXPECT_TRUE(succeeds(parsePrincipal(std::string(kNameLimit, 'a'))));
    EXPECT_TRUE(failsWith(parsePrincipal(std::string(kNameLimit + 1, 'a')), Errc::Malformed));
}

TEST(Names, TheHostAndTheRealmStayUnlessTheyAreRemoved) {
    const auto mapped = [](bool removeHost, bool removeRealm, const char* name) {
        return mapName({"DEFAULT", removeHost, removeRealm}, name, "R").value();
    };
    EXPECT_EQ(mapped(false, false, "hbase/h@R"), "hbase/h@R");
    EXPECT_EQ(mapped(true, false, "hbase/h@R"), "hbase@R");
    EXPECT_EQ(mapped(false, true, "hbase/h@R"), "hbase/h");
    EXPECT_EQ(mapped(true, true, "hbase/h@R"), "hbase");
    EXPECT_EQ(mapped(true, true, "digest/user"), "digest/user");
    // Otherwise a user of another realm would get the rights of a local one.
    EXPECT_TRUE(failsWith(shortName("DEFAULT", "hbase@OTHER.COM"), Errc::Rejected, "No auth_to_local rule"));
}

TEST(Names, TheFirstRuleThatAppliesDecides) {
    const std::string rules = R"(RULE:[2:$1@$0]([nd]n@EXAMPLE.COM)s/.*/hdfs/
        RULE:[1:$1@$0](.*@\QAD.CORP\E$)s/@\QAD.CORP\E$//RULE:[2:$1-$2](web-.*) DEFAULT)";
    EXPECT_EQ(shortName(rules, "dn/h@EXAMPLE.COM").value(), "hdfs");
    EXPECT_EQ(shortName(rules, "dn@EXAMPLE.COM").value(), "dn");
    EXPECT_EQ(shortName(rules, "xdn/h@EXAMPLE.COM").value(), "xdn");
    EXPECT_EQ(shortName(rules, "alice@AD.CORP").value(), "alice");
    EXPECT_EQ(shortName(rules, "web/h@ANY").value(), "web-h");
    EXPECT_TRUE(failsWith(shortName(rules, "alice@ADXCORP"), Errc::Rejected));
    EXPECT_TRUE(
        failsWith(shortName("RULE:[1:$1@$0] DEFAULT", "a@EXAMPLE.COM"), Errc::Rejected, "without / or @"));
    EXPECT_TRUE(failsWith(shortName("RULE:[1:$1]s/.*//", "a@R"), Errc::Rejected));
}

TEST(Names, ReplacementsWorkAsInJava) {
    EXPECT_EQ(shortName("RULE:[1:$1]s/a/o/", "banana@R").value(), "bonana");
    EXPECT_EQ(shortName("RULE:[1:$1]s/a/o/g", "banana@R").value(), "bonono");
    EXPECT_EQ(shortName("RULE:[1:$1]s/^./x/g", "abc@R").value(), "xbc");
    EXPECT_EQ(shortName("RULE:[1:$1]s/b*/-/g", "abc@R").value(), "-a--c-");
    EXPECT_EQ(shortName(R"(RULE:[1:$1]s/(\w+)\.(x)?(\w+)/$3$2\$$10/)", "ann.lee@R").value(), "lee$ann0");
}

TEST(Names, InvalidRulesAreRejected) {
    for (const char* rules :
         {"default", "RULE:[:$1]", "RULE:[1:$1", "RULE:[1:$2]", "RULE:[1:$]", "RULE:[1:$1]([a)",
          "RULE:[1:$1](a", "RULE:[1:$1]s/a/b", "RULE:[1:$1]s/a/$1/", "RULE:[1:$1]s/a/b//L"})
        EXPECT_TRUE(failsWith(checkRules(rules), Errc::Malformed)) << rules;
    EXPECT_TRUE(succeeds(checkRules("DEFAULT" + std::string(kRulesLimit - 7, ' '))));
    EXPECT_TRUE(failsWith(checkRules("DEFAULT" + std::string(kRulesLimit - 6, ' ')), Errc::Malformed));
}

TEST(Names, NoRuleCanHangTheServerOrExhaustItsMemory) {
    const std::string name = std::string(500, 'a') + "!@EXAMPLE.COM";
    for (const char* rules : {"RULE:[1:$1]s/^(a+)+$/x/ DEFAULT", "RULE:[1:$1](a*a*a*a*a*a*a*a*) DEFAULT",
                              "RULE:[1:$1]s/(a|aa){1,999}b/x/g DEFAULT", "RULE:[1:$1]s//xxxx/g DEFAULT"})
        EXPECT_TRUE(failsWith(shortName(rules, name), Errc::Rejected, "Simplify")) << rules;
    EXPECT_TRUE(failsWith(shortName("RULE:[1:$1$1$1]", name), Errc::Malformed, "1024"));

    std::string many; // The limit leaves room for a large site's rules.
    for (int realm = 0; realm < 200; ++realm)
        many += "RULE:[2:$1@$0](.*@REALM" + std::to_string(realm) + ")s/@.*// ";
    EXPECT_EQ(shortName(many, std::string(100, 'a') + "/h@REALM199").value(), std::string(100, 'a'));
}

TEST(Names, AClientAsksForTheServiceOnItsServersHost) {
    SaslOptions options;
    EXPECT_EQ(targetOf(options, "zk1").principal, "zookeeper/_HOST");
    EXPECT_EQ(targetOf(options, "zk1").host, "zk1");
    options.service = "zk";
    options.serverRealm = "R";
    EXPECT_EQ(targetOf(options, "zk1").principal, "zk/_HOST@R");
    options.serverPrincipal = "a/b";
    EXPECT_EQ(targetOf(options, "zk1").principal, "a/b@R");
    options.serverPrincipal = "a/b@OTHER";
    EXPECT_EQ(targetOf(options, "zk1").principal, "a/b@OTHER");
}

} // namespace

} // namespace zk::sasl
