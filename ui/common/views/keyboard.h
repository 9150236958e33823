// Keyboard behaviour that all windows share. GUI thread only.
#pragma once

class QApplication;
class QWidget;

namespace viv {

// Applies these rules to the whole application. A second call does nothing.
// - In a dialog, Enter presses the button that has the focus, even if another one is the default.
// - Holding Enter down does not confirm the next dialog.
// - A table, list or chart that is reached with the keyboard gets a focus ring.
void installKeyboardRules(QApplication& application);

// Makes Enter do nothing in a dialog until the user moves the focus to a button. Call it after adding them.
void ignoreEnter(QWidget& dialog);

} // namespace viv
