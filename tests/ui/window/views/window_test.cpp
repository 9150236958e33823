// The window as a whole on fakes: labs, connections, panels, themes, keys and names: what a person does, and
// what they see.
#include "tests/ui/support/fake_window.h"

#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/classroom/views/classroom_page.h"
#include "ui/common/models/theme.h"
#include "ui/common/views/notice_bar.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/labs/views/server_card.h"
#include "ui/window/views/command_palette.h"
#include "ui/window/views/command_registry.h"
#include "ui/window/views/dock.h"
#include "ui/window/views/help_window.h"

#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QSettings>
#include <QStatusBar>
#include <QToolButton>
#include <QTreeView>
#include <algorithm>
#include <set>

namespace viv::test {
namespace {

using zk::ensemble::Verb;
using zk::trace::ServerState;

class Window : public FakeWindow {
  protected:
    Dock* panel(const char* name) { return child<Dock>(&console->window(), name); }
    // Null: none that says so is in sight.
    QPushButton* button(const char* text) {
        for (auto* each : console->window().findChildren<QPushButton*>())
            if (each->isVisible() && each->text().remove(QLatin1Char('&')) == QLatin1String(text))
                return each;
        return nullptr;
    }
};

TEST_F(Window, WelcomesWhereThereIsNothingYet) {
    EXPECT_EQ(console->ensemble(), nullptr);
    EXPECT_EQ(console->session(), nullptr);
    EXPECT_EQ(model().rowCount(), 0);
}

TEST_F(Window, EnterOnTheWelcomePageStartsALab) {
    auto* start = button("Start a lab");
    ASSERT_NE(start, nullptr);
    console->window().activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&console->window()));
    ASSERT_EQ(console->window().focusWidget(), start);
    QTest::keyClick(start, Qt::Key_Return);
    EXPECT_TRUE(connected()) << "the lab is open";
}

TEST_F(Window, TheWelcomePageHasItsAltShortcuts) {
    std::string keys;
    for (const auto* each : console->window().findChildren<QPushButton*>())
        if (each->isVisible()) keys += each->shortcut().toString().toStdString();
    EXPECT_EQ(keys, "Alt+LAlt+NAlt+SAlt+CAlt+DAlt+O");
    console->window().activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&console->window()));
    QTest::keyClick(&console->window(), Qt::Key_W, Qt::AltModifier);
    EXPECT_TRUE(console->window().classroom().isVisible());
}

TEST_F(Window, StartsWithoutTheZnodePageButFindsItsCommands) {
    ConsoleWindow& window = console->window();
    EXPECT_EQ(window.findChild<NodePage*>(), nullptr);

    window.showPalette();
    const QList<CommandAction*> all = window.registry().commands();
    for (const char* id : {"value.toFile", "znode.tab.next", "classroom.present"})
        EXPECT_EQ(std::ranges::count(all, QLatin1String(id), &CommandAction::id), 1) << id;
}

TEST_F(Window, LeadsToTheClassroomFromItsFirstPage) {
    auto* watch = button("Take a lesson");
    ASSERT_NE(watch, nullptr);
    watch->click();
    EXPECT_TRUE(console->window().classroom().isVisible());
}

TEST_F(Window, ALabThatCannotBeOpenedIsASentence) {
    stage.refuse = "Port 2182 is taken by another program. Stop it, or start the lab on 2281.";
    console->startLab();
    ASSERT_TRUE(
        wait([this] { return console->window().notices().sentence().contains(QStringLiteral("2281")); }));
}

TEST_F(Window, ALabShowsOneLeaderItsFollowersAndTheTree) {
    startLab();
    EXPECT_TRUE(
        wait([this] { return count(ServerState::Leading) == 1 && count(ServerState::Following) == 2; }));
    EXPECT_EQ(console->window().ensemblePanel().findChildren<ServerCard*>().size(), 3);
    EXPECT_EQ(model().index(0, 0, root()).data().toString(), QStringLiteral("zookeeper"));
}

