// Injects faults into a real lab through the window, and checks what an application's session observes.
#include "tests/ui/faults/fake_injector.h"
#include "tests/ui/support/fake_window.h"
#include "tests/ui/support/lab_window.h"

#include "ui/classroom/views/classroom_page.h"
#include "ui/common/views/table.h"
#include "ui/faults/models/lab_session_list.h"
#include "ui/faults/views/link_fault_dialog.h"
#include "ui/faults/views/partition_dialog.h"
#include "ui/faults/views/server_fault_dialog.h"
#include "ui/faults/views/session_fault_dialog.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/labs/views/fault_bar.h"
#include "ui/labs/views/server_card.h"
#include "ui/labs/views/server_page.h"
#include "ui/operate/models/session_table.h"
#include "ui/operate/views/sessions_page.h"
#include "ui/window/views/command_palette.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QContextMenuEvent>
#include <QElapsedTimer>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QProcess>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTabWidget>

namespace viv::test {
namespace {

using zk::ensemble::FaultKind;

// Opens the palette, types the text, and returns the fault commands that contain it.
QStringList faultCommandsFor(ConsoleWindow& window, const char* typed) {
    window.showPalette();
    CommandPalette* const palette = window.findChildren<CommandPalette*>().back();
    palette->line().setText(QLatin1String(typed));
    QStringList found;
    for (int row = 0; row < palette->list().model()->rowCount(); ++row) {
        const QString text = palette->list().model()->index(row, 0).data().toString();
        if (text.contains(QLatin1String(" faults: ")) &&
            text.contains(QLatin1String(typed), Qt::CaseInsensitive))
            found += text;
    }
    palette->close();
    return found;
}

class FaultsWindow : public OwnLabWindow {
  protected:
    void SetUp() override {
        LabWindow::SetUp();
        ASSERT_TRUE(wait([this] {
            return std::ranges::all_of(console->servers().servers(), &zk::ensemble::ServerView::serving);
        }));
        zk::client::Options toLeader = options();
        for (const zk::ensemble::ServerView& server : console->servers().servers())
            if (server.state != zk::trace::ServerState::Following) {
                toLeader.connect.servers = {{server.host, server.clientPort}};
                leader = server.sid;
            }
        app = std::make_unique<Session>(*dialer, toLeader);
        ASSERT_TRUE(wait([this] { return app->connected(); }));
        id = app->status().session;
    }
    void TearDown() override {
        app.reset();
        LabWindow::TearDown();
    }

    ConsoleWindow& window() { return console->window(); }
    // Returns the text of the fault bar, or an empty string if it is hidden.
    std::string bar() {
        const QLabel* list = shownChild<QLabel>(window(), "faultList");
        return list != nullptr ? list->text().toStdString() : std::string();
    }
    bool barShows(const std::string& text) {
        return wait([&] { return bar() == text; });
    }
    std::string ofApp(const char* fault) const { return "Session " + zk::hex(id) + ": " + fault; }
    void runCommand(const char* typed) {
        window().showPalette();
        QLineEdit& line = window().findChildren<CommandPalette*>().back()->line();
        line.setText(QLatin1String(typed));
        QTest::keyClick(&line, Qt::Key_Return);
    }
    static void choose(QMenu& menu, const std::string& text) {
        Q_EMIT menu.aboutToShow();
        QList<QAction*> entries = menu.actions();
        for (QMenu* submenu : menu.findChildren<QMenu*>()) {
            Q_EMIT submenu->aboutToShow();
            entries += submenu->actions();
        }

        for (QAction* action : std::as_const(entries))
            if (action->menu() == nullptr && action->text().startsWith(fromUtf8(text)))
                return action->trigger();
        ADD_FAILURE() << "the menu has no " << text;
    }
    static void chooseFromContextMenu(QWidget& widget, const QPoint& where, const std::string& text) {
        QContextMenuEvent event(QContextMenuEvent::Mouse, where, widget.mapToGlobal(where));
        QApplication::sendEvent(&widget, &event);
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        ASSERT_NE(menu, nullptr);
        choose(*menu, text);
        menu->close();
    }
    // Waits for the application's row in a table, and returns its cell in this column.
    QModelIndex appCell(const QAbstractItemView& table, int idColumn, int column) {
        QModelIndex found;
        EXPECT_TRUE(wait([&] {
            for (int row = 0; row < table.model()->rowCount(); ++row)
                if (table.model()->index(row, idColumn).data() == fromUtf8(zk::hex(id)))
                    found = table.model()->index(row, column);
            return found.isValid();
        }));
        return found;
    }
    void startCreating(const char* path, zk::jute::CreateMode mode = zk::jute::CreateMode::Persistent) {
        created.reset();
        app->create(path, "", mode, app.get(),
                    [this](zk::Result<zk::client::Created> result) { created = std::move(result); });
    }
    // Creates a znode as the application, and returns the time until the response in milliseconds.
    qint64 create(const char* path, zk::jute::CreateMode mode = zk::jute::CreateMode::Persistent) {
        QElapsedTimer timer;
        timer.start();
        startCreating(path, mode);
        EXPECT_TRUE(wait([this] { return created.has_value(); })) << path;
        return timer.elapsed();
    }

