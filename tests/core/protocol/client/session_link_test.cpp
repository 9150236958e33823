// What a session tells of its link while there is none, and of its ephemerals once it has expired.
#include "script.h"

namespace zk::client {
namespace {

using jute::ErrorCode;
using jute::OpCode;

std::string createdBody(const std::string& path, SessionId owner) {
    jute::Create2Response response;
    response.path = path;
    response.stat.ephemeralOwner = owner;
    return jute::encode(response);
}

void createEphemeral(Script& script, const std::string& path) {
    script.use(
        [&](Client& client) { client.create(path, "", jute::openAcl(), jute::CreateMode::Ephemeral, {}); });
    const auto requests = script.requests();
    script.reply(requests.back().xid, 5, createdBody(path, 0x77));
}

void expire(Script& script) {
    script.lose();
    script.connect();
    script.sent.clear();
    script.welcome(0s, 0);
}

TEST(SessionLink, AttemptsAreCountedUntilOneHolds) {
    Script script;
    script.start();
    EXPECT_EQ(script.session->status().failedAttempts, 0u);
    EXPECT_EQ(script.session->status().trying, script.dialled[0]);
    script.now += 2s;
    script.lose("refused");
    script.now += 1s;
    script.lose("refused");
    Status status = script.session->status();
    EXPECT_EQ(status.failedAttempts, 2u);
    EXPECT_EQ(status.trying, script.dialled[2]);
    EXPECT_EQ(status.disconnectedFor, Duration(3s));
    script.connect();
    script.sent.clear();
    script.welcome();
    status = script.session->status();
    EXPECT_EQ(status.failedAttempts, 0u);
    EXPECT_FALSE(status.trying);
    EXPECT_EQ(status.disconnectedFor, Duration(0));
}

TEST(SessionLink, TheTimeWithoutALinkCountsFromItsLoss) {
    Script script;
    script.open();
    script.now += 5s;
    script.lose();
    EXPECT_EQ(script.session->status().failedAttempts, 0u)
        << "a connection that was lost is no failed attempt";
    EXPECT_EQ(script.session->status().disconnectedFor, Duration(0));
    script.now += 4s;
    script.use([](Client&) {});
    EXPECT_EQ(script.session->status().disconnectedFor, Duration(4s));
}

TEST(SessionLink, ThePauseBeforeTheNextAttemptIsTold) {
    Script script(testOptions("a:1"));
    script.start();
    for (int each = 0; each < 6; ++each)
        script.lose("refused");
    const Duration pause = script.session->status().nextAttemptIn;
    EXPECT_GT(pause, Duration(0));
    EXPECT_EQ(pause, script.dialAt - script.now);
    script.now = script.dialAt;
    script.use([](Client&) {});
    EXPECT_EQ(script.session->status().nextAttemptIn, Duration(0));
}

TEST(SessionLink, AnExpiredSessionNamesTheEphemeralsThatItHad) {
    Script script;
    script.open();
    createEphemeral(script, "/a");
    createEphemeral(script, "/b");
    createEphemeral(script, "/c");
    script.use([](Client& client) { client.remove("/b", -1, {}); });
    script.reply(script.requests().back().xid, 6);
    script.use([](Client& client) { client.multi({DeleteOp{"/c"}}, {}); });
    const auto requests = script.requests();
    ASSERT_EQ(requests.back().op, OpCode::Multi);
    EXPECT_TRUE(script.session->status().lostEphemerals.empty()) << "nothing is lost yet";
    expire(script);
    EXPECT_EQ(script.session->status().state, SessionState::Expired);
    EXPECT_EQ(script.session->status().lostEphemerals, (std::vector<std::string>{"/a", "/c"}))
        << "whether /c went is not known";
}

TEST(SessionLink, PersistentZnodesAreNotLost) {
    Script script;
    script.open();
    script.use([](Client& client) {
        client.create("/kept", "", jute::openAcl(), jute::CreateMode::Persistent, {});
    });
    script.reply(script.requests().back().xid, 5, createdBody("/kept", 0));
    expire(script);
    EXPECT_TRUE(script.session->status().lostEphemerals.empty());
}

TEST(SessionLink, NoMoreEphemeralsAreKeptThanTheLimit) {
    Script script;
    script.open();
    for (std::size_t each = 0; each < kEphemeralsKept + 2; ++each)
        createEphemeral(script, "/" + std::to_string(each));
    expire(script);
    EXPECT_EQ(script.session->status().lostEphemerals.size(), kEphemeralsKept);
}

} // namespace
} // namespace zk::client
