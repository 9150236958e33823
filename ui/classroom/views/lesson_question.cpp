#include "ui/classroom/views/lesson_question.h"

#include "ui/bridge/text.h"
#include "ui/classroom/views/lesson_text.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/plain_text.h"
#include "ui/common/views/style.h"

#include <QEvent>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QSpinBox>
#include <QStyleOptionButton>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace viv {

namespace {

constexpr int kMostHands = 999;
constexpr std::size_t kShort = 3; // Answers of at most this many characters share one row.

// A button that wraps its text to the available width.
class AnswerButton : public QPushButton {
  public:
    AnswerButton(QString words, QWidget* parent) : QPushButton(parent), words_(std::move(words)) {
        setText(withoutKeys(words_));
        setAccessibleName(words_);
    }

  protected:
    void resizeEvent(QResizeEvent* event) override {
        QPushButton::resizeEvent(event);
        wrap();
    }
    void changeEvent(QEvent* event) override {
        QPushButton::changeEvent(event);
        if (event->type() == QEvent::FontChange) wrap();
    }

  private:
    void wrap() {
        QStyleOptionButton option;
        initStyleOption(&option);
        const int room = style()->subElementRect(QStyle::SE_PushButtonContents, &option, this).width() -
                         (icon().isNull() ? 0 : iconSize().width() + 4);
        setText(withoutKeys(inLines(words_, font(), room)));
    }

    const QString words_;
};

QLabel* wrapped(QWidget* parent) {
    auto* label = new QLabel(parent);
    label->setWordWrap(true);
    label->setObjectName(QStringLiteral("lesson")); // Marks the label's text as lesson content.
    return label;
}

} // namespace

LessonQuestion::LessonQuestion(QWidget* parent)
    : QFrame(parent), question_(wrapped(this)), hands_(wrapped(this)), why_(wrapped(this)),
      counts_(new QToolButton(this)), grid_(new QGridLayout) {
    setObjectName(QStringLiteral("card"));
    auto* caption = new QLabel(tr("Before you continue"), this);
    makeCaption(*caption);
    makeQuiet(*hands_);
    counts_->setText(tr("Count hands"));
    counts_->setToolTip(tr(
        "Before you reveal the correct answer, enter how many students raised their hands for each option"));
    counts_->setCheckable(true);
    counts_->setFocusPolicy(Qt::TabFocus);
    connect(counts_, &QToolButton::toggled, this, [this] {
        arrange();
        beginToCount();
        Q_EMIT countingChanged();
    });
    grid_->setSpacing(8);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 10, 12, 10);
    column->setSpacing(8);
    column->addWidget(caption);
    column->addWidget(question_);
    column->addLayout(grid_);
    column->addWidget(counts_, 0, Qt::AlignLeft);
    column->addWidget(hands_);
    column->addWidget(why_);
    hide();
}

void LessonQuestion::follow(LessonPlay* play) {
    const bool asks = play != nullptr && play->asks();
    if (play != play_ || (asks && play->step() != step_)) {
        play_ = play;
        step_ = asks ? play->step() : SIZE_MAX;
        if (asks) ask();
    }
    setVisible(asks);
    if (asks) refresh();
}

void LessonQuestion::ask() {
    for (const Answer& each : answers_) {
        delete each.button;
        delete each.hands;
    }
    answers_.clear();
    const auto& asked = *play_->shown().question;
    question_->setText(textOf(asked.ask));
    for (std::size_t each = 0; each < asked.answers.size(); ++each)
        add(each);
    arrange();
}

void LessonQuestion::add(std::size_t choice) {
    const QString text = textOf(play_->shown().question->answers[choice]);
    auto* button = new AnswerButton(text, this);
    button->setToolTip(tr("Choose this answer (%1)").arg(choice + 1)); // The number is its shortcut.
    button->setMinimumWidth(36);
    button->setObjectName(QStringLiteral("lesson"));
    connect(button, &QPushButton::clicked, this, [this, choice] {
        if (play_) play_->answer(choice);
    });
    auto* hands = new QSpinBox(this);
    hands->setRange(0, kMostHands);
    hands->setButtonSymbols(QAbstractSpinBox::NoButtons);
    hands->setObjectName(QStringLiteral("lesson"));
    hands->setAccessibleName(tr("Hands raised for “%1”").arg(text));
    hands->setToolTip(hands->accessibleName());
    connect(hands, &QSpinBox::valueChanged, this, [this, choice](int count) {
        if (play_) play_->countHands(choice, count);
    });
    answers_.push_back({button, hands});
}

