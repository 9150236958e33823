// Inspection: what is wrong with a widget and all that stands in it for who uses the keyboard, a screen
// reader, or another language: a control without an accessible name or without a way for the keyboard, an
// action that no key and no menu leads to, and a text that has not been through tr().
//
// Who has written a text is read from its letters. AllMarked translates every text into wide letters
// (Ｓａｖｅ), the tour writes its data in Cyrillic ones, and so does the locale with its dates and sizes.
// What a person still sees in Latin letters has passed neither, and is a finding.
#pragma once

#include <QSet>
#include <QString>
#include <QStringList>
#include <QTranslator>
#include <QWidget>

namespace viv::test {

class AllMarked : public QTranslator {
  public:
    bool isEmpty() const override { return false; }
    // Leaves placeholders, markup and keys as they are.
    QString translate(const char* context, const char* text, const char* disambiguation,
                      int n) const override;
};

// Each says which widget it is about. Texts are those that are painted, and those that are told. `latin`: the
// words that the language of the window writes in Latin letters.
QStringList findingsIn(QWidget& root, const QSet<QString>& latin = {});
// Labels and buttons whose text has less room than it needs, without a sign of it.
QStringList cutOffIn(QWidget& root);

// Returns what Enter does wrong in a dialog that has just opened, or an empty string. Enter may press the
// primary button or do nothing, but it must not cancel unless the operation is dangerous.
QString enterFindingIn(QWidget& root);

// Gives each control the keyboard focus, and returns those that look the same as without it. Controls whose
// descriptions are in `checked` are skipped, and the others are added. Also returns the controls of a window
// that Tab never reaches.
QStringList focusFindingsIn(QWidget& root, QSet<QString>& checked);

} // namespace viv::test
