#include "ui/window/views/command_registry.h"

#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/common/models/settings.h"
#include "ui/common/models/shared_file.h"
#include "ui/common/models/shortcut_text.h"

#include <QAbstractButton>
#include <QApplication>
#include <QHelpEvent>
#include <QMenu>
#include <QMenuBar>
#include <QStackedLayout>
#include <QTabBar>
#include <QToolTip>
#include <algorithm>

namespace viv {

static const QString kShortcutsKey = QStringLiteral("shortcuts");

// Returns the identifiers of the commands that have stored shortcuts, as they are spelt in the file.
static QStringList storedCommandIds(QSettings& file) {
    file.beginGroup(kShortcutsKey);
    const QStringList ids = file.allKeys();
    file.endGroup();
    return ids;
}

// Returns true if the widgets are on different pages of a stack, and thus never visible together.
static bool areOnDifferentPages(const QWidget& one, const QWidget& other) {
    const QWidget* common = &one;
    while (common != nullptr && !common->isAncestorOf(&other))
        common = common->parentWidget();
    return common != nullptr && common != &one && common != &other &&
           qobject_cast<QStackedLayout*>(common->layout()) != nullptr;
}

static bool contextsOverlap(const CommandAction& one, const CommandAction& other) {
    if (one.context == CommandContext::Window || other.context == CommandContext::Window) return true;
    if (one.context == CommandContext::Focus && other.context == CommandContext::Focus)
        return one.owner().isAncestorOf(&other.owner()) || other.owner().isAncestorOf(&one.owner());
    return !areOnDifferentPages(one.owner(), other.owner());
}

// A shortcut in the menu bar works everywhere, so a command with a narrower context gets a copy without one.
static void addMenuBarEntry(QMenu& menu, CommandAction& command) {
    menu.setToolTipsVisible(true); // They explain why a command is disabled.
    if (command.context == CommandContext::Window) return menu.addAction(&command);
    QString text = command.text();
    if (const QString keys = command.shortcutHint(); !keys.isEmpty()) text += u'\t' + keys;
    QAction* entry = menu.addAction(command.icon(), text, &command, &QAction::trigger);
    entry->setMenuRole(QAction::NoRole);
    entry->setEnabled(command.isAvailable());
    if (const auto obstacle = command.obstacle()) entry->setToolTip(obstacle->text());
    entry->setCheckable(command.isCheckable());
    entry->setChecked(command.isChecked());
}

// Returns true if the section's commands are listed only while the view that owns them is on screen.
static bool belongsToOneView(MenuSection section) {
    using enum MenuSection;
    const auto isIn = [section](MenuSection first, MenuSection last) {
        return section >= first && section <= last;
    };
    return isIn(EditSave, EditFind) || isIn(ViewPages, ViewTree) || isIn(ZnodeCreate, ZnodeMore) ||
           isIn(WindowPanels, WindowLayout);
}

// Returns true if a separator precedes the section.
static bool startsMenuBlock(MenuSection section) {
    using enum MenuSection;
    const bool continuesBlock =
        section == EditValue || section == ZnodeEdit || section == ZnodeDelete || section == ZnodePath;
    return !continuesBlock && submenuTitle(section).isEmpty();
}

// Returns the submenu with this title, which is created on first use, or `menu` if the title is empty.
static QMenu& submenuNamed(QMenu& menu, const QString& title) {
    if (title.isEmpty()) return menu;

    for (const QAction* entry : menu.actions())
        if (entry->menu() != nullptr && entry->text() == title) return *entry->menu();
    return *menu.addMenu(title);
}

CommandRegistry::CommandRegistry(QWidget& window, Settings& settings)
    : QObject(&window), window_(window), settings_(settings) {
    qApp->installEventFilter(this);
}

QList<CommandAction*> CommandRegistry::commandsInWindow() const {
    QList<CommandAction*> found;
    for (CommandAction* command : CommandAction::all()) {
        // QWidget::isAncestorOf() would stop at a dialog or a floating panel.
        const QObject* ancestor = command->parent();
        while (ancestor != nullptr && ancestor != &window_)
            ancestor = ancestor->parent();
        if (ancestor != nullptr) found += command;
    }
    return found;
}

// Omits invalid entries, so that their commands keep the default shortcuts.
CommandRegistry::StoredShortcuts CommandRegistry::readStoredShortcuts() const {
    StoredShortcuts stored;
    for (const QString& id : storedCommandIds(settings_.file()))
        if (const auto keys = parseShortcuts(settings_.file().value(kShortcutsKey + u'/' + id).toString()))
            stored[id.toLower()] = *keys;
    return stored;
}

// Assigns the shortcuts again, but only if the window's commands or the stored shortcuts may have changed.
void CommandRegistry::update() {
    Q_EMIT aboutToCollect();
    StoredShortcuts stored = readStoredShortcuts();
    if (revision_ == CommandAction::revision() && stored == stored_) return;
    revision_ = CommandAction::revision();
    stored_ = std::move(stored);
    commands_ = commandsInWindow();
    for (CommandAction* command : std::as_const(commands_))
        if (command->context == CommandContext::Window && !window_.actions().contains(command))
            window_.addAction(command);
    applyShortcuts();
}

void CommandRegistry::refreshForShortcut() {
    update();
    for (CommandAction* command : std::as_const(commands_))
        if (!command->shortcut().isEmpty()) command->refreshForShortcut();
}

QList<CommandAction*> CommandRegistry::commands() {
    update();
    QList<CommandAction*> distinct;
    QHash<QString, qsizetype> positions;
    for (CommandAction* command : std::as_const(commands_)) {
        command->refresh();
        if (!command->isVisible()) continue;
        if (!positions.contains(command->id)) {
            positions[command->id] = distinct.size();
            distinct += command;
        }
        if (command->isInContext()) distinct[positions[command->id]] = command;
    }
    return distinct;
}

// Returns the commands of the sections from `first` to `last` that apply to what is on screen.
QList<CommandAction*> CommandRegistry::menuCommands(MenuSection first, MenuSection last) {
    QList<CommandAction*> listed = commands();
    listed.removeIf([&](const CommandAction* command) {
        return command->section < first || command->section > last || !command->isInContext() ||
               (belongsToOneView(command->section) && !command->isOnScreen());
    });

    // The menu bar takes the focus while the user moves from one menu to the next.
    const QWidget* focus = window_.focusWidget();
    if (qobject_cast<const QMenuBar*>(focus) != nullptr) focus = focusBeforeMenuBar_;

    const CommandAction* deletion = nullptr;
    for (const CommandAction* command : std::as_const(listed)) {
        if (command->section != MenuSection::ZnodeDelete) continue;
        if (command->owner().isAncestorOf(focus)) {
            deletion = command;
            break;
        }
        if (command->id == QLatin1String("znode.delete")) deletion = command;
    }
    listed.removeIf([deletion](const CommandAction* command) {
        return command->section == MenuSection::ZnodeDelete && command != deletion;
    });
    return listed;
}

void CommandRegistry::fill(QMenu& menu, MenuSection first, MenuSection last) {
    menu.clear();
    qDeleteAll(menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly));

