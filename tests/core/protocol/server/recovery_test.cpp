// Recovery: what was acknowledged is there after a crash at any operation of the disk; snapshots; a failing
// disk.
#include "driver.h"
#include "tests/core/protocol/storage/fixture.h"

#include <algorithm>

namespace zk::server::testing {

namespace {

// Writes until the disk gives up; the names of the znodes that were acknowledged.
std::vector<std::string> writeUntilCrash(World& world) {
    std::vector<std::string> acknowledged;
    TestClient client{world, 1};
    if (!client.connect()) return acknowledged;
    for (int index = 0; index < 60; ++index) {
        const std::string path = "/n" + std::to_string(index);
        const auto xid = client.send(OpCode::Create, jute::CreateRequest{path, path, jute::openAcl(), 0});
        world.settle();
        if (const auto frame = client.take(xid); frame && frame->err == ErrorCode::Ok)
            acknowledged.push_back(path);
        if (world.node().state() == trace::ServerState::Crashed) break;
    }
    return acknowledged;
}

void fewTransactionsASnapshot(config::ServerConfig& config) {
    config.snapCount = 16;
}

} // namespace

TEST(Recovery, NothingAcknowledgedIsLostWhereverTheDiskStops) {
    std::uint64_t operations = 0;
    {
        World world{0, fewTransactionsASnapshot};
        EXPECT_EQ(writeUntilCrash(world).size(), 60U);
        EXPECT_GT(world.trace().count<trace::SnapshotTaken>(), 2U);
        operations = world.server().disk->operations();
    }
    EXPECT_GT(operations, 100U);
    std::uint64_t stopped = 0;
    for (std::uint64_t at = 1; at <= operations; ++at) {
        for (const storage::Fault fault :
             {storage::Fault::Fail, storage::Fault::Tear, storage::Fault::Crash}) {
            World world{0, fewTransactionsASnapshot};
            const std::uint64_t before = world.server().disk->operations();
            if (at <= before) continue; // while it boots: the store's own tests
            world.server().disk->failAt(at, fault);
            const std::vector<std::string> acknowledged = writeUntilCrash(world);
            if (world.node().state() == trace::ServerState::Crashed) ++stopped;
            world.server().node.reset();
            world.server().store.reset();
            world.server().disk = world.server().disk->survivors(at);
            world.start(1);
            if (::testing::Test::HasFatalFailure()) return;
            for (const std::string& path : acknowledged) {
                const tree::Znode* const znode = world.node().tree().find(path);
                ASSERT_NE(znode, nullptr) << path << " is lost, operation " << at;
                EXPECT_EQ(znode->data(), path);
            }
        }
    }
    EXPECT_GT(stopped, 100U);
}

TEST(Recovery, AFailingDiskStopsTheServerAndIsNamed) {
    World world;
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect());
    world.server().disk->failAt(world.server().disk->operations() + 1, storage::Fault::Fail);
    const auto xid = client.send(OpCode::Create, jute::CreateRequest{"/a", "", jute::openAcl(), 0});
    world.settle();
    EXPECT_EQ(world.node().state(), trace::ServerState::Crashed);
    EXPECT_FALSE(world.node().serving());
    world.settle();
    EXPECT_FALSE(client.take(xid));
    EXPECT_FALSE(client.open);
    EXPECT_TRUE(world.trace().says<trace::Log>("because of a disk error"));
    TestClient late{world, 1};
    EXPECT_FALSE(late.open);
}

TEST(Recovery, ASnapshotWhileWritingHoldsTheTreeOfItsMoment) {
    World world{0, [](config::ServerConfig& config) { config.snapCount = 200; }};
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect());
    const std::string data(20'000, 'x'); // some pieces long
    for (int index = 0; index < 250; ++index)
        client.create("/n" + std::to_string(index), data);
    EXPECT_EQ(world.trace().count<trace::SnapshotTaken>(), 1U);
    const auto disk = world.server().disk->survivors();
    const auto store = storage::Store::open(*disk, {"/data1", "", 65536, true, true});
    ASSERT_TRUE(store);
    const auto snapshot = storage::readNewest(**store);
    ASSERT_TRUE(snapshot);
    ASSERT_TRUE(*snapshot);
    EXPECT_GT((*snapshot)->zxid, Zxid(99));
    const auto recovered = recover(**store, world.server().config);
    ASSERT_TRUE(recovered);
    EXPECT_TRUE(recovered->warnings.empty());
    EXPECT_EQ(recovered->tree->digest(), world.node().tree().digest());
    EXPECT_EQ(recovered->lastLogged, world.node().lastZxid());
}

