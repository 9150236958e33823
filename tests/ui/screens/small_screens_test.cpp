// The window on laptop screens, with a lab of seven servers and with a plain connection. If VIV_PICTURES
// names a directory, the tests write screenshots into it.
#include "tests/ui/screens/inspection.h"
#include "tests/ui/screens/tour.h"

#include "ui/chart/views/history_plot.h"
#include "ui/chart/views/zxid_chart.h"
#include "ui/classroom/views/time_bar.h"
#include "ui/classroom/views/timeline_comparison.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/success_message.h"
#include "ui/labs/views/server_card.h"
#include "ui/lessons/views/lesson_gallery.h"
#include "ui/lessons/views/lesson_menu.h"
#include "ui/operate/views/history_charts.h"
#include "ui/operate/views/members_table.h"
#include "ui/operate/views/operate_workspace.h"
#include "ui/window/views/dock.h"
#include "ui/window/views/welcome.h"

#include <QDir>
#include <QLabel>
#include <QScrollArea>
#include <QScrollBar>
#include <QStatusBar>

#include <algorithm>

namespace viv::test {
namespace {

// The screens are 960 x 540 and 1280 x 720 pixels. The window's frame takes the difference.
constexpr QSize kSmallestWindow(952, 500), kLaptopWindow(1272, 680);

class SmallScreens : public testing::Test {
  protected:
    void openSevenServers() {
        zk::ensemble::LabOptions lab;
        lab.servers = 7;
        lab.clientPort = 0;
        lab.data = zk::ensemble::LabOptions::Data::Memory;
        tour.console->openLabs().open(lab);
        ASSERT_TRUE(
            tour.wait([this] { return tour.console->session() != nullptr && tour.session().connected(); }));
        ASSERT_TRUE(tour.wait([this] {
            return std::ranges::all_of(tour.console->servers().servers(), &zk::ensemble::ServerView::serving);
        }));
        ASSERT_TRUE(tour.go("/"));
    }
    // Checks that the window has this size, and that no text is cut off in it.
    void expectFits(const char* name, QSize size) {
        ConsoleWindow& window = tour.window();
        window.resize(size);
        EXPECT_TRUE(tour.wait([&] { return window.statusBar()->geometry().bottom() == size.height() - 1; }))
            << name;
        QTest::qWait(0);
        EXPECT_EQ(cutOffIn(window).join(QLatin1Char('\n')).toStdString(), "") << name;
        EXPECT_LE(window.minimumSizeHint().width(), kSmallestWindow.width()) << name;
        EXPECT_LE(window.minimumSizeHint().height(), kSmallestWindow.height()) << name;
        savePicture(window, name, size);
    }
    static void savePicture(QWidget& window, const char* name, QSize size) {
        if (const QString into = qEnvironmentVariable("VIV_PICTURES"); !into.isEmpty())
            window.grab().save(
                QDir(into).filePath(QStringLiteral("%1-%2.png").arg(QLatin1String(name)).arg(size.width())));
    }
    // Returns true if the widget is in a container that the user has to scroll.
    static bool needsScrolling(const QWidget& widget) {
        for (const QWidget* each = &widget; each != nullptr; each = each->parentWidget())
            if (const auto* area = qobject_cast<const QScrollArea*>(each))
                return area->verticalScrollBar()->maximum() > 0 || area->horizontalScrollBar()->maximum() > 0;
        return false;
    }

