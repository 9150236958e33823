#include "ui/value/views/code_editor.h"

#include "ui/common/views/style.h"
#include "ui/value/models/timestamp_text.h"
#include "ui/value/views/scintilla.h"

#include <QAccessibleWidget>
#include <QGuiApplication>
#include <QInputMethod>
#include <QKeyEvent>
#include <QScopedValueRollback>
#include <QToolTip>
#include <QVBoxLayout>

#include <algorithm>
#include <optional>

namespace viv {
namespace {

constexpr int kBeforeChange = QsciScintilla::SC_MOD_BEFOREINSERT | QsciScintilla::SC_MOD_BEFOREDELETE;
constexpr int kInsertion = QsciScintilla::SC_MOD_INSERTTEXT;
constexpr int kAnything = QsciScintilla::SC_MODEVENTMASKALL;
constexpr std::size_t kStretch = 2 * 1024 * 1024; // bytes that are put in in one turn

// The result is valid until the next change.
std::string_view contentOf(const QsciScintilla& view) {
    const auto length = std::size_t(view.SendScintilla(QsciScintilla::SCI_GETLENGTH));
    const auto* bytes =
        static_cast<const char*>(view.SendScintillaPtrResult(QsciScintilla::SCI_GETCHARACTERPOINTER));
    return bytes == nullptr ? std::string_view() : std::string_view(bytes, length);
}

bool isTooLargeToColour(std::string_view utf8) {
    return utf8.size() > CodeEditor::kColouredBytes || longestLineOf(utf8) > CodeEditor::kColouredLine;
}

} // namespace

// Says when an event is over, which may have changed the text.
class CodeEditor::TextView : public QsciScintilla {
  public:
    explicit TextView(CodeEditor& editor)
        : QsciScintilla(&editor), editor_(editor), afterEvent_([&editor] { editor.tellChange(); }) {
        QAccessible::installFactory(&TextView::largeToReaders);
        // An edit that the input method did not make outdates the text from before the composition.
        connect(this, &QsciScintilla::SCN_MODIFIED, this, [this](int, int what) {
            if ((what & kBeforeChange) != 0 && !isInInputMethodEvent_) beforeComposition_.reset();
        });
    }
    // QScintilla inserts an input method's unfinished composition into the document. While it is there, this
    // function returns the text without it.
    const std::optional<std::string>& beforeComposition() const { return beforeComposition_; }
    void cancelComposition() {
        if (!beforeComposition_) return;

        // The event must pass the application's filter, which blocks shortcuts until the composition ends.
        const QScopedValueRollback<std::function<void()>> quiet(afterEvent_, nullptr);
        QInputMethodEvent empty;
        QCoreApplication::sendEvent(this, &empty);
        if (hasFocus()) QGuiApplication::inputMethod()->reset();
    }
    void leaveAlone() { afterEvent_ = nullptr; }
    void setLarge(bool large) {
        if (std::exchange(isLarge_, large) == large) return;
        if (QAccessibleInterface* const former = QAccessible::queryAccessibleInterface(this))
            QAccessible::deleteAccessibleInterface(QAccessible::uniqueId(former));
    }

