// The files and directories that a zoo.cfg refers to.
#include "config/config.h"
#include "tests/sentences.h"

#include <gtest/gtest.h>

namespace zk::config {
namespace {

using Files = std::map<std::string, std::string>;

Result<Parsed> read(const std::string& text, const Files& files) {
    return parse(
        text, "zoo.cfg",
        [&](const std::string& path) -> std::optional<std::string> {
            const auto found = files.find(path);
            return found == files.end() ? std::nullopt : std::optional(found->second);
        },
        {}, [&](const std::string& path) { return files.contains(path); });
}

std::string refusal(const std::string& text, const Files& files) {
    const auto result = read(text, files);
    EXPECT_FALSE(result) << text;
    return result ? "" : result.error().message();
}

const std::string kStatic = "dataDir=/data\ninitLimit=10\nsyncLimit=5\nreconfigEnabled=false\n"
                            "dynamicConfigFile=/conf/zoo.cfg.dynamic.10000000a\n";
const std::string kName = "/conf/zoo.cfg.dynamic.10000000a";
const std::string kServers = "server.1=a:2888:3888:participant;2181\nserver.2=b:2888:3888:participant;2181\n"
                             "server.3=c:2888:3888:observer;0.0.0.0:2181\nserver.4=d:2888:3888;2181";

TEST(DynamicFile, ItsServersAreTheEnsemble) {
    const auto result =
        read(kStatic, {{kName, kServers + "\ngroup.1=1:2:4\nweight.4=2\n"}, {"/data/myid", "3"}});
    ASSERT_TRUE(result) << result.error().message();
    EXPECT_TRUE(result->warnings.empty()) << result->warnings[0];
    const ServerConfig& config = result->config;
    EXPECT_EQ(config.quorum().voters(), (std::set<Sid>{1, 2, 4}));
    EXPECT_EQ(config.quorum().weight(4), 2);
    EXPECT_EQ(config.role(), Role::Observer);
    EXPECT_EQ(config.client, (Endpoint{"0.0.0.0", 2181}));
    EXPECT_EQ(config.version, 0x10000000aU);
    EXPECT_TRUE(quorumText(config).ends_with("version=10000000a"));
    const auto written = read(write(config), {{"/data/myid", "3"}});
    ASSERT_TRUE(written) << written.error().message();
    EXPECT_EQ(quorumText(written->config), quorumText(config));
}

TEST(DynamicFile, WithoutAVersionInItsNameItIsTheFirst) {
    for (const std::string name : {"zoo.cfg.dynamic", "/etc/conf.d/servers"}) {
        const auto result = read("dataDir=/data\ninitLimit=10\nsyncLimit=5\ndynamicConfigFile=" + name + "\n",
                                 {{name, kServers}, {"/data/myid", "1"}});
        ASSERT_TRUE(result) << result.error().message();
        EXPECT_EQ(result->config.version, 0U);
    }
}

TEST(DynamicFile, ServersStandInOneOfTheTwoFiles) {
    for (const std::string line : {"server.1=a:1:2", "group.1=1", "weight.1=2"})
        EXPECT_NE(refusal(kStatic + line + "\n", {{kName, kServers}}).find("zoo.cfg:6: " + line.substr(0, 6)),
                  std::string::npos);
    EXPECT_NE(refusal(kStatic, {{kName, kServers + "\nclientPort=2181\n"}})
                  .find(kName + ":5: clientPort=2181: a dynamic configuration file can contain only"),
              std::string::npos);
    EXPECT_NE(refusal(kStatic, {{kName, "version=5\n" + kServers}}).find("the suffix of the file name"),
              std::string::npos);
}

TEST(DynamicFile, WhatIsWrongInItIsNamedWithItsPlace) {
    EXPECT_EQ(
        refusal(kStatic, {}),
        "zoo.cfg:5: the file " + kName +
            " does not exist; correct dynamicConfigFile, or remove it and list the servers in this file");
    EXPECT_NE(refusal("dataDir=/data\ndynamicConfigFile=d\n", {})
                  .find("starts from the server's working directory"),
              std::string::npos);
    EXPECT_EQ(refusal(kStatic, {{kName, "server.1=a:1\n"}}).find(kName + ":1: server.1=a:1: "), 0U);
}

TEST(DynamicFile, TheClientPortMayStandInBoth) {
    const Files files{
        {kName, "server.1=a:2888:3888;10.0.0.1:2181\nserver.2=b:2888:3888\nserver.3=c:2888:3888"},
        {"/data/myid", "1"}};
    const auto result = read(kStatic + "clientPort=2181\n", files);
    ASSERT_TRUE(result) << result.error().message();
    EXPECT_EQ(result->config.client, (Endpoint{"10.0.0.1", 2181}));
    EXPECT_NE(refusal(kStatic + "clientPort=2182\n", files).find("the server.1 line"), std::string::npos);
}

// Apache reads the file in Latin-1.
TEST(Directories, DataThatApacheLeftUnderAnotherNameIsUsed) {
    const std::string text = "clientPort=2181\ndataDir=/srv/données\n";
    const auto fresh = read(text, {});
    ASSERT_TRUE(fresh);
    EXPECT_EQ(fresh->config.dataDir, "/srv/données");
    EXPECT_TRUE(fresh->warnings.empty());
    const auto apaches = read(text, {{"/srv/donnÃ©es/version-2", ""}, {"/srv/données", ""}});
    ASSERT_TRUE(apaches);
    EXPECT_EQ(apaches->config.dataDir, "/srv/donnÃ©es");
    EXPECT_EQ(test::english(apaches->warnings),
              std::vector<std::string>{"zoo.cfg:2: Apache ZooKeeper reads this path as /srv/donnÃ©es. That "
                                       "directory contains data, so this server uses it"});
    const auto both = read(text, {{"/srv/donnÃ©es/version-2", ""}, {"/srv/données/version-2", ""}});
    ASSERT_TRUE(both);
    EXPECT_EQ(both->config.dataDir, "/srv/données");
    EXPECT_EQ(both->warnings.size(), 1U);
}

TEST(Directories, ExistingFilesWhoseNamesAreNotUtf8AreStillUsed) {
    const auto result = read("clientPort=2181\ndataDir=/donn\351es\nssl.keyStore.location=/cl\351.pem\n",
                             {{"/donn\351es/version-2", ""}, {"/cl\351.pem", ""}});
    ASSERT_TRUE(result) << result.error().message();
    EXPECT_EQ(result->config.dataDir, "/donn\351es");
    EXPECT_EQ(result->config.tls.keyStore.location, "/cl\351.pem");
}

TEST(Directories, DataThatApacheLeftWithoutTheBackslashesIsUsed) {
    const std::string text = "clientPort=2181\ndataDir=D:\\zk\\data\n";
    EXPECT_EQ(read(text, {})->config.dataDir, "D:\\zk\\data");
    const auto apaches = read(text, {{"D:zkdata/version-2", ""}});
    EXPECT_EQ(apaches->config.dataDir, "D:zkdata");
    EXPECT_EQ(apaches->warnings.size(), 1U);
}

} // namespace
} // namespace zk::config
