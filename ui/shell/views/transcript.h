// Transcript: what was typed into the shell and what it printed, bounded, the oldest lines go. Each kind is
// known by a word or its weight besides its colour. Follows the end until somebody scrolls up.
#pragma once

#include <QPlainTextEdit>

#include "ui/shell/models/shell.h"

namespace viv {

class Transcript : public QPlainTextEdit {
    Q_OBJECT

  public:
    static constexpr int kLines = 10000;

    explicit Transcript(QWidget* parent = nullptr);

    void add(Shell::Kind kind, const QString& text);
    // What is selected, or else everything.
    void copyText();

  protected:
    void changeEvent(QEvent* event) override;

  private:
    class Colours;
    Colours* colours_;
};

} // namespace viv
