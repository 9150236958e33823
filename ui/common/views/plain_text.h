// Names and values of znodes are text, whatever letters they are made of. Qt takes a label's text for markup
// where it looks like some: from then on no label and no tooltip of the program does.
#pragma once

#include <QFont>
#include <QString>

class QApplication;

namespace viv {

// Once, before there is a window. What is meant to be laid out stands in a QTextBrowser.
void keepLabelsPlain(QApplication& application);

// The text in lines that are no wider than that, for tips and buttons: they break none themselves.
QString inLines(const QString& text, const QFont& font, int width);

} // namespace viv
