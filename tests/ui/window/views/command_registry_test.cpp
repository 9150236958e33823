// Tests the command registry in the whole window, with a running lab.
#include "tests/ui/support/lab_window.h"

#include "ui/classroom/views/classroom_page.h"
#include "ui/classroom/views/exercise_bar.h"
#include "ui/lessons/views/lesson_bar.h"
#include "ui/lessons/views/lesson_menu.h"
#include "ui/operate/views/logs_page.h"
#include "ui/tree/views/address_bar.h"
#include "ui/window/views/command_palette.h"
#include "ui/window/views/help_window.h"
#include "ui/window/views/settings_dialog.h"
#include "ui/window/views/shortcuts_dialog.h"

#include <QClipboard>
#include <QFile>
#include <QFileDialog>
#include <QHelpEvent>
#include <QKeySequenceEdit>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QMenuBar>
#include <QMessageBox>
#include <QPushButton>
#include <QRegularExpression>
#include <QShortcut>
#include <QSignalSpy>
#include <QTabBar>
#include <QTabWidget>
#include <QTimer>
#include <QToolButton>
#include <QToolTip>
#include <QTreeView>

#include <map>

namespace viv::test {
namespace {

class Registry : public OwnLabWindow {
  protected:
    void SetUp() override {
        LabWindow::SetUp();
        make("/app", "value");
        ASSERT_TRUE(go("/app"));
    }
    ConsoleWindow& window() { return console->window(); }
    CommandAction& command(const char* id) {
        for (CommandAction* each : window().registry().commands())
            if (each->id == QLatin1String(id)) return *each;
        throw std::out_of_range(id);
    }
    void type(const char* keys) {
        window().activateWindow();
        ASSERT_TRUE(wait([this] { return QApplication::activeWindow() == &window(); }));
        QTest::keySequence(&window(), QKeySequence(QLatin1String(keys)));
    }
    // Runs the search's best match, and returns its text.
    std::string search(const char* words) {
        window().showPalette();
        const std::unique_ptr<CommandPalette> palette(window().findChild<CommandPalette*>());
        palette->line().setText(QLatin1String(words));
        const QString best = palette->list().currentIndex().data().toString();
        QTest::keyClick(&palette->line(), Qt::Key_Return);
        return best.toStdString();
    }
    // Returns the texts of the search's matches, best first.
    QStringList matches(const char* words) {
        window().showPalette();
        const std::unique_ptr<CommandPalette> palette(window().findChild<CommandPalette*>());
        palette->line().setText(QString::fromUtf8(words));
        QStringList texts;
        for (int row = 0; row < palette->list().model()->rowCount(); ++row)
            texts += palette->list().model()->index(row, 0).data().toString();
        return texts;
    }
    // Returns the entry of the menu bar that starts with this text, or null.
    QAction* menuEntry(const char* text) {
        for (const QAction* title : window().menuBar()->actions()) {
            Q_EMIT title->menu()->aboutToShow();
            for (QAction* entry : title->menu()->actions())
                if (entry->text().startsWith(QString::fromUtf8(text))) return entry;
        }
        return nullptr;
    }
    // Returns the texts of a menu's visible entries, without their shortcuts.
    static QStringList entriesOf(const QMenu& menu) {
        QStringList texts;
        for (const QAction* entry : menu.actions())
            if (entry->isVisible() && !entry->isSeparator()) texts += entry->text().section(u'\t', 0, 0);
        return texts;
    }
    // Returns the menus of the window, except the lists of choices, such as encodings and metrics.
    QList<QPointer<QMenu>> allMenus() {
        QList<QPointer<QMenu>> menus;
        for (QMenu* menu : window().findChildren<QMenu*>())
            if (menu->isEmpty() || !std::ranges::all_of(menu->actions(), &QAction::isCheckable))
                menus += menu;
        return menus;
    }
    // Some pages exist only after their first use.
    void createAllPages() {
        for (int index = 0; index < kOperatePages; ++index)
            window().showOperate(OperatePage(index));
        command("lab.history").trigger();
        command("workspace.classroom").trigger();
        window().showSearch();
        window().registry().commands();
    }
};

TEST_F(Registry, HasEveryActionAndShortcutOfTheWindow) {
    createAllPages();
    EXPECT_TRUE(window().findChildren<QShortcut*>().isEmpty());
    for (const QAbstractButton* button : window().findChildren<QAbstractButton*>())
        EXPECT_EQ(button->shortcut(), QKeySequence::mnemonic(button->text())) << qPrintable(button->text());
    for (const QAction* action : window().findChildren<QAction*>()) {
        if (action->inherits("viv::CommandAction") || action->menu() != nullptr) continue;
        const QObject* parent = action->parent();
        if (qobject_cast<LessonBar*>(parent->parent()) != nullptr) continue;   // The answers to a question.
        if (qobject_cast<ExerciseBar*>(parent->parent()) != nullptr) continue; // The servers of an exercise.
        // What remains are choices in pop-up menus, such as ACL presets, and Qt's own actions.
        EXPECT_TRUE(action->shortcut().isEmpty()) << qPrintable(action->text());
        EXPECT_TRUE(action->text().isEmpty() || parent->inherits("QMenu") || parent->inherits("QDockWidget"))
            << qPrintable(action->text());
    }
}

TEST_F(Registry, TheSearchAndTheMenuBarListEveryCommand) {
    createAllPages();
    QStringList entries;
    for (const QAction* title : window().menuBar()->actions())
        Q_EMIT title->menu()->aboutToShow();
    for (const QMenu* menu : window().menuBar()->findChildren<QMenu*>())
        for (const QAction* entry : menu->actions())
            entries += entry->text().section(u'\t', 0, 0);

    window().showPalette();
    const std::unique_ptr<CommandPalette> palette(window().findChild<CommandPalette*>());
    const QList<CommandAction*> all = window().registry().commands();
    EXPECT_GT(all.size(), 120);

    for (const CommandAction* each : all) {
        SCOPED_TRACE(qPrintable(each->id));
        palette->line().setText(each->title());
        const QAbstractItemModel& found = *palette->list().model();
        EXPECT_EQ(found.match(found.index(0, 0), Qt::DisplayRole, each->title(), -1, Qt::MatchExactly).size(),
                  1);
        EXPECT_TRUE(entries.contains(each->text()) || each->section == MenuSection::None ||
                    each->section == MenuSection::ZnodeDelete || !each->isInContext() || !each->isOnScreen());
    }
}

TEST_F(Registry, ReleasedCommandsKeepTheirIdentifiersShortcutsAndNames) {
    createAllPages();
    command("operate.health").trigger();
    command("workspace.classroom").trigger(); // Some of its commands exist only while it shows a lab.
    QFile released(QStringLiteral(VIV_TESTS_DIR "/ui/window/views/released_commands.tsv"));
    ASSERT_TRUE(released.open(QIODevice::ReadOnly | QIODevice::Text));
    released.readLine(); // The first line is a comment.

    window().showPalette();
    const std::unique_ptr<CommandPalette> palette(window().findChild<CommandPalette*>());
    const QList<CommandAction*> all = window().registry().commands();
    while (!released.atEnd()) {
        const QStringList fields = QString::fromUtf8(released.readLine()).trimmed().split(u'\t');
        SCOPED_TRACE(qPrintable(fields.at(0)));
        const auto found = std::ranges::find(all, fields.at(0), &CommandAction::id);
        if (found == all.end()) {
            ADD_FAILURE() << "the command no longer exists";
            continue;
        }
#ifdef Q_OS_LINUX
        EXPECT_EQ(QKeySequence::listToString((*found)->defaultKeys).toStdString(),
                  fields.at(1).toStdString());
#endif

        palette->line().setText(fields.at(2));
        const QAbstractItemModel& list = *palette->list().model();
        EXPECT_FALSE(
            list.match(list.index(0, 0), Qt::DisplayRole, (*found)->title(), 1, Qt::MatchExactly).isEmpty());
    }
}

TEST_F(Registry, TheClassroomAndTheLogsAreCreatedWhenTheyAreFirstShown) {
    EXPECT_EQ(window().findChild<ClassroomPage*>(), nullptr);
    EXPECT_FALSE(window().operate()->hasLogs());

    type("Ctrl+2");
    ASSERT_NE(window().findChild<ClassroomPage*>(), nullptr);
    EXPECT_TRUE(window().classroom().isVisible());
    command("logs.explain").trigger();
    EXPECT_TRUE(window().operate()->logs().isVisible());
}

TEST_F(Registry, NoCommandNeedsItsWorkspaceToHaveBeenShown) {
    const auto availableCommands = [this] {
        QStringList ids;
        for (const CommandAction* each : window().registry().commands())
            if (each->isAvailable()) ids += each->id;
        return ids;
    };
    const QStringList before = availableCommands();
    EXPECT_TRUE(matches("present").contains(u"Classroom: Start presentation mode"));
    EXPECT_EQ(availableCommands(), before);
}

TEST_F(Registry, ACustomShortcutOpensARecordingBeforeAndAfterTheClassroomExists) {
    ASSERT_TRUE(window().registry().setShortcuts(command("recording.open"),
                                                 {QKeySequence(QStringLiteral("Ctrl+Alt+R"))}));
    for (int attempt = 0; attempt < 2; ++attempt) {
        type("Ctrl+Alt+R");
        auto* const dialog = shown<QFileDialog>();
        ASSERT_NE(dialog, nullptr);
        dialog->reject();
    }
}

TEST_F(Registry, MenusAreShortAndOmitTheCommandsOfOtherViews) {
    createAllPages();
    for (const std::string_view workspace : {"workspace.browse", "operate.health", "workspace.classroom"}) {
        SCOPED_TRACE(workspace);
        command(workspace.data()).trigger();
        for (const QPointer<QMenu>& menu : allMenus())
            if (menu) Q_EMIT menu->aboutToShow();
        for (const QMenu* menu : allMenus())
            EXPECT_LE(entriesOf(*menu).size(), 14) << qPrintable(entriesOf(*menu).join(u'|'));

        for (const char* ofBrowse : {"Create…", "Save the value", "Sort", "Panels"})
            EXPECT_EQ(menuEntry(ofBrowse) != nullptr, workspace == "workspace.browse") << ofBrowse;
        const QStringList view = entriesOf(*window().menuBar()->actions().at(2)->menu());
        EXPECT_EQ(view.count(u"Operate"), workspace == "operate.health" ? 2 : 1) << "it is also a submenu";
    }
}

TEST_F(Registry, TheTreeHasAShortContextMenu) {
    QContextMenuEvent event(QContextMenuEvent::Keyboard, {}, {});
    QApplication::sendEvent(&tree(), &event);
    auto* const menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    const QStringList entries = entriesOf(*menu);
    menu->close();

    EXPECT_EQ(entries.join(u'|').toStdString(),
              "Create…|Rename or move…|Duplicate…|Delete…|Cut|Copy|Paste|Copy path|"
              "Search…|Replace…|Compare…|Track changes…|Import|Export|More");
    EXPECT_TRUE(matches("Compare…").contains(command("znode.compare").title()));
}

TEST_F(Registry, TheOnlyDeleteActsOnTheSelectionThatHasTheFocus) {
    const auto deletions = [this] {
        QMenu& menu = *window().menuBar()->actions().at(3)->menu();
        Q_EMIT menu.aboutToShow();
        return entriesOf(menu).filter(QStringLiteral("Delete")).join(u'|').toStdString();
    };
    window().showSearch();
    type("Alt+5");
    EXPECT_EQ(deletions(), "Delete…");

    command("children.delete").owner().setFocus();
    EXPECT_EQ(deletions(), "Delete the selected children…");
    window().menuBar()->setFocus();
    EXPECT_EQ(deletions(), "Delete the selected children…");

    command("search.delete").owner().setFocus();
    EXPECT_EQ(deletions(), "Delete the selected results…");
    tree().view().setFocus();
    EXPECT_EQ(deletions(), "Delete…");
}

TEST_F(Registry, NoShortcutsConflict) {
    createAllPages();
    const CommandRegistry& registry = window().registry();
    QSet<QString> global;
    for (const CommandAction* each : window().findChildren<CommandAction*>())
        for (const QKeySequence& keys : each->shortcuts()) {
            EXPECT_EQ(registry.conflict(*each, keys).toStdString(), "") << qPrintable(each->id);
            if (each->context != CommandContext::Window) continue;
            EXPECT_FALSE(global.contains(keys.toString())) << qPrintable(each->id);
            global += keys.toString();
        }
    EXPECT_EQ(registry.conflict(command("value.view1"), Qt::Key_F2), command("znode.rename").title());
}

TEST_F(Registry, TheSearchWorksInOperate) {
    window().showOperate(OperatePage::Health);
    EXPECT_EQ(search("commit pending"), "Commit the pending changes") << "it is listed although unavailable";
    console->session()->setReadOnly(true);
    EXPECT_EQ(search("unlock"), "Unlock for 5 minutes");
    EXPECT_FALSE(console->session()->readOnly());
    search("all crash");
    EXPECT_TRUE(wait(
        [this] { return console->servers().servers().front().state == zk::trace::ServerState::Crashed; }));
    EXPECT_TRUE(window().isInOperate());
    search("add a server");
    EXPECT_FALSE(window().isInOperate()) << "the sidebar asks for confirmation";
    EXPECT_EQ(search("edit connection"), "Edit connection…");
    shown<QDialog>()->close();
}

TEST_F(Registry, AChangedShortcutIsCheckedAppliedAndStored) {
    window().showSettings();
    child<QPushButton>("editShortcuts")->click();
    auto* dialog = shown<ShortcutsDialog>();
    dialog->findChild<QLineEdit*>()->setText(QStringLiteral("copy path"));
    auto* field = dialog->findChild<QKeySequenceEdit*>();
    const auto* problem = dialog->findChild<QLabel*>();
    QTest::keyClick(field, Qt::Key_O, Qt::ControlModifier);
    EXPECT_TRUE(problem->isVisible() && problem->text().contains(u"Connect"));
    QTest::keyClick(field, Qt::Key_O);
    EXPECT_TRUE(problem->text().contains(u"typing"));
    QTest::keyClick(field, Qt::Key_Comma, Qt::AltModifier);
    QTest::keyClick(field, Qt::Key_Escape);
    EXPECT_FALSE(dialog->isVisible());
    shown<SettingsDialog>()->close();

    QApplication::clipboard()->clear();
    type("Ctrl+Shift+C");
    EXPECT_TRUE(QApplication::clipboard()->text().isEmpty());
    type("Alt+,");
    EXPECT_EQ(QApplication::clipboard()->text().toStdString(), "/app");
    window().showShortcuts();
    EXPECT_TRUE(shown<HelpWindow>()->view().toPlainText().contains(
        command("znode.copyPath").shortcut().toString(QKeySequence::NativeText)));

    const QString copy = folder.filePath(QStringLiteral("copy.ini"));
    ASSERT_TRUE(QFile::copy(console->settings().path(), copy));
    Settings stored(copy);
    QWidget next;
    CommandRegistry registry(next, stored);
    addCommand(next, {.id = "znode.copyPath", .keys = "F7"});
    const auto keys = [&] { return registry.commands().front()->shortcut().toString().toStdString(); };
    EXPECT_EQ(keys(), "Alt+,");
    (void)registry.setShortcuts(*registry.commands().front(), {});
    EXPECT_EQ(keys(), "");
    registry.resetShortcuts();
    EXPECT_EQ(keys(), "F7");
    stored.file().setValue(QStringLiteral("shortcuts/znode.copyPath"), QStringLiteral("Ctrl+Nonsense"));
    EXPECT_EQ(keys(), "F7");
}

TEST_F(Registry, TooltipsNameTheChangedShortcut) {
    (void)window().registry().setShortcuts(command("tree.back"), {Qt::Key_F7});
    QHelpEvent event(QEvent::ToolTip, {}, {});
    QApplication::sendEvent(window().findChild<AddressBar*>()->findChild<QToolButton*>(), &event);
    EXPECT_EQ(QToolTip::text().toStdString(), "Back (F7)");
    QToolTip::hideText();
}

TEST_F(Registry, NoHintNamesARemovedShortcut) {
    createAllPages();
    for (const CommandAction* each : window().registry().commands())
        console->settings().file().setValue(QStringLiteral("shortcuts/") + each->id, QStringLiteral(""));

    const QRegularExpression keys(QStringLiteral(R"(Ctrl\+|Alt\+|\(F\d)"));
    for (const char* workspace : {"workspace.browse", "operate.health", "workspace.classroom"}) {
        command(workspace).trigger();
        const auto all = window().findChildren<QWidget*>(); // A tooltip among them may be deleted.
        for (QWidget* each : std::vector<QPointer<QWidget>>(all.begin(), all.end())) {
            if (each == nullptr || !each->isVisible()) continue;
            QString hints = each->property("placeholderText").toString() + each->property("text").toString() +
                            each->accessibleName();
            const auto* tabs = qobject_cast<QTabBar*>(each);
            if ((tabs != nullptr ? tabs->tabToolTip(0) : each->toolTip()).contains(keys)) {
                QHelpEvent event(QEvent::ToolTip, {5, 5}, {});
                QApplication::sendEvent(each, &event);
                hints += QToolTip::text();
            }
            EXPECT_FALSE(hints.contains(keys)) << qPrintable(hints);
        }
    }
    QToolTip::hideText();
}

TEST_F(Registry, TheSearchFindsTheCommandsOfContextMenus) {
    createAllPages();
    EXPECT_EQ(search("restore this subtree"), "Data directory: Restore this subtree…");
    EXPECT_EQ(search("connection duplicate"), "Saved connection: Duplicate…");
    window().showOperate(OperatePage::Health);
    EXPECT_EQ(search("add member"), "Operate: Add member…");
    EXPECT_TRUE(shown<QDialog>()->inherits("viv::MemberDialog"));
}

TEST_F(Registry, TheSearchKnowsSynonyms) {
    for (const auto& [words, id] : {std::pair("kill leader", "lab.crashLeader"),
                                    {"stop lab", "lab.close"},
                                    {"new conn", "connection.open"},
                                    {"delete lab", "lab.saved"},
                                    {"chinese", "window.settings"},
                                    {"中文", "window.settings"},
                                    {"election", "lab.replayElection"},
                                    {"simulation", "workspace.classroom"},
                                    {"stop the load", "lab.generateLoad"}})
        EXPECT_EQ(matches(words).value(0).toStdString(), command(id).title().toStdString()) << words;
    for (const char* word : {"diff", "promote", "sync"})
        EXPECT_TRUE(matches(word).contains(command("znode.compare").title())) << word;
    EXPECT_TRUE(matches("stale").contains(command("znode.search").title()));
    command("lab.generateLoad").trigger();
    EXPECT_TRUE(wait([this] { return matches("stop the load").value(0) == u"Stop the load"; }));
}

TEST_F(Registry, TheSearchFindsWriteAtInTheClassroom) {
    command("workspace.classroom").trigger();
    ASSERT_TRUE(wait([this] { return command("classroom.write").isAvailable(); }));
    EXPECT_EQ(matches("Write at").value(0).toStdString(), "Classroom: Write at the selected server");
}

TEST_F(Registry, TheSearchOpensLessons) {
    EXPECT_GT(matches("election").filter(QStringLiteral("Lesson ")).size(), 1);
    const QSignalSpy chosen(window().findChild<LessonMenu*>(), &LessonMenu::chosen);
    EXPECT_EQ(search("herd"), "Lesson 15: A lock without a herd");
    EXPECT_TRUE(window().classroom().isVisible());
    ASSERT_EQ(chosen.size(), 1);
    EXPECT_EQ(chosen.front().back().toString().toStdString(), "Lesson 15");
}

TEST_F(Registry, MenusShowOnlyShortcutsThatWorkOnThePage) {
    for (const char* workspace : {"workspace.browse", "workspace.classroom"}) {
        command(workspace).trigger();
        EXPECT_EQ(menuEntry("Take a lesson")->text().toStdString(), "Take a lesson");
    }
    command("workspace.browse").trigger();
    OpenLab* const lab = console->lab();
    console->openLabs().close(*lab, OpenLabs::Tab::Closes, [&] { console->openLabs().forget(*lab); });
    ASSERT_TRUE(wait([this] { return window().browse().showsWelcome(); }));
    EXPECT_TRUE(menuEntry("Take a lesson")->text().endsWith(u"W"));
}

TEST_F(Registry, TheViewMenuTogglesTheChartOfBrowse) {
    const QWidget* const chart = window().findChild<QWidget*>(QStringLiteral("zxids"));
    for (const bool isShown : {false, true}) {
        ASSERT_TRUE(wait([&] { return chart->visibleRegion().isEmpty() == isShown; }));
        menuEntry("Show or hide the zxid chart")->trigger();
        EXPECT_EQ(chart->isVisible(), isShown);
    }
}

TEST_F(Registry, TheWorkspacesAreInTheOrderOfTheirShortcuts) {
    QStringList keys;
    for (const auto* button :
         window().findChild<QWidget*>(QStringLiteral("workspaces"))->findChildren<QToolButton*>())
        keys += button->text() + u' ' + button->defaultAction()->shortcut().toString();
    EXPECT_EQ(keys.join(u',').toStdString(), "Browse Ctrl+1,Classroom Ctrl+2,Operate Ctrl+3");
}

TEST_F(Registry, AboutSettingsAndQuitHaveTheirMacosRoles) {
    EXPECT_EQ(command("help.about").menuRole(), QAction::AboutRole);
    EXPECT_EQ(command("window.settings").menuRole(), QAction::PreferencesRole);
    EXPECT_EQ(command("window.quit").menuRole(), QAction::QuitRole);
    EXPECT_EQ(command("lab.clientSettings").menuRole(), QAction::NoRole);
    search("about");
    EXPECT_TRUE(shown<QMessageBox>()->informativeText().contains(u"GPL"));
}

TEST_F(Registry, ThePathBarIsOnlyInBrowse) {
    const QLineEdit& path = window().findChild<AddressBar*>()->line();
    for (const char* workspace : {"Ctrl+2", "Ctrl+3"}) {
        type(workspace);
        EXPECT_FALSE(path.isVisible());
        type("Ctrl+L");
        EXPECT_TRUE(path.isVisible() && path.hasFocus());
    }
}

TEST_F(Registry, TheSearchOpensTheZnodeTabs) {
    EXPECT_EQ(search("acl"), "Znode tab: ACL");
    EXPECT_TRUE(page().tabs().currentWidget()->inherits("viv::AclPage"));
}

TEST_F(Registry, TheClassroomShowsTheBannerOfARemoteEnsemble) {
    const zk::client::Options remote = options();
    OpenLab* const lab = console->lab();
    console->openLabs().close(*lab, OpenLabs::Tab::Closes, [&] { console->openLabs().forget(*lab); });
    ASSERT_TRUE(wait([this] { return console->openLabs().all().empty(); }));
    console->connectTo(remote, console->sessions().newConnection(QStringLiteral("stopped")));
    auto* classroom = &window().classroom();
    window().showWorkspace(classroom);
    classroom->model().choose(1);
    const QPointer diagnose = child<QPushButton>("diagnoseLink", classroom);
    ASSERT_FALSE(diagnose.isNull());
    EXPECT_TRUE(wait([&] { return diagnose->isVisible(); }));

    command("connection.close").trigger();
    EXPECT_TRUE(wait([&] { return diagnose.isNull(); })) << "Its buttons would use the deleted session.";
}

TEST(EditedShortcuts, AreAppliedOrReported) {
    for (const auto& [typed, expected] : {std::pair("F8", "F8"),
                                          {"Ctrl-Alt-Y", "Ctrl+Alt+Y"},
                                          {"ctrl + alt + y", "Ctrl+Alt+Y"},
                                          {"F7, F8", "F7; F8"},
                                          {"\"F7; F8\"", "F7; F8"},
                                          {"Alt+,", "Alt+,"},
                                          {"Alt++, Alt--", "Alt++; Alt+-"},
                                          {"", ""},
                                          {"Strg+Y", "F2"},
                                          {"Y", "F2"}}) {
        SCOPED_TRACE(typed);
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("vivarium.ini")));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(QByteArray("[General]\nschema=6\n\n[Shortcuts]\nZnode.COPYPATH=") + typed + "\n");
        file.close();

