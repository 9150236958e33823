// Labs by name in the real window: made, opened side by side, left running, cloned, wiped and deleted by its
// dialogs, on real servers; a second client says what became of the znodes.
#include "tests/ui/support/lab_window.h"
#include "tests/ui/support/shown_child.h"

#include "lab/saved_labs.h"
#include "net/sockets.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/table.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/labs/views/lab_dialog.h"
#include "ui/labs/views/lab_list.h"
#include "ui/labs/views/lab_menu.h"
#include "ui/labs/views/lab_settings_dialog.h"
#include "ui/labs/views/labs_dialog.h"
#include "ui/labs/views/quit_dialog.h"
#include "ui/labs/views/server_card.h"
#include "ui/tree/views/create_dialog.h"
#include "ui/window/views/command_palette.h"
#include "ui/window/views/command_registry.h"
#include "vivarium/lab_desk.h"

#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QDir>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QProcess>
#include <QPushButton>
#include <QRadioButton>
#include <QScopeGuard>
#include <QSpinBox>
#include <QToolButton>

#include <map>
#include <memory>

namespace viv::test {
namespace {

class Labs : public OwnLabWindow {
  protected:
    void SetUp() override { openWindow(); }
    void openWindow(const QString& viv = QStringLiteral(VIV_COMMAND)) {
        Console::Choices choices;
        choices.theme = QStringLiteral("light");
        choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
        choices.labsFolder = QString::fromStdString(home);
        choices.viv = viv;
        console = std::make_unique<Console>(*stage, *dialer, choices);
        console->open();
    }
    bool isOpen(const std::string& name) {
        second.reset(); // it knows the servers of the one before
        return wait([&] {
            return console->ensemble() != nullptr && console->ensemble()->view().name == name &&
                   console->session() != nullptr && console->session()->connected();
        });
    }
    // By the dialog, as a person does.
    void makeLab(const QString& name, int servers = 1) {
        choose("New lab");
        LabDialog* dialog = nullptr;
        ASSERT_TRUE(wait([&] { return (dialog = console->window().findChild<LabDialog*>()) != nullptr; }));
        dialog->findChild<QLineEdit*>(QStringLiteral("labName"))->setText(name);
        dialog->findChild<QSpinBox*>(QStringLiteral("servers"))->setValue(servers);
        dialog->findChild<QRadioButton*>(QStringLiteral("freePorts"))->click();
        press("makeLab");
    }
    // Of the window's menu.
    void choose(const char* text) {
        for (QAction* action : console->window().registry().commands())
            if (action->text().remove(QLatin1Char('&')).startsWith(QLatin1String(text)))
                return action->trigger();
        ADD_FAILURE() << text << " is not offered";
    }
    // In the list of saved labs.
    void select(const char* name) {
        if (console->window().findChild<LabsDialog*>() == nullptr) choose("Saved labs");
        const auto row = [&] {
            const auto* list = console->window().findChild<LabsDialog*>();
            const auto found = list == nullptr
                                   ? QModelIndexList()
                                   : rows(*list).match(rows(*list).index(0, 0), Qt::DisplayRole,
                                                       QString::fromUtf8(name), 1, Qt::MatchExactly);
            return found.isEmpty() ? QModelIndex() : found.first();
        };
        ASSERT_TRUE(wait([&] { return row().isValid(); })) << name;
        console->window().findChild<LabsDialog*>()->list().setCurrentIndex(row());
    }
    static QAbstractItemModel& rows(const LabsDialog& list) {
        return *const_cast<LabsDialog&>(list).list().model();
    }
    std::vector<std::string> saved() {
        std::vector<std::string> names;
        for (const auto& lab : *zk::lab::SavedLabs(zk::net::portIsFree, home).list())
            names.push_back(lab.name);
        return names;
    }
    QString problem() {
        const auto* words = child<QLabel>("labProblem", &console->window());
        return words == nullptr || words->isHidden() ? QString() : words->text();
    }
    void pressNotice(const QString& text) {
        for (auto* button : console->window().notices().findChildren<QPushButton*>())
            if (button->isVisible() && button->text() == text) return button->click();
        ADD_FAILURE() << text.toStdString() << " is not offered; the notice says: " << notice().toStdString();
    }

