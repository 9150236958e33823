// Asks before a change of one znode is undone. The dialog names the connection and the path, and shows the
// difference between the current state and the one that will be restored. GUI thread only.
#pragma once

#include "ui/bridge/session.h"

class QWidget;

namespace viv {

// Reads the znode and opens the dialog. If the user agrees, the journal undoes the change with this id.
void askToUndo(Session& session, int id, QWidget* parent);

// Returns the value unchanged if it is text, and otherwise as a hex dump.
std::string comparableText(const zk::Buffer& bytes);

} // namespace viv
