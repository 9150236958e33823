// DiffDialog: what a text was and what it becomes, line by line: "-" in front of what goes, "+" of what
// comes. Bytes that are no text are compared as hex dumps. With a button that does it, where one is wanted.
// Large texts are compared beside the GUI thread, and shown a moment later.
#pragma once

#include <QDialog>

#include "ui/value/models/compare_text.h"
#include "ui/value/views/code_editor.h"

class QLabel;
class QPushButton;

#include <string>

namespace viv {

class LineChanges;

// The text of a line-by-line comparison, with the lines that are marked.
struct Differences {
    std::size_t places = 0;
    DisplayText text;
    std::vector<std::pair<int, CodeEditor::Mark>> marks;
    std::vector<int> numbers =
        {}; // The number of each line in the new text, or in the old one if it is removed.
    // It has the lines of `text`, but each changed one is exchanged for its other version.
    DisplayText counterpart = {};
    // For each change that is listed, its first line and the line after its last one, counted from 0.
    std::vector<std::pair<int, int>> changeLines = {};
    std::vector<CodeEditor::OmittedLines> omitted = {}; // The identical lines that `text` omits.
    bool isCoarse = false; // True if the comparison gave up, so `places` is not the true number.
    bool isTruncated = false; // True if `text` lacks the end of the difference.
};
// Compares two texts. It can take long, and may be called on any thread.
Differences differencesOf(const DisplayText& before, const DisplayText& after);
// Like the overload above, but first states each change in storage, which counts as a difference.
Differences differencesOf(const TextChange& change);
// Like the overloads above, but lists each of these changes separately.
Differences differencesOf(const LineChanges& changes);
void showDifferences(CodeEditor& editor, const Differences& found);
// Returns a sentence with the number of differences.
QString differenceCountText(const Differences& found);

class DiffDialog : public QDialog {
    Q_OBJECT

  public:
    // `act`: what the button says; empty: there is only a look.
    DiffDialog(const QString& title, const TextChange& change, const QString& act, QWidget* parent = nullptr);

    CodeEditor& lines() { return *lines_; }

  private:
    void display(const Differences& found);

    QLabel* what_;
    CodeEditor* lines_;
    QPushButton* act_ = nullptr;
};

} // namespace viv
