// Tests the lesson panel as a class would use it. If VIV_PICTURES names a directory, screenshots are saved
// there.
#include "tests/ui/classroom/simulated_stage.h"
#include "tests/ui/classroom/views/staging.h"

#include "lesson/reader.h"
#include "lesson/shipped.h"
#include "ui/classroom/views/lesson_menu.h"
#include "ui/classroom/views/lesson_panel.h"
#include "ui/classroom/views/stage_view.h"
#include "ui/classroom/views/theatre.h"
#include "ui/classroom/views/vote_panel.h"
#include "ui/classroom/views/znode_panel.h"
#include "ui/common/views/style.h"

#include <QApplication>
#include <QDir>
#include <QFile>
#include <QHBoxLayout>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTemporaryDir>
#include <QToolButton>

namespace viv::test {
namespace {

constexpr std::size_t kFiveServers = 1; // The index of the second lesson.

class LessonTest : public testing::Test {
  protected:
    LessonTest()
        : five(5, 0, StagedEnsemble::Time::Led),
          play(zk::lesson::read(zk::lesson::shipped()[kFiveServers].text).lesson, five.staged, five.opened) {
        auto* row = new QHBoxLayout(&page);
        row->setContentsMargins(0, 0, 0, 0);
        row->setSpacing(0);
        panel = new LessonPanel(page);
        row->addWidget(panel);
        row->addWidget(stage = new StageView(&page), 1);
        row->addWidget(votes = new VotePanel(&page));
        page.resize(1300, 760);
        page.setVisible(true);
        panel->follow(&play, QStringLiteral("Lesson 2 of 18"));
        stage->show(&five.staged);
        votes->show(&five.staged);
    }

    QPushButton& button() const { return *panel->findChild<QPushButton*>(QStringLiteral("continue")); }
    QPushButton* answer(const QString& text) const {
        for (auto* each : panel->findChildren<QPushButton*>())
            if (each->text() == text && each->isVisibleTo(panel)) return each;
        return nullptr;
    }
    // Presses Continue until the given step asks its question.
    void goToQuestionOf(std::size_t step) {
        ASSERT_TRUE(QTest::qWaitFor(
            [&] {
                if (play.step() == step && play.asks()) return true;
                button().click();
                return false;
            },
            kPatienceMs));
    }

    Staging five;
    LessonPlay play;
    QWidget page;
    LessonPanel* panel;
    StageView* stage;
    VotePanel* votes;
};

TEST(LessonZnodes, AreThoseOfTheMomentThatIsShown) {
    const auto read = zk::lesson::read("title: T\nsteps:\n- {title: S, do: start all, until: all serve}\n"
                                       "- {title: L, do: [A: create -e /lock mine, B: stat -w /lock]}\n");
    Staging three(3, 0, StagedEnsemble::Time::Led);
    LessonPlay play(read.lesson, three.staged, three.opened);
    QWidget page;
    ZnodePanel panel(&page);
    panel.follow(&play);
    EXPECT_TRUE(panel.isHidden()) << "as in every lesson about votes alone";
    ASSERT_TRUE(QTest::qWaitFor([&] { return play.goOn(), play.isLast() && play.isOver(); }, kPatienceMs));
    EXPECT_FALSE(panel.isHidden());
    EXPECT_EQ(panel.accessibleDescription().toStdString(), "/lock mine ephemeral, owner A · watched by B");
    play.goBack();
    EXPECT_EQ(panel.accessibleDescription().toStdString(), "");
    panel.follow(nullptr);
    EXPECT_TRUE(panel.isHidden());
}

TEST_F(LessonTest, AKeyAnswers) {
    goToQuestionOf(2);
    ASSERT_NE(answer(QStringLiteral("3")), nullptr);
    EXPECT_EQ(button().text(), QStringLiteral("S&how the answer"));
    page.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&page));
    QTest::keyClick(stage, Qt::Key_5);
    EXPECT_EQ(play.answered().chosen, 4U);
    EXPECT_TRUE(answer(QStringLiteral("3"))->property("primary").toBool()) << "what is right stands out";
    EXPECT_EQ(button().text(), QStringLiteral("&Continue →"));
}