    const std::string home = folder.filePath(QStringLiteral("home")).toStdString();
};

TEST_F(Labs, StandSideBySideAndTheLastOneIsRemembered) {
    makeLab(QStringLiteral("first steps"), 3);
    ASSERT_TRUE(isOpen("first steps"));
    EXPECT_EQ(console->ensemble()->view().servers.size(), 3U);
    make("/a", "one");
    const auto before = console->ensemble()->view().connectString;
    second.reset();
    makeLab(QStringLiteral("other"));
    ASSERT_TRUE(isOpen("other"));
    EXPECT_FALSE(exists("/a"));
    EXPECT_EQ(saved(), (std::vector<std::string>{"first steps", "other"}));
    second.reset();
    ASSERT_EQ(console->openLabs().all().size(), 2U);
    EXPECT_EQ(console->openLabs().all()[0]->quorumStatus().running(), 3) << "the first one runs on";
    EXPECT_EQ(console->openLabs().all()[0]->session()->status().state, zk::client::SessionState::Connected);

    // Its tab leads back to it, and so does the list.
    console->window().activateWindow(); // a dialog was in front
    ASSERT_TRUE(wait([this] { return QApplication::activeWindow() == &console->window(); }));
    QTest::keyClick(&console->window(), Qt::Key_Tab, Qt::ControlModifier);
    ASSERT_TRUE(isOpen("first steps"));
    EXPECT_TRUE(
        wait([this] { return console->window().ensemblePanel().findChildren<ServerCard*>().size() == 3; }));
    select("other");
    press("openLab");
    ASSERT_TRUE(isOpen("other"));
    select("first steps");
    press("openLab");
    ASSERT_TRUE(isOpen("first steps"));
    EXPECT_EQ(console->window().connections().count(), 2);
    EXPECT_EQ(console->ensemble()->view().connectString, before);
    EXPECT_EQ(bytesOf("/a"), "one");
    second.reset();

    console->close();
    ASSERT_TRUE(wait([this] { return !console->window().isVisible(); }));
    openWindow();
    console->startLab();
    EXPECT_TRUE(isOpen("first steps"));
}

TEST_F(Labs, TheOthersAreOpenedFromThePalette) {
    const auto offers = [this](const char* command, bool andRuns = false) {
        console->window().showPalette();
        const std::unique_ptr<CommandPalette> palette(console->window().findChild<CommandPalette*>());
        palette->line().setText(QString::fromUtf8(command));
        const bool offered = palette->list().currentIndex().data().toString() == QString::fromUtf8(command);
        if (offered && andRuns) QTest::keyClick(&palette->line(), Qt::Key_Return);
        return offered;
    };
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));
    console->labs().close();
    ASSERT_TRUE(wait([this] { return console->openLabs().all().empty(); }));
    makeLab(QStringLiteral("b"));
    ASSERT_TRUE(isOpen("b"));
    EXPECT_TRUE(wait([&] { return !offers("Open the lab “b”"); })) << "it is open";
    ASSERT_TRUE(wait([&] { return offers("Open the lab “a”", true); }));
    EXPECT_TRUE(isOpen("a"));
}

TEST_F(Labs, WhoElseIsConnectedIsSaidBeforeALabIsClosed) {
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));
    make("/a"); // by the second client, which stays
    console->labs().close();
    ASSERT_TRUE(wait([this] { return notice().contains(QStringLiteral("1 other client will")); }));
    EXPECT_EQ(console->ensemble()->view().name, "a");
    EXPECT_TRUE(exists("/a"));
    pressNotice(QStringLiteral("Close the lab"));
    EXPECT_TRUE(wait([this] { return console->openLabs().all().empty(); }));
}