        Settings settings(file.fileName());
        QWidget window;
        CommandRegistry registry(window, settings);
        const CommandAction* command = addCommand(window, {.id = "znode.copyPath", .keys = "F2"});
        registry.commands();
        EXPECT_EQ(QKeySequence::listToString(command->shortcuts()).toStdString(), expected);
        EXPECT_EQ(settings.problem().contains(QStringLiteral("line 5")),
                  command->shortcuts() == command->defaultKeys);

        (void)registry.setShortcuts(*command, command->defaultKeys);
        EXPECT_EQ(command->shortcuts(), command->defaultKeys);
    }
}

// A window without a lab, whose settings assign F8 to the command "custom".
struct WindowWithShortcut {
    WindowWithShortcut() {
        settings.file().setValue(QStringLiteral("shortcuts/custom"), QStringLiteral("F8"));
    }

    // Sends the event that precedes each lookup of a shortcut.
    void startKeyPress() {
        QKeyEvent event(QEvent::ShortcutOverride, Qt::Key_F8, Qt::NoModifier);
        QApplication::sendEvent(&window, &event);
    }

    QTemporaryDir folder;
    Settings settings{folder.filePath(QStringLiteral("vivarium.ini"))};
    QWidget window;
    CommandRegistry registry{window, settings};
};

