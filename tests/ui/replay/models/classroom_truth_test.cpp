// Checks what the classroom states about simulations and real labs, under seeded random faults and in fixed
// cases. VIV_SEEDS and VIV_FIRST_SEED select the seeds.
#include "control/attached.h"
#include "control/control.h"
#include "health/chart.h"
#include "local/lab.h"
#include "net/dialer.h"
#include "sim/sim_ensemble.h"
#include "tests/seeds.h"
#include "tests/ui/diagram/models/drawn_texts.h"
#include "tests/ui/replay/models/classroom_checker.h"
#include "tests/ui/support/random_faults.h"
#include "ui/diagram/models/diagram.h"
#include "ui/diagram/models/diagram_logs_columns.h"
#include "ui/labs/models/open_lab.h"
#include "ui/replay/models/classroom_ensemble.h"
#include "ui/replay/models/recorded_zxids.h"
#include "ui/replay/models/replay_text.h"

#include <gtest/gtest.h>

#include <QTest>

#include <algorithm>
#include <iostream>
#include <random>
#include <vector>

namespace viv::test {
namespace {

using zk::trace::Event;
using zk::trace::ServerState;

void checkRandomFaults(bool isReal, unsigned defaultSeeds) {
    TruthCounts counts;
    for (const unsigned seed : zk::test::SeedRange(defaultSeeds)) {
        const FaultScenario scenario = randomFaults(std::uint64_t(seed), isReal);
        const auto opened =
            isReal ? zk::local::openReal(scenario.options) : zk::sim::openSimulation(scenario.options);
        ASSERT_TRUE(opened) << opened.error().message();
        checkScenario(*opened, scenario, counts);
    }

    std::cout << counts.faults << " faults, " << counts.elections << " elections, " << counts.steps
              << " steps, " << counts.followers << " followers, " << counts.comparisons << " comparisons, "
              << counts.quorums << " counts of voters, " << counts.votes << " old votes, " << counts.tallies
              << " tallies, " << counts.predictions << " predictions, " << counts.writes << " writes, "
              << counts.followerFaults << " faults without an election, " << counts.reasons << " reasons, "
              << counts.laterRounds << " better votes of a later round\n";
    if (zk::test::usesDefaultSeeds() && defaultSeeds > 2) {
        EXPECT_GT(std::min({counts.followers, counts.comparisons, counts.quorums, counts.tallies,
                            counts.predictions, counts.writes, counts.lanes, counts.followerFaults,
                            counts.reasons}),
                  0);
    }
}

TEST(ClassroomTruth, HoldsInSimulations) {
    checkRandomFaults(false, 18);
}

// In this scenario, paused server 4 is stopped. It first processes its queued votes and changes its own.
TEST(ClassroomTruth, HoldsWhenAServerVotesAndStopsAtTheSameTime) {
    const FaultScenario scenario = randomFaults(70, false);
    const auto opened = zk::sim::openSimulation(scenario.options);
    ASSERT_TRUE(opened) << opened.error().message();

    TruthCounts counts;
    checkScenario(*opened, scenario, counts);
    EXPECT_GT(counts.tallies, 0);
}

// The control port is how a console attaches to a lab in another process.
TEST(ClassroomTruth, ALabRemembersTheElectionsBeforeTheConsoleAttached) {
    using Kind = FaultStep::Kind;
    const auto opened = zk::local::openReal({.servers = 3, .tickTimeMs = 500});
    ASSERT_TRUE(opened) << opened.error().message();
    const auto port = zk::control::ControlServer::open(*opened->ensemble, "token");
    ASSERT_TRUE(port) << port.error().message();

    FaultDriver driver(*opened->ensemble);
    for (const Kind kind : {Kind::StartAll, Kind::CrashLeader, Kind::Recover, Kind::AddVoter}) {
        driver.apply({kind});
        ASSERT_TRUE(driver.settle());
    }

    const auto attached = zk::control::attach((*port)->port(), "token", kPatience);
    ASSERT_TRUE(attached) << attached.error().message();
    LiveEnsemble live(*attached, true);
    ClassroomEnsemble ensemble(live, nullptr);
    const Recording& recording = ensemble.recording();
    ASSERT_TRUE(QTest::qWaitFor([&] { return !recording.elections().empty(); }, kPatienceMs));

    const Replay& first = recording.elections().front();
    EXPECT_TRUE(ReplayText::bannerOf(first).startsWith(QLatin1String("Replay: Start of server")));
    EXPECT_EQ(recording.sceneAt(first.until()).voters(), 3);
    EXPECT_EQ(recording.sceneAt(recording.end()).voters(), 4);
    EXPECT_TRUE(std::ranges::any_of(recording.elections(), [](const Replay& election) {
        return std::ranges::count(election.steps, ReplayStep::Kind::Crashed, &ReplayStep::kind) > 0;
    }));
}

// Leader 5 and server 4 are cut off under load. The samples of the other three are older than their logs.
TEST(ClassroomTruth, SampledLogsShowNoCommitOnAMinorityAndDoNotGrowAcrossACut) {
    const Instant cut(std::chrono::seconds(1)), timeout(std::chrono::seconds(11));
    std::vector<zk::ensemble::ServerView> servers(5);
    for (Sid sid = 0; zk::ensemble::ServerView & server : servers) {
        server.sid = ++sid;
        server.state = sid == 5 ? ServerState::Leading : ServerState::Following;
        server.serving = true;
        server.epoch = 1;
        server.zxid = zk::Zxid(1, 7);
    }

    for (std::uint32_t seed = 1; seed <= 20; ++seed) {
        std::mt19937 random(seed);
        const zk::Zxid committed(1, std::uint32_t(8 + random() % 40));
        const zk::Zxid logged(committed.value + std::int64_t(random() % 3));
        const Sid fastest = Sid(1 + random() % 3);

        Recording recording;
        recording.begin(servers, {});
        for (const Sid sid : {4, 5})
            recording.recordEvents({{cut, {}, sid, zk::trace::Committed{committed}}});
        for (const Sid sid : {1, 2, 3})
            recording.setLink({cut, 5, sid, true});
        const auto isDrawnCommitted = [&] {
            return logGridOf({.recording = recording, .moment = cut}).rows.at(3).cells.back().entry.committed;
        };
        EXPECT_FALSE(isDrawnCommitted()) << seed;
        const Frame sampled = layOutDiagram({.recording = recording, .moment = cut}, {1300, 520});
        EXPECT_EQ(drawnTexts(sampled, QStringLiteral("vote:4")).value(2).startsWith(u'≈'),
                  committed.counter() >= 10);

        const std::vector<Event> looking{
            {timeout, {}, fastest, zk::trace::StateChanged{ServerState::Looking, logged, 1, {}}}};
        recording.recordEvents(looking);
        recording.correctSampledLogs(looking);
        EXPECT_TRUE(isDrawnCommitted()) << seed;
        EXPECT_EQ(recording.sceneAt(cut).servers.at(fastest).zxid, logged) << seed;
        EXPECT_EQ(recording.sceneAt(cut).servers.at(5).zxid, logged) << seed;
    }
}

// Server 1 rejoins a busy leader, and receives transactions that are newer than the leader's latest sample.
TEST(ClassroomTruth, ARejoiningFollowerDoesNotCommitBeforeItsSampledLeader) {
    std::vector<zk::ensemble::ServerView> servers(3);
    for (Sid sid = 0; zk::ensemble::ServerView & server : servers) {
        server.sid = ++sid;
        server.state = sid == 3 ? ServerState::Leading : ServerState::Following;
        server.serving = sid != 1;
        server.epoch = 1;
        server.zxid = zk::Zxid(1, 7);
    }

    const Instant at(std::chrono::seconds(1));
    Recording recording;
    recording.begin(servers, {});
    recording.recordEvents(
        {{at, {}, 1, zk::trace::SyncStarted{1, zk::jute::PacketType::Diff, zk::Zxid(1, 9)}},
         {at, {}, 1, zk::trace::SyncFinished{1, zk::Zxid(1, 9)}},
         {at, {}, 1, zk::trace::Serving{1}}});
    EXPECT_TRUE(logGridOf({.recording = recording, .moment = at}).rows.at(0).cells.back().entry.committed);
    expectNoCommitBeforeTheLeader(recording, at);
}

// Server 3 has logged a write that the others lack. It follows their new leader, but has not truncated yet.
TEST(ClassroomTruth, TheChartKeepsEachServerInItsOwnEpoch) {
    for (const std::uint32_t last : {1U, 2692U}) {
        std::vector<zk::ensemble::ServerView> servers(3);
        for (Sid sid = 0; zk::ensemble::ServerView & server : servers) {
            server.sid = ++sid;
            server.state = ServerState::Looking;
            server.epoch = 2;
            server.zxid = zk::Zxid(2, 0);
        }

        const Instant at(std::chrono::seconds(1));
        Recording recording;
        recording.begin(servers, {});
        recording.recordEvents(
            {{at, {}, 2, zk::trace::StateChanged{ServerState::Leading, {2, last}, 2, {}}},
             {at, {}, 2, zk::trace::Serving{3}},
             {at, {}, 2, zk::trace::Committed{{3, 0}}},
             {at, {}, 1, zk::trace::StateChanged{ServerState::Following, {3, 0}, 3, {}}},
             {at, {}, 3, zk::trace::StateChanged{ServerState::Following, {2, last + 1}, 2, {}}}});
        const auto history =
            RecordedZxids(recording).history(at + std::chrono::seconds(2), std::chrono::minutes(1));
        expectLinesInTheirOwnEpochs(history);

        const auto lines =
            zk::health::sharedRuns(history, zk::health::chartOf(history, zk::health::Metric::Zxid).runs);
        EXPECT_EQ(std::ranges::count(lines, history.to.ms,
                                     [](const auto& run) { return run.points.back().time.ms; }),
                  2);
        const auto ends = zk::health::chartEnds(history);
        ASSERT_EQ(ends.size(), 2U);
        EXPECT_EQ(ends.front().zxid, zk::Zxid(3, 0));
        EXPECT_EQ(ends.back().zxid, zk::Zxid(2, last + 1));
    }
}

TEST(ClassroomTruth, AWriteIsReplayedOnASecuredLabAndThroughItsControlPort) {
    zk::ensemble::LabOptions options;
    options.data = zk::ensemble::LabOptions::Data::Temporary;
    options.servers = 3;
    options.clientPort = 0;
    options.tls = options.sasl = true;
    const auto opened = zk::local::openLab(options);
    ASSERT_TRUE(opened) << opened.error().message();
    FaultDriver driver(*opened->ensemble);
    driver.apply({FaultStep::Kind::StartAll});
    ASSERT_TRUE(driver.settle());

    const auto port = zk::control::ControlServer::open(*opened->ensemble, "token");
    ASSERT_TRUE(port) << port.error().message();
    const auto attached = zk::control::attach((*port)->port(), "token", kPatience);
    ASSERT_TRUE(attached) << attached.error().message();

    for (const bool isAttached : {false, true}) {
        LiveEnsemble live(isAttached ? *attached : opened->ensemble, isAttached);
        ASSERT_TRUE(live.view().clientTls && live.view().clientSasl);
        ClassroomEnsemble ensemble(live, zk::net::makeDialer());
        ensemble.writeAt(1);

        const auto isReplayed = [](const Replay* replay) {
            return replay->write && replay->write->outcome == Recording::Write::Outcome::Succeeded &&
                   replay->steps.back().progress.committed.contains(1) &&
                   replay->steps.back().progress.acknowledged.size() >= 2;
        };
        EXPECT_TRUE(
            QTest::qWaitFor([&] { return std::ranges::any_of(ensemble.replays(), isReplayed); }, kPatienceMs))
            << "Attached: " << isAttached;
    }
}

TEST(ClassroomTruth, AHandoverIsNotAnElection) {
    using enum FaultStep::Kind;
    for (const unsigned seed : zk::test::SeedRange(3)) {
        FaultScenario scenario;
        scenario.steps = {{StartAll}, {RemoveLeader}, {RemoveLeader}};
        scenario.options.servers = 4 + int(seed % 2);
        scenario.options.observers = int(seed % 3);
        scenario.options.tickTimeMs = 500;
        const auto opened = zk::local::openReal(scenario.options);
        ASSERT_TRUE(opened) << opened.error().message();

        TruthCounts counts;
        checkScenario(*opened, scenario, counts);
        EXPECT_GT(counts.handovers, 0);
    }
}

TEST(ClassroomTruth, HoldsInRealLabs) {
    checkRandomFaults(true, 9);
}

} // namespace
} // namespace viv::test