TEST_F(Labs, GoOnWithoutTheWindowAndAreFoundByTheNext) {
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));
    make("/a", "one");
    const auto at = console->ensemble()->view();
    console->window().close(); // as its cross does
    auto* dialog = shown<QuitDialog>();
    dialog->reject();
    EXPECT_TRUE(console->window().isVisible());
    ASSERT_TRUE(wait([this] { return console->window().findChild<QuitDialog*>() == nullptr; }));

    console->window().close();
    shown<QuitDialog>();
    press("runOn");
    ASSERT_TRUE(wait([this] { return !console->window().isVisible(); }));
    EXPECT_TRUE(zk::local::attachLab(at.directory));

    openWindow();
    ASSERT_TRUE(isOpen("a"));
    EXPECT_TRUE(console->ensemble()->attached());
    EXPECT_EQ(console->ensemble()->view().connectString, at.connectString);
    EXPECT_EQ(bytesOf("/a"), "one");
    EXPECT_TRUE(notice().contains(QStringLiteral("runs in another process")));
    // Taken back, it is this window's again.
    Q_EMIT console->window().ensemblePanel().menu().hostHereRequested();
    ASSERT_TRUE(wait([this] { return console->lab() != nullptr && console->lab()->isHostedHere(); }));
    ASSERT_TRUE(isOpen("a"));
    EXPECT_EQ(bytesOf("/a"), "one");
    EXPECT_FALSE(notice().contains(QStringLiteral("runs in another process")));
}

TEST_F(Labs, TheSidebarListsEveryLabAndTheConsoleFollowsOtherPrograms) {
    const auto viv = [this](QStringList words) {
        words += {QStringLiteral("--dir"), QString::fromStdString(home + "/labs/b")};
        return QProcess::execute(QStringLiteral(VIV_COMMAND),
                                 QStringList{QStringLiteral("ensemble")} + words);
    };
    const QStringList up = QStringLiteral("up --detach --servers 1 --client-port 0").split(u' ');
    const auto listed = [this](const char* name, const char* state) {
        return wait([&] {
            const auto* link = shownChild<QPushButton>(console->window(), "listedLab");
            return link != nullptr && link->text() == QLatin1String(name) &&
                   link->accessibleDescription() == QLatin1String(state);
        });
    };
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));
    ASSERT_EQ(viv(up), 0);
    EXPECT_TRUE(listed("b", "Running"));
    shownChild<QPushButton>(console->window(), "listedLab")->click();
    ASSERT_TRUE(isOpen("b"));
    EXPECT_TRUE(listed("a", "Standalone server"));
    OpenLab& b = *console->lab();

    shownChild<QPushButton>(console->window(), "listedLab")->click();
    EXPECT_EQ(viv({QStringLiteral("down")}), 0);
    EXPECT_TRUE(listed("b", "Stopped"));
    ASSERT_EQ(viv(up), 0);
    EXPECT_TRUE(listed("b", "Standalone server"));
    EXPECT_NE(console->lab(), &b) << "following a lab must not bring its tab to the front";

    shownChild<QPushButton>(console->window(), "listedLab")->click();
    EXPECT_EQ(viv({QStringLiteral("down")}), 0);
    ASSERT_TRUE(wait([this] { return shownChild<QPushButton>(console->window(), "startAll") != nullptr; }));
    EXPECT_FALSE(notice().contains(QStringLiteral("runs in another process")));
    shownChild<QPushButton>(console->window(), "startAll")->click();
    EXPECT_TRUE(wait([&] { return b.isHostedHere() && b.leader() != nullptr; }));
    EXPECT_TRUE(isOpen("b"));
}

