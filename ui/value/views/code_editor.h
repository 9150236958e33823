// CodeEditor: text with line numbers and the colours of its syntax, by QScintilla. It holds UTF-8 and gives
// back byte for byte what was put in, line ends of every kind included.
//
// This header does not include QScintilla's. The editor ignores the shortcuts that the window uses.
#pragma once

#include <QTimer>
#include <QWidget>

#include "summary/secrets.h"
#include "ui/value/models/syntax_text.h"
#include "ui/value/models/text_search.h"
#include "values/secret_chips.h"

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

class QHBoxLayout;
class QMimeData;
class QsciLexer;
class QPushButton;
class QsciScintilla;

namespace viv {

class CodeEditor : public QWidget {
    Q_OBJECT

  public:
    // What is larger, or has a longer line, is not coloured, and long before that not wrapped: that holds up
    // the window for longest, as when a new layout of the whole is undone.
    static constexpr std::size_t kColouredBytes = 512 * 1024, kColouredLine = 32 * 1024,
                                 kWrappedBytes = 32 * 1024;
    // A line of more bytes must not be displayed, because the view measures each line as a whole.
    static constexpr std::size_t kLongestLine = 1024 * 1024;

    explicit CodeEditor(const QString& accessibleName, QWidget* parent = nullptr);
    ~CodeEditor() override;

    // Forgets the undo. Of a large text the beginning stands there at once; the rest comes in the next turns,
    // and nobody types until then.
    void setText(std::string_view utf8);
    bool isWhole() const { return text_.empty(); }
    // Declares that the text is only the beginning of what `complete` returns, until the next setText().
    // Copying a selection that reaches the end then includes the rest.
    void setPreviewOf(std::function<std::string()> complete) { complete_ = std::move(complete); }
    // Returns text(), or the complete text of a preview.
    std::string completeText() const { return complete_ ? complete_() : text(); }
    // Returns the size of the displayed text in bytes.
    std::size_t textSize() const;
    // As an edit that can be undone.
    void replaceText(std::string_view utf8);
    // Undoes the latest edit, unless the view is read-only.
    void undo();
    // Returns the text without an input method's unfinished composition.
    std::string text() const;
    QString toPlainText() const { return QString::fromStdString(text()); }
    void setPlainText(const QString& text) { replaceText(text.toStdString()); }
    void setReadOnly(bool readOnly);
    bool isReadOnly() const;
    void setSyntax(Syntax syntax);
    void setLetters(const QFont& font);
    // Both from 1; the cursor goes there.
    void goTo(int line, int column);
    void goToEnd();
    void markFault(const std::optional<Fault>& fault);
    // Whole lines in a ground of their own, for changes. From 0.
    enum class Mark { Added, Removed, Conflict };
    void markLine(int line, Mark mark);
    void clearMarks();
    // Consecutive lines that a view omits. One line, counted from 0, is their placeholder.
    struct OmittedLines {
        int placeholder, firstNumber;
        zk::summary::DisplayText text; // Each line ends with a line feed.
    };
    // Shows a text that is only to be read, with these lines marked. Its secrets are masked until the user
    // clicks a button, which appears below the text. If `counterpart` has the aligned lines of another
    // text, the words that differ from it are marked too. The view scrolls to the first change.
    // A click or Space on a placeholder replaces it with its omitted lines, which requires setLineNumbers().
    // Very long lines are shortened to their changes, until the user clicks another button.
    void showMasked(const zk::summary::DisplayText& text, const std::vector<std::pair<int, Mark>>& marks,
                    const zk::summary::DisplayText& counterpart = {}, std::vector<OmittedLines> omitted = {});
    // Reveals the secrets of the text that showMasked() has shown, as its button does.
    void revealSecrets();
    // For a view that omits lines: shows these numbers in the margin from the next showMasked() on. A line
    // with the number 0 has none.
    void setLineNumbers(std::vector<int> numbers) { lineNumbers_ = std::move(numbers); }
    // A check box in the margin. It belongs to the lines from `first` to before `end`, counted from 0 in the
    // text that was passed to showMasked().
    struct CheckBox {
        int first, end;
        bool isChecked;
    };
    // Shows these check boxes instead of the previous ones, until the next showMasked(). If some are checked,
    // the lines of the others are grey.
    void setCheckBoxes(std::vector<CheckBox> boxes);
    // Folds the block that contains the cursor, or unfolds it. It does nothing if the syntax has no blocks.
    void toggleFold();
    // Unfolds all blocks if one is folded, and otherwise folds them.
    void toggleAllFolds();
    // The cursor and the first line on screen. Lines and columns count from 0.
    struct Place {
        int line = 0, column = 0, topLine = 0;
    };
    Place place() const;
    // Returns to a place, or to the nearest one if the text has become shorter. The focus does not move.
    void setPlace(Place place);
    QString selectedText() const;
    TextRange selection() const;
    // Selects the range, and scrolls to it.
    void select(TextRange range);
    // Highlights these ranges instead of the previous ones.
    void highlight(const std::vector<TextRange>& ranges);
    // Runs `update`, which sets another version of the text, and keeps the selection and the scroll position.
    void keepSelectionDuring(const std::function<void()>& update);
    // Runs the function as soon as isWhole() is true, unless setText() is called first.
    void onceWhole(std::function<void()> act);

