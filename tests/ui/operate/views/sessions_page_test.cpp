// The Sessions and Commands pages with a fake monitor, and with a real server.
#include "tests/ui/support/fake_monitor.h"
#include "tests/ui/support/fakes.h"
#include "tests/ui/support/lab_window.h"
#include "tests/ui/support/shown_child.h"

#include "ui/bridge/text.h"
#include "ui/common/views/table.h"
#include "ui/operate/models/commands_catalogue.h"
#include "ui/operate/models/session_table.h"
#include "ui/operate/views/commands_page.h"
#include "ui/operate/views/sessions_page.h"
#include "ui/znode/views/owned_dialog.h"

#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QSignalSpy>

namespace viv::test {
namespace {

// One page on its own, with the report of three healthy members. The connection has the chroot /app.
template <class Page>
class PageWithFakeMonitor : public testing::Test {
  protected:
    PageWithFakeMonitor() {
        session.setLabel(QStringLiteral("payments"), true);
        health.setDialer(dialer);
        health.start();
        monitors.publish(report);
        page.resize(1060, 560);
        page.show();
    }
    static zk::client::Options chrooted() {
        zk::client::Options options;
        options.connect = *zk::client::parseConnectString("zk1.example.org:2181/app");
        return options;
    }
    template <class Widget>
    Widget& widget(const char* name) {
        return *page.template findChild<Widget*>(QString::fromLatin1(name));
    }
    void click(const char* name) { widget<QAbstractButton>(name).click(); }
    // Returns the text of a visible label, or an empty string.
    std::string label(const char* name) {
        const QLabel* shown = shownChild<QLabel>(page, name);
        return shown != nullptr ? shown->text().toStdString() : std::string();
    }
    bool says(const char* name, const char* text) { return label(name).find(text) != std::string::npos; }
    zk::health::Reply replyOf(std::size_t member, std::string text, const char* problem = nullptr) {
        return {report.members[member],
                std::move(text),
                problem != nullptr ? zk::Sentence::data(problem) : zk::Sentence(),
                {}};
    }
    const std::vector<FakeMonitorService::Sent>& sent() { return monitors.last().sent; }

    FakeDialer dialer;
    FakeMonitorService monitors;
    Session session{dialer, chrooted()};
    EnsembleHealth health{monitors, session, QString()};
    zk::health::Report report = healthyThreeMembers();
    Page page{health};
};

class SessionsPageTest : public PageWithFakeMonitor<SessionsPage> {
  protected:
    using Status = zk::health::SessionInfo::Status;
    using Cells = std::vector<std::string>;