TEST_F(Labs, ABackgroundLabIsOpenedFromTheStartPageAndWiped) {
    const auto viv = [this](const char* words) {
        const QStringList directory{QStringLiteral("--dir"), QString::fromStdString(home + "/labs/b")};
        return QProcess::execute(QStringLiteral(VIV_COMMAND),
                                 QString::fromLatin1(words).split(u' ') + directory);
    };
    ASSERT_EQ(viv("ensemble up --detach --servers 1 --client-port 0"), 0);
    const auto down = qScopeGuard([&] { viv("ensemble down"); });

    auto* list = console->window().findChild<QListView*>(QStringLiteral("startList"));
    const auto listed = [list] { return list->model()->index(1, 0); };
    ASSERT_TRUE(wait([&] { return listed().data(Qt::AccessibleTextRole).toString().contains(u"Running"); }));
    EXPECT_EQ(listed().data().toString(), u"b");
    Q_EMIT list->activated(listed());

    for (const bool isOpenHere : {true, false}) {
        ASSERT_TRUE(isOpen("b"));
        make("/gone");
        second.reset();
        if (!isOpenHere) {
            console->labs().close();
            ASSERT_TRUE(wait([this] { return console->openLabs().all().empty(); }));
        }

        select("b");
        EXPECT_FALSE(child<QPushButton>("deleteLab", &console->window())->isEnabled());
        press("wipeLab");
        const auto confirmation = [this] { return child<QPushButton>("removeLab", &console->window()); };
        ASSERT_TRUE(wait([&] { return confirmation() != nullptr && confirmation()->isEnabled(); }));
        confirmation()->click();
        ASSERT_TRUE(wait([&] { return confirmation() == nullptr; })) << problem().toStdString();

        ASSERT_TRUE(isOpen("b"));
        EXPECT_TRUE(console->lab()->runsElsewhere());
        EXPECT_FALSE(exists("/gone"));
        console->window().findChild<LabsDialog*>()->reject();
        ASSERT_TRUE(wait([this] { return console->window().findChild<LabsDialog*>() == nullptr; }));
    }
}

TEST_F(Labs, TheLabOfACommandIsListedLastAndClosesWhenTheCommandEnds) {
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));
    QProcess run;
    run.start(QStringLiteral(VIV_COMMAND), QStringLiteral("ensemble run --servers 1 -- sh").split(u' '));
    run.write("echo $VIV_LAB\n");
    ASSERT_TRUE(run.waitForReadyRead());

    zk::ensemble::SavedLab running;
    running.directory = run.readLine().trimmed().toStdString();
    running.process = int(run.processId());
    LabList& upperList = console->window().ensemblePanel().list();
    upperList.setKnownLabs({running});
    EXPECT_FALSE(upperList.isVisible()) << "it would move the buttons of the open lab";
    auto* const link = shownChild<QPushButton>(console->window(), "listedLab");
    ASSERT_NE(link, nullptr);
    EXPECT_EQ(link->text(), QStringLiteral("sh"));

    link->click();
    ASSERT_TRUE(wait([this] { return console->lab() != nullptr && console->lab()->name() == u"sh"; }));
    run.closeWriteChannel();
    ASSERT_TRUE(run.waitForFinished());
    EXPECT_TRUE(wait([this] { return console->openLabs().all().size() == 1; }));
    EXPECT_TRUE(notice().contains(QStringLiteral("--keep")));
    EXPECT_EQ(shownChild<QPushButton>(console->window(), "startAll"), nullptr);
}

TEST_F(Labs, TheSettingsDialogChangesKeysAndPorts) {
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));
    make("/kept");
    choose("Lab settings");
    const QPointer dialog = shown<LabSettingsDialog>();
    const auto* apply = child<QPushButton>("applySettings", dialog);
    EXPECT_FALSE(apply->isEnabled());
    child<QCheckBox>("labIsOpen", dialog)->click();
    EXPECT_TRUE(
        child<QLabel>("listenNote", dialog)->text().contains(QStringLiteral("does not authenticate")));
    child<QCheckBox>("labIsOpen", dialog)->click();
    child<QLineEdit>("settingFilter", dialog)->setText(QStringLiteral("maxclientcnxns"));
    child<QLineEdit>("settingValue", dialog)->setText(QStringLiteral("many"));
    EXPECT_FALSE(apply->isEnabled());
    EXPECT_TRUE(
        child<QLabel>("settingsStatus", dialog)->text().contains(QStringLiteral("must be an integer")));
    child<QLineEdit>("settingValue", dialog)->setText(QStringLiteral("0"));
    const std::uint16_t port = zk::lab::Ports(zk::net::portIsFree).allocate(0);
    child<QSpinBox>("port", dialog)->setValue(port);
    press("applySettings");
    ASSERT_TRUE(wait([&] { return dialog == nullptr; }));
    EXPECT_EQ(console->ensemble()->view().setup.settings,
              (zk::ensemble::LabSettings{{"maxClientCnxns", "0"}}));
    EXPECT_EQ(console->lab()->connectString(), QStringLiteral("127.0.0.1:%1").arg(port));
    ASSERT_TRUE(isOpen("a"));
    EXPECT_TRUE(exists("/kept"));
}