TEST_F(Window, CrashingTheLeaderShowsItAndTheNextOne) {
    startLab();
    ASSERT_TRUE(wait([this] { return count(ServerState::Leading) == 1; }));
    const zk::Instant before = console->lab()->progress().lastChange();
    console->ensemble()->act(Verb::Crash, 3);
    EXPECT_TRUE(
        wait([this] { return count(ServerState::Crashed) == 1 && count(ServerState::Leading) == 1; }));
    EXPECT_TRUE(wait([&] { return console->lab()->progress().lastChange() > before; }));
    EXPECT_GT(console->lab()->log().rowCount(), 0);
}

TEST_F(Window, WhatCanBeDoneWithOneServerCanBeDoneWithAll) {
    startLab();
    ASSERT_TRUE(wait([this] { return count(ServerState::Leading) == 1; }));
    const auto choose = [this](const QString& text) {
        for (QAction* action : console->window().ensemblePanel().findChildren<QAction*>())
            if (action->text() == text && action->isVisible() && action->isEnabled())
                return action->trigger();
        ADD_FAILURE() << text.toStdString() << " is not offered";
    };
    choose(QStringLiteral("Pause all"));
    EXPECT_TRUE(wait([this] { return count(ServerState::Paused) == 3; }));
    choose(QStringLiteral("Resume all"));
    EXPECT_TRUE(wait([this] { return count(ServerState::Paused) == 0; }));
    choose(QStringLiteral("Crash all (like kill -9)"));
    EXPECT_TRUE(wait([this] { return count(ServerState::Crashed) == 3; }));
    choose(QStringLiteral("Start all"));
    EXPECT_TRUE(wait([this] { return count(ServerState::Leading) == 1; }));
    ASSERT_TRUE(wait([this] { return count(ServerState::Following) == 2; }));
    std::set<zk::Sid> restarted;
    const QObject receiver;
    QObject::connect(console->ensemble(), &LiveEnsemble::told, &receiver,
                     [&](const std::vector<zk::trace::Event>& events) {
                         for (const zk::trace::Event& event : events) {
                             const auto* change = event.as<zk::trace::StateChanged>();
                             if (change != nullptr && change->state == ServerState::Looking)
                                 restarted.insert(event.server);
                         }
                     });
    choose(QStringLiteral("Restart all"));
    EXPECT_TRUE(wait([&] { return restarted.size() == 3; })) << "each server starts an election";
    EXPECT_TRUE(
        wait([this] { return count(ServerState::Leading) == 1 && count(ServerState::Following) == 2; }));
    choose(QStringLiteral("Stop all"));
    EXPECT_TRUE(wait([this] { return count(ServerState::Stopped) == 3; }));
}

TEST_F(Window, SeveralConnectionsStandSideBySide) {
    make("/app", "x");
    startLab();
    Session* lab = console->session();
    ASSERT_TRUE(go("/app"));
    auto options = zk::client::Options();
    options.readOnly = true;
    options.connect.servers = {{"10.0.0.1", 2181}};
    console->connectTo(options, production());
    Session* production = console->session();
    ASSERT_NE(production, lab);
    ASSERT_TRUE(wait([&] { return lab->connected() && production->connected(); }));
    EXPECT_NE(tree().currentPath(), "/app");
    ASSERT_TRUE(go("/zookeeper"));
    EXPECT_TRUE(console->session()->readOnly());

    auto* address = child<QLineEdit>(&console->window(), "address");
    QTest::keyClick(&console->window(), Qt::Key_Tab, Qt::ControlModifier); // as it was left
    EXPECT_EQ(console->session(), lab);
    EXPECT_EQ(tree().currentPath(), "/app");
    EXPECT_EQ(address->text(), QStringLiteral("/app"));
    console->openLabs().browse(*console->lab()); // there already
    EXPECT_EQ(console->window().connections().count(), 2);
    QTest::keyClick(&console->window(), Qt::Key_Tab, Qt::ControlModifier);
    EXPECT_EQ(console->session(), production);
    EXPECT_EQ(address->text(), QStringLiteral("/zookeeper"));

    QTest::keyClick(&console->window(), Qt::Key_W, Qt::ControlModifier);
    EXPECT_EQ(console->session(), lab);
    EXPECT_EQ(console->window().connections().count(), 1);
    EXPECT_TRUE(lab->connected());
}