TEST_F(LessonTest, HandsAreCountedBeforeTheAnswerIsShown) {
    goToQuestionOf(2);
    for (auto* each : panel->findChildren<QToolButton*>())
        if (each->isCheckable()) each->click();
    const auto hands = panel->findChildren<QSpinBox*>();
    ASSERT_EQ(hands.size(), 5);
    hands[2]->setValue(17);
    hands[4]->setValue(7);
    bool told = false;
    for (const auto* each : panel->findChildren<QLabel*>())
        told = told || each->text() == QStringLiteral("Hands raised: 24 (17 for “3”, 7 for “5”)");
    EXPECT_TRUE(told);
    EXPECT_FALSE(play.answered().revealed);
    button().click();
    EXPECT_TRUE(play.answered().revealed);
    EXPECT_EQ(play.step(), 2U);
}

// A digit typed into a count field must not answer the question.
TEST_F(LessonTest, TypedHandsAreNoAnswers) {
    goToQuestionOf(2);
    page.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&page));
    for (auto* each : panel->findChildren<QToolButton*>())
        if (each->isCheckable()) each->click();
    QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("12"));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("3"));
    EXPECT_FALSE(play.answered().revealed);
    EXPECT_EQ(play.answered().hands.at(0), 12);
    EXPECT_EQ(play.answered().hands.at(1), 3);
    for (int each = 0; each < 4; ++each) // The last Enter moves the focus to the button.
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    EXPECT_EQ(QApplication::focusWidget(), &button());
    QTest::keyClick(stage, Qt::Key_5);
    EXPECT_FALSE(play.answered().revealed);
}

TEST_F(LessonTest, WhoHasAnsweredGoesOnWithTheNextKey) {
    goToQuestionOf(1);
    page.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&page));
    QPushButton* const one = answer(QStringLiteral("3 leads"));
    ASSERT_NE(one, nullptr);
    one->setFocus();
    one->click();
    EXPECT_TRUE(button().hasFocus());
}

TEST_F(LessonTest, ALongAnswerTakesTwoLines) {
    goToQuestionOf(1);
    const auto longest = [&] {
        for (auto* each : panel->findChildren<QPushButton*>())
            if (each->accessibleName() == QStringLiteral("2 leads, since it was there before")) return each;
        return static_cast<QPushButton*>(nullptr);
    };
    ASSERT_NE(longest(), nullptr);
    QFont larger = panel->font();
    larger.setPointSizeF(larger.pointSizeF() * 1.6); // As in presentation mode.
    longest()->setFont(larger);
    EXPECT_TRUE(longest()->text().contains(QLatin1Char('\n')));
}

TEST_F(LessonTest, StepsFollowTheSizeOfTheLetters) {
    goToQuestionOf(1);
    auto* const steps = panel->findChild<QListWidget*>();
    const auto isInSight = [&] {
        return steps->viewport()->rect().contains(steps->visualItemRect(steps->item(steps->count() - 1)));
    };
    EXPECT_TRUE(isInSight());
    QFont larger = panel->font();
    const double usual = larger.pointSizeF();
    larger.setPointSizeF(usual * 1.6);
    panel->setFont(larger);
    EXPECT_TRUE(isInSight());
    larger.setPointSizeF(usual);
    panel->setFont(larger);
    EXPECT_DOUBLE_EQ(steps->item(0)->font().pointSizeF(), usual);
}

TEST_F(LessonTest, AClickOnAStepShowsItAgain) {
    goToQuestionOf(2);
    auto* steps = panel->findChild<QListWidget*>();
    EXPECT_EQ(steps->currentRow(), 2);
    Q_EMIT steps->itemActivated(steps->item(0));
    EXPECT_EQ(play.step(), 0U);
    EXPECT_EQ(steps->currentRow(), 0);
}

TEST_F(LessonTest, WhoActsOnTheStageCanComeBack) {
    goToQuestionOf(1);
    QSignalSpy asked(panel, &LessonPanel::returnRequested);
    five.staged.act(StagedEnsemble::Verb::Start, 5);
    EXPECT_EQ(button().text(), QStringLiteral("&Back to the lesson"));
    button().click();
    EXPECT_EQ(asked.count(), 1);
}

TEST(LessonPanel, ManyStepsLeaveRoomForTheRest) {
    std::string text = "title: T\nsteps:\n";
    for (int each = 0; each < 100; ++each)
        text += "  - title: S\n";
    Staging three(3, 0, StagedEnsemble::Time::Led);
    LessonPlay play(zk::lesson::read(text).lesson, three.staged, three.opened);
    QWidget page;
    LessonPanel panel(page);
    panel.follow(&play, QStringLiteral("mine.yaml"));
    EXPECT_LT(panel.minimumSizeHint().height(), 1000);
}