    MenuSection section = first;
    for (CommandAction* command : menuCommands(first, last)) {
        const bool isNewSection = std::exchange(section, command->section) != command->section;
        if (isNewSection && startsMenuBlock(section) && !menu.isEmpty()) menu.addSeparator();
        addMenuBarEntry(submenuNamed(submenuNamed(menu, submenuTitle(section)), command->group), *command);
    }

    // An empty menu would not open, and macOS would hide it.
    if (menu.isEmpty()) menu.addAction(tr("No commands in this view"))->setEnabled(false);
}

// Qt ignores a shortcut that two commands have. A stored shortcut therefore overrides a default one, and of
// two stored ones the first in menu order applies.
void CommandRegistry::applyShortcuts() {
    QList<CommandAction*> customised;
    const auto assign = [&](CommandAction& command, QList<QKeySequence> keys) {
        for (const CommandAction* other : std::as_const(customised))
            for (const QKeySequence& taken : other->shortcuts()) {
                if (!keys.contains(taken) || other->id == command.id || !contextsOverlap(command, *other))
                    continue;
                keys.removeAll(taken);
                reportConflict(
                    tr("Your settings assign %1 to “%2”, so it does not run “%3”. Change one of the two "
                       "shortcuts in Settings.")
                        .arg(taken.toString(QKeySequence::NativeText), other->title(), command.title()));
            }
        command.setShortcuts(keys);
    };

    for (CommandAction* command : std::as_const(commands_))
        if (const auto keys = stored_.constFind(command->id.toLower()); keys != stored_.cend()) {
            assign(*command, *keys);
            customised += command;
        }
    for (CommandAction* command : std::as_const(commands_))
        if (!customised.contains(command)) assign(*command, command->defaultKeys);

    for (const CommandAction* command : std::as_const(customised))
        for (const QKeySequence& keys : command->shortcuts())
            if (const QString button = conflict(*command, keys); !button.isEmpty())
                reportConflict(tr("%1 is already used by “%2”. Choose another shortcut.")
                                   .arg(keys.toString(QKeySequence::NativeText), button));
}

