// Tests the translation of a container's variables. tests/installers/entrypoint_test.py tests the files.
#include "viv/container/translation.h"

#include "base/join.h"

#include <gtest/gtest.h>

namespace zk::viv::container {
namespace {

struct Translated {
    TextMap settings;
    std::string jaas, errors, warnings;
};

Translated translated(TextMap environment) {
    environment.merge(imagePresets());
    Variables variables(environment, imagePresets());
    const Translation result = translate(variables, {{"/data", "/datalog"}, "/conf/zkServer.jaas"});
    variables.reportUnused();
    return {settingsIn(result.configText()), result.serverJaas, joinWith(variables.errors, "\n"),
            joinWith(variables.warnings, "\n")};
}

// Returns the two directories, or "error". `used` are the directories that contain data.
std::string chosen(TextMap environment, const std::set<std::string>& mounted,
                   const std::set<std::string>& used = {}) {
    environment.merge(imagePresets());
    Variables variables(environment, imagePresets());
    std::string mounts = "1 0 8:1 / / rw\n2 1 8:1 /bitnami /data rw\n";
    for (const std::string& path : mounted)
        mounts += "3 1 8:1 /volume " + path + " rw\n";
    const Directories result = chooseDirectories(variables, mounts, [&](const std::string& path) {
        return used.contains(path.substr(0, path.rfind('/')));
    });
    return variables.errors.empty() ? result.data + " " + result.dataLog : "error";
}

TEST(ContainerVariables, EachVariableSetsItsKey) {
    const TextMap keys{
        {"ZOO_TICK_TIME", "tickTime"},
        {"ZOO_INIT_LIMIT", "initLimit"},
        {"ZOO_SYNC_LIMIT", "syncLimit"},
        {"ZOO_PORT", "clientPort"},
        {"ZOO_PORT_NUMBER", "clientPort"},
        {"ZOO_MAX_CNXNS", "maxCnxns"},
        {"ZOO_MAX_CLIENT_CNXNS", "maxClientCnxns"},
        {"ZOO_MAX_SESSION_TIMEOUT", "maxSessionTimeout"},
        {"ZOO_PRE_ALLOC_SIZE", "preAllocSize"},
        {"ZOO_SNAPCOUNT", "snapCount"},
        {"ZOO_PEER_TYPE", "peerType"},
        {"ZOO_AUTOPURGE_INTERVAL", "autopurge.purgeInterval"},
        {"ZOO_AUTOPURGE_RETAIN_COUNT", "autopurge.snapRetainCount"},
        {"ZOO_ADMIN_SERVER_ADDRESS", "admin.serverAddress"},
        {"ZOO_ADMIN_SERVER_PORT_NUMBER", "admin.serverPort"},
        {"ZOO_PROMETHEUS_METRICS_PORT_NUMBER", "metricsProvider.httpPort"},
        {"ZOO_CFG_jute_maxbuffer", "jute.maxbuffer"},
        {"ZOO_CFG_connection_throttle_tokens", "connection_throttle_tokens"},
        {"ZOOKEEPER_CLIENT_PORT", "clientPort"},
        {"ZOOKEEPER_TICK_TIME", "tickTime"},
        {"ZOOKEEPER_JUTE_MAX_BUFFER", "jute.maxbuffer"},
        {"ZOOKEEPER_AUTOPURGE_SNAP_RETAIN_COUNT", "autopurge.snapRetainCount"},
        {"ZOOKEEPER_ADMIN_COMMAND_URL", "admin.commandURL"},
        {"ZOOKEEPER_AUTH_PROVIDER_SASL", "authProvider.sasl"},
        {"ZOOKEEPER_CLIENT_PORT_UNIFICATION", "client.portUnification"},
        {"ZOOKEEPER_SSL_QUORUM", "sslQuorum"},
        {"ZOOKEEPER_SSL_OCPS", "ssl.ocsp"},
        {"ZOOKEEPER_SSL_CIPHER_SUITES", "ssl.ciphersuites"},
        {"ZOOKEEPER_SSL_QUORUM_KEYSTORE_LOCATION", "ssl.quorum.keyStore.location"},
    };

    for (const auto& [variable, key] : keys) {
        Translated result = translated({{variable, "77"}});
        EXPECT_EQ(result.settings[key], "77") << variable;
        EXPECT_EQ(result.errors + result.warnings, "");
    }
}

TEST(ContainerVariables, SwitchesAcceptYesAndNo) {
    const TextMap keys{{"ZOO_STANDALONE_ENABLED", "standaloneEnabled"},
                       {"ZOO_RECONFIG_ENABLED", "reconfigEnabled"},
                       {"ZOO_ENABLE_ADMIN_SERVER", "admin.enableServer"},
                       {"ZOO_LISTEN_ALLIPS_ENABLED", "quorumListenOnAllIPs"},
                       {"ZOO_FIPS_MODE", "fips-mode"}};
    for (const auto& [variable, key] : keys) {
        EXPECT_EQ(translated({{variable, "Yes"}}).settings[key], "true") << variable;
        EXPECT_EQ(translated({{variable, "no"}}).settings[key], "false") << variable;
        EXPECT_EQ(translated({{variable, "perhaps"}}).errors, variable + " must be yes or no.");
    }
}

TEST(ContainerVariables, ConfluentsListsAreNumberedFromOne) {
    Translated result = translated(
        {{"ZOOKEEPER_SERVERS", "a:1:2; b:1:2;"}, {"ZOOKEEPER_GROUPS", "1:2"}, {"ZOOKEEPER_WEIGHTS", "3;4"}});
    EXPECT_EQ(result.settings["server.2"], "b:1:2");
    EXPECT_EQ(result.settings["group.1"], "1:2");
    EXPECT_EQ(result.settings["weight.2"], "4");
}

TEST(ContainerVariables, ConfluentsSecurePortDoesNotOpenAPlainOne) {
    EXPECT_FALSE(translated({{"ZOOKEEPER_SECURE_CLIENT_PORT", "2182"}}).settings.contains("clientPort"));
    EXPECT_EQ(translated({{"ZOO_TLS_CLIENT_ENABLE", "yes"}}).settings["clientPort"], "2181");
}

TEST(ContainerVariables, TheOtherImagesVariablesOverrideConfluents) {
    Translated result =
        translated({{"ZOO_PORT", "1"}, {"ZOOKEEPER_CLIENT_PORT", "2"}, {"ZOOKEEPER_DATA_DIR", "/other"}});
    EXPECT_EQ(result.settings["clientPort"], "1");
    EXPECT_EQ(result.settings["dataDir"], "/data");
    EXPECT_TRUE(result.warnings.starts_with("ZOOKEEPER_CLIENT_PORT is ignored"));
}

TEST(ContainerVariables, BitnamisMembersMayHaveIpv6Addresses) {
    Translated result = translated({{"ZOO_SERVERS", "[::1]:1:2,[::2]:1:2::7"}});
    EXPECT_EQ(result.settings["server.1"], "[::1]:1:2;2181");
    EXPECT_EQ(result.settings["server.7"], "[::2]:1:2;2181");
}

TEST(ContainerVariables, AcceptsWhatTheOfficialImageAccepts) {
    Translated result =
        translated({{"ZOO_SERVERS", "server.1=a:1:2 \\\nserver.2=b:1:2 server.1=0.0.0.0:1:2 clientPort=7\n"},
                    {"ZOO_CFG_EXTRA", "#comment snapCount=5 stray"},
                    {"ZOO_TICK_TIME", "500\n"},
                    {"ZOO_USER", "zookeeper"}});
    EXPECT_EQ(result.errors, "");
    EXPECT_TRUE(result.warnings.starts_with("entry 3 of ZOO_CFG_EXTRA"));
    EXPECT_EQ(result.settings["server.1"], "0.0.0.0:1:2");
    EXPECT_EQ(result.settings["clientPort"], "7");
    EXPECT_EQ(translated({{"ZOO_CFG_EXTRA", "standaloneEnabled=false"}}).settings["server.1"],
              "localhost:2888:3888;2181");
    EXPECT_NE(translated({{"ZOO_CFG_EXTRA", "sslQuorum true"}}).errors, "");
    EXPECT_NE(translated({{"ZOO_SERVERS", "server.1=a:1:2 b:1:2"}}).errors, "");
}

TEST(ContainerVariables, AnEnvironmentFileFromWindowsIsUnderstood) {
    const Translated result = translated({{"ZOO_ENABLE_AUTH", "\"yes\"\r"},
                                          {"ZOO_SERVER_USERS", "'ann'\r"},
                                          {"ZOO_SERVER_PASSWORDS", "hunter2\r"}});
    EXPECT_EQ(result.errors, "");
    EXPECT_NE(result.jaas.find("user_ann=\"hunter2\""), std::string::npos) << result.jaas;
}

TEST(ContainerVariables, ANameWithAByteOrderMarkIsRefused) {
    EXPECT_NE(translated({{"\uFEFFZOO_ENABLE_AUTH", "yes"}}).errors.find("byte order mark"),
              std::string::npos);
}

TEST(ContainerVariables, AQuotedPasswordIsKeptWithAWarning) {
    for (const std::string password : {"\"hunter2\"", "'hunter2'", "“hunter2”", "hunter2\u200B"}) {
        Translated result = translated({{"ZOO_ENABLE_AUTH", "yes"},
                                        {"ZOO_SERVER_USERS", "a,b,c"},
                                        {"ZOO_SERVER_PASSWORDS", "x," + password + ",z"},
                                        {"ZOOKEEPER_SSL_KEYSTORE_PASSWORD", password},
                                        {"ZOO_CFG_EXTRA", "ssl.trustStore.password=" + password}});
        EXPECT_EQ(result.settings["ssl.keyStore.password"], password);
        for (const char* name : {"ZOO_SERVER_PASSWORDS", "ZOOKEEPER_SSL_KEYSTORE_PASSWORD", "ZOO_CFG_EXTRA"})
            EXPECT_NE(result.warnings.find(name), std::string::npos) << name << password;
        EXPECT_EQ(result.warnings.find("hunter2"), std::string::npos);
    }
}

TEST(ContainerDirectories, FollowTheMountedVolumes) {
    const TextMap confluent{{"ZOOKEEPER_CLIENT_PORT", "2181"}};
    const std::string data = "/var/lib/zookeeper/data", log = "/var/lib/zookeeper/log";
    EXPECT_EQ(chosen(confluent, {}), "/data /datalog");
    EXPECT_EQ(chosen(confluent, {"/bitnami"}), "/bitnami/zookeeper/data ");
    EXPECT_EQ(chosen(confluent, {"/var/lib/zookeeper"}), data + " " + log);
    EXPECT_EQ(chosen(confluent, {data}), data + " " + data);
    EXPECT_EQ(chosen({}, {data}), "/data /datalog");
    EXPECT_EQ(chosen({}, {data, log}, {data, log}), data + " " + log);
}

TEST(ContainerDirectories, VariablesAndExistingDataTakePrecedence) {
    const TextMap confluent{{"ZOOKEEPER_CLIENT_PORT", "2181"}};
    EXPECT_EQ(chosen({{"ZOO_DATA_DIR", "/data"}}, {"/bitnami"}), "/data /datalog");
    EXPECT_EQ(chosen({{"ZOO_DATA_LOG_DIR", "/datalog"}}, {"/bitnami"}), "/bitnami/zookeeper/data /datalog");
    EXPECT_EQ(chosen({}, {"/bitnami"}, {"/data"}), "error");
    EXPECT_EQ(chosen(confluent, {"/var/lib/zookeeper"}, {"/data"}), "error");
    EXPECT_EQ(chosen(confluent, {"/var/lib/zookeeper/log"}, {"/data", "/datalog"}), "/data /datalog");
}

} // namespace
} // namespace zk::viv::container