    SessionsPageTest() {
        add(0x1000a3f4c2b0001, "10.0.0.1", 0, 0.3);
        add(0x2000a3f4c2b0002, "10.0.0.17", 1, 9500);
        add(0x3000a3f4c2b0003, "10.0.0.9", 2, 12);
        publish();
    }
    void add(zk::SessionId id, const char* host, std::size_t member, double rate) {
        sessions.push_back({id,
                            host,
                            50000,
                            report.members[member].address,
                            30'000,
                            0,
                            rate,
                            "PING",
                            {report.time.ms - 60'000},
                            report.time,
                            Status::Connected,
                            false});
    }
    void publish() {
        report.sessions = std::make_shared<const std::vector<zk::health::SessionInfo>>(sessions);
        monitors.publish(report);
    }
    Cells column(int number, const char* name = "sessionTable") {
        const QAbstractItemModel& model = *widget<Table>(name).model();
        Cells cells;
        for (int row = 0; row < model.rowCount(); ++row)
            cells.push_back(model.index(row, number).data().toString().toStdString());
        return cells;
    }
    int selectedRow() { return table.selectionModel()->selectedRows().value(0).row(); }

    std::vector<zk::health::SessionInfo> sessions;
    Table& table = widget<Table>("sessionTable");
    QAbstractItemModelTester tester{table.model(), QAbstractItemModelTester::FailureReportingMode::Fatal};
};

TEST_F(SessionsPageTest, ListsTheBusiestClientFirstAndSendsNothing) {
    EXPECT_EQ(column(SessionTable::Client), (Cells{"10.0.0.17:50000", "10.0.0.9:50000", "10.0.0.1:50000"}));
    table.sortByColumn(SessionTable::Client, Qt::AscendingOrder);
    EXPECT_EQ(column(SessionTable::Client), (Cells{"10.0.0.1:50000", "10.0.0.9:50000", "10.0.0.17:50000"}));
    page.showBusiest(QStringLiteral("10.0.0.1"));
    EXPECT_EQ(column(SessionTable::Client), Cells{"10.0.0.1:50000"});
    page.showBusiest(QStringLiteral("ZK3.example.org:2181"));
    EXPECT_EQ(column(SessionTable::Client), Cells{"10.0.0.9:50000"});
    page.showBusiest(QStringLiteral("2b0002"));
    click("copySessions");
    EXPECT_TRUE(QGuiApplication::clipboard()->text().contains(
        QStringLiteral("\n0x2000a3f4c2b0002\t10.0.0.17:50000\tzk2.example.org:2181\t30 s\t")));
    EXPECT_TRUE(sent().empty());
}

TEST_F(SessionsPageTest, TheSelectionFollowsItsSessionEvenAfterItEnds) {
    table.setCurrentIndex(table.model()->index(2, 0));
    sessions[0].requestsPerSecond = 20'000;
    publish();
    EXPECT_EQ(selectedRow(), 0);
    for (const std::size_t ended : {0u, 2u}) {
        sessions[ended].status = Status::Ended;
        sessions[ended].requestsPerSecond.reset();
    }
    publish();
    EXPECT_EQ(column(SessionTable::Client), (Cells{"10.0.0.17:50000", "10.0.0.1:50000"}));
    EXPECT_EQ(selectedRow(), 1);
    EXPECT_TRUE(says("sessionSummary", "connected from 10.0.0.1:50000"));
    click("showEnded");
    EXPECT_EQ(table.model()->rowCount(), 3);
}

TEST_F(SessionsPageTest, FindsEndedSessionsInTheArchive) {
    const zk::SessionId stored = sessions[1].id;
    sessions.clear();
    publish();
    page.showSession(stored);
    ASSERT_TRUE(QTest::qWaitFor([&] { return selectedRow() == 0; }, kPatienceMs));
    EXPECT_TRUE(says("sessionSummary", "10.0.0.17:50000"));
    click("showEnded");
    EXPECT_TRUE(QTest::qWaitFor([&] { return table.model()->rowCount() == 3; }, kPatienceMs));
}

TEST_F(SessionsPageTest, MarksTheConsolesOwnSessionsAndDoesNoWorkWhileHidden) {
    ASSERT_TRUE(QTest::qWaitFor([&] { return session.connected(); }, kPatienceMs));
    page.hide();
    sessions[0].id = session.status().session;
    sessions[2].isMonitor = true;
    publish();
    EXPECT_EQ(column(SessionTable::Status), (Cells{"Connected", "Connected", "Connected"}));
    page.show();
    EXPECT_EQ(column(SessionTable::Status), (Cells{"Connected", "This console", "This console"}));
}

TEST_F(SessionsPageTest, DoesNotCountSessionsThatTheServersDoNotList) {
    EXPECT_EQ(label("sessionCount"), "3 sessions");
    report.gaps.push_back({zk::Sentence::data("Server 1 does not allow cons."), {}, {}, true});
    publish();
    EXPECT_EQ(label("sessionCount"), "3 visible sessions");

    sessions.clear();
    publish();
    EXPECT_EQ(label("sessionCount"), "Number of sessions unknown");
}

TEST_F(SessionsPageTest, ExplainsAMissingAddressAndOffersTheSearch) {
    report.gaps.push_back({zk::Sentence::data("Server 1 does not allow cons."),
                           zk::Sentence::data("Allow it."), "4lw.commands.whitelist=srvr,cons", true});
    publish();
    EXPECT_EQ(label("pageNotice"), "Server 1 does not allow cons. Allow it.");
    click("copySetting");
    EXPECT_EQ(QGuiApplication::clipboard()->text(), QStringLiteral("4lw.commands.whitelist=srvr,cons"));
    page.showSession(0x77);
    EXPECT_TRUE(says("sessionSummary", "do not list their clients"));
    click("loadEphemerals");
    monitors.reply({replyOf(0, "", "dump is not allowed.")});
    EXPECT_TRUE(says("pageNotice", "zk1.example.org:2181: dump is not allowed."));
    click("searchEphemerals");
    EXPECT_NE(page.findChild<OwnedDialog*>(), nullptr);
}

TEST_F(SessionsPageTest, LoadsEphemeralsFromAFollowerAndOpensThemWithinTheChroot) {
    setMetric(report.members[0], zk::health::Metric::Lag, 500);
    publish();
    click("loadEphemerals");
    ASSERT_EQ(sent().size(), 1u);
    EXPECT_EQ(sent()[0].command.name, "dump");
    EXPECT_EQ(sent()[0].member, report.members[1].address);

    monitors.reply(
        {replyOf(1, "\nSessions with Ephemerals (1):\n0x2000a3f4c2b0002:\n\t/app/lock\n\t/other\n")});
    EXPECT_EQ(column(SessionTable::Ephemerals), (Cells{"2", "0", "0"}));
    page.showSession(sessions[1].id);
    EXPECT_EQ(column(0, "sessionEphemerals"), (Cells{"/app/lock", "/other"}));

    Cells opened;
    QObject::connect(&page, &SessionsPage::znodeRequested,
                     [&](const std::string& path) { opened.push_back(path); });
    Table& paths = widget<Table>("sessionEphemerals");
    for (const int row : {0, 1})
        Q_EMIT paths.activated(paths.model()->index(row, 0));
    EXPECT_EQ(opened, Cells{"/lock"});
    EXPECT_TRUE(says("sessionProblem", "/other is outside"));
}

TEST_F(SessionsPageTest, WarnsBeforeListingManyWatchesAndLeavesUnaskedMembersUnknown) {
    setMetric(report.members[1], zk::health::Metric::Watches, 2'000'000);
    report.members[2].state = zk::health::State::NotResponding;
    publish();
    click("loadWatches");
    EXPECT_TRUE(sent().empty());
    EXPECT_TRUE(says("questionText", "payments (production)"));
    click("questionYes");
    ASSERT_EQ(sent().size(), 2u);
    sent()[0].each(replyOf(0, "\n"));
    monitors.reply({replyOf(1, "0x2000a3f4c2b0002\n\t/app/a\n\n")});
    EXPECT_EQ(column(SessionTable::Watches), (Cells{"1", "\u2013", "0"}));
}

class CommandsPageTest : public PageWithFakeMonitor<CommandsPage> {
  protected:
    using Texts = std::vector<std::string>;

