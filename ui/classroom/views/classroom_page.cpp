#include "ui/classroom/views/classroom_page.h"

#include "lesson/exercise.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/chart/views/history_plot.h"
#include "ui/chart/views/zxid_chart.h"
#include "ui/classroom/views/ensemble_actions.h"
#include "ui/classroom/views/exercise_bar.h"
#include "ui/classroom/views/note_line.h"
#include "ui/classroom/views/presenter.h"
#include "ui/classroom/views/presenter_bar.h"
#include "ui/classroom/views/recording_menu.h"
#include "ui/classroom/views/time_bar.h"
#include "ui/classroom/views/timeline_comparison.h"
#include "ui/classroom/views/timeline_view.h"
#include "ui/classroom/views/view_bar.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/question.h"
#include "ui/common/views/style.h"
#include "ui/common/views/success_message.h"
#include "ui/diagram/models/lesson_language.h"
#include "ui/labs/views/fault_bar.h"
#include "ui/lessons/views/lesson_bar.h"
#include "ui/lessons/views/lesson_menu.h"
#include "ui/replay/models/recorded_zxids.h"
#include "ui/slides/views/course_export.h"
#include "ui/slides/views/diagram_view.h"

#include <QAction>
#include <QApplication>
#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QSignalBlocker>
#include <QSpinBox>
#include <QSplitter>
#include <QStackedWidget>
#include <QStyleOptionSpinBox>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace viv {

namespace {

constexpr int kMostServers = 9, kMaxObservers = 3, kWidestName = 320;

// A spin box with flat arrows in the theme's colours. The application's style sheet has no arrows for one.
class ArrowSpinBox : public QSpinBox {
  public:
    explicit ArrowSpinBox(QWidget* parent) : QSpinBox(parent) {
        setStyleSheet(QStringLiteral("QSpinBox { padding-right: 0; } QSpinBox::up-button, "
                                     "QSpinBox::down-button { border: 0; width: 18px; }"));
    }

  protected:
    void paintEvent(QPaintEvent* event) override {
        QSpinBox::paintEvent(event);

        QStyleOptionSpinBox option;
        initStyleOption(&option);
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);

        for (const bool up : {true, false}) {
            const QRectF button = style()->subControlRect(
                QStyle::CC_SpinBox, &option, up ? QStyle::SC_SpinBoxUp : QStyle::SC_SpinBoxDown, this);
            const double tip = up ? -2 : 2;
            const QPointF centre = button.center() - QPointF(1, tip);
            const bool isEnabled = stepEnabled().testFlag(up ? StepUpEnabled : StepDownEnabled);
            painter.setPen(QPen(isEnabled ? themeOf(*this).text : themeOf(*this).line, 1.5));
            painter.drawPolyline(QPolygonF() << centre + QPointF(-4, -tip) << centre + QPointF(0, tip)
                                             << centre + QPointF(4, -tip));
        }
    }
};

} // namespace

namespace {
// In lower windows, the timeline of messages starts collapsed.
constexpr int kWindowHeightForLowerPart = 860;
// The height of the window's and the page's bars, with room for one banner.
constexpr int kHeightAroundDiagram = 262;
} // namespace

