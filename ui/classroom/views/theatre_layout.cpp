// Creates the widgets of the classroom page, lays them out and connects them.
#include "ui/classroom/views/comparison.h"
#include "ui/classroom/views/happened_view.h"
#include "ui/classroom/views/lesson_menu.h"
#include "ui/classroom/views/lesson_panel.h"
#include "ui/classroom/views/note_line.h"
#include "ui/classroom/views/presenter.h"
#include "ui/classroom/views/record_menu.h"
#include "ui/classroom/views/stage_acts.h"
#include "ui/classroom/views/stage_view.h"
#include "ui/classroom/views/theatre.h"
#include "ui/classroom/views/time_bar.h"
#include "ui/classroom/views/vote_panel.h"
#include "ui/classroom/views/znode_panel.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/question.h"
#include "ui/common/views/quiet_message.h"
#include "ui/common/views/style.h"

#include <QAction>
#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QSpinBox>
#include <QSplitter>
#include <QStackedWidget>
#include <QToolButton>
#include <QVBoxLayout>

#include <initializer_list>
#include <utility>

namespace viv {

namespace {
constexpr int kMostServers = 9, kMostObservers = 3, kNarrowestName = 120, kWidestName = 320;
}

Theatre::Theatre(ClassroomModel& model, QWidget* parent)
    : QWidget(parent), model_(model), panel_(new LessonPanel(*this)), view_(new StageView(this)),
      votes_(new VotePanel(this)), znodes_(new ZnodePanel(this)), happened_(new HappenedView(this)),
      time_(new TimeBar(this)) {
    setObjectName(QStringLiteral("page"));
    setAttribute(Qt::WA_StyledBackground);
    auto* across = new QSplitter(Qt::Horizontal, this);
    across->addWidget(view_);
    across->addWidget(makeSide());
    across->setStretchFactor(0, 1);
    auto* below = new QWidget(this);
    auto* belowColumn = new QVBoxLayout(below);
    belowColumn->setContentsMargins(0, 0, 0, 0);
    belowColumn->setSpacing(0);
    comparison_ = new Comparison(*happened_, below);
    belowColumn->addWidget(makeFilters());
    belowColumn->addWidget(happened_, 1);
    belowColumn->addWidget(comparison_, 1);
    auto* work = new QSplitter(Qt::Vertical, this);
    work->addWidget(across);
    work->addWidget(below);
    work->setStretchFactor(0, 3);
    work->setStretchFactor(1, 1);
    for (QSplitter* each : {across, work}) {
        each->setHandleWidth(1);
        each->setChildrenCollapsible(false);
    }
    empty_ = new QLabel(this);
    empty_->setAlignment(Qt::AlignCenter);
    empty_->setWordWrap(true);
    makeQuiet(*empty_);
    place_ = new QStackedWidget(this);
    place_->addWidget(empty_);
    place_->addWidget(work);
    done_ = new QuietMessage(*place_);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(makeHead());
    column->addWidget(&acts_->question());
    auto* page = new QHBoxLayout;
    page->setSpacing(0);
    page->addWidget(panel_);
    auto* picture = new QVBoxLayout;
    picture->addWidget(place_, 1);
    picture->addWidget(time_);
    page->addLayout(picture, 1);
    column->addLayout(page, 1);
    connect(panel_, &LessonPanel::nextRequested, lessons_, &LessonMenu::openNext);
    connect(panel_, &LessonPanel::returnRequested, this,
            [this] { model_.teach(lesson()->lesson(), model_.lessonPlace(), lesson()->step()); });
    connect(&time_->notes(), &NoteLine::removed, done_, [this](const std::function<void()>& putBack) {
        done_->tell(tr("The note was deleted."), putBack);
    });
    // These shortcuts apply only to the painted views. Buttons and lists need the same keys themselves.
    const auto key = [this](const QKeySequence& sequence, auto act) {
        auto* action = new QAction(this);
        action->setShortcut(sequence);
        action->setShortcutContext(Qt::WidgetShortcut);
        connect(action, &QAction::triggered, time_, act);
        for (QWidget* each : std::initializer_list<QWidget*>{view_, votes_, znodes_, happened_})
            each->addAction(action);
    };
    key(Qt::Key_Space, [this] { time_->playOrPause(); });
    key(Qt::Key_PageDown, [this] { step(true); });
    key(Qt::Key_PageUp, [this] { step(false); });
    followModel();
}

QWidget* Theatre::makeSide() {
    auto* side = new QWidget(this);
    auto* column = new QVBoxLayout(side);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(votes_, 1);
    column->addWidget(znodes_);
    return side;
}

// Creates the toolbar, with the choice of ensemble and the actions on it.
QWidget* Theatre::makeHead() {
    auto* head = new QFrame(this);
    head->setObjectName(QStringLiteral("toolbar"));
    which_ = new QComboBox(head);
    which_->setAccessibleName(tr("Ensemble to show"));
    which_->setToolTip(which_->accessibleName());
    which_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    which_->setMinimumWidth(kNarrowestName);
    which_->setMaximumWidth(kWidestName);
    const auto count = [head](int least, int most, const QString& name, const QString& prefix) {
        auto* box = new QSpinBox(head);
        box->setRange(least, most);
        box->setPrefix(prefix + QLatin1Char(' '));
        box->setButtonSymbols(QAbstractSpinBox::NoButtons);
        box->setAccessibleName(name);
        box->setToolTip(name);
        return box;
    };
    voters_ = count(1, kMostServers, tr("Number of voting servers"), tr("Voters:"));
    voters_->setValue(model_.voters());
    observers_ = count(0, kMostObservers, tr("Number of observers"), tr("Observers:"));
    observers_->setValue(model_.observers());
    lessons_ = new LessonMenu(head);
    connect(lessons_, &LessonMenu::chosen, this,
            [this](const zk::lesson::Lesson& lesson, const QString& place) { model_.teach(lesson, place); });
    connect(lessons_, &LessonMenu::freePlayChosen, this, [this] { model_.choose(0); });
    connect(lessons_, &LessonMenu::refused, this, &Theatre::said);
    acts_ = new StageActs(*view_, *this);
    records_ = makeRecords(head);
    auto* row = new QHBoxLayout(head);
    row->setContentsMargins(12, 6, 12, 6);
    row->setSpacing(8);
    row->addWidget(which_);
    row->addWidget(voters_);
    row->addWidget(observers_);
    row->addWidget(lessons_);
    row->addStretch(1);
    row->addWidget(acts_);
    row->addSpacing(8);
    row->addWidget(records_);
    row->addWidget(makePresenter(head));
    connect(which_, &QComboBox::activated, &model_, &ClassroomModel::choose);
    for (QSpinBox* each : {voters_, observers_})
        connect(each, &QSpinBox::valueChanged, this,
                [this] { model_.setSize(voters_->value(), observers_->value()); });
    return head;
}

RecordMenu* Theatre::makeRecords(QWidget* head) {
    auto* records = new RecordMenu(head);
    connect(records, &RecordMenu::opened, this,
            [this](const auto& recorded, const QString& name) { model_.replay(*recorded, name); });
    connect(records, &RecordMenu::compared, this,
            [this](const auto& other, const QString& name) { compare(*other, name); });
    connect(records, &RecordMenu::written, this,
            [this](const QString& file) { done_->tell(tr("Saved to %1").arg(file)); });
    connect(records, &RecordMenu::failed, this, &Theatre::said);
    return records;
}

QWidget* Theatre::makePresenter(QWidget* head) {
    presenter_ = new Presenter(*this, *head);
    connect(presenter_, &Presenter::stepRequested, this, &Theatre::step);
    connect(presenter_, &Presenter::playRequested, time_, &TimeBar::playOrPause);
    connect(presenter_, &Presenter::moved, view_,
            [this] { lesson() != nullptr ? panel_->setFocus() : view_->setFocus(); });
    auto* present = new QToolButton(head);
    present->setObjectName(QStringLiteral("present"));
    present->setIcon(icon(QStringLiteral("present")));
    present->setIconSize({20, 20});
    present->setToolTip(tr("Start presentation mode (F5); press Esc to leave it"));
    present->setAccessibleName(present->toolTip());
    present->setFocusPolicy(Qt::TabFocus);
    connect(present, &QToolButton::clicked, presenter_, &Presenter::begin);
    return present;
}

QWidget* Theatre::makeFilters() {
    auto* bar = new QWidget(this);
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(16, 6, 16, 4);
    row->setSpacing(6);
    auto* caption = new QLabel(tr("Timeline"), bar);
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
