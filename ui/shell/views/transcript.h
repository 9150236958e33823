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

    // Records that the text that was added last is this output, which has masked secrets.
    void markMasked(const ShellOutput& output);
    // Shows the secrets in the present text. Later output is masked again.
    void revealSecrets();

  Q_SIGNALS:
    // Reports the number of secrets that are masked in the present text.
    void maskedSecretsChanged(int count);

  protected:
    void changeEvent(QEvent* event) override;

  private:
    struct MaskedText {
        QTextCursor selection; // It becomes empty if the text is removed.
        ShellOutput output;
    };
    void countMaskedSecrets();

    std::vector<MaskedText> masked_;
    class Colours;
    Colours* colours_;
};

} // namespace viv
