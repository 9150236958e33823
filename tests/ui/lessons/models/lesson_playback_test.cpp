// Tests moving forwards and backwards through the steps of a lesson, and answering its questions.
#include "tests/ui/support/patience.h"

#include "lesson/reader.h"
#include "sim/sim_ensemble.h"
#include "ui/lessons/models/lesson_playback.h"

#include <gtest/gtest.h>

#include <QTest>

namespace viv::test {
namespace {

const char* const kLesson = R"(
title: T
steps:
  - {title: One, do: [start 1, cut 1 3], until: 1 is LOOKING, question: {ask: Q, answers: [a, b], right: 2, why: W}}
  - {title: Two, slower: 30, do: [start 2 3, heal all], until: all serve}
  - {title: Three, do: [A: create /a hello, A: get -w /a, A: set /a two], until: A is told NodeDataChanged}
end: 3 is LEADING
)";

class LessonPlaybackTest : public testing::Test {
  protected:
    LessonPlaybackTest()
        : opened(*zk::sim::openSimulation({})), live(opened.ensemble, false),
          ensemble(live, opened.dialer, ClassroomEnsemble::TimeSource::External),
          play(zk::lesson::read(kLesson).lesson, ensemble, opened) {}

    bool wait(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, kPatienceMs); }
    // Continues to the end of the given step.
    void goTo(std::size_t step) {
        play.goForward();
        play.goForward(); // Skips the playback as soon as the step has run.
        ASSERT_TRUE(wait([&] { return play.step() == step && play.isOver(); })) << step;
    }
    void finishFirst() {
        ASSERT_TRUE(wait([&] { return play.isOver(); }));
        play.reveal();
    }

    zk::ensemble::Stage::Opened opened;
    LiveEnsemble live;
    ClassroomEnsemble ensemble;
    LessonPlayback play;
};

TEST_F(LessonPlaybackTest, AStepIsShownToItsEndAndStops) {
    finishFirst();
    EXPECT_FALSE(ensemble.playback().isPlaying());
    EXPECT_EQ(ensemble.scene().servers.at(1).state, zk::trace::ServerState::Looking);
    EXPECT_EQ(ensemble.scene().cuts.size(), 2U) << "what the step has cut is seen";
    EXPECT_TRUE(play.isDone(0));
    EXPECT_FALSE(play.isDone(1));
    goTo(1);
    EXPECT_TRUE(ensemble.scene().cuts.empty());
    EXPECT_EQ(ensemble.scene().servers.at(3).state, zk::trace::ServerState::Leading);
}

TEST_F(LessonPlaybackTest, ItsQuestionWaitsForAnAnswer) {
    EXPECT_TRUE(play.isUnanswered());
    ASSERT_TRUE(wait([&] { return play.isQuestionDue(); }));
    play.countHands(0, 7);
    play.answer(5); // This answer does not exist.
    EXPECT_FALSE(play.answered().revealed);
    play.answer(0);
    EXPECT_TRUE(play.answered().revealed);
    EXPECT_FALSE(play.isUnanswered());
    play.answer(1); // Ignored after the answer is revealed.
    EXPECT_EQ(play.answered().chosen, 0U);
    EXPECT_EQ(play.answered().hands.at(0), 7);
    EXPECT_EQ(play.step(), 0U);
}

TEST_F(LessonPlaybackTest, ClientOutputAppearsAtItsRecordedTime) {
    finishFirst();
    goTo(1);
    EXPECT_TRUE(play.clientOutput().empty());
    goTo(2);
    ASSERT_FALSE(play.clientOutput().empty());
    EXPECT_EQ(play.clientOutput().back().text, "NodeDataChanged /a");
    EXPECT_TRUE(play.isLast());
    EXPECT_FALSE(play.problem()) << play.problem();
    play.show(1);
    EXPECT_TRUE(play.clientOutput().empty()) << "each step has its own";
}

TEST_F(LessonPlaybackTest, AnEarlierStepCanBeShown) {
    finishFirst();
    goTo(1);
    const Instant end = ensemble.playback().moment();
    play.show(0);
    EXPECT_EQ(play.step(), 0U);
    EXPECT_EQ(ensemble.playback().moment(), ensemble.recording().start());
    EXPECT_TRUE(play.answered().revealed);
    ensemble.playback().seek(end); // As if the user had moved the slider.
    EXPECT_EQ(play.step(), 1U);
    play.show(2); // This step has not run yet.
    EXPECT_EQ(play.step(), 1U);
    play.goBack();
    EXPECT_EQ(play.step(), 0U);
    play.goBack(); // Already at the first step.
    EXPECT_EQ(play.step(), 0U);
}

TEST_F(LessonPlaybackTest, MovesThroughTheSameStopsInBothDirections) {
    const auto stop = [&] {
        EXPECT_TRUE(wait([&] { return !play.isBusy(); }));
        const std::string step = std::to_string(play.step());
        if (!play.isOver()) return step + " plays";
        if (!play.showsQuestion()) return step + " caption";
        return step + (play.answered().revealed ? " answer" : " question");
    };

    EXPECT_EQ(stop(), "0 caption") << "The first step takes no time.";
    for (const char* next :
         {"0 question", "0 answer", "1 plays", "1 caption", "2 plays", "2 caption", "2 caption"}) {
        play.goForward();
        EXPECT_EQ(stop(), next);
    }
    EXPECT_TRUE(play.isFinished());

    for (const char* previous : {"1 caption", "0 answer", "0 question", "0 caption", "0 caption"}) {
        play.goBack();
        EXPECT_EQ(stop(), previous);
        EXPECT_FALSE(ensemble.playback().isPlaying());
        EXPECT_EQ(ensemble.playback().moment(), play.played()[play.step()].until);
    }
    EXPECT_TRUE(play.isUnanswered());
}

TEST_F(LessonPlaybackTest, QueuesMovesWhileAStepRuns) {
    ASSERT_TRUE(play.isBusy());
    for (int each = 0; each < 7; ++each)
        play.goForward();
    play.goBack();
    ASSERT_TRUE(wait([&] { return !play.isBusy(); }));
    EXPECT_EQ(play.played().size(), 3U);
    EXPECT_EQ(play.step(), 1U);
    EXPECT_TRUE(play.isOver());
}

TEST_F(LessonPlaybackTest, ATitleDoesNotAnswerTheQuestionBeforeIt) {
    ASSERT_TRUE(wait([&] { return play.isQuestionDue(); }));
    EXPECT_FALSE(play.isSecret(0));
    EXPECT_TRUE(play.isSecret(1) && play.isSecret(2));
    play.reveal();
    EXPECT_FALSE(play.isSecret(1) || play.isSecret(2));
}

TEST_F(LessonPlaybackTest, AUserActionSuspendsTheLesson) {
    finishFirst();
    ensemble.act(ClassroomEnsemble::Verb::Start, 3);
    EXPECT_TRUE(play.isSuspended());
    EXPECT_TRUE(ensemble.playback().isPlaying()) << "one sees what comes of it";
    const Instant moment = ensemble.playback().moment();
    play.goForward();
    EXPECT_EQ(ensemble.playback().moment(), moment);
    ASSERT_TRUE(wait([&] { return ensemble.recording().end() > moment + std::chrono::seconds(1); }))
        << "its time goes on without the lesson";
}

} // namespace
} // namespace viv::test
