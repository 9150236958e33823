// The Operate workspace and the health that Browse shows, on a fake monitor.
#include "tests/ui/support/archive_writes.h"
#include "tests/ui/support/fake_monitor.h"
#include "tests/ui/support/fake_window.h"

#include "ui/browser/views/connection_tabs.h"
#include "ui/chart/views/history_plot.h"
#include "ui/chart/views/zxid_chart.h"
#include "ui/classroom/views/classroom_page.h"
#include "ui/common/views/command.h"
#include "ui/common/views/file_field.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/success_message.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/monitoring/views/finding_cards.h"
#include "ui/monitoring/views/member_cards.h"
#include "ui/monitoring/views/monitor_settings_dialog.h"
#include "ui/operate/models/monitored_ensembles.h"
#include "ui/operate/views/ensemble_pages.h"
#include "ui/operate/views/gaps_dialog.h"
#include "ui/operate/views/history_charts.h"
#include "ui/operate/views/logs_page.h"
#include "ui/operate/views/operate_workspace.h"
#include "ui/operate/views/sessions_page.h"

#include <QClipboard>
#include <QComboBox>
#include <QDir>
#include <QDropEvent>
#include <QGraphicsScene>
#include <QGraphicsTextItem>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMimeData>
#include <QSpinBox>
#include <QToolButton>
#include <QTreeView>

namespace viv::test {
namespace {

// The service is in a base class because it must outlive the console.
struct WithFakeMonitors {
    FakeMonitorService monitors;
};

class OperateWindow : protected WithFakeMonitors, public FakeWindow {
  protected:
    using Finding = zk::health::Finding;

    OperateWindow() : FakeWindow({nullptr, nullptr, &monitors}) {}
    void TearDown() override {
        console->close();
        awaitArchiveWrites();
    }

