// Sessions: ids and passwords, time-outs, ephemerals, closing, coming back.
#include "driver.h"
#include "server/proposer_state.h"
#include "trace/log_filter.h"

#include <algorithm>

namespace zk::server::testing {

class SessionsTest : public ::testing::Test {
  protected:
    World world;
};

TEST_F(SessionsTest, TheTimeoutIsBetweenTwoAndTwentyTicks) {
    TestClient low{world, 1}, middle{world, 1}, high{world, 1};
    EXPECT_TRUE(low.connect(1));
    EXPECT_EQ(low.response.timeoutMs, 4000);
    EXPECT_TRUE(middle.connect(12345));
    EXPECT_EQ(middle.response.timeoutMs, 12345);
    EXPECT_TRUE(high.connect(1'000'000));
    EXPECT_EQ(high.response.timeoutMs, 40000);
    EXPECT_EQ(static_cast<std::uint64_t>(low.session) >> 56, 1U);
    EXPECT_EQ(middle.session, low.session + 1);
}

TEST(SessionTimeouts, TheConfiguredRangeHoldsAtBothEdges) {
    World world{0, [](config::ServerConfig& config) {
                    config.minSessionTimeout = milliseconds(1000);
                    config.maxSessionTimeout = milliseconds(3000);
                }};
    for (const auto& [asked, given] : std::vector<std::pair<std::int32_t, std::int32_t>>{{INT32_MIN, 1000},
                                                                                         {-1, 1000},
                                                                                         {0, 1000},
                                                                                         {999, 1000},
                                                                                         {1000, 1000},
                                                                                         {1001, 1001},
                                                                                         {2999, 2999},
                                                                                         {3000, 3000},
                                                                                         {3001, 3000},
                                                                                         {INT32_MAX, 3000}}) {
        TestClient client{world, 1};
        EXPECT_TRUE(client.connect(asked));
        EXPECT_EQ(client.response.timeoutMs, given) << asked;
    }
}

TEST_F(SessionsTest, TheAnswerCarriesReadOnlyOnlyWhereTheRequestDid) {
    TestClient with{world, 1}, without{world, 1};
    EXPECT_TRUE(with.connect());
    EXPECT_EQ(with.response.readOnly, false);
    EXPECT_TRUE(without.connect(10000, 0, std::string(16, '\0'), {}, std::nullopt));
    EXPECT_EQ(without.response.readOnly, std::nullopt);
}

TEST_F(SessionsTest, NoAnswerBeforeTheSessionIsDurable) {
    world.server().diskHeld = true;
    TestClient client{world, 1};
    EXPECT_FALSE(client.connect());
    EXPECT_TRUE(client.link().paused);
    world.releaseDisk(1);
    EXPECT_NE(client.session, 0);
    EXPECT_FALSE(client.link().paused);
}

TEST_F(SessionsTest, EphemeralsGoWhenTheSessionIsClosed) {
    TestClient client{world, 1}, other{world, 1};
    EXPECT_TRUE(client.connect());
    EXPECT_TRUE(other.connect());
    client.create("/e", "", 1);
    other.exists("/e", true);
    const Frame frame = client.call(OpCode::CloseSession);
    EXPECT_EQ(frame.err, ErrorCode::Ok);
    EXPECT_FALSE(client.open);
    EXPECT_EQ(other.exists("/e").err, ErrorCode::NoNode);
    EXPECT_EQ(other.events().size(), 1U);
    EXPECT_EQ(world.node().status(admin::kUsualParts).sessions, 1U);
}

TEST_F(SessionsTest, EphemeralsOnTheirWayGoToo) {
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect());
    client.create("/old", "", 1);
    world.server().diskHeld = true;
    client.send(OpCode::Create, jute::CreateRequest{"/new", "", jute::openAcl(), 1});
    client.send(OpCode::Delete, jute::DeleteRequest{"/old", -1});
    client.send(OpCode::CloseSession);
    world.settle();
    world.releaseDisk(1);
    EXPECT_EQ(world.node().status(admin::kUsualParts).ephemerals, 0U);
    EXPECT_EQ(world.node().tree().find("/new"), nullptr);
    EXPECT_EQ(world.trace().count<trace::DigestMismatch>(), 0U);
}

TEST_F(SessionsTest, ASilentSessionExpiresAndALivelyOneStays) {
    TestClient silent{world, 1}, lively{world, 1};
    EXPECT_TRUE(silent.connect(4000));
    EXPECT_TRUE(lively.connect(4000));
    silent.create("/e", "", 1);
    for (int step = 0; step < 7; ++step) {
        world.pass(milliseconds(1000));
        EXPECT_EQ(lively.call(OpCode::Ping, "", jute::kXidPing).err, ErrorCode::Ok);
        if (step == 2) {
            EXPECT_EQ(lively.exists("/e").err, ErrorCode::Ok) << "too early";
        }
    }
    EXPECT_EQ(lively.exists("/e").err, ErrorCode::NoNode);
    EXPECT_FALSE(silent.open);
    EXPECT_TRUE(lively.open);
    EXPECT_EQ(world.node().status(admin::kUsualParts).sessionExpiries.size(), 1U);
}