  protected:
    QMimeData* toMimeData(const QByteArray& text, bool rectangular) const override {
        return editor_.dataToCopy(
            rectangular ? text : editor_.textToCopy(text),
            [&](const QByteArray& masked) { return QsciScintilla::toMimeData(masked, rectangular); });
    }
    QByteArray fromMimeData(const QMimeData* source, bool& rectangular) const override {
        QByteArray text = editor_.textToPaste(QsciScintilla::fromMimeData(source, rectangular), *source);
        if (!isReadOnly()) editor_.makeRoomFor({text.constData(), std::size_t(text.size())});
        return text;
    }
    void paintEvent(QPaintEvent* event) override {
        QsciScintilla::paintEvent(event);
        editor_.paintChips();
    }
    bool event(QEvent* event) override {
        const bool taken = QsciScintilla::event(event);
        if (afterEvent_) afterEvent_();
        return taken;
    }
    void inputMethodEvent(QInputMethodEvent* event) override {
        const bool composes =
            !isReadOnly() && event->commitString().isEmpty() && !event->preeditString().isEmpty();
        if (!composes)
            beforeComposition_.reset();
        else if (!beforeComposition_)
            beforeComposition_ = std::string(contentOf(*this));

        const QScopedValueRollback<bool> guard(isInInputMethodEvent_, true);
        QsciScintilla::inputMethodEvent(event);
    }
    bool viewportEvent(QEvent* event) override {
        if (event->type() != QEvent::ToolTip) return QsciScintilla::viewportEvent(event);
        const auto* help = static_cast<QHelpEvent*>(event);
        const long at = SendScintilla(SCI_CHARPOSITIONFROMPOINTCLOSE, static_cast<unsigned long>(help->x()),
                                      long(help->y()));
        QToolTip::showText(help->globalPos(), timestampText(contentOf(*this), std::size_t(at)), viewport());
        return true;
    }
    // Alt with a letter or digit is a shortcut, even while its button is disabled or hidden. Keys that
    // compose another character, as Option does on macOS, still type it.
    void keyPressEvent(QKeyEvent* event) override {
        const int key = event->key();
        const bool letterOrDigit =
            (key >= Qt::Key_A && key <= Qt::Key_Z) || (key >= Qt::Key_0 && key <= Qt::Key_9);
        const bool hasOnlyAlt = (event->modifiers() & ~Qt::ShiftModifier) == Qt::AltModifier;
        if (hasOnlyAlt && letterOrDigit && event->text().toUpper() == QChar(key)) return event->ignore();
        if (isReadOnly() && (key == Qt::Key_Escape || key == Qt::Key_Return || key == Qt::Key_Enter))
            return event->ignore();                                       // These keys belong to the dialog.
        if (isReadOnly() && key == Qt::Key_Space) return event->ignore(); // It toggles a check box.
        // Tab indents, so Escape moves the focus. QScintilla's override of this function would refuse.
        // NOLINTNEXTLINE(bugprone-parent-virtual-call)
        if (key == Qt::Key_Escape && QWidget::focusNextPrevChild(event->modifiers() != Qt::ShiftModifier))
            return;
        QsciScintilla::keyPressEvent(event);
    }

  private:
    // For screen readers QScintilla counts all letters before the cursor whenever that moves, even where
    // there is no reader. Then a large text is to them a widget like any other.
    static QAccessibleInterface* largeToReaders(const QString&, QObject* object) {
        auto* const view = dynamic_cast<TextView*>(object);
        if (view == nullptr || !view->isLarge_ || QAccessible::isActive()) return nullptr;
        return new QAccessibleWidget(view, QAccessible::EditableText);
    }