TEST_F(Labs, TheCreateDialogOffersToEnableTtlZnodes) {
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));
    const QPointer dialog = new CreateDialog(*console->session(), "/", &console->window());
    dialog->open();
    auto* enable = child<QPushButton>("enableTtl", dialog);
    EXPECT_FALSE(enable->isVisible());
    auto* modes = child<QComboBox>("mode", dialog);
    modes->setCurrentIndex(modes->findData(int(zk::jute::CreateMode::Ttl)));
    child<QLineEdit>("name", dialog)->setText(QStringLiteral("brief"));
    ASSERT_TRUE(enable->isVisible());
    enable->click();
    ASSERT_TRUE(wait([&] { return !enable->isVisible(); }));
    ASSERT_TRUE(isOpen("a"));
    child<QPushButton>("create", dialog)->click();
    ASSERT_TRUE(wait([&] { return dialog == nullptr; }));
    EXPECT_TRUE(exists("/brief"));

    choose("Lab settings");
    const QPointer settings = shown<LabSettingsDialog>();
    child<QLineEdit>("settingFilter", settings)->setText(QStringLiteral("extendedTypesEnabled"));
    child<QPushButton>("resetSetting", settings)->click();
    const QPointer status = child<QLabel>("settingsStatus", settings);
    press("applySettings");
    EXPECT_TRUE(wait([&] { return status && status->text().contains(QStringLiteral("1 TTL znode")); }));
}

TEST_F(Labs, OnlyRunningLabsThatAreSelectedAreLeftRunning) {
    std::map<std::string, std::string> directories;
    for (const char* name : {"selected", "deselected", "stopped"}) {
        makeLab(QString::fromLatin1(name));
        ASSERT_TRUE(isOpen(name));
        directories[name] = console->ensemble()->view().directory;
        ASSERT_TRUE(wait([this] { return console->window().findChild<LabDialog*>() == nullptr; }));
    }
    console->ensemble()->actOnAll(zk::ensemble::Verb::Stop);
    ASSERT_TRUE(
        wait([this] { return console->lab()->quorumStatus().state() == QuorumStatus::State::Stopped; }));
    console->window().close();
    const auto boxes = shown<QuitDialog>()->findChildren<QCheckBox*>();
    ASSERT_EQ(boxes.size(), 2);
    boxes[0]->click();
    press("runOn");
    ASSERT_TRUE(wait([this] { return !console->window().isVisible(); }));
    for (const auto& [name, directory] : directories) {
        const bool hosted = bool(zk::local::attachLab(directory));
        EXPECT_EQ(hosted, name == "selected") << name;
        if (hosted)
            QProcess::execute(QStringLiteral(VIV_COMMAND),
                              {QStringLiteral("ensemble"), QStringLiteral("down"), QStringLiteral("--dir"),
                               QString::fromStdString(directory)});
    }
}

TEST_F(Labs, AnEmptyOneGetsSampleZnodesWithOneClick) {
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));
    ASSERT_TRUE(wait([this] { return child<QPushButton>("addSamples")->isVisible(); }));
    press("addSamples");
    EXPECT_TRUE(wait([this] { return tree().model().indexOf("/shop").isValid(); }));
}

TEST_F(Labs, OneThatCannotGoOnStaysAndSaysWhy) {
    Console::Choices choices;
    choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
    choices.labsFolder = QString::fromStdString(home);
    choices.viv = folder.filePath(QStringLiteral("no-such-program"));
    console->close();
    ASSERT_TRUE(wait([this] { return !console->window().isVisible(); }));
    console = std::make_unique<Console>(*stage, *dialer, choices);
    console->open();
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));
    console->window().close();
    shown<QuitDialog>();
    press("runOn");
    ASSERT_TRUE(wait([this] { return notice().contains(QStringLiteral("Could not keep lab")); }));
    EXPECT_TRUE(isOpen("a"));
}

