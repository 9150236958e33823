#include "ui/shell/views/transcript.h"

#include "ui/common/views/style.h"

#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QScrollBar>
#include <QSyntaxHighlighter>
#include <QTextDocumentFragment>

namespace viv {

// A block's state is its kind, so that a new theme colours the old lines, too.
class Transcript::Colours : public QSyntaxHighlighter {
  public:
    explicit Colours(Transcript& of) : QSyntaxHighlighter(of.document()), of_(of) {}
    Shell::Kind adding = Shell::Kind::Answer; // of the lines that come in now

  protected:
    void highlightBlock(const QString& text) override {
        const Theme& theme = themeOf(of_);
        QTextCharFormat format;
        if (text.isEmpty()) return;
        if (currentBlockState() < 0) setCurrentBlockState(int(adding)); // a new line
        switch (Shell::Kind(currentBlockState())) {
        case Shell::Kind::Answer: return;
        case Shell::Kind::Typed: format.setFontWeight(QFont::Bold); break;
        case Shell::Kind::Error: format.setForeground(theme.crashed); break;
        case Shell::Kind::Event: format.setForeground(theme.accent); break;
        case Shell::Kind::Note:
            format.setForeground(theme.quiet);
            format.setFontItalic(true);
            break;
        }
        setFormat(0, int(text.size()), format);
    }

  private:
    Transcript& of_;
};

Transcript::Transcript(QWidget* parent) : QPlainTextEdit(parent), colours_(new Colours(*this)) {
    setObjectName(QStringLiteral("transcript"));
    setAccessibleName(tr("Shell output"));
    setPlaceholderText(tr("Command output appears here. Type help to list the commands. Press Tab to "
                          "complete a command or path."));
    setReadOnly(true);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setTabChangesFocus(true);
    setMaximumBlockCount(kLines);
    setFont(fixedFont());
    setFrameShape(QFrame::NoFrame);
    connect(this, &QPlainTextEdit::textChanged, this, &Transcript::countMaskedSecrets);
}

void Transcript::add(Shell::Kind kind, const QString& text) {
    const QString marked = kind == Shell::Kind::Error   ? tr("error: %1").arg(text)
                           : kind == Shell::Kind::Event ? tr("event: %1").arg(text)
                                                        : text;
    colours_->adding = kind;
    appendPlainText(marked);
    if (kind == Shell::Kind::Typed) verticalScrollBar()->setValue(verticalScrollBar()->maximum());
}

void Transcript::markMasked(const ShellOutput& output) {
    const int end = document()->characterCount() - 1;
    QTextCursor selection(document());
    selection.setPosition(std::max(0, end - int(output.text.size())));
    selection.setPosition(end, QTextCursor::KeepAnchor);
    selection.setKeepPositionOnInsert(true);

    masked_.push_back({selection, output});
    countMaskedSecrets();
}

void Transcript::revealSecrets() {
    colours_->adding = Shell::Kind::Answer;
    for (auto& [selection, output] : std::exchange(masked_, {})) {
        selection.setKeepPositionOnInsert(false);
        if (selection.hasSelection()) selection.insertText(output.revealed);
    }
    countMaskedSecrets();
}

void Transcript::countMaskedSecrets() {
    std::erase_if(masked_, [](const MaskedText& text) { return !text.selection.hasSelection(); });

    std::size_t count = 0;
    for (const MaskedText& text : masked_)
        count += text.output.secrets;
    Q_EMIT maskedSecretsChanged(int(count));
}

void Transcript::copyText() {
    const QString chosen = textCursor().selection().toPlainText();
    QGuiApplication::clipboard()->setText(chosen.isEmpty() ? toPlainText() : chosen);
}

void Transcript::changeEvent(QEvent* event) {
    QPlainTextEdit::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) colours_->rehighlight();
}

} // namespace viv
