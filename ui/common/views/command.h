// Declares the functions that register commands. Each command is defined once, by the widget that owns it.
// The menu bar, the command search, the shortcut settings and the shortcut reference list the commands of all
// widgets in the window. GUI thread only.
#pragma once

#include "ui/bridge/obstacle.h"
#include "ui/common/models/shortcuts.h"

#include <QAction>

#include <functional>
#include <optional>

class QAbstractButton;
class QMenu;

namespace viv {

class Session;

// The sections of the menu bar, in their order. The first word of a name is its menu. A section for which
// submenuTitle() returns a title is a submenu.
enum class MenuSection {
    None, // The command is in no menu, but the search finds it.
    FileOpen,
    FileConnection,
    FileThisConnection,
    FileApplication,
    EditChanges,
    EditPending,
    EditSave,
    EditValue,
    EditFind,
    ViewWorkspaces,
    ViewPages,
    ViewNavigation,
    ViewTree,
    ViewAppearance,
    ViewZoom,
    ZnodeCreate,
    ZnodeEdit,
    ZnodeDelete, // The menu has one entry for this section: the command whose owner has the focus.
    ZnodeClipboard,
    ZnodePath,
    ZnodeSubtree,
    ZnodeImport,
    ZnodeExport,
    ZnodeMore,
    LabOpen,
    LabServers,
    LabSingleServers,
    LabFaults,
    LabTools,
    LabMore,
    LabClose,
    WindowPanels,
    WindowLayout,
    WindowTabs,
    Help,
};

// Returns the title of the submenu that holds the section's commands, or an empty string if they are at the
// top level. Unlike a command's group, this title does not appear in the search.
QString submenuTitle(MenuSection section);

// Specifies when a command is offered, and when its shortcut works.
enum class CommandContext {
    Window,  // The command and its shortcut work even while the owner is hidden.
    Page,    // The command is always offered, but its shortcut works only while the owner is visible.
    Visible, // The command and its shortcut work only while the owner is visible.
    Focus,   // The command is offered while the owner is visible. Its shortcut needs the focus in the owner.
};

// Describes a command. `id` and `keys` do not own their text, so create them in the registering call.
struct CommandDefinition {
    // Custom shortcuts are stored under this identifier, such as "znode.copyPath", so it must never change.
    // Instances of one widget may share an identifier if only one of them is visible at a time.
    QAnyStringView id;
    QString text = {};
    const char* icon = nullptr; // See icons.h.
    // The default shortcuts in Qt's portable format, such as "Ctrl+Shift+C" or "F5; Ctrl+R".
    QAnyStringView keys = {};
    MenuSection section = MenuSection::None;
    QString group = {}; // Names the command's submenu. The search shows "group: text".
    CommandContext context = CommandContext::Window;
    // `enabled` and `checked` are called before the command is listed or run. If they are null, the owner may
    // set the action's state directly.
    std::function<bool()> enabled = {};
    std::function<bool()> checked = {};
    std::function<void()> run = {};
};

// A registered command. Put this same action into context menus and tool buttons. If it has a
// whatsThis() text, the search shows that instead of the shortcut.
class CommandAction : public QAction {
    Q_OBJECT

  public:
    CommandAction(QWidget& owner, const CommandDefinition& definition);
    ~CommandAction() override;

    // Returns the commands of all windows in menu order: by section, and then in the order of their creation.
    // The commands that are in no menu are last.
    static const QList<CommandAction*>& all();
    // Returns a number that changes whenever a command is created or deleted.
    static quint64 revision();

    // Declares what the command needs from the session on which it would run. `session` may return null.
    // While Session::whyNot() objects, the command does not run, and menus show it as disabled. Returns this.
    CommandAction* require(Need need, std::function<Session*()> session);
    Need need() const { return need_; }
    // Returns why the session prevents the command now, or nothing.
    std::optional<Obstacle> obstacle() const;

    // Evaluates the definition's `enabled` and `checked`, and obstacle().
    void refresh();
    // Like refresh(), but an obstacle does not disable the command, so that its shortcut can report it.
    void refreshForShortcut();
    // Returns true if the user can run the command now. Call refresh() first.
    bool isAvailable() const { return isEnabled() && isInContext(); }
    // Returns false if the command needs a visible owner, and its owner is hidden or disabled.
    bool isInContext() const;
    // Returns the widget that registered the command. For a menu, this is the menu's parent.
    QWidget& owner() const;
    // Returns the full name with its group, as in "Theme: Dark".
    QString title() const;
    // Makes menus show a shorter text, such as "Cut". title() still returns the full name, "Cut znodes",
    // which lists without the context of a menu need.
    void shortenInMenus(const QString& shortText);
    // Returns true if the owner, or a page with which it shares this command, is visible.
    bool isOnScreen() const;
    // Returns the shortcut for display next to the command. The result is empty on a page where the shortcut
    // does not run this command, because it may run another one there.
    QString shortcutHint() const;

    const QString id, group;
    const MenuSection section;
    const CommandContext context;
    const QList<QKeySequence> defaultKeys;

  private:
    Session* session() const { return session_ ? session_() : nullptr; }
    bool isAdmitted() const;

    std::function<bool()> enabled_, checked_;
    Need need_ = Need::Nothing;
    std::function<Session*()> session_;
    QString shortText_, fullText_; // They are empty unless shortenInMenus() has been called.
};

// Registers a command until `owner` or the returned action is deleted. The owner needs no parent yet. The
// action's object name is the identifier.
CommandAction* addCommand(QWidget& owner, const CommandDefinition& definition);

// Registers several commands that share these parts of their definitions.
struct CommandSet {
    QWidget& owner;
    MenuSection section = MenuSection::None;
    CommandContext context = CommandContext::Window;
    QString group = {};
    std::function<bool()> enabled = {};

    // Registers a command. If `condition` is set, it replaces `enabled`.
    CommandAction* add(QAnyStringView id, const QString& text, const char* icon, QAnyStringView keys,
                       std::function<void()> run, const std::function<bool()>& condition = {}) const;
    // Registers a command that clicks `button`. See addButtonCommand().
    CommandAction* addButton(QAbstractButton& button, QAnyStringView id, const QString& text,
                             QAnyStringView keys = {}) const;
    // Registers a command that has a check mark while `checked` returns true.
    CommandAction* addChoice(QAnyStringView id, const QString& text, std::function<void()> run,
                             std::function<bool()> checked) const;
};

// Returns the command of `widget` or of its nearest ancestor that has this identifier, or null.
CommandAction* findCommand(const QWidget& widget, QAnyStringView id);

// Returns the platform's shortcuts for a standard operation, in the format of CommandDefinition::keys.
QString standardKeys(QKeySequence::StandardKey key);
QString standardKeys(Shortcut key);

// Registers a command that clicks `button`, and is enabled while the button is enabled and not explicitly
// hidden. If the definition has no text, the command has the button's current text. The owner is the button,
// or the parent of a tool button.
CommandAction* addButtonCommand(QAbstractButton& button, CommandDefinition definition);

// Returns an empty menu that deletes itself when it closes. Open it with QMenu::popup(). Unlike exec(), that
// is safe if `owner` is deleted while the menu is open.
QMenu& makeContextMenu(QWidget& owner);

// Opens a context menu with the commands that `owner` has registered, at a global position.
void showCommandMenu(QWidget& owner, const QPoint& position);

// Makes `menu` refresh its commands each time it opens.
void refreshOnShow(QMenu& menu);

} // namespace viv
