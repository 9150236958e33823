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

TEST(Timings, ASyncOnAnApacheLeaderIsInconclusive) {
    for (const std::size_t server : {0, 2}) {
        ModelledEnsemble model;
        model.poll(3);
        model.tracker.addTiming({TimedRequest::Sync, ModelledEnsemble::address(server), milliseconds(2)},
                                false);
        EXPECT_EQ(model.poll().verdict().hasOmission("sync-on-leader"), server == 2);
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
    model.poll();
    model.tracker.addTiming(timingOf(TimedRequest::OpenSession, 3000, false), true);
    model.servers[0].state = State::NotResponding;

    EXPECT_FALSE(model.poll().timing);
    EXPECT_EQ(model.finding("slow-requests"), nullptr);
}

} // namespace
} // namespace zk::health