TEST_F(Window, TheNextConnectionIsSeenFromTheClassroom) {
    startLab();
    console->connectTo(console->session()->options(), production());
    ASSERT_TRUE(connected());
    ConsoleWindow& window = console->window();
    window.showWorkspace(&window.classroom());
    ASSERT_NE(window.workspace(), nullptr);
    QTest::keyClick(&window, Qt::Key_Tab, Qt::ControlModifier);
    EXPECT_EQ(window.workspace(), nullptr);
}

TEST_F(Window, AConnectionIsSavedAndOpenedAgain) {
    console->window().askToConnect();
    auto* dialog = console->window().findChild<ConnectDialog*>();
    ASSERT_NE(dialog, nullptr);
    dialog->setConnection(production());
    EXPECT_FALSE(dialog->connection().readOnly);
    dialog->accept();
    ASSERT_TRUE(wait([this] { return console->session() != nullptr && console->session()->connected(); }));
    ASSERT_EQ(console->saved().rowCount(), 1);
    EXPECT_EQ(console->saved().at(0), production());
    console->closeSession(console->session());

    auto* list = child<QListView>(&console->window(), "savedConnections");
    Q_EMIT list->activated(list->model()->index(0, 0));
    ASSERT_TRUE(wait([this] { return console->session() != nullptr && console->session()->connected(); }));
    auto* band = child<QLabel>(&console->window().connections().current(), "production");
    EXPECT_TRUE(band->isVisible());
    EXPECT_EQ(band->text(), QStringLiteral("PRODUCTION \u00b7 payments"));

    list->setCurrentIndex(list->model()->index(0, 0));
    console->window().activateWindow(); // the dialog was in front
    list->setFocus();
    ASSERT_TRUE(wait([&] { return QApplication::focusWidget() == list; }));
    QTest::keyClick(list, Qt::Key_Delete);
    EXPECT_EQ(console->saved().rowCount(), 0);
    EXPECT_TRUE(console->window().notices().sentence().contains(QStringLiteral("“payments” was removed")));
}

TEST_F(Window, ProductionIsReadOnlyUnlessTheUserSaysOtherwise) {
    ConnectDialog dialog({});
    auto* kind = child<QComboBox>(&dialog, "kind");
    auto* lock = child<QCheckBox>(&dialog, "readOnly");
    const int productionAt = kind->findData(int(Connection::Kind::Production));
    kind->setCurrentIndex(productionAt);
    EXPECT_TRUE(dialog.options().readOnly);
    kind->setCurrentIndex(0);
    EXPECT_FALSE(dialog.options().readOnly);
    lock->click();
    kind->setCurrentIndex(1);
    EXPECT_TRUE(dialog.options().readOnly); // the user has decided
    lock->click();
    kind->setCurrentIndex(productionAt);
    EXPECT_TRUE(dialog.options().readOnly);
    lock->click();
    child<QLineEdit>(&dialog, "saveAs")->setText(QStringLiteral("payments"));
    EXPECT_FALSE(dialog.options().readOnly);
}

