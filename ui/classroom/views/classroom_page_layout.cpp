// Creates the widgets of the classroom page, lays them out and connects them.
#include "ui/bridge/text.h"
#include "ui/classroom/views/classroom_page.h"
#include "ui/classroom/views/comparison.h"
#include "ui/classroom/views/course_export.h"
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
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/question.h"
#include "ui/common/views/quiet_message.h"
#include "ui/common/views/style.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/labs/views/fault_bar.h"
#include "ui/chart/views/zxid_chart.h"

#include <QAction>
#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QSpinBox>
#include <QSplitter>
#include <QStackedWidget>
#include <QStyleOptionSpinBox>
#include <QToolButton>
#include <QVBoxLayout>

#include <initializer_list>
#include <utility>

namespace viv {

namespace {

constexpr int kMostServers = 9, kMostObservers = 3, kWidestName = 320;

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

ClassroomPage::ClassroomPage(ClassroomModel& model, QWidget* parent)
    : QWidget(parent), model_(model), panel_(new LessonPanel(*this)), view_(new DiagramView(this)),
      happened_(new HappenedView(this)), time_(new TimeBar(this)) {
    setObjectName(QStringLiteral("page"));
    setAttribute(Qt::WA_StyledBackground);
    empty_ = new QLabel(this);
    empty_->setAlignment(Qt::AlignCenter);
    empty_->setWordWrap(true);
    makeQuiet(*empty_);
    place_ = new QStackedWidget(this);
    place_->addWidget(empty_);
    place_->addWidget(makeWorkArea());
    done_ = new QuietMessage(*place_);
    head_ = makeHead();
    auto* column = makeInnerColumn(this, 0);
    column->addWidget(head_);
    column->addWidget(&acts_->question());
    auto* page = new QHBoxLayout;
    page->setSpacing(0);
    page->addWidget(panel_);
    page->addWidget(place_, 1);
    column->addLayout(page, 1);
    faultArea_ = makeFaultArea();
    column->addWidget(faultArea_);
    connect(panel_, &LessonPanel::nextRequested, lessons_, &LessonMenu::openNext);
    connect(panel_, &LessonPanel::returnRequested, this, [this] {
        replaceEnsemble([this] {
            if (lesson() != nullptr) model_.teach(lesson()->lesson(), model_.lessonPlace(), lesson()->step());
        });
    });
    connect(&time_->notes(), &NoteLine::removed, done_, [this](const std::function<void()>& putBack) {
        done_->tell(tr("The note was deleted."), putBack);
    });
    connect(time_, &TimeBar::forked, done_, [this](const QString& sentence) { done_->tell(sentence); });
    connect(time_, &TimeBar::comparisonRequested, this, [this](int ending) {
        showMessages(true);
        comparison_->beginWithEnding(*staged(), ending);
    });
    makePresenter();
    addShortcuts();
    followModel();
}

// Creates the diagram between its bars, and below them the timeline of messages or the chart.
QWidget* ClassroomPage::makeWorkArea() {
    const auto stack = [](QWidget* parent, std::initializer_list<QWidget*> parts) {
        auto* column = makeInnerColumn(parent, 0);
        for (QWidget* each : parts)
            column->addWidget(each, column->count() == 1 ? 1 : 0);
        return parent;
    };
    auto* work = new QSplitter(Qt::Vertical, this);
    viewBar_ = new ViewBar(*view_, this);
    messages_ = new QWidget(this);
    comparison_ = new Comparison(*happened_, messages_);
    work->addWidget(stack(new QWidget(this), {viewBar_, view_, time_}));
    work->addWidget(stack(messages_, {makeFilters(), happened_, comparison_}));
    static_cast<QBoxLayout*>(messages_->layout())->setStretchFactor(comparison_, 1);
    chart_ = new ZxidChart(this);
    connect(chart_, &ZxidChart::electionActivated, this, [this](Instant during) {
        if (model_.lab() != nullptr) replayElection(*model_.lab(), during);
    });
    work->addWidget(chart_);
    connect(&viewBar_->chartButton(), &QToolButton::clicked, this, &ClassroomPage::showChart);
    work->setSizes({780, 300, 360});
    work->setHandleWidth(5);
    work->setChildrenCollapsible(false);
    connect(&viewBar_->messagesButton(), &QToolButton::clicked, this, &ClassroomPage::showMessages);
    connect(view_, &DiagramView::messageRequested, happened_, &HappenedView::open);
    return work;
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
    happened_->addAction(play);
}

void ClassroomPage::showProblemsOf(ConnectionTabs& tabs) {
    const auto update = [this, &tabs] {
        const auto index = std::size_t(model_.current());
        Session* session = index < model_.sources().size() ? model_.sources()[index].session.data() : nullptr;
        delete std::exchange(banner_, session != nullptr ? tabs.makeBanner(session, this) : nullptr);
        if (banner_ != nullptr) static_cast<QBoxLayout*>(layout())->insertWidget(0, banner_);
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
    observers_ = count(0, kMostObservers, tr("Number of observers"), tr("Observers:"));
    lessons_ = makeLessonMenu(head);
    acts_ = new StageActs(*view_, *this);
    records_ = makeRecords(head);
    auto* row = new QHBoxLayout(head);
    row->setContentsMargins(12, 6, 12, 6);
    row->setSpacing(8);
    row->addWidget(which_);
    row->addWidget(voters_);
    row->addWidget(observers_);
    row->addWidget(lessons_);
    row->addSpacing(16);
    row->addWidget(acts_);
    row->addWidget(records_);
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
    connect(lessons, &LessonMenu::refused, this, &ClassroomPage::said);
    connect(lessons, &LessonMenu::warned, this, &ClassroomPage::said);
    connect(lessons, &LessonMenu::courseExportRequested, this,
            [this] { exportCourseInteractively(*this, model_.stage()); });
    return lessons;
}

RecordMenu* ClassroomPage::makeRecords(QWidget* head) {
    auto* records = new RecordMenu(head);
    records->setModel(&model_);
    connect(view_, &DiagramView::viewChanged, records, [this, records] { records->setView(view_->view()); });
    connect(records, &RecordMenu::opened, this,
            [this](const auto& recorded, const QString& name) { model_.replay(*recorded, name); });
    connect(records, &RecordMenu::compared, this, [this](const auto& other, const QString& name) {
        // Comparing keeps only the current ending of a simulation.
        const auto begin = [this, other, name] { compare(*other, name); };
        const bool losesNotes = staged() != nullptr && staged()->endings().hasNewNotes();
        losesNotes ? records_->letGo(begin) : begin();
    });
    connect(records, &RecordMenu::written, this,
            [this](const QString& file) { done_->tell(tr("Saved to %1").arg(file)); });
    connect(records, &RecordMenu::failed, this, &ClassroomPage::said);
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
        if (presenting_) done_->tell(message);
    });
    return area;
}

void ClassroomPage::setLabs(const std::vector<OpenLab*>& labs) {
    faults_->setLabs(labs);
}

void ClassroomPage::makePresenter() {
    presenter_ = new Presenter(*this, *view_, panel_->countHands());
    presenter_->enlargeWhilePresenting(acts_->question());
    presenter_->enlargeWhilePresenting(*done_);
    presenter_->enlargeWhilePresenting(*faults_);
    presenter_->enlargeWhilePresenting(*chart_);
    connect(presenter_, &Presenter::stepRequested, this, &ClassroomPage::step);
    connect(presenter_, &Presenter::playRequested, time_, &TimeBar::playOrPause);
    connect(presenter_, &Presenter::moved, this, &ClassroomPage::takeFocus);
    connect(presenter_, &Presenter::aboutToMove, this, [this](bool presenting) {
        presenting_ = presenting;
        arrange();
    });
    // The window that normally shows errors is covered during a presentation.
    connect(this, &ClassroomPage::said, done_, [this](const QString& sentence) {
        if (presenting_) done_->tell(sentence);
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
    auto* caption = new QLabel(tr("Messages"), bar);
    makeCaption(*caption);
    row->addWidget(caption);
    row->addSpacing(8);
    for (const auto& [matter, text] :
         {std::pair(Matter::Votes, tr("Votes")), std::pair(Matter::Epoch, tr("Epoch")),
          std::pair(Matter::Synchronisation, tr("Synchronisation")),
          std::pair(Matter::Transactions, tr("Transactions"))}) {
        auto* button = new QToolButton(bar);
        button->setText(text);
        button->setCheckable(true);
        button->setChecked(true);
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QToolButton::toggled, happened_, [this, matter](bool on) {
            happened_->setShown(matter, on);
            comparison_->view().setShown(matter, on);
        });
        row->addWidget(button);
    }
    auto* servers = new QToolButton(bar);
    servers->setText(tr("Servers"));
    servers->setToolTip(tr("Choose which servers the timeline shows"));
    servers->setPopupMode(QToolButton::InstantPopup);
    servers->setFocusPolicy(Qt::TabFocus);
    auto* menu = new QMenu(servers);
    servers->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, happened_, [this, menu] { happened_->listServers(*menu); });
    connect(happened_, &HappenedView::serverChosen, comparison_,
            [this](Sid sid, bool on) { comparison_->view().setShown(sid, on); });
    row->addSpacing(8);
    row->addWidget(servers);
    row->addStretch(1);
    return bar;
}

} // namespace viv
