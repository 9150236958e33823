// Tests what clients and late voters see between the start of an epoch and its first write.
#include "driver.h"

namespace zk::server::testing {

namespace {

// A session was opened in epoch 1. Epoch 2 has a leader and a follower, but no transaction yet.
class EpochWithoutWrites : public ::testing::Test {
  protected:
    void SetUp() override {
        ASSERT_EQ(world.awaitLeader(), 3);
        ASSERT_TRUE(world.awaitServing(1));
        ASSERT_TRUE(owner.emplace(world, 1).connect());
        ASSERT_EQ(owner->create("/a").err, ErrorCode::Ok);
        world.crash(3);
        ASSERT_EQ(world.awaitLeader(), 2);
        ASSERT_TRUE(world.awaitServing(1));
        ASSERT_EQ(world.node(2).epoch(), 2);
        ASSERT_EQ(world.node(2).tree().lastZxid().epoch(), 1);
    }
    bool resume(TestClient& client, Zxid seen) {
        return client.connect(10000, owner->session, owner->password, seen);
    }

    World world{3};
    std::optional<TestClient> owner;
};

TEST(AbandonedEpoch, OneRestartOfTheLeaderAdmitsTheServer) {
    for (int phase = 0; phase < 10; ++phase) { // The restart falls into different parts of the back-off.
        World world(3);
        ASSERT_EQ(world.awaitLeader(), 3);
        ASSERT_TRUE(world.awaitServing(1) && world.awaitServing(2));
        ASSERT_TRUE(world.server(1).store->setAcceptedEpoch(9));
        world.crash(1);
        world.start(1);
        world.pass(milliseconds(20'000 + 100 * phase));
        ASSERT_EQ(world.node(1).condition().notServing, admin::NotServing::HigherEpoch);

        world.crash(3);
        for (const Sid sid : {1, 2}) // A real driver reports the broken connection at once.
            world.node(sid).electionUndelivered(3);
        world.pass(milliseconds(50));
        world.start(3);
        world.pass(milliseconds(5000));
        for (const Sid sid : world.servers())
            EXPECT_TRUE(world.node(sid).serving()) << "server " << sid << ", phase " << phase;
    }
}

TEST_F(EpochWithoutWrites, NoResponseCarriesAnOlderZxidThanTheClientHasSeen) {
    const Zxid seen(2, 0); // An Apache leader responds with this zxid.
    for (const Sid sid : {1, 2}) {
        SCOPED_TRACE("server " + std::to_string(sid));
        TestClient client{world, sid};
        ASSERT_TRUE(resume(client, seen));
        EXPECT_EQ(client.get("/a").zxid, seen);
        EXPECT_EQ(client.exists("/missing").zxid, seen);
        EXPECT_EQ(client.children("/").zxid, seen);
        EXPECT_EQ(client.call(OpCode::Sync, jute::PathRecord{"/"}).zxid, seen);
        EXPECT_EQ(client.call(OpCode::Ping, "", jute::kXidPing).zxid, seen);
        const std::string watches = jute::encode(jute::SetWatchesRequest{seen, {"/a"}, {}, {}});
        EXPECT_EQ(client.call(OpCode::SetWatches, watches, jute::kXidSetWatches).zxid, seen);
    }
    TestClient client{world, 1};
    ASSERT_TRUE(resume(client, seen));
    EXPECT_EQ(client.set("/a", "x").zxid, Zxid(2, 1));
    EXPECT_EQ(client.get("/a").zxid, Zxid(2, 1));
}

TEST_F(EpochWithoutWrites, AClientThatHasSeenAWriteOfThisEpochIsRefused) {
    for (const Sid sid : {1, 2}) {
        TestClient client{world, sid};
        EXPECT_FALSE(resume(client, Zxid(2, 1))) << "server " << sid;
        EXPECT_FALSE(client.open);
    }
}

TEST_F(EpochWithoutWrites, TheLeaderReportsTheFirstZxidOfTheNewEpoch) {
    TestClient client{world, 2};
    client.raw("srvr");
    world.settle();
    EXPECT_NE(client.text.find("Zxid: 0x200000000\n"), std::string::npos) << client.text;
}

// Server 1 is real, and the test controls the others. An Apache server that arrives late joins only if a
// quorum reports the same epoch, so each server must switch to the new one at the same step as Apache does.
class EpochInVotes : public ::testing::Test {
  protected:
    EpochInVotes() {
        world.onEvent([this](const trace::Event& event) {
            if (const auto* const sent = event.as<trace::VoteSent>(); sent != nullptr && sent->to == 2)
                reported = sent->vote.peerEpoch;
        });
        EXPECT_TRUE(world.boot(1));
    }
    std::int64_t epochReportedToLateVoter() {
        world.runFor(Duration(0));
        reported = -1;
        late.vote(1, 2);
        world.runFor(Duration(0));
        return reported;
    }

    sim::World world{test::withoutDelays(3)};
    test::PlayedServer late{world, 2}, peer{world, 3};
    std::int64_t reported = -1;
};

TEST_F(EpochInVotes, ALeaderReportsTheNewEpochOnlyOnceItServes) {
    peer.vote(1, 1);
    world.runFor(std::chrono::seconds(1));
    peer.dial(1);
    world.runFor(Duration(0));
    peer.say(jute::PacketType::FollowerInfo, Zxid(), jute::encode(jute::LearnerInfo{.sid = 3}));
    peer.say(jute::PacketType::AckEpoch, Zxid(), std::string(4, '\0'));
    EXPECT_EQ(epochReportedToLateVoter(), 0);
    ASSERT_EQ(world.node(1)->epoch(), 1);
    peer.say(jute::PacketType::Ack, Zxid(1, 0));
    EXPECT_EQ(epochReportedToLateVoter(), 1);
    EXPECT_TRUE(world.node(1)->serving());
}

TEST_F(EpochInVotes, AFollowerReportsTheNewEpochOnlyOnceItServes) {
    peer.vote(1, 3);
    world.runFor(std::chrono::seconds(1));
    peer.say(jute::PacketType::LeaderInfo, Zxid(1, 0), std::string("\0\1\0\0", 4));
    peer.say(jute::PacketType::Diff, Zxid());
    peer.say(jute::PacketType::NewLeader, Zxid(1, 0), "version=0");
    EXPECT_EQ(epochReportedToLateVoter(), 0);
    ASSERT_EQ(world.node(1)->epoch(), 1);
    peer.say(jute::PacketType::UpToDate, zab::kNoZxid);
    EXPECT_EQ(epochReportedToLateVoter(), 1);
    EXPECT_TRUE(world.node(1)->serving());
}

} // namespace

} // namespace zk::server::testing
