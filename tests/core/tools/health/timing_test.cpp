// Checks that the headline and the finding slow-requests report the times that were measured.
#include "modelled_ensemble.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

namespace zk::health {
namespace {

using std::chrono::milliseconds;
using TimedRequest = Timing::Request;

Timing timingOf(TimedRequest request, int ms, bool isComplete = true) {
    return {request, ModelledEnsemble::address(0), milliseconds(ms), isComplete};
}

TEST(Timings, TheHeadlineStatesTheLatestOneUntilItExpires) {
    ModelledEnsemble model;
    model.tracker.addTiming(timingOf(TimedRequest::OpenSession, 12), false);
    EXPECT_EQ(model.poll().headline(), "Quorum: 3 of 3 voters are serving. Opening a session took 12 ms.");

    model.tracker.addTiming(timingOf(TimedRequest::Sync, 2), false);
    model.tracker.addTiming(timingOf(TimedRequest::Sync, 5, false), false);
    EXPECT_EQ(model.poll().headline(), "Quorum: 3 of 3 voters are serving. A sync took 2.0 ms.");
    EXPECT_EQ(model.poll(3).headline(), "Quorum: 3 of 3 voters are serving.");
}

TEST(Timings, ASlowMemberIsReportedWhicheverMembersAreTimedAfterIt) {
    for (const unsigned seed : test::SeedRange(60)) {
        std::mt19937 random(seed);
        const std::size_t slow = random() % 3, untimed = (slow + 1 + random() % 2) % 3;
        const bool isSingleCheck = random() % 2 == 0;
        ModelledEnsemble model;
        model.poll();

        std::vector<std::size_t> order{0, 1, 2};
        std::erase(order, untimed);
        for (int round = 0; round < 5; ++round) {
            std::ranges::shuffle(order, random);
            for (const std::size_t each : order) {
                const milliseconds took(each == slow ? 2600 : 3);
                model.tracker.addTiming({TimedRequest::Sync, ModelledEnsemble::address(each), took},
                                        isSingleCheck);
            }

            EXPECT_EQ(model.poll().timing.value().server, ModelledEnsemble::address(slow));
            EXPECT_FALSE(model.report.members[untimed].timing);
            ASSERT_NE(model.finding("slow-requests"), nullptr);
            EXPECT_FALSE(model.finding("slow-requests")->clearing);
        }
    }
}

TEST(Timings, TheMonitorsOwnRequestsChangeNeitherTheLatencyNorTheWriteRate) {
    for (const unsigned seed : test::SeedRange(40)) {
        std::mt19937 random(seed);
        ModelledEnsemble model;
        model.writesPerSecond = 2;
        auto& metrics = model.servers[0].metrics;
        for (int round = 0; round < 10; ++round) {
            const auto writeMs = static_cast<double>(1 + random() % 4000);
            metrics["cnt_updatelatency"] += 10;
            metrics["sum_updatelatency"] += 10 * writeMs;
            metrics["cnt_readlatency"] += static_cast<double>(random() % 400);
            metrics["sum_readlatency"] += 1;

            const bool opensSession = round == 0 || random() % 3 == 0;
            if (opensSession) {
                metrics["cnt_updatelatency"] += 1;
                model.zxid = Zxid(model.zxid.value + 1);
                model.tracker.excludeOwnRequests({Metric::Latency, Metric::Writes},
                                                 model.now + milliseconds(5));
            }

            const Member& member = model.poll().members[0];
            EXPECT_EQ(member.value(Metric::Latency), opensSession ? std::nullopt : std::optional(writeMs));
            EXPECT_EQ(member.value(Metric::Writes), opensSession ? std::nullopt : std::optional(2.0));
        }
    }
}

TEST(Timings, ExpirationsThatMayBeThoseOfHealthChecksAreNoWarning) {
    enum class Disruption { Start, Outage, Election, SlowRequest };
    for (const Disruption disruption :
         {Disruption::Start, Disruption::Outage, Disruption::Election, Disruption::SlowRequest}) {
        for (const int seconds : {10, 40, 80}) {
            ModelledEnsemble model;
            model.poll(disruption == Disruption::Start ? 1 : 30);
            if (disruption == Disruption::Outage) {
                model.servers[0].state = model.servers[1].state = State::NotServing;
                model.poll(3);
                model.servers[0].state = model.servers[1].state = State::Following;
            }
            if (disruption == Disruption::Election) model.elect(2);
            if (disruption == Disruption::SlowRequest)
                model.tracker.addTiming(
                    {Timing::Request::Sync, ModelledEnsemble::address(0), milliseconds(14'000)}, false);

            model.poll(seconds / 5);
            model.servers[2].metrics["stale_sessions_expired"] += 10;
            model.poll();
            ASSERT_NE(model.finding("sessions-expiring"), nullptr);
            EXPECT_EQ(model.finding("sessions-expiring")->severity,
                      seconds < 80 ? Severity::Info : Severity::Warning);
        }
    }
}

TEST(Timings, OnlyTheLatestLeadersAttemptsToExpireSessionsCount) {
    for (const State resumed : {State::Leading, State::Following}) {
        ModelledEnsemble model;
        model.poll(30);
        const Zxid pausedAt = model.zxid;
        model.elect(1);
        model.servers[2].state = State::NotResponding;
        model.poll(5);

        model.servers[2].state = resumed;
        if (resumed == State::Leading) model.servers[2].behind = model.zxid.value - pausedAt.value;
        model.poll();
        model.servers[2].metrics["stale_sessions_expired"] += 25;
        model.poll();
        model.servers[2].state = State::Following;
        model.servers[2].behind = 0;
        model.poll();
        EXPECT_EQ(model.finding("sessions-expiring"), nullptr);

        model.servers[1].metrics["stale_sessions_expired"] += 6;
        model.poll();
        ASSERT_NE(model.finding("sessions-expiring"), nullptr);
        EXPECT_TRUE(
            model.finding("sessions-expiring")->evidence.english().starts_with("It made at least 6 "));
    }
}

TEST(Timings, APollThatCloselyFollowsALateResponseHasNoWriteRate) {
    ModelledEnsemble model;
    model.writesPerSecond = 10;
    model.servers[2].delay = milliseconds(4900);
    model.poll(3);
    model.servers[2].delay = {};

    EXPECT_EQ(model.poll().members[2].value(Metric::Writes), std::nullopt);
    EXPECT_EQ(model.poll().members[2].value(Metric::Writes), 10);
}

TEST(Timings, ASlowerDiskIsNeverLessSevere) {
    for (const double fsyncMs : {850, 4000}) {
        ModelledEnsemble model;
        model.writesPerSecond = 1;
        model.servers[0].fsyncMs = fsyncMs;
        model.poll(fsyncMs < 1000 ? 3 : 2);
        ASSERT_NE(model.finding("slow-disk"), nullptr);
        EXPECT_EQ(model.finding("slow-disk")->severity, Severity::Critical);
    }
}

TEST(Timings, ASingleCheckWarnsIfAnyRequestTookASecondLongerThanTheRoundTrip) {
    for (const unsigned seed : test::SeedRange(200)) {
        std::mt19937 random(seed);
        ModelledEnsemble model;
        model.srvrOnly = random() % 2 == 0;
        const int roundTripMs = static_cast<int>(random() % 2 == 0 ? 1 : random() % 1500);
        model.roundTrip = milliseconds(roundTripMs);
        model.poll();

        int openingMs = 0, longestMs = 0;
        for (int index = 0; index < 5; ++index) {
            const int ms = roundTripMs + static_cast<int>(random() % 1150);
            const TimedRequest request = index == 0 ? TimedRequest::OpenSession : TimedRequest::Sync;
            model.tracker.addTiming(timingOf(request, ms - 1, false), true);
            model.tracker.addTiming(timingOf(request, ms), true);
            model.poll();
            if (index == 0) openingMs = ms;
            longestMs = std::max(longestMs, ms);
        }

        const bool isSlow = longestMs >= roundTripMs + 1000;
        const Finding* finding = model.finding("slow-requests");
        EXPECT_EQ(finding != nullptr && !finding->clearing, isSlow);
        EXPECT_EQ(model.report.timing.value().took, milliseconds(isSlow ? longestMs : openingMs));
    }
}

TEST(Timings, AStallNeedsWaitingRequestsAndNoCommits) {
    for (const unsigned seed : test::SeedRange(40)) {
        std::mt19937 random(seed);
        ModelledEnsemble model;
        model.srvrOnly = true;
        model.writesPerSecond = static_cast<std::int64_t>(random() % 2);
        model.outstanding = static_cast<double>(random() % 2);
        model.eachRound = [&] { model.tracker.addTiming(timingOf(TimedRequest::Sync, 4000, false), false); };
        model.poll(3);

        const bool isStalled = model.writesPerSecond == 0 && model.outstanding > 0;
        ASSERT_EQ(model.report.findings.size(), 1U);
        EXPECT_EQ(model.report.findings[0].severity, isStalled ? Severity::Critical : Severity::Warning);
        EXPECT_EQ(model.report.quorum.exists, !isStalled);
    }
}

TEST(Timings, ARequestThatWaitsOnALaggingFollowerIsNoStallOfTheQuorum) {
    ModelledEnsemble model;
    model.srvrOnly = true;
    model.writesPerSecond = 0;
    model.outstanding = 1;
    model.servers[0].behind = 3;
    model.eachRound = [&] { model.tracker.addTiming(timingOf(TimedRequest::Sync, 4000, false), false); };

    EXPECT_TRUE(model.poll(3).quorum.exists);
    EXPECT_FALSE(model.report.findings.empty());
}

TEST(Timings, AFrozenLeaderIsNamedInsteadOfADisk) {
    ModelledEnsemble model;
    model.srvrOnly = true;
    model.outstanding = 1;
    model.servers[2].state = State::NotResponding;
    model.eachRound = [&] {
        model.tracker.addTiming(timingOf(TimedRequest::OpenSession, 7000, false), true);
    };

    const Finding& first = model.poll(3).findings.at(0);
    EXPECT_EQ(first.title, "Writes are stalled, and no leader responds");
    EXPECT_TRUE(first.evidence.english().starts_with("Not responding: 3 (zk3:2181).")) << first.evidence;
    EXPECT_EQ(model.finding("slow-disk"), nullptr);
}

TEST(Timings, ARequestToAFrozenServerDoesNotDescribeTheEnsemble) {
    ModelledEnsemble model;
    model.tracker.addTiming(timingOf(TimedRequest::OpenSession, 3000, false), true);
    model.servers[0].state = State::NotResponding;

    EXPECT_FALSE(model.poll().timing);
    EXPECT_EQ(model.finding("slow-requests"), nullptr);
}

} // namespace
} // namespace zk::health
