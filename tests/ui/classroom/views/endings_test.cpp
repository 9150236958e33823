// Tests forks of a simulation, and the time bar and timeline that show them.
#include "tests/ui/classroom/views/simulated_classroom.h"
#include "ui/classroom/views/message_dialog.h"
#include "ui/classroom/views/time_bar.h"
#include "ui/classroom/views/timeline_comparison.h"

#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>

#include <algorithm>

namespace viv::test {
namespace {

// Three simulated servers. Server 3 has been elected, and playback is paused at one second.
class Forks : public testing::Test {
  protected:
    using Verb = ClassroomEnsemble::Verb;

    Forks() {
        ensemble.enableForks(three.opened.ensemble);
        three.start({1, 2, 3});
        three.go(1000);
    }
    void actAt(double ms, Verb verb, Sid sid) {
        three.go(ms);
        ensemble.act(verb, sid);
        three.settle();
    }
    void fork() {
        ensemble.fork();
        three.settle();
    }
    void switchTo(int ending) {
        ensemble.switchToEnding(ending);
        three.settle();
        ASSERT_EQ(ensemble.endings().current().number, ending);
    }
    Sid leader() const {
        for (const zk::ensemble::ServerView& server : ensemble.scene().views())
            if (server.state == zk::trace::ServerState::Leading) return server.sid;
        return 0;
    }
    // Lists the changes of state, for failure messages.
    std::string history() const {
        std::string text;
        for (const zk::trace::Event& event : ensemble.recording().events())
            if (const auto* const changed = event.as<zk::trace::StateChanged>())
                text += std::to_string(event.at.time_since_epoch().count() / 1'000'000) + " ms: server " +
                        std::to_string(event.server) + ' ' + std::string(name(changed->state)) + '\n';
        return text;
    }