ClassroomPage::ClassroomPage(ClassroomModel& model, QWidget* parent)
    : QWidget(parent), model_(model), view_(new DiagramView(this)), timeline_(new TimelineView(this)),
      time_(new TimeBar(this)) {
    setObjectName(QStringLiteral("page"));
    setAttribute(Qt::WA_StyledBackground);

    empty_ = new QLabel(this);
    empty_->setAlignment(Qt::AlignCenter);
    empty_->setWordWrap(true);
    makeQuiet(*empty_);

    place_ = new QStackedWidget(this);
    place_->addWidget(empty_);
    place_->addWidget(makeWorkArea());
    done_ = new SuccessMessage(*place_);

    head_ = makeHead();
    fillMoreMenu();
    auto* column = makeInnerColumn(this, 0);
    bannerArea_ = new QWidget(this);
    makeInnerColumn(bannerArea_, 0);
    column->addWidget(bannerArea_);
    column->addWidget(head_);
    column->addWidget(place_, 1);
    column->addWidget(&actions_->question());

    faultArea_ = makeFaultArea();
    column->addWidget(faultArea_);
    presenterBar_ = new PresenterBar(*actions_, *view_, *this);
    column->addWidget(presenterBar_);

    connect(presenterBar_, &PresenterBar::stepRequested, time_, &TimeBar::step);
    connect(&time_->notes(), &NoteLine::removed, done_, [this](const std::function<void()>& putBack) {
        done_->showMessage(tr("The note was deleted."), putBack);
    });
    connect(time_, &TimeBar::forked, done_,
            [this](const QString& sentence) { done_->showMessage(sentence); });
    connect(time_, &TimeBar::comparisonRequested, this, [this](int ending) {
        showMessages(true);
        comparison_->beginWithEnding(*ensemble(), ending);
    });

    makePresenter();
    makeLessonBar(); // Its event filter must be the newer one, which sees the keys before the presenter's.
    column->addWidget(lessonBar_);
    makeExerciseBar();
    column->addWidget(exerciseBar_);
    addShortcuts();
    followModel();
}

// Creates the diagram between its bars, and below them the timeline of messages.
QWidget* ClassroomPage::makeWorkArea() {
    const auto stack = [](QWidget* parent, std::initializer_list<QWidget*> parts) {
        auto* column = makeInnerColumn(parent, 0);
        for (QWidget* each : parts)
            column->addWidget(each, column->count() == 1 ? 1 : 0);
        return parent;
    };

    work_ = new QSplitter(Qt::Vertical, place_);
    auto* upper = new QWidget(work_);
    viewBar_ = new ViewBar(*view_, upper);
    messages_ = new QWidget(work_);
    comparison_ = new TimelineComparison(*timeline_, messages_);
    work_->addWidget(stack(upper, {viewBar_, view_, time_}));
    static_cast<QBoxLayout*>(upper->layout())->addStretch();
    work_->addWidget(messages_);

    auto* timelines = new QHBoxLayout(messages_);
    timelines->setContentsMargins(0, 0, 0, 0);
    auto* primary = new QVBoxLayout;
    primary->setSpacing(0);
    primary->addWidget(makeFilters());
    primary->addWidget(timeline_, 1);
    timelines->addLayout(primary, 1);
    timelines->addWidget(comparison_, 1);

    chart_ = &view_->chart();
    connect(chart_, &ZxidChart::electionActivated, this, [this](Instant during) {
        if (model_.lab() != nullptr) replayElection(*model_.lab(), during);
    });

    // If a banner takes room from the page, the lower part gives way.
    work_->setStretchFactor(1, 1);
    work_->setHandleWidth(5);
    work_->setChildrenCollapsible(false);

    connect(view_, &DiagramView::messageRequested, timeline_, &TimelineView::open);
    return work_;
}

void ClassroomPage::fillMoreMenu() {
    QMenu& more = time_->moreMenu();
    more.addMenu(recordingMenu_->menu());
    showMessages_ = more.addAction(tr("Timeline of messages"), this, &ClassroomPage::showMessages);
    showMessages_->setObjectName(QStringLiteral("messages"));
    showMessages_->setCheckable(true);
}

void ClassroomPage::addShortcuts() {
    const CommandSet set{*this, MenuSection::ViewPages, CommandContext::Visible, tr("Classroom")};
    set.addButton(*lessons_, "classroom.lessons", withoutItsKey(lessons_->text()));
    set.add("classroom.present", tr("Start presentation mode"), "present", {},
            [this] { presenter_->begin(); });
    // A remote sends these two keys, so they work whichever widget in the window has the focus.
    set.add("classroom.next", tr("Step forward"), nullptr, "PgDown", [this] { step(true); });
    set.add("classroom.previous", tr("Step back"), nullptr, "PgUp", [this] { step(false); });
    // Space applies only to the painted views, because buttons need it themselves.
    QAction* const play = CommandSet{*view_, set.section, CommandContext::Focus, set.group}.add(
        "classroom.play", tr("Play or pause"), "play", "Space", [this] { time_->playOrPause(); });
    play->setShortcutContext(Qt::WidgetShortcut);
    timeline_->addAction(play);
}

