// Scenarios in which a slow disk or back-pressure could break a guarantee. All checkers judge each of them.
#include "tests/core/simulation/sim/scripted_faults.h"
#include "tests/seeds.h"

namespace zk::sim {

namespace {

using namespace std::chrono_literals;
using Kind = ApplicationKind;

class Stalls : public testing::Test {
  protected:
    void add(ApplicationGroup group) { scenario.applications.push_back(group); }

    void addBulkWriters(Sid server) {
        scenario.buffers = scaledLimits();
        add({Kind::BulkWriter, 16, 8000ms, server});
    }

    void expectGuaranteesDuring(std::function<void(World&)> script) {
        scenario.script = std::move(script);
        for (const std::uint64_t seed : zk::test::SeedRange(4)) {
            const Outcome outcome = run({.seed = seed, .scenario = scenario});
            EXPECT_EQ(outcome.violations, std::vector<std::string>()) << "seed " << seed;
            EXPECT_GT(outcome.acknowledged, 10U);
        }
    }

    void expectGuaranteesWithDisk(Sid server, Duration delay, Duration lasting) {
        expectGuaranteesDuring([=](World& world) {
            world.setDiskDelay(server, delay);
            world.runFor(lasting);
        });
    }

    Scenario scenario{.applications = {{Kind::Writer, 1, 2400ms}, {Kind::Idle, 1, 8000ms}},
                      .faults = Scenario::Faults::Scripted};
};

TEST_F(Stalls, ALockFindsItsZnodeAfterReconnecting) {
    scenario.servers = 0;
    add({Kind::Lock, 2, 1200ms});
    expectGuaranteesWithDisk(1, 1500ms, 20s);
}

TEST_F(Stalls, AServerWithAHungDiskDoesNotWinEveryElection) {
    for (const Duration writingFor : {0ms, 1000ms})
        expectGuaranteesDuring([writingFor](World& world) {
            world.setDiskDelay(3, kHungDisk);
            world.runFor(writingFor);
            killAndRestart(world, 1);
            killAndRestart(world, 2);
            world.runFor(20s);
        });
}

TEST_F(Stalls, AFollowerRejoinsALeaderWithAHungDisk) {
    expectGuaranteesDuring([](World& world) {
        world.setDiskDelay(awaitServingLeader(world), kHungDisk);
        world.runFor(1s);
        killAndRestart(world, 1);
        world.runFor(20s);
    });
}

TEST_F(Stalls, ALeaderWhoseDiskBlocksCommitsIsReplaced) {
    addBulkWriters(0);
    expectGuaranteesDuring([](World& world) {
        world.setDiskDelay(awaitServingLeader(world), kHungDisk);
        world.runFor(20s);
    });
}

TEST_F(Stalls, ASlowLearnerDoesNotServeOldData) {
    scenario.observers = 1;
    addBulkWriters(3);
    for (const Sid learner : {1, 4}) {
        add({Kind::Idle, 1, 8000ms, learner});
        expectGuaranteesWithDisk(learner, 800ms, 12s);
    }
}

TEST_F(Stalls, AThrottledWriteKeepsItsSession) {
    scenario.servers = 0;
    addBulkWriters(1);
    add({Kind::Cache, 1, 1200ms});
    expectGuaranteesWithDisk(1, 500ms, 12s);
}

TEST_F(Stalls, AVanishedClientsPipelineDoesNotKeepItsSession) {
    addBulkWriters(1);
    add({Kind::Vanisher, 4, 2400ms, 1});
    for (const int servers : {0, 3}) {
        scenario.servers = servers;
        expectGuaranteesDuring([](World& world) {
            delayAllDisks(world, 400ms);
            world.runFor(20s);
        });
    }

    // The checker reports a server that takes the waiting requests as a sign of life.
    const auto hideSockets = [](World& world) {
        world.tamperWithClients([&world](World::Way, ClientId client, std::string&) {
            world.clientLink(client).socketInput = nullptr;
        });
    };
    const auto isLateExpiry = [](const std::string& text) {
        return text.find("still existed") != std::string::npos;
    };
    RunOptions blind{.scenario = scenario};
    blind.prepare = hideSockets;
    bool isReported = false;
    for (blind.seed = 1; blind.seed <= 20 && !isReported; ++blind.seed)
        isReported = std::ranges::any_of(run(blind).violations, isLateExpiry);
    EXPECT_TRUE(isReported);
}

TEST_F(Stalls, APausedFollowerKeepsItsSessions) {
    addBulkWriters(3);
    add({Kind::Idle, 1, 1200ms, 1});
    add({Kind::Lock, 1, 1200ms, 1});
    add({Kind::Lock, 1, 1200ms, 2});
    for (const Duration delay : {Duration(1800ms), kHungDisk})
        expectGuaranteesWithDisk(1, delay, 6s);
}

TEST_F(Stalls, AClientThatDoesNotReadWhileSendingIsServed) {
    scenario.buffers = scaledLimits();
    add({Kind::BlockingSender});
    expectGuaranteesDuring([](World& world) { world.runFor(6s); });
}

TEST_F(Stalls, ASlowReaderKeepsItsSession) {
    scenario.buffers = scaledLimits();
    add({Kind::SlowReader, 1, 1200ms});
    expectGuaranteesDuring([](World& world) { world.runFor(12s); });
}

// The idle clients' sessions expire during the pause, and they keep trying to open new ones.
TEST_F(Stalls, RetriedHandshakesStayWithinTheMemoryLimit) {
    scenario.servers = 0;
    scenario.buffers = scaledLimits();
    add({Kind::Idle, 10, 1200ms});
    expectGuaranteesDuring([](World& world) {
        world.setDiskDelay(1, kHungDisk);
        world.pause(1);
        world.runFor(2s);
        world.resume(1);
        world.runFor(20s);
    });
}

TEST_F(Stalls, EquallySlowDisksCauseNoElection) {
    addBulkWriters(0);
    for (const int servers : {0, 3, 5}) {
        scenario.servers = servers;
        expectGuaranteesDuring([](World& world) {
            delayAllDisks(world, 1600ms);
            world.runFor(20s);
        });
    }
}

// In this run, the followers are idle when they begin a snapshot. If the log had to wait for that snapshot,
// the next proposal would exceed syncLimit.
TEST_F(Stalls, ASnapshotOnEquallySlowDisksCausesNoElection) {
    EXPECT_EQ(run({.seed = 502212}).violations, std::vector<std::string>());
}

TEST_F(Stalls, AnElectionSucceedsOnEquallySlowDisks) {
    expectGuaranteesDuring([](World& world) {
        delayAllDisks(world, 1600ms);
        killAndRestart(world, awaitServingLeader(world));
        world.runFor(40s);
    });
}

} // namespace

} // namespace zk::sim
