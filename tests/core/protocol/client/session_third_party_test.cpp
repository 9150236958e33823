// Tests a session with ClickHouse Keeper, and with other servers that close the connection on a request that
// they do not know.
#include "script.h"

#include "tests/seeds.h"

#include <algorithm>
#include <random>

namespace zk::client {
namespace {

using jute::ErrorCode;
using jute::OpCode;

class ThirdPartyServers : public testing::Test {
  protected:
    using Ops = std::vector<OpCode>;
    using Codes = std::vector<ErrorCode>;
    static constexpr std::int32_t kKeeperRefusal = 42;

    // Accepts the next connection with Keeper's handshake, which has no password and no read-only flag.
    void acceptAsKeeper(SessionId id, std::int32_t protocol = 0) {
        script.connect();
        script.sent.clear();
        script.receive(Script::frame(
            encode(jute::ConnectResponse{protocol, 30000, id, std::string(16, '\0'), std::nullopt})));
    }
    auto record() {
        return [this](const auto& result) {
            codes.push_back(result ? ErrorCode::Ok : toErrorCode(result.error()));
        };
    }
    void addWatch() {
        script.use(
            [&](Client& client) { client.addWatch("/", jute::AddWatchMode::Persistent, {}, record()); });
    }
    void create(jute::CreateMode mode = jute::CreateMode::Persistent) {
        script.use([&](Client& client) { client.create("/a", "x", jute::openAcl(), mode, record()); });
    }
    void closeAndReconnect() {
        script.lose();
        script.reopen();
    }
    // Returns the newly sent requests, which also remain in `sent`.
    Ops ops() {
        sent = script.requests();
        Ops all;
        for (const Request& request : sent)
            all.push_back(request.op);
        return all;
    }

