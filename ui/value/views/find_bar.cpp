#include "ui/value/views/find_bar.h"

#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/value/views/code_editor.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

namespace viv {

FindBar::FindBar(CodeEditor& editor, QWidget* parent)
    : QWidget(parent), editor_(editor), searchText_(new QLineEdit(this)),
      matchCase_(new QCheckBox(tr("Match cas&e"), this)), count_(new QLabel(this)) {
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
    auto* close = button({}, tr("Close the search (Esc)"));
    close->setIcon(icon(QStringLiteral("close")));
    const CommandSet set{*this, MenuSection::EditFind, CommandContext::Visible};
    set.addButton(*next, "value.nextMatch", tr("Next match"), "F3");
    set.addButton(*before, "value.previousMatch", tr("Previous match"), "Shift+F3");
    connect(before, &QToolButton::clicked, this, [this] { step(false); });
    connect(next, &QToolButton::clicked, this, [this] { step(true); });
    connect(close, &QToolButton::clicked, this, &FindBar::close);
    connect(searchText_, &QLineEdit::textChanged, this, &FindBar::search);
    connect(matchCase_, &QCheckBox::toggled, this, &FindBar::search);
    connect(&editor_, &CodeEditor::foundMore, this, &FindBar::updateCount);
    connect(&editor_, &CodeEditor::textChanged, this,
            [this] { direction_.reset(); }); // Do not jump while editing.
    auto* row = makeInnerRow(this, 4);
    row->addWidget(searchText_, 1);
    row->addWidget(count_);
    for (QWidget* each : std::initializer_list<QWidget*>{before, next, matchCase_, close})
        row->addWidget(each);
    hide();
}

void FindBar::open() {
    show();
    if (const QString marked = editor_.selectedText();
        !marked.isEmpty() && !marked.contains(QLatin1Char('\n')))
        searchText_->setText(marked);
    searchText_->setFocus(Qt::ShortcutFocusReason);
    searchText_->selectAll();
    search();
}

void FindBar::close() {
    editor_.lookFor({}, false);
    hide();
    editor_.setFocus();
}

// Searches from the current position, so that typing more characters keeps the current match.
void FindBar::search() {
    goToMatch(CodeEditor::Way::Here);
}

void FindBar::step(bool forward) {
    goToMatch(forward ? CodeEditor::Way::Forward : CodeEditor::Way::Back);
}

void FindBar::goToMatch(CodeEditor::Way way) {
    direction_ = way;
    matchNumber_ = 0;
    editor_.lookFor(searchText_->text(), matchCase_->isChecked());
    updateCount();
}

void FindBar::updateCount() {
    if (direction_) matchNumber_ = editor_.goToFound(*direction_);
    if (matchNumber_ > 0) direction_.reset();
    const QString place = countText(std::size_t(matchNumber_)), all = countText(std::size_t(editor_.found()));
    count_->setText(searchText_->text().isEmpty()              ? QString()
                    : editor_.isLooking()                      ? tr("%1 so far\u2026").arg(all)
                    : editor_.found() == 0                     ? tr("not found")
                    : editor_.found() == CodeEditor::kMaxFound ? tr("%1 of at least %2").arg(place, all)
                                                               : tr("%1 of %2").arg(place, all));
}

bool FindBar::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return QWidget::eventFilter(watched, event);
    const auto* key = static_cast<QKeyEvent*>(event);
    if (key->key() == Qt::Key_Escape) {
        close();
        return true;
    }
    if (key->key() != Qt::Key_Return && key->key() != Qt::Key_Enter)
        return QWidget::eventFilter(watched, event);
    step(!(key->modifiers() & Qt::ShiftModifier));
    return true;
}

} // namespace viv
