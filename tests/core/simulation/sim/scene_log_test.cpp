// Tests the logs that an ElectionScene derives from the events of simulated servers.
#include "base/error_message.h"
#include "ensemble/election_scene.h"
#include "sim/nemesis.h"
#include "sim/rewindable_world.h"
#include "sim/session.h"
#include "sim/workload.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace zk::sim {
namespace {

using ensemble::ElectionScene;
using ensemble::LogEntry;
using ensemble::LogSync;
using ensemble::SceneLog;
using ensemble::SceneServer;
using ensemble::Verb;
using jute::PacketType;

// Formats a log as "… 1.1 createSession, (1.2 /a)". Uncommitted entries are in parentheses.
std::string logText(const std::vector<LogEntry>& entries, bool hasEarlier = false) {
    std::string text;
    for (const LogEntry& entry : entries) {
        std::string one = std::to_string(entry.zxid.epoch()) + "." + std::to_string(entry.zxid.counter());
        if (!entry.operation.empty()) one += " " + (entry.path.empty() ? entry.operation : entry.path);
        text += (text.empty() ? "" : ", ") + (entry.committed ? one : "(" + one + ")");
    }
    return hasEarlier ? "… " + text : text;
}

std::string logText(const ElectionScene& scene, Sid sid) {
    const SceneLog& log = scene.servers.at(sid).log;
    return logText(log.entries, log.hasEarlier);
}

ElectionScene sceneOfServers(int count) {
    ElectionScene scene;
    for (Sid sid = 1; sid <= count; ++sid)
        scene.setSeat(sid, {});
    return scene;
}

// Three servers have committed a session and /a. Server 3 is the leader, and the client uses server 1.
class SceneLogs : public testing::Test {
  protected:
    void begin(int servers = 3, int observers = 0, bool offersTruncation = true) {
        WorldOptions options;
        options.servers = servers;
        options.observers = observers;
        options.network.electionLoss = 0;
        options.electionWay = config::ElectionWay::Patient;
        options.configure = [offersTruncation](config::ServerConfig& config) {
            config.offersTruncation = offersTruncation;
            config.maxSessionTimeout = std::chrono::hours(1);
        };

        scene = sceneOfServers(std::max(servers + observers, 1));
        world = std::make_unique<RewindableWorld>(options, [this](const trace::Event& event) {
            events.push_back(event);
            scene.applyEvent(event);
        });
        for (const ensemble::ServerView& server : scene.views())
            act(Verb::Start, server.sid);
        settle();

        client::Options client;
        client.connect.servers = {addressOf(1)};
        client.sessionTimeout = std::chrono::seconds(30);
        session = std::make_unique<SimSession>(*world, client);
        create("/a");
    }
    void act(Verb verb, Sid sid) { EXPECT_EQ(errorMessage(world->act(verb, sid)), ""); }
    bool runUntil(const std::function<bool()>& condition, Duration limit = std::chrono::seconds(10)) {
        const Instant end = world->now() + limit;
        while (!condition() && world->now() < end)
            world->step(end);
        return condition();
    }
    void settle() {
        runUntil([] { return false; }, std::chrono::seconds(1));
    }
    void create(const std::string& path) {
        ASSERT_TRUE(runUntil([&] { return session->status().state == client::SessionState::Connected; }));
        session->use([&](client::Client& client) {
            client.create(path, "", jute::openAcl(), jute::CreateMode::Persistent,
                          [](const Result<client::Created>&) {});
        });
        settle();
    }
    // The leader stops with a transaction that no other server has, and server 2 takes over.
    void deposeLeader() {
        act(Verb::Crash, 3);
        settle();
        act(Verb::Advance, 3);
    }
    const SceneServer& server(Sid sid) const { return scene.servers.at(sid); }
    // Replays the events, without those that `isOmitted` selects.
    ElectionScene replay(const std::function<bool(const trace::Event&)>& isOmitted) const {
        ElectionScene other = sceneOfServers(static_cast<int>(scene.servers.size()));
        for (const trace::Event& event : events)
            if (!isOmitted(event)) other.applyEvent(event);
        return other;
    }