    SimulatedClassroom three{3};
    ClassroomEnsemble& ensemble = three.ensemble;
};

TEST_F(Forks, AnActionForksOnlyIfItWouldDiscardSomethingThatWasShown) {
    actAt(1000, Verb::Crash, 1);
    three.go(1500);
    actAt(1400, Verb::Start, 1); // Nothing happens between 1400 and 1500 ms.
    EXPECT_EQ(ensemble.endings().all().size(), 1U);
    actAt(50, Verb::Crash, 3);
    EXPECT_EQ(ensemble.endings().all().size(), 2U);
    EXPECT_EQ(ensemble.endings().current().forkedAt, three.at(50));
}

TEST_F(Forks, BothEndingsCanBeContinued) {
    ensemble.writeAt(1);
    three.settle();
    three.go(1500);
    const ElectionScene original = ensemble.scene();
    actAt(50, Verb::Crash, 3);
    three.go(3000);
    ASSERT_EQ(leader(), 2);
    const ElectionScene forked = ensemble.scene();
    ASSERT_EQ(forked.servers.at(2).epoch, 1) << history();

    switchTo(1);
    EXPECT_EQ(ensemble.playback().moment(), three.at(1500));
    EXPECT_TRUE(ensemble.scene().servers == original.servers);
    actAt(1500, Verb::Crash, 3);
    three.go(5000);
    EXPECT_EQ(leader(), 2);
    EXPECT_EQ(ensemble.scene().servers.at(2).epoch, 2) << "the servers remember server 3's epoch";
    EXPECT_GT(ensemble.scene().servers.at(2).zxid, zk::Zxid(1, 1)) << "and the znode";

    switchTo(2);
    EXPECT_TRUE(ensemble.scene() == forked);
    actAt(3000, Verb::Start, 3);
    three.go(4000);
    EXPECT_EQ(ensemble.scene().servers.at(3).state, zk::trace::ServerState::Following);
    EXPECT_EQ(ensemble.scene().servers.at(3).epoch, 1) << history();
    EXPECT_EQ(ensemble.endings().all().size(), 2U);
}

TEST_F(Forks, CutLinksBelongToTheirEnding) {
    ensemble.isolate(3, true);
    three.settle();
    three.go(1100);
    three.go(500);
    fork();
    EXPECT_TRUE(three.opened.ensemble->view().cuts.empty());
    switchTo(1);
    EXPECT_EQ(three.opened.ensemble->view().cuts.size(), 4U);
    three.go(30000);
    EXPECT_EQ(leader(), 2);
}

TEST_F(Forks, TheOldestEndingWithoutUnsavedNotesMakesRoom) {
    const QSignalSpy forked(&ensemble, &ClassroomEnsemble::forked),
        refused(&ensemble, &ClassroomEnsemble::actionFailed);
    const auto forkBeforeNote = [this] {
        three.go(1000);
        ensemble.note(three.at(1000), "ending " + std::to_string(ensemble.endings().current().number));
        three.go(500);
        fork();
    };
    forkBeforeNote();
    EXPECT_FALSE(ensemble.recording().hasNewNotes());
    EXPECT_TRUE(ensemble.hasNewNotes());
    fork(); // Ending 2 has no note.
    while (forked.size() < qsizetype(Endings::kMaxEndings) && refused.isEmpty() && !HasFailure()) {
        const qsizetype before = forked.size();
        forkBeforeNote();
        ASSERT_EQ(forked.size(), before + 1);
    }
    EXPECT_EQ(forked.back().at(1).toInt(), 2);
    EXPECT_EQ(ensemble.endings().all().size(), Endings::kMaxEndings);

    forkBeforeNote();
    EXPECT_EQ(refused.size(), 1);
    EXPECT_EQ(ensemble.recording().notes().size(), 1U) << "the refused fork discards nothing";
    switchTo(1);
    ASSERT_EQ(ensemble.recording().notes().size(), 1U);
    EXPECT_EQ(ensemble.recording().notes().front().text, "ending 1");
}

TEST_F(Forks, TheTimeBarForksSwitchesAndRequestsAComparison) {
    TimeBar bar;
    bar.show(&ensemble);
    const QSignalSpy announced(&bar, &TimeBar::forked), compared(&bar, &TimeBar::comparisonRequested);
    auto* const endings = bar.findChild<QPushButton*>(QStringLiteral("endings"));
    EXPECT_TRUE(endings->isHidden());
    three.go(50);
    bar.findChild<QPushButton*>(QStringLiteral("fork"))->click();
    three.settle();
    EXPECT_EQ(announced.size(), 1);
    EXPECT_FALSE(endings->isHidden());
    EXPECT_EQ(endings->text().toStdString(), "Ending 2");

    Q_EMIT endings->menu()->aboutToShow();
    const QList<QAction*> actions = endings->menu()->actions();
    ASSERT_EQ(actions.size(), 4);
    EXPECT_EQ(actions[0]->text().toStdString(), "Ending 1 (original, leader: server 3)");
    EXPECT_EQ(actions[1]->text().toStdString(), "Ending 2 (forked at 50.0 ms, no leader)");
    EXPECT_TRUE(actions[1]->isChecked());
    actions[3]->trigger();
    ASSERT_EQ(compared.size(), 1);
    EXPECT_EQ(compared.front().front().toInt(), 1);
    actions[0]->trigger();
    three.settle();
    EXPECT_EQ(endings->text().toStdString(), "Ending 1");
    EXPECT_EQ(leader(), 3);
}

TEST_F(Forks, TheSimulationContinuesDuringAComparison) {
    actAt(50, Verb::Crash, 3);
    TimelineView above;
    above.show(&ensemble);
    TimelineComparison comparison(above);
    comparison.beginWithEnding(ensemble, 1);
    ASSERT_NE(comparison.other(), nullptr);
    EXPECT_EQ(comparison.other()->playback().moment(), three.at(50));
    three.go(5000);
    EXPECT_EQ(leader(), 2);
    EXPECT_EQ(comparison.other()->playback().moment(), three.at(1000)) << "the end of ending 1";
    switchTo(1);
    EXPECT_EQ(comparison.other(), nullptr);
}

TEST_F(Forks, TheTimeBarShowsAnySpeedAndSkippedTime) {
    TimeBar bar;
    bar.show(&ensemble);
    const auto shows = [&bar](const char* text) {
        QMenu& speeds = *bar.findChild<QMenu*>(QStringLiteral("speeds"));
        Q_EMIT speeds.aboutToShow();
        return std::ranges::any_of(speeds.actions(), [text](const QAction* each) {
            return each->isChecked() && each->text() == QLatin1String(text);
        });
    };

    for (const auto& [slowness, text] :
         {std::pair(500, "1:500"), std::pair(7, "1:7"), std::pair(100, "1:100")}) {
        ensemble.playback().setSlowness(slowness);
        EXPECT_TRUE(shows(text)) << text;
    }

    const auto* const skipping = bar.findChild<QLabel*>(QStringLiteral("skipping"));
    EXPECT_TRUE(skipping->isHidden());
    ensemble.playback().play();
    ensemble.playback().advance(std::chrono::milliseconds(16));
    EXPECT_FALSE(skipping->isHidden());
    if (const QString into = qEnvironmentVariable("VIV_PICTURES"); !into.isEmpty())
        bar.grab().save(into + QStringLiteral("/time-bar-skipping.png"));

    ensemble.playback().pause();
    EXPECT_TRUE(skipping->isHidden());
}

TEST_F(Forks, AMessageInFlightAtTheEndIsNotDescribedAsLost) {
    const auto& messages = ensemble.recording().messages();
    const auto last = std::ranges::find_if(messages, [this](const Recording::Message& each) {
        const auto* const packet = ensemble.recording().events()[each.sending].as<zk::trace::PacketSent>();
        return packet != nullptr && packet->type == zk::jute::PacketType::UpToDate;
    });
    ASSERT_NE(last, messages.end());
    ClassroomEnsemble replayed(ensemble.recording().toRecorded(last->sent));
    const MessageDialog dialog(replayed, std::size_t(last - messages.begin()), nullptr);
    QString texts;
    for (const QLabel* each : dialog.findChildren<QLabel*>())
        texts += each->text() + QLatin1Char('\n');
    EXPECT_TRUE(texts.contains(QLatin1String("still in flight"))) << texts.toStdString();
    EXPECT_TRUE(texts.section(QLatin1Char('\n'), 0, 0).endsWith(QLatin1String("UPTODATE")));
}

TEST_F(Forks, TheTimelineIsFilteredZoomedAndSteppedByKeys) {
    ensemble.writeAt(1);
    three.settle();
    three.go(1200);

    TimelineView view;
    view.resize(900, 600);
    view.show(&ensemble);
    const auto shows = [&view](const char* name) {
        return view.frame().description.contains(QLatin1String(name));
    };
    EXPECT_TRUE(shows("PROPOSAL"));

    for (int each = 0; each < 4; ++each)
        QTest::keyClick(&view, Qt::Key_Plus);
    EXPECT_TRUE(shows("COMMIT"));
    EXPECT_FALSE(shows("PROPOSAL"));

    view.setShown(MessageCategory::Transactions, false);
    QTest::keyClick(&view, Qt::Key_Minus);
    EXPECT_FALSE(shows("COMMIT"));
    EXPECT_TRUE(shows("UPTODATE"));

    QTest::keyClick(&view, Qt::Key_Left);
    EXPECT_LT(ensemble.playback().moment(), three.at(1200));
}

} // namespace
} // namespace viv::test