TEST_F(Labs, TheConsoleStaysOpenIfVivFailsWithoutAMessage) {
    if (!QFile::exists(QStringLiteral("/bin/sh")))
        GTEST_SKIP() << "The substitute for viv is a shell script.";

    QFile script(folder.filePath(QStringLiteral("silent-viv")));
    console->close();
    ASSERT_TRUE(wait([this] { return !console->window().isVisible(); }));
    openWindow(script.fileName());
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));

    for (const auto& failure : {std::pair("exit 3", "status 3"), std::pair("kill -KILL $$", "was killed")}) {
        SCOPED_TRACE(failure.first);
        ASSERT_TRUE(script.open(QIODevice::WriteOnly));
        script.write(QByteArray("#!/bin/sh\n").append(failure.first));
        script.close();
        ASSERT_TRUE(script.setPermissions(script.permissions() | QFile::ExeOwner));

        ASSERT_TRUE(wait([this] { return console->window().findChild<QuitDialog*>() == nullptr; }));
        console->window().close();
        shown<QuitDialog>();
        press("runOn");

        ASSERT_TRUE(wait([&] { return notice().contains(QLatin1String(failure.second)); }));
        EXPECT_TRUE(console->window().isVisible());
        ASSERT_TRUE(wait([this] { return console->lab() != nullptr && console->lab()->isHostedHere(); }));
        ASSERT_TRUE(isOpen("a"));
    }
}

TEST_F(Labs, ANewOneAvoidsThePortsOfAnotherProgram) {
    zk::net::Loop loop;
    const auto listen = [&](std::uint16_t port) {
        return zk::net::Listener::open(loop, "127.0.0.1", port, 0, zk::Sentence::data("port"));
    };
    const auto usual = listen(zk::lab::kClientPort); // If this fails, another program has the port anyway.
    const auto taken = listen(0);
    ASSERT_TRUE(taken);

    choose("New lab");
    auto* const port = child<QSpinBox>("port", shown<LabDialog>());
    EXPECT_TRUE(wait([&] { return port->value() != zk::lab::kClientPort; }));
    port->setValue((*taken)->port());
    press("makeLab");
    EXPECT_TRUE(wait([this] { return problem().contains(QStringLiteral("Another program")); }));
    EXPECT_TRUE(saved().empty());
}

TEST_F(Labs, VivPrintsTheLogOfTheConsolesLabAndDoesNotOfferToDeleteIt) {
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));
    const QString directory = QString::fromStdString(console->ensemble()->view().directory);
    QFile earlier(directory + QStringLiteral("/viv-ensemble.log"));
    ASSERT_TRUE(earlier.open(QIODevice::WriteOnly) && earlier.write("an earlier run\n") > 0 &&
                earlier.flush());
    const auto printed = [&](const char* command) {
        QProcess viv;
        viv.setProcessChannelMode(QProcess::MergedChannels);
        viv.start(QStringLiteral(VIV_COMMAND),
                  {QStringLiteral("lab"), QString::fromLatin1(command), QStringLiteral("--lab"), directory});
        EXPECT_TRUE(wait([&] { return viv.state() == QProcess::NotRunning; }));
        return viv.readAll();
    };

    const QByteArray log = printed("logs");
    EXPECT_TRUE(log.contains("STANDALONE") && !log.contains("an earlier run")) << log.toStdString();
    EXPECT_TRUE(printed("rm").startsWith("Cannot delete"));
}