    std::vector<trace::Event> events;
    ElectionScene scene;
    std::unique_ptr<RewindableWorld> world;
    std::unique_ptr<SimSession> session;
};

TEST_F(SceneLogs, EveryKindOfServerReportsItsEntries) {
    begin(3, 1);
    for (Sid sid = 1; sid <= 4; ++sid) {
        EXPECT_EQ(logText(scene, sid), "1.1 createSession, 1.2 /a") << sid;
        EXPECT_EQ(std::ranges::count_if(events,
                                        [sid](const auto& event) {
                                            return event.server == sid && event.template is<trace::Logged>();
                                        }),
                  2);
        EXPECT_EQ(server(sid).zxid, Zxid(1, 2));
        EXPECT_EQ(server(sid).epoch, 1);
    }
    EXPECT_EQ(server(4).log.entries.back().operation, "create");
    EXPECT_EQ(server(4).log.entries.back().session, session->status().session);
}

TEST_F(SceneLogs, AStandaloneServerKeepsOnlyTheLastEntries) {
    begin(0);
    EXPECT_EQ(logText(scene, 1), "0.1 createSession, 0.2 /a");
    for (std::size_t number = 0; number < SceneLog::kMostEntries; ++number)
        create("/" + std::string(200, 'x') + std::to_string(number));
    EXPECT_EQ(server(1).log.entries.size(), SceneLog::kMostEntries);
    EXPECT_TRUE(server(1).log.hasEarlier);
    EXPECT_TRUE(server(1).log.entries.back().path.starts_with("/xxx"));
    EXPECT_LE(server(1).log.entries.back().path.size(), trace::kForeignLimit);
}

TEST_F(SceneLogs, TruncIsShownBeforeItIsApplied) {
    begin();
    deposeLeader();
    create("/new");
    const std::string before = "1.1 createSession, 1.2 /a, (1.3 /only-on-3)";
    EXPECT_EQ(logText(scene, 3), before);
    act(Verb::Start, 3);
    ASSERT_TRUE(runUntil([&] { return server(3).log.sync.has_value(); }));
    const LogSync sent = *server(3).log.sync;
    EXPECT_EQ(server(3).phase, ensemble::Phase::Discovery) << "the packet is still in flight";
    EXPECT_EQ(sent.method, PacketType::Trunc);
    EXPECT_EQ(sent.leader, 2);
    EXPECT_EQ(sent.zxid, Zxid(1, 2));
    EXPECT_EQ(sent.before, Zxid(1, 3));
    EXPECT_EQ(sent.applied, kNever);
    EXPECT_EQ(logText(sent.removed), "(1.3 /only-on-3)");
    EXPECT_EQ(logText(scene, 3), before);

    ASSERT_TRUE(runUntil([&] { return server(3).log.sync->applied != kNever; }));
    EXPECT_EQ(logText(scene, 3), "1.1 createSession, 1.2 /a");
    EXPECT_EQ(server(3).zxid, Zxid(1, 2));
    settle();
    EXPECT_EQ(logText(scene, 3), "1.1 createSession, 1.2 /a, 2.1 /new");
    EXPECT_EQ(server(3).log.sync->added, std::vector{Zxid(2, 1)});
}

TEST_F(SceneLogs, AfterTruncInANewEpochAllServersShowTheSameZxid) {
    begin();
    deposeLeader();
    act(Verb::Start, 3);
    settle();
    for (Sid sid = 1; sid <= 3; ++sid) {
        EXPECT_EQ(server(sid).zxid, Zxid(1, 2)) << sid;
        EXPECT_EQ(server(sid).epoch, 2) << sid;
    }
}

TEST_F(SceneLogs, ASnapshotThatReplacesTruncRemovesTheEntryToo) {
    begin(3, 0, false);
    deposeLeader();
    act(Verb::Start, 3);
    settle();
    EXPECT_EQ(server(3).log.sync->method, PacketType::Snap);
    EXPECT_EQ(logText(server(3).log.sync->removed), "(1.3 /only-on-3)");
    EXPECT_EQ(logText(scene, 3), "1.1 createSession, 1.2 /a");
}

TEST_F(SceneLogs, DiffAddsTheMissingEntriesAndSnapRestoresAWipedLog) {
    begin();
    act(Verb::Pause, 2);
    act(Verb::Crash, 2);
    EXPECT_EQ(server(2).phase, ensemble::Phase::Down);
    create("/b");
    EXPECT_EQ(logText(scene, 2), "1.1 createSession, 1.2 /a");
    act(Verb::Start, 2);
    settle();
    const std::string whole = "1.1 createSession, 1.2 /a, 1.3 /b";
    EXPECT_EQ(server(2).log.sync->method, PacketType::Diff);
    EXPECT_EQ(server(2).log.sync->added, std::vector{Zxid(1, 3)});
    EXPECT_EQ(logText(scene, 2), whole);

    act(Verb::Stop, 2);
    act(Verb::Wipe, 2);
    EXPECT_EQ(server(2).log, SceneLog());
    act(Verb::Start, 2);
    settle();
    EXPECT_EQ(server(2).log.sync->method, PacketType::Snap);
    EXPECT_NE(server(2).log.sync->applied, kNever);
    EXPECT_EQ(server(2).log.sync->added.size(), 3U);
    EXPECT_EQ(logText(scene, 2), whole);
}

TEST_F(SceneLogs, ANewLeaderCommitsItsHistoryOnceItHasAQuorum) {
    begin();
    for (Sid sid = 1; sid <= 3; ++sid)
        act(Verb::Stop, sid);
    act(Verb::Advance, 1);
    act(Verb::Start, 1);
    act(Verb::Start, 2);
    ASSERT_TRUE(runUntil([&] { return server(2).zxid == Zxid(1, 3); }));
    for (Sid sid = 1; sid <= 2; ++sid)
        EXPECT_EQ(logText(scene, sid), "1.1 createSession, 1.2 /a, (1.3 /only-on-1)") << sid;
    settle();
    for (Sid sid = 1; sid <= 2; ++sid)
        EXPECT_EQ(logText(scene, sid), "1.1 createSession, 1.2 /a, 1.3 /only-on-1") << sid;
}

TEST_F(SceneLogs, MissingEventsLeaveEntriesWithoutDetails) {
    begin();
    deposeLeader();
    create("/new");
    act(Verb::Start, 3);
    settle();
    const ElectionScene versionOne =
        replay([](const trace::Event& event) { return event.is<trace::Logged>(); });
    const ElectionScene withGap = replay([](const trace::Event& event) {
        const auto* const logged = event.as<trace::Logged>();
        return logged != nullptr && logged->zxid == Zxid(1, 1);
    });
    for (Sid sid = 1; sid <= 3; ++sid) {
        EXPECT_EQ(logText(versionOne, sid), "1.1, 1.2, 2.1") << sid;
        EXPECT_EQ(logText(withGap, sid), "1.1, 1.2 /a, 2.1 /new") << sid;
    }
}

TEST(SceneLogsOfOtherSources, EarlierHistoryAndPolledServersShowZxids) {
    ElectionScene scene = sceneOfServers(1);
    scene.servers[1].zxid = Zxid(4, 57);
    scene.servers[1].phase = ensemble::Phase::Broadcast;
    scene.startLog(1);
    EXPECT_EQ(logText(scene, 1), "… 4.57");

    ensemble::Seat polled;
    polled.inferred = true;
    scene.setSeat(2, polled);
    const auto report = [&](trace::What what) { scene.applyEvent({{}, {}, 2, std::move(what)}); };
    report(trace::StateChanged{trace::ServerState::Leading, Zxid(7, 0), 7, {}});
    EXPECT_EQ(logText(scene, 2), "… ");
    report(trace::StateChanged{trace::ServerState::Following, Zxid(7, 5), 7, {}});
    EXPECT_EQ(logText(scene, 2), "… 7.5");
    report(trace::Committed{Zxid(7, 7)});
    EXPECT_EQ(logText(scene, 2), "… 7.5, 7.6, 7.7");
    report(trace::Committed{Zxid(7, 4'000'000'000)});
    EXPECT_EQ(logText(scene, 2), "… 7.4000000000");
}

// Under random faults, every scene must agree with the servers, and end with identical committed logs.
TEST(SceneLogsOfOtherSources, RandomFaultsKeepTheSceneAccurate) {
    for (const std::uint64_t seed : zk::test::SeedRange(30)) {
        WorldOptions options;
        options.seed = seed;
        options.observers = 1;
        options.commitLogCount = seed % 2 == 0 ? 10 : 500;
        options.configure = [seed](config::ServerConfig& config) { config.offersTruncation = seed % 3 != 0; };
        World world(options);

        ElectionScene scene = sceneOfServers(4);
        std::set<Zxid> shownAsCommitted;
        world.onEvent([&](const trace::Event& event) { scene.applyEvent(event); });
        world.onTurn([&](Sid sid, const server::Node& node) {
            const SceneServer& shown = scene.servers.at(sid);
            if (node.state() == trace::ServerState::Crashed) return;
            EXPECT_EQ(shown.epoch, node.epoch());
            if (node.state() == trace::ServerState::Looking) {
                // A server that has lost data reports no zxid, and has an empty tree.
                EXPECT_EQ(shown.zxid.value_or(Zxid()), node.lastZxid());
            }

            for (const LogEntry& entry : shown.log.entries)
                if (entry.committed) shownAsCommitted.insert(entry.zxid);
            if (!shown.log.sync) return;
            for (const LogEntry& entry : shown.log.sync->removed)
                EXPECT_FALSE(shownAsCommitted.contains(entry.zxid)) << hex(entry.zxid);
        });

        for (const Sid sid : world.servers())
            world.start(sid);
        ClientObserver witness;
        SimClient client(world, witness, 0, 1, Rng(seed));
        client.start();
        Nemesis nemesis(world, {}, Rng(seed));
        nemesis.start();
        world.runFor(std::chrono::seconds(10));

        nemesis.makePeace();
        client.stop();
        world.runFor(std::chrono::seconds(30));

        const std::vector<LogEntry>& first = scene.servers.at(1).log.entries;
        for (const auto& [key, shown] : scene.servers) {
            const Sid sid = scene.idOf(key).value();
            EXPECT_EQ(shown.zxid, world.node(sid)->lastZxid());
            EXPECT_EQ(logText(shown.log.entries), logText(first)) << sid;
        }
        EXPECT_TRUE(std::ranges::all_of(first, &LogEntry::committed));
    }
}

} // namespace
} // namespace zk::sim
