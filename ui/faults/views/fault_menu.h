// The actions that inject faults into a lab. Context menus, menu buttons and the command palette all offer
// these same lists. GUI thread only.
#pragma once

#include <QMenu>

#include "ui/common/models/commands.h"
#include "ui/faults/models/lab_faults.h"

namespace viv {

// The following functions return no commands unless faults.isAvailable(). The commands open their dialogs in
// the window of `anchor`, which must outlive them.

// Returns the commands for a session. If `session` is 0, each command lets the user choose one.
std::vector<Command> sessionFaultCommands(LabFaults& faults, zk::SessionId session, QWidget& anchor);
// Returns the commands for a server's disk and links. Each lets the user choose the server.
std::vector<Command> serverFaultCommands(LabFaults& faults, QWidget& anchor);
// Makes these commands the registered commands of `owner`, replacing earlier ones. `faults` may be null.
void registerFaultCommands(QWidget& owner, LabFaults* faults, zk::SessionId session);

// Appends the commands to a menu, after a separator unless the menu is empty.
void addFaultCommands(QMenu& menu, const std::vector<Command>& commands);

// A menu that is filled each time it opens, because its commands depend on the active faults.
class FaultMenu : public QMenu {
    Q_OBJECT

  public:
    FaultMenu(std::function<void(QMenu& menu)> fill, QWidget* parent);
    // Returns a new button that opens this menu. The button has the same parent as the menu.
    QWidget* makeButton();
};

} // namespace viv
