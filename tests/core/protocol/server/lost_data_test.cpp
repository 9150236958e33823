// What servers do after their files have been deleted.
#include "driver.h"

#include "storage/txn_log.h"

#include <string>
#include <vector>

namespace zk::server::testing {
namespace {

// Deletes all but the newest `keep` logs and snapshots of a stopped server.
void keepNewestFiles(World& world, Sid sid, std::size_t keep) {
    storage::Disk& disk = *world.server(sid).disk;
    const std::string directory = world.server(sid).config.dataDir + "/version-2";
    for (const char* kind : {"log", "snapshot"}) {
        const std::vector<storage::NamedFile> files = storage::filesNamed(disk, directory, kind).value();
        for (std::size_t index = 0; index + keep < files.size(); ++index)
            disk.remove(files[index].path).value();
    }
    disk.syncDirectory(directory).value();
}

void createOnServer1(World& world, const std::string& path) {
    ASSERT_TRUE(world.awaitServing(1));
    TestClient client{world, 1};
    ASSERT_TRUE(client.connect());
    ASSERT_EQ(client.create(path).err, ErrorCode::Ok);
}

TEST(LostData, AJobThatKeepsTheNewestFilesOfEachKindKeepsTheData) {
    for (const int servers : {0, 3}) {
        World world{servers};
        for (int run = 0; run < 6; ++run) {
            createOnServer1(world, "/n" + std::to_string(run));
            world.crash(1);
            keepNewestFiles(world, 1, 2);
            world.start(1);
            EXPECT_NE(world.node(1).tree().find("/n0"), nullptr);
        }
    }
}

TEST(LostData, ARunThatReplaysNothingDoesNotDependOnTheFilesOfEarlierRuns) {
    World world;
    createOnServer1(world, "/old");
    for (int restart = 0; restart < 2; ++restart) {
        world.crash(1);
        world.start(1);
        world.settle();
    }

    const std::size_t before = world.trace().count<trace::SnapshotTaken>();
    createOnServer1(world, "/new");
    EXPECT_EQ(world.trace().count<trace::SnapshotTaken>(), before + 1);
}

TEST(LostData, AMajorityWithoutDataElectsNoLeaderUntilOneOfItIsRestored) {
    for (const auto way : {config::ServerConfig().electionWay, config::ElectionWay::Polled}) {
        World world{3, [way](config::ServerConfig& config) {
                        config.electionWay = way;
                        config.readOnlyMode = true;
                    }};
        createOnServer1(world, "/a");
        for (const Sid sid : {1, 2, 3})
            world.crash(sid);
        auto backup = world.server(2).disk->survivors();
        keepNewestFiles(world, 2, 0);
        keepNewestFiles(world, 3, 0);

        for (const Sid sid : {1, 2, 3})
            world.start(sid);
        EXPECT_EQ(world.awaitLeader(), 0);
        EXPECT_EQ(world.node(3).condition().notServing, admin::NotServing::LostData);
        EXPECT_FALSE(TestClient(world, 3).connect(10000, 0, std::string(16, '\0'), {}, true));

        world.crash(2);
        world.server(2).disk = std::move(backup);
        world.start(2);
        ASSERT_TRUE(world.awaitServing(3));
        EXPECT_NE(world.node(3).tree().find("/a"), nullptr);

        // Server 3 now completes a quorum, even after a restart.
        world.crash(1);
        world.crash(3);
        world.start(3);
        EXPECT_TRUE(world.awaitServing(3));
    }
}

} // namespace
} // namespace zk::server::testing