TEST_F(SessionsTest, ALostConnectionsSessionComesBackWithItsPassword) {
    SessionId session = 0;
    std::string password;
    {
        TestClient client{world, 1};
        EXPECT_TRUE(client.connect());
        client.create("/e", "", 1);
        session = client.session, password = client.password;
    }
    TestClient again{world, 1};
    EXPECT_TRUE(again.connect(10000, session, password));
    EXPECT_EQ(again.session, session);
    EXPECT_EQ(again.password, password);
    EXPECT_EQ(again.create("/e2", "", 1).err, ErrorCode::Ok);
    EXPECT_EQ(again.exists("/e").err, ErrorCode::Ok);
}

TEST_F(SessionsTest, ALinkThatIsGoneIsInNoDuty) {
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect());
    ClientLink* const link = &client.link();
    client.send(OpCode::Create, jute::CreateRequest{"/a", "", jute::openAcl(), 0});
    world.node().closed(*link);
    const Ready ready = world.node().take();
    EXPECT_EQ(std::count(ready.dirty.begin(), ready.dirty.end(), link), 0);
    EXPECT_EQ(std::count(ready.resumed.begin(), ready.resumed.end(), link), 0);
}

TEST_F(SessionsTest, AnOlderConnectionOfTheSessionIsClosed) {
    TestClient client{world, 1}, again{world, 1};
    EXPECT_TRUE(client.connect());
    EXPECT_TRUE(again.connect(10000, client.session, client.password));
    world.settle();
    EXPECT_FALSE(client.open);
    EXPECT_EQ(again.create("/a").err, ErrorCode::Ok);
}

TEST_F(SessionsTest, AWrongPasswordOrAnUnknownSessionIsRefused) {
    TestClient client{world, 1}, wrong{world, 1}, unknown{world, 1};
    EXPECT_TRUE(client.connect());
    EXPECT_FALSE(wrong.connect(10000, client.session, std::string(16, 'x')));
    EXPECT_EQ(wrong.response.timeoutMs, 0);
    EXPECT_EQ(wrong.password, std::string(16, '\0'));
    EXPECT_FALSE(wrong.open);
    EXPECT_TRUE(client.open) << "the owner keeps its connection";
    EXPECT_EQ(client.create("/still-mine").err, ErrorCode::Ok);
    EXPECT_FALSE(unknown.connect(10000, 4711, passwordOf(4711)));
    EXPECT_FALSE(unknown.open);
}

TEST_F(SessionsTest, AClientFromTheFutureIsSentAway) {
    TestClient client{world, 1};
    EXPECT_FALSE(client.connect(10000, 0, std::string(16, '\0'), Zxid(1000)));
    EXPECT_FALSE(client.open);
    EXPECT_EQ(client.response.sessionId, 0);
    EXPECT_TRUE(world.trace().says<trace::Log>("the client has seen zxid 0x3e8"));
}

TEST_F(SessionsTest, SessionsOutliveTheServer) {
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect(4000));
    client.create("/e", "", 1);
    world.crash(1);
    world.start(1);
    world.settle();
    TestClient again{world, 1};
    EXPECT_TRUE(again.connect(4000, client.session, client.password));
    EXPECT_EQ(again.exists("/e").err, ErrorCode::Ok);
    world.pass(std::chrono::seconds(8));
    EXPECT_EQ(world.node().tree().find("/e"), nullptr);
}

TEST_F(SessionsTest, NewIdsAreNeverThoseOfLivingSessions) {
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect());
    world.crash(1);
    world.start(1); // in the same millisecond
    world.settle();
    TestClient next{world, 1};
    EXPECT_TRUE(next.connect());
    EXPECT_NE(next.session, client.session);
}

TEST(SessionPassword, IsAsJavaMakesIt) {
    // java.util.Random(0x100000000000000 ^ 0xB3415C00).nextBytes(16), from a Java virtual machine.
    EXPECT_EQ(toHex(passwordOf(0x100000000000000)), "f22acd4a97e69d6d20a49bb638eadb38");
    EXPECT_NE(passwordOf(1), passwordOf(2));
}

TEST(SessionTable, ChecksOwners) {
    Sessions alone(milliseconds(2000), true), leading(milliseconds(2000), false);
    const Instant now{};
    EXPECT_EQ(alone.check(1, kOwnerSelf), ErrorCode::UnknownSession);
    EXPECT_EQ(leading.check(1, kOwnerSelf), ErrorCode::SessionExpired);
    leading.open(1, 4000, now);
    EXPECT_EQ(leading.check(1, 7), ErrorCode::Ok);
    EXPECT_EQ(leading.check(1, 8), ErrorCode::SessionMoved);
    leading.setOwner(1, 8);
    EXPECT_EQ(leading.check(1, 8), ErrorCode::Ok);
    leading.setClosing(1);
    EXPECT_EQ(leading.check(1, 8), ErrorCode::SessionExpired);
    EXPECT_FALSE(leading.touch(1, 4000, now));
}

