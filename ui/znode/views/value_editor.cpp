#include "ui/znode/views/value_editor.h"

#include "lines/line_diff.h"
#include "ui/bridge/text.h"
#include "ui/common/models/settings.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/page_layout.h"
#include "ui/common/views/style.h"
#include "ui/value/models/java_stream.h"
#include "ui/value/models/timestamp_text.h"
#include "ui/value/models/value_display.h"
#include "ui/value/models/view_choices.h"
#include "ui/value/views/code_editor.h"
#include "ui/value/views/find_bar.h"
#include "ui/value/views/hex_view.h"
#include "ui/value/views/image_view.h"

#include <QHBoxLayout>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QStackedWidget>
#include <QStyle>
#include <QTextBlock>
#include <QToolTip>

namespace viv {
namespace {

constexpr int kPauseMs = 300;

// Shows the date of the timestamp under the mouse pointer.
class JavaOutlineView : public QPlainTextEdit {
  public:
    using QPlainTextEdit::QPlainTextEdit;

  protected:
    bool viewportEvent(QEvent* event) override {
        if (event->type() != QEvent::ToolTip) return QPlainTextEdit::viewportEvent(event);
        const auto* help = static_cast<QHelpEvent*>(event);
        const QTextCursor cursor = cursorForPosition(help->pos());
        const QString line = cursor.block().text();
        const auto offset = std::size_t(line.left(cursor.positionInBlock()).toUtf8().size());
        QToolTip::showText(help->globalPos(), timestampText(line.toStdString(), offset), viewport());
        return true;
    }
};

// Not in the middle of a letter, nor of a line if there is an end of one near.
std::string_view beginningOf(std::string_view text, std::size_t most) {
    std::size_t end = std::min(text.size(), most);
    const std::size_t line = text.substr(0, end).rfind('\n');
    if (line != std::string_view::npos && line > end / 2) return text.substr(0, line + 1);
    while (end > 0 && end < text.size() && (static_cast<unsigned char>(text[end]) & 0xc0) == 0x80)
        --end;
    return text.substr(0, end);
}

} // namespace

ValueEditor::ValueEditor(QWidget* parent)
    : QWidget(parent), text_(new CodeEditor(tr("Value as text"), this)), hex_(new HexView(this)),
      image_(new ImageView(this)), java_(new JavaOutlineView(this)), stack_(new QStackedWidget(this)),
      showWhole_(new QPushButton(tr("Show &all"), this)), caption_(new ElidedLabel(this)),
      note_(new QLabel(this)),
      shownAtOnce_(std::size_t(Settings::ruleOf(Choice::LargeValue).usual.toInt()) * 1024) {
    text_->setObjectName(QStringLiteral("value"));
    text_->setUpForValues();
    java_->setFont(fixedFont());
    java_->setReadOnly(true);
    java_->setLineWrapMode(QPlainTextEdit::NoWrap);
    java_->setAccessibleName(tr("Value as an outline of Java objects"));
    for (QWidget* face : std::initializer_list<QWidget*>{text_, hex_, image_, java_})
        stack_->addWidget(face);
    makeQuiet(*note_);
    note_->setWordWrap(true);
    note_->setObjectName(QStringLiteral("note"));
    showWhole_->setObjectName(QStringLiteral("showWhole"));
    note_->setContentsMargins(12, 6, 12, 6);
    caption_->setContentsMargins(12, 6, 12, 2);
    caption_->hide();
    find_ = new FindBar(*text_, this);
    text_->focusProxy()->installEventFilter(this);
    hex_->installEventFilter(this);
    find_->setContentsMargins(12, 6, 12, 2);
    pause_.setSingleShot(true);
    pause_.setInterval(kPauseMs);
    connect(&pause_, &QTimer::timeout, this, &ValueEditor::lookForFaults);
    connect(&pause_, &QTimer::timeout, this, &ValueEditor::lookForTypedSecrets);
    connect(&pause_, &QTimer::timeout, this, &ValueEditor::markChangedLines);
    connect(text_, &CodeEditor::textChanged, this, &ValueEditor::edited);
    connect(hex_, &HexView::edited, this, &ValueEditor::edited);
    connect(text_, &CodeEditor::copiedWhole, this, &ValueEditor::warnIfDecoded);
    connect(hex_, &HexView::copiedWhole, this, &ValueEditor::warnIfDecoded);
    connect(hex_, &HexView::placeChanged, this, &ValueEditor::refresh);
    connect(showWhole_, &QPushButton::clicked, this, &ValueEditor::showWhole);

    auto* notes = new QHBoxLayout;
    notes->setSpacing(8);
    notes->addWidget(note_, 1);
    notes->addWidget(showWhole_);
    shrinkBeforePageScrolls(*stack_, 56);
    auto* column = makeScrollingColumn(*this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(caption_);
    column->addWidget(find_);
    column->addWidget(stack_, 1);
    column->addLayout(notes);
    arrange();
}

void ValueEditor::follow(Settings& settings) {
    const auto take = [this, &settings](Choice choice) {
        if (choice == Choice::ValueLetters) {
            QFont font = unzoomedFixedFont();
            if (const int points = settings.value(choice).toInt(); points > 0) font.setPointSize(points);
            text_->setLetters(font);
            hex_->setLetters(font);
            java_->setFont(zoomed(font));
        } else if (choice == Choice::LargeValue) {
            shownAtOnce_ = std::size_t(settings.value(choice).toInt()) * 1024;
            if (!modified()) showDocument(); // what somebody types is not cut short
        }
    };
    take(Choice::ValueLetters);
    take(Choice::LargeValue);
    connect(&settings, &Settings::changed, this, take);
}

const ValueDocument& ValueEditor::document() const {
    static const ValueDocument none;
    return edit_ ? edit_->document() : none;
}

const zk::Buffer& ValueEditor::base() const {
    static const zk::Buffer none;
    return edit_ ? edit_->base().bytes : none;
}

bool ValueEditor::large() const {
    return document().text().size() > shownAtOnce_;
}

bool ValueEditor::unbroken() const {
    return document().longestLine() > CodeEditor::kLongestLine;
}

void ValueEditor::display(ZnodeEdit& edit, const QString& lock) {
    if (edit_ == &edit) return setLock(lock);
    freeze();
    edit_ = &edit;
    whole_ = edit.modified();
    revealed_ = false;
    lock_ = edit.modified() ? QString() : lock;
    const auto showChangedText = [this] {
        if (edit_->isTyped()) whole_ = true; // A draft has been restored.
        if (isUpToDate()) {
            forgetFault();
            noticeNewText();
        } else {
            text_->keepSelectionDuring([this] { showDocument(); });
        }
        restorePlace();
        selectWantedMatch();
    };
    connect(&edit, &ZnodeEdit::documentChanged, this, showChangedText);
    connect(&edit, &ZnodeEdit::textEdited, this, [this, showChangedText] {
        if (!isReportingText_) showChangedText(); // The text was typed in the Children tab.
    });
    connect(&edit, &ZnodeEdit::changed, this, &ValueEditor::arrange);
    connect(&edit, &ZnodeEdit::saved, this, [this] {
        // The first text that is saved in an empty znode determines its syntax.
        if (reading().codecs.format == nullptr && !large()) text_->setSyntax(reading().syntax);
        forgetFault();
        markChangedLines();
        refresh();
    });
    connect(&edit, &ZnodeEdit::decodingFailed, this, &ValueEditor::showMessage);
    connect(&edit, &ZnodeEdit::validationFailed, this, &ValueEditor::showProblem);
    hex_->goToStart();
    showDocument();
    restorePlace();
    selectWantedMatch();
}

// Returns true if the text view already has the edit's text, as after "Save all". It then keeps its undo
// steps.
bool ValueEditor::isUpToDate() const {
    const bool isSmall = edit_->shown()->size() <= CodeEditor::kColouredBytes && text_->isWhole();
    return usesChips_ && isSmall && reading() == shownReading_ && text_->revealedText() == *edit_->shown();
}

void ValueEditor::showMessage(const QString& problem) {
    said_ = problem;
    saidIsProblem_ = true;
    refresh();
}

void ValueEditor::showProblem(const ValueProblem& problem) {
    pause_.stop(); // The pending check would replace this message.
    lookForTypedSecrets();

    ValueProblem shown = problem;
    shown.fault = onScreen(problem.fault);
    showFault(shown.fault, {});
    showMessage(notSavedText(shown, reading().syntax));
}

std::optional<Fault> ValueEditor::onScreen(const std::optional<Fault>& fault) const {
    if (!fault || text_->chips().size() == 0) return fault;
    return text_->chips().concealedFault(text_->text(), *fault);
}

void ValueEditor::setCaption(const QString& text, bool isEmphasised) {
    caption_->setText(text);
    caption_->setVisible(!text.isEmpty());
    if (text.isEmpty()) return;

    caption_->setProperty("quiet", !isEmphasised);
    caption_->style()->polish(caption_);
}

void ValueEditor::rememberPlace() {
    constexpr std::size_t kMaxPlaces = 200;
    if (!edit_ || underWay()) return;

    std::erase_if(*places_, [this](const auto& each) { return each.first == edit_->path(); });
    if (places_->size() == kMaxPlaces) places_->erase(places_->begin());
    places_->emplace_back(edit_->path(), text_->place());
}

// A place is used once, as soon as the text of its znode is displayed.
void ValueEditor::restorePlace() {
    if (underWay() || edit_->replacesUnseen()) return;

    const auto left =
        std::ranges::find_if(*places_, [this](const auto& each) { return each.first == edit_->path(); });
    if (left == places_->end()) return;
    text_->setPlace(left->second);
    places_->erase(left);
}

void ValueEditor::markChangesSince(std::shared_ptr<const zk::Buffer> earlier) {
    if (earlier == earlier_) return;
    earlier_ = std::move(earlier);
    markChangedLines();
}

// An edit is compared with its base, and an unedited value with the version from markChangesSince().
void ValueEditor::markChangedLines() {
    constexpr std::size_t kMaxMarkedLines = 5000;
    const bool isEdit = modified();
    const bool isComparable =
        edit_ && edit_->isText() &&
        (isEdit ? edit_->shown()->size() <= CodeEditor::kColouredBytes : earlier_ != nullptr);
    if (!isComparable) return text_->clearMarks();

    const auto earlier = isEdit ? std::make_shared<const zk::Buffer>(base()) : earlier_;
    const auto compare = [earlier, as = reading(), now = edit_->shown()] {
        const ValueDocument before(*earlier, as);
        return changesBetween(linesOf(before.text()), linesOf(*now));
    };
    const auto mark = [this, isEdit, earlier, now = edit_->shown()](const std::vector<Change>& changes) {
        if (!edit_ || now != edit_->shown() || (!isEdit && earlier != earlier_)) return;

        const std::vector<int> lines =
            text_->chips().size() > 0 ? text_->chips().concealedLines(text_->text()) : std::vector<int>();
        const auto markLine = [&](std::size_t number, CodeEditor::Mark kind) {
            const int line = number < lines.size() ? lines[number] : int(number);
            if (isEdit)
                text_->markEditedLine(line);
            else
                text_->markLine(line, kind);
        };

        // If lines were only removed, the line after them is marked.
        text_->clearMarks();
        std::size_t marked = 0;
        for (const Change& change : changes) {
            if (change.bFrom == change.bTo) markLine(change.bFrom, CodeEditor::Mark::Removed);
            for (std::size_t line = change.bFrom; line < change.bTo && ++marked <= kMaxMarkedLines; ++line)
                markLine(line, CodeEditor::Mark::Conflict);
        }
    };
    BackgroundTask::run(decodingCostOf(earlier->value_or("")) + edit_->shown()->size(), this, compare, mark);
}

// Pasting stores the same bytes only if the destination has the same codecs.
void ValueEditor::warnIfDecoded() {
    const zk::codecs::Chain& codecs = reading().codecs;
    const bool isUnwrapped = codecs.compression != nullptr || codecs.framing != nullptr;
    const bool isFormatted = codecs.format != nullptr && reading().face == Face::Text;
    if (!isUnwrapped && !isFormatted) return;

    showMessage(tr("This is the decoded value (%1). Pasted into a new znode, it would lose that encoding. To "
                   "copy the stored bytes, copy the znode, or choose Read as > Raw bytes.")
                    .arg(words()));
}

void ValueEditor::selectMatch(const std::string& path, const TextPattern& pattern) {
    wantedMatch_ = WantedMatch{path, pattern};
    selectWantedMatch();
}

// Searches only the displayed text, so that a match in a secret stays masked.
void ValueEditor::selectWantedMatch() {
    if (!wantedMatch_ || !edit_ || underWay()) return;
    const WantedMatch wanted = *std::exchange(wantedMatch_, std::nullopt);
    if (wanted.path != edit_->path() || reading().face != Face::Text) return;

    if (large() && !whole_) showWhole();
    text_->onceWhole([this, pattern = wanted.pattern] {
        const auto text = std::make_shared<const std::string>(text_->text());
        BackgroundTask::run(
            this, [text, pattern] { return findMatches(*text, pattern, 1); },
            [this, text](const auto& found) {
                if (!found || found->empty() || *text != text_->text()) return;
                text_->select(found->front());
                if (find_->isHidden()) text_->highlight(*found); // Without the focus, a selection is faint.
            });
    });
}

bool ValueEditor::eventFilter(QObject*, QEvent* event) {
    if (!edit_) return false;

    // Qt sends ShortcutOverride before it looks up a shortcut.
    const bool isClick = event->type() == QEvent::FocusIn &&
                         static_cast<QFocusEvent*>(event)->reason() == Qt::MouseFocusReason;
    if (isClick || event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress)
        Q_EMIT used(std::string(edit_->path()));

    // The text and hex views handle the Undo key themselves, but their history ends at a discarded edit.
    return event->type() == QEvent::KeyPress && static_cast<QKeyEvent*>(event)->matches(QKeySequence::Undo) &&
           edit_ && edit_->undoDiscard();
}

void ValueEditor::setLock(const QString& lock) {
    if (modified() && !lock.isEmpty()) return;
    lock_ = lock;
    arrange();
}

void ValueEditor::freeze() {
    rememberPlace();
    if (edit_) edit_->disconnect(this);
    edit_ = nullptr;
    text_->setReadOnly(true);
    hex_->setReadOnly(true);
}

// Puts what was read into the widgets, and what is typed on top of it.
void ValueEditor::showDocument() {
    said_.clear();
    pause_.stop();
    {
        const QSignalBlocker quietText(text_), quietHex(hex_);
        const ValueDocument& document = this->document();
        // The text of a format has "name: value" lines, which the YAML colours suit.
        text_->setSyntax(reading().codecs.format != nullptr ? Syntax::Yaml : reading().syntax);
        shownReading_ = reading();
        isMasked_ = hasTypedSecret_ = false;
        maskedSecrets_ = 0;
        text_->forgetChips();

        std::string_view text = document.text();
        if (!find_->isHidden()) whole_ = true; // Each match must be selectable.
        const bool isPreview = unbroken() || (large() && !whole_);
        if (isPreview) text = beginningOf(text, shownAtOnce_);
        usesChips_ = !isPreview && reading().face == Face::Text;
        if (usesChips_)
            text_->setText(withChips(text, {}));
        else if (document.isKnownToHaveNoSecret())
            text_->setText(text);
        else
            text_->setText(masked(text));
        if (isPreview && edit_)
            text_->setPreviewOf([whole = edit_->sharedDocument(), revealed = revealed_] {
                const bool needsMask = !revealed && !whole->isKnownToHaveNoSecret();
                return needsMask ? maskedText(*whole, whole->text()) : whole->text();
            });
        const bool hasHex =
            reading().face == Face::Hex && !isMasked_ && masked(document.content()) == document.content();
        hex_->setBytes(hasHex ? document.content() : std::string());
        if (reading().face == Face::Java)
            java_->setPlainText(fromUtf8(masked(outlineText(document.content()).toStdString())));
        if (reading().face == Face::Image) image_->show(document.content());
        if (edit_ && edit_->isTyped()) {
            const std::string typed =
                usesChips_ ? withChips(*edit_->shown(), edit_->concealed()) : masked(*edit_->shown());
            if (reading().face == Face::Hex)
                hex_->setBytes(isMasked_ ? std::string() : typed);
            else
                text_->replaceText(typed);
        }
        if (edit_ && edit_->replacesUnseen()) text_->goToEnd(); // The user may still be typing.
    }
    if (isMasked_) usesChips_ = false;
    noticeNewText();
}

void ValueEditor::noticeNewText() {
    text_->onceWhole([this] { noteChips(); });
    markChangedLines();
    find_->noticeNewText();
    arrange();
}

QString ValueEditor::textLock() const {
    if (!lock_.isEmpty()) return lock_;
    const qint64 size = qint64(document().text().size());
    if (underWay()) return tr("Reading %1\u2026").arg(sizeText(base() ? qint64(base()->size()) : 0));
    if (!document().textLockedBecause().isEmpty()) return document().textLockedBecause();
    if (unbroken())
        return tr("This value (%1) has a line that is too long to display, so only the beginning is shown. "
                  "Edit it in the hex view or in a file.")
            .arg(sizeText(size));
    if (large() && !whole_)
        return tr("Only the beginning of this value (%1) is shown. To edit it, click “Show all”.")
            .arg(sizeText(size));
    return {};
}

QString ValueEditor::lockedBecause() const {
    if (isMasked_) {
        const QString hidden = reading().face == Face::Hex
                                   ? tr("The bytes are hidden, because they contain a secret.")
                                   : tr("%Ln secrets are masked.", nullptr, maskedSecrets_);
        return oneAfterTheOther({hidden, reading().face == Face::Text ? textLock() : lock_});
    }
    switch (reading().face) {
    case Face::Text: return textLock();
    case Face::Hex: return lock_.isEmpty() ? document().bytesLockedBecause() : lock_;
    case Face::Image: return image_->problem().isEmpty() ? image_->words() : image_->problem();
    case Face::Java: return tr("The outline of Java objects is read-only.");
    }
    return {};
}

void ValueEditor::arrange() {
    const Face face = reading().face;
    stack_->setCurrentIndex(int(face));
    const bool isTextEditable = edit_ && !isMasked_ && textLock().isEmpty();
    text_->setReadOnly(!isTextEditable);
    find_->setEditable(isTextEditable && face == Face::Text);
    hex_->setReadOnly(!edit_ || isMasked_ || underWay() || !lock_.isEmpty() ||
                      !document().bytesLockedBecause().isEmpty());
    refresh();
}

void ValueEditor::refresh() {
    showWhole_->setVisible(reading().face == Face::Text && large() && !whole_ && !unbroken());

    QString note = said_.isEmpty() ? lockedBecause() : said_;
    if (reading().face == Face::Hex && note.isEmpty()) note = hex_->place();
    if (reading().face == Face::Hex && said_.isEmpty() && document().isDecoded())
        for (const zk::codecs::Codec* codec : {reading().codecs.framing, reading().codecs.compression})
            if (codec != nullptr)
                note += QStringLiteral(" \u00b7 ") + tr("Decoded from %1").arg(fromCore(codec->name));
    const auto number = reading().face == Face::Hex ? integerTextOf(hex_->bytes()) : std::nullopt;
    hex_->setToolTip(number ? timestampText(*number, 0) : QString());
    if (number) note += QStringLiteral(" \u00b7 ") + tr("Big-endian integer: %1").arg(fromUtf8(*number));
    if (said_.isEmpty() && !document().notice().isEmpty())
        note = note.isEmpty() ? document().notice() : document().notice() + QLatin1Char('\n') + note;

    if (const bool problem = !said_.isEmpty() && saidIsProblem_;
        problem != note_->property("problem").toBool()) {
        note_->setProperty("quiet", !problem);
        markAsProblem(*note_, problem);
    }

    note_->setText(note);
    note_->setVisible(!note.isEmpty());
    Q_EMIT stateChanged();
}

void ValueEditor::focusValue() {
    stack_->currentWidget()->setFocus();
}

void ValueEditor::undo() {
    focusValue();
    if (reading().face == Face::Text) text_->undo();
    if (reading().face == Face::Hex) hex_->undo();
}

QString ValueEditor::note() const {
    return note_->text();
}

void ValueEditor::forgetFault() {
    if (said_.isEmpty()) return;
    said_.clear();
    text_->markFault({});
    refresh();
}

void ValueEditor::edited() {
    if (!edit_ || isMasked_) return;
    forgetFault();
    pause_.start();
    isReportingText_ = true;
    edit_->type(reading().face == Face::Hex ? hex_->bytes() : text_->revealedText());
    isReportingText_ = false;

    const int before = maskedSecrets_;
    noteChips();
    if (maskedSecrets_ != before) refresh();
}

void ValueEditor::lookForFaults() {
    if (reading().face != Face::Text || !modified()) return;
    edit_->analyse(
        this, [as = reading()](const std::string& text) { return faultOf(text, as); },
        [this](const std::optional<Fault>& found) {
            const std::optional<Fault> fault = onScreen(found);
            text_->markFault(fault);
            showMessage(fault ? sentenceOf(*fault) : QString());
        });
}

void ValueEditor::showFault(const std::optional<Fault>& fault, const QString& note) {
    text_->markFault(fault);
    if (fault) text_->goTo(fault->line, fault->column);
    said_ = note;
    saidIsProblem_ = fault.has_value();
    refresh();
}

QString ValueEditor::text() const {
    if (!edit_) return QString::fromStdString(text_->maskedText());
    return reading().face == Face::Text ? QString::fromStdString(*edit_->shown())
                                        : fromUtf8(document().text());
}

void ValueEditor::read(const Reading& wanted, const ReadingChoice& chosen) {
    Reading next = wanted;
    next.isSecret = reading().isSecret;
    if (edit_ && !refusesToExposeSecret()) edit_->readAs(next, chosen);
}

void ValueEditor::takeText(std::string_view text) {
    if (isMasked_) revealSecrets();
    whole_ = true;
    arrange();
    text_->replaceText(text);
}

void ValueEditor::showWhole() {
    whole_ = true;
    showDocument();
}

} // namespace viv
