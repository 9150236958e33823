// The menu bar, the command search and the shortcut reference, which are all built from the registry.
#include "ui/window/views/main_window.h"

#include "ui/bridge/text.h"
#include "ui/common/models/settings.h"
#include "ui/common/models/theme.h"
#include "ui/window/models/search_keywords.h"
#include "ui/window/views/command_palette.h"
#include "ui/window/views/command_registry.h"
#include "ui/window/views/help_window.h"

#include <QAbstractButton>
#include <QApplication>
#include <QDockWidget>
#include <QMenuBar>
#include <QMessageBox>
#include <QPointer>

static void loadManual() {
    Q_INIT_RESOURCE(help);
}

namespace viv {

namespace {
const QString kKeysPage = QStringLiteral("shortcuts.md");
}

// The titles have no mnemonics, because Alt with each of their initials is a shortcut on some page.
void MainWindow::makeMenuBar() {
    const auto add = [this](const QString& title, MenuSection first, MenuSection last) {
        QMenu* menu = menuBar()->addMenu(title);
        connect(menu, &QMenu::aboutToShow, this, [=, this] { registry_->fill(*menu, first, last); });
    };
    add(tr("File"), MenuSection::FileOpen, MenuSection::FileApplication);
    add(tr("Edit"), MenuSection::EditChanges, MenuSection::EditFind);
    add(tr("View"), MenuSection::ViewWorkspaces, MenuSection::ViewZoom);
    add(tr("Znode"), MenuSection::ZnodeCreate, MenuSection::ZnodeMore);
    add(tr("Lab"), MenuSection::LabOpen, MenuSection::LabClose);
    add(tr("Window"), MenuSection::WindowPanels, MenuSection::WindowTabs);
    add(tr("Help"), MenuSection::Help, MenuSection::Help);
    menuBar()->setAccessibleName(tr("Menu bar"));
    if (!menuBar()->isNativeMenuBar())
        CommandSet{*this}.add("window.menu", tr("Open the menu bar"), "menu", "Alt+M; F10",
                              [this] { menuBar()->setActiveAction(menuBar()->actions().front()); });
}

// macOS hides empty menus, and needs the commands with standard roles before any menu opens.
void MainWindow::showEvent(QShowEvent* event) {
    QMainWindow::showEvent(event);
    for (const QAction* title : menuBar()->actions())
        Q_EMIT title->menu()->aboutToShow();
}

void MainWindow::addCommands() {
    using Request = Workspace::Request;
    const CommandSet find{*this, MenuSection::EditFind}, help{*this, MenuSection::Help};
    find.add("window.find", tr("Find in the current view"), "search", standardKeys(QKeySequence::Find),
             [this] { perform(Request::Find); });
    CommandSet{*this, MenuSection::ViewTree}.add("window.refresh", tr("Refresh"), "refresh",
                                                 standardKeys(QKeySequence::Refresh),
                                                 [this] { perform(Request::Refresh); });
    help.add("help.manual", tr("Help"), nullptr, standardKeys(Shortcut::Help), [this] { showHelp(); });
    help.add("help.shortcuts", tr("Keyboard shortcuts"), nullptr, "Ctrl+F1", [this] { showShortcuts(); });
    palette_ = help.add("help.search", tr("Search commands…"), "search", "Ctrl+K", [this] { showPalette(); });
    help.add("help.about", tr("About Vivarium"), nullptr, {}, [this] { showAbout(); })
        ->setMenuRole(QAction::AboutRole);
    addThemes();
}

void MainWindow::addThemes() {
    const CommandSet themes{*this, MenuSection::ViewAppearance, CommandContext::Window, tr("Theme")};
    const auto addTheme = [&](const QString& name, const QString& text) {
        themes.addChoice(
            QStringLiteral("theme.") + name, text, [this, name] { Q_EMIT themeAsked(name); },
            [name] { return themeOf(QApplication::palette()).name == name; });
    };
    addTheme(lightTheme().name, tr("Light"));
    addTheme(darkTheme().name, tr("Dark"));
    addTheme(contrastTheme().name, tr("High contrast"));
    themes.add("theme.next", tr("Next theme"), nullptr, "Ctrl+Shift+D",
               [this] { Q_EMIT themeAsked(themeAfter(themeOf(QApplication::palette())).name); });
}

void MainWindow::addZoomCommands(Settings& settings) {
    constexpr int kStepPercent = 10;
    const auto zoomBy = [&settings](int percent) {
        const ChoiceRule& rule = Settings::ruleOf(Choice::Zoom);
        settings.set(Choice::Zoom,
                     std::clamp(settings.value(Choice::Zoom).toInt() + percent, rule.least, rule.most));
    };
    const CommandSet zoom{*this, MenuSection::ViewZoom};
    zoom.add("window.zoomIn", tr("Zoom in"), nullptr, "Ctrl+=; Ctrl++", [zoomBy] { zoomBy(kStepPercent); });
    zoom.add("window.zoomOut", tr("Zoom out"), nullptr, "Ctrl+-", [zoomBy] { zoomBy(-kStepPercent); });
    zoom.add("window.zoomReset", tr("Reset zoom"), nullptr, "Ctrl+0",
             [&settings] { settings.reset(Choice::Zoom); });
}

void MainWindow::showAbout() {
    auto* box =
        new QMessageBox(QMessageBox::NoIcon, tr("About Vivarium"),
                        tr("Vivarium %1").arg(QApplication::applicationVersion()), QMessageBox::Close, this);
    box->setInformativeText(
        tr("A ZooKeeper console with a built-in server.\n\nThe console is licensed under GPL-3.0-or-later, "
           "and the server under Apache-2.0. There is no warranty.\n\nUses Qt %1.")
            .arg(QLatin1String(qVersion())));
    box->setIconPixmap(windowIcon().pixmap(64));
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->open();
}

void MainWindow::showPalette() {
    createWorkspaces();
    std::vector<Command> all;
    for (CommandAction* command : registry_->commands()) {
        all.push_back(
            {command->icon(), command->title(), tr("not available now"), nullptr, command->isAvailable()});
        all.back().keywords = searchKeywords(command->id);
        if (!command->title().endsWith(withoutItsKey(command->text())))
            all.back().keywords += u' ' + command->text(); // The menus show a shorter name.
        // The search has no check marks, so a button that toggles is listed under its current label.
        if (const auto* button = qobject_cast<QAbstractButton*>(&command->owner());
            button != nullptr && command->isChecked())
            all.back().text = withoutItsKey(button->text());
        if (const auto obstacle = command->obstacle()) all.back().detail = obstacle->reason;
        if (!command->isAvailable()) continue;
        all.back().detail = command->whatsThis().isEmpty() ? command->shortcutHint() : command->whatsThis();
        all.back().run = [action = QPointer(command)] {
            if (action && action->isAvailable()) action->trigger();
        };
    }
    Q_EMIT searchOpening(all);

    // A detached panel shows the palette itself, because Wayland may refuse to activate another window.
    QWidget* host = qobject_cast<QDockWidget*>(QApplication::activeWindow());
    if (host == nullptr) host = this;
    (new CommandPalette(
         std::move(all), [this](const QString& path) { Q_EMIT pathEntered(path); }, host))
        ->show();
}

// Returns the help window. It is recreated if the shortcuts that it lists have changed.
HelpWindow& MainWindow::help() {
    createWorkspaces();
    const QString row = QStringLiteral("| %1 | %2 |\n");
    QString keys = row.arg(tr("Shortcuts"), tr("Action")) + QStringLiteral("|---|---|\n");
    for (const CommandAction* command : registry_->commands()) {
        QString names = QKeySequence::listToString(command->shortcuts(), QKeySequence::NativeText);
        if (!names.isEmpty()) keys += row.arg(names.replace(u'|', QStringLiteral("\\|")), command->title());
    }
    if (std::exchange(helpShortcuts_, keys) == keys) return *help_;
    delete help_;
    loadManual();
    const QString language = tr("en", "the folder of resources/help with the pages in this language");
    Manual manual(QStringLiteral(":/help"), QStringLiteral(":/help/") + language);
    manual.replaceTable(kKeysPage, keys);
    help_ = new HelpWindow(std::move(manual), this);
    return *help_;
}

void MainWindow::showHelp() {
    Workspace& shown = *workspaces_[current_].page;
    const QString link = HelpWindow::pageAbout(shown.helpSubject(QApplication::focusWidget()));
    help().showPage(link.isEmpty() ? HelpWindow::pageAbout(&shown.content()) : link);
}

void MainWindow::showShortcuts() {
    help().showPage(kKeysPage);
}

} // namespace viv
