#include "ui/lessons/views/lesson_bar.h"

#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/diagram/models/lesson_language.h"
#include "ui/lessons/models/lesson_question.h"

#include <QAction>
#include <QActionGroup>
#include <QDialog>
#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace viv {

LessonBar::LessonBar(QWidget& page, QWidget& view)
    : QWidget(&page), view_(view), status_(new ElidedLabel(this)), experimentBar_(new QWidget(this)),
      answers_(new QActionGroup(this)) {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(20, 2, 20, 8);
    row->setSpacing(6);

    back_ = appendButton(*row, tr("Previous"), "lessonPrevious");
    forward_ = appendButton(*row, {}, "continue");
    forward_->setToolTip(tr("Continue (Alt+C); Page down also works"));
    makePrimary(*forward_);

    status_->setObjectName(QStringLiteral("lessonStatus"));
    makeQuiet(*status_);
    row->addSpacing(8);
    row->addWidget(status_, 1);

    auto* actions = new QHBoxLayout(experimentBar_);
    actions->setContentsMargins(0, 0, 0, 0);
    actions->setSpacing(row->spacing());
    play_ = appendButton(*actions, {}, "experimentPlay");
    row->addWidget(experimentBar_);

    experiment_ = appendButton(*row, tr("Try it yourself"), "tryItYourself");
    experiment_->setToolTip(
        tr("Crash servers, cut links and write. You can return to this step afterwards."));
    gallery_ = appendButton(*row, tr("&Lessons…"), "otherLessons");
    more_ = appendButton(*row, tr("More"), "lessonMore");
    for (QPushButton* each : {back_, forward_, play_, experiment_, gallery_, more_}) {
        each->setFocusPolicy(Qt::TabFocus); // A click must not take the keyboard away from the slide.
        each->installEventFilter(this);
    }

    connect(back_, &QPushButton::clicked, this, [this] { lesson_->goBack(); });
    connect(forward_, &QPushButton::clicked, this, &LessonBar::pressMainButton);
    connect(play_, &QPushButton::clicked, this, &LessonBar::playRequested);
    connect(experiment_, &QPushButton::clicked, this, [this] { lesson_->startExperiment(); });
    connect(gallery_, &QPushButton::clicked, this, &LessonBar::galleryRequested);

    addShortcuts(page);
    makeMoreMenu();
    page.installEventFilter(this);
    view.installEventFilter(this);
    follow(nullptr);
}

void LessonBar::addShortcuts(QWidget& page) {
    const CommandSet set{page, MenuSection::ViewPages, CommandContext::Visible, tr("Classroom")};
    continue_ = set.add("lesson.continue", tr("Continue"), nullptr, "Alt+C", [this] { pressMainButton(); });

    countHands_ = set.add("lesson.countHands", tr("Count hands"), nullptr, "Alt+H", nullptr);
    countHands_->setCheckable(true);
    countHands_->setToolTip(tr("Enter how many students raised their hands for each answer (Alt+H)"));
    connect(countHands_, &QAction::toggled, this, [this](bool on) {
        if (lesson_) lesson_->setCountsHands(on);
    });

    for (std::size_t each = 0; each < zk::lesson::Question::kMostAnswers; ++each) {
        auto* action = new QAction(tr("Answer %1").arg(each + 1), answers_);
        action->setShortcut(QKeySequence(Qt::Key_A + int(each)));
        connect(action, &QAction::triggered, this, [this, each] {
            if (lesson_) lesson_->answer(each);
        });
    }
    page.addActions(answers_->actions());
}

void LessonBar::makeMoreMenu() {
    auto* menu = new QMenu(more_);
    more_->setMenu(menu);
    makeMenuButton(*more_);

    QMenu* const steps = menu->addMenu(tr("Steps"));
    steps->setObjectName(QStringLiteral("lesson")); // Marks the menu's text as lesson content.
    connect(steps, &QMenu::aboutToShow, this, [this, steps] { listSteps(*steps); });
    menu->addAction(tr("Show the step's text and output…"), this, &LessonBar::showStepText)
        ->setObjectName(QStringLiteral("showStepText"));
    menu->addAction(countHands_);

    allControls_ = menu->addAction(tr("Show all controls"));
    allControls_->setObjectName(QStringLiteral("allControls"));
    allControls_->setCheckable(true);
    connect(allControls_, &QAction::toggled, this, &LessonBar::refresh);
    menu->addSeparator();
}

