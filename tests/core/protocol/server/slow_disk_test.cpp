// Tests that a slow or hung disk breaks no guarantee, and that the remedies do no harm of their own. The
// servers use ticks of 2 s, initLimit=10 and syncLimit=5.
#include "small_limits.h"

namespace zk::server::testing {

namespace {

using std::chrono::seconds;

void sendCreate(TestClient& client, const std::string& path) {
    client.send(OpCode::Create, jute::CreateRequest{path, "", jute::openAcl(), 0});
}

void holdDisks(World& world) {
    for (const Sid sid : world.servers())
        if (world.isUp(sid)) world.server(sid).diskHeld = true;
}

void releaseDisks(World& world) {
    for (const Sid sid : world.servers())
        if (world.isUp(sid)) world.releaseDisk(sid);
}

void pingFor(World& world, TestClient& client, seconds time) {
    for (; time > seconds(0); --time) {
        client.send(OpCode::Ping, {}, jute::kXidPing);
        world.pass(seconds(1));
    }
}

bool acceptsWrites(World& world, Sid sid) {
    TestClient probe(world, sid);
    return probe.connect() && probe.create("/probe", "", 2).err == ErrorCode::Ok;
}

void expectReadAfterEarlierWrite(int servers, Sid from, Sid to,
                                 std::function<void(config::ServerConfig&)> adjust = {}) {
    SCOPED_TRACE("from server " + std::to_string(from) + " to server " + std::to_string(to));
    World world(servers, std::move(adjust));
    world.pass(seconds(2));
    TestClient before(world, from), after(world, to);
    ASSERT_TRUE(before.connect());
    holdDisks(world);
    sendCreate(before, "/first");
    sendCreate(before, "/second");
    world.settle();

    ASSERT_TRUE(after.connect(10'000, before.session, before.password)) << "the handshake must not wait";
    EXPECT_EQ(after.auth("digest", "user:password").err, ErrorCode::Ok);
    after.send(OpCode::Exists, jute::ReadRequest{"/second", false});
    world.settle();
    EXPECT_TRUE(after.frames.empty());

    releaseDisks(world);
    ASSERT_EQ(after.frames.size(), 1U);
    EXPECT_EQ(after.frames.front().err, ErrorCode::Ok);
}

TEST(SlowDisk, AResumedSessionSeesItsEarlierWrites) {
    expectReadAfterEarlierWrite(0, 1, 1);
    for (const Sid from : {1, 2, 3})
        for (const Sid to : {1, 2, 3})
            expectReadAfterEarlierWrite(3, from, to);
}

TEST(SlowDisk, ASessionThatMovesToAnObserverSeesItsEarlierWrites) {
    const auto observe = [](config::ServerConfig& config) {
        config.servers.at(1).role = config::Role::Observer;
    };
    for (const Sid from : {1, 2, 3, 4})
        expectReadAfterEarlierWrite(4, from, 1, observe);
}

TEST(SlowDisk, AWriteIsOutstandingAfterItsClientHasLeft) {
    for (const Sid sid : {1, 3}) { // These are a follower and the leader.
        World world(3);
        world.pass(seconds(2));
        std::optional<TestClient> leaving(std::in_place, world, sid);
        ASSERT_TRUE(leaving->connect());
        for (const Sid each : world.servers())
            world.server(each).diskHeld = true;

        leaving->send(OpCode::Create, jute::CreateRequest{"/pending", "", jute::openAcl(), 0});
        world.settle();
        leaving.reset();
        world.settle();
        EXPECT_EQ(world.node(sid).status({}).outstanding, 1);
        EXPECT_FALSE(TestClient(world, sid).connect());
        EXPECT_EQ(world.node(sid).status({}).outstanding, 2);

        for (const Sid each : world.servers())
            world.releaseDisk(each);
        EXPECT_EQ(world.node(sid).status({}).outstanding, 0);
    }
}

TEST(SlowDisk, AResumedSessionDoesNotWaitForOtherSessions) {
    World world;
    TestClient before(world, 1), after(world, 1), writer(world, 1);
    ASSERT_TRUE(before.connect() && writer.connect());
    holdDisks(world);
    sendCreate(writer, "/other");

    ASSERT_TRUE(after.connect(10'000, before.session, before.password));
    EXPECT_EQ(after.exists("/other").err, ErrorCode::NoNode);
}

TEST(SlowDisk, AWaitingWriteKeepsItsSessionOnlyWhileItWaits) {
    World world(0, useSmallLimits);
    TestClient client(world, 1);
    ASSERT_TRUE(client.connect(4000));
    client.create("/large");
    holdDisks(world);
    sendWrites(client);
    pingFor(world, client, seconds(30));

    releaseDisks(world);
    EXPECT_TRUE(world.node().tree().sessions().contains(client.session));
    world.pass(seconds(6));
    EXPECT_FALSE(world.node().tree().sessions().contains(client.session));
}

TEST(SlowDisk, ASmallWriteDoesNotWaitForAllBulkWrites) {
    World world(0, [](config::ServerConfig& config) { config.buffers.writes = 40 * kValueBytes; });
    TestClient bulk(world, 1), small(world, 1);
    ASSERT_TRUE(bulk.connect() && small.connect());
    bulk.create("/large");
    holdDisks(world);
    sendWrites(bulk);
    ASSERT_TRUE(bulk.link().paused);

    sendCreate(small, "/lock");
    EXPECT_FALSE(small.link().paused);
    sendCreate(small, "/another");
    EXPECT_TRUE(small.link().paused);
}

TEST(SlowDisk, AFollowerLogsItsBacklogWithFewSyncs) {
    World world(3);
    world.pass(seconds(2));
    TestClient client(world, 3);
    ASSERT_TRUE(client.connect());
    world.server(1).diskHeld = true;
    for (int index = 0; index < 32; ++index)
        ASSERT_EQ(client.create("/" + std::to_string(index), std::string(1'000'000, 'x')).err, ErrorCode::Ok);
    ASSERT_GT(world.node(1).buffered().diskBacklog, 32'000'000U);

    // The first sync holds only the first write.
    for (int sync = 0; sync < 3; ++sync) {
        world.workDisk(1);
        world.settle();
    }
    EXPECT_EQ(world.node(1).buffered().diskBacklog, 0U);
}

TEST(SlowDisk, AbandonedHandshakesDoNotLockOutAnAddress) {
    World world;
    holdDisks(world);
    TestClient client(world, 1);
    EXPECT_FALSE(client.connect(4000));

    world.pass(seconds(3));
    EXPECT_TRUE(client.open);
    world.pass(seconds(2));
    EXPECT_FALSE(client.open);
}

// An epoch needs two syncs, so these batches correspond to syncs of 7 s.
TEST(SlowDisk, TheFirstElectionSucceedsIfAllDisksAreSlow) {
    sim::WorldOptions options = test::withoutDelays(3);
    options.syncMin = options.syncMax = seconds(14);
    sim::World world(options);
    for (const Sid sid : world.servers())
        world.start(sid);

    world.runFor(seconds(2 * 14 + 1)); // All servers store each of the two epochs at the same time.
    for (const Sid sid : world.servers()) {
        EXPECT_TRUE(world.node(sid)->serving());
        EXPECT_EQ(world.node(sid)->epoch(), 1);
    }
}

TEST(SlowDisk, ALeaderAbsorbsAStallUpToItsLimit) {
    World world(3, [](config::ServerConfig& config) {
        useSmallLimits(config);
        config.buffers.leaderBacklog = 20 * kValueBytes;
    });
    world.pass(seconds(2));
    TestClient client(world, 3);
    ASSERT_TRUE(client.connect());
    client.create("/large");

    for (int stall = 0; stall < 2; ++stall) {
        client.frames.clear();
        world.server(3).diskHeld = true;
        sendWrites(client);
        world.pass(milliseconds(400));
        EXPECT_EQ(client.frames.size(), 4U) << "a short write does not raise the limit";
        world.pass(milliseconds(200));
        EXPECT_EQ(client.frames.size(), 20U);

        world.releaseDisk(3);
        EXPECT_EQ(client.frames.size(), kBurst);
    }
}

struct SlowPeerDisk : PeerBackPressure {
    void restart(Sid sid) {
        world.crash(sid);
        world.start(sid);
    }
    // Lets the held disk complete one batch every four seconds, while `pinging` stays active.
    void crawl(Sid sid, TestClient& pinging, int batches) {
        for (; batches > 0; --batches) {
            pingFor(world, pinging, seconds(4));
            world.workDisk(sid);
        }
    }
    bool keptItsLeader() { return world.node(leader).serving() && world.node(leader).epoch() == 1; }
};

TEST_F(SlowPeerDisk, APausedFollowerRenewsItsSessions) {
    TestClient holder(world, slow);
    ASSERT_TRUE(holder.connect(4000));
    world.server(slow).diskHeld = true;
    sendWrites(*client);

    pingFor(world, holder, seconds(9));
    EXPECT_TRUE(holder.open);
    EXPECT_TRUE(world.node(leader).tree().sessions().contains(holder.session));
}

TEST_F(SlowPeerDisk, AHungFollowerDisconnectsItsClientsBeforeTheirSessionsExpire) {
    TestClient holder(world, slow);
    ASSERT_TRUE(holder.connect(4000));
    world.server(slow).diskHeld = true;
    sendWrites(*client, 1);
    pingFor(world, holder, seconds(8));
    sendWrites(*client);

    pingFor(world, holder, seconds(3));
    EXPECT_FALSE(holder.open);
    EXPECT_TRUE(world.node(leader).tree().sessions().contains(holder.session));
}

TEST_F(SlowPeerDisk, AStaleFollowerRefusesClientsUntilItHasCaughtUp) {
    TestClient reader(world, slow);
    ASSERT_TRUE(reader.connect());
    world.server(slow).diskHeld = true;
    sendWrites(*client);

    crawl(slow, reader, 2);
    EXPECT_TRUE(reader.open);
    crawl(slow, reader, 1);
    EXPECT_FALSE(reader.open);
    EXPECT_FALSE(world.node(slow).status({}).serving);
    EXPECT_TRUE(world.trace(slow).says<trace::Log>("more than syncLimit behind"));
    EXPECT_EQ(world.node(slow).condition().notServing, admin::NotServing::FollowerBehind);

    world.releaseDisk(slow);
    expectCaughtUp();
    EXPECT_TRUE(acceptsWrites(world, slow));
    EXPECT_FALSE(lostALink());
}

TEST_F(SlowPeerDisk, AHungServerStandsAsideAndReturns) {
    world.server(leader).diskHeld = true;
    client->create("/committed");
    world.crash(slow);
    world.crash(fast);
    world.pass(seconds(5));
    world.start(slow);
    world.start(fast);

    world.pass(seconds(2));
    EXPECT_TRUE(acceptsWrites(world, fast));
    EXPECT_TRUE(world.trace(leader).says<trace::Log>("not taking part in the election"));
    EXPECT_EQ(world.node(leader).condition().notServing, admin::NotServing::WaitingForDisk);

    world.releaseDisk(leader);
    EXPECT_TRUE(world.awaitServing(leader));
    expectCaughtUp();
    EXPECT_NE(world.node(fast).tree().find("/committed"), nullptr);
}

TEST_F(SlowPeerDisk, AnIdleHungServerWinsAtMostOnce) {
    world.server(leader).diskHeld = true;
    world.crash(slow);
    world.crash(fast);
    world.pass(seconds(3));
    world.start(slow);
    world.start(fast);
    world.pass(seconds(2));
    ASSERT_EQ(world.node(leader).state(), trace::ServerState::Leading);

    world.pass(seconds(24));
    EXPECT_TRUE(acceptsWrites(world, fast));
}

TEST_F(SlowPeerDisk, AHungServerDoesNotHelpAShorterLogToWin) {
    world.crash(fast);
    client->create("/committed");
    world.server(slow).diskHeld = true;
    sendCreate(*client, "/uncommitted");
    world.settle();
    world.crash(leader);
    world.start(fast);

    world.pass(seconds(100));
    EXPECT_EQ(world.node(fast).state(), trace::ServerState::Looking);

    world.releaseDisk(slow);
    world.pass(seconds(1));
    EXPECT_TRUE(acceptsWrites(world, fast));
    EXPECT_NE(world.node(fast).tree().find("/committed"), nullptr);
}

TEST_F(SlowPeerDisk, AHungLeaderStaysWhileItsFollowersCommit) {
    world.server(leader).diskHeld = true;
    client->create("/pending");
    restart(slow);

    world.pass(seconds(60));
    EXPECT_TRUE(acceptsWrites(world, slow));
    EXPECT_TRUE(keptItsLeader());
}

TEST_F(SlowPeerDisk, AWriteIsReportedWhileItIsStuck) {
    world.server(leader).diskHeld = true;
    client->create("/pending");
    world.pass(seconds(1));
    EXPECT_EQ(world.node(leader).condition(), admin::Condition());

    world.pass(seconds(2));
    EXPECT_EQ(world.node(leader).condition(), (admin::Condition{std::nullopt, true}));
    EXPECT_GE(world.node(leader).status({}).diskWriteAgeMs, 2000);
    EXPECT_TRUE(world.trace(leader).says<trace::Log>("has been in progress for 2000 ms"));

    world.releaseDisk(leader);
    EXPECT_EQ(world.node(leader).condition(), admin::Condition());
    EXPECT_EQ(world.node(leader).status({}).diskWriteAgeMs, 0);
}

TEST_F(SlowPeerDisk, AFollowerThatNeedsAHungLeadersLogGetsASnapshot) {
    world.crash(slow);
    sendWrites(*client);
    world.settle();
    world.server(leader).diskHeld = true;
    world.start(slow);

    world.pass(seconds(13));
    EXPECT_TRUE(acceptsWrites(world, slow));
    EXPECT_TRUE(keptItsLeader());
}

TEST_F(SlowPeerDisk, ALeaderThatBlocksCommitsStepsDown) {
    world.server(leader).diskHeld = true;
    sendWrites(*client);

    world.pass(seconds(14));
    EXPECT_TRUE(acceptsWrites(world, fast));
    EXPECT_TRUE(world.trace(leader).says<trace::StateChanged>("another server should lead"));
    EXPECT_GE(world.node(fast).tree().find("/large")->stat().version, std::ssize(client->frames));
}

TEST_F(SlowPeerDisk, ALeaderThatDelaysCommitsStepsDown) {
    world.server(leader).diskHeld = true;
    sendWrites(*client, 4);

    for (int batch = 0; batch < 4; ++batch) { // Each write waits for only one batch.
        sendWrites(*client, 1);
        crawl(leader, *client, 1);
    }
    EXPECT_FALSE(keptItsLeader());
    EXPECT_TRUE(acceptsWrites(world, fast));
}

TEST_F(SlowPeerDisk, ALeaderStaysIfTheOthersAreNoQuorum) {
    world.server(leader).diskHeld = true;
    sendWrites(*client);
    world.settle();
    world.crash(slow);

    pingFor(world, *client, seconds(60));
    EXPECT_TRUE(keptItsLeader());
    EXPECT_TRUE(client->open);
}

} // namespace

} // namespace zk::server::testing