void ClassroomPage::showProblemsOf(ConnectionTabs& tabs) {
    const auto update = [this, &tabs] {
        const auto index = std::size_t(model_.current());
        Session* session = index < model_.sources().size() ? model_.sources()[index].session.data() : nullptr;
        delete banner_;
        banner_ = session != nullptr ? tabs.makeBanner(session, bannerArea_) : nullptr;
        if (banner_ != nullptr) bannerArea_->layout()->addWidget(banner_);
    };
    connect(&model_, &ClassroomModel::currentChanged, this, update);
    update();
}

// Creates the toolbar, with the choice of ensemble and the actions on it.
QWidget* ClassroomPage::makeHead() {
    auto* head = new QFrame(this);
    head->setObjectName(QStringLiteral("toolbar"));

    which_ = new QComboBox(head);
    which_->setAccessibleName(tr("Ensemble to show"));
    which_->setToolTip(which_->accessibleName());
    which_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    which_->setMaximumWidth(kWidestName);

    const auto count = [head](int least, int most, const QString& name, const QString& prefix) {
        auto* box = new ArrowSpinBox(head);
        box->setRange(least, most);
        box->setPrefix(prefix + QLatin1Char(' '));
        box->setAccessibleName(name);
        box->setToolTip(name);
        return box;
    };
    voters_ = count(1, kMostServers, tr("Number of voting servers"), tr("Voters:"));
    observers_ = count(0, kMaxObservers, tr("Number of observers"), tr("Observers:"));

    lessons_ = makeLessonMenu(head);
    actions_ = new EnsembleActions(*view_, *this);
    recordingMenu_ = makeRecordingMenu();

    auto* row = new QHBoxLayout(head);
    row->setContentsMargins(12, 6, 12, 6);
    row->setSpacing(8);
    row->addWidget(which_);
    row->addWidget(voters_);
    row->addWidget(observers_);
    row->addWidget(lessons_);
    row->addSpacing(16);
    row->addWidget(actions_);
    row->addWidget(makePresentButton(head));

    connect(which_, &QComboBox::activated, this, [this](int index) {
        replaceEnsemble([this, index] {
            if (index < int(model_.sources().size())) model_.choose(index);
        });
    });
    for (QSpinBox* each : {voters_, observers_})
        connect(each, &QSpinBox::valueChanged, this, [this] {
            replaceEnsemble([this, voters = voters_->value(), observers = observers_->value()] {
                model_.setSize(voters, observers);
            });
        });
    return head;
}

LessonMenu* ClassroomPage::makeLessonMenu(QWidget* head) {
    auto* lessons = new LessonMenu(head);
    connect(lessons, &LessonMenu::chosen, this,
            [this](const zk::lesson::Lesson& chosen, const QString& place) {
                replaceEnsemble([this, chosen, place] { model_.teach(chosen, place); });
            });
    connect(lessons, &LessonMenu::reloaded, this, [this](const auto& saved, const QString& place) {
        const std::size_t step = std::min(lesson()->step(), saved.steps.size() - 1);
        replaceEnsemble([this, saved, place, step] { model_.teach(saved, place, step); });
    });

    connect(lessons, &LessonMenu::freePlayChosen, this,
            [this] { replaceEnsemble([this] { model_.choose(0); }); });
    connect(lessons, &LessonMenu::refused, this, &ClassroomPage::noticeRequested);
    connect(lessons, &LessonMenu::warned, this, &ClassroomPage::noticeRequested);
    connect(lessons, &LessonMenu::courseExportRequested, this,
            [this] { exportCourseInteractively(*this, model_.stage()); });
    return lessons;
}

