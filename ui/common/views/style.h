// How widgets look: Fusion with our palette, flat, corners of 6, one hairline between regions; and the
// fixed-width font of paths, values and zxids.
#pragma once

#include "ui/common/models/fixed_font.h"
#include "ui/common/models/theme.h"

#include <QFont>

class QApplication;
class QDialog;
class QVBoxLayout;
class QWidget;

namespace viv {

// Without motion the style says that animations take no time; what moves by itself asks it: moves().
void applyTheme(QApplication& application, const Theme& theme, bool motion = true);
bool moves(const QWidget& widget);
// The theme that the widget stands in.
const Theme& themeOf(const QWidget& widget);
// The same font, a share larger or smaller.
QFont scaled(QFont font, double factor);
// Small, quiet text above a region: marks a label with it.
void makeCaption(QWidget& label);
void makeQuiet(QWidget& label);
void makePrimary(QWidget& button);
// Makes a push button look like a link.
void makeLink(QWidget& button);
// Sets the colour of a label's or a button's text. Call it again when the theme changes.
void setTextColour(QWidget& widget, const QColor& colour);
// The column that a dialog's parts stand in.
QVBoxLayout* makeDialogColumn(QDialog& dialog);

} // namespace viv
