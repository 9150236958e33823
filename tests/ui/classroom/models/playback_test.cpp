// Tests how the playback position moves. The tests control the clock.
#include "tests/ui/classroom/models/simulated.h"
#include "ui/classroom/models/playback.h"

#include <QSignalSpy>

namespace viv::test {
namespace {

using namespace std::chrono_literals;
using zk::trace::ServerState;
using Step = Playback::Step;

TEST(Playback, RunsSlowerThanItWas) {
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

TEST(Playback, OneThatIsOverEndsAndBeginsAnew) {
    Simulated three(3);
    three.play("start all");
    three.run(1000);
    Recording over;
    over.begin(three.recording.kept(three.now));
    Playback playback(over);
    playback.seek(over.start());
    EXPECT_EQ(playback.seen(), three.at(1000)) << "all of it is known";
    playback.setSlowness(0.1);
    playback.play();
    playback.advance(1s);
    EXPECT_EQ(playback.moment(), over.end());
    EXPECT_FALSE(playback.plays());
    playback.play();
    EXPECT_EQ(playback.moment(), over.start());
    playback.seek(three.at(990));
    QSignalSpy needs(&playback, &Playback::needed);
    playback.step(Step::Round, true);
    EXPECT_EQ(playback.moment(), over.end()) << "there is no other round";
    EXPECT_EQ(needs.count(), 0);
}

// The final wait of an election must be visible, but must not take long on screen.
TEST(Playback, SilenceRunsQuicker) {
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
TEST(Playback, ASilenceWithoutAnEndSoonRunsAtItsOwnSpeed) {
    Simulated three(3);
    three.run(1000);
    Playback playback(three.recording);
    QObject::connect(&playback, &Playback::needed, [&](Instant until) {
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
TEST(Playback, AsksForMoreTimeUntilTheStepIsDone) {
    Simulated three(3);
    three.play("start all");
    Playback playback(three.recording);
    QObject::connect(&playback, &Playback::needed, [&](Instant until) {
        if (until > three.now) three.run(int((until - three.now) / 1ms));
    });
    playback.step(Step::Round, true);
    EXPECT_EQ(three.recording.sceneAt(playback.moment()).servers.at(3).state, ServerState::Leading);
    playback.step(Step::Round, true);
    EXPECT_GE(playback.moment(), three.at(60000)) << "there is none: it gives up";
}

TEST(Playback, ALiveEnsembleIsFollowedWithoutItsQuietTimes) {
    Simulated three(3);
    Playback playback(three.recording);
    playback.setSlowness(10);
    playback.setFollows(true);
    three.run(5000);
    three.play("start all"); // After five idle seconds.
    three.run(300);
    playback.advance(16ms);
    EXPECT_NEAR(double((playback.moment() - three.at(4995)) / 1us), 0, 2000);
    EXPECT_GT(playback.behind(), 300ms);
    for (int frame = 0; frame < 1000 && playback.behind() > 0ms; ++frame)
        playback.advance(16ms);
    EXPECT_EQ(playback.behind(), 0ms);
    playback.seek(three.at(5100));
    EXPECT_FALSE(playback.follows()) << "who looks back is not torn away";
}

TEST(Playback, ALinkThatIsCutIsSeenAlthoughAllServersAreSilent) {
    Simulated three(3);
    Playback playback(three.recording);
    playback.setFollows(true);
    three.recording.setLink({three.at(30000), 1, 2, true});
    for (int frame = 0; frame < 100; ++frame)
        playback.advance(16ms);
    EXPECT_TRUE(three.recording.sceneAt(playback.moment()).cuts.contains({1, 2}));
}

} // namespace
} // namespace viv::test