QMenu& LessonBar::moreMenu() const {
    return *more_->menu();
}

QHBoxLayout& LessonBar::experimentRow() const {
    return *static_cast<QHBoxLayout*>(experimentBar_->layout());
}

void LessonBar::setExperimentRowNeeded(bool needed) {
    needsExperimentRow_ = needed;
    refresh();
}

// Choosing a step plays it again, so only the steps that have run are enabled.
void LessonBar::listSteps(QMenu& menu) {
    menu.clear();
    for (std::size_t step = 0; lesson_ && step < lesson_->lesson().steps.size(); ++step) {
        const QString title = withoutKeys(plainTextOf(lesson_->lesson().steps[step].title));
        const QString text = lesson_->isSecret(step) ? tr("Step %1").arg(step + 1)
                                                     : QStringLiteral("%1. %2").arg(step + 1).arg(title);
        QAction* const item = menu.addAction(text, this, [this, step] {
            if (lesson_) lesson_->show(step);
        });
        item->setCheckable(true);
        item->setChecked(step == lesson_->step());
        item->setEnabled(step < lesson_->played().size() && !lesson_->isSuspended());
    }
}

// A slide shrinks to fit a very long text, and has only each client's last command. This dialog scrolls.
void LessonBar::showStepText() {
    if (!lesson_) return;

    QStringList paragraphs = plainTextOf(lesson_->shown().text).split(u'\n'), transcript;
    if (lesson_->showsQuestion()) {
        const SlideQuestion question = questionOf(*lesson_);
        paragraphs << question.ask << question.answers.join(u'\n');
        if (question.revealed) paragraphs << question.why;
    }
    for (const zk::lesson::TranscriptLine& line : lesson_->clientOutput()) {
        const char* const afterName = line.client.empty() ? "" : ": ";
        transcript += fromUtf8(line.client + (line.typed ? "> " : afterName) + line.text);
    }
    paragraphs += transcript.join(u'\n');

    auto* dialog = new QDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Lesson text"));
    auto* text = new QPlainTextEdit(paragraphs.join(QLatin1String("\n\n")).trimmed(), dialog);
    text->setObjectName(QStringLiteral("lesson"));
    text->setAccessibleName(dialog->windowTitle());
    text->setReadOnly(true);
    text->setTabChangesFocus(true);
    auto* buttons = new QDialogButtonBox(dialog);
    addAcceptButton(*buttons, tr("Close"), "close");
    connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);

    auto* column = new QVBoxLayout(dialog);
    column->addWidget(text);
    column->addWidget(buttons);
    dialog->resize(zoomed(600), zoomed(380));
    dialog->open();
}

void LessonBar::follow(LessonPlayback* lesson) {
    if (lesson_) lesson_->disconnect(this);
    if (playback_) playback_->disconnect(this);
    lesson_ = lesson;
    playback_ = lesson != nullptr ? &lesson->playback() : nullptr;
    wasCounting_ = false;

    answers_->setEnabled(false);
    continue_->setEnabled(lesson != nullptr);
    countHands_->setEnabled(lesson != nullptr);
    setVisible(lesson != nullptr);
    if (lesson == nullptr) return;

    // A lesson that outlived the previous window has its own setting.
    countHands_->setChecked(countHands_->isChecked() || lesson->countsHands());
    lesson->setCountsHands(countHands_->isChecked());

    connect(lesson, &LessonPlayback::changed, this, &LessonBar::refresh);
    connect(playback_, &Playback::changed, this, &LessonBar::refreshPlayButton);
    refresh();
}

void LessonBar::pressMainButton() {
    if (lesson_ && lesson_->isSuspended()) return Q_EMIT returnRequested();
    goForward();
}

void LessonBar::goForward() {
    if (!lesson_) return;
    if (!lesson_->isFinished()) return lesson_->goForward();
    if (lesson_->lesson().exercise) return Q_EMIT exerciseRequested();
    Q_EMIT nextLessonRequested();
}

void LessonBar::takeFocus() {
    if (lesson_ && lesson_->isCounting())
        view_.setFocus();
    else
        forward_->setFocus();
}

