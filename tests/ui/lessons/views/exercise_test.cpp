// Tests exercises in the window.
#include "tests/ui/classroom/views/classroom_fixture.h"

#include "lesson/attempt_file.h"
#include "lesson/exercise.h"
#include "local/lab.h"
#include "tests/ui/support/announcements.h"
#include "ui/classroom/views/exercise_bar.h"
#include "ui/faults/views/partition_dialog.h"
#include "ui/lessons/models/built_in_lessons.h"
#include "ui/lessons/views/lesson_gallery.h"
#include "ui/lessons/views/own_ensemble_dialog.h"

#include <QCheckBox>
#include <QFileDialog>
#include <QLabel>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTranslator>

#include <array>
#include <atomic>
#include <random>

namespace viv::test {
namespace {

class ExerciseWindow : public ClassroomFixture {
  protected:
    void begin(std::size_t index) {
        replace([&] {
            model.teach(zk::lesson::beginAttempt(builtInLessons()[index]), builtInLessonLabel(index));
        });
    }
    void replace(const std::function<void()>& act) {
        const QPointer<LessonPlayback> before = classroom->lesson();
        act();
        ASSERT_TRUE(wait([&] { return before.isNull() && isReady(); }));
    }
    // Skips the animation of the latest action.
    void settle() {
        ASSERT_TRUE(wait([&] { return isReady(); }));
        if (!lesson().isOver()) press("PgDown");
    }
    void type(const char* key) {
        press(key);
        settle();
    }
    void click(const char* server) {
        QTest::mouseClick(&view, Qt::LeftButton, {},
                          view.toWidget(itemWithKey(view, server).bounds.center()));
        settle();
    }
    void write() {
        QMenu& menu = *child<QPushButton>("exerciseWrite").menu();
        Q_EMIT menu.aboutToShow();
        menu.actions().front()->trigger();
        settle();
    }
    // Returns the number of check marks that the slide draws.
    std::size_t checkMarks() const {
        return std::size_t(std::ranges::count_if(view.frame().items, [](const FrameItem& item) {
            return item.key.startsWith(u"goal:") && item.shapes.front().fill.hue == Hue::Leading;
        }));
    }
    std::vector<std::string> lines() const { return zk::lesson::linesOf(lesson().lesson()); }
};

TEST_F(ExerciseWindow, FollowsItsLessonAndIsSolvedWithTheMouse) {
    replace([&] { model.teach(builtInLessons()[2], builtInLessonLabel(2)); });
    while (!lesson().isFinished())
        press("PgDown");
    EXPECT_EQ(child<QPushButton>("continue").text(), QStringLiteral("Start the exercise"));
    replace([&] { child<QPushButton>("continue").click(); });
    EXPECT_EQ(textWithKey(view, "goal:1"), "Let server 1 win an election.");
    const QRectF card = itemWithKey(view, "card").bounds;

    click("server:2");
    EXPECT_EQ(checkMarks(), 0U);
    takeAnnouncements(view);
    write();
    EXPECT_EQ(checkMarks(), 1U);
    EXPECT_EQ(takeAnnouncements(view).back(), "Goal met: Give server 1 a write that server 2 lacks.");
    press("PgDown");
    EXPECT_EQ(lines().size(), 2U) << "A remote must not discard an unfinished attempt.";
    child<QPushButton>("exerciseHint").click();
    EXPECT_TRUE(says("goalNote", "misses every write"));
    EXPECT_EQ(itemWithKey(view, "card").bounds, card);
    saveScreenshot("exercise");

    click("server:3");
    click("server:2");
    EXPECT_EQ(checkMarks(), 2U);
    EXPECT_TRUE(says("goalNote", "Solved. Server 1 had the larger zxid"));
    EXPECT_TRUE(view.status().ensemble.endsWith(u"4 actions, the fewest possible"));
    EXPECT_TRUE(child<QPushButton>("exerciseReal").isVisible());
    saveScreenshot("exercise-solved");

    click("server:1");
    EXPECT_EQ(lines().size(), 4U) << "A solved attempt takes no further actions.";
    replace([&] { child<QPushButton>("exerciseUndo").click(); });
    EXPECT_EQ(checkMarks(), 1U);
    replace([&] { child<QPushButton>("exerciseRestart").click(); });
    EXPECT_TRUE(lines().empty() && checkMarks() == 0);
    replace([&] { press("Ctrl+Z"); });
    EXPECT_EQ(lines().size(), 3U) << "Start again can be undone.";
}

TEST_F(ExerciseWindow, ChecksAStudentsOwnServersAndSavesTheResult) {
    using enum zk::health::State;
    const auto third = std::make_shared<std::atomic<zk::health::State>>(Down);
    OwnEnsembleDialog dialog(
        [third](const std::string& name) {
            const auto port = std::uint16_t(std::stoi(name));
            if (port == 2183) return zk::health::LocalServer{port, *third};
            return zk::health::LocalServer{port, port == 2182 && *third != Leading ? Leading : Following};
        },
        nullptr);
    const auto advises = [&](QStringView text, int marks) {
        const QListWidget& goals = *dialog.findChild<QListWidget*>();
        return wait([&] {
                   return dialog.findChild<QLabel*>(QStringLiteral("ownAdvice"))->text().startsWith(text);
               }) &&
               goals.model()
                       ->match(goals.model()->index(0, 0), Qt::CheckStateRole, Qt::Checked, -1,
                               Qt::MatchExactly)
                       .size() == marks;
    };

    EXPECT_TRUE(advises(u"Nothing listens on port 2183.", 0));
    *third = Leading;
    EXPECT_TRUE(advises(u"Stop the leader, which is on port 2183.", 2));
    *third = Down;
    EXPECT_TRUE(advises(u"Start the server on port 2183 again.", 4));
    *third = Following;
    EXPECT_TRUE(advises(u"Solved.", 5));

    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("attempt.json"));
    dialog.save(file);
    EXPECT_EQ(zk::lesson::readReport(file.toStdString()).value(), 5U);
}

TEST_F(ExerciseWindow, EnterSavesSolvedHomeworkInsteadOfLeavingIt) {
    const auto homework = zk::lesson::read("title: H\nsteps:\n- title: H\n  setup: start all\n"
                                           "  goals: [{text: G, when: 1 is CRASHED}]\n");
    replace([&] { model.teach(homework.lesson, QStringLiteral("h.yaml")); });
    settle();
    type("1");
    ASSERT_TRUE(lesson().isSolved());
    EXPECT_FALSE(child<QPushButton>("exerciseNext").isVisible());

    QTest::keyClick(&view, Qt::Key_Return);
    EXPECT_NE(classroom->findChild<QFileDialog*>(), nullptr);
    EXPECT_TRUE(lesson().isSolved());
}

TEST_F(ExerciseWindow, OffersAPartitionAndNoActionThatIsNotAllowed) {
    begin(3);
    click("server:3");
    view.choose(ServerKey(3));
    type("3 Alt+X Alt+O Alt+Z Alt+F");
    const QLine link = firstLinkOf(view);
    QTest::mousePress(&view, Qt::LeftButton, {}, link.center() - QPoint(30, 10));
    QTest::mouseRelease(&view, Qt::LeftButton, {}, link.center() + QPoint(30, 10));
    EXPECT_TRUE(lines().empty() && !lesson().isSuspended());

    child<QPushButton>("exercisePartition").click();
    auto* dialog = window.findChild<PartitionDialog*>();
    dialog->findChildren<QCheckBox*>().back()->click();
    dialog->accept();
    window.activateWindow();
    ASSERT_TRUE(wait([&] { return window.isActiveWindow() && QApplication::activeWindow() == &window; }));
    settle();
    write();
    saveScreenshot("exercise-partition");
    for (const char* button : {"exerciseWait", "exerciseHeal"}) {
        ASSERT_TRUE(child<QPushButton>(button).isVisible());
        child<QPushButton>(button).click();
        settle();
    }
    EXPECT_EQ(lines(), (std::vector<std::string>{"split 3", "A: create /y 7", "wait", "heal all"}));
    EXPECT_TRUE(lesson().isSolved());
}

TEST_F(ExerciseWindow, ShowsTheMarksThatItsSavedAttemptGetsAfterRandomKeys) {
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("attempt.json"));
    classroom->setUpdatesEnabled(false);
    std::size_t marks = 0;
    for (unsigned seed = 1; seed <= 8; ++seed) {
        std::mt19937 random(seed);
        begin(seed % 2 == 0 ? 2 : 4);
        type(seed % 2 == 0 ? "2" : "1"); // Random keys alone would rarely meet a goal.
        ASSERT_EQ(lines().size(), 1U);
        if (seed <= 4) write();
        if (seed <= 4) type("W");

        for (int turn = 0; turn < 12; ++turn) {
            const std::array keys{"1", "2", "3", "2 3", "W"};
            const std::size_t choice = random() % (keys.size() + 3);
            if (choice < keys.size())
                type(keys[choice]);
            else if (choice > keys.size() || lines().empty())
                write();
            else
                replace([&] { press("Backspace"); });

            classroom->findChild<ExerciseBar*>()->save(file);
            const auto saved = zk::lesson::readAttempt(file.toStdString(), lesson().lesson());
            const auto mark =
                zk::lesson::mark(lesson().lesson(), saved.value().lines, zk::sim::openSimulation);
            ASSERT_EQ(checkMarks(), mark.value().goalsMet) << testing::PrintToString(saved->lines);
            marks += checkMarks();
        }
    }
    EXPECT_GT(marks, 10U);
}

