// Tests that actions take effect at the playback position and discard all later events.
#include "tests/ui/classroom/views/classroom_fixture.h"
#include "tests/ui/classroom/views/simulated_classroom.h"

#include "ui/classroom/views/ensemble_actions.h"
#include "ui/classroom/views/time_bar.h"
#include "ui/diagram/models/diagram.h"
#include "ui/faults/views/partition_dialog.h"
#include "ui/slides/views/diagram_view.h"

#include <QAction>
#include <QPushButton>

namespace viv::test {
namespace {

using zk::trace::ServerState;

ServerState stateOf(const SimulatedClassroom& simulation, Sid sid) {
    return simulation.ensemble.scene().servers.at(sid).state;
}

TEST(EnsembleActions, AnActionInThePastForksTheSimulation) {
    SimulatedClassroom three(3);
    three.start({1, 2, 3});
    three.go(2000);
    EXPECT_EQ(stateOf(three, 3), ServerState::Leading);
    const std::size_t before = three.ensemble.recording().countAt(three.at(100));
    three.go(100); // During the election.
    three.ensemble.act(ClassroomEnsemble::Verb::Crash, 3);
    three.settle();
    EXPECT_EQ(stateOf(three, 3), ServerState::Crashed);
    three.go(60000);
    EXPECT_EQ(stateOf(three, 2), ServerState::Leading) << "3 never led in this story";
    EXPECT_EQ(three.ensemble.recording().countAt(three.at(99)), before);
    EXPECT_EQ(three.ensemble.scene().predict().leader, 2);
}

TEST(EnsembleActions, AnActionDuringPlaybackTakesEffectAtThePlaybackPosition) {
    SimulatedClassroom one(1);
    one.ensemble.act(ClassroomEnsemble::Verb::Start, 1);
    Q_EMIT one.ensemble.playback().eventsNeeded(one.at(3000)); // As playback would.
    one.settle();
    one.settle();
    const auto& events = one.ensemble.recording().events();
    ASSERT_FALSE(events.empty());
    EXPECT_EQ(events.front().at, one.at(0));
}

TEST(EnsembleActions, ServersThatAreCutOffElectWithoutTheOthers) {
    SimulatedClassroom five(5);
    five.ensemble.isolate(5, true);
    five.settle();
    five.start({1, 2, 3, 4, 5});
    five.go(2000);
    EXPECT_EQ(stateOf(five, 4), ServerState::Leading);
    EXPECT_EQ(stateOf(five, 5), ServerState::Looking);
    five.ensemble.healAll();
    five.settle();
    EXPECT_TRUE(five.ensemble.scene().cuts.empty());
    five.go(10000);
    EXPECT_EQ(stateOf(five, 5), ServerState::Following);
}

TEST(EnsembleActions, ALinkThatWasCutLaterIsIntactInAnotherEnding) {
    SimulatedClassroom three(3);
    three.start({1, 2, 3});
    three.go(2000);
    three.ensemble.isolate(3, true);
    three.settle();
    three.go(1000);
    EXPECT_TRUE(three.ensemble.scene().cuts.empty());
    three.ensemble.isolate(1, true);
    three.settle();
    three.go(60000);
    EXPECT_EQ(three.ensemble.scene().cuts.size(), 4U);
    EXPECT_EQ(stateOf(three, 3), ServerState::Leading) << "2 is with it";
    EXPECT_EQ(stateOf(three, 1), ServerState::Looking);
}

TEST(EnsembleActions, AServerWithANewerZxidLeadsAndAWipedOneHasNone) {
    SimulatedClassroom three(3);
    three.start({1, 2, 3});
    three.go(2000);

    const auto zxid = [&](Sid sid) { return three.ensemble.scene().servers.at(sid).zxid; };
    const auto down = [&](ClassroomEnsemble::Verb verb, Sid sid) {
        three.ensemble.actOnAll(ClassroomEnsemble::Verb::Stop);
        three.settle();
        three.ensemble.act(verb, sid);
        three.settle();
    };

    const auto before = zxid(1);
    down(ClassroomEnsemble::Verb::Advance, 1);
    EXPECT_GT(zxid(1), before) << "at the moment that is shown";

    three.start({1, 2, 3});
    three.go(60000);
    EXPECT_EQ(stateOf(three, 1), ServerState::Leading);
    EXPECT_EQ(zxid(2), zxid(1)) << "all have it now";

    down(ClassroomEnsemble::Verb::Wipe, 2);
    EXPECT_EQ(zxid(2), zk::Zxid());
    EXPECT_GT(zxid(1), before);
}

TEST(EnsembleActions, AZnodeIsProposedAcknowledgedAndCommitted) {
    SimulatedClassroom three(3);
    three.start({1, 2, 3});
    three.go(2000);

    const auto before = three.ensemble.scene().servers.at(1).zxid;
    three.ensemble.writeAt(1);
    EXPECT_TRUE(QTest::qWaitFor(
        [&] {
            three.ensemble.playback().seek(three.ensemble.recording().end());
            return three.ensemble.scene().servers.at(1).zxid > before;
        },
        kPatienceMs));

    std::set<zk::jute::PacketType> seen;
    for (const auto& message : three.ensemble.recording().messages())
        if (const auto* const packet =
                three.ensemble.recording().events()[message.sending].as<zk::trace::PacketSent>())
            seen.insert(packet->type);
    for (const auto type :
         {zk::jute::PacketType::Proposal, zk::jute::PacketType::Ack, zk::jute::PacketType::Commit})
        EXPECT_TRUE(seen.contains(type)) << name(type);
}

TEST(EnsembleActions, ALineDrawnAcrossLinksCutsAndRestoresThem) {
    SimulatedClassroom two(2);
    DiagramView view;
    view.resize(900, 500);
    view.show(&two.ensemble);
    const auto draw = [&] {
        const QLine link = firstLinkOf(view);
        const QPoint across = QPoint(link.dy(), -link.dx()) / 2;
        QTest::mousePress(&view, Qt::LeftButton, {}, link.center() - across);
        QTest::mouseMove(&view, link.center() + across);
        QTest::mouseRelease(&view, Qt::LeftButton, {}, link.center() + across);
        two.settle();
    };
    draw();
    EXPECT_EQ(two.ensemble.scene().cuts.size(), 2U);
    draw();
    EXPECT_TRUE(two.ensemble.scene().cuts.empty());
}

TEST(EnsembleActions, TheArrowKeysSelectAServer) {
    SimulatedClassroom three(3);
    DiagramView view;
    view.show(&three.ensemble);
    EXPECT_EQ(view.chosen(), 1);
    QTest::keyClick(&view, Qt::Key_Right);
    EXPECT_EQ(view.chosen(), 2);
    QTest::keyClick(&view, Qt::Key_Left);
    QTest::keyClick(&view, Qt::Key_Left);
    EXPECT_EQ(view.chosen(), 3);
    QTest::mouseClick(&view, Qt::LeftButton, {},
                      view.toWidget(itemWithKey(view, "server:2").bounds.center()));
    EXPECT_EQ(view.chosen(), 2);
}

// The observer, server 6, is between servers 5 and 1 in the diagram.
TEST(EnsembleActions, ThePreselectedPartitionIsTheLargestMinorityInOneRegion) {
    using Verb = ClassroomEnsemble::Verb;
    for (const Sid leader : {1, 3, 5}) {
        SimulatedClassroom six(5, 1);
        six.ensemble.actOnAll(Verb::Start);
        six.go(2000);
        six.ensemble.actOnAll(Verb::Stop);
        six.settle();
        six.ensemble.act(Verb::Advance, leader);
        six.settle();
        six.ensemble.actOnAll(Verb::Start);
        six.go(5000);
        ASSERT_EQ(stateOf(six, leader), ServerState::Leading);

        QWidget page;
        DiagramView view(&page);
        EnsembleActions actions(view, page);
        actions.show(&six.ensemble);
        actions.findChild<QPushButton*>(QStringLiteral("classroom.partition"))->click();
        auto* const dialog = page.findChild<PartitionDialog*>();
        ASSERT_NE(dialog, nullptr);
        std::set<Sid> side;
        QObject::connect(dialog, &PartitionDialog::chosen, [&side](const auto& chosen) { side = chosen; });
        dialog->accept();
        six.go(5010);

        EXPECT_TRUE(side.contains(leader));
        EXPECT_EQ(side.size() - side.count(6), 2U);
        const Frame frame =
            layOutDiagram({.recording = six.ensemble.recording(), .moment = six.at(5010)}, {1300, 520});
        const auto isRegion = [](const FrameItem& item) { return item.key.startsWith(u"region:"); };
        EXPECT_EQ(std::ranges::count_if(frame.items, isRegion), 2) << "Leader: server " << leader;
    }
}

using ClassroomButtons = ClassroomFixture;

TEST_F(ClassroomButtons, CrashTheLeaderOfASimulation) {
    ClassroomEnsemble& ensemble = *classroom->ensemble();
    ensemble.playback().setSlowness(1);
    auto& crash = child<QPushButton>("classroom.crashLeader");
    ASSERT_TRUE(wait([&] { return crash.isEnabled(); }));
    crash.click();
    EXPECT_TRUE(wait([&] { return ensemble.scene().servers.at(5).state == ServerState::Crashed; }));
    EXPECT_EQ(child<QPushButton>("serverMenu").text().toStdString(), "Server 1") << "The selection stays.";
}

// Counts how often a widget is painted.
class PaintCounter : public QObject {
  public:
    bool eventFilter(QObject*, QEvent* event) override {
        count += event->type() == QEvent::Paint;
        return false;
    }
    // Carries out pending repaints, and returns the number of repaints since the last call.
    int take() {
        QCoreApplication::processEvents();
        return std::exchange(count, 0);
    }
    int count = 0;
};

TEST(EnsembleActions, IsPaintedOnlyWhileSomethingMoves) {
    SimulatedClassroom three(3);
    PaintCounter paints;
    DiagramView view;
    view.installEventFilter(&paints);
    view.show(&three.ensemble);
    view.setVisible(true);
    ASSERT_TRUE(QTest::qWaitForWindowActive(&view, kPatienceMs));
    three.go(10);
    paints.take();
    three.go(20);
    EXPECT_EQ(paints.take(), 0) << "all servers are stopped";
    three.start({1});
    paints.take();
    three.go(30);
    EXPECT_GT(paints.take(), 0) << "it waits for others";
}

// A simulation runs ahead of playback, and the time slider must not reveal that part.
TEST(Scrubber, EndsAtTheLatestTimeThatWasShown) {
    SimulatedClassroom three(3);
    three.start({1, 2, 3});
    three.go(100);
    three.go(50);
    EXPECT_GT(three.ensemble.recording().end(), three.at(1000));
    EXPECT_EQ(three.ensemble.playback().seen(), three.at(100));
    Scrubber line;
    line.resize(400, 36);
    line.show(&three.ensemble);
    QTest::keyClick(&line, Qt::Key_End);
    EXPECT_EQ(three.ensemble.playback().moment(), three.at(100));
    QTest::keyClick(&line, Qt::Key_Home);
    EXPECT_EQ(three.ensemble.playback().moment(), three.at(0));
    QTest::mouseClick(&line, Qt::LeftButton, {}, {200, 25});
    const EventAxis& axis = three.ensemble.recording().axis();
    EXPECT_NEAR(axis.at(three.ensemble.playback().moment()), axis.at(three.at(100)) / 2, 0.1);
}

} // namespace
} // namespace viv::test