    Tour tour{QStringLiteral("light"), Tour::Letters::Latin, [](const QString&, QWidget&) {}};
};

TEST_F(SmallScreens, EveryPageFits) {
    expectFits("welcome", kSmallestWindow);
    EXPECT_FALSE(needsScrolling(*tour.window().findChild<Welcome*>()));

    openSevenServers();
    expectFits("empty-lab", kSmallestWindow);
    EXPECT_FALSE(tour.window().findChild<Dock*>()->isVisible()) << "the panels are collapsed";

    tour.window().say(QStringLiteral("A notice that is long enough to need two lines. ").repeated(3));
    tour.window().done().showMessage(QStringLiteral("/app/config: value saved"), [] {});
    expectFits("notice", kSmallestWindow);
    EXPECT_FALSE(needsScrolling(tour.tree()));

    tour.window().showSearch();
    for (const char* panel : {"search", "changes", "log", "requests", "zxids"}) {
        tour.raise(panel);
        expectFits(panel, kSmallestWindow);
    }

    tour.window().notices().dismiss(nullptr);
    for (int page = 0; page < kOperatePages; ++page) {
        tour.window().showOperate(OperatePage(page));
        tour.monitors.publish(healthyThreeMembers());
        expectFits(("operate-" + std::to_string(page)).c_str(), kSmallestWindow);
        EXPECT_FALSE(needsScrolling(*tour.window().operate()));
    }

    tour.window().showWorkspace(&tour.window().classroom());
    ASSERT_TRUE(tour.wait([this] { return tour.window().classroom().ensemble() != nullptr; }));
    expectFits("classroom", kSmallestWindow);
    EXPECT_FALSE(needsScrolling(tour.window().classroom()));
}

TEST_F(SmallScreens, ALessonItsForkAndTheGalleryFit) {
    auto* classroom = &tour.window().classroom();
    auto* lessons = classroom->findChild<LessonMenu*>();
    lessons->open(1);
    tour.window().showWorkspace(classroom);
    ASSERT_TRUE(tour.wait([classroom] {
        LessonPlayback* const lesson = classroom->lesson();
        if (lesson != nullptr && !lesson->isBusy() && !lesson->showsQuestion()) lesson->goForward();
        return lesson != nullptr && lesson->showsQuestion();
    }));

    for (const QSize size : {kLaptopWindow, kSmallestWindow}) {
        expectFits("lesson", size);
        EXPECT_FALSE(needsScrolling(*classroom));

        lessons->click();
        auto* gallery = tour.dialog<LessonGallery>();
        EXPECT_EQ(gallery->size().boundedTo(size), gallery->size());
        EXPECT_EQ(cutOffIn(*gallery).join(QLatin1Char('\n')).toStdString(), "");
        savePicture(*gallery, "gallery", size);
        tour.closeDialogs();
    }

    ClassroomEnsemble& ensemble = *classroom->ensemble();
    ensemble.playback().step(Playback::Step::State, false);
    tour.press("fork", classroom);
    ASSERT_TRUE(tour.wait([&] { return ensemble.endings().all().size() == 2; }));
    expectFits("fork", kSmallestWindow);
    EXPECT_FALSE(needsScrolling(*classroom));

    Q_EMIT classroom->findChild<TimeBar*>()->comparisonRequested(1);
    ASSERT_TRUE(classroom->comparison().isVisible());
    expectFits("fork-compared", kSmallestWindow);
    expectFits("fork-compared", kLaptopWindow);
    EXPECT_FALSE(needsScrolling(*classroom));
}

TEST_F(SmallScreens, TheClassroomsChartFitsAndFollowsThePlayback) {
    auto* classroom = &tour.window().classroom();
    tour.window().showWorkspace(classroom);
    ASSERT_TRUE(tour.wait([&] { return classroom->ensemble() != nullptr; }));
    classroom->ensemble()->playback().setSlowness(1); // A step of a replay has no chart.
    tour.press("showChart", classroom);
    const auto states = [&](const char* text) {
        return classroom->findChild<HistoryPlot*>()->accessibleDescription().contains(QLatin1String(text));
    };
    ClassroomEnsemble& ensemble = *classroom->ensemble();
    ensemble.actOnAll(zk::ensemble::Verb::Start);
    ensemble.playback().play();
    ASSERT_TRUE(tour.wait([&] { return states("elected in"); }));
    expectFits("classroom-chart", kLaptopWindow);
    EXPECT_FALSE(needsScrolling(*classroom));
    ensemble.playback().pause();
    ensemble.playback().seek(ensemble.recording().start());
    EXPECT_TRUE(tour.wait([&] { return !states("elected in"); }));
}

TEST_F(SmallScreens, SevenServersAndTheirLagAreReadable) {
    tour.window().resize(kLaptopWindow);
    openSevenServers();
    tour.create("/app");
    tour.create("/app/load");

    const zk::Sid paused =
        tour.console->servers().servers().front().clientPort == tour.session().status().server->port ? 2 : 1;
    tour.console->ensemble()->act(zk::ensemble::Verb::Pause, paused);
    tour.makeHistory(qEnvironmentVariableIsSet("VIV_PICTURES") ? 50 : 6);
    ASSERT_TRUE(tour.go("/app/load"));

    expectFits("seven", kLaptopWindow);
    auto* chart = tour.window().findChild<DockArea*>()->findChild<ZxidChart*>();
    EXPECT_FALSE(needsScrolling(*chart));
    EXPECT_FALSE(needsScrolling(tour.tree()));
    EXPECT_GE(chart->plot().chart()->plotArea().height(), 80);

    const auto lag = [this](zk::Sid sid) {
        const auto history =
            tour.console->lab()->progress().history(LiveEnsemble::now(), std::chrono::minutes(1), {});
        const auto& latest = history.members.at(std::size_t(sid - 1)).points.back();
        return latest.value(zk::health::Metric::Lag).value_or(zk::health::Extremes{-1, -1}).high;
    };
    EXPECT_TRUE(tour.wait(
        [&] { return lag(paused) > 0 && lag(3) == 0 && tour.leader() != 0 && lag(tour.leader()) == 0; }));

    const auto cards = tour.window().findChildren<ServerCard*>();
    ASSERT_EQ(cards.size(), 7);
    EXPECT_FALSE(needsScrolling(*cards.front()));
    for (const auto& server : tour.console->servers().servers())
        EXPECT_TRUE(std::ranges::any_of(
            cards,
            [&](const ServerCard* card) {
                return std::ranges::any_of(card->findChildren<QLabel*>(), [&](const QLabel* label) {
                    return label->isVisible() && label->text().contains(QString::number(server.clientPort));
                });
            }))
            << "the client port of server " << server.sid;

    tour.window().findChild<DockArea*>()->resizeDocks({tour.window().findChild<Dock*>()}, {380},
                                                      Qt::Vertical);
    expectFits("seven-high-chart", kLaptopWindow);
}

TEST_F(SmallScreens, TwoFindingsTheMembersAndTheChartsAreVisibleTogether) {
    tour.startLab();
    tour.window().showOperate(OperatePage::Health);
    zk::health::Report report = healthyThreeMembers();
    zk::health::Finding finding;
    finding.title = zk::Sentence::data("Server 2 has a slow disk");
    finding.evidence = finding.remedy = zk::Sentence::data(
        "A log sync takes 840 ms on server 2 and 2 ms on the other servers. It is 1,204 transactions behind "
        "the leader, and 6 of its sessions have expired.");
    finding.page = zk::health::Finding::Page::Sessions;
    finding.since = report.time;
    report.findings = {finding, finding};
    report.gaps.push_back({finding.title, finding.remedy, {}, false});
    tour.monitors.publish(report);
    expectFits("operate", kLaptopWindow);
    const auto* charts = tour.window().findChild<HistoryCharts*>();
    EXPECT_EQ(charts->visibleRegion().boundingRect(), charts->rect());
    EXPECT_EQ(tour.window().findChild<MembersTable*>()->horizontalScrollBar()->maximum(), 0);
}

TEST_F(SmallScreens, APlainConnectionGivesItsSpaceToTheTreeAndTheValue) {
    tour.window().resize(kLaptopWindow);
    // Another console runs the servers, so this one does not know them as a lab.
    Tour host(QStringLiteral("light"), Tour::Letters::Latin, [](const QString&, QWidget&) {});
    host.startLab();
    const std::string name = "/app/locks/_c_34e69e18-5b1c-4f0e-9d57-0c2f6a7b8e91-latch-";
    for (int each = 0; each < 40; ++each)
        host.create(name.c_str(), "10.0.0.7", zk::jute::CreateMode::PersistentSequential);
    Connection connection;
    connection.name = QStringLiteral("staging");
    tour.console->connectTo(host.session().options(), connection);
    ASSERT_TRUE(tour.wait([this] { return tour.session().connected(); }));
    ASSERT_TRUE(tour.go((name + "0000000040").c_str()));
    const auto* title = tour.child<QLabel>("treeParent");
    EXPECT_TRUE(tour.wait([&] { return title->isVisible() && title->text() == u"/app/locks"; }))
        << "the parent stays visible";
    EXPECT_TRUE(tour.wait([this] { return tour.tree().width() > 500; })) << "the tree widens for long names";
    expectFits("plain", kLaptopWindow);
    EXPECT_GE(tour.window().connections().width(), kLaptopWindow.width() - 210) << "the sidebar is narrow";
    EXPECT_GT(tour.window().connections().height(), kLaptopWindow.height() * 4 / 5);

    connection.hosts = QStringLiteral("10.0.0.7:2181");
    for (int each = 1; each <= 9; ++each) {
        connection.name = QStringLiteral("cluster %1").arg(each);
        tour.console->saved().put(connection);
    }
    expectFits("saved", kSmallestWindow);
    EXPECT_LE(tour.window().connections().mapTo(&tour.window(), QPoint()).x(), 210);
    EXPECT_GE(tour.child<QAbstractItemView>("savedConnections", &tour.window())->height(), 3 * kRowHeight)
        << "the saved connections share the sidebar with the servers";
    EXPECT_FALSE(needsScrolling(tour.tree()));
}

} // namespace
} // namespace viv::test
