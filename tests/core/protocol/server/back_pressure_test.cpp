// Tests each limit in config::BufferLimits: the queue stops growing, nothing is disconnected, and everything
// arrives in order afterwards. The simulator's seeds with tiny limits combine them with faults.
#include "small_limits.h"

#include "server/reads.h"
#include "tests/seeds.h"

namespace zk::server::testing {

namespace {

void sendReads(TestClient& client, std::size_t count = kBurst) {
    for (std::size_t index = 0; index < count; ++index)
        client.send(OpCode::GetData, jute::ReadRequest{"/large", false});
}

std::string valueIn(const Frame& response) {
    return jute::decode<jute::GetDataResponse>(response.body)->data.value_or("");
}

void expectResponses(const TestClient& client, std::size_t count) {
    EXPECT_TRUE(client.open);
    ASSERT_EQ(client.frames.size(), count);
    EXPECT_TRUE(std::ranges::is_sorted(client.frames, {}, &Frame::xid));
    EXPECT_TRUE(std::ranges::is_sorted(client.frames, {}, &Frame::zxid));
    EXPECT_TRUE(
        std::ranges::all_of(client.frames, [](const Frame& one) { return one.err == ErrorCode::Ok; }));
}

struct ClientBackPressure : ::testing::Test {
    explicit ClientBackPressure(std::function<void(config::ServerConfig&)> adjust = useSmallLimits)
        : world(0, std::move(adjust)) {
        EXPECT_TRUE(client.connect());
        EXPECT_TRUE(other.connect());
        client.create("/small");
        client.create("/large", largeValue('a'));
    }
    void writeSmall() { client.send(OpCode::SetData, jute::SetDataRequest{"/small", "x", -1}); }
    void readAll() {
        client.reads(true);
        world.settle();
    }

    World world;
    TestClient client{world, 1}, other{world, 1};
};

TEST_F(ClientBackPressure, ReadsAfterAWriteWaitForTheClient) {
    client.reads(false);
    writeSmall();
    sendReads(client);
    world.settle();
    EXPECT_LT(client.link().out.size(), 2 * kValueBytes);
    EXPECT_LT(world.node().buffered().clientRequests, kOverSmallLimit);
    readAll();
    expectResponses(client, kBurst + 1);
}

TEST_F(ClientBackPressure, ReadsBetweenWritesStayWithinTheLimit) {
    client.set("/large", "");
    client.reads(false);
    sendWrites(client, 1); // The reads that follow must be estimated with this value.
    sendReads(client);
    writeSmall();
    world.settle();
    EXPECT_LT(client.link().out.size(), kOverSmallLimit);
    readAll();
    expectResponses(client, kBurst + 2);
}

TEST_F(ClientBackPressure, ReadsWaitIfAnotherClientEnlargesTheValue) {
    client.set("/large", "");
    client.reads(false);
    sendWrites(other, 1);
    writeSmall();
    sendReads(client);
    world.settle();
    EXPECT_LT(client.link().out.size(), 2 * kValueBytes);
    readAll();
    expectResponses(client, kBurst + 1);
    EXPECT_EQ(valueIn(client.frames.back()), largeValue('w'));
}

TEST_F(ClientBackPressure, AWaitingReadDoesNotSeeALaterWrite) {
    client.reads(false);
    writeSmall();
    sendReads(client, 3);
    client.send(OpCode::SetData, jute::SetDataRequest{"/large", "later", -1});
    world.settle();
    EXPECT_EQ(valueIn(other.get("/large")), "later");
    readAll();
    expectResponses(client, 5);
    EXPECT_EQ(valueIn(client.frames[3]), largeValue('a'));
}

TEST_F(ClientBackPressure, AWaitingReadIsNotNewerThanALaterSync) {
    client.reads(false);
    writeSmall();
    sendReads(client, 3);
    client.send(OpCode::Sync, jute::PathRecord{"/"});
    other.set("/large", "later");
    other.set("/large", "latest");
    readAll();
    expectResponses(client, 5);
}

TEST_F(ClientBackPressure, ASlowReaderKeepsItsSession) {
    client.reads(false);
    sendReads(client, 2);
    for (int second = 0; second < 30; ++second) { // This is three times the session timeout.
        world.node().clientActive(client.link());
        world.pass(std::chrono::seconds(1));
    }
    EXPECT_TRUE(world.node().tree().sessions().contains(client.session));
    EXPECT_FALSE(world.node().tree().sessions().contains(other.session));
}

TEST_F(ClientBackPressure, TheWritesOfAllClientsShareOneLimit) {
    world.server().diskHeld = true;
    sendWrites(other);
    sendWrites(client);
    world.settle();
    EXPECT_LT(world.node().buffered().diskBacklog, kOverSmallLimit);
    world.releaseDisk(1);
    expectResponses(client, kBurst);
    expectResponses(other, kBurst);
    EXPECT_EQ(world.node().buffered().writes, 0U);
}

TEST_F(ClientBackPressure, WritesOfClosedConnectionsCountButDoNotBlockReads) {
    {
        TestClient leaving(world, 1);
        ASSERT_TRUE(leaving.connect());
        world.server().diskHeld = true;
        sendWrites(leaving);
    }
    world.settle();
    sendWrites(client, 1);
    EXPECT_TRUE(client.link().paused);
    EXPECT_EQ(other.get("/large").err, ErrorCode::Ok);
    world.releaseDisk(1);
    expectResponses(client, 1);
}

// A client with a session timeout of 6 s, whose socket holds only `capacity` bytes.
struct PausedClient : TestClient {
    static constexpr milliseconds kTimeout{6000};