RecordingMenu* ClassroomPage::makeRecordingMenu() {
    auto* records = new RecordingMenu(this);
    records->setModel(&model_);
    connect(view_, &DiagramView::viewChanged, records, [this, records] {
        records->setView(view_->view(), view_->showsChart() ? &view_->chart() : nullptr);
    });

    connect(records, &RecordingMenu::opened, this,
            [this](const auto& recorded, const QString& name) { model_.replay(*recorded, name); });
    connect(records, &RecordingMenu::compared, this, [this](const auto& other, const QString& name) {
        // Comparing keeps only the current ending of a simulation.
        const auto begin = [this, other, name] { compare(*other, name); };
        const bool losesNotes = ensemble() != nullptr && ensemble()->endings().hasNewNotes();
        if (losesNotes)
            recordingMenu_->confirmDiscard(begin);
        else
            begin();
    });

    connect(records, &RecordingMenu::written, this,
            [this](const QString& file) { done_->showMessage(tr("Saved to %1").arg(file)); });
    connect(records, &RecordingMenu::failed, this, &ClassroomPage::noticeRequested);
    return records;
}

QWidget* ClassroomPage::makeFaultArea() {
    auto* area = new QWidget(this);
    faults_ = new FaultBar(area);
    for (QPushButton* button : faults_->findChildren<QPushButton*>())
        button->setFocusPolicy(Qt::TabFocus); // A click must not take the keyboard away from the slide.
    auto* layout = new QVBoxLayout(area);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(faults_);
    area->hide();
    connect(faults_, &FaultBar::failed, done_, [this](const QString& message) {
        if (presenting_) done_->showMessage(message);
    });
    return area;
}

void ClassroomPage::setLabs(const std::vector<OpenLab*>& labs) {
    faults_->setLabs(labs);
    labs_.assign(labs.begin(), labs.end());
    for (const OpenLab* lab : labs)
        connect(lab, &OpenLab::changed, this, &ClassroomPage::arrange, Qt::UniqueConnection);
}

// The diagram shows the cut links of its own lab, so those need no banner during a presentation.
bool ClassroomPage::hasUndrawnFaults() const {
    return std::ranges::any_of(labs_, [this](const QPointer<OpenLab>& lab) {
        if (!lab || lab->ensemble() == nullptr) return false;
        const zk::ensemble::EnsembleView& view = lab->ensemble()->view();
        return view.faults != zk::ensemble::Faults() || (lab != model_.lab() && !view.cuts.empty());
    });
}

Question& ClassroomPage::question() {
    return actions_->question();
}

void ClassroomPage::makePresenter() {
    presenter_ = new Presenter(*this, *view_);
    presenter_->enlargeWhilePresenting(actions_->question());
    presenter_->enlargeWhilePresenting(*done_);
    presenter_->enlargeWhilePresenting(*faults_);

    connect(presenter_, &Presenter::stepRequested, this, &ClassroomPage::step);
    connect(presenter_, &Presenter::playRequested, time_, &TimeBar::playOrPause);
    connect(presenter_, &Presenter::moved, this, &ClassroomPage::takeFocus);
    connect(presenter_, &Presenter::aboutToMove, this, [this](bool presenting) {
        presenting_ = presenting;
        arrange();
    });

    // After a confirmation, Space must continue the playback instead of pressing the next button.
    connect(qApp, &QApplication::focusChanged, view_,
            [this, bar = QPointer(presenterBar_), prompt = QPointer(&question())](QWidget* previous,
                                                                                  QWidget* next) {
                if (!bar || !prompt || !prompt->isAncestorOf(previous)) return;
                const bool isAnswered = !prompt->isVisible();
                if (bar->isAncestorOf(next) || (isAnswered && actions_->isAncestorOf(next)))
                    view_->setFocus();
            });

    // The window that normally shows errors is covered during a presentation.
    connect(this, &ClassroomPage::noticeRequested, done_, [this](const QString& sentence) {
        if (presenting_) done_->showMessage(sentence);
    });
}

