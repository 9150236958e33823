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
    const auto after = withAnother("/lab", *before, false, isFree);
    ASSERT_TRUE(after.has_value()) << after.error().message();
    EXPECT_EQ(after->back().config.client.port, 2184);
    const config::Server& added = after->front().config.servers.at(4);
    EXPECT_GE(added.quorum.port, 10000);
    EXPECT_EQ(added.election.port, 3891);
}

TEST_F(LayoutTest, ARowOfFreePortsSkipsWhatIsTakenOrPromised) {
    taken = {2183};
    EXPECT_EQ(freeRow(isFree, 2181, 2, {}), 2181);
    EXPECT_EQ(freeRow(isFree, 2181, 3, {}), 2281);
    EXPECT_EQ(freeRow(isFree, 2181, 3, {2282}), 2381);
    EXPECT_EQ(freeRow(isFree, 65535, 2, {}), 0);
}

} // namespace
} // namespace zk::lab
