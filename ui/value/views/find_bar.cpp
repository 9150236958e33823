#include "ui/value/views/find_bar.h"

#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/page_layout.h"
#include "ui/common/views/style.h"
#include "ui/common/views/tab_order.h"
#include "ui/value/views/code_editor.h"

#include "matching/dialect.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>

namespace viv {
namespace {

// Asks for one line, and wraps only if the page is too narrow for that. It is centred vertically.
class FindOptionsRow : public PageRow {
  public:
    QSize sizeHint() const override {
        QSize size = minimumSize();
        size.setWidth(0);
        for (int index = 0; index < count(); ++index)
            size.rwidth() += itemAt(index)->sizeHint().width() + spacing();
        return size;
    }

    void setGeometry(const QRect& area) override {
        const int margin = std::max(0, (area.height() - heightForWidth(area.width())) / 2);
        PageRow::setGeometry(area.adjusted(0, margin, 0, -margin));
    }
};

} // namespace

FindBar::FindBar(CodeEditor& editor, QWidget* parent)
    : QWidget(parent), editor_(editor), count_(new QLabel(this)), message_(new QLabel(this)) {
    message_->setObjectName(QStringLiteral("findMessage"));
    message_->setWordWrap(true);
    message_->hide();

    auto* column = makeInnerColumn(this, 4);
    column->addLayout(makeFindRow());
    column->addWidget(makeReplaceRow());
    column->addWidget(message_);
    setTabOrder(searchText_, replacement_);
    keepOwnTabOrder(*this);

    connect(&editor_, &CodeEditor::textChanged, this, &FindBar::noticeNewText);
    hide();
}

QLayout* FindBar::makeFindRow() {
    searchText_ = new QLineEdit(this);
    searchText_->setObjectName(QStringLiteral("findWords"));
    searchText_->setPlaceholderText(tr("Find in this value"));
    searchText_->setAccessibleName(searchText_->placeholderText());
    searchText_->setClearButtonEnabled(true);
    searchText_->installEventFilter(this);
    count_->setObjectName(QStringLiteral("foundCount"));
    makeQuiet(*count_);

    const auto button = [this](const QString& text, const QString& tip) {
        auto* made = new QToolButton(this);
        made->setText(text);
        describeButton(*made, tip);
        made->setFocusPolicy(Qt::TabFocus);
        return made;
    };
    auto* before = button(QStringLiteral("\u2191"), tr("Previous match (Shift+F3)"));
    auto* next = button(QStringLiteral("\u2193"), tr("Next match (F3)"));
    matchCase_ = new QCheckBox(tr("Match cas&e"), this);
    matchCase_->setObjectName(QStringLiteral("findMatchCase"));
    wholeWord_ = new QCheckBox(tr("Wh&ole word"), this);
    wholeWord_->setObjectName(QStringLiteral("findWholeWord"));
    expression_ = new QCheckBox(tr("Re&gex"), this);
    expression_->setObjectName(QStringLiteral("findExpression"));
    expression_->setToolTip(tr("Use a regular expression. In the replacement, $1 inserts its first group."));
    auto* close = button({}, tr("Close the search (Esc)"));
    close->setIcon(icon(QStringLiteral("close")));

    const CommandSet set{*this, MenuSection::EditFind, CommandContext::Visible};
    set.addButton(*next, "value.nextMatch", tr("Next match"), "F3");
    set.addButton(*before, "value.previousMatch", tr("Previous match"), "Shift+F3");
    connect(before, &QToolButton::clicked, this, [this] { goToMatch(Move::Previous); });
    connect(next, &QToolButton::clicked, this, [this] { goToMatch(Move::Next); });
    connect(close, &QToolButton::clicked, this, &FindBar::dismiss);
    connect(searchText_, &QLineEdit::textChanged, this, [this] { search(Move::Nearest); });
    for (const QCheckBox* option : {matchCase_, wholeWord_, expression_})
        connect(option, &QCheckBox::toggled, this, [this] { search(Move::Nearest); });

    auto* options = new FindOptionsRow;
    for (QCheckBox* option : {matchCase_, wholeWord_, expression_})
        options->addWidget(option);

    auto* row = new QHBoxLayout;
    row->addWidget(searchText_, 1);
    for (QWidget* each : std::initializer_list<QWidget*>{count_, before, next})
        row->addWidget(each);
    row->addLayout(options);
    row->addWidget(close);
    return row;
}

QWidget* FindBar::makeReplaceRow() {
    replaceRow_ = new QWidget(this);
    replacement_ = new QLineEdit(replaceRow_);
    replacement_->setObjectName(QStringLiteral("replacement"));
    replacement_->setPlaceholderText(tr("Replace with"));
    replacement_->setAccessibleName(replacement_->placeholderText());
    replacement_->installEventFilter(this);

    auto* row = makeInnerRow(replaceRow_, 4);
    row->addWidget(replacement_, 1);
    replaceOne_ = appendButton(*row, tr("Replace"), "replaceOne");
    replaceAll_ = appendButton(*row, tr("Replace all"), "replaceAll");
    replaceAll_->setToolTip(tr("Replace all matches in this value (Ctrl+Enter)"));
    connect(replaceOne_, &QPushButton::clicked, this, [this] { replace(editor_.selection()); });
    connect(replaceAll_, &QPushButton::clicked, this, [this] { replace(std::nullopt); });
    return replaceRow_;
}

void FindBar::open(Mode mode) {
    // A selected match must not replace the expression that found it.
    const bool isMatch = matches_ && std::ranges::count(*matches_, editor_.selection()) > 0;
    const QString selected = editor_.selectedText();
    if (!isMatch && !selected.isEmpty() && !selected.contains(u'\n'))
        searchText_->setText(expression_->isChecked()
                                 ? fromUtf8(zk::matching::escapeRegex(selected.toStdString()))
                                 : selected);

    // A replacement matches case, unless the user turns that off afterwards.
    if (mode == Mode::Replace && !replaceRow_->isVisible()) matchCase_->setChecked(true);
    replaceRow_->setVisible(mode == Mode::Replace);
    show();
    searchText_->setFocus(Qt::ShortcutFocusReason);
    searchText_->selectAll();
    search(Move::Nearest);
}

void FindBar::dismiss() {
    task_.cancel();
    editor_.highlight({});
    hide();
    editor_.setFocus();
}

void FindBar::noticeNewText() {
    ++revision_;
    search(Move::None);
}

void FindBar::setEditable(bool editable) {
    replaceOne_->setEnabled(editable);
    replaceAll_->setEnabled(editable);
}

TextPattern FindBar::pattern() const {
    return {searchText_->text().toStdString(), expression_->isChecked(), !matchCase_->isChecked(),
            wholeWord_->isChecked()};
}

void FindBar::search(Move move) {
    task_.cancel();
    matches_.reset();
    pendingMove_ = move;
    if (isHidden()) return;

    showMessage({}, false);
    showCount();
    editor_.onceWhole([this] {
        if (isHidden()) return;

        const auto text = std::make_shared<const std::string>(editor_.completeText());
        if (!pattern().isRegex && text->size() <= BackgroundTask::kInlineBytes)
            return takeMatches(findMatches(*text, pattern(), kMaxMatches));
        task_.start(
            [text, wanted = pattern()](const auto&) { return findMatches(*text, wanted, kMaxMatches); },
            [this](const auto& found) { takeMatches(found); });
    });
}

void FindBar::takeMatches(const zk::Result<std::vector<TextRange>>& found) {
    if (!found) showMessage(fromCore(found.error().sentence()), true);
    matches_ = found ? *found : std::vector<TextRange>();

    const std::size_t displayedBytes = editor_.textSize();
    hiddenMatches_ = std::erase_if(*matches_, [=](TextRange match) { return match.end > displayedBytes; });
    if (hiddenMatches_ > 0)
        showMessage(tr("%Ln matches are in the part of the value that cannot be displayed.", nullptr,
                       int(hiddenMatches_)),
                    false);

    editor_.highlight(matches_.value());
    goToMatch(pendingMove_);
}

// Move::Nearest starts at the selection, so that typing more characters keeps the current match.
void FindBar::goToMatch(Move move) {
    pendingMove_ = move;
    if (!matches_ || matches_->empty() || move == Move::None) return showCount();

    const TextRange selected = editor_.selection();
    const auto nearest = std::ranges::lower_bound(*matches_, selected.begin, {}, &TextRange::begin);
    auto index = std::size_t(nearest - matches_->begin());
    if (move == Move::Next && nearest != matches_->end() && *nearest == selected) ++index;
    if (move == Move::Previous) index += matches_->size() - 1;

    editor_.select((*matches_)[index % matches_->size()]);
    showCount();
}

void FindBar::showCount() {
    if (searchText_->text().isEmpty()) return count_->clear();
    if (!matches_) return count_->setText(tr("searching…"));
    if (matches_->empty()) return count_->setText(hiddenMatches_ > 0 ? QString() : tr("not found"));

    const auto current = std::ranges::find(*matches_, editor_.selection());
    const QString number = current == matches_->end()
                               ? QStringLiteral("?")
                               : countText(std::size_t(current - matches_->begin()) + 1);
    const QString format =
        matches_->size() == kMaxMatches || hiddenMatches_ > 0 ? tr("%1 of at least %2") : tr("%1 of %2");
    count_->setText(format.arg(number, countText(matches_->size())));
}

void FindBar::showMessage(const QString& text, bool isProblem) {
    message_->setText(text);
    message_->setVisible(!text.isEmpty());
    markAsProblem(*message_, isProblem);
}

void FindBar::replace(std::optional<TextRange> only) {
    if (editor_.isReadOnly()) return;

    const auto text = std::make_shared<const std::string>(editor_.text());
    const std::size_t cost = pattern().isRegex ? zk::matching::kMaxReplacedBytes : text->size();
    BackgroundTask::run(
        cost, this,
        [text, only, wanted = pattern(), replacement = replacement_->text()] {
            return replaceMatches(*text, wanted, replacement, only);
        },
        [this, only, revision = revision_](const zk::Result<ReplacedText>& result) {
            if (revision != revision_ || editor_.isReadOnly())
                return showMessage(tr("Nothing was replaced, because the value has changed. Try again."),
                                   true);
            if (!result) return showMessage(fromCore(result.error().sentence()), true);
            applyReplacement(*result, only);
        });
}

void FindBar::applyReplacement(const ReplacedText& result, std::optional<TextRange> only) {
    if (result.count == 0) return goToMatch(Move::Nearest); // The user sees a match before it is replaced.
    if (longestLineOf(result.text) > CodeEditor::kLongestLine)
        return showMessage(tr("Nothing was replaced, because a line would be too long to display."), true);

    editor_.replaceText(result.text);
    editor_.select({result.end, result.end});
    if (only) return goToMatch(Move::Next);

    showMessage(tr("Replaced %Ln matches.", nullptr, int(result.count)), false);
    if (isAncestorOf(window()->focusWidget())) editor_.setFocus(); // Ctrl+Z now undoes the replacement.
}

bool FindBar::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return false;
    const auto* key = static_cast<QKeyEvent*>(event);
    if (key->key() == Qt::Key_Escape) {
        dismiss();
        return true;
    }
    if (key->key() != Qt::Key_Return && key->key() != Qt::Key_Enter) return false;

    if (watched == searchText_)
        goToMatch(key->modifiers().testFlag(Qt::ShiftModifier) ? Move::Previous : Move::Next);
    else
        (key->modifiers().testFlag(Qt::ControlModifier) ? replaceAll_ : replaceOne_)->click();
    return true;
}

} // namespace viv
