// Settings that reach a server from environment variables and from the scripts next to its zoo.cfg.
#include "config/environment.h"
#include "tests/sentences.h"

#include <filesystem>
#include <fstream>
#include <gtest/gtest.h>
#include <random>

namespace zk::config {
namespace {

using Variables = std::map<std::string, std::string>;

class ServerEnvironment : public testing::Test {
  protected:
    ServerEnvironment() { std::filesystem::create_directories(folder); }
    ~ServerEnvironment() override { std::filesystem::remove_all(folder); }

    Result<Parsed> parsed(Variables variables, const std::string& lines = {}) const {
        const Outside outside = serverEnvironment((folder / "zoo.cfg").string(),
                                                  [&](const char* name) { return variables[name]; });
        return parse(
            "dataDir=/data\nclientPort=2181\n" + lines, "zoo.cfg",
            [](const std::string&) { return std::optional<std::string>(); }, outside);
    }
    std::string refusal(const Variables& variables) const {
        const auto result = parsed(variables);
        return result ? "accepted" : result.error().message();
    }

    const std::filesystem::path folder = std::filesystem::temp_directory_path() /
                                         ("viv_environment_" + std::to_string(std::random_device()()));
};

TEST_F(ServerEnvironment, EveryJvmVariableAppliesAndLaterOnesOverride) {
    Variables variables;
    std::uint64_t count = 1000;
    for (const std::string name :
         {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "SERVER_JVMFLAGS", "JVMFLAGS", "_JAVA_OPTIONS"}) {
        variables[name] = "-Xmx1g -Dfile.encoding=UTF-8 -Dzookeeper.snapCount=" + std::to_string(++count);
        const auto result = parsed(variables);
        ASSERT_TRUE(result) << result.error().message();
        EXPECT_EQ(result->config.snapCount, count) << name;
        EXPECT_EQ(test::english(result->warnings), std::vector<std::string>()) << name;
        EXPECT_TRUE(refusal({{name, "-Dzookeeper.enforce.auth.enabled=true"}}).starts_with(name + ": "));
    }
}

TEST_F(ServerEnvironment, PropertiesThatApacheReadsWithoutAPrefixApply) {
    const auto result = parsed({{"SERVER_JVMFLAGS", "-Dreadonlymode.enabled=true -Djute.maxbuffer=77 "
                                                    "-Dznode.container.checkIntervalMs=500 "
                                                    "-Dznode.container.maxPerMinute=6 "
                                                    "-Dznode.container.maxNeverUsedIntervalMs=7"}});
    ASSERT_TRUE(result) << result.error().message();
    EXPECT_EQ(test::english(result->warnings), std::vector<std::string>());
    EXPECT_TRUE(result->config.readOnlyMode);
    EXPECT_EQ(result->config.jutemaxbuffer, 77U);
    EXPECT_EQ(result->config.containerCheckInterval.count(), 500);
    EXPECT_EQ(result->config.containersPerMinute, 6);
    EXPECT_EQ(result->config.containerNeverUsed.count(), 7);
}

TEST_F(ServerEnvironment, AMissingPrefixIsReported) {
    EXPECT_EQ(parsed({{"JVMFLAGS", "-DsnapCount=5"}})->warnings.at(0),
              "JVMFLAGS: unknown key snapCount (did you mean zookeeper.snapCount?). The setting is ignored");
    EXPECT_NE(
        refusal({{"JVMFLAGS", "-DsecureClientPort=2281"}}).find("did you mean zookeeper.secureClientPort?"),
        std::string::npos);
}

TEST_F(ServerEnvironment, OptionsOfClientsAndOfJavaDoNotConcernTheServer) {
    const std::string options = "-Dzookeeper.client.secure=true -Djavax.net.ssl.trustStore=/t "
                                "-Dcom.sun.management.jmxremote.ssl=true -Dsecurerandom.source=file:/r";
    const auto result =
        parsed({{"JVMFLAGS", options}, {"CLIENT_JVMFLAGS", options}, {"KAFKA_OPTS", options}});
    ASSERT_TRUE(result) << result.error().message();
    EXPECT_EQ(test::english(result->warnings), std::vector<std::string>());
    EXPECT_FALSE(parsed({{"SERVER_JVMFLAGS", "-Dzookeeper.client.secure=true"}}));
}

TEST_F(ServerEnvironment, RequestsInTheVariablesOfOtherLaunchersAreRefused) {
    for (const auto& [name, value] : Variables{{"KAFKA_OPTS", "-Dzookeeper.requireClientAuthScheme=sasl"},
                                               {"JAVA_OPTS", "-Dzookeeper.secureClientPort=2281"},
                                               {"ZOO_CFG_EXTRA", "maxCnxns=5 secureClientPort=2281"},
                                               {"ZOO_TLS_CLIENT_ENABLE", "true"},
                                               {"ZOO_ENABLE_AUTH", "yes"},
                                               {"ZOOKEEPER_SECURE_CLIENT_PORT", "2281"}})
        EXPECT_TRUE(refusal({{name, value}}).starts_with(name + " sets ")) << name;
    EXPECT_TRUE(parsed({{"ZOO_ENABLE_AUTH", "no"}})->warnings.empty());
    EXPECT_TRUE(parsed({{"ZOO_TLS_CLIENT_ENABLE", "true"}},
                       "secureClientPort=2281\nssl.keyStore.location=/k\nssl.clientAuth=none\n"));
}

TEST_F(ServerEnvironment, SettingsInScriptsAreReportedButNotApplied) {
    std::ofstream(folder / "java.env")
        << "# JVMFLAGS=-Dzookeeper.secureClientPort=1\n"
           "export CLIENT_JVMFLAGS=\"-Dzookeeper.secureClientPort=1\"\n"
           "export SERVER_JVMFLAGS=\"-Xmx1g \\\n  -Dzookeeper.forceSync=no\"\n";
    const auto result = parsed({});
    ASSERT_TRUE(result) << result.error().message();
    EXPECT_TRUE(result->config.forceSync);
    ASSERT_EQ(result->warnings.size(), 1U);
    EXPECT_NE(result->warnings[0].english().find("java.env sets forceSync"), std::string::npos);
    EXPECT_TRUE(parsed({{"SERVER_JVMFLAGS", "-Dzookeeper.forceSync=no"}})->warnings.empty());
    std::ofstream(folder / "zookeeper-env.sh") << "JVMFLAGS=-Dzookeeper.secureClientPort=2281\n";
    EXPECT_NE(refusal({}).find("zookeeper-env.sh sets secureClientPort"), std::string::npos);
}

TEST_F(ServerEnvironment, TheJaasFileOfAScriptAppliesUnlessItNeedsAShell) {
    std::ofstream(folder / "java.env") << "export JVMFLAGS=\"-Djava.security.auth.login.config=/jaas\"\n";
    EXPECT_TRUE(refusal({}).ends_with("java.env: the JAAS file /jaas does not exist")) << refusal({});
    std::ofstream(folder / "java.env") << "JVMFLAGS=-Djava.security.auth.login.config=$ZOOCFGDIR/jaas\n";
    EXPECT_NE(refusal({}).find("java.env sets java.security.auth.login.config"), std::string::npos);
}

TEST(JvmOptions, QuotationMarksGroupOnlyAWholeWordOrValue) {
    std::vector<std::string> found;
    for (const Property& each :
         definitionsIn("-Da=it's -Db=\"x y\"\n'-Dc=1 2' -Dd='open -De=2 -Df", "JVMFLAGS"))
        found.push_back(each.key + ":" + each.value);
    EXPECT_EQ(found, (std::vector<std::string>{"a:it's", "b:x y", "c:1 2", "d:'open", "e:2", "f:"}));
}

} // namespace
} // namespace zk::config
