#include "health/command_risk.h"
#include "health/ownership.h"
#include "health/sessions.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace zk::health {
namespace {

class SessionTrackerTest : public testing::Test {
  protected:
    using Status = SessionInfo::Status;

    static ClientConnection connection(SessionId id, std::int64_t received = 0,
                                       std::int64_t established = 1) {
        return {id, "10.0.0.7", 50000, 10'000, received, received, 0, {established}, "PING"};
    }
    std::vector<SessionInfo> poll(const client::Address& member, int second, State state,
                                  std::optional<std::vector<ClientConnection>> connections = std::nullopt) {
        Sample sample;
        sample.at = Instant(std::chrono::seconds(second));
        sample.time = {std::int64_t{second} * 1000};
        sample.state = state;
        sample.connections = std::move(connections);
        return book.addSample(member, sample);
    }
    std::vector<SessionInfo> lists(const client::Address& member, int second,
                                   std::vector<ClientConnection> connections) {
        return poll(member, second, State::Following, std::move(connections));
    }
    SessionInfo only() {
        EXPECT_EQ(book.list()->size(), 1u);
        return book.list()->at(0);
    }

    const client::Address one{"zk1", 2181}, two{"zk2", 2181};
    SessionTracker book;
};

TEST_F(SessionTrackerTest, DerivesTheRateFromTwoSamplesOfOneConnection) {
    EXPECT_TRUE(book.list()->empty());
    lists(one, 0, {connection(7, 100), connection(0)});
    EXPECT_FALSE(only().requestsPerSecond);
    lists(one, 5, {connection(7, 600)});
    EXPECT_EQ(only().requestsPerSecond, 100.0);
    lists(one, 10, {connection(7, 3)}); // The counters were reset.
    EXPECT_FALSE(only().requestsPerSecond);
    EXPECT_EQ(only().firstSeen.ms, 0);
    EXPECT_EQ(only().lastSeen.ms, 10'000);
}

TEST_F(SessionTrackerTest, SharesTheListUntilItChanges) {
    lists(one, 0, {connection(9), connection(-3), connection(4)});
    const SessionList first = book.list();
    EXPECT_TRUE(std::ranges::is_sorted(*first, {}, &SessionInfo::id));
    EXPECT_EQ(book.list(), first);
    book.setMonitorSession(4);
    EXPECT_TRUE(book.list()->at(1).isMonitor);
    EXPECT_FALSE(first->at(1).isMonitor);
}

TEST_F(SessionTrackerTest, RemembersTheAddressOfAnEndedSession) {
    lists(one, 0, {connection(7)});
    EXPECT_TRUE(lists(one, 5, {}).empty());
    EXPECT_TRUE(lists(one, 15, {}).empty());
    EXPECT_EQ(only().status, Status::Unknown);
    EXPECT_EQ(lists(one, 20, {}).size(), 1u);
    EXPECT_TRUE(lists(one, 25, {}).empty());
    EXPECT_EQ(only().status, Status::Ended);
    EXPECT_EQ(only().host, "10.0.0.7");
    EXPECT_EQ(only().server, one);
    lists(two, 30, {connection(7)});
    EXPECT_EQ(only().status, Status::Connected);
}

TEST_F(SessionTrackerTest, FollowsASessionThatMovesWhileItsOldConnectionIsStillListed) {
    lists(one, 0, {connection(7, 900, 1)});
    lists(two, 5, {connection(7, 10, 2)});
    lists(one, 5, {connection(7, 900, 1)});
    EXPECT_EQ(only().server, two);
    EXPECT_FALSE(only().requestsPerSecond);
    lists(two, 10, {connection(7, 20, 2)});
    EXPECT_EQ(only().requestsPerSecond, 2.0);
}

TEST_F(SessionTrackerTest, AMoveDoesNotEndASessionIfTheIntervalExceedsItsTimeout) {
    lists(one, 0, {connection(7)});
    lists(two, 60, {});
    EXPECT_TRUE(lists(one, 60, {}).empty());
    EXPECT_TRUE(lists({"zk3", 2181}, 120, {}).empty());
    EXPECT_TRUE(lists(two, 120, {connection(7)}).empty());
    EXPECT_TRUE(lists(one, 120, {}).empty());
    EXPECT_EQ(only().status, Status::Connected);
}

TEST_F(SessionTrackerTest, SessionsOfASilentMemberAreUnknownAndNeverReportedAsEnded) {
    lists(two, 0, {});
    lists(one, 0, {connection(7)});
    poll(one, 5, State::NotResponding);
    EXPECT_TRUE(poll(one, 300, State::NotResponding).empty());
    EXPECT_EQ(only().status, Status::Unknown);
    EXPECT_TRUE(poll(one, 700, State::NotResponding).empty());
    EXPECT_EQ(only().status, Status::Ended);
}

TEST_F(SessionTrackerTest, ASessionMayHaveMovedToAMemberThatDoesNotListItsClients) {
    poll(two, 0, State::Leading);
    lists(one, 0, {connection(7)});
    lists(one, 5, {});
    EXPECT_TRUE(lists(one, 60, {}).empty());
    EXPECT_EQ(only().status, Status::Unknown);
}

TEST_F(SessionTrackerTest, NoSessionExpiresWithoutAQuorum) {
    lists(one, 0, {connection(7)});
    poll(one, 5, State::NotServing);
    EXPECT_TRUE(poll(one, 3600, State::NotServing).empty());
    EXPECT_TRUE(lists(one, 3605, {}).empty());
    EXPECT_EQ(lists(one, 3620, {}).size(), 1u);
}

TEST_F(SessionTrackerTest, SessionsOfAServerThatIsNoLongerPolledNeverEnd) {
    lists(two, 0, {connection(7)});
    book.remove(two);
    for (const int second : {5, 60, 3600}) {
        EXPECT_TRUE(lists(one, second, {}).empty());
        EXPECT_EQ(only().status, Status::Unknown);
    }

    lists(one, 3605, {connection(7)});
    EXPECT_EQ(only().status, Status::Connected);
}

TEST_F(SessionTrackerTest, KeepsALimitedNumberOfSessions) {
    std::vector<ClientConnection> many;
    for (SessionId id = 100; many.size() <= SessionTracker::kOpenKept; ++id)
        many.push_back(connection(id));
    lists(two, 0, {connection(1)});
    book.remove(two);
    lists(one, 0, many);
    EXPECT_EQ(book.list()->size(), SessionTracker::kOpenKept + 1);
    book.remove(one);
    EXPECT_EQ(book.list()->size(), SessionTracker::kEndedKept);
    EXPECT_NE(book.list()->front().id, 1);
}

using OwnedList = std::vector<std::string>;

TEST(Ownership, ParsesTheDumpOfZooKeeper) {
    const auto parsed = parseEphemerals("SessionTracker dump:\r\nGlobal Sessions(1):\r\n0x5\t30000ms\r\n"
                                        "ephemeral nodes dump:\r\nSessions with Ephemerals (2):\r\n"
                                        "0x100000a:\r\n\t/b c\r\n\t/a\r\n0xff00000000000001:\r\n\t/z\r\n"
                                        "Connections dump:\r\n\tip: /127.0.0.1:5 sessionId: 0x5\r\n");
    ASSERT_TRUE(parsed);
    ASSERT_EQ(parsed->size(), 2u);
    EXPECT_EQ(parsed->at(0x100000a).paths, (OwnedList{"/a", "/b c"}));
    EXPECT_EQ(parsed->begin()->second.paths, OwnedList{"/z"});
    EXPECT_EQ(hex(parsed->begin()->first), "0xff00000000000001");
}

TEST(Ownership, ParsesTheDumpOfKeeper) {
    const auto parsed = parseEphemerals("Sessions dump (2):\n0x0000000000000001\n0x0000000000000002\n"
                                        "Sessions with Ephemerals (1):\n0x0000000000000002\n\t/is_active\n");
    ASSERT_TRUE(parsed);
    ASSERT_EQ(parsed->size(), 1u);
    EXPECT_EQ(parsed->at(2).paths, OwnedList{"/is_active"});
}

TEST(Ownership, ParsesWatchesAndTheAdminServer) {
    EXPECT_EQ(parseWatches("0x1\n\t/a\n\t/b\n0x2\n\n")->at(1).count, 2u);
    EXPECT_TRUE(parseWatches("\n")->empty());
    EXPECT_EQ(parseWatches(R"({"session_id_to_watched_paths": {"-5": ["/a"]}, "error": null})")->at(-5).paths,
              OwnedList{"/a"});
    EXPECT_EQ(parseEphemerals(R"({"session_id_to_ephemeral_paths": {"26": ["/b", "/a"]}})")->at(26).paths,
              (OwnedList{"/a", "/b"}));
}

TEST(Ownership, RejectsOtherResponses) {
    for (const char* text :
         {"This ZooKeeper instance is not currently serving requests\n", "0xzz\n", "\t/a\n", "{", "{}",
          R"({"error": "Unknown command"})", R"({"session_id_to_watched_paths": {"x": []}})"}) {
        EXPECT_FALSE(parseEphemerals(text)) << text;
        EXPECT_FALSE(parseWatches(text)) << text;
    }
    EXPECT_EQ(parseWatches("busy\x1b[2J\nmore").error().message(), "Unexpected response: busy\\x1b[2J");
}

TEST(Ownership, CountsMorePathsThanItKeeps) {
    std::string text = "0x1\n";
    for (std::size_t index = 0; index <= OwnedPaths::kPathsKept; ++index)
        text += "\t/" + std::to_string(index) + '\n';
    const OwnedPaths owned = parseWatches(text)->at(1);
    EXPECT_EQ(owned.count, OwnedPaths::kPathsKept + 1);
    EXPECT_EQ(owned.paths.size(), OwnedPaths::kPathsKept);
}

TEST(Ownership, MapsPathsIntoTheChroot) {
    EXPECT_EQ(pathInChroot("/app/a", ""), "/app/a");
    EXPECT_EQ(pathInChroot("/app/a", "/app"), "/a");
    EXPECT_EQ(pathInChroot("/app", "/app"), "/");
    EXPECT_FALSE(pathInChroot("/apple", "/app"));
    EXPECT_FALSE(pathInChroot("no path", ""));
}

TEST(CommandRisks, OnlyKnownReadsAreHarmless) {
    const auto word = [](const char* text) { return riskOf({Command::Kind::Word, text}); };
    const auto http = [](const char* text) { return riskOf({Command::Kind::AdminServer, text}); };
    for (const char* text : {"srvr", "mntr", "cons", "wchs", "lgif"})
        EXPECT_EQ(word(text), CommandRisk::None) << text;
    for (const char* text : {"dump", "wchc", "wchp"})
        EXPECT_EQ(word(text), CommandRisk::Expensive) << text;
    for (const char* text : {"srst", "crst", "rcvr", "rqld", "ydld", "csnp", "rclc", "clrs", "abcd"})
        EXPECT_EQ(word(text), CommandRisk::ChangesState) << text;
    EXPECT_EQ(word("stmk"), CommandRisk::Refused);
    EXPECT_EQ(http("monitor?x=1"), CommandRisk::None);
    EXPECT_EQ(http("watches_by_path"), CommandRisk::Expensive);
    for (const char* text : {"snapshot?streaming=false", "snap", "restore", "stat_reset", "orst",
                             "shed_connections", "ruok/../srst", "%73rst"})
        EXPECT_EQ(http(text), CommandRisk::ChangesState) << text;
}

} // namespace
} // namespace zk::health
