// How a feature registers its commands. Each command is defined once, by the widget that owns it. The menu
// bar, the command search, the shortcut settings and the shortcut reference list the commands of all widgets
// in the window. GUI thread only.
#pragma once

#include <QAction>

#include <functional>

class QAbstractButton;
class QMenu;

namespace viv {

// The sections of the menu bar, in their order. The first word of a name is its menu.
enum class MenuSection {
    None, // The command is in no menu, but the search finds it.
    FileOpen,
    FileConnection,
    FileApplication,
    EditChanges,
    EditClipboard,
    EditFind,
    ViewWorkspaces,
    ViewPages,
    ViewNavigation,
    ViewAppearance,
    ZnodeEdit,
    ZnodeValue,
    ZnodeMarks,
    LabOpen,
    LabServers,
    LabTools,
    LabClose,
    WindowPanels,
    WindowLayout,
    WindowTabs,
    Help,
};

// When a command is offered, and when its shortcut works.
enum class CommandContext {
    Window,  // Always, even while its owner is hidden.
    Visible, // While its owner is visible.
    Focus,   // It is offered while its owner is visible. Its shortcut needs the focus inside the owner.
};

// Describes a command. `id` and `keys` are views, so build them in the call that registers the command.
struct CommandDefinition {
    // For example "znode.copyPath". Custom shortcuts are stored under it, so it must never change. Instances
    // of one widget may share an identifier if only one of them is visible at a time.
    QAnyStringView id;
    QString text = {};
    const char* icon = nullptr; // See icons.h.
    // The default shortcuts in Qt's portable format, such as "Ctrl+Shift+C" or "F5; Ctrl+R".
    QAnyStringView keys = {};
    MenuSection section = MenuSection::None;
    QString group = {}; // The title of its submenu. The search shows "group: text".
    CommandContext context = CommandContext::Window;
    // These two are evaluated before the command is listed or run. Without them, the owner may set the state
    // of the action itself.
    std::function<bool()> enabled = {};
    std::function<bool()> checked = {};
    std::function<void()> run = {};
};

// A registered command. Put this same action into context menus and tool buttons.
class CommandAction : public QAction {
    Q_OBJECT

  public:
    CommandAction(QWidget& owner, const CommandDefinition& definition);

    // Evaluates the definition's `enabled` and `checked`.
    void refresh();

  private:
    std::function<bool()> enabled_, checked_;
};

// Registers a command until `owner` or the returned action is deleted. The owner needs no parent yet. The
// action's object name is the identifier.
CommandAction* addCommand(QWidget& owner, const CommandDefinition& definition);

// Registers a command that clicks `button`, and is enabled while the button is enabled and not explicitly
// hidden. If the definition has no text, the command has the button's current text.
CommandAction* addButtonCommand(QAbstractButton& button, CommandDefinition definition);

// Makes `menu` refresh its commands each time it opens.
void refreshOnShow(QMenu& menu);

} // namespace viv
