// Tests how the playback position moves. The tests control the clock.
#include "tests/ui/replay/models/simulated.h"
#include "ui/replay/models/playback.h"

#include <QSignalSpy>

#include <algorithm>
#include <iterator>
#include <set>

namespace viv::test {
namespace {

using namespace std::chrono_literals;
using zk::trace::ServerState;
using Step = Playback::Step;

TEST(Playback, RunsSlowerThanRealTime) {
    Simulated three(3);
    three.play("start all");
    three.run(1000);
    Playback playback(three.recording);
    playback.seek(three.at(0));
    playback.setSlowness(100);
    playback.advance(50ms);
    EXPECT_EQ(playback.moment(), three.at(0.5));
    playback.setSlowness(0.1);
    playback.advance(50ms);
    EXPECT_EQ(playback.moment(), three.at(500.5));
    playback.advance(1s);
    EXPECT_EQ(playback.moment(), three.at(1000)) << "where the recording ends";
}

TEST(Playback, ReportsWhenItSkipsIdleTime) {
    Simulated three(3);
    three.play("start all");
    three.run(60000);
    Playback playback(three.recording);
    playback.seek(three.at(0));
    playback.play();
    playback.advance(16ms);
    EXPECT_FALSE(playback.isSkipping());
    playback.seek(three.at(10000));
    playback.advance(16ms);
    EXPECT_GT(playback.moment(), three.at(10100));
    EXPECT_TRUE(playback.isSkipping());
    playback.pause();
    EXPECT_FALSE(playback.isSkipping());
}

TEST(Playback, AFinishedRecordingStopsAtItsEndAndRestarts) {
    Simulated three(3);
    three.play("start all");
    three.run(1000);
    Recording over;
    over.begin(three.recording.toRecorded(three.now));

    Playback playback(over);
    playback.seek(over.start());
    EXPECT_EQ(playback.seen(), three.at(1000)) << "all of it is known";

    playback.setSlowness(0.1);
    playback.play();
    playback.advance(1s);
    EXPECT_EQ(playback.moment(), over.end());
    EXPECT_FALSE(playback.isPlaying());

    playback.play();
    EXPECT_EQ(playback.moment(), over.start());

    playback.seek(three.at(990));
    QSignalSpy needs(&playback, &Playback::eventsNeeded);
    playback.step(Step::Round, true);
    EXPECT_EQ(playback.moment(), over.end()) << "there is no other round";
    EXPECT_EQ(needs.count(), 0);
}

// The final wait of an election must be visible, but must not take long on screen.
TEST(Playback, IdleTimeIsFastForwarded) {
    Simulated three(3);
    three.play("start all");
    three.run(1000);
    Playback playback(three.recording);
    playback.setSlowness(1000);
    playback.seek(three.at(50));
    playback.advance(600ms);
    EXPECT_GT(playback.moment(), three.at(100));
    EXPECT_LT(playback.moment(), three.at(200));
    for (int frame = 0; frame < 100; ++frame)
        playback.advance(16ms);
    EXPECT_LT(playback.moment(), three.at(201)) << "and then as slowly as before";
}

// Otherwise simulated time would grow quickly, and every action would have to replay all of it.
TEST(Playback, FastForwardingStopsInAnEndlessIdlePeriod) {
    Simulated three(3);
    three.run(1000);
    Playback playback(three.recording);
    QObject::connect(&playback, &Playback::eventsNeeded, [&](Instant until) {
        if (until > three.now) three.run(int((until - three.now) / 1ms));
    });
    playback.seek(three.at(0));

    const auto watch = [&] {
        for (int frame = 0; frame < 2000; ++frame)
            playback.advance(16ms);
    };
    watch();
    EXPECT_GT(playback.moment(), three.at(60000));
    EXPECT_LT(playback.moment(), three.at(65000));

    const Instant cut = playback.moment();
    three.recording.setLink({cut, 1, 2, true});
    watch();
    EXPECT_GT(playback.moment() - cut, 60s) << "what comes of it is waited for";
    EXPECT_LT(playback.moment() - cut, 65s);
}

TEST(Playback, StepsFromMessageToMessageAndBack) {
    Simulated three(3);
    three.play("start all");
    three.run(1000);
    Playback playback(three.recording);
    playback.seek(three.at(0));
    playback.step(Step::Message, true);
    EXPECT_EQ(playback.moment(), three.at(1));
    playback.step(Step::Message, true);
    EXPECT_EQ(playback.moment(), three.at(2));
    playback.step(Step::Message, false);
    EXPECT_EQ(playback.moment(), three.at(1));
    playback.step(Step::Message, false);
    EXPECT_EQ(playback.moment(), three.at(0));
    playback.step(Step::Round, true);
    EXPECT_EQ(three.recording.sceneAt(playback.moment()).servers.at(3).state, ServerState::Leading);
    playback.step(Step::Round, false);
    EXPECT_EQ(playback.moment(), three.at(0));
}

// A simulated ensemble advances only on request.
TEST(Playback, RequestsMoreEventsUntilTheStepIsDone) {
    Simulated three(3);
    three.play("start all");
    Playback playback(three.recording);
    QObject::connect(&playback, &Playback::eventsNeeded, [&](Instant until) {
        if (until > three.now) three.run(int((until - three.now) / 1ms));
    });
    playback.step(Step::Round, true);
    EXPECT_EQ(three.recording.sceneAt(playback.moment()).servers.at(3).state, ServerState::Leading);
    playback.step(Step::Round, true);
    EXPECT_GE(playback.moment(), three.at(60000)) << "there is none: it gives up";
}

TEST(Playback, ACutLinkIsShownAlthoughNoServerSendsMessages) {
    Simulated three(3);
    Playback playback(three.recording);
    playback.follow();
    three.recording.setLink({three.at(30000), 1, 2, true});
    EXPECT_TRUE(three.recording.sceneAt(playback.moment()).cuts.contains({1, 2}));
}

// Three servers that are followed as a lab is. Server 3 leads.
class LiveReplay : public testing::Test {
  protected:
    using Kind = ReplayStep::Kind;