// Puts short answers in one row, unless each needs a field for counting hands.
void LessonQuestion::arrange() {
    const bool inARow = !countsHands() && std::ranges::all_of(answers_, [](const Answer& each) {
        return std::size_t(each.button->accessibleName().size()) <= kShort;
    });
    for (int column = 0; column < grid_->columnCount(); ++column)
        grid_->setColumnStretch(column, column == 0 && !inARow ? 1 : 0);
    for (int each = 0; each < int(answers_.size()); ++each) {
        const auto& [button, hands] = answers_[std::size_t(each)];
        grid_->removeWidget(button);
        grid_->removeWidget(hands);
        grid_->addWidget(button, inARow ? 0 : each, inARow ? each : 0);
        button->setSizePolicy(inARow ? QSizePolicy::Preferred : QSizePolicy::Ignored, QSizePolicy::Fixed);
        if (countsHands()) grid_->addWidget(hands, each, 1);
        hands->setVisible(countsHands());
    }
}

// Applies the card's font to the answers, which may have been created in presentation mode.
void LessonQuestion::applyFont() {
    for (const Answer& each : answers_)
        for (QWidget* one : std::initializer_list<QWidget*>{each.button, each.hands})
            one->setFont(font());
}

void LessonQuestion::changeEvent(QEvent* event) {
    QFrame::changeEvent(event);
    if (event->type() == QEvent::FontChange) applyFont();
}

bool LessonQuestion::countsHands() const {
    return counts_->isChecked();
}

void LessonQuestion::beginToCount() {
    if (!countsHands() || answers_.empty()) return;
    answers_.front().hands->setFocus(Qt::TabFocusReason); // Selects the old value for overwriting.
}

// Enter moves to the next field for the number of raised hands. In the last field, it emits counted().
void LessonQuestion::keyPressEvent(QKeyEvent* event) {
    const auto at = std::ranges::find_if(answers_, [](const Answer& each) { return each.hands->hasFocus(); });
    if ((event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter) || at == answers_.end())
        return QFrame::keyPressEvent(event);
    if (at + 1 == answers_.end()) return Q_EMIT counted();
    (at + 1)->hands->setFocus(Qt::TabFocusReason);
}

void LessonQuestion::refresh() {
    const LessonPlay::Answered& answered = play_->answered();
    const std::size_t right = play_->shown().question->right;
    for (std::size_t each = 0; each < answers_.size(); ++each) {
        const bool wrong = answered.revealed && answered.chosen == each && each != right;
        answers_[each].button->setIcon(wrong ? icon(QStringLiteral("close")) : QIcon());
        if (answered.revealed && each == right) makePrimary(*answers_[each].button);
    }
    applyFont(); // makePrimary() resets the button's font.
    counts_->setVisible(!answered.revealed);
    hands_->setText(handsTold());
    hands_->setVisible(!hands_->text().isEmpty());
    why_->setText(told());
    why_->setVisible(answered.revealed);
}

// Returns the verdict followed by the explanation.
QString LessonQuestion::told() const {
    const auto& asked = *play_->shown().question;
    const QString right = textOf(asked.answers[asked.right]), why = textOf(asked.why);
    const auto chosen = play_->answered().chosen;
    return chosen == asked.right ? tr("Correct. %1").arg(why)
                                 : tr("The correct answer is “%1”. %2").arg(right, why);
}

// Returns a summary such as "Hands raised: 24 (17 for “3”, 7 for “5”)".
QString LessonQuestion::handsTold() const {
    int all = 0;
    QString each;
    for (const auto& [choice, hands] : play_->answered().hands) {
        if (hands == 0) continue;
        all += hands;
        const QString one =
            tr("%1 for “%2”").arg(hands).arg(textOf(play_->shown().question->answers[choice]));
        each = each.isEmpty() ? one : tr("%1, %2").arg(each, one);
    }
    return all == 0 ? QString() : tr("Hands raised: %1 (%2)").arg(all).arg(each);
}

} // namespace viv
