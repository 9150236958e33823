// FindBar: searches the text of an editor while one types: marks all that is found, tells how many there are,
// and goes from one to the next. Enter and Shift+Enter, or F3 and Shift+F3, go on; Escape puts it away.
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

    // What is marked in the text is what is looked for.
    void open();
    void close();
    void step(bool forward);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void look();
    void go(CodeEditor::Way way);
    void tell();

    CodeEditor& editor_;
    std::optional<CodeEditor::Way> way_; // to go as soon as something is found there
    int place_ = 0;
    QLineEdit* words_;
    QCheckBox* exact_;
    QLabel* count_;
};

} // namespace viv