    CodeEditor& editor_;
    std::function<void()> afterEvent_;
    std::optional<std::string> beforeComposition_;
    bool isInInputMethodEvent_ = false;
    bool isLarge_ = false;
};

CodeEditor::CodeEditor(const QString& accessibleName, QWidget* parent)
    : QWidget(parent), sci_(new TextView(*this)), letters_(unzoomedFixedFont()) {
    sci_->setUtf8(true);
    sci_->setAccessibleName(accessibleName);
    sci_->setMarginType(0, QsciScintilla::NumberMargin);
    sci_->setMarginWidth(1, 0);
    sci_->SendScintilla(QsciScintilla::SCI_SETMARGINLEFT, 0UL, 6L); // Separates digits from the line numbers.
    sci_->setTabWidth(4);
    sci_->setIndentationsUseTabs(false);
    sci_->setAutoIndent(true);
    sci_->setBraceMatching(QsciScintilla::SloppyBraceMatch);
    sci_->setCaretLineVisible(true);
    sci_->SendScintilla(QsciScintilla::SCI_SETSCROLLWIDTH, 1UL);
    sci_->SendScintilla(QsciScintilla::SCI_SETSCROLLWIDTHTRACKING, 1UL);
    sci_->SendScintilla(QsciScintilla::SCI_SETLAYOUTCACHE, ulong(QsciScintilla::SC_CACHE_PAGE));
    connect(sci_, &QsciScintilla::SCN_MODIFIED, this, [this](int at, int what, const char*, int length) {
        if ((what & kInsertion) != 0) styleLongLines({std::size_t(at), std::size_t(at + length)});
    });
    sci_->indicatorDefine(QsciScintilla::SquiggleIndicator, kFaultIndicator);
    sci_->indicatorDefine(QsciScintilla::StraightBoxIndicator, kFoundIndicator);
    sci_->setIndicatorDrawUnder(true, kFoundIndicator);
    sci_->indicatorDefine(QsciScintilla::TextColorIndicator, kLinkIndicator);
    sci_->setIndicatorHoverStyle(QsciScintilla::PlainIndicator, kLinkIndicator);
    // The text must not change while QScintilla is still handling the click.
    connect(sci_, &QsciScintilla::indicatorReleased, this, &CodeEditor::expandOmittedLines,
            Qt::QueuedConnection);
    for (int mark = 0; mark < 3; ++mark)
        sci_->markerDefine(QsciScintilla::Background, mark);
    setUpMargins();
    freeKeys();
    setFocusProxy(sci_);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(sci_);
    connect(sci_, &QsciScintilla::SCN_MODIFIED, this, [this](int, int what) {
        if ((what & kBeforeChange) == 0) return;
        hasChanged_ = true;
        tellChange_.start(); // unless the event tells it, as a key does
    });
    for (QTimer* next : {&fillOn_, &tellChange_}) {
        next->setSingleShot(true);
        next->setInterval(0);
    }
    connect(&fillOn_, &QTimer::timeout, this, &CodeEditor::fillOn);
    connect(&tellChange_, &QTimer::timeout, this, &CodeEditor::tellChange);
    colour();
    sci_->setMarginWidth(0, QStringLiteral("000"));
}

CodeEditor::~CodeEditor() {
    static_cast<TextView*>(sci_)->leaveAlone();
    sci_->setLexer(nullptr); // it goes before the widget does
}

// Only what every text field knows stays bound with Ctrl and a letter.
void CodeEditor::freeKeys() {
    const auto isOurs = [](int key) {
        const bool letter = (key & ~int(Qt::KeyboardModifierMask)) >= Qt::Key_A &&
                            (key & ~int(Qt::KeyboardModifierMask)) <= Qt::Key_Z;
        const bool control = key & Qt::ControlModifier;
        const int plain = key & ~int(Qt::KeyboardModifierMask);
        const bool usual = plain == Qt::Key_Z || plain == Qt::Key_Y || plain == Qt::Key_X ||
                           plain == Qt::Key_C || plain == Qt::Key_V || plain == Qt::Key_A;
        const bool zooms = plain == Qt::Key_Plus || plain == Qt::Key_Minus; // The window zooms all text.
        return control && (zooms || (letter && !usual));
    };
    for (QsciCommand* command : sci_->standardCommands()->commands()) {
        if (isOurs(command->key())) command->setKey(0);
        if (isOurs(command->alternateKey())) command->setAlternateKey(0);
    }
}

void CodeEditor::setText(std::string_view utf8) {
    static_cast<TextView*>(sci_)->cancelComposition();

    // If another client changes the value just before the user types, the cursor must not jump to the start.
    int line = 0, column = 0, topLine = 0;
    if (sci_->hasFocus()) {
        sci_->getCursorPosition(&line, &column);
        topLine = sci_->firstVisibleLine();
    }
    complete_ = nullptr;
    onceWhole_.clear();
    fillOn_.stop();
    {
        const QSignalBlocker quiet(sci_);
        sci_->setReadOnly(false);
        sci_->setWrapMode(QsciScintilla::WrapNone); // what is put in would be wrapped at once
        sci_->SendScintilla(QsciScintilla::SCI_SETUNDOCOLLECTION, 0UL);
        sci_->SendScintilla(QsciScintilla::SCI_CLEARALL);
        setPlainForSize(isTooLargeToColour(utf8));
        append(utf8.substr(0, kStretch));
        line = std::min(line, sci_->lines() - 1);
        const long position = sci_->SendScintilla(QsciScintilla::SCI_FINDCOLUMN, ulong(line), long(column));
        sci_->SendScintilla(QsciScintilla::SCI_GOTOPOS, ulong(position));
        sci_->setFirstVisibleLine(topLine);
        sci_->SendScintilla(QsciScintilla::SCI_SETXOFFSET, 0UL);
        sci_->SendScintilla(QsciScintilla::SCI_SETSCROLLWIDTH, 1UL); // it only grows by itself
        sci_->setReadOnly(true);
    }
    const bool windows = utf8.find("\r\n") != std::string_view::npos;
    const bool onlyCr =
        utf8.find('\n') == std::string_view::npos && utf8.find('\r') != std::string_view::npos;
    sci_->setEolMode(windows  ? QsciScintilla::EolWindows
                     : onlyCr ? QsciScintilla::EolMac
                              : QsciScintilla::EolUnix);
    markFault({});
    if (utf8.size() <= kWrappedBytes) sci_->setWrapMode(QsciScintilla::WrapWord);
    filled_ = std::min(utf8.size(), kStretch);
    text_ = filled_ < utf8.size() ? std::string(utf8) : std::string();
    Q_EMIT textChanged();
    isWhole() ? finish() : fillOn_.start();
}

void CodeEditor::setPlainForSize(bool plain) {
    if (std::exchange(plainForSize_, plain) == plain) return;

    sci_->setBraceMatching(plain ? QsciScintilla::NoBraceMatch : QsciScintilla::SloppyBraceMatch);
    static_cast<TextView*>(sci_)->setLarge(plain);
    // Each kind of notification costs time for each change, so a large text has only the necessary ones.
    sci_->SendScintilla(QsciScintilla::SCI_SETMODEVENTMASK,
                        ulong(plain ? kBeforeChange | kInsertion : kAnything));
    setSyntax(std::exchange(syntax_, Syntax::Plain));
}

// If an edit is about to insert a large text, turns off the colours, folding and wrapping until setText().
void CodeEditor::makeRoomFor(std::string_view utf8) {
    if (plainForSize_ || !isTooLargeToColour(utf8)) return;

    if (sci_->SendScintilla(QsciScintilla::SCI_GETALLLINESVISIBLE) == 0) toggleAllFolds();
    sci_->setWrapMode(QsciScintilla::WrapNone);
    setPlainForSize(true);
}

void CodeEditor::append(std::string_view utf8) {
    const long told = sci_->SendScintilla(QsciScintilla::SCI_GETMODEVENTMASK);
    sci_->SendScintilla(QsciScintilla::SCI_SETMODEVENTMASK, 0UL); // nobody has to hear of it
    sci_->SendScintilla(QsciScintilla::SCI_APPENDTEXT, std::uintptr_t(utf8.size()), utf8.data());
    sci_->SendScintilla(QsciScintilla::SCI_SETMODEVENTMASK, (unsigned long)told);
    styleLongLines({textSize() - utf8.size(), textSize()});
}

void CodeEditor::fillOn() {
    const QSignalBlocker quiet(sci_);
    sci_->setReadOnly(false);
    append(std::string_view(text_).substr(filled_, kStretch));
    sci_->setReadOnly(true);
    filled_ += kStretch;
    filled_ < text_.size() ? fillOn_.start() : finish();
}

void CodeEditor::finish() {
    text_ = {};
    sci_->SendScintilla(QsciScintilla::SCI_SETUNDOCOLLECTION, 1UL);
    sci_->SendScintilla(QsciScintilla::SCI_EMPTYUNDOBUFFER);
    sci_->setReadOnly(isReadOnly_);
    fitMargin();
    findYamlBlocks();
    for (const auto& act : std::exchange(onceWhole_, {}))
        act();
}

void CodeEditor::onceWhole(std::function<void()> act) {
    isWhole() ? act() : onceWhole_.push_back(std::move(act));
}

void CodeEditor::replaceText(std::string_view utf8) {
    static_cast<TextView*>(sci_)->cancelComposition();
    makeRoomFor(utf8);

    // Whole lines that are the same at both ends stay.
    const std::string_view now = view();
    const std::size_t most = std::min(now.size(), utf8.size());
    const auto head = std::size_t(
        std::mismatch(now.begin(), now.begin() + std::ptrdiff_t(most), utf8.begin()).first - now.begin());
    const std::size_t from = head == 0 ? 0 : now.rfind('\n', head - 1) + 1; // npos + 1 is 0
    const auto tail = std::size_t(
        std::mismatch(now.rbegin(), now.rbegin() + std::ptrdiff_t(most - from), utf8.rbegin()).first -
        now.rbegin());
    const std::size_t end = now.find('\n', now.size() - tail);
    const std::size_t same = end == std::string_view::npos ? 0 : now.size() - end - 1; // behind it
    const std::string_view other = utf8.substr(from, utf8.size() - same - from);
    {
        const QSignalBlocker quiet(sci_); // it is one change
        const bool isLocked = sci_->isReadOnly();
        sci_->setReadOnly(false); // what is locked is not changed by a program either
        sci_->SendScintilla(QsciScintilla::SCI_SETTARGETRANGE, (unsigned long)from, long(now.size() - same));
        sci_->SendScintilla(QsciScintilla::SCI_REPLACETARGET, std::uintptr_t(other.size()), other.data());
        styleLongLines({from, from + other.size()});
        sci_->setReadOnly(isLocked);
    }
    fitMargin();
    findYamlBlocks();
    Q_EMIT textChanged();
}

void CodeEditor::undo() {
    static_cast<TextView*>(sci_)->cancelComposition();
    sci_->undo();
    tellChange();
}

// As wide as the last line's number.
void CodeEditor::fitMargin() {
    const int last = lineNumbers_.empty() ? sci_->lines() : std::ranges::max(lineNumbers_);
    sci_->setMarginWidth(0, QStringLiteral("0") + QString::number(std::max(last, 10)));
}

void CodeEditor::numberLines() {
    sci_->setMarginType(0, lineNumbers_.empty() ? QsciScintilla::NumberMargin
                                                : QsciScintilla::TextMarginRightJustified);
    for (std::size_t line = 0; line < lineNumbers_.size(); ++line)
        if (lineNumbers_[line] > 0)
            sci_->setMarginText(int(line), QString::number(lineNumbers_[line]),
                                QsciScintilla::STYLE_LINENUMBER);
}

std::string CodeEditor::text() const {
    const std::optional<std::string>& before = static_cast<TextView*>(sci_)->beforeComposition();
    return before ? *before : std::string(view());
}

std::size_t CodeEditor::textSize() const {
    return std::size_t(sci_->SendScintilla(QsciScintilla::SCI_GETLENGTH));
}

// The view lacks the end of a preview, and of a large text that is still being inserted.
QByteArray CodeEditor::textToCopy(const QByteArray& selected) {
    const TextRange range = selection();
    if (range.begin == 0 && range.end == textSize()) Q_EMIT copiedWhole();
    if ((!complete_ && isWhole()) || range.end < textSize()) return selected;

    const std::string whole = complete_ ? complete_() : text_;
    return QByteArray::fromStdString(whole.substr(std::min(range.begin, whole.size())));
}

// Until the next change.
std::string_view CodeEditor::view() const {
    return contentOf(*sci_);
}

void CodeEditor::setReadOnly(bool readOnly) {
    if (readOnly) static_cast<TextView*>(sci_)->cancelComposition();
    isReadOnly_ = readOnly;
    sci_->setAccessibleDescription(readOnly ? QString() : tr("Tab indents. Press Esc to leave the editor."));
    if (isWhole()) sci_->setReadOnly(readOnly);
}
bool CodeEditor::isReadOnly() const {
    return sci_->isReadOnly();
}

void CodeEditor::goTo(int line, int column) {
    onceWhole([this, line, column] {
        sci_->setCursorPosition(line - 1, column - 1);
        sci_->ensureLineVisible(line - 1);
        sci_->setFocus();
    });
}

CodeEditor::Place CodeEditor::place() const {
    Place now;
    sci_->getCursorPosition(&now.line, &now.column);
    now.topLine =
        int(sci_->SendScintilla(QsciScintilla::SCI_DOCLINEFROMVISIBLE, ulong(sci_->firstVisibleLine())));
    return now;
}

void CodeEditor::setPlace(Place place) {
    onceWhole([this, place] {
        const int last = sci_->lines() - 1, line = std::min(place.line, last);
        const long end = sci_->SendScintilla(QsciScintilla::SCI_GETLINEENDPOSITION, ulong(line));
        const long position = std::min(long(sci_->positionFromLineIndex(line, place.column)), end);
        sci_->SendScintilla(QsciScintilla::SCI_GOTOPOS, ulong(position));

        const int top = std::min(place.topLine, last);
        sci_->ensureLineVisible(top); // This wraps the preceding lines, on which the scroll position depends.
        sci_->setFirstVisibleLine(
            int(sci_->SendScintilla(QsciScintilla::SCI_VISIBLEFROMDOCLINE, ulong(top))));
    });
}

void CodeEditor::goToEnd() {
    onceWhole([this] { sci_->SendScintilla(QsciScintillaBase::SCI_DOCUMENTEND); });
}

void CodeEditor::markFault(const std::optional<Fault>& fault) {
    const int last = sci_->lines() - 1;
    sci_->clearIndicatorRange(0, 0, last, sci_->lineLength(last), kFaultIndicator);
    if (!fault) return;
    const int line = std::min(fault->line - 1, last);
    sci_->fillIndicatorRange(line, std::max(0, fault->column - 2), line, fault->column, kFaultIndicator);
}

void CodeEditor::markLine(int line, Mark mark) {
    onceWhole([this, line, mark] { sci_->markerAdd(line, int(mark)); });
}
void CodeEditor::clearMarks() {
    sci_->markerDeleteAll();
}

QString CodeEditor::selectedText() const {
    return QString::fromStdString(chips_.mask(sci_->selectedText().toStdString()));
}

TextRange CodeEditor::selection() const {
    return {std::size_t(sci_->SendScintilla(QsciScintilla::SCI_GETSELECTIONSTART)),
            std::size_t(sci_->SendScintilla(QsciScintilla::SCI_GETSELECTIONEND))};
}

void CodeEditor::select(TextRange range) {
    // This also wraps the preceding lines, which would otherwise push the range out of view later.
    const long line = sci_->SendScintilla(QsciScintilla::SCI_LINEFROMPOSITION, ulong(range.begin));
    sci_->ensureLineVisible(int(line));
    sci_->SendScintilla(QsciScintilla::SCI_SETSEL, ulong(range.begin), long(range.end));
    sci_->SendScintilla(QsciScintilla::SCI_SCROLLCARET);
}

void CodeEditor::highlight(const std::vector<TextRange>& ranges) {
    sci_->SendScintilla(QsciScintilla::SCI_SETINDICATORCURRENT, kFoundIndicator);
    sci_->SendScintilla(QsciScintilla::SCI_INDICATORCLEARRANGE, 0UL,
                        sci_->SendScintilla(QsciScintilla::SCI_GETLENGTH));
    for (const auto& [begin, end] : ranges)
        sci_->SendScintilla(QsciScintilla::SCI_INDICATORFILLRANGE, ulong(begin), long(end - begin));
}

void CodeEditor::keepSelectionDuring(const std::function<void()>& update) {
    const TextRange selected = selection();
    const std::string before = selected.begin < selected.end ? text() : std::string();
    const int topLine = sci_->firstVisibleLine();

    update();
    if (!before.empty() && isWhole())
        if (const auto moved = followRange(before, view(), selected)) select(*moved);
    sci_->setFirstVisibleLine(topLine);
}

// Once for all that one event has done.
void CodeEditor::tellChange() {
    if (!std::exchange(hasChanged_, false)) return;
    tellChange_.stop();
    fitMargin();
    findYamlBlocks();
    Q_EMIT textChanged();
}

} // namespace viv
