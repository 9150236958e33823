// Keyboard behaviour that all windows share. GUI thread only.
#pragma once

class QApplication;

namespace viv {

// Applies these rules to the whole application. A second call does nothing.
// - In a dialog, Enter presses the button that has the focus, even if another one is the default.
// - Holding Enter down does not confirm the next dialog.
// - A table, list or chart that is reached with the keyboard gets a focus ring.
void installKeyboardRules(QApplication& application);

} // namespace viv
