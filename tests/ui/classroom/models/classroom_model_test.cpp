// The classroom's model, without any widget.
#include "ui/classroom/models/classroom_model.h"

#include "base/rng.h"
#include "lesson/reader.h"
#include "lesson/shipped.h"
#include "tests/seeds.h"
#include "tests/ui/classroom/simulated_stage.h"
#include "tests/ui/support/fake_monitor.h"
#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"

#include <gtest/gtest.h>

#include <QTest>

namespace viv::test {
namespace {

class ClassroomModelTest : public testing::Test {
  protected:
    bool waitForEnsemble() {
        return QTest::qWaitFor([this] { return model.ensemble() != nullptr; }, kPatienceMs);
    }

    SimulatedStage stage;
    ClassroomModel model{stage};
};

TEST_F(ClassroomModelTest, PlaysUntilTheLastViewerIsGone) {
    model.addViewer();
    ASSERT_TRUE(waitForEnsemble());
    const ClassroomEnsemble* const first = model.ensemble();
    model.addViewer(); // A new window appears before the old one is destroyed.
    model.removeViewer();
    EXPECT_EQ(model.ensemble(), first);
    EXPECT_TRUE(model.ensemble()->playback().isPlaying());
    model.removeViewer();
    EXPECT_FALSE(model.ensemble()->playback().isPlaying());
}

TEST_F(ClassroomModelTest, OpensOnAConnectionIfThereIsNoLab) {
    FakeDialer dialer;
    Session session(dialer, {});
    FakeMonitorService monitors;
    ClassroomModel connected(stage, &monitors);
    connected.setLabs({}, {{QStringLiteral("staging"), &session}});
    connected.addViewer();
    ASSERT_NE(connected.ensemble(), nullptr);
    EXPECT_TRUE(connected.ensemble()->isPolled());
}

// After each election, a seed shows something else or learns the servers' IDs, and then returns.
TEST(ClassroomTruth, AConnectionKeepsEveryElectionThatItHasRecorded) {
    for (const std::uint64_t seed : zk::test::SeedRange(10)) {
        zk::Rng rng(seed);
        SimulatedStage stage;
        FakeDialer dialer;
        Session session(dialer, {});
        FakeMonitorService monitors;
        ClassroomModel model(stage, &monitors);
        model.setLabs({}, {{QStringLiteral("staging"), &session}});
        model.addViewer();

        constexpr int kEpochs = 4;
        const int firstWithIds = 1 + int(rng.below(kEpochs));
        for (int epoch = 1; epoch <= kEpochs; ++epoch) {
            zk::health::Report report = healthyThreeMembers();
            for (zk::health::Member& member : report.members) {
                member.zxid = zk::Zxid(epoch, 0);
                member.id = epoch < firstWithIds ? std::nullopt : std::optional<Sid>(10 - *member.id);
            }
            monitors.publish(report);

            switch (rng.below(3)) {
            case 0: model.replay(model.ensemble()->toRecorded(), QStringLiteral("saved")); break;
            case 1: model.teachFirst(); break;
            default: model.choose(0); break;
            }
            ASSERT_TRUE(QTest::qWaitFor([&] { return !model.ensemble()->isPolled(); }, kPatienceMs));
            model.setLabs({}, {{QStringLiteral("staging"), &session}});
            model.choose(1);
        }

        std::vector<std::int64_t> epochs;
        for (const zk::trace::Event& event : model.ensemble()->toRecorded().events)
            if (const auto* const serving = event.as<zk::trace::Serving>();
                serving != nullptr && event.server == 9)
                epochs.push_back(serving->epoch);
        EXPECT_EQ(epochs, (std::vector<std::int64_t>{1, 2, 3, 4}));
    }
}

TEST_F(ClassroomModelTest, TheLatestChoiceWins) {
    model.choose(0);
    model.teach(zk::lesson::read(zk::lesson::shipped().front().text).lesson, QStringLiteral("first"));
    ASSERT_TRUE(waitForEnsemble());
    ASSERT_NE(model.lesson(), nullptr);
    EXPECT_EQ(model.lessonLabel(), QStringLiteral("first"));
    model.setSize(3, 0);
    EXPECT_TRUE(QTest::qWaitFor([this] { return model.lesson() == nullptr; }, kPatienceMs));
}

TEST_F(ClassroomModelTest, ViewsCanDetachFromThePreviousEnsemble) {
    model.choose(0);
    ASSERT_TRUE(waitForEnsemble());
    const QPointer<ClassroomEnsemble> previous = model.ensemble();
    bool existed = false;
    QObject::connect(&model, &ClassroomModel::ensembleChanged, [&] { existed = !previous.isNull(); });
    model.replay(previous->toRecorded(), QStringLiteral("election"));
    EXPECT_TRUE(existed);
    EXPECT_TRUE(previous.isNull());
}

TEST_F(ClassroomModelTest, KeepsARecordingWhileAnotherSourceIsShown) {
    model.choose(0);
    ASSERT_TRUE(waitForEnsemble());
    model.replay(model.ensemble()->toRecorded(), QStringLiteral("election"));
    const ClassroomEnsemble* const recording = model.ensemble();
    model.choose(0);
    ASSERT_TRUE(QTest::qWaitFor([&] { return model.hiddenRecording() == recording; }, kPatienceMs));
    model.setLabs({});
    ASSERT_EQ(model.sources().size(), 2U);
    model.choose(1);
    EXPECT_EQ(model.ensemble(), recording);
}

} // namespace
} // namespace viv::test