TEST(SessionTable, ExpiresByBucketsAndOnce) {
    Sessions table(milliseconds(2000), true);
    table.open(2, 4000, Instant(milliseconds(100)));
    table.open(1, 4000, Instant(milliseconds(1900)));
    table.open(3, 4000, Instant(milliseconds(2100)));
    EXPECT_EQ(table.nextExpiry(), Instant(milliseconds(6000)));
    EXPECT_TRUE(table.takeExpired(Instant(milliseconds(5999))).empty());
    EXPECT_EQ(table.takeExpired(Instant(milliseconds(6000))), (std::vector<SessionId>{1, 2}));
    EXPECT_TRUE(table.touch(3, 10000, Instant(milliseconds(6000))));
    EXPECT_TRUE(table.takeExpired(Instant(milliseconds(9000))).empty());
    EXPECT_EQ(table.nextExpiry(), Instant(milliseconds(18000)));
    table.remove(3);
    EXPECT_EQ(table.nextExpiry(), kNever);
}

TEST(SessionTable, AnExpiryStatesOnlyAContactThatWasObserved) {
    Sessions table(milliseconds(2000), false);
    table.takeOver(1, 4000, Instant(milliseconds(100)));
    table.takeOver(2, 4000, Instant(milliseconds(100)));
    table.touch(2, 4000, Instant(milliseconds(700)));
    const Instant now(milliseconds(6000));
    EXPECT_EQ(
        table.describeExpiry(1, 0, now).english(),
        "session 0x1 expired: its timeout is 4000 ms, and it has had no contact since this server took over "
        "5900 ms ago; it had 0 ephemeral znodes");
    EXPECT_EQ(table.describeExpiry(2, 1, now).english(),
              "session 0x2 expired: its timeout is 4000 ms, and its last contact was 5300 ms ago; it had 1 "
              "ephemeral znode");
}

TEST(SessionLog, OnlyTheClientsServerLogsASessionAndOnlyTheLeaderItsExpiry) {
    World world(3);
    const Sid leader = world.awaitLeader(), own = leader % 3 + 1, other = own % 3 + 1;
    ASSERT_TRUE(world.awaitServing(own) && world.awaitServing(other));
    TestClient client{world, own};
    ASSERT_TRUE(client.connect(4000));
    client.create("/e", "", 1);
    world.pass(milliseconds(10'000));

    const auto linesOf = [&](Sid sid) {
        std::string lines;
        for (const trace::Event& event : world.trace(sid).events) {
            const std::string line = trace::sentence(event).english();
            if (trace::belongsInLog(event) && line.starts_with("session ")) lines += line + "\n";
        }
        return lines;
    };
    const std::string session = "session " + hex(client.session);
    EXPECT_EQ(linesOf(own), session + " opened, timeout 4000 ms\n");
    EXPECT_TRUE(linesOf(leader).starts_with(session + " expired: its timeout is 4000 ms")) << linesOf(leader);
    EXPECT_TRUE(linesOf(leader).ends_with("it had 1 ephemeral znode\n")) << linesOf(leader);
    EXPECT_EQ(linesOf(other), "");
}

// Apache's data may hold such ephemerals; its leaders remove them when they start.
TEST(Orphans, EphemeralsWithoutASessionGoWhenSomebodyDecides) {
    tree::DataTree tree;
    jute::Txn txn;
    txn.header = {7, 1, Zxid(1), 1000, static_cast<std::int32_t>(OpCode::Create)};
    txn.body = jute::CreateTxn{"/lock", "", jute::openAcl(), true, 1};
    (void)tree.apply(txn);
    config::ServerConfig config;
    ProposerState authority(tree, config, Instant());
    EXPECT_EQ(authority.sessions.takeExpired(Instant() + config.tickTime * 2), std::vector<SessionId>{7});
}

TEST(LocalSessions, OfOtherServersMayWriteWhereTheLeaderIsToldOfThem) {
    const SessionId ours = 1LL << 56, theirs = 2LL << 56;
    Sessions usual(milliseconds(1000), false), local(milliseconds(1000), false, 1);
    EXPECT_EQ(usual.check(theirs, 5), ErrorCode::SessionExpired);
    EXPECT_EQ(local.check(theirs, 5), ErrorCode::Ok);
    EXPECT_EQ(local.check(ours, 5), ErrorCode::SessionExpired) << "it was known to all";
}

// An Apache leader tells the epoch's first number to those who read before anything is written in it.
TEST(Epochs, WhoHasSeenTheBeginOfTheEpochIsServedByAll) {
    World world{3};
    ASSERT_NE(world.awaitLeader(), 0);
    for (const Sid sid : {1, 2, 3}) {
        ASSERT_TRUE(world.awaitServing(sid));
        TestClient early{world, sid}, late{world, sid};
        const std::int64_t epoch = world.node(sid).epoch();
        EXPECT_FALSE(late.connect(10000, 0, std::string(16, '\0'), Zxid(epoch + 1, 0)));
        EXPECT_TRUE(early.connect(10000, 0, std::string(16, '\0'), Zxid(epoch, 0))) << sid;
    }
}

} // namespace zk::server::testing
