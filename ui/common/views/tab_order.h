// Derives the Tab order of a window from the positions of its widgets. Qt's own order is that of creation,
// which is arbitrary in a window whose parts are created on demand or moved by the user. GUI thread only.
#pragma once

class QWidget;

namespace viv {

// Moves the focus to the next or previous control in reading order, and scrolls that control into view.
// Returns false and does nothing if the focus is not on a visible, enabled widget of the window.
bool moveFocusInReadingOrder(QWidget& window, bool forward);

// Makes the controls in `group` keep Qt's order, as set with QWidget::setTabOrder(), among themselves.
void keepOwnTabOrder(QWidget& group);

} // namespace viv