void LessonBar::refresh() {
    if (!lesson_) return;

    // The focus must leave a button before it is hidden or disabled, or it would jump to the toolbar.
    const bool isSuspended = lesson_->isSuspended();
    const bool canGoBack = lesson_->step() > 0 || lesson_->showsQuestion();
    if (isSuspended && isAncestorOf(window()->focusWidget())) view_.setFocus();
    if (!canGoBack && back_->hasFocus()) forward_->setFocus();

    back_->setEnabled(canGoBack);
    for (QPushButton* each : {back_, experiment_})
        each->setVisible(!isSuspended);
    more_->setVisible(!isSuspended || needsExperimentRow_ || allControls_->isChecked());
    experimentBar_->setVisible(isSuspended && needsExperimentRow_);
    refreshPlayButton();
    gallery_->setVisible(!isSuspended && !allControls_->isChecked()); // The toolbar has the same button.
    forward_->setText(forwardText());
    status_->setText(statusText());

    refreshAnswerKeys();
    if (!std::exchange(wasCounting_, lesson_->isCounting()) && wasCounting_) view_.setFocus();
}

void LessonBar::refreshPlayButton() {
    play_->setText(playback_ && playback_->isPlaying() ? tr("Pause") : tr("Play"));
}

QString LessonBar::statusText() const {
    if (lesson_->isSuspended()) return tr("Right-click a server for more actions.");
    if (lesson_->isCounting()) return tr("Type each count, and press Tab to move to the next answer.");
    return tr("Step %1 of %2").arg(lesson_->step() + 1).arg(lesson_->lesson().steps.size());
}

QString LessonBar::forwardText() const {
    if (lesson_->isSuspended()) return tr("&Back to the lesson");
    if (lesson_->showsQuestion() && !lesson_->answered().revealed) return tr("Show the answer");
    if (!lesson_->isFinished()) return tr("Next");
    return lesson_->lesson().exercise ? tr("Start the exercise") : tr("Next lesson");
}

// While hands are counted, digits are counts and do not choose an answer.
void LessonBar::refreshAnswerKeys() {
    answers_->setEnabled(lesson_->showsQuestion() && lesson_->isUnanswered() && !lesson_->countsHands());
    if (!answers_->isEnabled()) return;

    const QStringList keys = questionOf(*lesson_).keys;
    const QList<QAction*> actions = answers_->actions();
    for (qsizetype each = 0; each < actions.size(); ++each) {
        QList<QKeySequence> shortcuts{QKeySequence(Qt::Key_A + int(each))}; // The letter always works.
        if (each < keys.size() && keys[each][0].isDigit()) shortcuts.prepend(QKeySequence(keys[each]));
        actions[each]->setShortcuts(shortcuts);
        actions[each]->setEnabled(each < keys.size());
    }
}

// Returns true if the key edits the counts of hands.
bool LessonBar::typeCount(int key) {
    if (key >= Qt::Key_0 && key <= Qt::Key_9)
        lesson_->typeDigit(key - Qt::Key_0);
    else if (key == Qt::Key_Backspace)
        lesson_->eraseDigit();
    else if (key == Qt::Key_Tab || key == Qt::Key_Return || key == Qt::Key_Enter)
        lesson_->countNext(lesson_->countedAnswer() + 1);
    else if (key == Qt::Key_Backtab)
        lesson_->countNext(lesson_->countedAnswer() + lesson_->shown().question.value().answers.size() - 1);
    else
        return false;
    return true;
}

// This sees the keys of the view and the bar's buttons, and those that the page's other children do not
// handle.
bool LessonBar::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress || !lesson_) return false;
    const auto& press = *static_cast<QKeyEvent*>(event);
    if (press.modifiers().testAnyFlags(Qt::AltModifier | Qt::ControlModifier | Qt::MetaModifier))
        return false;

    const int key = press.key();
    if (qobject_cast<QPushButton*>(watched) == nullptr) return lesson_->isCounting() && typeCount(key);

    // A button would use these keys to move the focus, which Tab also does.
    if (lesson_->isSuspended() || (key != Qt::Key_Right && key != Qt::Key_Left)) return false;
    if (key == Qt::Key_Right)
        goForward();
    else
        lesson_->goBack();
    return true;
}

} // namespace viv
