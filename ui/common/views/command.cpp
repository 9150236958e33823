#include "ui/common/views/command.h"

#include "ui/bridge/session.h"
#include "ui/bridge/text.h"
#include "ui/common/views/icons.h"

#include <QMenu>
#include <QToolButton>

#include <algorithm>
#include <limits>

namespace viv {

namespace {

// The list belongs to the application, because a widget may register commands before it is part of a window.
struct RegisteredCommands {
    QList<CommandAction*> inMenuOrder;
    quint64 revision = 0;
};

RegisteredCommands& registeredCommands() {
    static RegisteredCommands commands;
    return commands;
}

int menuPositionOf(const CommandAction* command) {
    return command->section == MenuSection::None ? std::numeric_limits<int>::max() : int(command->section);
}

} // namespace

QString submenuTitle(MenuSection section) {
    switch (section) {
    case MenuSection::FileThisConnection: return CommandAction::tr("This connection");
    case MenuSection::EditPending: return CommandAction::tr("Pending changes");
    case MenuSection::ViewNavigation: return CommandAction::tr("Navigate");
    case MenuSection::ViewZoom: return CommandAction::tr("Zoom");
    case MenuSection::ZnodeImport: return CommandAction::tr("Import");
    case MenuSection::ZnodeExport: return CommandAction::tr("Export");
    case MenuSection::LabSingleServers: return CommandAction::tr("Servers");
    case MenuSection::LabFaults: return CommandAction::tr("Faults");
    case MenuSection::ZnodeMore:
    case MenuSection::LabMore: return CommandAction::tr("More");
    default: return {};
    }
}

CommandAction::CommandAction(QWidget& owner, const CommandDefinition& definition)
    : QAction(definition.text, &owner), id(definition.id.toString()), group(definition.group),
      section(definition.section), context(definition.context),
      defaultKeys(definition.keys.isEmpty() ? QList<QKeySequence>()
                                            : QKeySequence::listFromString(definition.keys.toString())),
      enabled_(definition.enabled), checked_(definition.checked) {
    setObjectName(id);
    setMenuRole(NoRole); // Otherwise macOS guesses a role from words such as "settings".
    if (definition.icon != nullptr) setIcon(viv::icon(QString::fromLatin1(definition.icon)));
    setShortcuts(defaultKeys);
    if (definition.context == CommandContext::Focus) setShortcutContext(Qt::WidgetWithChildrenShortcut);
    setCheckable(bool(checked_));

    connect(this, &QAction::triggered, &owner, [this, run = definition.run] {
        // The state may have changed while a menu was open.
        if (run && (!enabled_ || enabled_()) && isAdmitted()) run();
    });
    if (checked_) connect(this, &QAction::triggered, this, &CommandAction::refresh);

    owner.addAction(this);
    QList<CommandAction*>& list = registeredCommands().inMenuOrder;
    list.insert(std::ranges::upper_bound(list, menuPositionOf(this), {}, menuPositionOf), this);
    ++registeredCommands().revision;
}

CommandAction::~CommandAction() {
    registeredCommands().inMenuOrder.removeOne(this);
    ++registeredCommands().revision;
}

const QList<CommandAction*>& CommandAction::all() {
    return registeredCommands().inMenuOrder;
}

quint64 CommandAction::revision() {
    return registeredCommands().revision;
}

CommandAction* CommandAction::require(Need need, std::function<Session*()> session) {
    need_ = need;
    session_ = std::move(session);
    if (!enabled_) enabled_ = [] { return true; };
    return this;
}

std::optional<Obstacle> CommandAction::obstacle() const {
    const Session* const target = session();
    return target != nullptr ? target->whyNot(need_) : std::nullopt;
}

// Returns true if the session allows the command. Otherwise its tab shows the reason.
bool CommandAction::isAdmitted() const {
    Session* const target = session();
    return target == nullptr || target->admits(need_, tr("“%1” was not run.").arg(title().remove(u'…')));
}

void CommandAction::refresh() {
    const std::optional<Obstacle> found = obstacle();
    if (need_ != Need::Nothing) setToolTip(found ? found->text() : QString());
    if (!found) return refreshForShortcut();

    setEnabled(false);
    connect(session(), &Session::availabilityChanged, this, &CommandAction::refresh, Qt::UniqueConnection);
}

void CommandAction::refreshForShortcut() {
    if (enabled_) setEnabled(enabled_());
    if (checked_) setChecked(checked_());
}

bool CommandAction::isInContext() const {
    return context == CommandContext::Window || context == CommandContext::Page ||
           (owner().isVisible() && owner().isEnabled());
}

QWidget& CommandAction::owner() const {
    auto* widget = static_cast<QWidget*>(parent());
    while (qobject_cast<QMenu*>(widget) != nullptr)
        widget = widget->parentWidget();
    return *widget;
}

QString CommandAction::title() const {
    const QString name = withoutItsKey(text() == shortText_ ? fullText_ : text());
    return group.isEmpty() ? name : tr("%1: %2").arg(group, name);
}

void CommandAction::shortenInMenus(const QString& shortText) {
    fullText_ = text();
    shortText_ = shortText;
    setText(shortText);
}

// A Window command is also added to the window itself, which is always visible.
bool CommandAction::isOnScreen() const {
    const auto isShown = [](const QObject* each) { return each->property("visible").toBool(); };
    return owner().isVisible() ||
           (context != CommandContext::Window && std::ranges::any_of(associatedObjects(), isShown));
}

QString CommandAction::shortcutHint() const {
    const bool applies = context == CommandContext::Window || isOnScreen();
    return applies ? shortcut().toString(QKeySequence::NativeText) : QString();
}

CommandAction* CommandSet::add(QAnyStringView id, const QString& text, const char* icon, QAnyStringView keys,
                               std::function<void()> run, const std::function<bool()>& condition) const {
    return addCommand(owner, {id, text, icon, keys, section, group, context, condition ? condition : enabled,
                              nullptr, std::move(run)});
}

CommandAction* CommandSet::addChoice(QAnyStringView id, const QString& text, std::function<void()> run,
                                     std::function<bool()> checked) const {
    return addCommand(
        owner, {id, text, nullptr, "", section, group, context, enabled, std::move(checked), std::move(run)});
}

CommandAction* CommandSet::addButton(QAbstractButton& button, QAnyStringView id, const QString& text,
                                     QAnyStringView keys) const {
    return addButtonCommand(button, {id, text, nullptr, keys, section, group, context});
}

CommandAction* findCommand(const QWidget& widget, QAnyStringView id) {
    for (QAction* action : widget.actions())
        if (auto* command = qobject_cast<CommandAction*>(action); command != nullptr && command->id == id)
            return command;
    return widget.parentWidget() != nullptr ? findCommand(*widget.parentWidget(), id) : nullptr;
}

QString standardKeys(QKeySequence::StandardKey key) {
    return QKeySequence(key).toString();
}

QString standardKeys(Shortcut key) {
    return QKeySequence::listToString(keysOf(key));
}

CommandAction* addCommand(QWidget& owner, const CommandDefinition& definition) {
    return new CommandAction(owner, definition);
}

CommandAction* addButtonCommand(QAbstractButton& button, CommandDefinition definition) {
    if (definition.text.isEmpty()) definition.text = button.text();
    definition.enabled = [&button] { return button.isEnabled() && !button.isHidden(); };
    definition.run = [&button] {
        auto* tool = qobject_cast<QToolButton*>(&button);
        if (tool != nullptr && tool->menu() != nullptr)
            tool->showMenu();
        else
            button.click();
    };
    if (qobject_cast<QToolButton*>(&button) == nullptr) return addCommand(button, definition);
    // A tool button would offer its own actions as a menu.
    return addCommand(*button.parentWidget(), definition);
}

QMenu& makeContextMenu(QWidget& owner) {
    auto* menu = new QMenu(&owner);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    return *menu;
}

void showCommandMenu(QWidget& owner, const QPoint& position) {
    QMenu& menu = makeContextMenu(owner);
    menu.addActions(owner.actions());
    refreshOnShow(menu);
    menu.popup(position);
}

void refreshOnShow(QMenu& menu) {
    menu.setToolTipsVisible(true); // They explain why a command is disabled.
    QObject::connect(&menu, &QMenu::aboutToShow, &menu, [&menu] {
        for (QAction* action : menu.actions())
            if (auto* command = qobject_cast<CommandAction*>(action)) command->refresh();
    });
}

} // namespace viv
