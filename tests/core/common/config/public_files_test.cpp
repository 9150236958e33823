// The files in tests/vectors/config are modelled on those that container images, operators and other projects
// ship. Each must mean the same to Vivarium as to Apache ZooKeeper.
#include "config/config.h"

#include <fstream>
#include <gtest/gtest.h>
#include <iterator>

namespace zk::config {
namespace {

std::optional<std::string> vector(const std::string& name) {
    std::ifstream file(std::string(VIV_TESTS_DIR) + "/vectors/config/" + name, std::ios::binary);
    if (!file) return std::nullopt;
    return std::string(std::istreambuf_iterator<char>(file), {});
}

Parsed read(const std::string& name, const std::string& myid = "1") {
    const auto result = parse(vector(name).value_or(""), name, [&](const std::string& path) {
        const std::string last = path.substr(path.rfind('/') + 1);
        return last == "myid" ? std::optional(myid) : vector(last);
    });
    EXPECT_TRUE(result) << result.error().message();
    if (!result) return {};
    // write() preserves every setting that was parsed.
    const auto again =
        parse(write(result->config), name, [&](const std::string&) { return std::optional(myid); });
    EXPECT_TRUE(again) << again.error().message();
    if (again) {
        EXPECT_EQ(write(again->config), write(result->config));
    }
    return *result;
}

bool contains(const Parsed& parsed, std::size_t index, const std::string& words) {
    return index < parsed.warnings.size() &&
           parsed.warnings[index].english().find(words) != std::string::npos;
}

TEST(PublicFiles, TheOfficialImageWithLinesAppended) {
    const Parsed parsed = read("docker.cfg", "2");
    const ServerConfig& config = parsed.config;
    EXPECT_EQ(config.dataLogDir, "/datalog");
    EXPECT_EQ(config.maxClientCnxns, 0);
    EXPECT_EQ(config.purgeInterval, std::chrono::hours(24));
    EXPECT_EQ(config.client, (Endpoint{"", 2181}));
    EXPECT_EQ(config.servers.at(3).quorum, (Endpoint{"zoo3", 2888}));
    EXPECT_TRUE(config.admin.enabled);
    EXPECT_EQ(parsed.warnings.size(), 2U);
    EXPECT_TRUE(contains(parsed, 0, "docker.cfg:15: maxClientCnxns is also set on line 8"));
}

TEST(PublicFiles, Bitnami) {
    const Parsed parsed = read("bitnami.cfg", "3");
    EXPECT_EQ(parsed.config.whitelist, (std::vector<std::string>{"srvr", "mntr", "ruok"}));
    EXPECT_EQ(parsed.config.self, 3);
    EXPECT_EQ(parsed.config.maxTimeout().count(), 40000);
    EXPECT_TRUE(parsed.warnings.empty());
}

TEST(PublicFiles, StrimziWithoutTls) {
    const Parsed parsed = read("strimzi.cfg");
    EXPECT_EQ(parsed.config.client, (Endpoint{"127.0.0.1", 12181}));
    EXPECT_EQ(parsed.config.quorum().voters(), (std::set<Sid>{1, 2, 3}));
    EXPECT_FALSE(parsed.config.admin.enabled);
    EXPECT_TRUE(parsed.warnings.empty());
    EXPECT_TRUE(parsed.config.reconfigEnabled);
}

TEST(PublicFiles, PravegasOperator) {
    const Parsed parsed = read("pravega.cfg");
    const ServerConfig& config = parsed.config;
    EXPECT_EQ(config.servers.size(), 1U);
    EXPECT_FALSE(config.standalone());
    EXPECT_EQ(config.version, 0x100000000U);
    EXPECT_EQ(config.client, (Endpoint{"0.0.0.0", 2181}));
    EXPECT_TRUE(config.skipAcl && config.prometheus.enabled);
    EXPECT_EQ(config.syncLimit, 2);
    EXPECT_TRUE(parsed.warnings.empty());
    EXPECT_TRUE(config.reconfigEnabled);
}

TEST(PublicFiles, KubeBlocks) {
    const Parsed parsed = read("kubeblocks.cfg", "3");
    EXPECT_EQ(parsed.config.quorum().voters(), (std::set<Sid>{0, 1, 2}));
    EXPECT_EQ(parsed.config.role(), Role::Observer);
    EXPECT_TRUE(parsed.config.quorumListenOnAllIPs);
    EXPECT_EQ(parsed.config.snapCount, 3000000U);
    EXPECT_TRUE(parsed.warnings.empty());
    EXPECT_TRUE(parsed.config.audit.enabled);
}

TEST(PublicFiles, ClickHousesOperator) {
    const Parsed parsed = read("clickhouse.cfg", "2");
    EXPECT_FALSE(parsed.config.skipAcl);
    EXPECT_EQ(parsed.config.maxNotificationInterval, std::chrono::seconds(10));
    EXPECT_EQ(parsed.config.quorum().weight(1), 10);
    EXPECT_EQ(parsed.config.maxTimeout().count(), 60'000'000);
    EXPECT_EQ(parsed.warnings.size(), 2U);
    EXPECT_TRUE(contains(parsed, 1, "skipACL=true is treated as no"));
}

TEST(PublicFiles, DolphinSchedulersTwoDataDirs) {
    const Parsed parsed = read("dolphinscheduler.cfg");
    EXPECT_EQ(parsed.config.dataDir, "/opt/soft/zookeeper/data");
    EXPECT_EQ(parsed.config.dataLogDir, "/opt/soft/zookeeper/logs");
    EXPECT_EQ(parsed.warnings.size(), 1U);
    EXPECT_TRUE(contains(parsed, 0, "dolphinscheduler.cfg:10: dataDir is also set on line 6"));
}

TEST(PublicFiles, Solr) {
    const Parsed parsed = read("solr.cfg");
    EXPECT_EQ(parsed.config.jutemaxbuffer, 10485759U);
    EXPECT_EQ(parsed.config.servers.size(), 3U);
    EXPECT_TRUE(parsed.warnings.empty());
}

TEST(PublicFiles, HBasesOneServerRunsAlone) {
    const Parsed parsed = read("hbase.cfg", "0");
    EXPECT_TRUE(parsed.config.standalone());
    EXPECT_EQ(parsed.config.client, (Endpoint{"", 2181}));
    EXPECT_EQ(parsed.config.maxClientCnxns, 300);
    EXPECT_EQ(parsed.warnings.size(), 1U);
    EXPECT_TRUE(contains(parsed, 0, "so it runs standalone"));
}

TEST(PublicFiles, KafkasSampleAndDebians) {
    const Parsed kafka = read("kafka.cfg"), debian = read("debian.cfg");
    EXPECT_TRUE(kafka.warnings.empty() && debian.warnings.empty());
    EXPECT_EQ(kafka.config.dataDir, "/tmp/zookeeper");
    EXPECT_EQ(kafka.config.maxClientCnxns, 0);
    EXPECT_EQ(kafka.config.tickTime.count(), 3000);
    EXPECT_EQ(debian.config.dataDir, "/var/lib/zookeeper");
    EXPECT_EQ(debian.config.tickTime.count(), 2000);
    EXPECT_TRUE(debian.config.standalone() && debian.config.leaderServes);
}

} // namespace
} // namespace zk::config