void ClassroomPage::makeLessonBar() {
    lessonBar_ = new LessonBar(*this, *view_);
    connect(lessonBar_, &LessonBar::nextLessonRequested, lessons_, &LessonMenu::openNext);
    connect(lessonBar_, &LessonBar::galleryRequested, lessons_, &QPushButton::click);
    connect(lessonBar_, &LessonBar::playRequested, time_, &TimeBar::playOrPause);
    actions_->addExperimentButtons(lessonBar_->experimentRow());
    connect(lessonBar_, &LessonBar::returnRequested, this, [this] {
        replaceEnsemble([this] {
            if (lesson() != nullptr) model_.teach(lesson()->lesson(), model_.lessonLabel(), lesson()->step());
        });
    });

    QAction& allControls = lessonBar_->allControls();
    connect(&allControls, &QAction::toggled, this, &ClassroomPage::arrange);
    connect(time_, &TimeBar::noteRequested, &allControls, [this, &allControls] {
        if (view_->followsLesson() && !presenting_) allControls.setChecked(true);
    });

    QMenu& more = lessonBar_->moreMenu();
    more.addAction(tr("Start presentation mode"), presenter_, &Presenter::begin);
    more.addMenu(recordingMenu_->menu());
    more.addAction(tr("Leave the lesson"), this, &ClassroomPage::leaveLesson)
        ->setObjectName(QStringLiteral("leaveLesson"));
}

void ClassroomPage::makeExerciseBar() {
    exerciseBar_ = new ExerciseBar(model_, *view_, *this);
    connect(lessonBar_, &LessonBar::exerciseRequested, this, [this] {
        replaceEnsemble([this, attempt = zk::lesson::beginAttempt(lesson()->lesson())] {
            model_.attempt(attempt, ClassroomModel::Servers::Simulated);
        });
    });
    connect(exerciseBar_, &ExerciseBar::nextLessonRequested, lessons_, &LessonMenu::openNext);
    connect(exerciseBar_, &ExerciseBar::galleryRequested, lessons_, &QPushButton::click);
    connect(exerciseBar_, &ExerciseBar::presentationRequested, presenter_, &Presenter::begin);
    connect(exerciseBar_, &ExerciseBar::saved, recordingMenu_, &RecordingMenu::written);
    connect(exerciseBar_, &ExerciseBar::failed, this, &ClassroomPage::noticeRequested);
}

// Shows the first lab or connection, or else a simulation.
void ClassroomPage::leaveLesson() {
    replaceEnsemble([this] {
        const auto& sources = model_.sources();
        model_.choose(sources.size() > 1 && (sources[1].lab || sources[1].session) ? 1 : 0);
        view_->setFocus(); // Space must pause the playback, and the lesson's buttons are about to be hidden.
    });
}

void ClassroomPage::leaveLessonFor(OpenLab* lab) {
    requestedLab_ = viewing_ ? nullptr : lab;
    if (!viewing_ || lesson() == nullptr) return;

    replaceEnsemble([this, wanted = QPointer(lab)] {
        if (!wanted) return;
        model_.choose(*wanted);
        view_->setFocus();
    });
}

QWidget* ClassroomPage::makePresentButton(QWidget* head) {
    auto* present = new QPushButton(tr("Present"), head);
    present->setToolTip(tr("Start presentation mode (F5); press Esc to leave it"));
    present->setObjectName(QStringLiteral("present"));
    present->setFocusPolicy(Qt::TabFocus);
    connect(present, &QPushButton::clicked, this, [this] { presenter_->begin(); });
    return present;
}

