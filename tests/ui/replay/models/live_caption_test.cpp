// Tests the caption of a live ensemble's present. A simulation provides the events.
#include "ui/replay/models/live_caption.h"

#include "tests/ui/classroom/views/simulated_classroom.h"

namespace viv::test {
namespace {

struct CaptionedEnsemble : SimulatedClassroom {
    CaptionedEnsemble(int servers, int observers) : SimulatedClassroom(servers, observers) {
        ensemble.actOnAll(ClassroomEnsemble::Verb::Start);
    }
    // Lets this much time pass, and returns the title and the reason.
    std::string captionAfter(int ms) {
        settle();
        go(now += ms);
        const ProtocolText::Caption caption = liveCaptionOf(ensemble.recording(), at(now), at(now)).text;
        return (caption.title + QLatin1String(". ") + caption.reason).toStdString();
    }

    double now = 0;
};

TEST(LiveCaptions, StateWhoLeadsSinceWhenAndWhy) {
    CaptionedEnsemble five(5, 0);
    five.captionAfter(3000);
    five.ensemble.act(ClassroomEnsemble::Verb::Crash, 5);
    EXPECT_EQ(five.captionAfter(13'900),
              "Server 4 was elected 13 s ago. The previous leader, server 5, crashed. "
              "Server 4 is supported by 4 of 5 servers, and a quorum needs 3.");

    five.ensemble.partition({4});
    const std::string partitioned = five.captionAfter(20'000);
    EXPECT_TRUE(partitioned.starts_with("Server 3 was elected")) << partitioned;
    EXPECT_NE(partitioned.find("A partition cut off the previous leader, server 4."), std::string::npos)
        << partitioned;
}

TEST(LiveCaptions, DescribeAFollowerThatCrashesReturnsOrIsCutOff) {
    CaptionedEnsemble five(5, 0);
    five.captionAfter(3000);
    five.ensemble.act(ClassroomEnsemble::Verb::Crash, 2);
    EXPECT_EQ(five.captionAfter(5500),
              "Server 2 crashed 5 s ago. 4 of 5 servers remain, so writes continue. Server 5 still leads.");
    five.ensemble.isolate(1, true);
    EXPECT_EQ(
        five.captionAfter(5500),
        "Server 1 was cut off 5 s ago. 3 of 5 servers remain, so writes continue. Server 5 still leads.");
    five.ensemble.healAll();
    EXPECT_EQ(
        five.captionAfter(5500),
        "Server 1 was reconnected 5 s ago. Server 5 is supported by 4 of 5 servers, and a quorum needs 3.");
    five.ensemble.act(ClassroomEnsemble::Verb::Start, 2);
    EXPECT_EQ(five.captionAfter(5500),
              "Server 2 started 5 s ago. Server 5 is supported by 5 of 5 servers, and a quorum needs 3.");
}

TEST(LiveCaptions, NameAServerThatRefusesTheLeader) {
    using Verb = ClassroomEnsemble::Verb;
    CaptionedEnsemble five(5, 0);
    for (const Sid sid : {5, 4, 3, 2, 1}) {
        five.captionAfter(3000);
        five.ensemble.act(Verb::Crash, sid);
    }

    for (const Verb verb : {Verb::Wipe, Verb::Start})
        for (const Sid sid : {1, 2, 3}) {
            five.settle();
            five.ensemble.act(verb, sid);
        }
    five.captionAfter(3000);
    five.ensemble.act(Verb::Start, 4);
    five.captionAfter(3000);

    for (int sample = 0; sample < 20; ++sample) {
        const std::string caption = five.captionAfter(137);
        EXPECT_NE(caption.find("Server 4 is not synchronised"), std::string::npos) << caption;
        EXPECT_NE(caption.find("has already accepted epoch"), std::string::npos) << caption;
    }
}

TEST(LiveCaptions, AShortPauseOfTheLeaderIsNotAnElection) {
    CaptionedEnsemble three(3, 0);
    three.captionAfter(5000);
    three.ensemble.act(ClassroomEnsemble::Verb::Pause, 3);
    three.captionAfter(900);
    three.ensemble.act(ClassroomEnsemble::Verb::Resume, 3);
    EXPECT_EQ(three.captionAfter(2500),
              "Server 3 resumed 2 s ago. Server 3 is supported by 3 of 3 servers, and a quorum needs 2.");
}

TEST(LiveCaptions, StateWhatAQuorumLacksAndThatObserversDoNotCount) {
    CaptionedEnsemble three(3, 2);
    three.captionAfter(3000);
    for (const Sid sid : {2, 3}) {
        three.ensemble.act(ClassroomEnsemble::Verb::Crash, sid);
        three.settle();
    }
    EXPECT_EQ(
        three.captionAfter(3500),
        "Servers 2 and 3 crashed 3 s ago. No leader possible. Running voters: 1 of 3. A quorum needs 2, "
        "so no write can commit. Servers 4 and 5 are observers and do not vote.");
}

} // namespace
} // namespace viv::test
