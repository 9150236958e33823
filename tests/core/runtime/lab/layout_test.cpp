// Tests a lab's configuration files, using an in-memory disk and a fake set of ports in use.
#include "lab/layout.h"

#include "lab/members.h"
#include "storage/memory_disk.h"

#include <gtest/gtest.h>

namespace zk::lab {
namespace {

class LayoutTest : public testing::Test {
  protected:
    Result<std::vector<Server>> open(int servers) {
        ensemble::LabOptions options;
        options.servers = servers;
        return openLayout(disk, "/lab", options, isFree);
    }
    static std::vector<std::uint16_t> ports(const std::vector<Server>& servers) {
        std::vector<std::uint16_t> all;
        for (const Server& server : servers)
            all.push_back(server.config.client.port);
        for (const auto& [sid, server] : servers.front().config.servers)
            all.insert(all.end(), {server.quorum.port, server.election.port});
        return all;
    }

    storage::MemoryDisk disk;
    std::set<std::uint16_t> taken;
    const PortIsFree isFree = [this](const std::string& host, std::uint16_t port) {
        return host == "127.0.0.1" && !taken.contains(port);
    };
};

TEST_F(LayoutTest, ANewLabHasTheUsualPortsAndReadsThemAgain) {
    const auto made = open(3);
    ASSERT_TRUE(made.has_value()) << made.error().message();
    EXPECT_EQ(ports(*made),
              (std::vector<std::uint16_t>{2181, 2182, 2183, 2888, 3888, 2889, 3889, 2890, 3890}));
    const auto read = readLayout(disk, "/lab");
    ASSERT_TRUE(read.has_value()) << read.error().message();
    EXPECT_EQ(ports(*read), ports(*made));
}

TEST_F(LayoutTest, PortsBetweenServersMakeWayAndThoseOfClientsStay) {
    taken = {2182, 2889};
    const auto made = open(3);
    ASSERT_TRUE(made.has_value()) << made.error().message();
    const std::vector<std::uint16_t> all = ports(*made);
    EXPECT_EQ(all[1], 2182) << "clients know it: its server says who has it";
    EXPECT_GE(all[5], 10000);
    EXPECT_EQ(all[6], 3889);
}

TEST_F(LayoutTest, AnotherServerTakesTheNextPortsThatAreFree) {
    const auto before = open(3);
    ASSERT_TRUE(before.has_value()) << before.error().message();
    taken = {2891};
    const auto after = withNewServer("/lab", *before, false, isFree);
    ASSERT_TRUE(after.has_value()) << after.error().message();
    EXPECT_EQ(after->back().config.client.port, 2184);
    const config::Server& added = after->front().config.servers.at(4);
    EXPECT_GE(added.quorum.port, 10000);
    EXPECT_EQ(added.election.port, 3891);
}

TEST_F(LayoutTest, ARowOfFreePortsSkipsWhatIsTakenOrPromised) {
    taken = {2183};
    EXPECT_EQ(findFreePortRange(isFree, 2181, 2, {}), 2181);
    EXPECT_EQ(findFreePortRange(isFree, 2181, 3, {}), 2281);
    EXPECT_EQ(findFreePortRange(isFree, 2181, 3, {2282}), 2381);
    EXPECT_EQ(findFreePortRange(isFree, 65535, 2, {}), 0);
}

class CopiedLab : public LayoutTest {
  protected:
    // Creates /lab with additional settings, and copies its files unchanged to `to`.
    void copy(const std::string& to, const std::string& settings) {
        const auto servers = open(3);
        ASSERT_TRUE(servers.has_value());
        for (const Server& server : *servers) {
            ASSERT_TRUE(
                storage::replaceFile(disk, server.configFile, config::write(server.config) + settings));
            const std::string target = to + "/server" + std::to_string(server.sid());
            ASSERT_TRUE(disk.makeDirectories(target + "/data"));
            for (const char* file : {"/zoo.cfg", "/data/myid"})
                ASSERT_TRUE(storage::replaceFile(disk, target + file,
                                                 *storage::readFile(disk, server.directory + file)));
        }
    }
};

TEST_F(CopiedLab, UsesOnlyItsOwnFiles) {
    for (const std::string to : {"/copy", "/lab2", "/lab/backup"}) {
        copy(to, "dataLogDir=/lab/logs\naudit.enable=true\naudit.file=/lab/audit.log\n");
        ASSERT_TRUE(storage::replaceFile(disk, "/lab/server1/data/myid", "must not be read"));
        for (int start = 0; start < 2; ++start) {
            const auto servers = openLayout(disk, to, {}, isFree);
            ASSERT_TRUE(servers.has_value()) << servers.error().message();
            EXPECT_EQ(servers->front().config.dataDir, to + "/server1/data");
            EXPECT_EQ(servers->front().config.dataLogDir, to + "/logs");
            EXPECT_EQ(servers->front().config.audit.file, to + "/audit.log");
        }
        ASSERT_TRUE(storage::replaceFile(disk, "/lab/server1/data/myid", "1\n"));
    }
}

TEST_F(CopiedLab, IsRefusedIfItWouldShareAnExternalLogDirectory) {
    copy("/copy", "dataLogDir=/fast\n");
    const auto servers = readLayout(disk, "/copy");
    ASSERT_FALSE(servers.has_value());
    EXPECT_NE(servers.error().message().find("both would write to /fast"), std::string::npos);
    EXPECT_TRUE(readLayout(disk, "/lab").has_value());
}

TEST_F(LayoutTest, ADataDirectoryThatBelongsToNoLabIsKept) {
    Server server = open(1)->front();
    server.config.dataDir = "/fast/server1/data";
    ASSERT_TRUE(saveServer(disk, server));
    EXPECT_EQ(open(1)->front().config.dataDir, "/fast/server1/data");
}

} // namespace
} // namespace zk::lab
