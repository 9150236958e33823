// How widgets look: Fusion with our palette, flat, corners of 6, one hairline between regions; and the
// fixed-width font of paths, values and zxids.
#pragma once

#include "ui/common/models/fixed_font.h"
#include "ui/common/models/theme.h"
#include "ui/common/models/zoom.h"

#include <QFont>

class QApplication;
class QDialog;
class QHBoxLayout;
class QLabel;
class QScrollArea;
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
QFont inBold(QFont font);
// Small, quiet text above a region: marks a label with it.
void makeCaption(QWidget& label);
void makeQuiet(QWidget& label);
// Highlights the main button of a window, or removes the highlight if `isPrimary` is false.
void makePrimary(QWidget& button, bool isPrimary = true);
// Gives a label the colour of errors, and lets its text wrap.
void makeProblemText(QLabel& label);
// Gives a label the colour of errors, or removes it. The label may be visible already.
void markAsProblem(QLabel& label, bool problem);
// Makes a push button look like a link.
void makeLink(QWidget& button);
// Sets the colour of a label's or a button's text. Call it again when the theme changes.
void setTextColour(QWidget& widget, const QColor& colour);
// The column that a dialog's parts stand in.
QVBoxLayout* makeDialogColumn(QDialog& dialog);
// These give `parent` a layout without margins, with `spacing` pixels between its items.
QVBoxLayout* makeInnerColumn(QWidget* parent, int spacing);
QHBoxLayout* makeInnerRow(QWidget* parent, int spacing);
// Makes a scroll area resize its content, and removes its frame and its keyboard focus.
void makeSeamless(QScrollArea& area);

} // namespace viv