TEST(Recovery, AServerThatIsOftenRestartedTakesSnapshotsToo) {
    World world{0, [](config::ServerConfig& config) { config.snapCount = 40; }};
    for (int run = 0; run < 6; ++run) {
        TestClient client{world, 1};
        EXPECT_TRUE(client.connect());
        for (int index = 0; index < 10; ++index)
            client.create("/n", "", 2);
        world.crash(1);
        world.start(1);
    }
    EXPECT_GT(world.trace().count<trace::SnapshotTaken>(), 0U);
    EXPECT_NE(world.node().tree().find("/n0000000059"), nullptr);
}

TEST(Recovery, AnEmptyDirectoryGetsASnapshotFirst) {
    World world;
    const auto names = world.server().disk->list("/data1/version-2");
    ASSERT_TRUE(names);
    EXPECT_NE(std::find(names->begin(), names->end(), "snapshot.0"), names->end());
}

TEST(Recovery, ALogWithoutASnapshotIsRefused) {
    World world;
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect());
    world.crash(1);
    ASSERT_TRUE(world.server().disk->remove("/data1/version-2/snapshot.0"));
    const auto booted = world.boot(1);
    ASSERT_FALSE(booted);
    EXPECT_EQ(booted.error().code, storage::Errc::Missing);
}

// As ZooKeeper 3.4 left it: a log from the first transaction on, and no snapshot.
TEST(Recovery, ALogWithoutASnapshotIsPlayedWhereThatIsTrusted) {
    World world;
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect());
    client.create("/a", "from 3.4");
    world.crash(1);
    ASSERT_TRUE(world.server().disk->remove("/data1/version-2/snapshot.0"));
    world.server().config.trustEmptySnapshot = true;
    world.start(1);
    const tree::Znode* const znode = world.node().tree().find("/a");
    ASSERT_NE(znode, nullptr);
    EXPECT_EQ(znode->data(), "from 3.4");
    world.crash(1);
    world.server().config.trustEmptySnapshot = false; // once is enough
    world.start(1);
    EXPECT_NE(world.node().tree().find("/a"), nullptr);
}

TEST(Recovery, AMemberWhoseDiskIsNewIsFilledAndDoesNotVoteBefore) {
    World world{3};
    ASSERT_NE(world.awaitLeader(), 0);
    ASSERT_TRUE(world.awaitServing(1));
    {
        TestClient client{world, 1};
        EXPECT_TRUE(client.connect());
        client.create("/a");
    }
    for (const Sid sid : {2, 3})
        world.crash(sid);
    world.server(3).config.dbAutocreate = false;
    world.server(3).disk = std::make_unique<storage::MemoryDisk>();
    world.start(3);
    EXPECT_EQ(world.awaitLeader(), 0) << "with the vote of a server that has lost everything";
    world.start(2);
    EXPECT_NE(world.awaitLeader(), 0);
    EXPECT_TRUE(world.awaitServing(3));
    EXPECT_NE(world.node(3).tree().find("/a"), nullptr);
    world.crash(3);
    world.start(3); // what it was given has stayed
    EXPECT_NE(world.node(3).tree().find("/a"), nullptr);
}

TEST(Recovery, ANewEnsembleBeginsWithTheFileInitialize) {
    for (const int servers : {1, 3}) {
        World world{servers, [](config::ServerConfig& config) { config.dbAutocreate = false; }};
        EXPECT_EQ(world.awaitLeader(), 0);
        for (Sid sid = 1; sid <= servers; ++sid) {
            world.crash(sid);
            storage::MemoryDisk& disk = *world.server(sid).disk;
            ASSERT_TRUE(disk.create("/data" + std::to_string(sid) + "/initialize"));
            world.start(sid);
            EXPECT_FALSE(*disk.exists("/data" + std::to_string(sid) + "/initialize"));
        }
        EXPECT_NE(world.awaitLeader(), 0);
    }
}

TEST(Recovery, EpochsThatContradictTheLogAreRefused) {
    World world{3};
    ASSERT_NE(world.awaitLeader(), 0);
    TestClient client{world, 1};
    ASSERT_TRUE(world.awaitServing(1));
    EXPECT_TRUE(client.connect());
    world.crash(1);
    {
        auto store = storage::Store::open(*world.server(1).disk, {"/data1", "", 65536, true, true});
        ASSERT_TRUE((*store)->setCurrentEpoch(0));
        ASSERT_TRUE((*store)->setAcceptedEpoch(0));
    }
    const auto older = world.boot(1);
    ASSERT_FALSE(older);
    EXPECT_EQ(older.error().code, storage::Errc::Corrupt);
    {
        auto store = storage::Store::open(*world.server(1).disk, {"/data1", "", 65536, true, true});
        ASSERT_TRUE((*store)->setCurrentEpoch(5));
        ASSERT_TRUE((*store)->setAcceptedEpoch(4));
    }
    const auto contradicting = world.boot(1);
    ASSERT_FALSE(contradicting);
    EXPECT_NE(contradicting.error().message().find("accepted epoch (4)"), std::string::npos);
}

