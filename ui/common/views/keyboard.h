// Keyboard behaviour that all windows share. GUI thread only.
#pragma once

#include <initializer_list>

class QApplication;
class QWidget;

namespace viv {

// Set this property on a list whose delegate frames the current row while the list has the focus.
inline constexpr const char* kFramesCurrentRow = "framesCurrentRow";

// Applies these rules to the whole application. A second call does nothing.
// - Enter presses the button that has the focus, even if another one is the dialog's default.
// - Holding Enter down does not press the next button or confirm the next dialog.
// - A table, list or chart that is reached with the keyboard gets a focus ring.
// - No shortcut runs while the focused widget shows an input method's unfinished composition.
// - Shift+F10 opens the context menu.
// - In Qt's own file dialog, a typed path replaces the selection.
void installKeyboardRules(QApplication& application);

// Makes Enter do nothing in a dialog until the user moves the focus to a button. Call it after adding them.
void ignoreEnter(QWidget& dialog);

// Makes Tab visit the widgets in this order, starting at the current position of the first. They must be in
// the same window. Qt has an equivalent only from version 6.6.
//
// Make a combo box editable before it gets its parent. Otherwise Qt 6.4 also moves all widgets that were
// created between the box and its text field, which can leave controls that Tab never reaches.
void chainTabOrder(std::initializer_list<QWidget*> widgets);

} // namespace viv
