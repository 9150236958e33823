#include "ui/classroom/views/classroom_page.h"

#include "ui/bridge/text.h"
#include "ui/classroom/views/comparison.h"
#include "ui/classroom/views/diagram_view.h"
#include "ui/classroom/views/happened_view.h"
#include "ui/classroom/views/lesson_menu.h"
#include "ui/classroom/views/lesson_panel.h"
#include "ui/classroom/views/note_line.h"
#include "ui/classroom/views/presenter.h"
#include "ui/classroom/views/record_menu.h"
#include "ui/classroom/views/stage_acts.h"
#include "ui/classroom/views/time_bar.h"
#include "ui/classroom/views/view_bar.h"
#include "ui/chart/views/zxid_chart.h"

#include <QComboBox>
#include <QLabel>
#include <QSignalBlocker>
#include <QSpinBox>
#include <QStackedWidget>
#include <QToolButton>

#include <initializer_list>
#include <utility>

namespace viv {

namespace {
// On lower pages, the timeline of messages and the chart of a lab start collapsed.
constexpr int kPageHeightForMessages = 720, kPageHeightForChart = 560;
} // namespace

ClassroomPage::~ClassroomPage() {
    if (viewing_) model_.removeViewer();
}

void ClassroomPage::followModel() {
    connect(&model_, &ClassroomModel::sourcesChanged, this, &ClassroomPage::showSources);
    connect(&model_, &ClassroomModel::currentChanged, this, &ClassroomPage::showCurrent);
    connect(&model_, &ClassroomModel::ensembleChanged, this, &ClassroomPage::showEnsemble);
    connect(&model_, &ClassroomModel::lessonChanged, this, &ClassroomPage::showLesson);
    connect(&model_, &ClassroomModel::actionRefused, this, &ClassroomPage::said);
    // The Recording menu warns about unsaved notes only for recordings that were passed to its show().
    for (StagedEnsemble* each : {model_.hiddenRecording(), model_.staged()})
        records_->show(each);
    records_->show(nullptr);
    showSources();
    showEnsemble();
    showLesson();
}

void ClassroomPage::takeOver(const ClassroomPage& former) {
    lessons_->takeOver(*former.lessons_);
}

void ClassroomPage::showSources() {
    using Kind = ClassroomModel::Source::Kind;
    which_->clear();
    for (const ClassroomModel::Source& source : model_.sources()) {
        switch (source.kind) {
        case Kind::Simulated: which_->addItem(tr("Simulated ensemble")); break;
        case Kind::Lab: which_->addItem(tr("Lab: %1").arg(source.name)); break;
        case Kind::Remote: which_->addItem(tr("Connection: %1").arg(source.name)); break;
        case Kind::Recording: which_->addItem(tr("Replay: %1").arg(source.name)); break;
        }
    }
    showCurrent();
}

// The number of servers can be chosen only for a simulation without a lesson.
void ClassroomPage::showCurrent() {
    which_->setCurrentIndex(model_.current());
    const bool free = lesson() == nullptr && model_.current() == 0;
    for (const auto& [box, count] :
         {std::pair(voters_, model_.voters()), std::pair(observers_, model_.observers())}) {
        const QSignalBlocker blocker(box);
        box->setValue(count);
        box->setVisible(free);
    }
}

// Calls `replace`, after a confirmation if unsaved notes would be lost. The recording of a file or a lab is
// kept.
void ClassroomPage::replaceEnsemble(const std::function<void()>& replace) {
    if (staged() == nullptr || staged()->recording().isOver() || model_.lab() != nullptr ||
        !staged()->hasNewNotes())
        return replace();
    showCurrent(); // The toolbar must not show the new choice if the user declines.
    records_->letGo(replace);
}

void ClassroomPage::showEnsemble() {
    using enum ClassroomModel::Problem;
    comparison_->end();
    if (viewing_) present(staged());
    arrange();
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

void ClassroomPage::showLesson() {
    if (lesson() != nullptr) {
        wantsMessages_.reset();
        connect(lesson(), &LessonPlay::changed, viewBar_, &ViewBar::refresh);
    }
    lessons_->setCurrent(lesson() != nullptr ? &lesson()->lesson() : nullptr);
    panel_->follow(lesson(), model_.lessonPlace());
    view_->follow(lesson());
    viewBar_->refresh();
    showCurrent();
    arrange();
    if (lesson() != nullptr && isVisible()) takeFocus();
}

// Shows and hides the parts of the page. In presentation mode, only the view and the chart remain.
void ClassroomPage::arrange() {
    const bool showsChart = wantsChart_.value_or(model_.lab() != nullptr && height() >= kPageHeightForChart);
    const bool showsMessages =
        !showsChart && wantsMessages_.value_or(lesson() == nullptr && height() >= kPageHeightForMessages);
    for (QWidget* each : std::initializer_list<QWidget*>{head_, viewBar_, time_})
        each->setVisible(!presenting_);
    faultArea_->setVisible(presenting_);
    time_->notes().setEnabled(!presenting_); // Otherwise its shortcut would start editing an invisible note.
    panel_->setVisible(!presenting_ && lesson() != nullptr);
    chart_->setVisible(showsChart);
    viewBar_->chartButton().setChecked(showsChart);
    messages_->setVisible(!presenting_ && showsMessages);
    viewBar_->messagesButton().setChecked(showsMessages);
}

void ClassroomPage::showMessages(bool shown) {
    wantsMessages_ = shown;
    if (shown) wantsChart_ = false; // There is room for only one of the two.
    arrange();
}

void ClassroomPage::showChart(bool shown) {
    wantsChart_ = shown;
    wantsMessages_ = false;
    arrange();
}

void ClassroomPage::replayElection(const OpenLab& lab, std::optional<Instant> during) {
    replaceEnsemble([this, wanted = QPointer(&lab), during] {
        if (!wanted) return;
        if (model_.lab() != wanted) model_.choose(*wanted);
        if (model_.lab() != wanted) return;
        const Recording& recording = staged()->recording();
        const Election* const election = during ? recording.electionAt(*during, std::chrono::seconds(1))
                                                : recording.electionAt(recording.end(), Duration::max());
        if (election != nullptr) return staged()->playback().playFrom(election->steps.front());
        Q_EMIT said(during ? tr("This election is too old to be replayed.")
                           : tr("This lab has no recent election. Crash its leader to start one."));
    });
}

void ClassroomPage::takeFocus() {
    panel_->isVisible() ? panel_->takeFocus() : view_->setFocus();
}

// The presenter hides and shows this widget to move it to a window of its own. Those events must not add or
// remove a viewer of the model.
void ClassroomPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (!presenter_->isOn()) setViewing(true);
}

void ClassroomPage::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    if (!presenter_->isOn()) setViewing(false);
}

void ClassroomPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    arrange();
}

void ClassroomPage::setViewing(bool viewing) {
    if (viewing == viewing_) return;
    viewing_ = viewing;
    viewing ? model_.addViewer() : model_.removeViewer();
    present(viewing ? staged() : nullptr);
}

void ClassroomPage::present(StagedEnsemble* staged) {
    view_->show(staged);
    happened_->show(staged);
    acts_->show(staged, staged != nullptr ? model_.lab() : nullptr);
    records_->show(staged);
    time_->show(staged);
    showChartOf(staged);
    Q_EMIT shownChanged();
}

// If there is a lesson, the step keys move through it, so that a remote can drive it. Both keys return to a
// suspended lesson.
void ClassroomPage::step(bool forwards) {
    if (lesson() == nullptr) return time_->step(forwards);
    forwards || lesson()->isLeft() ? panel_->goOn() : lesson()->goBack();
}

// Both recordings are aligned at their first LOOKING.
void ClassroomPage::compare(const zk::recording::Recorded& other, const QString& name) {
    if (staged() == nullptr) return;
    zk::recording::Recorded one = staged()->kept(), second = other;
    const Instant moment = zk::recording::firstLooking(one);
    zk::recording::align(one, second);
    model_.replay(one, staged()->recording().isOver() ? model_.sources().back().name : tr("current run"));
    showMessages(true);
    comparison_->begin(*staged(), second, name);
    staged()->playback().seek(moment);
}

} // namespace viv
