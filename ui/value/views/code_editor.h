// CodeEditor: text with line numbers and the colours of its syntax, by QScintilla. It holds UTF-8 and gives
// back byte for byte what was put in, line ends of every kind included.
//
// This header does not include QScintilla's. The editor ignores the shortcuts that the window uses.
#pragma once

#include <QTimer>
#include <QWidget>

#include "summary/secrets.h"
#include "ui/value/models/structured_text.h"

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

class QsciLexer;
class QPushButton;
class QsciScintilla;

namespace viv {

class CodeEditor : public QWidget {
    Q_OBJECT

  public:
    // What is larger, or has a longer line, is not coloured, and long before that not wrapped: that holds up
    // the window for longest, as when a new layout of the whole is undone.
    static constexpr std::size_t kColouredBytes = 512 * 1024, kColouredLine = 64 * 1024,
                                 kWrappedBytes = 128 * 1024;

    explicit CodeEditor(const QString& accessibleName, QWidget* parent = nullptr);
    ~CodeEditor() override;

    // Forgets the undo. Of a large text the beginning stands there at once; the rest comes in the next turns,
    // and nobody types until then.
    void setText(std::string_view utf8);
    bool isWhole() const { return text_.empty(); }
    // As an edit that can be undone.
    void replaceText(std::string_view utf8);
    // Undoes the latest edit, unless the view is read-only.
    void undo();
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
    // Shows a text that is only to be read, with these lines marked. Its secrets are masked until the user
    // clicks a button, which appears below the text. If `counterpart` has the aligned lines of another
    // text, the words that differ from it are marked too.
    void showMasked(const zk::summary::DisplayText& text, const std::vector<std::pair<int, Mark>>& marks,
                    const zk::summary::DisplayText& counterpart = {});
    QString selectedText() const;
    // Marks all places where these words stand; none for no words. In the beginning of the text that is done
    // at once, in the rest of a large one stretch by stretch, and foundMore() tells.
    static constexpr int kMaxFound = 10'000;
    void lookFor(const QString& words, bool matchCase);
    bool isLooking() const { return lookOn_.isActive(); }
    int found() const { return int(found_.size()); } // so far
    // Selects one of them, round the ends: the one at the cursor or behind it, the next or the one before.
    // Its place among them, from 1; 0: there is none yet.
    enum class Way { Here, Forward, Back };
    int goToFound(Way way);

  Q_SIGNALS:
    void textChanged();
    void foundMore();

  protected:
    void changeEvent(QEvent* event) override;

  private:
    static constexpr int kFaultIndicator = 8, kFoundIndicator = 9, kChangeIndicator = 10;

    void colour();
    void markChangedWords(std::string_view text, std::string_view counterpart);
    void freeKeys();
    void fitMargin();
    std::string_view view() const;
    void append(std::string_view utf8);
    void fillOn();
    void finish();
    void onceWhole(std::function<void()> act);
    void lookAnew();
    void lookOn();
    void tellChange();
    void changed();

    QsciScintilla* sci_;
    QPushButton* reveal_ = nullptr; // Created when showMasked() first needs it.
    QFont letters_;
    QByteArray wanted_;
    bool matchCase_ = false, isStale_ = false; // the text has changed since
    std::vector<std::pair<long, long>> found_; // where each begins and ends, in bytes
    long lookedTo_ = 0;
    QTimer lookOn_; // in the next turn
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
};

} // namespace viv
