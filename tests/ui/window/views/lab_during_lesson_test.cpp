// Tests what the classroom shows if the user starts a lab while a lesson is open.
#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"
#include "tests/ui/support/shown_child.h"

#include "sim/sim_ensemble.h"
#include "ui/classroom/views/classroom_page.h"
#include "vivarium/console.h"

#include <gtest/gtest.h>

#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

#include <functional>
#include <memory>

namespace viv::test {
namespace {

class FakeStageWithSimulations : public FakeStage {
  public:
    using FakeStage::FakeStage;

    void openSimulation(zk::ensemble::SimulationOptions options,
                        std::function<void(zk::Result<Opened>)> done) override {
        done(zk::sim::openSimulation(options));
    }
};

class LabDuringLesson : public testing::Test {
  protected:
    void SetUp() override {
        Console::Choices choices;
        choices.theme = QStringLiteral("light");
        choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
        console = std::make_unique<Console>(stage, dialer, choices, Connector::Ports());
        console->open();
        openLesson();
    }
    void TearDown() override {
        console->close();
        EXPECT_TRUE(wait([this] { return !console->window().isVisible(); }));
    }

    static bool wait(const std::function<bool()>& condition) {
        return QTest::qWaitFor(condition, kPatienceMs);
    }
    ClassroomPage& classroom() { return console->window().classroom(); }
    void openLesson() {
        const QPointer<LessonPlayback> previous = classroom().lesson();
        classroom().model().teachFirst();
        console->window().showWorkspace(&classroom());
        ASSERT_TRUE(wait([&] {
            return previous.isNull() && classroom().lesson() != nullptr && !classroom().lesson()->isBusy();
        }));
    }
    void startLab() {
        console->startLab();
        ASSERT_TRUE(
            wait([this] { return console->session() != nullptr && console->session()->connected(); }));
    }
    void experiment() {
        classroom().lesson()->startExperiment();
        classroom().ensemble()->act(zk::ensemble::Verb::Crash, 1);
        ASSERT_TRUE(classroom().lesson()->hasExperiment());
    }

    QTemporaryDir folder;
    FakeDialer dialer;
    FakeStageWithSimulations stage{dialer};
    std::unique_ptr<Console> console;
};

TEST_F(LabDuringLesson, ReplacesTheLesson) {
    startLab();
    console->window().showWorkspace(&classroom());

    EXPECT_EQ(classroom().lesson(), nullptr);
    EXPECT_EQ(classroom().model().lab(), console->lab());
}

TEST_F(LabDuringLesson, DiscardsAnExperimentOnlyAfterAConfirmation) {
    experiment();
    console->window().showWorkspace(nullptr);
    startLab();
    console->window().showWorkspace(&classroom());

    ASSERT_NE(classroom().lesson(), nullptr);
    EXPECT_TRUE(classroom().lesson()->hasExperiment());
    auto* const discard = shownChild<QPushButton>(classroom(), "questionYes");
    ASSERT_NE(discard, nullptr);
    discard->click();
    EXPECT_EQ(classroom().lesson(), nullptr);
    EXPECT_EQ(classroom().model().lab(), console->lab());
}

TEST_F(LabDuringLesson, DoesNotReplaceALessonThatIsOpenedLater) {
    console->window().showWorkspace(nullptr);
    startLab();
    openLesson();

    EXPECT_EQ(classroom().model().lab(), nullptr);
}

} // namespace
} // namespace viv::test