    Script script;
    std::vector<Request> sent;
    Codes codes;
};

TEST_F(ThirdPartyServers, KeeperReceivesOnlyTheOldestOperations) {
    script.start();
    const auto requestEverything = [&] {
        addWatch();
        create(jute::CreateMode::Container);
        script.use([&](Client& client) {
            client.whoAmI(record());
            client.multi({CreateOp{"/c", "", jute::openAcl(), jute::CreateMode::Container, {}}}, record());
        });
        create();
    };
    requestEverything(); // These requests wait for the handshake.
    acceptAsKeeper(5);
    ASSERT_EQ(ops(), Ops{OpCode::Create});
    script.reply(sent[0].xid, 9, jute::encode(jute::PathRecord{"/a"}));
    Codes expected(4, ErrorCode::Unimplemented);
    expected.push_back(ErrorCode::Ok);
    EXPECT_EQ(std::exchange(codes, {}), expected);

    requestEverything();
    EXPECT_EQ(ops(), Ops{OpCode::Create});
    EXPECT_EQ(codes, Codes(4, ErrorCode::Unimplemented));
    EXPECT_EQ(script.hangUps, 0);
}

TEST_F(ThirdPartyServers, ANewSessionIdMeansThatTheSessionHasExpired) {
    script.start();
    acceptAsKeeper(5);
    create(jute::CreateMode::Ephemeral);
    script.reply(script.requests().at(0).xid, 9, jute::encode(jute::PathRecord{"/a"}));
    script.use([&](Client& client) { client.getData("/a", [](const WatchEvent&) {}, record()); });
    script.reply(script.requests().at(0).xid, 9, dataBody("x"));
    script.lose();
    acceptAsKeeper(6);
    const Status status = script.session->status();
    EXPECT_EQ(status.state, SessionState::Expired);
    EXPECT_EQ(status.session, 5);
    EXPECT_EQ(status.lostEphemerals, std::vector<std::string>{"/a"});
    EXPECT_EQ(ops(), Ops{}); // In particular, there is no setWatches.
}

TEST_F(ThirdPartyServers, AKeeperWithoutALeaderIsNeverReportedAsConnected) {
    script.start();
    acceptAsKeeper(-1, kKeeperRefusal);
    EXPECT_EQ(script.states, std::vector{SessionState::Connecting});
    EXPECT_NE(script.session->status().lastError.english().find("no leader"), std::string::npos);
    acceptAsKeeper(5);
    EXPECT_EQ(script.session->status().state, SessionState::Connected);
}

TEST_F(ThirdPartyServers, KeepersEmptyAclIsTheOpenAcl) {
    script.start();
    acceptAsKeeper(5);
    std::vector<jute::Acl> acl;
    script.use([&](Client& client) {
        client.getAcl("/a", [&](const Result<AclAndStat>& result) { acl = result.value().acl; });
    });
    script.reply(script.requests().at(0).xid, 1, jute::encode(jute::GetAclResponse{}));
    EXPECT_EQ(acl, jute::openAcl());
}

// Returns a random ACL, and whether Keeper's older releases would store the same entries.
std::pair<std::vector<jute::Acl>, bool> randomAcl(std::mt19937& random) {
    const jute::Acl open = jute::openAcl().front();
    const std::vector<jute::Acl> kept{{jute::kPermRead, {"world", "anyone"}},
                                      {jute::kPermAll, {"digest", "jo:a"}}};
    const std::vector<jute::Acl> entries{
        kept[0], kept[1], open, {jute::kPermAll, {"ip", "10.0.0.1"}}, {jute::kPermRead, {"sasl", "jo"}}};

    std::vector<jute::Acl> acl, stored;
    for (auto count = 1 + random() % 3; count > 0; --count) {
        acl.push_back(entries[random() % entries.size()]);
        if (std::ranges::count(kept, acl.back()) > 0) stored.push_back(acl.back());
    }
    if (stored.empty()) stored = {open};
    return {acl, std::set(acl.begin(), acl.end()) == std::set(stored.begin(), stored.end())};
}

TEST(KeeperAcls, NoRequestWithAnAclThatWouldBeStoredDifferentlyIsSent) {
    for (const unsigned seed : zk::test::SeedRange(300)) {
        std::mt19937 random(seed);
        const auto [acl, isStored] = randomAcl(random);
        const auto route = random() % 4;
        const bool isKeeper = random() % 4 != 0, waitsForHandshake = random() % 2 == 0;

        std::optional<ErrorCode> code;
        const auto done = [&code](const auto& result) { code = toErrorCode(result.error()); };
        const auto write = [&](Client& client) {
            if (route == 0) client.setAcl("/a", acl, -1, done);
            if (route == 1) client.create("/a", "", acl, jute::CreateMode::Persistent, done);
            if (route == 2) client.multi({SetDataOp{"/", ""}, CreateOp{"/a", "", acl}}, done);
            if (route == 3)
                client.request(OpCode::SetAcl, jute::encode(jute::SetAclRequest{"/a", acl, -1}), done);
        };

        Script script;
        script.start();
        if (waitsForHandshake) script.use(write);
        script.connect();
        script.sent.clear();
        script.receive(Script::frame(
            encode(jute::ConnectResponse{0, 30000, 5, std::string(16, isKeeper ? '\0' : 'p'), false})));
        if (!waitsForHandshake) script.use(write);

        const bool isRefused = isKeeper && !isStored;
        EXPECT_EQ(script.requests().size(), isRefused ? 0U : 1U) << "seed " << seed;
        EXPECT_EQ(code, isRefused ? std::optional(ErrorCode::BadArguments) : std::nullopt) << "seed " << seed;
    }
}

TEST_F(ThirdPartyServers, AReadThatClosesTwoConnectionsIsNotSentAgain) {
    script.open();
    for (int attempt = 0; attempt < 2; ++attempt) {
        addWatch();
        EXPECT_EQ(ops(), Ops{OpCode::AddWatch});
        closeAndReconnect();
    }
    addWatch();
    EXPECT_EQ(ops(), Ops{});
    EXPECT_EQ(codes, (Codes{ErrorCode::ConnectionLoss, ErrorCode::Unimplemented, ErrorCode::Unimplemented}));
}

TEST_F(ThirdPartyServers, ACreateThatClosesTwoConnectionsSwitchesToTheOlderForm) {
    script.open();
    for (int attempt = 0; attempt < 2; ++attempt) {
        create();
        EXPECT_EQ(ops(), Ops{OpCode::Create2});
        closeAndReconnect();
    }
    EXPECT_EQ(codes, Codes(2, ErrorCode::ConnectionLoss)); // Either one may have been applied.
    create();
    EXPECT_EQ(ops(), Ops{OpCode::Create});
}

TEST_F(ThirdPartyServers, OrdinaryConnectionLossesDisableNothing) {
    script.open();
    for (int attempt = 0; attempt < 3; ++attempt) { // The server hangs before it closes the connection.
        addWatch();
        script.now += 2s;
        closeAndReconnect();
    }
    addWatch();
    script.reply(script.requests().at(0).xid, 1, jute::encode(jute::ErrorResponse{}));
    for (int attempt = 0; attempt < 3; ++attempt) { // The operation has worked before.
        addWatch();
        closeAndReconnect();
    }
    for (int attempt = 0; attempt < 3; ++attempt) { // The outcome of this write is unknown.
        create(jute::CreateMode::Container);
        closeAndReconnect();
    }
    EXPECT_EQ(std::ranges::count(codes, ErrorCode::ConnectionLoss), 9);
}

} // namespace
} // namespace zk::client
