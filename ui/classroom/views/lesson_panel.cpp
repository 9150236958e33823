#include "ui/classroom/views/lesson_panel.h"

#include "ui/bridge/text.h"
#include "ui/classroom/views/lesson_question.h"
#include "ui/classroom/views/lesson_text.h"
#include "ui/common/views/style.h"

#include <QAction>
#include <QActionGroup>
#include <QApplication>
#include <QEvent>
#include <QLabel>
#include <QListWidget>
#include <QPainter>
#include <QPalette>
#include <QPixmap>
#include <QPushButton>
#include <QScrollArea>
#include <QSignalBlocker>
#include <QStringList>
#include <QVBoxLayout>

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace viv {

namespace {

constexpr int kPanelWidth = 300, kStepDot = 14, kPanelIndent = 16;
constexpr int kStepLines = 20; // The list of steps scrolls beyond this many lines of text.
constexpr double kTitleSize = 1.15;

// Returns a step's icon: a disc for a finished or current step, and a ring for a later one.
QIcon dot(const QColor& colour, bool filled, qreal ratio) {
    QPixmap picture(QSize(kStepDot, kStepDot) * ratio);
    picture.setDevicePixelRatio(ratio);
    picture.fill(Qt::transparent);
    QPainter painter(&picture);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(colour, 1.5));
    painter.setBrush(filled ? QBrush(colour) : QBrush());
    painter.drawEllipse(QRectF(1.5, 1.5, kStepDot - 3, kStepDot - 3));
    QIcon made(picture);
    made.addPixmap(picture, QIcon::Selected); // Prevents tinting when selected.
    return made;
}

} // namespace

LessonPanel::LessonPanel(QWidget& page)
    : QFrame(&page), place_(new QLabel(this)), title_(new QLabel(this)), text_(new QLabel),
      clients_(new QLabel), notice_(new QLabel), steps_(new QListWidget(this)),
      question_(new LessonQuestion(nullptr)), words_(new QScrollArea(this)), on_(new QPushButton(this)),
      answers_(new QActionGroup(this)) {
    setObjectName(QStringLiteral("sidebar"));
    setFixedWidth(kPanelWidth);
    makeCaption(*place_);
    QFont large = scaled(font(), kTitleSize);
    large.setBold(true);
    title_->setFont(large);
    for (QLabel* each : {title_, text_, clients_, notice_})
        each->setWordWrap(true);
    for (QWidget* each : std::initializer_list<QWidget*>{title_, text_, clients_, steps_})
        each->setObjectName(QStringLiteral("lesson")); // Marks the widget's text as lesson content.
    clients_->setFont(scaled(fixedFont(), 0.94));
    notice_->setProperty("problem", true);
    steps_->setAccessibleName(tr("Steps"));
    steps_->setFrameShape(QFrame::NoFrame);
    steps_->setWordWrap(true);
    steps_->setSpacing(2);
    steps_->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    steps_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    QPalette clear = steps_->palette();
    clear.setColor(QPalette::Base, Qt::transparent);
    steps_->setPalette(clear);
    for (const auto chosen : {&QListWidget::itemClicked, &QListWidget::itemActivated})
        connect(steps_, chosen, this, [this](QListWidgetItem* item) {
            if (play_) play_->show(std::size_t(steps_->row(item)));
        });
    auto* words = new QWidget;
    words->setObjectName(QStringLiteral("cards"));
    auto* wordsColumn = new QVBoxLayout(words);
    wordsColumn->setContentsMargins(0, 0, 0, 0);
    wordsColumn->setSpacing(12);
    for (QWidget* each : std::initializer_list<QWidget*>{text_, notice_, question_, clients_})
        wordsColumn->addWidget(each);
    wordsColumn->addStretch(1);
    // Qt runs the newest event filter first, so this one runs after the scroll area has seen the new size.
    words->installEventFilter(this);
    words_->setWidgetResizable(true);
    words_->setFrameShape(QFrame::NoFrame);
    words_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    words_->setWidget(words);
    words_->setAccessibleName(tr("Lesson text"));
    auto* line = new QFrame(this);
    line->setObjectName(QStringLiteral("hairline"));
    line->setFixedHeight(1);
    makePrimary(*on_);
    on_->setObjectName(QStringLiteral("continue"));
    setFocusProxy(on_);
    connect(on_, &QPushButton::clicked, this, &LessonPanel::goOn);
    connect(question_, &LessonQuestion::countingChanged, this, &LessonPanel::refresh);
    connect(question_, &LessonQuestion::counted, on_, [this] { on_->setFocus(); });
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(kPanelIndent, kPanelIndent, kPanelIndent, kPanelIndent);
    column->setSpacing(8);
    for (QWidget* each : std::initializer_list<QWidget*>{place_, title_, steps_, line})
        column->addWidget(each);
    column->addWidget(words_, 1);
    column->addWidget(on_);
    for (int key = 1; key <= int(zk::lesson::Question::kMostAnswers); ++key) {
        auto* action = new QAction(tr("Answer %1").arg(key), answers_);
        action->setShortcut(QKeySequence(Qt::Key_0 + key));
        action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
        connect(action, &QAction::triggered, this, [this, key] {
            if (play_) play_->answer(std::size_t(key) - 1);
        });
        page.addAction(action);
    }
    answers_->setEnabled(false);
    hide();
}