TEST_F(Labs, ANewOneHasSampleZnodesWhereTheyAreAskedFor) {
    choose("New lab");
    ASSERT_TRUE(wait([this] { return child<QCheckBox>("samples", &console->window()) != nullptr; }));
    child<QCheckBox>("samples", &console->window())->click();
    child<QRadioButton>("freePorts", &console->window())->click();
    child<QSpinBox>("servers", &console->window())->setValue(1);
    press("makeLab");
    ASSERT_TRUE(isOpen("lab"));
    ASSERT_TRUE(wait([this] { return tree().model().indexOf("/shop").isValid(); }));
    EXPECT_TRUE(bytesOf("/shop/config/database").find("db.shop.example") != std::string::npos);
    EXPECT_EQ(bytesOf("/shop/locks/nightly-report/lock-0000000000"), "10.0.0.11");
    Q_EMIT console->window().ensemblePanel().menu().samplesRequested();
    EXPECT_TRUE(wait([this] { return notice().contains(QStringLiteral("already")); }))
        << "nothing is overwritten";
}

TEST_F(Labs, TheTabOfARenamedOneHasItsNewNameAndItsBookmarks) {
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));
    ASSERT_TRUE(go("/zookeeper"));
    choose("Bookmark the znode");
    select("a");
    press("renameLab");
    ASSERT_TRUE(wait([this] { return console->window().findChild<LabDialog*>() != nullptr; }));
    child<QLineEdit>("labName", console->window().findChild<LabDialog*>())->setText(QStringLiteral("b"));
    press("makeLab");
    ASSERT_TRUE(isOpen("b"));
    EXPECT_EQ(console->window().connections().titles(), QStringList{QStringLiteral("b")});
    EXPECT_TRUE(console->window().windowTitle().startsWith(QStringLiteral("b ")));
    const auto* bookmark = child<QToolButton>("openBookmark", &console->window());
    ASSERT_NE(bookmark, nullptr);
    EXPECT_EQ(bookmark->text(), QStringLiteral("zookeeper"));
}

TEST_F(Labs, TheOpenOneIsWipedAndStartsEmptyAtItsPorts) {
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));
    make("/gone", "x");
    const auto before = console->ensemble()->view().connectString;
    const auto wipe = [this] {
        for (QAction* action : console->window().ensemblePanel().findChildren<QAction*>())
            if (action->text().startsWith(QStringLiteral("Wipe"))) action->trigger();
        EXPECT_TRUE(wait([this] { return child<QPushButton>("removeLab", &console->window()) != nullptr; }));
    };
    wipe();
    ASSERT_TRUE(wait([this] { return child<QPushButton>("removeLab", &console->window())->isEnabled(); }));
    EXPECT_TRUE(child<QLabel>("detail", &console->window())
                    ->text()
                    .startsWith(QStringLiteral("1 znode will be deleted")));
    console->window().findChild<QDialog*>()->reject();
    EXPECT_TRUE(exists("/gone")) << "nothing goes before the button is pressed";
    ASSERT_TRUE(wait([this] { return child<QPushButton>("removeLab", &console->window()) == nullptr; }));
    wipe();
    press("removeLab");
    ASSERT_TRUE(wait([this] { return child<QPushButton>("removeLab", &console->window()) == nullptr; }));
    ASSERT_TRUE(isOpen("a"));
    EXPECT_EQ(console->ensemble()->view().connectString, before);
    EXPECT_FALSE(exists("/gone"));
    make("/new");
    EXPECT_TRUE(exists("/new"));
}

TEST_F(Labs, TheOpenOneIsClonedAndItsTabStays) {
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));
    make("/a", "one");
    Session* const tab = console->session();
    select("a");
    press("cloneLab");
    ASSERT_TRUE(wait([this] { return child<QLineEdit>("labName", &console->window()) != nullptr; }));
    child<QLineEdit>("labName", &console->window())
        ->setText(QStringLiteral("a/b")); // no name for a directory
    press("makeLab");
    ASSERT_TRUE(wait([this] { return problem().contains(QStringLiteral("directory")); }));
    ASSERT_TRUE(isOpen("a"));
    child<QLineEdit>("labName", &console->window())->setText(QStringLiteral("b"));
    child<QRadioButton>("freePorts", &console->window())->click();
    press("makeLab");
    ASSERT_TRUE(wait([this] { return saved() == std::vector<std::string>{"a", "b"}; }));
    ASSERT_TRUE(isOpen("a"));
    EXPECT_EQ(console->session(), tab);
    EXPECT_EQ(bytesOf("/a"), "one");
    second.reset();
    select("b");
    press("openLab");
    ASSERT_TRUE(isOpen("b"));
    EXPECT_EQ(bytesOf("/a"), "one");
}

