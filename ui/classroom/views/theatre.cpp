#include "ui/classroom/views/theatre.h"

#include "ui/bridge/text.h"
#include "ui/classroom/views/comparison.h"
#include "ui/classroom/views/happened_view.h"
#include "ui/classroom/views/lesson_menu.h"
#include "ui/classroom/views/lesson_panel.h"
#include "ui/classroom/views/presenter.h"
#include "ui/classroom/views/record_menu.h"
#include "ui/classroom/views/stage_acts.h"
#include "ui/classroom/views/stage_view.h"
#include "ui/classroom/views/time_bar.h"
#include "ui/classroom/views/vote_panel.h"
#include "ui/classroom/views/znode_panel.h"

#include <QComboBox>
#include <QLabel>
#include <QSpinBox>
#include <QStackedWidget>

namespace viv {

Theatre::~Theatre() {
    if (viewing_) model_.removeViewer();
}

void Theatre::followModel() {
    connect(&model_, &ClassroomModel::sourcesChanged, this, &Theatre::showSources);
    connect(&model_, &ClassroomModel::currentChanged, this, &Theatre::showCurrent);
    connect(&model_, &ClassroomModel::ensembleChanged, this, &Theatre::showEnsemble);
    connect(&model_, &ClassroomModel::lessonChanged, this, &Theatre::showLesson);
    connect(&model_, &ClassroomModel::actionRefused, this, &Theatre::said);
    // The Recording menu warns about unsaved notes only for recordings that were passed to its show().
    for (StagedEnsemble* each : {model_.hiddenRecording(), model_.staged()})
        records_->show(each);
    records_->show(nullptr);
    showSources();
    showEnsemble();
    showLesson();
}

void Theatre::takeOver(const Theatre& former) {
    lessons_->takeOver(*former.lessons_);
}

void Theatre::showSources() {
    using Kind = ClassroomModel::Source::Kind;
    which_->clear();
    for (const ClassroomModel::Source& source : model_.sources()) {
        switch (source.kind) {
        case Kind::Simulated: which_->addItem(tr("Simulated ensemble")); break;
        case Kind::Lab: which_->addItem(tr("Lab: %1").arg(source.name)); break;
        case Kind::Remote: which_->addItem(tr("Connection: %1").arg(source.name)); break;
        case Kind::Recording: which_->addItem(tr("Recording: %1").arg(source.name)); break;
        }
    }
    showCurrent();
}

// The number of servers can be chosen only for a simulation without a lesson.
void Theatre::showCurrent() {
    which_->setCurrentIndex(model_.current());
    const bool free = lesson() == nullptr && model_.current() == 0;
    voters_->setVisible(free);
    observers_->setVisible(free);
}

void Theatre::showEnsemble() {
    using enum ClassroomModel::Problem;
    comparison_->end();
    if (viewing_) present(staged());
    place_->setCurrentIndex(staged() != nullptr ? 1 : 0);
    switch (model_.problem()) {
    case None: return empty_->clear();
    case Closed:
        return empty_->setText(
            tr("The lab or connection was closed. Choose another ensemble from the list above."));
    case LabNotOpen: return empty_->setText(tr("The lab is not open yet."));
    case Refused: return empty_->setText(fromCore(model_.refusal()));
    }
}

void Theatre::showLesson() {
    panel_->follow(lesson(), model_.lessonPlace());
    znodes_->follow(lesson());
    showCurrent();
    const auto hush = [this] { votes_->setPredicts(lesson() == nullptr || !lesson()->keepsQuiet()); };
    if (lesson() != nullptr) connect(lesson(), &LessonPlay::changed, votes_, hush);
    hush();
}

// The presenter hides and shows this widget to move it to a window of its own. Those events must not add or
// remove a viewer of the model.
void Theatre::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (!presenter_->isOn()) setViewing(true);
}

void Theatre::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    if (!presenter_->isOn()) setViewing(false);
}

void Theatre::setViewing(bool viewing) {
    if (viewing == viewing_) return;
    viewing_ = viewing;
    viewing ? model_.addViewer() : model_.removeViewer();
    present(viewing ? staged() : nullptr);
}

void Theatre::present(StagedEnsemble* staged) {
    view_->show(staged);
    votes_->show(staged);
    happened_->show(staged);
    acts_->show(staged);
    records_->show(staged);
    time_->show(staged);
}

// In presentation mode, the step keys move through the lesson if there is one, so that a remote can drive it.
void Theatre::step(bool forwards) {
    if (!presenter_->isOn() || lesson() == nullptr || lesson()->isLeft()) return time_->step(forwards);
    forwards ? lesson()->goOn() : lesson()->goBack();
}

// Both recordings are aligned at their first LOOKING.
void Theatre::compare(const zk::recording::Recorded& other, const QString& name) {
    if (staged() == nullptr) return;
    zk::recording::Recorded one = staged()->kept(), second = other;
    const Instant moment = zk::recording::firstLooking(one);
    zk::recording::align(one, second);
    model_.replay(one, staged()->recording().isOver() ? model_.sources().back().name : tr("current run"));
    comparison_->begin(*staged(), second, name);
    staged()->playback().seek(moment);
}

} // namespace viv
