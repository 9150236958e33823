// Keeps widgets large enough for their text when the zoom or the text changes. GUI thread only.
#pragma once

#include "ui/common/models/zoom.h"

#include <functional>

class QApplication;
class QDialog;
class QWidget;

namespace viv {

// Sets the zoom, and rescales the fonts and table columns of all existing widgets.
void applyZoom(QApplication& application, int percent);
// Calls `resize` now, and again whenever the widget's font changes.
void followZoom(QWidget& widget, std::function<void()> resize);
// Scales the dialog's initial size by the zoom, and enlarges the dialog whenever its text needs more lines.
void keepTextVisible(QDialog& dialog);

} // namespace viv