TEST_F(Labs, ADeletedOneIsGoneAndOthersFilesStay) {
    makeLab(QStringLiteral("a"));
    ASSERT_TRUE(isOpen("a"));
    const QString place = QString::fromStdString(home + "/labs/a");
    QFile notes(place + QStringLiteral("/notes.txt"));
    ASSERT_TRUE(notes.open(QFile::WriteOnly));
    notes.close();
    select("a");
    press("deleteLab");
    ASSERT_TRUE(wait([this] { return child<Table>("stays", &console->window()) != nullptr; }));
    EXPECT_EQ(child<Table>("stays", &console->window())->model()->index(0, 0).data().toString(),
              QStringLiteral("notes.txt"));
    press("removeLab");
    EXPECT_TRUE(wait([this] { return console->openLabs().all().empty(); }));
    EXPECT_TRUE(saved().empty());
    EXPECT_EQ(QDir(place).entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
              QStringList{QStringLiteral("notes.txt")});
}

TEST_F(Labs, WhatAnotherProcessHasOpenIsOnlyLookedAt) {
    zk::ensemble::LabOptions with;
    with.name = "theirs";
    with.servers = 1;
    with.clientPort = 0;
    const zk::lab::SavedLabs labs(zk::net::portIsFree, home);
    ASSERT_TRUE(labs.create(with));
    with.directory = *labs.directoryOf("theirs");
    const auto theirs = zk::local::openLab(with); // through another door of this process
    ASSERT_TRUE(theirs);
    select("theirs");
    for (const char* name : {"cloneLab", "renameLab", "deleteLab"})
        EXPECT_FALSE(child<QPushButton>(name, &console->window())->isEnabled()) << name;
    press("openLab");
    ASSERT_TRUE(wait([this] { return console->ensemble() != nullptr; }));
    EXPECT_TRUE(console->ensemble()->attached());
}

TEST_F(Labs, OneInMemoryIsNoFileAndIsNotLostUnasked) {
    choose("New lab");
    ASSERT_TRUE(wait([this] { return child<QRadioButton>("memory", &console->window()) != nullptr; }));
    child<QRadioButton>("memory", &console->window())->click();
    child<QRadioButton>("freePorts", &console->window())->click();
    child<QSpinBox>("servers", &console->window())->setValue(1);
    EXPECT_FALSE(child<QLineEdit>("labName", &console->window())->isEnabled());
    press("makeLab");
    ASSERT_TRUE(wait([this] { return console->session() != nullptr && console->session()->connected(); }));
    EXPECT_TRUE(saved().empty());
    EXPECT_EQ(console->ensemble()->view().directory, "");
    console->labs().close();
    ASSERT_TRUE(wait([this] { return notice().contains(QStringLiteral("data will be lost")); }));
    EXPECT_NE(console->ensemble(), nullptr);
    pressNotice(QStringLiteral("Close the lab"));
    EXPECT_TRUE(wait([this] { return console->openLabs().all().empty(); }));
}

TEST_F(Labs, ServersAndObserversAreAtMostNine) {
    choose("New lab");
    ASSERT_TRUE(wait([this] { return child<QSpinBox>("observers", &console->window()) != nullptr; }));
    auto* servers = child<QSpinBox>("servers", &console->window());
    auto* observers = child<QSpinBox>("observers", &console->window());
    servers->setValue(99);
    EXPECT_EQ(servers->value(), 9);
    EXPECT_FALSE(observers->isEnabled());
    servers->setValue(4);
    observers->setValue(99);
    EXPECT_EQ(observers->value(), 5);
    servers->setValue(1);
    EXPECT_EQ(observers->value(), 0);
    console->window().findChild<LabDialog*>()->reject();
}

} // namespace
} // namespace viv::test