    LiveReplay() {
        three.play("start all");
        three.run(3000);
        playback.setPace(Playback::Pace::Reading);
        playback.follow();
    }
    // Plays until the present is shown again, notes each step, and returns the screen time.
    Duration watch() {
        Duration time{};
        for (; !playback.isFollowing() && time < 10min; time += 20ms) {
            const ReplayStep* const step = playback.replayStep();
            if (step != nullptr && (seen.empty() || seen.back().from != step->from)) seen.push_back(*step);
            playback.advance(20ms);
        }
        return time;
    }
    std::vector<Kind> kinds() const {
        std::vector<Kind> all;
        std::ranges::transform(seen, std::back_inserter(all), &ReplayStep::kind);
        return all;
    }

    Simulated three{3};
    Playback playback{three.recording};
    std::vector<ReplayStep> seen;
};

TEST_F(LiveReplay, AFailoverIsReplayedInStepsAndEndsAtThePresent) {
    using enum Kind;
    EXPECT_TRUE(playback.isFollowing()) << "The first election began before the ensemble was followed.";
    three.crash(3);
    three.run(5000);
    EXPECT_GE(watch(), 8 * 4s) << "Each caption needs several seconds.";
    EXPECT_EQ(kinds(), (std::vector{Crashed, Looking, FirstVotes, VoteChange, FinalWait, Decided,
                                    EpochOffered, Serving}));
    EXPECT_EQ(seen[4].length, 200ms);
    EXPECT_EQ(playback.moment(), three.recording.end());

    seen.clear();
    three.recording.setHandshake(Recording::Handshake::Detailed);
    three.play("start 3");
    three.run(5000);
    watch();
    EXPECT_EQ(kinds(), (std::vector{Looking, FirstVotes, Decided, Contact, EpochOffered, EpochAccepted,
                                    Synchronising, Synchronised, Serving}));
    EXPECT_TRUE(seen.at(2).established);
    EXPECT_EQ(seen.at(2).leader, 2);
}

TEST_F(LiveReplay, ATimeoutIsOneStepWithItsRealLength) {
    for (const Sid other : {1, 2}) {
        three.play("cut 3 " + std::to_string(other));
        three.recording.setLink({three.now, 3, other, true});
        three.recording.setLink({three.now, other, 3, true});
    }
    three.run(500);
    EXPECT_TRUE(playback.isFollowing()) << "No server has noticed the fault yet.";
    three.run(2500);
    watch();
    ASSERT_GE(seen.size(), 8U);
    EXPECT_EQ(seen[0].kind, Kind::LinksCut);
    EXPECT_EQ(seen[1].kind, Kind::Timeout);
    EXPECT_GE(seen[1].length, 4 * Simulated::kTick);
    EXPECT_LE(seen[1].length, 6 * Simulated::kTick);
}

TEST_F(LiveReplay, AStepWaitsForTheUserAndLaterReplaysWaitTheirTurn) {
    playback.setPace(Playback::Pace::Manual);
    three.crash(3);
    three.run(5000);
    three.play("start 3");
    three.run(5000);
    for (const Replay& election : std::span(three.recording.elections()).last(2))
        for (const ReplayStep& step : election.steps) {
            playback.advance(1h);
            ASSERT_EQ(playback.replayStep(), &step);
            playback.step(Step::Caption, true);
        }
    EXPECT_TRUE(playback.isFollowing());
}

TEST_F(LiveReplay, ALateLossOfTheConnectionDoesNotLeadBackToAnEarlierReplay) {
    three.run(10);
    Recording::Write write{.at = three.now, .server = 3, .session = 7};
    three.recording.setWrite(write);
    three.run(2000);
    three.crash(3);
    three.run(5000);
    watch();
    ASSERT_EQ(kinds().front(), Kind::Requested);

    write.outcome = Recording::Write::Outcome::ConnectionLost;
    three.recording.setWrite(write);
    EXPECT_TRUE(playback.isFollowing());
}

TEST_F(LiveReplay, WritesNeverDelayThePresent) {
    for (int write = 0; write < 20; ++write) {
        three.play("create /a" + std::to_string(write));
        ASSERT_TRUE(playback.isFollowing());
        ASSERT_EQ(playback.moment(), three.recording.end());
    }
}

TEST_F(LiveReplay, BackToLiveDismissesTheRestOfTheElection) {
    three.crash(3);
    three.run(50); // The servers are in their final wait.
    ASSERT_FALSE(playback.isFollowing());
    playback.follow();
    three.run(5000);
    EXPECT_TRUE(playback.isFollowing());
    EXPECT_EQ(playback.moment(), three.recording.end());
}

TEST_F(LiveReplay, OnlyTheLatestOfManyElectionsWaitForTheirReplay) {
    for (int restart = 0; restart < 10; ++restart) {
        three.crash(1);
        three.play("start 1");
        three.run(2000);
    }
    ASSERT_EQ(three.recording.elections().size(), 11U);
    watch();
    EXPECT_EQ(std::ranges::count(kinds(), Kind::Serving), 3) << "These are the first and the last two.";
}

TEST_F(LiveReplay, ASelectedSpeedAppliesToTheElectionOnly) {
    playback.setSlowness(100);
    three.crash(3);
    three.run(60000);
    ASSERT_FALSE(playback.isFollowing());
    EXPECT_LT(watch(), 10s);
    EXPECT_TRUE(seen.empty());
}

TEST_F(LiveReplay, TheStepsCanBeAdvancedManually) {
    playback.step(Step::Caption, false);
    ASSERT_NE(playback.replayStep(), nullptr);
    EXPECT_EQ(playback.replayStep()->kind, Kind::Serving);
    EXPECT_FALSE(playback.isPlaying());
    playback.step(Step::Caption, false);
    EXPECT_EQ(playback.replayStep()->kind, Kind::EpochOffered);
    const Instant before = playback.moment();
    playback.step(Step::Message, false);
    EXPECT_EQ(playback.replayStep(), nullptr);
    EXPECT_LT(playback.moment(), before);
    for (int step = 0; step < 3; ++step)
        playback.step(Step::Caption, true);
    EXPECT_TRUE(playback.isFollowing());
}

TEST(Playback, ARecordingCanBePlayedInSteps) {
    Simulated three(3);
    three.play("start all");
    three.run(1000);
    Recording over;
    over.begin(three.recording.toRecorded(three.now));
    Playback playback(over);
    playback.setPace(Playback::Pace::Reading);
    playback.play();
    std::set<Instant> steps;
    for (int frame = 0; frame < 1000 && playback.isPlaying(); ++frame) {
        playback.advance(100ms);
        if (playback.replayStep() != nullptr) steps.insert(playback.replayStep()->from);
    }
    EXPECT_EQ(steps.size(), over.elections().at(0).steps.size());
    EXPECT_EQ(playback.moment(), over.end());
}

} // namespace
} // namespace viv::test