    // Makes room for chips and for markEditedLine(). Only such an editor accepts pasted chips.
    void setUpForValues();
    // Draws a bar in the margin of a line, counted from 0, until clearMarks().
    void markEditedLine(int line);
    // The text may have chips instead of secrets (values/secret_chips.h). Other programs receive a mask for a
    // chip that is copied or dragged, and the value editors of this console receive the chip.
    const zk::values::SecretChips& chips() const { return chips_; }
    // Returns the text with chips, for setText() or replaceText(). See SecretChips::conceal().
    std::optional<std::string> conceal(std::string_view utf8, zk::values::SecretRanges secrets);
    // Forgets all chips. Call setText() next.
    void forgetChips() { chips_ = {}; }
    // These return text() with the secrets, or with a mask for each.
    std::string revealedText() const { return chips_.size() == 0 ? text() : chips_.reveal(text()); }
    std::string maskedText() const { return chips_.mask(text()); }
    // Replaces the text and its undo steps with what `convert` returns for each, which must reveal to the
    // same text. If that fails, the result is false, and the caller must call setText(). The text must be
    // whole.
    bool convertChips(const std::function<std::optional<std::string>(const std::string&)>& convert);

  Q_SIGNALS:
    void textChanged();
    // Emitted when the user copies or cuts the whole text.
    void copiedWhole();
    // Emitted when the user clicks the check box with this index, or presses Space on one of its lines.
    void checkBoxClicked(std::size_t index);
    // Emitted when the user has clicked "Reveal secrets".
    void secretsRevealed();

  protected:
    void changeEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

  private:
    static constexpr int kFaultIndicator = 8, kFoundIndicator = 9, kChangeIndicator = 10, kLinkIndicator = 11;

    static constexpr int kAddedIndicator = 20, kRemovedIndicator = 21; // They mark words in such lines.
    static constexpr int kOmissionIndicator = 22;
    static constexpr int kCheckMargin = 1, kFoldMargin = 2;
    // These markers follow those of Mark. The grey background covers theirs.
    static constexpr int kGreyMarker = 3, kUncheckedMarker = 4, kCheckedMarker = 5;
    static constexpr int kEditedMarker = 10;

    class TextView;

    // The arguments of showMasked(), as the user's actions have changed them.
    struct Listing {
        zk::summary::DisplayText text, counterpart;
        std::vector<std::pair<int, Mark>> marks;
        std::vector<OmittedLines> omitted;
        // Each entry has a placeholder that was expanded, and the number of lines that this added.
        std::vector<std::pair<int, int>> expansions = {};
        bool isRevealed = false, showsWholeLines = false;
    };

    void showListing();
    void showListingButtons(bool hasShortenedLines);
    QPushButton* addListingButton(const QString& text);
    void expandOmittedLines(int line);
    int lineAfterExpansions(int line) const;
    void setUpMargins();
    void colourMargins();
    void showCheckBoxes();
    void clickCheckBoxAt(int line);
    void colour();
    void markChangedWords(std::string_view text, std::string_view counterpart);
    void freeKeys();
    void fitMargin();
    void numberLines();
    std::string_view view() const;
    void append(std::string_view utf8);
    void fillOn();
    void finish();
    void tellChange();
    QByteArray textToCopy(const QByteArray& selected);
    QMimeData* dataToCopy(const QByteArray& concealed,
                          const std::function<QMimeData*(const QByteArray&)>& encode) const;
    QByteArray textToPaste(const QByteArray& text, const QMimeData& source);
    void paintChips();
    void setPlainForSize(bool plain);
    void makeRoomFor(std::string_view utf8);
    void styleLongLines(TextRange inserted);
    void findYamlBlocks();

    QsciScintilla* sci_;
    std::function<std::string()> complete_; // It is null unless the text is a preview.
    Listing listing_;
    std::vector<int> lineNumbers_;
    std::vector<CheckBox> checkBoxes_;
    // These are created when showMasked() first needs them.
    QHBoxLayout* listingButtons_ = nullptr;
    QPushButton *reveal_ = nullptr, *showWholeLines_ = nullptr;
    QFont letters_;
    bool hasChanged_ = false;
    QTimer tellChange_;      // in the next turn, where nothing has told it before
    std::string text_;       // of which a part is still to be put in
    std::size_t filled_ = 0; // so much of it stands there
    QTimer fillOn_;          // in the next turn
    std::vector<std::function<void()>> onceWhole_;
    bool isReadOnly_ = false; // once it is whole
    std::unique_ptr<QsciLexer> lexer_;
    Syntax syntax_ = Syntax::Plain;
    bool plainForSize_ = false;
    zk::values::SecretChips chips_;
    bool acceptsChips_ = false;
};

} // namespace viv