// Runs the whole classroom page, with simulated ensembles only.
TEST(LessonForAnAudience, IsLedByAClicker) {
    SimulatedStage stage;
    ClassroomModel model(stage);
    QWidget window;
    auto* const theatre = new Theatre(model, &window);
    auto* const column = new QHBoxLayout(&window);
    column->addWidget(theatre);
    window.show();
    const auto text = zk::lesson::shipped()[kFiveServers].text;
    theatre->model().teach(zk::lesson::read(text).lesson, QStringLiteral("Lesson 2 of 29"));
    ASSERT_TRUE(QTest::qWaitFor([&] { return theatre->lesson() != nullptr; }, kPatienceMs));
    const LessonPlay& lesson = *theatre->lesson();
    theatre->view().setFocus();
    QTest::keyClick(&theatre->view(), Qt::Key_F5);
    ASSERT_TRUE(QTest::qWaitFor([&] { return QApplication::activeWindow() == theatre; }, kPatienceMs));
    ASSERT_NE(QApplication::focusWidget(), nullptr);
    EXPECT_EQ(QApplication::focusWidget()->objectName(), QStringLiteral("continue"));
    const auto press = [&](Qt::Key key, std::size_t until) {
        return QTest::qWaitFor(
            [&] {
                if (lesson.step() == until) return true;
                QTest::keyClick(QApplication::focusWidget(), key);
                return false;
            },
            kPatienceMs);
    };
    EXPECT_TRUE(press(Qt::Key_PageDown, 2)) << "to the end of each, the answer, and on";
    EXPECT_TRUE(lesson.isDone(1));
    for (const auto* each : theatre->findChildren<QPushButton*>())
        EXPECT_TRUE(!each->isVisible() || each->font().pointSizeF() > window.font().pointSizeF())
            << each->text().toStdString() << " came while the audience looked on";
    EXPECT_TRUE(press(Qt::Key_PageUp, 0));
}

TEST(LessonMenu, SaysWhatIsWrongWithAFile) {
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("mine.yaml"));
    const auto write = [&](const char* text) {
        QFile file(path);
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text);
    };
    LessonMenu menu(nullptr);
    QSignalSpy chosen(&menu, &LessonMenu::chosen), refused(&menu, &LessonMenu::refused);
    write("title: Mine\nsteps: [{title: S, do: jump 1}]\n");
    menu.openFile(path);
    ASSERT_EQ(refused.count(), 1);
    EXPECT_EQ(refused[0][0].toString(),
              QStringLiteral("mine.yaml is not a valid lesson file. Line 2: “jump 1”: Unknown action. "
                             "Examples of valid actions are “start 1”, “cut 1 3” and “A: ls /”."));
    write("title: Mine\nsteps: [{title: S, do: start 1}]\n");
    menu.openFile(path);
    ASSERT_EQ(chosen.count(), 1);
    EXPECT_EQ(chosen[0][1].toString(), QStringLiteral("mine.yaml"));
}

class LessonPictures : public LessonTest, public testing::WithParamInterface<std::string> {
  protected:
    void SetUp() override { applyTheme(*qApp, *themeNamed(QString::fromStdString(GetParam()))); }
    void take(const char* name) {
        QTest::qWait(0);
        const QPixmap picture = page.grab();
        ASSERT_FALSE(picture.isNull());
        const QString folder = qEnvironmentVariable("VIV_PICTURES");
        if (folder.isEmpty()) return;
        const QString file = QStringLiteral("lesson-%1-%2.png")
                                 .arg(QString::fromLatin1(name), QString::fromStdString(GetParam()));
        EXPECT_TRUE(picture.save(QDir(folder).filePath(file)));
    }
};

TEST_P(LessonPictures, OfAQuestion) {
    goToQuestionOf(1);
    take("sentences");
    goToQuestionOf(2);
    take("asked");
    play.answer(4);
    take("answered");
}

INSTANTIATE_TEST_SUITE_P(All, LessonPictures, testing::Values("light", "dark", "contrast"),
                         [](const auto& test) { return test.param; });

} // namespace
} // namespace viv::test