    PausedClient(World& world, std::size_t capacity) : TestClient(world, 1) {
        limitSocket(capacity);
        EXPECT_TRUE(connect(kTimeout.count()));
    }
};

TEST(PausedClient, OnlyOneThatStopsSendingIsDisconnected) {
    for (const std::uint64_t seed : zk::test::SeedRange(20)) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        Rng rng(seed);
        World world(0, useSmallLimits);
        // The pings of the live client may not fit into its socket. The other's pipeline arrives at once.
        PausedClient live(world, 1000 + rng.below(20 * kValueBytes)), silent(world, 1 << 20);
        live.create("/large");

        world.server().diskHeld = true;
        for (PausedClient* const client : {&live, &silent})
            sendWrites(*client, 6 + rng.below(kBurst));

        // Each ping is at most a third of the timeout after the previous one.
        const auto pingFor = [&](Duration time) {
            for (const Instant end = world.now() + time; world.now() < end;) {
                world.pass(std::min<Duration>(end - world.now(), milliseconds(1 + rng.below(2000))));
                live.send(OpCode::Ping, {}, jute::kXidPing);
            }
        };
        pingFor(PausedClient::kTimeout / 2);
        EXPECT_TRUE(silent.open);
        pingFor(PausedClient::kTimeout);
        EXPECT_FALSE(silent.open);
        pingFor(8 * PausedClient::kTimeout);
        EXPECT_TRUE(live.open);

        world.releaseDisk(1);
        EXPECT_TRUE(world.node().tree().sessions().contains(live.session));
        EXPECT_FALSE(world.node().tree().sessions().contains(silent.session));
    }
}

TEST(PausedClient, OneThatWasDisconnectedHasItsWholeTimeoutToReconnect) {
    World world(0, useSmallLimits);
    PausedClient silent(world, 1 << 20);
    silent.create("/large");
    world.server().diskHeld = true;
    sendWrites(silent);
    ASSERT_TRUE(world.runUntil([&] { return !silent.open; }, 2 * PausedClient::kTimeout));

    world.releaseDisk(1);
    world.pass(PausedClient::kTimeout - milliseconds(1));
    EXPECT_TRUE(TestClient(world, 1).connect(6000, silent.session, silent.password));
}

// Apache's C client behaves like this one.
TEST(PausedClient, OneThatAwaitsItsOwnPipelineNeedsNoPings) {
    World world(0, [](config::ServerConfig& config) { config.buffers.clientRequests = kSmallLimit; });
    PausedClient client(world, 1 << 20);
    client.create("/large");
    world.setDiskDelay(1, milliseconds(1500));

    const Instant start = world.now();
    sendWrites(client);
    world.runUntil([&] { return client.frames.size() == kBurst; }, std::chrono::minutes(1));
    EXPECT_GT(world.now() - start, 2 * PausedClient::kTimeout);
    expectResponses(client, kBurst);
}

struct DefaultBackPressure : ClientBackPressure {
    DefaultBackPressure() : ClientBackPressure([](config::ServerConfig&) {}) {}
};

TEST_F(DefaultBackPressure, AReadAfterAListingDoesNotSeeALaterWrite) {
    for (std::size_t child = 0; child <= kListedAtOnce; ++child)
        other.send(OpCode::Create,
                   jute::CreateRequest{"/small/" + std::string(100, 'n'), "", jute::openAcl(), 2});
    world.settle();
    client.reads(false);
    client.send(OpCode::GetChildren, jute::ReadRequest{"/small", false});
    sendReads(client, 1);
    sendWrites(client, 1);
    world.settle();
    readAll();
    expectResponses(client, 3);
    EXPECT_EQ(valueIn(client.frames[1]), largeValue('a'));
}

TEST_F(PeerBackPressure, AFollowerWithASlowDiskCatchesUpFromTheLog) {
    world.server(slow).diskHeld = true;
    sendWrites(*client);
    world.settle();
    expectResponses(*client, kBurst);
    EXPECT_LT(world.node(slow).buffered().diskBacklog, kOverSmallLimit + kValueBytes);
    EXPECT_LT(world.network().mostInFlight(leader), 3 * kValueBytes);
    EXPECT_LT(world.node(leader).buffered().learnerQueue, kOverSmallLimit);
    EXPECT_LE(world.node(leader).buffered().committedLog, kSmallLimit);
    world.releaseDisk(slow);
    expectCaughtUp();
    EXPECT_FALSE(lostALink());
}

TEST_F(PeerBackPressure, ASyncWaitsForTheTransactionsFromTheLog) {
    TestClient reader(world, slow);
    ASSERT_TRUE(reader.connect());
    world.network().cut(leader, slow);
    sendWrites(*client);
    client->set("/large", "last");
    reader.send(OpCode::Sync, jute::PathRecord{"/"});
    sendReads(reader, 1);
    world.settle();
    sendWrites(*client);
    world.settle();
    world.network().heal();
    expectCaughtUp();
    expectResponses(reader, 2);
    EXPECT_EQ(valueIn(reader.frames.back()), "last");
}

TEST_F(PeerBackPressure, AFollowerThatIsFarBehindCanCompleteTheQuorum) {
    world.network().cut(leader, slow);
    sendWrites(*client);
    world.settle();
    world.crash(fast);
    sendWrites(*client);
    world.settle();
    EXPECT_EQ(client->frames.size(), kBurst);
    EXPECT_LT(world.node(leader).buffered().writes, kOverSmallLimit);
    world.network().heal();
    world.settle();
    expectResponses(*client, 2 * kBurst);
}

TEST_F(PeerBackPressure, CommitsWaitForALeaderWithASlowDisk) {
    TestClient remote(world, fast);
    ASSERT_TRUE(remote.connect());
    world.server(leader).diskHeld = true;
    sendWrites(remote);
    world.settle();
    EXPECT_FALSE(remote.frames.empty()) << "the followers form a quorum up to the limit";
    EXPECT_LT(world.node(leader).buffered().diskBacklog, 2 * kOverSmallLimit);
    world.pass(world.server(leader).config.tickTime * 2);
    EXPECT_TRUE(world.trace(leader).says<trace::Log>("the leader's disk"));
    world.releaseDisk(leader);
    expectResponses(remote, kBurst);
    EXPECT_EQ(world.node(fast).buffered().writes, 0U);
    EXPECT_FALSE(lostALink());
}

TEST_F(PeerBackPressure, ADiffIsProducedAsTheFollowerReadsIt) {
    client->create("/padding", std::string(900'000, 'p')); // A DIFF is then cheaper than a snapshot.
    world.crash(slow);
    sendWrites(*client, 20);
    world.settle();
    std::size_t largestSend = 0;
    world.network().onFlight(
        [&](const sim::Flight& flight) { largestSend = std::max(largestSend, flight.bytes.size()); });
    world.trace(slow).events.clear();
    world.start(slow);
    ASSERT_TRUE(world.awaitServing(slow));
    world.network().onFlight({});
    EXPECT_TRUE(world.trace(slow).says<trace::SyncStarted>("DIFF"));
    EXPECT_LT(largestSend, 3 * kValueBytes);
    expectCaughtUp();
}

TEST_F(PeerBackPressure, TheLogNamesTheRealReason) {
    world.server(slow).diskHeld = true;
    sendWrites(*client);
    world.pass(world.server(slow).config.tickTime * (world.server(slow).config.syncLimit + 1));
    EXPECT_TRUE(world.trace(slow).says<trace::LinkDown>("this server's disk"));
    world.crash(slow);
    world.crash(fast);
    world.pass(world.server(leader).config.tickTime * 2);
    EXPECT_TRUE(world.trace(leader).says<trace::StateChanged>("link to server " + std::to_string(fast) +
                                                              " went down: the peer closed the connection"));
}

} // namespace

} // namespace zk::server::testing
