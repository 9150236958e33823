// FindBar searches an editor's text as the user types, and highlights and counts the matches. Enter or F3
// moves to the next match, or with Shift to the previous one. Escape closes the bar.
#pragma once

#include "ui/value/views/code_editor.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QLineEdit;

namespace viv {

class FindBar : public QWidget {
    Q_OBJECT

  public:
    explicit FindBar(CodeEditor& editor, QWidget* parent = nullptr);

    // Shows the bar, with the editor's selection as the search text.
    void open();
    void close();
    void step(bool forward);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void search();
    void goToMatch(CodeEditor::Way way);
    void updateCount();

    CodeEditor& editor_;
    std::optional<CodeEditor::Way>
        direction_; // If set, the cursor moves this way as soon as there is a match.
    int matchNumber_ = 0;
    QLineEdit* searchText_;
    QCheckBox* matchCase_;
    QLabel* count_;
};

} // namespace viv