TEST_F(ExerciseWindow, EndsTheCourse) {
    begin(4);
    type("1");
    type("W");
    EXPECT_TRUE(says("goalNote", "Client B received: NodeDeleted /lock"));
    write();
    EXPECT_EQ(child<QPushButton>("exerciseNext").text(), QStringLiteral("Finish the course"));
    press("Return");
    const auto* gallery = classroom->findChild<LessonGallery*>();
    ASSERT_NE(gallery, nullptr);
    EXPECT_TRUE(std::ranges::any_of(gallery->findChildren<QLabel*>(), [](const QLabel* label) {
        return label->text().startsWith(u"You have finished the course.");
    }));
}

TEST_F(ExerciseWindow, FitsASmallScreenAndAProjectorInChinese) {
    QTranslator chinese;
    ASSERT_TRUE(chinese.load(QStringLiteral(VIV_CHINESE_CATALOGUE)));
    window.resize(kSmallPage);
    begin(3);
    ASSERT_TRUE(lesson().act("split 3"));
    settle();
    EXPECT_TRUE(wait([&] { return classroom->minimumSizeHint().expandedTo(kSmallPage) == kSmallPage; }));

    QCoreApplication::installTranslator(&chinese);
    begin(2);
    present();
    type("2 H");
    EXPECT_TRUE(says("goalNote", "宕机的服务器"));
    EXPECT_NEAR(view.frame().size.height(), 520, 0.01);
    saveScreenshot("exercise-presented");
}

