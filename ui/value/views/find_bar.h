// FindBar searches an editor's text as the user types, highlights and counts the matches, and replaces them.
// Enter or F3 moves to the next match, or with Shift to the previous one. Escape closes the bar. Large texts
// and regular expressions are processed in the background. GUI thread only.
#pragma once

#include "ui/bridge/background_task.h"
#include "ui/value/views/code_editor.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace viv {

class FindBar : public QWidget {
    Q_OBJECT

  public:
    enum class Mode { Find, Replace };
    // Only this many matches are highlighted. "Replace all" has no such limit.
    static constexpr std::size_t kMaxMatches = 10'000;

    explicit FindBar(CodeEditor& editor, QWidget* parent = nullptr);

    // Shows the bar, with the editor's selection as the search text.
    void open(Mode mode);
    // Hides the bar, and returns the focus to the editor.
    void dismiss();
    // Searches again without moving the cursor. Call it if the text changes while the editor's signals are
    // blocked.
    void noticeNewText();
    // Enables or disables replacing.
    void setEditable(bool editable);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    enum class Move { None, Nearest, Next, Previous };

    QLayout* makeFindRow();
    QWidget* makeReplaceRow();
    TextPattern pattern() const;
    void search(Move move);
    void takeMatches(const zk::Result<std::vector<TextRange>>& found);
    void goToMatch(Move move);
    void showCount();
    void showMessage(const QString& text, bool isProblem);
    void replace(std::optional<TextRange> only);
    void applyReplacement(const ReplacedText& result, std::optional<TextRange> only);

    CodeEditor& editor_;
    BackgroundTask task_;
    std::optional<std::vector<TextRange>> matches_; // Empty while the search is in progress.
    std::size_t hiddenMatches_ = 0;                 // The number of matches after the end of a preview.
    Move pendingMove_ = Move::None;                 // The move to make when the search has finished.
    int revision_ = 0;                              // Incremented whenever the editor's text changes.
    QLineEdit *searchText_ = nullptr, *replacement_ = nullptr;
    QCheckBox *matchCase_ = nullptr, *wholeWord_ = nullptr, *expression_ = nullptr;
    QPushButton *replaceOne_ = nullptr, *replaceAll_ = nullptr;
    QLabel *count_, *message_;
    QWidget* replaceRow_ = nullptr;
};

} // namespace viv
