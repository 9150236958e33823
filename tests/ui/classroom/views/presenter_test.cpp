// Tests presentation mode and the keys of a presentation remote.
#include "tests/ui/classroom/views/classroom_fixture.h"

#include "lesson/shipped.h"
#include "ui/classroom/views/ensemble_actions.h"
#include "ui/common/views/question.h"
#include "ui/common/views/success_message.h"
#include "ui/lessons/models/built_in_lessons.h"
#include "ui/lessons/views/lesson_gallery.h"
#include "ui/lessons/views/lesson_menu.h"

#include <QAction>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QWindow>

#include <map>

namespace viv::test {
namespace {

class Presentation : public ClassroomFixture {
  protected:
    QWidget& controls() const {
        return *classroom->findChild<QWidget*>(QStringLiteral("card"), Qt::FindDirectChildrenOnly);
    }
    // Plays the whole course, which Page Down also leads past each exercise to the next lesson.
    void pageThroughEveryLesson(bool countsHands) {
        for (const auto& shipped : zk::lesson::shipped()) {
            SCOPED_TRACE(std::string(shipped.name));
            QPointer<LessonPlayback> current = classroom->lesson();
            ASSERT_EQ(lesson().countsHands(), countsHands && !lesson().isAttempt());
            ASSERT_EQ(lesson().lesson().title, zk::lesson::read(shipped.text).lesson.title);
            for (std::size_t left = 4 * lesson().lesson().steps.size(); !lesson().isFinished(); --left) {
                ASSERT_GT(left, 0U) << "Stuck in step " << lesson().step();
                press("PgDown");
                ASSERT_EQ(lesson().problem().english(), "");
                ASSERT_TRUE(lesson().answered().hands.empty());
                if (classroom->isWindow()) { // The counts and the texts must not shrink the diagram.
                    EXPECT_NEAR(view.frame().size.height(), 520, 0.01) << lesson().step();
                    EXPECT_NEAR(itemWithKey(view, "card").bounds.height(), 112, 0.01) << lesson().step();
                }
            }
            if (lesson().lesson().exercise && !lesson().isAttempt()) {
                press("PgDown");
                ASSERT_TRUE(wait([&] { return isReady() && lesson().isAttempt(); }));
                current = classroom->lesson();
            }

            const bool isEndOfCourse = endsCourse(lesson().lesson());
            press("PgDown");
            if (&shipped == &zk::lesson::shipped().back()) break;
            if (isEndOfCourse) {
                delete classroom->findChild<LessonGallery*>();
                classroom->window()->activateWindow();
                ASSERT_TRUE(wait([&] { return classroom->isActiveWindow(); }));
                classroom->findChild<LessonMenu*>()->open(builtInLessonIndex(lesson().lesson()).value() + 1);
            }
            ASSERT_TRUE(wait([&] { return current.isNull() && isReady(); }));
        }
        EXPECT_NE(classroom->findChild<LessonGallery*>(), nullptr) << "The gallery follows the last lesson.";
    }
};

TEST_F(Presentation, PageDownAloneFinishesEveryLessonWhileHandsAreCounted) {
    model.teachFirst();
    ASSERT_TRUE(wait([&] { return isReady(); }));
    press("Alt+H");
    present();
    classroom->setUpdatesEnabled(false); // Painting would take most of the time.
    pageThroughEveryLesson(true);
}

TEST_F(Presentation, PageDownAloneFinishesEveryLessonInTheWindow) {
    model.teachFirst();
    ASSERT_TRUE(wait([&] { return isReady(); }));
    classroom->setUpdatesEnabled(false);
    pageThroughEveryLesson(false);
}

TEST_F(Presentation, FillsTheScreenWithTheWindowsSlideAtAnyResolution) {
    QAction reload; // The main window also has a use for F5.
    reload.setShortcut(Qt::Key_F5);
    window.addAction(&reload);
    const QSignalSpy reloaded(&reload, &QAction::triggered);

    teach(kTwoQuestions);
    present();
    EXPECT_EQ(reloaded.size(), 0);

    press("Space");
    saveScreenshot("slide");
    for (const QSize pixels : {QSize(1366, 768), QSize(1920, 1080), QSize(1024, 768)}) {
        classroom->resize(pixels);
        EXPECT_TRUE(wait([&] { return view.size() == pixels - QSize(0, heightOfBars()); }));
        EXPECT_EQ(view.toWidget(QRectF({}, view.frame().size).bottomRight()),
                  QPoint(view.width(), view.height()));
        EXPECT_TRUE(qFuzzyCompare(view.frame().size.height(), 520) ||
                    qFuzzyCompare(view.frame().size.width(), 900));
        EXPECT_TRUE(child<QLabel>("lesson").isVisible());
        EXPECT_EQ(child<QLabel>("lesson").text(), QStringLiteral("mine.yaml: Two questions"));
        EXPECT_TRUE(says("caption", "Server 1 votes for itself."));
    }
    saveScreenshot("slide-4x3");

    press("Esc");
    EXPECT_FALSE(classroom->isWindow());
    EXPECT_TRUE(wait([&] { return classroom->size() == window.size(); }));
    EXPECT_TRUE(says("caption", "Server 1 starts Server 1 votes for itself."));
    EXPECT_TRUE(child<QWidget>("continue").isVisible());
}

TEST_F(Presentation, CountsHandsAndTakesAnswers) {
    teach(kTwoQuestions);
    present();
    press("Right Down");
    EXPECT_EQ(textWithKey(view, "answer:0"), "1 Server 1 is elected");
    saveScreenshot("slide-question");

    press("Alt+H 1 7 Tab 9 Backspace 4 Tab 3");
    EXPECT_EQ(lesson().answered().hands, (std::map<std::size_t, int>{{0, 17}, {1, 4}, {2, 3}}));
    EXPECT_EQ(textWithKey(view, "answer:0"), "1 Server 1 is elected 17");
    saveScreenshot("slide-hands");

    press("PgDown");
    EXPECT_TRUE(says("ask", "What happens?") && says("caption", "the larger ID wins") &&
                says("answer:0", "17"));
    saveScreenshot("slide-hands-answer");

    press("Alt+H Left");
    QTest::mouseClick(&view, Qt::LeftButton, {},
                      view.toWidget(itemWithKey(view, "answer:2").bounds.center()));
    EXPECT_EQ(lesson().answered().chosen, 2U);
    saveScreenshot("slide-answer");

    press("PgDown PgDown PgDown");
    press("1");
    EXPECT_EQ(lesson().answered().chosen, 1U);
    saveScreenshot("slide-digits");

    press("PgDown PgDown");
    EXPECT_EQ(child<QPushButton>("continue").text(), QStringLiteral("Next lesson"));
    saveScreenshot("slide-end");
}

TEST_F(Presentation, ReturnsToASuspendedLesson) {
    teach(kTwoQuestions);
    present();
    press("PgDown PgDown PgDown PgDown PgDown");
    press("Tab Alt+X");
    ASSERT_TRUE(lesson().isSuspended());
    EXPECT_TRUE(child<QPushButton>("presented.classroom.startAll").isVisible());

    const Playback& playback = classroom->ensemble()->playback();
    ASSERT_TRUE(wait([&] { return says("caption", "Server 1 crashes"); }));
    saveScreenshot("slide-suspended");
    for (int left = 10; playback.replayStep() != nullptr; --left) {
        ASSERT_GT(left, 0);
        press("PgDown");
        ASSERT_TRUE(lesson().isSuspended()) << "The remote first moves through the replay.";
    }

    press("PgDown Alt+C");
    EXPECT_TRUE(lesson().isSuspended()) << "The experiment is discarded only after a confirmation.";
    const auto topOf = [](const QWidget& widget) { return widget.mapToGlobal(QPoint()).y(); };
    EXPECT_TRUE(wait([&] { return topOf(child<QWidget>("questionYes")) > topOf(view); }))
        << "The question is below the slide, like the button that has caused it.";
    press("Alt+D");
    EXPECT_TRUE(wait([&] { return isReady() && !lesson().isSuspended(); }));
    EXPECT_EQ(lesson().step(), 1U);
    EXPECT_TRUE(view.hasFocus());
    EXPECT_FALSE(classroom->findChild<PresenterBar*>()->isVisible());
}

TEST_F(Presentation, ShowsAFailedStepAndAllOfALongText) {
    std::string text;
    for (int each = 0; each < 60; ++each)
        text += "A teacher wrote much. ";
    teach("title: T\nsteps: [{title: S, text: " + text + "The end., do: start 1, until: 1 is LEADING}]");
    present();
    press("PgDown");
    EXPECT_TRUE(says("caption", ("S " + text + "The end. This step failed").c_str()));
    EXPECT_LE(view.toWidget(itemWithKey(view, "caption").bounds.bottomLeft()).y(), view.height());
    saveScreenshot("slide-long");
}

TEST_F(Presentation, WorksWithoutALesson) {
    present();
    Playback& playback = classroom->ensemble()->playback();
    ASSERT_TRUE(wait([&] { return playback.replayStep() != nullptr; }));
    playback.playFrom(playback.replay()->steps.front());
    playback.advance(std::chrono::hours(1));
    EXPECT_TRUE(says("place", "Step 1 of")) << "A presentation waits for the presenter.";
    view.choose(1);
    press("Tab Right");
    EXPECT_EQ(view.chosen(), 2);
    EXPECT_TRUE(says("place", "Step 2 of"));
    press("Left Space V");
    EXPECT_TRUE(says("place", "Step 2 of"));
    EXPECT_EQ(view.view(), View::Logs);
    press("V V");
    EXPECT_EQ(view.view(), View::Overview);
    press("V PgDown");
    EXPECT_EQ(view.view(), View::Votes);
    EXPECT_TRUE(says("place", "Step 3 of"));
    EXPECT_TRUE(child<QLabel>("presentedStatus").text().startsWith(QLatin1String("Start of servers")));

    EXPECT_FALSE(controls().isVisible());
    QTest::mouseMove(classroom->windowHandle(), {300, 300}); // Qt drops a move to the current position.
    QTest::mouseMove(classroom->windowHandle(), {300, 30});
    EXPECT_TRUE(controls().isVisible());
    saveScreenshot("slide-free");
    press("Esc");
    EXPECT_EQ(playback.pace(), Playback::Pace::Reading);
}

TEST_F(Presentation, TheServerWithTheNewestZxidWinsWithOnlyTheBarsButtons) {
    present();
    ClassroomEnsemble& ensemble = *classroom->ensemble();
    const auto playUntil = [&](const std::function<bool()>& condition) {
        return wait([&] {
            ensemble.playback().seek(ensemble.playback().moment() + std::chrono::milliseconds(100));
            return condition();
        });
    };
    const auto isLedBy = [&](Sid sid) {
        const SceneServer& server = ensemble.scene().servers.at(sid);
        return server.state == zk::trace::ServerState::Leading && server.phase == Phase::Broadcast;
    };
    const auto choose = [&](const char* id) {
        QMenu& menu = *child<QPushButton>("presented.more").menu();
        Q_EMIT menu.aboutToShow();
        QList<QAction*> actions = menu.actions();
        for (const QMenu* submenu : menu.findChildren<QMenu*>())
            actions += submenu->actions();
        for (QAction* action : actions)
            if (action->objectName() == QLatin1String(id)) action->trigger();
    };

    ASSERT_TRUE(
        playUntil([&] { return isLedBy(5) && ensemble.scene().servers.at(1).phase == Phase::Broadcast; }));
    choose("classroom.stopAll");
    ASSERT_TRUE(playUntil([&] { return ensemble.scene().running().empty(); }));
    view.choose(1);
    choose("classroom.advance");
    child<QPushButton>("presented.classroom.startAll").click();
    EXPECT_TRUE(playUntil([&] { return isLedBy(1); }));
}

TEST_F(Presentation, ShowsConfirmationsAndErrors) {
    present();
    Question& question = classroom->findChild<EnsembleActions*>()->question();
    bool confirmed = false;
    question.ask(
        QStringLiteral("Wipe the disk?"), QStringLiteral("Wipe"), [&] { confirmed = true; },
        Question::Focus::Takes);
    Q_EMIT classroom->noticeRequested(QStringLiteral("It failed."));
    EXPECT_TRUE(question.isVisible());
    EXPECT_TRUE(classroom->findChild<SuccessMessage*>()->isVisible());
    saveScreenshot("slide-confirmation");
    press("Space");
    EXPECT_TRUE(confirmed);
    EXPECT_TRUE(view.hasFocus());
}

TEST_F(Presentation, InTheWindowAConfirmationAlsoReturnsTheFocusToTheSlide) {
    classroom->question().ask(
        QStringLiteral("Add it?"), QStringLiteral("Add"), [] {}, Question::Focus::Takes);
    press("Space");
    EXPECT_TRUE(view.hasFocus());
}

TEST_F(Presentation, ErasesTheDrawingBeforeEChoosesAnAnswer) {
    teach("title: T\nsteps: [{title: S, question: {ask: Q, answers: [a, b, c, d, e], right: 1, why: W}}]");
    present();
    press("PgDown");
    ASSERT_TRUE(lesson().showsQuestion());
    auto& ink = child<QWidget>("ink");
    press("P");
    QTest::mousePress(&ink, Qt::LeftButton, {}, {20, 120});
    QTest::mouseMove(&ink, {120, 190});
    QTest::mouseRelease(&ink, Qt::LeftButton, {}, {120, 190});
    press("Esc"); // Turns off the pen and keeps the drawing.
    EXPECT_TRUE(classroom->isWindow() && ink.isVisible());
    press("E");
    EXPECT_FALSE(ink.isVisible() || lesson().answered().revealed);
    press("E");
    EXPECT_EQ(lesson().answered().chosen, 4U);
}

} // namespace
} // namespace viv::test
