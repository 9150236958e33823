// Uses the Requests panel in the window, on a real lab, and with a fake lab for its limits.
#include "tests/ui/faults/fake_injector.h"
#include "tests/ui/support/lab_window.h"

#include "ui/faults/views/session_fault_dialog.h"
#include "ui/labs/models/open_lab.h"
#include "ui/requests/views/client_entry_list.h"
#include "ui/requests/views/requests_panel.h"

#include <QCheckBox>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QProcess>
#include <QPushButton>

namespace viv::test {
namespace {

using zk::client::Client;

// Returns one line for each row, without the time.
std::string requestRowsIn(const QWidget& panel) {
    const QAbstractItemModel& rows = *panel.findChild<Table*>(QStringLiteral("tracedRequests"))->model();
    QString text;
    for (int row = 0; row < rows.rowCount(); ++row) {
        QStringList cells;
        for (int column = RequestRows::Client; column < RequestRows::Columns; ++column)
            cells += rows.index(row, column).data().toString();
        text += cells.join(u' ').simplified() + u'\n';
    }
    return text.toStdString();
}

class RequestsWindow : public OwnLabWindow {
  protected:
    void SetUp() override {
        LabWindow::SetUp();
        // The monitor has sessions of its own.
        ASSERT_TRUE(wait([this] { return !health().report()->members.empty(); }));
        make("/lock");
        make("/lock/n-", "", zk::jute::CreateMode::EphemeralSequential);
        panel = console->window().findChild<RequestsPanel*>();
        console->window().showPanel(panel);
        ASSERT_TRUE(shows("1 create -e -s /lock/n- n-0000000000\n"));
    }
    testing::AssertionResult shows(const std::string& lines) const {
        if (wait([&] { return requestRowsIn(*panel).find(lines) != std::string::npos; }))
            return testing::AssertionSuccess();
        return testing::AssertionFailure() << requestRowsIn(*panel);
    }
    ClientEntries& clients() { return child<ClientEntryList>("requestClients")->entries(); }
    Table& table() { return *child<Table>("tracedRequests"); }
    void selectRow(const char* path) {
        const QAbstractItemModel& rows = *table().model();
        table().setCurrentIndex(
            rows.match(rows.index(0, RequestRows::Path), Qt::DisplayRole, QLatin1String(path)).value(0));
    }

    std::string trace(const QStringList& options) {
        QProcess viv;
        viv.start(QStringLiteral(VIV_COMMAND),
                  QStringList{QStringLiteral("ensemble"), QStringLiteral("trace"),
                              QStringLiteral("--last=1000"), QStringLiteral("--dir"),
                              fromUtf8(ours.directory)} +
                      options);
        EXPECT_TRUE(wait([&] { return viv.state() == QProcess::NotRunning; }));
        return viv.readAllStandardOutput().toStdString();
    }

