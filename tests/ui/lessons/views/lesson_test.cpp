// Tests lessons in the normal window.
#include "tests/ui/classroom/views/classroom_fixture.h"

#include "tests/ui/support/announcements.h"
#include "ui/classroom/views/timeline_view.h"
#include "ui/common/views/command.h"
#include "ui/common/views/question.h"
#include "ui/lessons/models/lesson_question.h"

#include <QAction>
#include <QComboBox>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QSplitter>
#include <QToolButton>

#include <chrono>
#include <map>

namespace viv::test {
namespace {

class LessonWindow : public ClassroomFixture {
  protected:
    QPushButton& mainButton() const { return child<QPushButton>("continue"); }
    // Returns true if an item of the slide contains the text and is inside the view.
    bool showsWhole(const char* key, const char* text) const {
        const QRectF bounds = itemWithKey(view, key).bounds;
        return says(key, text) && view.rect().contains(QRect(view.toWidget(bounds.topLeft()),
                                                             view.toWidget(bounds.bottomRight())));
    }
    // Returns the labels of the visible buttons and lists, in alphabetical order.
    std::string visibleControls() const {
        QStringList labels;
        for (const QWidget* each : classroom->findChildren<QWidget*>())
            if (each->isVisible() && (each->inherits("QAbstractButton") || each->inherits("QComboBox")))
                labels += each->property("text").toString();
        labels.sort();
        return labels.join(u'|').toStdString();
    }
};

TEST_F(LessonWindow, TheStepIsTheCaptionAndTheQuestionIsInThePanel) {
    teach(kTwoQuestions);
    press("PgDown");
    EXPECT_EQ(visibleControls(), "&Lessons…|Chart|Clients|Logs|More|Next|Previous|Try it yourself|Votes");
    const QRectF server = itemWithKey(view, "server:2").bounds;

    press("PgDown");
    EXPECT_TRUE(showsWhole("caption", "Server 1 starts Server 1 votes for itself."));
    const QRectF ask = itemWithKey(view, "ask").bounds;
    EXPECT_GT(ask.top(), itemWithKey(view, "vote:3").bounds.bottom());
    EXPECT_GT(ask.left(), server.right());
    EXPECT_LT(itemWithKey(view, "answer:2").bounds.bottom(), itemWithKey(view, "card").bounds.top());
    EXPECT_EQ(itemWithKey(view, "server:2").bounds, server);

    QTest::mouseClick(&view, Qt::LeftButton, {},
                      view.toWidget(itemWithKey(view, "answer:1").bounds.center()));
    EXPECT_EQ(lesson().answered().chosen, 1U);
    child<QPushButton>("lessonPrevious").click();
    EXPECT_FALSE(lesson().answered().revealed);
}

TEST_F(LessonWindow, TheArrowKeysOnTheButtonsChangeTheStep) {
    teach("title: T\nsteps: [{title: First, do: start 1, until: 100 ms have passed},\n"
          "  {title: Second, do: start 2, until: 100 ms have passed}]");
    mainButton().setFocus();
    ASSERT_TRUE(wait([this] { return mainButton().hasFocus(); }));

    for (int left = 3; left > 0 && lesson().step() == 0; --left)
        press("Right");
    EXPECT_EQ(lesson().step(), 1U);
    EXPECT_TRUE(mainButton().hasFocus());

    press("Left");
    EXPECT_EQ(lesson().step(), 0U);
}

TEST_F(LessonWindow, EachPartOfAStepIsAnnouncedOnceWhenItAppears) {
    const auto announced = [this] {
        std::string all;
        for (const std::string& text : takeAnnouncements(view))
            all += text + '\n';
        return all;
    };
    teach("title: T\nsteps: [{title: First, text: One., do: start 1, until: 100 ms have passed,\n"
          "  question: {ask: Which, answers: [Left, Right], right: 2, why: Because.}},\n"
          "  {title: Second, text: Two., do: start 2, until: 100 ms have passed}]");
    EXPECT_EQ(announced(), "First\n");

    press("PgDown");
    EXPECT_EQ(announced(), "One.\n");
    press("PgDown");
    EXPECT_EQ(announced(), "Which\n1: Left\n2: Right\n");
    lesson().answer(0);
    EXPECT_EQ(announced(), "Incorrect. The answer is “Right”\nBecause.\n");
    press("PgDown");
    EXPECT_EQ(announced(), "Second\n");
}

TEST_F(LessonWindow, AVeryLongTextIsOnTheSlideAndInADialogWithTheClientsOutput) {
    std::string text;
    for (int each = 0; each < 400; ++each)
        text += "A teacher wrote much. ";
    teach("title: T\nsteps: [{title: S, text: " + text + "The end., do: [start all, \"A: create /app\"]}]");
    press("PgDown");
    EXPECT_TRUE(showsWhole("caption", (text + "The end.").c_str()));
    saveScreenshot("long");

    child<QAction>("showStepText").trigger();
    const std::string whole = classroom->findChild<QPlainTextEdit*>()->toPlainText().toStdString();
    EXPECT_EQ(whole, text + "The end.\n\nA> create /app\nA: Created /app");
}

TEST_F(LessonWindow, TryItYourselfAnnouncesNoEnding) {
    teach(kTwoQuestions);
    press("PgDown PgDown PgDown PgDown PgDown PgUp PgUp PgUp PgUp");
    ASSERT_TRUE(wait([&] { return isReady() && lesson().step() == 0; }));
    const QSignalSpy forked(classroom->ensemble(), &ClassroomEnsemble::forked);
    child<QPushButton>("tryItYourself").click();
    ASSERT_TRUE(wait([&] { return classroom->ensemble()->endings().current().number == 2; }));
    EXPECT_TRUE(forked.isEmpty());
}

TEST_F(LessonWindow, TryItYourselfOffersTheLabsButtonsAndReplaysTheirResult) {
    teach("title: T\nsteps: [{title: Three servers, do: start all, until: [3 is LEADING, all serve]}]");
    EXPECT_TRUE(lesson().isOver()) << "A lesson opens on its finished set-up.";
    child<QPushButton>("tryItYourself").click();
    EXPECT_TRUE(lesson().isSuspended());
    ASSERT_TRUE(wait([&] { return says("caption", "Leader: server 3"); }));

    auto& crash = child<QPushButton>("experiment.classroom.crashLeader");
    ASSERT_TRUE(wait([&] { return crash.isVisible() && crash.isEnabled(); }));
    crash.click();
    ASSERT_TRUE(wait([&] { return says("caption", "Server 3 crashes"); }));
    saveScreenshot("experiment");
    for (int left = 10; !says("caption", "A quorum elects server 2"); --left) {
        ASSERT_GT(left, 0);
        press("PgDown");
    }

    press("PgDown PgDown PgDown PgDown PgDown PgDown PgDown PgDown");
    mainButton().click();
    EXPECT_TRUE(lesson().isSuspended() && classroom->question().isVisible());
    press("Alt+D");
    ASSERT_TRUE(wait([&] { return isReady() && !lesson().isSuspended(); }));
    EXPECT_TRUE(says("caption", "Three servers"));
    EXPECT_FALSE(crash.isVisible());
}

TEST_F(LessonWindow, AnExperimentStartsPausedAndKeepsTheClients) {
    teach("title: T\nsteps: [{title: S, show: overview, do: [start all, 'A@3+: create -e /lock A']}]");
    EXPECT_EQ(visibleControls(), "&Lessons…|More|Next lesson|Previous|Try it yourself");
    child<QPushButton>("tryItYourself").click();
    Playback& playback = classroom->ensemble()->playback();
    EXPECT_FALSE(playback.isPlaying());
    EXPECT_EQ(visibleControls(),
              "&Back to the lesson|Crash the leader|More|Partition…|Play|Start all|Write at…");

    const Instant later = playback.moment() + std::chrono::seconds(60);
    child<QPushButton>("experiment.classroom.crashLeader").click();
    EXPECT_TRUE(playback.isPlaying());
    ASSERT_TRUE(wait([&] { return says("server:3", "CRASHED"); }));
    ASSERT_TRUE(wait([&] {
        playback.pause();
        playback.seek(later);
        return playback.moment() == later;
    }));
    EXPECT_EQ(textWithKey(view, "client:A"), "Client") << "The client has moved to another server.";
    EXPECT_EQ(textWithKey(view, "value:2:0"), "lock = A");
}

TEST_F(LessonWindow, AStepShowsItsTextOnlyWhenItIsOver) {
    teach(kTwoQuestions);
    EXPECT_EQ(textWithKey(view, "caption"), "Server 1 starts");
    press("PgDown");
    EXPECT_TRUE(says("caption", "it stays LOOKING"));
}

TEST_F(LessonWindow, TheCommandsOfTheHiddenControlsStillWork) {
    teach(kTwoQuestions);
    EXPECT_TRUE(child<CommandAction>("recording.export").isAvailable());
    press("PgDown Alt+N H i Return");
    EXPECT_EQ(classroom->ensemble()->recording().notes().size(), 1U);
}

TEST_F(LessonWindow, AnswersAreNumberedUnlessTheyAreDigits) {
    for (const auto& [answers, keys] : {std::pair(u"B A", "123"), {u"1 2", "123"}, {u"2 3", "ABC"}})
        EXPECT_EQ(answerKeys(QString::fromUtf16(answers).split(u' ') << QStringLiteral("Neither"))
                      .join(QString())
                      .toStdString(),
                  keys);

    teach(kTwoQuestions);
    press("PgDown A");
    EXPECT_FALSE(lesson().answered().revealed) << "The question is not shown yet.";

    press("Alt+C");
    EXPECT_EQ(mainButton().text(), QStringLiteral("Show the answer"));
    saveScreenshot("question");

    press("4 2");
    EXPECT_EQ(lesson().answered().chosen, 1U);
    press("PgUp D A");
    EXPECT_EQ(lesson().answered().chosen, 0U);
    EXPECT_TRUE(says("caption", "Incorrect. The answer is “Server 2"));
    saveScreenshot("answer");

    press("PgDown PgDown PgDown");
    press("1");
    EXPECT_EQ(lesson().answered().chosen, 1U);
    EXPECT_TRUE(says("caption", "Correct: 1 Only server 3."));
}

TEST_F(LessonWindow, TheRemoteWorksWhicheverWidgetHasTheFocus) {
    teach(kTwoQuestions);
    child<QAction>("allControls").trigger();
    press("Alt+H PgDown PgDown");
    int tried = 0;
    QList<QWidget*> widgets;
    for (QWidget* each : classroom->findChildren<QWidget*>())
        if (each->isVisible() && each->isEnabled() && each->focusPolicy() != Qt::NoFocus) widgets += each;
    for (QWidget* each : widgets) {
        each->setFocus();
        press(++tried % 2 == 0 ? "PgDown" : "Alt+C");
        ASSERT_TRUE(lesson().answered().revealed) << each->metaObject()->className();
        each->setFocus();
        press("PgUp");
        ASSERT_TRUE(lesson().showsQuestion() && !lesson().answered().revealed);
    }
    EXPECT_GT(tried, 15);
    EXPECT_TRUE(lesson().answered().hands.empty());
}

TEST_F(LessonWindow, HandsAreTypedWithoutHidingTheText) {
    teach(kTwoQuestions);
    press("PgDown PgDown");
    child<QAction>("lesson.countHands").trigger();
    press("1 7 Tab 4 Return 3");
    EXPECT_EQ(lesson().answered().hands, (std::map<std::size_t, int>{{0, 17}, {1, 4}, {2, 3}}));
    EXPECT_FALSE(lesson().answered().revealed);
    saveScreenshot("hands");
    EXPECT_TRUE(showsWhole("caption", "Server 1 votes for itself") && showsWhole("answer:0", "17"));

    press("PgDown");
    EXPECT_TRUE(showsWhole("ask", "Server 2 starts next") && showsWhole("caption", "The correct answer"));
    saveScreenshot("hands-answer");
    teach(kTwoQuestions);
    EXPECT_TRUE(lesson().countsHands()) << "The setting applies to the next lesson too.";
}

TEST_F(LessonWindow, EachStepSelectsItsView) {
    teach(kTwoQuestions);
    EXPECT_FALSE(child<QToolButton>("view-timeline").isVisible()) << "No step has this view.";
    view.setFocus();
    press("V V");
    EXPECT_EQ(view.view(), View::Timeline);
    EXPECT_TRUE(child<QToolButton>("view-timeline").isVisible());
    press("PgDown PgDown PgDown");
    EXPECT_EQ(view.view(), View::Timeline) << "The choice lasts until the next step.";

    press("PgDown");
    EXPECT_TRUE(child<QToolButton>("view-logs").isChecked());

    press("PgDown PgDown PgDown PgDown PgDown");
    EXPECT_EQ(view.view(), View::Clients);
    EXPECT_EQ(mainButton().text(), QStringLiteral("Next lesson"));
    saveScreenshot("clients");

    QMenu& steps = *child<QPushButton>("lessonMore").menu()->actions().front()->menu();
    Q_EMIT steps.aboutToShow();
    steps.actions().at(1)->trigger();
    EXPECT_EQ(lesson().step(), 1U);
    EXPECT_EQ(view.view(), View::Logs);

    child<QAction>("leaveLesson").trigger();
    ASSERT_TRUE(wait([&] { return classroom->lesson() == nullptr; }));
    EXPECT_FALSE(child<QToolButton>("view-clients").isVisible());
    EXPECT_TRUE(wait([&] { return view.hasFocus(); })) << "Space must pause the playback.";
}

TEST_F(LessonWindow, TheTimelineOfMessagesIsCollapsibleAndResizable) {
    const auto& messages = *classroom->findChild<TimelineView*>();
    EXPECT_FALSE(messages.isVisible());
    saveScreenshot("free");

    window.resize(1900, 950);
    EXPECT_TRUE(wait([&] { return messages.isVisible(); }));
    saveScreenshot("large");

    teach(kTwoQuestions);
    EXPECT_FALSE(messages.isVisible());

    window.resize(kProjectorPage);
    child<QAction>("messages").trigger();
    ASSERT_TRUE(wait([&] { return messages.isVisible() && classroom->size() == kProjectorPage; }));
    saveScreenshot("messages");

    const int before = messages.height();
    QWidget* const divider = classroom->findChild<QSplitter*>()->handle(1);
    QTest::mousePress(divider, Qt::LeftButton, {}, {50, 2});
    QTest::mouseMove(divider, {50, -78});
    QTest::mouseRelease(divider, Qt::LeftButton, {}, {50, 2});
    EXPECT_TRUE(wait([&] { return messages.height() > before + 60; }));
}

TEST_F(LessonWindow, FitsASmallScreen) {
    const auto fits = [&] { return classroom->minimumSizeHint().expandedTo(kSmallPage) == kSmallPage; };
    window.resize(kSmallPage);
    EXPECT_TRUE(wait(fits));
    for (const QSpinBox* each : classroom->findChildren<QSpinBox*>())
        EXPECT_EQ(each->buttonSymbols(), QAbstractSpinBox::UpDownArrows);
    saveScreenshot("small-free");
    std::string manySteps = kTwoQuestions;
    for (int each = 0; each < 90; ++each)
        manySteps += "  - title: Another step\n";
    teach(manySteps);
    press("Alt+H PgDown PgDown");
    EXPECT_TRUE(wait([&] { return fits() && showsWhole("ask", "Server 2 starts next. What happens?"); }));
    saveScreenshot("small-question");
}

} // namespace
} // namespace viv::test
