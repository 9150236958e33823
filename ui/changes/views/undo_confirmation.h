// Asks before a change of one znode is undone. The dialog names the connection and the path, and shows the
// difference between the current state and the one that will be restored. GUI thread only.
#pragma once

#include "ui/bridge/session.h"
#include "ui/value/models/compare_text.h"

class QWidget;

namespace viv {

// Reads the znode and opens the dialog. If the user agrees, the journal undoes the change with this id.
void askToUndo(Session& session, int id, QWidget* parent);

using ShowTexts = std::function<void(const TextChange& change)>;
// Decodes two values of a znode, in the background if they are large, and passes their texts to `show`. It is
// not called if the session or `receiver` has been destroyed by then.
void decodeChange(Session& session, const std::string& path, const zk::Buffer& before,
                  const zk::Buffer& after, QObject* receiver, ShowTexts show);
// Returns a function that opens a dialog with the difference between two texts.
ShowTexts differenceViewer(const QString& title, QWidget* parent);

} // namespace viv