TEST_F(Window, ThePaletteFindsActionsAndZnodes) {
    make("/app");
    startLab();
    const auto palette = [this] {
        console->window().activateWindow();
        EXPECT_TRUE(wait([this] { return QApplication::activeWindow() == &console->window(); }));
        QTest::keyClick(&page().editor().edit(), Qt::Key_K, Qt::ControlModifier);
        return console->window().findChild<CommandPalette*>();
    };
    ASSERT_TRUE(wait([this] { return model().indexOf("/app").isValid(); }));
    QPointer<CommandPalette> first = palette();
    ASSERT_FALSE(first.isNull());
    QTest::keyClicks(&first->line(), QStringLiteral("/app"));
    EXPECT_FALSE(first->list().currentIndex().isValid()) << "The address bar finds znodes.";
    QTest::keyClick(&first->line(), Qt::Key_Return);
    EXPECT_TRUE(wait([this] { return tree().currentPath() == "/app"; }));
    ASSERT_TRUE(wait([&] { return first.isNull(); }));

    QPointer<CommandPalette> second = palette();
    ASSERT_FALSE(second.isNull());
    QTest::keyClicks(&second->line(), QStringLiteral("keyboard"));
    QTest::keyClick(&second->line(), Qt::Key_Return);
    auto* help = child<HelpWindow>(&console->window(), "help");
    ASSERT_NE(help, nullptr);
    EXPECT_EQ(help->view().page()->title, QStringLiteral("Keyboard shortcuts"));
    EXPECT_TRUE(help->view().toPlainText().contains(QStringLiteral("Ctrl+Shift+L")));
    help->close();
    ASSERT_TRUE(wait([&] { return second.isNull(); }));

    QPointer<CommandPalette> third = palette();
    ASSERT_FALSE(third.isNull());
    QTest::keyClicks(&third->line(), QStringLiteral("/nowhere/at/all")); // not loaded: asked for
    QTest::keyClick(&third->line(), Qt::Key_Return);
    EXPECT_TRUE(
        wait([this] { return console->window().notices().sentence().contains(QStringLiteral("/nowhere")); }));
}

TEST_F(Window, AConnectionWithUnsavedTextIsClosedOnlyWhenThatIsSaid) {
    make("/app", "x");
    startLab();
    ASSERT_TRUE(go("/app"));
    ASSERT_TRUE(wait([this] { return page().editor().text() == QStringLiteral("x"); }));
    page().editor().edit().setPlainText(QStringLiteral("y"));
    QTest::keyClick(&console->window(), Qt::Key_W, Qt::ControlModifier);
    ASSERT_NE(console->session(), nullptr);
    const auto buttons = console->window().notices().findChildren<QPushButton*>();
    const auto close = std::find_if(buttons.begin(), buttons.end(), [](const QPushButton* each) {
        return each->text() == QStringLiteral("Close without saving");
    });
    ASSERT_NE(close, buttons.end());
    (*close)->click();
    EXPECT_EQ(console->session(), nullptr);
    EXPECT_EQ(bytesOf("/app"), "x");
}

TEST_F(Window, AnExpiredSessionIsOpenedAnewAndTheTreeStays) {
    startLab();
    make("/app", "x");
    ASSERT_TRUE(wait([this] { return model().indexOf("/app").isValid(); }));
    const auto before = console->session()->status().session;
    dialer.expireAll();
    ASSERT_TRUE(wait(
        [&] { return console->session()->connected() && console->session()->status().session != before; }));
    make("/later");
    EXPECT_TRUE(wait([this] { return model().indexOf("/later").isValid(); })) << "watches are set again";
}

TEST_F(Window, AThemeIsPutOnAtOnceAndRemembered) {
    const auto ground = [] { return QApplication::palette().color(QPalette::Base); };
    for (const Theme* theme : {&contrastTheme(), &darkTheme(), &lightTheme()}) {
        QAction* chosen = nullptr;
        for (QAction* action : console->window().actions())
            if (action->objectName() == QStringLiteral("theme.") + theme->name) chosen = action;
        ASSERT_NE(chosen, nullptr) << theme->name.toStdString();
        chosen->trigger();
        EXPECT_EQ(ground(), theme->ground);
        EXPECT_TRUE(chosen->isChecked());
        EXPECT_EQ(QSettings(folder.filePath(QStringLiteral("vivarium.ini")), QSettings::IniFormat)
                      .value(QStringLiteral("choices/theme"))
                      .toString(),
                  theme->name);
    }
    for (QAction* action : console->window().actions())
        if (action->shortcut() == QKeySequence(QStringLiteral("Ctrl+Shift+D"))) action->trigger();
    EXPECT_EQ(ground(), darkTheme().ground);
}