    RequestsPanel* panel = nullptr;
};

TEST_F(RequestsWindow, TheConsolesSessionsAreHiddenUnlessTheUserAsksForThem) {
    ASSERT_TRUE(go("/lock"));
    EXPECT_FALSE(exists("/missing"));
    ASSERT_TRUE(shows("1 exists /missing NoNode\n"));
    EXPECT_TRUE(wait([&] { return clients().rowCount() == 2; })) << requestRowsIn(*panel);
    EXPECT_EQ(requestRowsIn(*panel).find("Console"), std::string::npos);

    const std::string printed = trace({});
    EXPECT_NE(printed.find("client 1  create /lock/n- "), std::string::npos) << printed;
    EXPECT_EQ(printed.find("console"), std::string::npos) << printed;
    EXPECT_NE(trace({QStringLiteral("--all")}).find("console 1  opened a new session"), std::string::npos);

    child<QAction>("showConsoleSessions")->trigger();
    EXPECT_TRUE(shows("Console 1 connected server"));
    EXPECT_GT(clients().rowCount(), 2);
}

TEST_F(RequestsWindow, ARowLeadsToItsZnodeAndToItsClientsFaults) {
    EXPECT_FALSE(child<QPushButton>("expireClient")->isEnabled());
    selectRow("/lock/n-");
    table().setFocus();
    QTest::keyClick(&table(), Qt::Key_Return);
    EXPECT_TRUE(wait([&] { return tree().openPath() == "/lock/n-0000000000"; }));
    ASSERT_EQ(child<QLabel>("requestTarget")->text().toStdString(), "Client 1:");

    press("disconnectClient");
    EXPECT_TRUE(shows("1 disconnected server"));
    press("expireClient");
    auto* dialog = shown<SessionFaultDialog>();
    ASSERT_NE(dialog, nullptr);
    ASSERT_TRUE(wait([&] { return child<QPushButton>("applyFault", dialog)->isEnabled(); }));
    press("applyFault");
    child<QLineEdit>("requestFilter")->setText(QStringLiteral("/lock"));
    EXPECT_TRUE(shows("1 expired\n")) << "A filter does not hide an expiry.";
    EXPECT_EQ(clients().at(1).details.toStdString(), "its session expired");
    EXPECT_FALSE(child<QPushButton>("expireClient")->isEnabled());
}

TEST_F(RequestsWindow, WatchesAreListedAndRowsCanBeFiltered) {
    const auto watch = [](Client& client, auto done) {
        client.getChildren("/lock", [](const auto&) {}, done);
    };
    ASSERT_TRUE(ask<zk::client::Children>(watch).has_value());
    ASSERT_TRUE(shows("1 getChildren -w /lock 1 child\n"));
    const ClientEntries& watches = child<ClientEntryList>("requestWatches")->entries();
    ASSERT_EQ(watches.rowCount(), 1);
    EXPECT_EQ(watches.at(0).details.toStdString(), "children, once");
    EXPECT_TRUE(clients().at(1).details.endsWith(QLatin1String(" 1 watch")));

    make("/lock/other");
    ASSERT_TRUE(shows("1 notified /lock NodeChildrenChanged\n"));
    EXPECT_EQ(watches.rowCount(), 0);

    child<QCheckBox>("writesOnly")->click();
    child<QLineEdit>("requestFilter")->setText(QStringLiteral("/LOCK/"));
    EXPECT_EQ(requestRowsIn(*panel), "1 create -e -s /lock/n- n-0000000000\n1 create /lock/other OK\n");
    child<QAction>("copyRequests")->trigger();
    EXPECT_EQ(QGuiApplication::clipboard()->text().count(QLatin1String("\tcreate")), 2);
}

TEST_F(RequestsWindow, APausedPanelCatchesUpAndAClosedSessionIsMarked) {
    press("pauseRequests");
    press("clearRequests");
    EXPECT_EQ(requestRowsIn(*panel), "");
    second.reset();
    press("pauseRequests");
    ASSERT_TRUE(shows("1 closed\n"));
    EXPECT_EQ(requestRowsIn(*panel), "1 closed\n");
    EXPECT_EQ(clients().at(1).details.toStdString(), "closed its session");
}

TEST_F(RequestsWindow, AResetEndsTheClientsAndIsNotReportedAsDataLoss) {
    for (int count = 0; count < 100; ++count)
        setByOther("/lock", "value");
    const auto highestZxid = [&] {
        std::int64_t highest = 0;
        for (const auto& member : health().report()->members)
            highest = std::max(highest, member.zxid.value_or(zk::Zxid()).value & 0xffffffff);
        return highest;
    };
    ASSERT_TRUE(wait([&] { return highestZxid() > 100; }));

    console->lab()->ensemble()->reset([](const QString& problem) { EXPECT_EQ(problem.toStdString(), ""); });
    ASSERT_TRUE(wait([&] { return highestZxid() > 0 && highestZxid() < 100; }));
    EXPECT_EQ(std::ranges::count(health().report()->findings, "zxid-decreased", &zk::health::Finding::id), 0);
    EXPECT_TRUE(wait([&] { return clients().at(1).details == QLatin1String("its session has ended"); }));
    EXPECT_TRUE(connected());
}

TEST(RequestsPanelLimits, DroppedRequestsAreCountedAndNoOtherClientBecomesTheTarget) {
    const auto lab = std::make_shared<FakeLab>(3);
    lab->clients = {{.number = 1, .session = 0xa}, {.number = 2, .session = 0xb}};
    const auto send = [&](int client, std::size_t count) {
        for (; count > 0; --count)
            lab->history.add({.client = client,
                              .session = 0x9 + client,
                              .op = zk::jute::OpCode::GetData,
                              .path = "/a\nb"});
    };
    LiveEnsemble live(lab, false);
    LabFaults faults;
    faults.setEnsemble(&live);
    RequestsPanel panel;
    panel.setLab(&faults);
    const auto label = [&](const char* name) {
        return panel.findChild<QLabel*>(QLatin1String(name))->text();
    };
    const auto reports = [&](const char* text) {
        return QTest::qWaitFor([&] { return label("requestStatus") == QLatin1String(text); }, kPatienceMs);
    };

    send(1, zk::ensemble::kRequestLogRecords + 1);
    panel.show();
    ASSERT_TRUE(reports("1 older request was dropped."));
    Table& table = *panel.findChild<Table*>(QStringLiteral("tracedRequests"));
    EXPECT_EQ(table.model()->index(0, RequestRows::Path).data().toString().toStdString(), "/a\\x0ab");
    table.setCurrentIndex(table.model()->index(0, 0));

    send(2, 5);
    ASSERT_TRUE(reports("6 older requests were dropped."));
    EXPECT_EQ(table.model()->rowCount(), int(zk::ensemble::kRequestLogRecords));
    EXPECT_EQ(label("requestTarget").toStdString(), "Client 1:");

    lab->refusal = zk::Sentence::data("The process has exited.");
    EXPECT_TRUE(reports("The process has exited. 6 older requests were dropped."));

    LiveEnsemble next(std::make_shared<FakeLab>(3), true);
    faults.setEnsemble(&next);
    EXPECT_EQ(table.model()->rowCount(), 0);
    EXPECT_TRUE(reports(""));
}

} // namespace
} // namespace viv::test