QWidget* ClassroomPage::makeFilters() {
    auto* bar = new QWidget(this);
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(16, 6, 16, 4);
    row->setSpacing(6);

    for (const auto& [category, text] :
         {std::pair(MessageCategory::Votes, tr("Votes")), std::pair(MessageCategory::Epoch, tr("Epoch")),
          std::pair(MessageCategory::Synchronisation, tr("Synchronisation")),
          std::pair(MessageCategory::Transactions, tr("Transactions"))}) {
        auto* button = new QToolButton(bar);
        button->setText(text);
        button->setCheckable(true);
        button->setChecked(true);
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QToolButton::toggled, timeline_,
                [this, category](bool on) { timeline_->setShown(category, on); });
        row->addWidget(button);
    }

    auto* servers = new QToolButton(bar);
    servers->setText(tr("Servers"));
    servers->setToolTip(tr("Choose which servers the timeline shows"));
    servers->setPopupMode(QToolButton::InstantPopup);
    servers->setFocusPolicy(Qt::TabFocus);
    auto* menu = new QMenu(servers);
    servers->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, timeline_, [this, menu] { timeline_->listServers(*menu); });

    row->addSpacing(8);
    row->addWidget(servers);
    row->addStretch(1);
    return bar;
}

// --- Following the model ---

ClassroomPage::~ClassroomPage() {
    if (viewing_) model_.removeViewer();
}

void ClassroomPage::followModel() {
    connect(&model_, &ClassroomModel::sourcesChanged, this, &ClassroomPage::showSources);
    connect(&model_, &ClassroomModel::currentChanged, this, &ClassroomPage::showCurrent);
    connect(&model_, &ClassroomModel::currentChanged, this, [this] { requestedLab_.clear(); });
    connect(&model_, &ClassroomModel::ensembleChanged, this, &ClassroomPage::showEnsemble);
    connect(&model_, &ClassroomModel::lessonChanged, this, &ClassroomPage::showLesson);
    connect(&model_, &ClassroomModel::actionRefused, this, &ClassroomPage::noticeRequested);
    // The Recording menu warns about unsaved notes only for recordings that were passed to its show().
    for (ClassroomEnsemble* each : {model_.hiddenRecording(), model_.ensemble()})
        recordingMenu_->show(each);
    recordingMenu_->show(nullptr);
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

// Calls `replace`, after a confirmation if unsaved notes or an experiment in a lesson would be lost. Only the
// recording of a simulation is discarded.
void ClassroomPage::replaceEnsemble(const std::function<void()>& replace) {
    const bool losesNotes = ensemble() != nullptr && ensemble()->isSimulated() && ensemble()->hasNewNotes();
    if (!losesNotes && (lesson() == nullptr || !lesson()->hasExperiment())) return replace();

    showCurrent(); // The toolbar must not show the new choice if the user declines.
    if (losesNotes) return recordingMenu_->confirmDiscard(replace);
    question().ask(
        tr("Discard your experiment? To keep it, first save it as a recording from the More menu."),
        tr("&Discard the experiment"), replace, Question::Focus::Takes);
}

void ClassroomPage::showEnsemble() {
    using enum ClassroomModel::Problem;
    comparison_->end();
    if (viewing_) present(ensemble());
    arrange();
    place_->setCurrentIndex(ensemble() != nullptr ? 1 : 0);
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
        connect(lesson(), &LessonPlayback::changed, viewBar_, &ViewBar::refresh);
        connect(lesson(), &LessonPlayback::changed, lessons_, [this, shown = lesson()] {
            if (shown->isAttempt() ? shown->isSolved() : shown->isFinished()) lessons_->markAsDone();
        });
        connect(ensemble(), &ClassroomEnsemble::userTookOver, this, &ClassroomPage::arrange);
    }
    lessons_->setCurrent(lesson() != nullptr ? &lesson()->lesson() : nullptr);
    lessonBar_->follow(showsAttempt() ? nullptr : lesson());
    view_->follow(lesson());
    viewBar_->setLessonTitle(lessonTitle());
    if (showsAttempt()) offerActions();
    showCurrent();
    arrange();
    if (lesson() != nullptr && isVisible()) takeFocus();
}

