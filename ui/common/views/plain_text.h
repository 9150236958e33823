// Forces plain text in all labels and tooltips. By default, Qt renders text that looks like HTML as markup,
// but the names and values of znodes must be shown literally.
#pragma once

#include <QFont>
#include <QString>

class QApplication;

namespace viv {

// Call this once, before creating a window. Use a QTextBrowser for rich text.
void keepLabelsPlain(QApplication& application);

// Returns the text wrapped to `width` pixels, for tooltips and buttons, which do not wrap text themselves.
QString wrappedText(const QString& text, const QFont& font, int width);

// Returns the text with invisible break points in its very long words, so that a label can wrap them.
// The first `longWord` characters of a word stay together.
QString breakableText(const QString& text, int longWord = 32);

} // namespace viv