TEST_F(ExerciseWindow, DrawsNoZnodesForRealServersWhichDoNotReportThem) {
    stage.labs = zk::local::makeStage();
    const auto homework =
        zk::lesson::read("title: H\nsteps:\n- title: H\n  setup: [start all, 'A: create /x']\n"
                         "  show: clients\n  goals: [{text: G, when: 1 is CRASHED}]\n");
    replace([&] { model.teach(homework.lesson, QStringLiteral("h.yaml")); });
    EXPECT_EQ(view.view(), zk::lesson::View::Clients);

    replace([&] { child<QPushButton>("exerciseReal").click(); });
    EXPECT_EQ(view.view(), zk::lesson::View::Overview);
    EXPECT_FALSE(view.offers(zk::lesson::View::Clients));
}

TEST_F(ExerciseWindow, AwardsAGoalOnRealServersWithoutAnotherAction) {
    stage.labs = zk::local::makeStage();
    const auto homework = zk::lesson::read("title: H\nsteps:\n- title: H\n  setup: [start all]\n"
                                           "  goals: [{text: G, when: 1 is LOOKING}]\n");
    replace([&] { model.teach(homework.lesson, QStringLiteral("h.yaml")); });
    replace([&] { child<QPushButton>("exerciseReal").click(); });

    ASSERT_TRUE(lesson().act("split 1"));
    settle();
    EXPECT_EQ(checkMarks(), 0U) << "Server 1 notices the partition only after a timeout.";
    ASSERT_TRUE(wait([&] { return checkMarks() == 1; }));
    EXPECT_EQ(lines(), (std::vector<std::string>{"split 1", "wait"}));

    replace([&] { child<QPushButton>("exerciseUndo").click(); });
    EXPECT_TRUE(lines().empty() && checkMarks() == 0);
}

TEST_F(ExerciseWindow, IsRepeatedOnRealServers) {
    stage.labs = zk::local::makeStage();
    begin(2);
    replace([&] { child<QPushButton>("exerciseReal").click(); });
    EXPECT_TRUE(classroom->ensemble()->isLive());
    EXPECT_FALSE(view.showsChart());

    type("2");
    write();
    EXPECT_EQ(checkMarks(), 1U);
    type("3");
    type("2");
    EXPECT_EQ(checkMarks(), 2U);
    EXPECT_TRUE(says("server:1", "LEADING") && says("server:3", "CRASHED"));
    saveScreenshot("exercise-real");

    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("attempt.json"));
    classroom->findChild<ExerciseBar*>()->save(file);
    EXPECT_EQ(zk::lesson::readAttempt(file.toStdString(), lesson().lesson()).value().reportedGoals, 2U);

    replace([&] { child<QPushButton>("exerciseRestart").click(); });
    EXPECT_TRUE(classroom->ensemble()->isLive() && checkMarks() == 0);
}

} // namespace
} // namespace viv::test
