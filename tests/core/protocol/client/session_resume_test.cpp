// Servers that close the connection instead of resuming a session: without a quorum, lagging, or recreated.
#include "script.h"

#include <map>

namespace zk::client {
namespace {

enum class Member {
    Down,
    NoQuorum,
    Lagging,   // It refuses the client's zxid, but its ensemble has the session.
    Recreated, // It refuses the client's zxid, and does not know the session.
    Serving,
    Expiring, // It is up to date, and the session has expired.
};

// A session that has seen a write and has then lost its connection. Its timeout is 30 s.
class Outage : public Script {
  public:
    explicit Outage(std::string_view servers) : Script(testOptions(servers)) {
        open();
        use([](Client& client) { client.sync("/", [](const Result<void>&) {}); });
        reply(requests()[0].xid, 0x200);
        lose();
    }
    Status status() const { return session->status(); }
    // Answers the client's attempts until it connects or gives up, or for at most `time`.
    void run(const std::map<std::string, Member>& members, Duration time) {
        for (const Instant end = now + time; now < end && status().state == SessionState::Connecting;)
            answer(members.at(dialled.back().host));
    }
    void answer(Member member) {
        now = std::max(now, dialAt);
        if (member == Member::Down) return lose("connection refused");
        connect();
        const bool isProbe = hello().lastZxidSeen == Zxid();
        if (isProbe) probes.push_back(now);
        const bool isBehind = member == Member::Lagging || member == Member::Recreated;
        if (member == Member::NoQuorum || (isBehind && !isProbe)) return lose("the connection was closed");
        if (member == Member::Recreated || member == Member::Expiring)
            welcome(0ms, 0);
        else
            welcome();
        if (isProbe) {
            EXPECT_EQ(status().state, SessionState::Connecting) << "a probe must not be used for requests";
        }
    }

    std::vector<Instant> probes;
};

TEST(SessionResume, ARecreatedServerEndsTheSessionAfterItsTimeoutAndIsNamed) {
    Outage outage("a:1");
    outage.run({{"a", Member::Recreated}}, 24s);
    EXPECT_EQ(outage.status().state, SessionState::Connecting);
    EXPECT_NE(outage.status().lastError.english().find("a:1 did not resume the session"), std::string::npos);
    outage.run({{"a", Member::Recreated}}, 20s);
    ASSERT_EQ(outage.status().state, SessionState::Expired);
    std::string error;
    outage.use([&](Client& client) {
        client.sync("/", [&](const Result<void>& result) { error = result.error().message(); });
    });
    EXPECT_TRUE(error.starts_with("a:1 does not know the session, and its data is older than zxid 0x200"))
        << error;
}

TEST(SessionResume, AMajorityOfRecreatedServersEndsTheSession) {
    Outage outage("a:1,b:2,c:3");
    outage.run({{"a", Member::Recreated}, {"b", Member::Down}, {"c", Member::Recreated}}, 1min);
    EXPECT_EQ(outage.status().state, SessionState::Expired);
}

TEST(SessionResume, TheSessionOutlastsLaggingMembersALostQuorumAndOneEmptyServer) {
    for (const Member first : {Member::Lagging, Member::NoQuorum, Member::Recreated}) {
        for (const Member others : {Member::Down, Member::NoQuorum, Member::Lagging}) {
            Outage outage("a:1,b:2,c:3");
            outage.run({{"a", first}, {"b", others}, {"c", others}}, 1h);
            ASSERT_EQ(outage.status().state, SessionState::Connecting);
            outage.run({{"a", first}, {"b", Member::Serving}, {"c", others}}, 10s);
            EXPECT_EQ(outage.status().state, SessionState::Connected);
            EXPECT_EQ(outage.status().session, 0x77);
        }
    }
}

// A server that was restored from a backup can still have the session.
TEST(SessionResume, ProbesDoNotKeepTheSessionAlive) {
    Outage outage("a:1");
    outage.run({{"a", Member::Lagging}}, 10min);
    ASSERT_GT(outage.probes.size(), 2U);
    for (std::size_t index = 1; index < outage.probes.size(); ++index)
        EXPECT_GE(outage.probes[index] - outage.probes[index - 1], 60s);
}

TEST(SessionResume, AnOrdinaryExpiryIsNotBlamedOnLostData) {
    Outage outage("a:1");
    while (outage.probes.empty())
        outage.answer(Member::NoQuorum);
    outage.answer(Member::NoQuorum); // The next attempt is a probe again.
    outage.run({{"a", Member::Expiring}}, 1min);
    EXPECT_EQ(outage.probes.size(), 2U);
    EXPECT_EQ(outage.status().state, SessionState::Expired);
    EXPECT_EQ(outage.status().lastError.english(), "the session has expired");
}

} // namespace
} // namespace zk::client