    ConsoleWindow& window() { return console->window(); }
    EnsemblePages& pages() { return *window().operate()->current(); }
    void connectTo(const Connection& connection = production()) {
        console->connectTo(*optionsOf(connection), connection);
        ASSERT_TRUE(connected());
    }
    static Connection staging() {
        Connection made;
        made.id = made.name = QStringLiteral("staging");
        made.hosts = QStringLiteral("10.0.1.1:2181");
        return made;
    }
    static Finding finding(const char* title, Finding::Page page = Finding::Page::None) {
        Finding made;
        made.id = title;
        made.title = zk::Sentence::data(title);
        made.remedy = zk::Sentence::data("Restart it.");
        made.page = page;
        return made;
    }
    static zk::health::Report frozenFollower() {
        zk::health::Report report = healthyThreeMembers();
        report.members[1].state = zk::health::State::NotResponding;
        report.members[1].zxid.reset();
        report.findings = {finding("Server 2 hangs"), finding("No failure is tolerated")};
        return report;
    }
    // Returns the texts of the visible labels with this name.
    std::string texts(const char* name) {
        QStringList all;
        for (const QLabel* label : window().findChildren<QLabel*>(QLatin1String(name)))
            if (label->isVisible()) all += label->text();
        return all.join(QLatin1Char('|')).toStdString();
    }
    EnsembleList& list() { return *window().findChild<EnsembleList*>(); }
    // Returns the rows of the connections and labs.
    std::string listed() {
        QStringList all;
        for (int row = 0; row < list().count() && list().item(row)->text() != u"DATA DIRECTORIES"; ++row)
            all += list().item(row)->data(Qt::AccessibleTextRole).toString();
        return all.join(QLatin1Char('|')).toStdString();
    }
    void clickRow(int row) {
        QTest::mouseClick(list().viewport(), Qt::LeftButton, {},
                          list().visualItemRect(list().item(row)).center());
    }
};

TEST_F(OperateWindow, BrowseShowsTheServersAndProblemsOfAConnection) {
    connectTo();
    monitors.publish(healthyThreeMembers());
    EXPECT_EQ(texts("responding"), "3 of 3 servers respond");
    EXPECT_FALSE(window().ensemblePanel().isVisible()) << "labs are not advertised";
    const auto dotIs = [this](const QColor& colour) {
        return child<QLabel>(&window(), "statusDot")->styleSheet().contains(colour.name());
    };
    EXPECT_TRUE(dotIs(lightTheme().leading));
    EXPECT_EQ(shownChild<QPushButton>(window(), "problems"), nullptr);

    monitors.publish(frozenFollower());
    EXPECT_EQ(texts("responding"), "2 of 3 servers respond");
    EXPECT_EQ(texts("worstFinding"), "Server 2 hangs");
    EXPECT_EQ(window().findChildren<MemberCard*>().at(1)->accessibleName(),
              QStringLiteral("Server 2: NOT RESPONDING"));
    EXPECT_TRUE(dotIs(lightTheme().looking));
    EXPECT_EQ(shownChild<QToolButton>(window(), "expand-log"), nullptr);
    auto* const expand = shownChild<QToolButton>(window(), "expand-zxids");
    ASSERT_NE(expand, nullptr);
    expand->click();
    const HistoryPlot& plot =
        window().findChild<QWidget*>(QStringLiteral("zxids"))->findChild<ZxidChart*>()->plot();
    EXPECT_TRUE(wait([&] { return plot.accessibleDescription().contains(QStringLiteral("7·918,402")); }));

    press("problems");
    EXPECT_TRUE(window().isInOperate());
    EXPECT_EQ(texts("findingTitle"), "Server 2 hangs|No failure is tolerated");
    EXPECT_EQ(texts("ensembleName"), "payments");
    EXPECT_EQ(texts("badge"), "Production");
    EXPECT_TRUE(texts("quorum").ends_with("Apache ZooKeeper 3.9.3"));
    EXPECT_EQ(texts("sources"), "From srvr, mntr, cons, every 5 s");
}

TEST_F(OperateWindow, TheSidebarOpensAndSwitchesConnectionsWithoutLeaving) {
    window().showOperate(OperatePage::Health);
    EXPECT_NE(shownChild<QPushButton>(window(), "operateConnect"), nullptr);

    console->saved().put(production());
    console->saved().put(staging());
    EXPECT_EQ(listed(), "CONNECTIONS|payments: not connected (production)|staging: not connected");

    clickRow(1);
    ASSERT_TRUE(connected());
    monitors.publish(frozenFollower());
    QTest::keyClick(&list(), Qt::Key_Down);
    EXPECT_EQ(console->sessions().all().size(), 1U) << "an arrow key does not connect";

    QTest::keyClick(&list(), Qt::Key_Return);
    ASSERT_TRUE(wait([this] { return monitors.started.size() == 2; }));
    monitors.publish(healthyThreeMembers());
    EXPECT_EQ(listed(), "CONNECTIONS|payments: 2 problems (production)|staging: 3 of 3");
    EXPECT_EQ(texts("findingTitle"), "Quorum: 3 of 3 voters are serving. A sync took 12 ms.");
    EXPECT_EQ(texts("badge"), "");

    QTest::keyClick(&list(), Qt::Key_Up);
    EXPECT_EQ(console->session()->name(), QStringLiteral("payments"));

    window().closeConnection();
    EXPECT_EQ(listed(), "CONNECTIONS|payments: not connected (production)|staging: 3 of 3");
    EXPECT_EQ(texts("ensembleName"), "staging");
    EXPECT_TRUE(window().isInOperate());
}

const char* const kUnresolvedPeerLog =
    "[myid:1] - WARN Cannot open channel to 3 at election address zk3:3888\n"
    "java.net.UnknownHostException: <b>zk3</b>";

TEST_F(OperateWindow, TheSidebarHasGroupsAndPadlocksAndUndoBelongsToBrowse) {
    Connection live = production();
    live.group = QStringLiteral("Live");
    console->saved().put(live);
    connectTo(staging());
    CommandAction* const undo = findCommand(window().browse(), "changes.undo");
    undo->refresh();
    EXPECT_TRUE(undo->isEnabled());

    window().showWorkspace(&window().classroom());
    undo->refreshForShortcut();
    EXPECT_FALSE(undo->isEnabled());

    window().showOperate(OperatePage::Health);
    const auto& rows = window().findChild<EnsembleList*>()->rows();
    ASSERT_GE(rows.size(), 5U);
    EXPECT_TRUE(rows[1].kind == EnsembleList::Row::Kind::Group && rows[1].name == u"Live");
    EXPECT_TRUE(rows[2].isProduction);
    EXPECT_EQ(rows[3].name, u"Other connections");
    EXPECT_FALSE(rows[4].isProduction);
}

TEST(OperateSidebar, AStatusNeverShortensAName) {
    using Kind = EnsembleList::Row::Kind;
    EnsembleList list;
    list.resize(208, 300);
    list.show();
    list.setRows({{Kind::Closed, QStringLiteral("zk"), QStringLiteral("not connected")},
                  {Kind::Closed, QStringLiteral("orders-eu-west-1"), QStringLiteral("not connected")}});

    const auto heightOf = [&list](int row) { return list.visualItemRect(list.item(row)).height(); };
    EXPECT_GT(heightOf(1), heightOf(0));
    list.resize(500, 300);
    EXPECT_TRUE(QTest::qWaitFor([&] { return heightOf(1) == heightOf(0); }, kPatienceMs));
}

TEST_F(OperateWindow, AFindingLeadsToTheLogsAndAPastedLogShowsItsLines) {
    connectTo();
    zk::health::Report report = healthyThreeMembers();
    report.findings = {finding("No quorum", Finding::Page::Logs)};
    monitors.publish(report);
    window().showOperate(OperatePage::Health);
    press("showPage");
    ASSERT_TRUE(window().operate()->showsLogs());
    EXPECT_EQ(shownChild<QPushButton>(window(), "fetchLogs"), nullptr);

    LogsPage& page = window().operate()->logs();
    QGuiApplication::clipboard()->setText(QStringLiteral("a shopping list"));
    press("pasteLog");
    ASSERT_TRUE(wait([&] { return !page.analysis().problem().empty(); }));
    EXPECT_EQ(texts("findingTitle"), "");

    QGuiApplication::clipboard()->setText(QLatin1String(kUnresolvedPeerLog));
    QTest::keySequence(page.focusWidget(), QKeySequence::Paste);
    ASSERT_TRUE(wait([this] { return texts("findingTitle").starts_with("Server 1 could not resolve zk3"); }));
    EXPECT_TRUE(texts("remedy").starts_with("Check the server.3 line"));
    press("showPage");
    EXPECT_TRUE(texts("sourceLines").ends_with(":2: java.net.UnknownHostException: <b>zk3</b>"));
    EXPECT_EQ(shownChild<QLabel>(window(), "sourceLines")->textFormat(), Qt::PlainText);

    clickRow(1);
    EXPECT_EQ(texts("findingTitle"), "No quorum");
    press("showPage");
    EXPECT_TRUE(texts("logsHint").starts_with("These logs were added earlier"));
}

TEST_F(OperateWindow, DroppedLogsShowTheStatesAndCanBeReplayed) {
    QMimeData data;
    data.setUrls(
        {QUrl::fromLocalFile(QStringLiteral(VIV_TESTS_DIR "/vectors/logs/3.9.3/leader-killed.log.gz"))});
    QDragEnterEvent enter({5, 5}, Qt::CopyAction, &data, Qt::LeftButton, {});
    QDropEvent drop({5, 5}, Qt::CopyAction, &data, Qt::LeftButton, {});
    QApplication::sendEvent(&window(), &enter);
    QApplication::sendEvent(&window(), &drop);
    ASSERT_TRUE(wait([this] { return texts("logLeaders").starts_with("Epoch 1: server 3"); }));
    EXPECT_TRUE(texts("logSummary").starts_with("These logs end at "));
    EXPECT_NE(texts("logEvents").find("Server 1 lost its connection to server 3."), std::string::npos);

    LogsPage& page = window().operate()->logs();
    EXPECT_GE(page.findChild<HistoryPlot*>()->marks().lanes.size(), 6U);
    const auto failover = recordingOf(page.analysis().explanation()->elections.back());
    EXPECT_EQ(failover.servers.size(), 3U);
    EXPECT_EQ(std::ranges::count(failover.events, 3, &zk::trace::Event::server), 0) << "its log has ended";

    press("replayLogs");
    QMenu* const elections = page.findChild<QMenu*>();
    elections->actions().back()->trigger();
    elections->close();
    EXPECT_TRUE(window().classroom().isVisible());
}

// The second of its two pods has no log.
struct LoggingFinder : zk::ensemble::DeploymentFinder {
    zk::Result<std::string> recentLog(const zk::client::Target&, const zk::ensemble::Instance& pod,
                                      const Proceed&) const override {
        if (pod.name == "zk-0") return std::string(kUnresolvedPeerLog);
        return zk::Error{zk::Errc::Malformed, zk::Sentence::data("zk-1 is waiting to start")};
    }
    zk::Result<std::vector<zk::ensemble::Deployment>>
    find(const zk::client::Target& target, const std::string&, const Proceed&) const override {
        std::vector<zk::ensemble::Instance> pods(2);
        pods[0].name = "zk-0";
        pods[1].name = "zk-1";
        return std::vector{zk::ensemble::Deployment{target, pods, {}}};
    }
    zk::Result<std::vector<zk::client::Target>> contexts(const Proceed&) const override { return {}; }
    zk::Result<std::vector<std::string>> namespaces(const std::string&, const Proceed&) const override {
        return {};
    }
};

TEST_F(OperateWindow, FetchedLogsAreExplainedEvenIfOneIsMissing) {
    LogsPage& page = window().operate()->showLogs();
    page.setTarget(std::make_shared<LoggingFinder>(), zk::client::Target{.name = "zk"});
    page.analysis().addText(QStringLiteral("[myid:2] - INFO LOOKING"));
    press("fetchLogs");

    ASSERT_TRUE(wait([this] { return texts("findingTitle").starts_with("Server 1 could not resolve zk3"); }));
    EXPECT_NE(texts("logServers").find("zk-1 is waiting to start"), std::string::npos);
    EXPECT_TRUE(page.analysis().names().contains(QStringLiteral("pasted text 1")));
}

TEST_F(OperateWindow, KnownDefectsAreInTheDetails) {
    connectTo();
    zk::health::Report report = frozenFollower();
    report.findings.front().member = report.members[1].address;
    report.findings.emplace_back(finding("known-defects")).severity = zk::health::Severity::Info;
    report.findings.back().evidence = zk::Sentence::data("CVE-1.");
    monitors.publish(report);
    window().showOperate(OperatePage::Health);

    EXPECT_EQ(texts("findingTitle"), "Server 2 hangs|No failure is tolerated");
    EXPECT_EQ(texts("gaps"), "known-defects.");

    press("explainGaps");
    const QList<QLabel*> labels = window().findChild<GapsDialog*>()->findChildren<QLabel*>();
    EXPECT_EQ(labels.back()->text(), QStringLiteral("CVE-1. Restart it."));
}

TEST_F(OperateWindow, TheAdminServerPortCanBeTypedOrAcceptedWithOneClick) {
    connectTo();
    zk::health::Report report = healthyThreeMembers();
    report.gaps = {{zk::Sentence::data("Sessions are missing."), {}, "4lw.commands.whitelist=cons", true}};
    monitors.publish(report);
    window().showOperate(OperatePage::Sessions);

    pages().showSettings();
    auto* const port = window().findChild<QSpinBox*>(QStringLiteral("adminPort"));
    QTest::keyClick(port, Qt::Key_End);
    QTest::keyClicks(port, QStringLiteral("9090"));
    EXPECT_EQ(port->value(), 9090);
    port->window()->close();

    press("noticeOffer");
    EXPECT_EQ(monitors.last().options.adminPort, 8080);
    EXPECT_EQ(shownChild<QPushButton>(window(), "noticeOffer"), nullptr);
}

TEST_F(OperateWindow, ALabIsMonitoredOnceItIsShownAndItsMembersAreFollowed) {
    startLab();
    EXPECT_TRUE(monitors.started.empty());
    window().showOperate(OperatePage::Health);
    ASSERT_EQ(monitors.started.size(), 1U);
    const zk::health::MonitorOptions& options = monitors.last().options;
    ASSERT_TRUE(options.membership);
    EXPECT_EQ(options.membership->members.size(), 3U);
    EXPECT_TRUE(wait([this] { return listed().ends_with(": 3 of 3"); })) << listed();
    console->ensemble()->act(zk::ensemble::Verb::AddServer, true);
    ASSERT_TRUE(wait([&] { return options.membership->members.size() == 4; }));
    EXPECT_TRUE(options.membership->members.back().observer);
    EXPECT_EQ(options.membership->voters, 3U);
    EXPECT_EQ(options.connection.connect.servers.size(), 4U);
}

TEST_F(OperateWindow, AFindingKeepsItsRemedyOpenAndLeadsToItsPage) {
    connectTo();
    window().showOperate(OperatePage::Health);
    zk::health::Report report = healthyThreeMembers();
    report.findings = {finding("flood", Finding::Page::Sessions)};
    report.findings[0].client = "10.2.0.17";
    monitors.publish(report);
    EXPECT_EQ(texts("remedy"), "");
    press("showRemedy");
    for (const char* title : {"b", "c", "d", "e"})
        report.findings.push_back(finding(title));
    std::swap(report.findings[0], report.findings[1]);
    monitors.publish(report);
    EXPECT_EQ(texts("remedy"), "Restart it.");
    EXPECT_EQ(texts("findingTitle"), "flood|b|c");
    press("moreFindings");
    EXPECT_EQ(texts("findingTitle"), "flood|b|c|d|e");
    EXPECT_EQ(window().findChild<SessionsPage*>(), nullptr) << "pages are created on demand";
    press("showPage");
    EXPECT_EQ(pages().page(), OperatePage::Sessions);
    EXPECT_EQ(pages().currentPage().findChild<QLineEdit*>()->text(), QStringLiteral("10.2.0.17"));

    for (const auto& [from, to] : {std::pair(Finding::Page::Space, OperatePage::Space),
                                   std::pair(Finding::Page::Commands, OperatePage::Commands)}) {
        report.findings = {finding("other", from)};
        monitors.publish(report);
        window().showOperate(OperatePage::Health);
        press("showPage");
        EXPECT_EQ(pages().page(), to);
    }
}

TEST_F(OperateWindow, EventsFollowTheReportsAndTheTimeRange) {
    connectTo();
    zk::health::Report report = healthyThreeMembers();
    const auto publish = [&](const char* text, int minutesAgo) {
        report.events = {{{report.time.ms - minutesAgo * 60'000},
                          zk::health::Event::Kind::Election,
                          zk::health::Severity::Info,
                          zk::Sentence::data(text)}};
        monitors.publish(report);
    };

    const auto shows = [this](const char* expected) {
        return wait([&] {
            const QAbstractItemModel& rows = *child<QTreeView>(&window(), "events")->model();
            QString all;
            for (int row = 0; row < rows.rowCount(); ++row)
                all += rows.index(row, 1).data().toString();
            return all == QLatin1String(expected);
        });
    };

    publish("a", 120);
    publish("b", 30);
    window().showOperate(OperatePage::Health);
    EXPECT_TRUE(shows("b"));

    publish("c", 0);
    EXPECT_TRUE(shows("cb"));

    child<QComboBox>(&window(), "range")->setCurrentIndex(2);
    EXPECT_TRUE(shows("cba"));
    child<QComboBox>(&window(), "range")->setCurrentIndex(0);
    EXPECT_TRUE(shows("c"));
}

TEST_F(OperateWindow, AGapLeadsToItsRemedyAndToTheSettings) {
    connectTo();
    window().showOperate(OperatePage::Health);
    zk::health::Report report = healthyThreeMembers();
    monitors.publish(report);
    EXPECT_EQ(texts("gaps"), "");
    report.gaps.push_back(
        {zk::Sentence::data("No cons."), zk::Sentence::data("Allow it."), "key=value", true});
    monitors.publish(report);
    EXPECT_EQ(texts("gaps"), "No cons.");
    press("explainGaps");
    press("copySetting");
    EXPECT_EQ(QGuiApplication::clipboard()->text(), QStringLiteral("key=value"));
    Q_EMIT window().findChild<GapsDialog*>()->settingsRequested();

    auto* dialog = window().findChild<MonitorSettingsDialog*>();
    ASSERT_NE(dialog, nullptr);
    for (const QString& invalid : {QStringLiteral("zk4:port"), QStringLiteral("zk4/app"),
                                   QStringLiteral("zk4,").repeated(32) + QStringLiteral("zk5")}) {
        child<QLineEdit>(dialog, "addedMembers")->setText(invalid);
        press("applyMonitoring");
        EXPECT_NE(shownChild<QLabel>(*dialog, "problem"), nullptr) << invalid.toStdString();
    }
    child<QLineEdit>(dialog, "addedMembers")->setText(QStringLiteral("zk4:2182"));
    child<QSpinBox>(dialog, "adminPort")->setValue(8080);
    EXPECT_FALSE(child<FileField>(dialog, "adminTrust")->isEnabled());
    child<QComboBox>(dialog, "adminScheme")->setCurrentText(QStringLiteral("HTTPS"));
    child<FileField>(dialog, "adminTrust")->setPath(QStringLiteral("ca.pem"));
    press("applyMonitoring");
    EXPECT_EQ(monitors.last().options.adminTransport,
              (zk::health::AdminTransport{zk::health::AdminTransport::Scheme::Https, "ca.pem"}));
    EXPECT_EQ(monitors.last().options.adminPort, 8080);
    EXPECT_EQ(monitors.last().options.addedMembers, (std::vector<zk::client::Address>{{"zk4", 2182}}));
}

TEST_F(OperateWindow, ASessionLinkLeadsToOperateAndAZnodeLinkBack) {
    make("/app");
    connectTo();
    Q_EMIT page().statPage().sessionRequested(7);
    ASSERT_TRUE(window().isInOperate());
    ASSERT_EQ(pages().page(), OperatePage::Sessions);
    Q_EMIT window().findChild<SessionsPage*>()->znodeRequested("/app");
    EXPECT_FALSE(window().isInOperate());
    EXPECT_TRUE(wait([this] { return tree().currentPath() == "/app"; }));
}

TEST_F(OperateWindow, TheResultsOfSavingAreVisible) {
    connectTo();
    window().showOperate(OperatePage::Health);
    monitors.publish(frozenFollower());
    auto* charts = window().findChild<HistoryCharts*>();
    charts->saveReportTo(folder.filePath(QStringLiteral("report.html")));
    EXPECT_TRUE(wait([this] { return window().done().isVisible(); }));
    charts->saveReportTo(folder.filePath(QStringLiteral("missing/report.html")));
    EXPECT_TRUE(wait([this] { return window().notices().isVisible(); }));
}

TEST_F(OperateWindow, TurningTheHistoryOffDeletesItAndMonitoringContinues) {
    Connection connection = staging();
    console->saved().put(connection);
    connectTo(connection);
    window().showOperate(OperatePage::Health);
    monitors.publish(healthyThreeMembers());
    awaitArchiveWrites();
    const QDir home(folder.filePath(QStringLiteral("health")));
    ASSERT_FALSE(home.isEmpty());
    connection.keepHistory = false;
    console->saved().put(connection);
    monitors.publish(frozenFollower());
    awaitArchiveWrites();
    EXPECT_TRUE(home.isEmpty());
    EXPECT_EQ(listed(), "CONNECTIONS|staging: 2 problems");
}

TEST_F(OperateWindow, MonitoringAndThePageSurviveAChangeOfLanguage) {
    connectTo();
    monitors.publish(frozenFollower());
    window().showOperate(OperatePage::Commands);
    const MainWindow* before = &window();
    console->settings().set(Choice::Language, QStringLiteral("zh_CN"));
    ASSERT_TRUE(wait([&] { return &window() != before; }));
    EXPECT_EQ(monitors.started.size(), 1U);
    ASSERT_TRUE(window().isInOperate());
    EXPECT_EQ(pages().page(), OperatePage::Commands);
    window().showOperate(OperatePage::Health);
    EXPECT_EQ(texts("findingTitle"), "Server 2 hangs|No failure is tolerated");

    auto* chart = window().findChild<QWidget*>(QStringLiteral("zxids"))->findChild<ZxidChart*>();
    window().showPanel(chart);
    EXPECT_TRUE(wait([chart] {
        return chart->plot().accessibleDescription().contains(QStringLiteral("键"));
    })) << "the chart is in Chinese";
}

} // namespace
} // namespace viv::test