QString ClassroomPage::lessonTitle() const {
    if (lesson() == nullptr) return {};
    if (!showsAttempt()) return tr("%1: %2").arg(model_.lessonLabel(), plainTextOf(lesson()->lesson().title));

    const bool isReal = model_.attemptServers() == ClassroomModel::Servers::Real;
    return (isReal ? tr("Exercise on real servers: %1") : tr("Exercise: %1"))
        .arg(plainTextOf(lesson()->lesson().exercise.value().title()));
}

// An exercise has its own actions, and any other would be missing from the attempt.
void ClassroomPage::offerActions() {
    ClassroomEnsemble* const shown = viewing_ && !showsAttempt() ? ensemble() : nullptr;
    actions_->show(shown, shown != nullptr ? model_.lab() : nullptr);
}

// Shows and hides the parts of the page. A lesson and a presentation each have bars of their own.
void ClassroomPage::arrange() {
    const bool isTall = !presenting_ && window()->height() >= zoomed(kWindowHeightForLowerPart);
    const bool showsMessages =
        wantsMessages_.value_or(lesson() == nullptr && model_.lab() == nullptr && isTall);

    // The ensemble of a lesson appears a moment before the lesson does.
    const bool teaches = ensemble() != nullptr && ensemble()->isDrivenExternally();
    const bool isInLesson = teaches || lesson() != nullptr;
    const bool wantsControls = lessonBar_->allControls().isChecked() && !showsAttempt();
    const bool showsControls = !presenting_ && (!isInLesson || wantsControls);

    bannerArea_->setVisible(!presenting_);
    head_->setVisible(showsControls);
    time_->setVisible(showsControls);
    viewBar_->setVisible(!presenting_ || teaches);
    viewBar_->setShowsAllControls(showsControls);
    lessonBar_->setExperimentRowNeeded(!presenting_ && !showsControls);
    lessonBar_->allControls().setEnabled(!presenting_);
    faultArea_->setVisible(presenting_ && hasUndrawnFaults());
    presenterBar_->present(presenting_ && !teaches ? ensemble() : nullptr);
    time_->notes().setEnabled(!presenting_); // Otherwise its shortcut would start editing an invisible note.
    messages_->setVisible(!presenting_ && showsMessages);
    showMessages_->setChecked(showsMessages);
    shareHeight(!messages_->isHidden());
}

// The diagram's height follows from that of the window, which no banner changes.
void ClassroomPage::shareHeight(bool hasLowerPart) {
    const int room = std::max(window()->height() - zoomed(kHeightAroundDiagram), window()->height() / 2);
    view_->setHeightLimit(hasLowerPart || lesson() != nullptr ? QWIDGETSIZE_MAX : room);
    // The room for a banner is below the time bar, so that its buttons stay under the pointer.
    const bool expectsBanner = !hasLowerPart && !presenting_ && model_.lab() != nullptr;
    view_->setMaximumHeight(expectsBanner ? room : QWIDGETSIZE_MAX);

    const int height = hasLowerPart ? window()->height() : 0;
    if (std::exchange(sharedHeight_, height) == height || !hasLowerPart) return;
    // The splitter has its new size only after the pending layout.
    QTimer::singleShot(0, this, [this] {
        const int lower = work_->height() * 3 / 10;
        work_->setSizes({work_->height() - lower, lower});
    });
}

void ClassroomPage::showMessages(bool shown) {
    wantsMessages_ = shown;
    arrange();
}

void ClassroomPage::replayElection(const OpenLab& lab, std::optional<Instant> during) {
    replaceEnsemble([this, wanted = QPointer(&lab), during] {
        if (!wanted) return;
        if (model_.lab() != wanted) model_.choose(*wanted);
        if (model_.lab() != wanted) return;
        const Recording& recording = ensemble()->recording();
        const Replay* const election = during ? recording.electionAt(*during, std::chrono::seconds(1))
                                              : recording.electionAt(recording.end(), Duration::max());
        if (election != nullptr) return ensemble()->playback().playFrom(election->steps.front());
        Q_EMIT noticeRequested(during
                                   ? tr("This election is too old to be replayed.")
                                   : tr("This lab has no recent election. Crash its leader to start one."));
    });
}

