// Creates the kinds of button that many views use.
#pragma once

#include <QString>

class QDialogButtonBox;
class QLayout;
class QPushButton;
class QToolButton;
class QWidget;

namespace viv {

// Sets the tooltip and the accessible name. The name omits a shortcut in parentheses, which may be changed.
void describeButton(QToolButton& button, QString label);
// Returns a button with the named icon (see icons.h). `label` is its tooltip and its accessible name.
QToolButton* makeIconButton(const QString& iconName, const QString& label, QWidget* parent);

// Appends a button with the object name `name`. It never becomes the default button of a dialog.
QPushButton* appendButton(QLayout& layout, const QString& text, const char* name);

// Leaves room for the arrow of a button that opens a menu, and centres that arrow vertically.
void makeMenuButton(QPushButton& button);

// Adds the primary button of a dialog, with the object name `name`. Pressing Enter clicks it.
QPushButton* addAcceptButton(QDialogButtonBox& box, const QString& text, const char* name);

} // namespace viv