TEST(Recovery, ACrashBetweenAnEpochsHistoryAndItsNumberDoesNotBarTheNextStart) {
    for (const bool asSnapshot : {false, true}) {
        World world;
        TestClient client{world, 1};
        EXPECT_TRUE(client.connect());
        world.crash(1);
        auto& one = world.server();
        one.config.servers[1] = {
            1, {"127.0.0.1", 2889}, {"127.0.0.1", 3889}, config::Role::Participant, std::nullopt};
        one.config.self = 1;
        {
            auto opened = storage::Store::open(*one.disk, {"/data1", "", 65536, true, true});
            storage::Store& store = **opened;
            ASSERT_TRUE(store.setAcceptedEpoch(3));
            ASSERT_TRUE(store.setCurrentEpoch(2));
            const Zxid zxid(
                3, asSnapshot ? 0 : 1); // an Apache leader's snapshot may stand at the epoch's very start
            if (asSnapshot) {
                ASSERT_TRUE(store.beginSnapshot(zxid));
                tree::DataTree tree;
                tree::View view(tree);
                std::string body;
                view.next(body, 1 << 20);
                ASSERT_TRUE(store.snapshotPiece(body));
                ASSERT_TRUE(store.finishSnapshot(std::nullopt));
            } else {
                const jute::Txn txn{{7, 0, zxid, 1, -10}, jute::CreateSessionTxn{4000}, std::nullopt};
                ASSERT_TRUE(store.append(zxid, jute::encode(txn)));
                ASSERT_TRUE(store.sync());
            }
        }
        for (int start = 0; start < 2; ++start) { // and it is mended for good
            auto opened = storage::Store::open(*one.disk, {"/data1", "", 65536, true, true});
            const auto recovered = recover(**opened, one.config);
            ASSERT_TRUE(recovered) << recovered.error().message();
            EXPECT_EQ(recovered->currentEpoch, 3);
            EXPECT_EQ(recovered->lastLogged.epoch(), 3);
        }
    }
}

TEST(Recovery, ALeadersTreeEndsTheSnapshotThatIsBeingWritten) {
    World world{3, [](config::ServerConfig& config) {
                    fewTransactionsASnapshot(config);
                    config.offersTruncation = false; // The old leader receives SNAP instead of TRUNC.
                }};
    const Sid old = world.awaitLeader();
    ASSERT_NE(old, 0);
    for (Sid sid = 1; sid <= 3; ++sid)
        ASSERT_TRUE(world.awaitServing(sid));
    TestClient client{world, old};
    ASSERT_TRUE(client.connect(40000));
    world.server(old).diskHeld = true; // the other two commit; its snapshot waits in the queue
    const std::string data(900'000, 'x');
    for (int index = 0; index < 14; ++index)
        client.send(OpCode::Create, jute::CreateRequest{"/n", data, jute::openAcl(), 2});
    world.settle();
    world.network().partition({old});
    client.send(OpCode::Create, jute::CreateRequest{"/lost", "", jute::openAcl(), 0});
    world.pass(std::chrono::seconds(60));
    world.network().heal();
    world.pass(std::chrono::seconds(1));
    for (int batch = 0; batch < 100 && !world.node(old).serving();
         ++batch) { // one at a time: each meets what came meanwhile
        world.workDisk(old);
        world.settle();
    }
    EXPECT_TRUE(world.node(old).serving());
    for (const trace::Event& event : world.trace(old).events)
        if (const auto* const taken = event.as<trace::SnapshotTaken>()) {
            EXPECT_GT(taken->zxid.epoch(), 1) << "of a tree that is gone";
        }
    EXPECT_EQ(world.trace(old).count<trace::SnapshotTaken>(), 1U);
    EXPECT_EQ(world.node(old).tree().find("/lost"), nullptr);
}

TEST(Recovery, OldFilesArePurged) {
    World world{0, [](config::ServerConfig& config) {
                    config.snapCount = 10;
                    config.purgeInterval = std::chrono::hours(1);
                }};
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect(40000));
    for (int index = 0; index < 100; ++index)
        client.create("/n", "", 2);
    const auto snapshots = [&] {
        std::size_t count = 0;
        for (const std::string& name : *world.server().disk->list("/data1/version-2"))
            if (name.starts_with("snapshot.")) ++count;
        return count;
    };
    EXPECT_GT(snapshots(), 5U);
    world.pass(std::chrono::hours(1));
    EXPECT_EQ(snapshots(), 3U);
}

} // namespace zk::server::testing