void CommandRegistry::reportConflict(const QString& message) {
    if (reported_.contains(message)) return;
    reported_ += message;
    Q_EMIT conflictFound(message);
}

QString CommandRegistry::conflict(const CommandAction& command, const QKeySequence& keys) const {
    for (const CommandAction* other : commandsInWindow())
        if (other->id != command.id && other->shortcuts().contains(keys) && contextsOverlap(command, *other))
            return other->title();
    if (command.defaultKeys.contains(keys)) return {};
    for (const QAbstractButton* button : window_.findChildren<QAbstractButton*>())
        if (button->window() == &window_ && button->shortcut() == keys) return withoutItsKey(button->text());
    return {};
}

zk::Result<void> CommandRegistry::setShortcuts(const CommandAction& command,
                                               const QList<QKeySequence>& keys) {
    const bool isDefault = keys == command.defaultKeys;
    for (const QKeySequence& each : keys) {
        const QString name = each.toString(QKeySequence::NativeText);
        if (!isDefault && !isAssignable(each))
            return translatedError(
                tr("%1 is needed for typing or navigation. Add Ctrl or Alt, or use a function key.")
                    .arg(name));
        if (const QString other = conflict(command, each); !other.isEmpty())
            return translatedError(
                tr("%1 is already used by “%2”. Choose another shortcut.").arg(name, other));
    }

    QSettings& file = settings_.file();
    const QString key = kShortcutsKey + u'/' + command.id;
    const bool saved = changeShared(file, [&] {
        for (const QString& id : storedCommandIds(file))
            if (id.compare(command.id, Qt::CaseInsensitive) == 0) file.remove(kShortcutsKey + u'/' + id);
        if (!isDefault) file.setValue(key, QKeySequence::listToString(keys));
    });

    update();
    if (saved) return {};
    return translatedError(settings_.notKeptSentence());
}

void CommandRegistry::resetShortcuts() {
    if (!changeShared(settings_.file(), [this] { settings_.file().remove(kShortcutsKey); }))
        Q_EMIT settings_.notKept();
    update();
}

// Tooltips name a default shortcut in parentheses. This function substitutes the user's shortcut.
QString CommandRegistry::withCurrentShortcut(QString toolTip) {
    for (const CommandAction* command : commands()) {
        const QKeySequence usual = command->defaultKeys.value(0);
        QString named = u'(' + usual.toString() + u')';
        if (!toolTip.contains(named)) named = u'(' + usual.toString(QKeySequence::NativeText) + u')';
        if (command->defaultKeys.isEmpty() || !toolTip.contains(named)) continue;
        const auto isShown = [](const QObject* each) { return each->property("visible").toBool(); };
        if (!isShown(&command->owner()) && std::ranges::none_of(command->associatedObjects(), isShown))
            continue;
        const QString keys = command->shortcut().toString(QKeySequence::NativeText);
        return toolTip.replace(named, keys.isEmpty() ? keys : QStringLiteral("(%1)").arg(keys));
    }
    return toolTip;
}

bool CommandRegistry::eventFilter(QObject* watched, QEvent* event) {
    auto* widget = qobject_cast<QWidget*>(watched);
    if (widget == nullptr) return false;
    // Qt sends this event just before it looks up a shortcut, so the commands are up to date by then.
    if (event->type() == QEvent::ShortcutOverride && widget->isWindow()) refreshForShortcut();
    if (event->type() == QEvent::FocusIn && widget->window() == &window_ && !widget->inherits("QMenuBar"))
        focusBeforeMenuBar_ = widget;
    if (event->type() == QEvent::ParentChange) revision_.reset();
    if (event->type() != QEvent::ToolTip || widget->window() != &window_) return false;
    const auto* help = static_cast<QHelpEvent*>(event);
    const auto* tabs = qobject_cast<QTabBar*>(widget);
    const QString original = tabs != nullptr ? tabs->tabToolTip(tabs->tabAt(help->pos())) : widget->toolTip();
    const QString toolTip = original.isEmpty() ? original : withCurrentShortcut(original);
    if (toolTip == original) return false;
    QToolTip::showText(help->globalPos(), toolTip, widget);
    return true;
}

} // namespace viv