TEST(EditedShortcuts, AKeyPressRefreshesOnlyTheCommandsWithAShortcut) {
    WindowWithShortcut test;
    std::map<std::string, int> refreshed;
    for (const char* id : {"custom", "plain"})
        addCommand(test.window, {.id = id, .enabled = [&refreshed, id] { return ++refreshed[id] > 1; }});
    test.startKeyPress();
    EXPECT_FALSE(findCommand(test.window, "custom")->isEnabled());
    test.startKeyPress();
    EXPECT_TRUE(findCommand(test.window, "custom")->isEnabled());
    EXPECT_EQ(refreshed["plain"], 0);
}

TEST(EditedShortcuts, FollowAnOwnerThatJoinsTheWindowAndIsDeleted) {
    WindowWithShortcut test;
    const CommandAction* builtIn = addCommand(test.window, {.id = "builtIn", .keys = "F8"});
    auto panel = std::make_unique<QWidget>();
    const CommandAction* custom = addCommand(*panel, {.id = "custom"});
    test.startKeyPress();
    EXPECT_EQ(builtIn->shortcut(), QKeySequence(Qt::Key_F8));
    EXPECT_TRUE(custom->shortcut().isEmpty());

    panel->setParent(&test.window);
    test.startKeyPress();
    EXPECT_TRUE(builtIn->shortcut().isEmpty());
    EXPECT_EQ(custom->shortcut(), QKeySequence(Qt::Key_F8));

    panel.reset();
    test.startKeyPress();
    EXPECT_EQ(builtIn->shortcut(), QKeySequence(Qt::Key_F8));
    EXPECT_EQ(test.registry.commands().size(), 1);
}