    std::unique_ptr<Session> app;
    zk::SessionId id = 0;
    zk::Sid leader = 0;
    std::optional<zk::Result<zk::client::Created>> created;
};

TEST_F(FaultsWindow, ThePaletteExpiresTheApplicationsSessionAfterAConfirmation) {
    for (const char* typed : {"latency", "expire", "session", "network", "disk", "fault"})
        EXPECT_FALSE(faultCommandsFor(window(), typed).isEmpty()) << typed;

    create("/lock", zk::jute::CreateMode::Ephemeral);
    QSignalSpy renewed(app.get(), &Session::renewed);
    runCommand("expire");

    auto* dialog = shown<SessionFaultDialog>();
    const auto& table = *child<Table>("labSessions", dialog);
    const QModelIndex ephemerals = appCell(table, LabSessionList::Id, LabSessionList::Ephemerals);
    EXPECT_EQ(ephemerals.data().toString().toStdString(), "1");
    EXPECT_EQ(table.currentIndex().row(), ephemerals.row());
    EXPECT_EQ(table.model()->index(1, LabSessionList::Status).data().toString().toStdString(),
              "This console");
    EXPECT_TRUE(
        child<QLabel>("faultExplanation", dialog)->text().contains(QLatin1String("deletes its ephemeral")));
    EXPECT_TRUE(exists("/lock"));

    press("applyFault");
    ASSERT_TRUE(wait([&] { return !renewed.isEmpty(); }));
    EXPECT_FALSE(exists("/lock"));
}

TEST_F(FaultsWindow, NoSessionIsPreselectedIfThereIsAChoice) {
    const auto fake = std::make_shared<FakeLab>(3);
    fake->open = {{0xa, {}, {}, {}, 0}, {0xb, {}, {}, {}, 0}};
    LiveEnsemble live(fake, true);
    LabFaults faults;
    faults.setEnsemble(&live);

    SessionFaultDialog dialog(faults, zk::ensemble::findFaultType(FaultKind::Expire), 0, nullptr);
    const Table& table = *child<Table>("labSessions", &dialog);
    ASSERT_TRUE(wait([&] { return table.model()->rowCount() == 2; }));
    EXPECT_FALSE(child<QPushButton>("applyFault", &dialog)->isEnabled());
}

TEST_F(FaultsWindow, TheSessionsPageStallsAndDelaysASession) {
    MonitorSettings often = health().settings();
    often.intervalSeconds = 1;
    health().setSettings(often);
    auto& sessions = operate<SessionsPage>(OperatePage::Sessions);
    auto& table = *child<Table>("sessionTable", &sessions);
    const QPoint row = table.visualRect(appCell(table, SessionTable::Id, SessionTable::Id)).center();
    EXPECT_EQ(bar(), "");
    chooseFromContextMenu(*table.viewport(), row, "Stall");
    ASSERT_TRUE(barShows(ofApp("traffic stalled"))) << bar();
    EXPECT_EQ(appCell(table, SessionTable::Id, SessionTable::Status).data().toString().toStdString(),
              "Stalled");
    startCreating("/held");
    make("/later");
    EXPECT_FALSE(exists("/held"));
    sessions.showSession(id);
    choose(*shownChild<QPushButton>(sessions, "faultsButton")->menu(), "Resume");
    ASSERT_TRUE(wait([this] { return created.has_value(); }));
    EXPECT_TRUE(*created);

    runCommand("latency");
    auto* dialog = shown<SessionFaultDialog>();
    child<QSpinBox>("latency", dialog)->setValue(300);
    child<QSpinBox>("jitter", dialog)->setValue(20);
    appCell(*child<Table>("labSessions", dialog), LabSessionList::Id, 0);
    EXPECT_EQ(child<Table>("labSessions", dialog)->model()->rowCount(), 1) << "it uses the selected session";
    press("applyFault");
    ASSERT_TRUE(barShows(ofApp("latency 300 ms, jitter 20 ms"))) << bar();
    EXPECT_GE(create("/slow"), 299);
    for (QWidget* workspace : std::vector<QWidget*>{nullptr, &window().classroom()}) {
        window().showWorkspace(workspace);
        EXPECT_NE(bar(), "");
    }
    choose(*shownChild<QPushButton>(window(), "endFault")->menu(), ofApp("latency"));
    EXPECT_TRUE(barShows(""));
}

TEST_F(FaultsWindow, PresentationModeListsAndClearsTheFaults) {
    ClassroomPage& classroom = window().classroom();
    window().showWorkspace(&classroom);
    console->lab()->faults().inject({FaultKind::SlowDisk, leader, std::chrono::milliseconds(5)});
    ASSERT_TRUE(wait([&] { return !bar().empty(); }));
    const QString listed = fromUtf8(bar());
    EXPECT_EQ(shownChild<QLabel>(classroom, "faultList"), nullptr) << "the window has the only list";
    classroom.findChild<QPushButton*>(QStringLiteral("present"))->click();
    ASSERT_TRUE(classroom.isWindow());
    const QLabel* const list = shownChild<QLabel>(classroom, "faultList");
    ASSERT_NE(list, nullptr);
    EXPECT_EQ(list->text(), listed);
    shownChild<QPushButton>(classroom, "clearFaults")->click();
    EXPECT_TRUE(barShows(""));
    EXPECT_TRUE(console->lab()->faults().view().faults.empty());
    classroom.close();
}

TEST_F(FaultsWindow, AServersConnectionsPageDisconnectsASession) {
    Q_EMIT window().ensemblePanel().serverAsked(console->lab(), leader);
    auto* details = shown<ServerPage>();
    details->tabs().setCurrentIndex(1);
    auto& table = *qobject_cast<Table*>(details->tabs().currentWidget());
    const QModelIndex status = appCell(table, 1, 6);
    EXPECT_EQ(status.data().toString(), QString());
    EXPECT_EQ(status.siblingAtRow(1 - status.row()).data().toString().toStdString(), "This console");
    bool lost = false;
    QObject::connect(app.get(), &Session::statusChanged, &table, [&] { lost = lost || !app->connected(); });
    table.setCurrentIndex(status);
    choose(*shownChild<QPushButton>(*details, "faultsButton")->menu(), "Disconnect");
    EXPECT_TRUE(wait([&] { return lost && app->connected(); }));
    EXPECT_EQ(app->status().session, id);
    delete details;
}

TEST_F(FaultsWindow, ALostResponseIsListedUntilItHappens) {
    runCommand("lose the response");
    ASSERT_TRUE(
        wait([&] { return child<QPushButton>("applyFault", shown<SessionFaultDialog>())->isEnabled(); }));
    press("applyFault");
    ASSERT_TRUE(barShows(ofApp("next write loses its response"))) << bar();
    create("/lock");
    ASSERT_FALSE(*created);
    EXPECT_TRUE(zk::client::is(created->error(), zk::jute::ErrorCode::ConnectionLoss));
    EXPECT_TRUE(exists("/lock"));
    EXPECT_TRUE(barShows(""));
}

TEST_F(FaultsWindow, AFaultFromTheCommandLineIsListedAndCleared) {
    QProcess viv;
    viv.start(QStringLiteral(VIV_COMMAND),
              {QStringLiteral("ensemble"), QStringLiteral("delay"), fromUtf8(zk::hex(id)),
               QStringLiteral("40"), QStringLiteral("--dir"), fromUtf8(ours.directory)});
    ASSERT_TRUE(wait([&] { return viv.state() == QProcess::NotRunning; }));
    ASSERT_EQ(viv.exitCode(), 0) << viv.readAllStandardError().toStdString();
    ASSERT_TRUE(barShows(ofApp("latency 40 ms"))) << bar();
    press("clearFaults");
    EXPECT_TRUE(barShows(""));
}

TEST_F(FaultsWindow, ASlowDiskDelaysWritesAndMarksItsServer) {
    auto& card = *window().findChild<ServerCard*>();
    chooseFromContextMenu(card, {4, 4}, "Slow");
    child<QSpinBox>("delay", shown<ServerFaultDialog>())->setValue(300);
    press("applyFault");
    ASSERT_TRUE(barShows("Server 1: disk slowed by 300 ms")) << bar();
    EXPECT_EQ(shownChild<QLabel>(card, "serverFaults")->text().toStdString(), "Slow disk");
    EXPECT_GE(create("/slow"), 299);
    press("clearFaults");
    ASSERT_TRUE(barShows(""));
    EXPECT_EQ(shownChild<QLabel>(card, "serverFaults"), nullptr);
}

TEST_F(FaultsWindow, TheBarCountsMoreFaultsThanItLists) {
    std::vector<std::unique_ptr<Session>> others;
    for (int count = 0; count <= FaultBar::kMaxListed; count += 3) {
        const Session& other = *others.emplace_back(std::make_unique<Session>(*dialer, options()));
        ASSERT_TRUE(wait([&] { return other.connected(); }));
        LabFaults& faults = console->lab()->faults();
        faults.inject({FaultKind::Stall, other.status().session});
        faults.inject({FaultKind::Delay, other.status().session, std::chrono::milliseconds(1)});
        faults.inject({FaultKind::LoseReply, other.status().session});
    }
    ASSERT_TRUE(wait([this] { return bar().ends_with("and 1 more"); })) << bar();
    EXPECT_EQ(shownChild<QLabel>(window(), "faultCount")->text().toStdString(), "21 active faults");
    QMenu& menu = *shownChild<QPushButton>(window(), "endFault")->menu();
    Q_EMIT menu.aboutToShow();
    EXPECT_EQ(menu.actions().size(), FaultBar::kMaxListed);
    press("clearFaults");
    EXPECT_TRUE(barShows(""));
}

class FaultsBetweenServers : public FaultsWindow {
  protected:
    FaultsBetweenServers() { ours.servers = 3; }
    zk::Zxid zxidOf(zk::Sid sid) { return console->ensemble()->view().servers[std::size_t(sid - 1)].zxid; }
};

TEST_F(FaultsBetweenServers, LinksAreDelayedCutAndRestored) {
    runCommand("network links");
    auto* dialog = shown<LinkFaultDialog>();
    child<QComboBox>("server", dialog)->setCurrentIndex(int(leader - 1));
    child<QComboBox>("peer", dialog)->setCurrentIndex(int(leader));
    EXPECT_FALSE(child<QPushButton>("applyFault", dialog)->isEnabled()) << "a server has no link to itself";
    child<QComboBox>("peer", dialog)->setCurrentIndex(0);
    child<QComboBox>("direction", dialog)->setCurrentIndex(LinkFaultDialog::Outgoing);
    child<QComboBox>("change", dialog)->setCurrentText(QStringLiteral("Delay the links"));
    QSignalSpy inEffect(&console->lab()->faults(), &LabFaults::succeeded);
    press("applyFault");
    ASSERT_TRUE(wait([&] { return inEffect.size() == 2; }));
    const zk::Sid follower = leader % 3 + 1;
    const std::string link = "Link " + std::to_string(leader) + " → " + std::to_string(follower);
    EXPECT_NE(bar().find(link + ": delayed by 200 ms"), std::string::npos) << bar();
    EXPECT_GE(create("/slow"), 199);
    press("clearFaults");
    ASSERT_TRUE(wait([&] { return inEffect.size() == 3; }));

    QSignalSpy cut(console->ensemble(), &LiveEnsemble::worked);
    for (ServerCard* card : window().findChildren<ServerCard*>())
        if (card->accessibleName().startsWith(QStringLiteral("Server %1:").arg(follower)))
            chooseFromContextMenu(*card, {4, 4}, "Isolate");
    ASSERT_TRUE(wait([&] { return cut.size() >= 4; }));
    EXPECT_EQ(bar(), "Server " + std::to_string(follower) + ": isolated");
    create("/missed");
    ASSERT_TRUE(*created);
    const zk::Zxid written = (*created)->stat.czxid;
    ASSERT_TRUE(wait([&] { return zxidOf(follower % 3 + 1) >= written; }));
    EXPECT_LT(zxidOf(follower), written);
    press("clearFaults");
    EXPECT_TRUE(wait([&] { return zxidOf(follower) >= written; }));
    EXPECT_TRUE(barShows(""));
}

class FaultsOfFiveServers : public FaultsWindow {
  protected:
    FaultsOfFiveServers() { ours.servers = 5; }
    // Opens the dialog and selects these servers. Returns its explanation.
    std::string select(const std::set<zk::Sid>& side) {
        runCommand(side.size() == 1 ? "split" : "partition");
        auto* dialog = shown<PartitionDialog>();
        EXPECT_FALSE(child<QPushButton>("applyFault", dialog)->isEnabled());
        for (const zk::Sid sid : side)
            child<QCheckBox>(("server" + std::to_string(sid)).c_str(), dialog)->click();
        return child<QLabel>("faultExplanation", dialog)->text().toStdString();
    }
};

TEST_F(FaultsOfFiveServers, APartitionIsMadeListedAndEndedAsOneFault) {
    EXPECT_NE(select({2, 4}).find("Servers 1, 3, 5 will have a quorum."), std::string::npos);
    press("applyFault");
    ASSERT_TRUE(barShows("Partition: servers 1, 3, 5 | 2, 4")) << bar();
    EXPECT_EQ(shownChild<QLabel>(window(), "faultCount")->text().toStdString(), "1 active fault");

    EXPECT_NE(select({1}).find("No side will have enough"), std::string::npos) << "2 and 4 are cut off too";
    shown<PartitionDialog>()->reject();

    console->lab()->faults().cutLinks({{1, 3}}, true);
    ASSERT_TRUE(wait([this] { return bar().ends_with("Link 1 → 3: cut"); })) << bar();
    EXPECT_NE(select({2, 4}).find("they may not form one"), std::string::npos);
    shown<PartitionDialog>()->reject();
    choose(*shownChild<QPushButton>(window(), "endFault")->menu(), "Partition");
    EXPECT_TRUE(barShows("Link 1 → 3: cut")) << bar();
}

class FaultsUnavailable : public FakeWindow {};

TEST_F(FaultsUnavailable, NoneAreOfferedWithoutAnInjector) {
    startLab();
    EXPECT_EQ(faultCommandsFor(console->window(), "fault"), QStringList());
    console->connectTo(console->session()->options(), production());
    EXPECT_EQ(faultCommandsFor(console->window(), "fault"), QStringList());
}

} // namespace
} // namespace viv::test