void ClassroomPage::takeFocus() {
    if (!presenting_ && view_->followsLesson() && !showsAttempt())
        lessonBar_->takeFocus();
    else
        view_->setFocus();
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
    if (viewing)
        model_.addViewer();
    else
        model_.removeViewer();
    present(viewing ? ensemble() : nullptr);
    if (viewing && requestedLab_) leaveLessonFor(requestedLab_);
}

void ClassroomPage::present(ClassroomEnsemble* ensemble) {
    view_->show(ensemble);
    timeline_->show(ensemble);
    offerActions();
    recordingMenu_->show(ensemble);
    time_->show(ensemble);
    showChartOf(ensemble);
    Q_EMIT shownChanged();
}

// If there is a lesson, the step keys move through it, so that a remote can drive it. While it is suspended,
// they move through the experiment.
void ClassroomPage::step(bool forwards) {
    if (!view_->followsLesson())
        time_->step(forwards);
    else if (forwards && showsAttempt())
        exerciseBar_->goForward();
    else if (forwards)
        lessonBar_->goForward();
    else
        lesson()->goBack();
}

// Both recordings are aligned at their first LOOKING.
void ClassroomPage::compare(const zk::recording::Recorded& other, const QString& name) {
    if (ensemble() == nullptr) return;
    zk::recording::Recorded one = ensemble()->toRecorded(), second = other;
    const Instant moment = zk::recording::firstLooking(one);
    zk::recording::align(one, second);
    model_.replay(one, ensemble()->recording().isOver() ? model_.sources().back().name : tr("current run"));
    showMessages(true);
    comparison_->begin(*ensemble(), second, name);
    ensemble()->playback().seek(moment);
}

// --- The zxid chart ---
// The chart ends at the playback position, so that it does not reveal the result of a replay.

void ClassroomPage::showLabChart(OpenLab& lab, ClassroomEnsemble& shown) {
    const auto past = [lab = QPointer(&lab), source = QPointer(&shown)](std::chrono::seconds range) {
        if (!lab || !source) return zk::health::MetricHistory();
        return lab->progress().history(source->playback().moment(), range, std::chrono::seconds(20));
    };

    const auto follow = [this, past, lab = QPointer(&lab), &shown, wasLive = true]() mutable {
        const bool isLive = shown.playback().isFollowing();
        if (std::exchange(wasLive, isLive) != isLive) {
            chart_->setSource(isLive ? nullptr : std::function(past));
            chart_->follow(isLive ? lab.data() : nullptr, nullptr);
        }
    };

    connect(&shown.playback(), &Playback::changed, chartLink_.get(), follow);
    connect(&shown.playback(), &Playback::moved, chartLink_.get(), [this, &shown] {
        if (!shown.playback().isFollowing()) chart_->invalidate();
    });
}

void ClassroomPage::showChartOf(ClassroomEnsemble* shown) {
    chartLink_ = std::make_unique<QObject>();
    OpenLab* const lab = shown != nullptr ? model_.lab() : nullptr;
    chart_->setSource({});
    chart_->follow(lab, nullptr);
    chart_->setElectionsActivatable(lab != nullptr);
    if (shown == nullptr) return;
    if (lab != nullptr) return showLabChart(*lab, *shown);

    const auto replay = std::make_shared<std::optional<RecordedZxids>>();
    connect(&shown->playback(), &Playback::moved, chartLink_.get(), [this] { chart_->invalidate(); });
    connect(&shown->recording(), &Recording::changed, chartLink_.get(), [this, replay] {
        replay->reset();
        chart_->invalidate();
    });
    chart_->setSource([replay, source = QPointer(shown)](std::chrono::seconds range) {
        if (!source) return zk::health::MetricHistory();
        if (!*replay) replay->emplace(source->recording());
        return (*replay)->history(source->playback().moment(), range);
    });
}

} // namespace viv