TEST_F(Registry, AStoredShortcutOverridesADefaultOne) {
    console->settings().file().setValue(QStringLiteral("shortcuts/theme.dark"), QStringLiteral("Ctrl+K"));
    type("Ctrl+K");
    EXPECT_EQ(console->settings().value(Choice::Theme).toString().toStdString(), "dark");
    EXPECT_TRUE(notice().contains(QStringLiteral("does not run “Search commands…”")));
}

TEST_F(Registry, ZoomScalesEveryFontAndTheRows) {
    std::vector<std::pair<QPointer<QWidget>, double>> sizes;
    for (QWidget* each : window().findChildren<QWidget*>()) {
        each->ensurePolished();
        sizes.emplace_back(each, each->font().pointSizeF());
    }

    const auto rowHeight = [this] { return tree().view().visualRect(tree().view().currentIndex()).height(); };
    const auto expectZoom = [&, row = rowHeight()](double factor) {
        for (const auto& [widget, points] : sizes) {
            if (!widget) continue;
            EXPECT_NEAR(widget->font().pointSizeF(), points * factor, 0.01)
                << widget->metaObject()->className() << " in " << widget->parent()->metaObject()->className();
        }
        EXPECT_EQ(rowHeight(), qRound(row * factor));
    };

    type("Ctrl+=");
    type("Ctrl++");
    expectZoom(1.2);

    command("theme.dark").trigger();
    expectZoom(1.2);

    type("Ctrl+0");
    expectZoom(1);
}

} // namespace
} // namespace viv::test