TEST_F(Window, PanelsDetachAndAreFoundAsTheyWereLeft) {
    startLab();
    ASSERT_TRUE(wait([&] { return !panel("zxids")->visibleRegion().isEmpty(); }));
    EXPECT_TRUE(panel("changes")->visibleRegion().isEmpty()); // behind its tab
    child<QToolButton>(panel("log"), "detach")->click();
    EXPECT_TRUE(panel("log")->isFloating());
    panel("changes")->close();
    EXPECT_FALSE(panel("changes")->isVisible());
    reopen();
    startLab();
    EXPECT_TRUE(wait([&] { return panel("log")->isVisible() && panel("log")->isFloating(); }));
    EXPECT_TRUE(panel("changes")->isHidden());
    // The menu brings a panel back, and all of them to their places.
    panel("changes")->toggleViewAction()->trigger();
    EXPECT_TRUE(panel("changes")->isVisible());
    for (QAction* action : console->window().actions())
        if (action->objectName() == QStringLiteral("panels.reset")) action->trigger();
    EXPECT_FALSE(panel("log")->isFloating());
}

TEST_F(Window, ResettingThePanelsBringsTheFirstOneToTheFrontEveryTime) {
    startLab();
    for (const char* const used : {"zxids", "log", "changes"}) {
        panel(used)->raise();
        for (QAction* action : console->window().actions())
            if (action->objectName() == QStringLiteral("panels.reset")) action->trigger();
        ASSERT_TRUE(wait([&] { return !panel("zxids")->visibleRegion().isEmpty(); })) << used;
    }
}

TEST_F(Window, ADetachedPanelIsSeenToBeOneAndStaysWhereItIsPut) {
    startLab();
    Dock* const zxids = panel("zxids");
    ASSERT_TRUE(wait([&] { return !zxids->visibleRegion().isEmpty(); }));
    const QPoint before = zxids->mapToGlobal(QPoint());
    child<QToolButton>(zxids, "detach")->click();
    EXPECT_NE(zxids->pos(), before);
    EXPECT_EQ(zxids->grab().toImage().pixelColor(0, 0), lightTheme().line) << "it has a frame";
    const QRect place(100, 150, 560, 300);
    zxids->setGeometry(place);
    reopen();
    startLab();
    ASSERT_TRUE(wait([&] { return panel("zxids")->isVisible() && panel("zxids")->isFloating(); }));
    EXPECT_TRUE(wait([&] { return !panel("zxids")->windowFlags().testFlag(Qt::FramelessWindowHint); }));
    EXPECT_EQ(panel("zxids")->geometry(), place);
    EXPECT_TRUE(panel("zxids")->updatesEnabled() && panel("zxids")->panel()->updatesEnabled())
        << "it is painted";
}

TEST_F(Window, FitsASmallScreenWithAllThatItShows) {
    stage.servers = 5;
    startLab();
    ConsoleWindow& window = console->window();
    window.fitInto({1024, 700});
    EXPECT_LE(window.width(), 1024);
    EXPECT_LT(window.height(), 700) << "above it stands its title";
    EXPECT_TRUE(window.rect().contains(window.statusBar()->geometry()));
}

TEST_F(Window, ALogWithoutAMatchSaysSoAndShowsAllAgain) {
    startLab();
    EXPECT_EQ(console->window().windowTitle(), QStringLiteral("lab \u2013 Vivarium"));
    QWidget* const log = panel("log");
    auto* words = child<QLineEdit>(log, "logWords");
    words->setText(QStringLiteral("no line has this"));
    auto* empty = child<QLabel>(log, "logEmpty");
    ASSERT_TRUE(wait([&] { return empty->text().contains(QStringLiteral("filter")); }))
        << empty->text().toStdString();
    child<QPushButton>(log, "clearLogFilter")->click();
    EXPECT_EQ(words->text(), QString());
}

TEST_F(Window, ALabThatKeepsItsNumberOfServersSaysSo) {
    Console::Choices choices;
    choices.lab.servers = 5;
    stage.servers = 3;
    choices.shaped = choices.startLab = true;
    reopen(choices);
    EXPECT_TRUE(wait([this] {
        return console->window().notices().sentence().contains(QStringLiteral(", not 5"));
    })) << console->window().notices().sentence().toStdString();
}