    void send(const char* name) {
        widget<QComboBox>("commandName").setCurrentText(QString::fromUtf8(name));
        click("commandSend");
    }
    Texts responses() {
        Texts all;
        for (const QPlainTextEdit* view : page.findChildren<QPlainTextEdit*>())
            all.push_back(view->toPlainText().toStdString());
        return all;
    }
};

TEST_F(CommandsPageTest, ShowsResponsesSideBySideAsTheyArrive) {
    send("mntr");
    ASSERT_EQ(sent().size(), 1u);
    EXPECT_FALSE(sent()[0].member);
    sent()[0].each(replyOf(2, "zk_Version\t3.9.3\nzk_state\t<b>\x1b\n"));
    ASSERT_TRUE(QTest::qWaitFor([&] { return !responses()[2].empty(); }, kPatienceMs));
    EXPECT_EQ(responses(), (Texts{"", "", "zk_Version\t3.9.3\nzk_state\t<b>\\x1b"}));
    monitors.reply({replyOf(0, "zk_version\t3.8.0\n"), replyOf(1, "", "Add mntr to the whitelist.")});
    widget<QLineEdit>("commandFilter").setText(QStringLiteral("VERSION"));
    EXPECT_EQ(responses(), (Texts{"zk_version\t3.8.0", "Add mntr to the whitelist.", "zk_Version\t3.9.3"}));
    click("commandCopy");
    EXPECT_TRUE(QGuiApplication::clipboard()->text().endsWith(
        QStringLiteral("\n\nServer 3 (zk3.example.org:2181)\nzk_Version\t3.9.3\n")));
}

TEST_F(CommandsPageTest, KeepsTheChosenMemberAndIgnoresLateReplies) {
    send("srvr");
    widget<QComboBox>("commandMember").setCurrentIndex(2);
    const zk::health::Report before = report;
    report.members.erase(report.members.begin(), report.members.begin() + 2);
    monitors.publish(report);
    report = before;
    send("ruok");
    EXPECT_EQ(sent().back().member, report.members[1].address);
    sent()[0].each(replyOf(0, "late"));
    monitors.reply({replyOf(1, "imok")});
    EXPECT_EQ(responses(), Texts{"imok"});
}

TEST_F(CommandsPageTest, ConfirmsRiskyCommandsAndChangesNothingOnAReadOnlyConnection) {
    send("srst");
    EXPECT_TRUE(says("questionText", "payments (production): Send srst to all members?"));
    session.setReadOnly(true);
    click("questionYes");
    send("rcvr");
    EXPECT_TRUE(says("pageNotice", "read-only"));
    EXPECT_EQ(label("questionText"), "");
    send("wchp");
    EXPECT_TRUE(sent().empty());
    click("questionYes");
    session.setReadOnly(false);
    send("crst");
    click("questionYes");
    ASSERT_EQ(sent().size(), 2u);
    EXPECT_EQ(sent()[0].command.name + sent()[1].command.name, "wchpcrst");
}

TEST_F(CommandsPageTest, RejectsInvalidCommandsAndAsksForTheAdminServersPort) {
    send("status");
    EXPECT_TRUE(says("pageNotice", "not a four-letter word"));

    widget<QComboBox>("commandKind").setCurrentIndex(1);
    send("monitor now");
    EXPECT_TRUE(says("pageNotice", "not a valid AdminServer command"));

    send("monitor");
    EXPECT_TRUE(sent().empty());
    const QSignalSpy requested(&page, &CommandsPage::settingsRequested);
    ASSERT_NE(shownChild<QAbstractButton>(page, "commandSettings"), nullptr);
    click("commandSettings");
    EXPECT_EQ(requested.size(), 1);

    MonitorSettings settings = health.settings();
    settings.adminPort = 8080;
    health.setSettings(settings);
    send("monitor");
    ASSERT_EQ(sent().size(), 1u);
    EXPECT_EQ(sent()[0].command.kind, zk::health::Command::Kind::AdminServer);

    send("snap?streaming=false"); // The members run Apache ZooKeeper 3.9.3.
    EXPECT_TRUE(says("pageNotice", "ZOOKEEPER-4872"));
    EXPECT_EQ(label("questionText"), "");
    EXPECT_EQ(sent().size(), 1u);
}

TEST_F(CommandsPageTest, DisplaysTheStartOfALongResponseButFiltersAllOfIt) {
    std::string text;
    for (int line = 0; line < 50'000; ++line)
        text += "line " + std::to_string(line) + '\n';
    send("cons");
    monitors.reply({replyOf(0, text)});
    ASSERT_TRUE(QTest::qWaitFor([&] { return says("responseStatus", "first 3"); }, kPatienceMs));
    EXPECT_EQ(widget<QPlainTextEdit>("responseText").blockCount(), int(ResponseLines::kShownLines));
    widget<QLineEdit>("commandFilter").setText(QStringLiteral("4"));
    widget<QLineEdit>("commandFilter").setText(QStringLiteral("49999"));
    EXPECT_TRUE(QTest::qWaitFor([&] { return responses()[0] == "line 49999"; }, kPatienceMs));
}

using SessionsLive = LabWindow;

TEST_F(SessionsLive, AnEphemeralsStatLeadsToItsSessionAndItsAddress) {
    make("/lock", "", zk::jute::CreateMode::Ephemeral);
    MonitorSettings settings = health().settings();
    settings.intervalSeconds = 1;
    health().setSettings(settings);
    const QString owner = fromUtf8(zk::hex(second->status().session));
    ASSERT_TRUE(go("/lock"));
    press("showSession");
    auto* sessions = shown<SessionsPage>();
    ASSERT_NE(sessions, nullptr);
    const QLabel& summary = *child<QLabel>("sessionSummary", sessions);
    ASSERT_TRUE(wait([&] {
        return summary.text().contains(owner + QStringLiteral(" is connected from 127.0.0.1:"));
    })) << summary.text().toStdString();
    press("loadEphemerals");
    const QAbstractItemModel& paths = *child<Table>("sessionEphemerals", sessions)->model();
    ASSERT_TRUE(wait([&] { return paths.rowCount() == 1; }));
    EXPECT_EQ(paths.index(0, 0).data().toString(), QStringLiteral("/lock"));

    ASSERT_TRUE(ask<zk::client::Data>(
        [](auto& client, auto done) { client.getData("/lock", [](const auto&) {}, done); }));
    press("loadWatches");
    const QAbstractItemModel& watches = *child<Table>("sessionWatches", sessions)->model();
    EXPECT_TRUE(wait([&] { return watches.index(0, 0).data().toString() == QLatin1String("/lock"); }));

    CommandsPage& commands = operate<CommandsPage>(OperatePage::Commands);
    press("commandSend");
    EXPECT_TRUE(wait([&] {
        return child<QPlainTextEdit>("responseText", &commands)
            ->toPlainText()
            .contains(QLatin1String("Mode: "));
    }));
}

TEST_F(SessionsPageTest, NameTheLastOperationInWords) {
    sessions[0].lastOperation = "GETC";
    sessions[1].lastOperation = "FilteredList";
    publish();
    table.sortByColumn(SessionTable::Operation, Qt::AscendingOrder);
    EXPECT_TRUE(QTest::qWaitFor([this] {
        return column(SessionTable::Operation) == Cells{"FilteredList", "Heartbeat", "List children"};
    }));
}

} // namespace
} // namespace viv::test