void LessonPanel::follow(LessonPlay* play, const QString& place) {
    if (play_) play_->disconnect(this);
    play_ = play;
    place_->setText(place);
    setVisible(play != nullptr);
    answers_->setEnabled(false);
    question_->follow(play);
    if (play == nullptr) return;
    connect(play, &LessonPlay::changed, this, &LessonPanel::refresh);
    title_->setText(textOf(play->lesson().title));
    listSteps();
    refresh();
    on_->setFocus();
}

void LessonPanel::listSteps() {
    steps_->clear();
    for (std::size_t each = 0; each < play_->lesson().steps.size(); ++each)
        new QListWidgetItem(steps_);
}

void LessonPanel::markSteps() {
    const Theme& theme = themeOf(*this);
    for (int row = 0; row < steps_->count(); ++row) {
        QListWidgetItem& item = *steps_->item(row);
        item.setText(play_->isSecret(std::size_t(row))
                         ? tr("Step %1").arg(row + 1)
                         : textOf(play_->lesson().steps[std::size_t(row)].title));
        const bool shown = std::size_t(row) == play_->step(), done = play_->isDone(std::size_t(row));
        item.setIcon(dot(shown  ? theme.accent
                         : done ? theme.leading
                                : theme.quiet,
                         shown || done, devicePixelRatioF()));
        QFont letters = font();
        letters.setBold(shown);
        item.setFont(letters);
        item.setForeground(shown || done ? theme.text : theme.quiet);
    }
    const QSignalBlocker quiet(steps_);
    steps_->setCurrentRow(int(play_->step()));
    fitSteps();
}

// Sizes the list to show all steps, including wrapped ones, up to kStepLines lines.
void LessonPanel::fitSteps() {
    layout()->activate();
    const QRect first = steps_->visualItemRect(steps_->item(0));
    const QRect last = steps_->visualItemRect(steps_->item(steps_->count() - 1));
    steps_->setFixedHeight(std::min(last.bottom() - first.top() + 1 + 2 * steps_->spacing(),
                                    kStepLines * fontMetrics().height()));
}

void LessonPanel::refresh() {
    if (!play_) return;
    const QWidget* const inUse = window()->focusWidget();
    markSteps();
    text_->setText(textOf(play_->shown().text));
    clients_->setText(saidByClients());
    clients_->setVisible(!clients_->text().isEmpty());
    const bool left = play_->isLeft(), over = play_->isOver();
    notice_->setText(left   ? tr("You changed the ensemble, so it no longer follows the lesson. You can keep "
                                   "experimenting or return to the lesson.")
                     : over ? fromCore(play_->problem())
                            : QString());
    notice_->setVisible(!notice_->text().isEmpty());
    question_->follow(left ? nullptr : play_.data());
    const bool waited = std::exchange(waits_, !left && play_->asks() && !play_->answered().revealed);
    answers_->setEnabled(waits_ && !question_->countsHands());
    on_->setText(left                      ? tr("&Back to the lesson")
                 : waits_                  ? tr("S&how the answer")
                 : over && play_->isLast() ? tr("Next &lesson")
                                           : tr("&Continue →"));
    // Moves the focus to the Continue button, however the answer was given.
    if (waited && !waits_ && (inUse == nullptr || question_->isAncestorOf(inUse))) on_->setFocus();
    if (waits_ && !waited && inUse == on_) question_->beginToCount();
}

// Returns the clients' commands and output as a transcript.
QString LessonPanel::saidByClients() const {
    QStringList lines;
    for (const auto& each : play_->said()) {
        const char* const sign = each.typed ? "> " : each.client.empty() ? "" : ": ";
        lines += fromUtf8(each.client + sign + each.text);
    }
    return lines.join(QLatin1Char('\n'));
}

void LessonPanel::goOn() {
    if (!play_) return;
    if (play_->isLeft()) return Q_EMIT returnRequested();
    if (play_->isOver() && play_->isLast() && !waits_) return Q_EMIT nextRequested();
    play_->goOn();
}

// If the text does not fit, scrolls to keep the question and its answer visible.
bool LessonPanel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize && question_->isVisibleTo(this))
        words_->ensureWidgetVisible(question_, 0, 0);
    return QFrame::eventFilter(watched, event);
}

void LessonPanel::changeEvent(QEvent* event) {
    QFrame::changeEvent(event);
    if (event->type() == QEvent::FontChange) { // The width grows at a third of the font's rate.
        const double zoom = font().pointSizeF() / QApplication::font().pointSizeF();
        setFixedWidth(qRound(kPanelWidth * (2 + zoom) / 3));
    }
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange) refresh();
}

} // namespace viv