TEST_F(Window, WhoPutsAPanelAwayIsInTheTree) {
    startLab();
    panel("shell")->raise();
    panel("shell")->findChild<QLineEdit*>()->setFocus();
    panel("shell")->close();
    EXPECT_EQ(console->window().focusWidget(), static_cast<QWidget*>(&tree().view()));
}

TEST_F(Window, TheFirstPanelIsInFrontThoughTheStartBeforeShowedNone) {
    reopen();
    startLab();
    const auto seen = [this](const char* name) {
        return !child<Dock>(&console->window(), name)->visibleRegion().isEmpty();
    };
    EXPECT_TRUE(wait([&] { return seen("zxids"); }));
    EXPECT_FALSE(seen("shell"));
}

TEST_F(Window, ALabOpensWithATallChart) {
    console->window().resize(1280, 720);
    startLab();
    ASSERT_TRUE(wait([&] { return !panel("zxids")->visibleRegion().isEmpty(); }));
    EXPECT_GE(panel("zxids")->panel()->height(), 230);
    const int before = panel("zxids")->height();
    console->window().resize(console->window().size() + QSize(0, 400));
    EXPECT_TRUE(wait([&] { return panel("zxids")->height() >= before + 180; })) << "it grows with the window";
}

// A letter that slips, or was meant for a text, takes nothing away.
TEST_F(Window, NoBareLetterDoesAnything) {
    startLab();
    make("/app");
    ASSERT_TRUE(wait([this] { return model().indexOf("/app").isValid(); }));
    ASSERT_TRUE(go("/app"));
    for (const QAction* action : console->window().findChildren<QAction*>())
        for (const QKeySequence& keys : action->shortcuts()) {
            if (!action->isEnabled()) continue;
            const bool prints = keys[0].key() > Qt::Key_Space && keys[0].key() < Qt::Key_Escape;
            EXPECT_FALSE(prints && !(keys[0].keyboardModifiers() & ~Qt::ShiftModifier))
                << keys.toString().toStdString() << ": " << action->text().toStdString();
        }
    // Nor do the widgets have keys of their own that are no action's.
    QList<QPointer<QWidget>> widgets;
    for (QWidget* widget : console->window().findChildren<QWidget*>())
        if (widget->focusPolicy() != Qt::NoFocus && widget->isVisible()) widgets += widget;
    for (const auto& widget : widgets)
        for (char letter = '!'; letter <= '~' && widget; ++letter)
            QTest::keyClick(widget, letter);
    EXPECT_EQ(console->window().findChild<QDialog*>(), nullptr);
    EXPECT_TRUE(exists("/app"));
    EXPECT_EQ(count(ServerState::Leading) + count(ServerState::Following), 3);
    EXPECT_EQ(console->window().connections().count(), 1);
}

TEST_F(Window, EveryControlHasAName) {
    startLab();
    const QWidget& window = console->window();
    for (const QWidget* widget : window.findChildren<QWidget*>()) {
        const QWidget* within = widget->parentWidget();
        // Parts of Qt's own compound widgets are named by what they stand in.
        const bool part = widget->objectName().startsWith(QStringLiteral("qt_")) ||
                          within->inherits("QAbstractScrollArea") || within->inherits("QComboBox") ||
                          within->inherits("QComboBoxPrivateContainer");
        if (widget->focusPolicy() == Qt::NoFocus || part || !widget->isVisibleTo(&window)) continue;
        const auto* button = qobject_cast<const QAbstractButton*>(widget);
        const auto* label = qobject_cast<const QLabel*>(widget);
        const bool named = !widget->accessibleName().isEmpty() ||
                           (button != nullptr && !button->text().isEmpty()) ||
                           (label != nullptr && !label->text().isEmpty());
        EXPECT_TRUE(named) << widget->metaObject()->className() << " " << widget->objectName().toStdString()
                           << " in " << within->metaObject()->className();
    }
}

TEST_F(Window, ClosingStopsTheLabAndWaitsForNobody) {
    startLab();
    console->close();
    EXPECT_TRUE(wait([this] { return stage.last.expired(); }));
    EXPECT_TRUE(wait([this] { return !console->window().isVisible(); }));
}

} // namespace
} // namespace viv::test
