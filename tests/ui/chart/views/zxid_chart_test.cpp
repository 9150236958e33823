// Tests the zxid chart and the generated load in the real window, with three real servers.
#include "ui/chart/views/zxid_chart.h"

#include "tests/ui/support/lab_window.h"
#include "ui/chart/views/history_plot.h"
#include "ui/common/views/command.h"
#include "ui/connections/views/link_strip.h"

#include <QComboBox>
#include <QRegularExpression>
#include <QTabBar>

namespace viv::test {
namespace {

class LabChart : public OwnLabWindow {
  protected:
    LabChart() { ours.servers = 3; }
    HistoryPlot& plot() { return child<QWidget>("zxids")->findChild<ZxidChart*>()->plot(); }
    testing::AssertionResult states(const char* pattern) {
        const QRegularExpression wanted(QString::fromUtf8(pattern));
        return testing::AssertionResult(wait([&] { return plot().accessibleDescription().contains(wanted); }))
               << plot().accessibleDescription().toStdString();
    }
    std::size_t rootChildren() {
        return ask<zk::client::Children>(
                   [](auto& client, auto done) { client.getChildren("/", nullptr, done); })
            .value()
            .names.size();
    }
};

TEST_F(LabChart, OffersLoadAndFollowsItThroughACrashOfTheLeader) {
    console->window().resize(1272, 680);
    auto* offer = child<QAbstractButton>("chartLoad", child<QWidget>("zxids"));
    ASSERT_TRUE(wait([&] { return offer->isVisible(); }));
    EXPECT_EQ(plot().viewport()->visibleRegion().boundingRect(), plot().rect());
    const auto* tabs = child<QWidget>("zxids")->findChild<QTabBar*>();
    EXPECT_TRUE(wait([&] { return tabs->width() >= tabs->sizeHint().width(); }));

    const QRect corner(plot().mapFromGlobal(offer->parentWidget()->mapToGlobal(QPoint())),
                       offer->parentWidget()->size());
    EXPECT_GE(corner.left(), plot().marks().grid.front().x2()) << "the offer is not above the lines";
    for (const HistoryPlotLayout::Label& label : plot().marks().labels)
        EXPECT_FALSE(label.box.intersects(corner)) << label.text.toStdString();

    offer->click();
    ASSERT_TRUE(states(R"(Servers 1–3: 1·\d\d)"));
    EXPECT_FALSE(offer->isVisible());

    press("crashLeader");
    EXPECT_TRUE(
        states(R"(\d\d behind\nServer \d crashed · no writes for .* · server \d elected in .* · epoch 2)"));

    press("chart-lag");
    QTest::keyClick(&plot(), Qt::Key_End);
    EXPECT_TRUE(states(R"(CRASHED, \d\d)"));
}

TEST_F(LabChart, APausedChartKeepsItsDataWhileTheLabContinues) {
    press("generateLoad");
    ASSERT_TRUE(states(R"(Servers 1–3: 1·\d\d)"));
    press("pauseChart");
    press("crashLeader");
    ASSERT_TRUE(
        wait([this] { return console->lab()->leader() && console->lab()->leader()->zxid.epoch() == 2; }));
    QTest::keyClick(&plot(), Qt::Key_Plus);
    EXPECT_TRUE(plot().accessibleDescription().startsWith(QStringLiteral("Servers 1–3: 1·")));
    press("pauseChart");
    EXPECT_TRUE(states("crashed"));
}

TEST_F(LabChart, TheLoadKeepsItsSessionAndZnodeThroughElections) {
    OpenLab& lab = *console->lab();
    const auto isWriting = [&lab](std::int64_t epoch) {
        return lab.leader() != nullptr && lab.leader()->zxid.epoch() > epoch &&
               lab.leader()->zxid.counter() > 5 &&
               std::ranges::all_of(lab.servers().servers(), &zk::ensemble::ServerView::serving);
    };

    press("generateLoad");
    ASSERT_TRUE(wait([&] { return isWriting(0); }));

    for (int election = 0; election < 3; ++election) {
        const zk::ensemble::ServerView leader = *lab.leader();
        lab.ensemble()->act(zk::ensemble::Verb::Crash, leader.sid);
        lab.ensemble()->act(zk::ensemble::Verb::Start, leader.sid);
        ASSERT_TRUE(wait([&] { return isWriting(leader.epoch); }));
    }

    const auto root =
        ask<zk::client::Children>([](auto& client, auto done) { client.getChildren("/", nullptr, done); });
    ASSERT_TRUE(root);
    EXPECT_EQ(root->names.size(), 2U);
    EXPECT_EQ(std::ranges::count(root->names, "load-0000000000"), 1);
}

TEST_F(LabChart, APartitionIsReportedAsAMissingQuorum) {
    for (const zk::Sid from : {1, 2, 3})
        for (const zk::Sid to : {1, 2, 3})
            if (from != to) console->ensemble()->actOnLink(zk::ensemble::LinkVerb::Cut, from, to);
    EXPECT_TRUE(states("Network partition · no writes for .* so far"));
    EXPECT_EQ(console->lab()->quorumStatus().summary().toStdString(), "3 of 3 running, no quorum");
    // Restarting disconnects the tab at once, instead of after the leader's timeout.
    console->ensemble()->actOnAll(zk::ensemble::Verb::Restart);
    const auto* banner = console->window().connections().findChild<LinkStrip*>();
    ASSERT_NE(banner, nullptr);
    ASSERT_TRUE(wait([&] {
        return banner->isVisible() && banner->sentence().endsWith(QLatin1String("can reach each other."));
    }));
    Q_EMIT console->session()->remedyAsked();
    EXPECT_TRUE(
        wait([this] { return console->lab()->quorumStatus().state() == QuorumStatus::State::Serving; }));
}

// Without its followers, the leader logs a write but cannot apply it.
TEST_F(LabChart, AServerThatIsNotRunningShowsItsLastLoggedWrite) {
    using zk::ensemble::Verb;
    LiveEnsemble& servers = *console->ensemble();
    const auto listening = servers.listenToTransactions();
    std::map<zk::Sid, zk::Zxid> logged;
    const QObject receiver;
    QObject::connect(
        &servers, &LiveEnsemble::told, &receiver, [&](const std::vector<zk::trace::Event>& events) {
            for (const zk::trace::Event& event : events)
                if (const auto* write = event.as<zk::trace::Logged>(); write != nullptr && write->path == "/")
                    logged[event.server] = write->zxid;
        });

    const auto run = [&](Verb verb, zk::Sid sid) {
        bool done = false;
        servers.act(verb, sid, [&done](bool) { done = true; });
        ASSERT_TRUE(wait([&] { return done; }));
    };

    for (const Verb verb : {Verb::Stop, Verb::Crash}) {
        ASSERT_TRUE(wait(
            [&] { return std::ranges::all_of(servers.view().servers, &zk::ensemble::ServerView::serving); }));
        const zk::ensemble::ServerView leader = *console->lab()->leader();
        zk::client::Options direct = options();
        direct.connect.servers = {{leader.host, leader.clientPort}};
        Session writer(*dialer, direct);
        ASSERT_TRUE(wait([&] { return writer.connected(); }));

        for (const zk::Sid sid : {1, 2, 3})
            if (sid != leader.sid) run(Verb::Pause, sid);
        logged.clear();
        writer.set("/", "x", -1, &writer, [](const auto&) {});
        ASSERT_TRUE(wait([&] { return logged.contains(leader.sid); }));

        run(verb, leader.sid);
        EXPECT_GE(servers.view().servers.at(std::size_t(leader.sid - 1)).zxid, logged[leader.sid]);

        for (const zk::Sid sid : {1, 2, 3})
            run(Verb::Restart, sid);
    }
}

TEST_F(LabChart, TheSelectorAndItsCommandsChangeTheTimeRange) {
    ZxidChart chart;
    std::chrono::seconds requested{};
    chart.setSource([&requested](std::chrono::seconds range) {
        requested = range;
        return zk::health::MetricHistory();
    });
    chart.show();
    EXPECT_TRUE(wait([&] { return requested.count() == 60; }));
    QTest::keyClick(chart.findChild<QComboBox*>(), Qt::Key_Down);
    EXPECT_EQ(requested.count(), 300);
    findCommand(chart, "chart.last900Seconds")->trigger();
    EXPECT_EQ(requested.count(), 900);
    EXPECT_EQ(chart.findChild<QComboBox*>()->currentText().toStdString(), "Last 15 minutes");
}

TEST_F(LabChart, TheArrowKeysSelectTheMetric) {
    console->window().activateWindow();
    auto* first = child<QAbstractButton>("chart-progress", child<QWidget>("zxids"));
    first->setFocus();
    ASSERT_TRUE(wait([&] { return first->hasFocus(); }));
    for (const char* next : {"chart-lag", "chart-commits"}) {
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Right);
        EXPECT_TRUE(child<QAbstractButton>(next, child<QWidget>("zxids"))->isChecked()) << next;
    }
}

TEST_F(LabChart, TheLoadRespectsTheLockAndLeavesNoZnode) {
    press("generateLoad");
    ASSERT_TRUE(wait([this] { return rootChildren() == 2; }));
    console->session()->setReadOnly(true);
    EXPECT_TRUE(wait([this] { return rootChildren() == 1; }));
    EXPECT_FALSE(console->lab()->load().isRunning());
    EXPECT_TRUE(notice().contains(QLatin1String("read-only")));
}

TEST_F(LabChart, ARefusedWriteStopsTheLoad) {
    auto readable = zk::jute::openAcl();
    readable.front().perms = 1;
    ASSERT_TRUE(
        ask<zk::jute::Stat>([&](auto& client, auto done) { client.setAcl("/", readable, -1, done); }));
    press("generateLoad");
    EXPECT_TRUE(wait([this] { return notice().contains(QLatin1String("a write failed")); }));
    EXPECT_FALSE(console->lab()->load().isRunning());
}

} // namespace
} // namespace viv::test
