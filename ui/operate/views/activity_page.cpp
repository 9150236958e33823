#include "ui/operate/views/activity_page.h"

#include "tree/path.h"
#include "ui/bridge/activity.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/value_history.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/operate/models/activity_tables.h"
#include "ui/operate/views/activity_details.h"
#include "ui/operate/views/session_notice.h"

#include <QFontMetrics>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPersistentModelIndex>
#include <QPushButton>
#include <QScrollBar>
#include <QSplitter>
#include <QVBoxLayout>

namespace viv {

// The feed and its results belong to the connection, so they survive when the window is recreated.
struct ActivityPage::State : QObject {
    using QObject::QObject;

    static State& of(EnsembleHealth& health) {
        if (health.activityState_ == nullptr) health.activityState_ = new State(&health);
        return dynamic_cast<State&>(*health.activityState_);
    }
    void record(const zk::queries::Activity::Update& update) const {
        changes->append(update.entries);
        if (update.busiest && !paused) busiest->setPaths(*update.busiest);
    }

    QPointer<ActivityPage> page;
    ActivityFeed* feed = nullptr; // Null unless a path is being followed.
    std::string root;
    bool paused = false;
    ActivityTable* changes = new ActivityTable(this);
    BusiestTable* busiest = new BusiestTable(this);
};

ActivityPage::ActivityPage(EnsembleHealth& health, QWidget* parent)
    : QWidget(parent), health_(health), state_(State::of(health)),
      path_(new QLineEdit(QStringLiteral("/"), this)), filter_(new QLineEdit(this)),
      start_(new QPushButton(this)), pause_(new QPushButton(this)),
      clear_(new QPushButton(tr("Clear"), this)), status_(new ElidedLabel(this)),
      notice_(new SessionNotice(this)),
      changesView_(new Table(tr("Changes"),
                             {ActivityTable::Time, ActivityTable::Path, ActivityTable::OldValue,
                              ActivityTable::NewValue, ActivityTable::Owner},
                             this)),
      busiestView_(new Table(tr("Busiest paths"), {BusiestTable::Path}, this)),
      details_(new ActivityDetails(ZnodeEdits::of(health.session()).choices(), this)) {
    setUpControls();
    setUpTables();
    arrange();
    state_.page = this;
    if (!state_.root.empty()) path_->setText(fromUtf8(state_.root));
    filter_->setText(state_.changes->filter());
    if (state_.feed != nullptr)
        refreshControls();
    else
        stop();
}

// The codec rules or the language may have changed.
void ActivityPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    const std::string open = openPath_ ? openPath_() : std::string();
    if (!open.empty() && state_.feed == nullptr && path_->text() == proposedPath_) {
        proposedPath_ = fromUtf8(open);
        path_->setText(proposedPath_);
    }

    state_.changes->setDecoder(decoderFor(ZnodeEdits::of(health_.session()).choices()));
}

void ActivityPage::setUpControls() {
    path_->setObjectName(QStringLiteral("activityPath"));
    path_->setAccessibleName(tr("Path to follow"));
    path_->setPlaceholderText(tr("Path to follow"));
    path_->setFont(fixedFont());

    filter_->setObjectName(QStringLiteral("activityFilter"));
    filter_->setAccessibleName(tr("Filter the changes by path"));
    filter_->setPlaceholderText(tr("Filter by path"));
    filter_->setClearButtonEnabled(true);
    filter_->lower(); // Makes it the first line edit, which Ctrl+F focuses.

    start_->setObjectName(QStringLiteral("activityStart"));
    makePrimary(*start_);
    pause_->setObjectName(QStringLiteral("activityPause"));
    pause_->setToolTip(tr("Freeze the tables. New changes are collected, and appear when you resume."));
    clear_->setObjectName(QStringLiteral("activityClear"));
    status_->setObjectName(QStringLiteral("activityStatus"));
    makeQuiet(*status_);

    connect(path_, &QLineEdit::returnPressed, this, &ActivityPage::start);
    connect(start_, &QPushButton::clicked, this, [this] {
        if (state_.feed != nullptr)
            stop();
        else
            start();
    });
    connect(pause_, &QPushButton::clicked, this, [this] { setPaused(!state_.paused); });
    connect(clear_, &QPushButton::clicked, this, &ActivityPage::clear);
    connect(filter_, &QLineEdit::textChanged, state_.changes, &ActivityTable::setFilter);
    connect(filter_, &QLineEdit::textChanged, this, &ActivityPage::refreshControls);
}

void ActivityPage::setUpTables() {
    changesView_->setObjectName(QStringLiteral("activityTable"));
    changesView_->setModel(state_.changes);
    QHeaderView& header = *changesView_->header();
    const int digit = QFontMetrics(fixedFont()).horizontalAdvance(QLatin1Char('0'));
    header.setStretchLastSection(false);
    header.resizeSection(ActivityTable::Time, 12 * digit + 24);
    header.resizeSection(ActivityTable::Kind, 9 * digit + 24);
    header.resizeSection(ActivityTable::Path, 26 * digit + 24); // Table adds what the values do not need.
    header.resizeSection(ActivityTable::Owner, 18 * digit + 24);
    for (const int column : {ActivityTable::OldValue, ActivityTable::NewValue})
        header.setSectionResizeMode(column, QHeaderView::Stretch);
    changesView_->setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
    busiestView_->setObjectName(QStringLiteral("busiestTable"));
    busiestView_->setModel(state_.busiest);
    busiestView_->setEmptyText(tr("The paths that change most often appear here."));
    busiestView_->header()->setStretchLastSection(false);
    busiestView_->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    busiestView_->header()->setSectionResizeMode(BusiestTable::Path, QHeaderView::Stretch);

    connect(changesView_->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex& index) { details_->setEntry(state_.changes->at(index)); });
    connect(state_.changes, &ActivityTable::modelReset, this, [this] { details_->setEntry(nullptr); });
    connect(changesView_, &Table::activated, this, [this](const QModelIndex& index) {
        const zk::queries::ActivityEntry* entry = state_.changes->at(index);
        if (entry == nullptr || !entry->isChange()) return;
        const bool isDeleted = entry->kind == zk::queries::ActivityEntry::Kind::Deleted && entry->path != "/";
        Q_EMIT znodeRequested(std::string(isDeleted ? zk::tree::parentOf(entry->path) : entry->path));
    });
    connect(busiestView_, &Table::activated, this, [this](const QModelIndex& index) {
        if (const zk::queries::BusyPath* busy = state_.busiest->at(index))
            Q_EMIT znodeRequested(std::string(busy->path));
    });
    connect(details_, &ActivityDetails::znodeRequested, this, &ActivityPage::znodeRequested);
    connect(details_, &ActivityDetails::sessionRequested, this, &ActivityPage::sessionRequested);
}

void ActivityPage::arrange() {
    auto* bar = new QHBoxLayout;
    bar->addWidget(path_, 2);
    bar->addWidget(start_);
    bar->addWidget(pause_);
    bar->addWidget(clear_);
    bar->addSpacing(8);
    bar->addWidget(filter_, 1);

    auto* lower = new QSplitter(Qt::Horizontal, this);
    lower->setChildrenCollapsible(false);
    lower->addWidget(details_);
    lower->addWidget(busiestView_);
    lower->setSizes({1200, 800});

    auto* splitter = new QSplitter(Qt::Vertical, this);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(changesView_);
    splitter->addWidget(lower);
    splitter->setSizes({1200, 800});

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(20, 12, 20, 12);
    column->setSpacing(8);
    column->addLayout(bar);
    column->addWidget(status_);
    column->addWidget(notice_);
    column->addWidget(splitter, 1);

    auto* authors = new ElidedLabel(tr("ZooKeeper does not report who made a change. Sessions shows likely "
                                       "writers, and History shows the session of each write."),
                                    this);
    makeQuiet(*authors);
    column->addWidget(authors);
    chainTabOrder({path_, start_, pause_, clear_, filter_});
}

void ActivityPage::follow(const std::string& path) {
    path_->setText(fromUtf8(path));
    if (state_.feed == nullptr || path != state_.root) start();
}

void ActivityPage::start() {
    std::string root = path_->text().toStdString();
    if (root.size() > 1 && root.ends_with('/')) root.pop_back();
    if (const zk::Sentence fault = zk::tree::pathFault(root))
        return notice_->setText(tr("Cannot follow “%1”: %2").arg(path_->text(), fromCore(fault)));

    stop();
    clear();
    notice_->setText({});
    state_.root = std::move(root);

    state_.feed = new ActivityFeed(health_.session(), health_.dialer(), health_.session().options(),
                                   state_.root, &state_);
    connect(state_.feed, &ActivityFeed::updated, &state_,
            [&state = state_](const zk::queries::Activity::Update& update) {
                if (state.page)
                    state.page->receiveUpdate(update);
                else
                    state.record(update);
            });
    ValueHistory* const history = &ValueHistory::of(health_.session());
    connect(state_.feed, &ActivityFeed::updated, history,
            [history](const zk::queries::Activity::Update& update) {
                for (const zk::queries::ActivityEntry& entry : update.entries)
                    for (const zk::queries::SharedValue& value : {entry.before, entry.after})
                        if (value && std::cmp_equal(value->bytes.size(), value->stat.dataLength))
                            history->recordListed(entry.path, value->isNull ? zk::Buffer() : value->bytes,
                                                  value->stat);
            });

    status_->setText(statusText({}));
    refreshControls();
}

void ActivityPage::stop() {
    if (state_.feed != nullptr) {
        state_.feed->disconnect(&state_);
        std::exchange(state_.feed, nullptr)->deleteLater(); // This may run within one of its signals.
    }
    status_->setText(state_.root.empty() ? tr("The feed uses one recursive watch, in a session of its own.")
                                         : tr("Stopped following %1.").arg(fromUtf8(state_.root)));
    setPaused(false);
}

void ActivityPage::setPaused(bool paused) {
    state_.paused = paused;
    state_.changes->setPaused(paused);
    refreshControls();
}

void ActivityPage::clear() {
    state_.changes->clear();
    state_.busiest->setPaths({});
    if (state_.feed != nullptr) state_.feed->resetCounts();
}

void ActivityPage::refreshControls() {
    const bool running = state_.feed != nullptr;
    start_->setText(running ? tr("Stop") : tr("Start"));
    pause_->setText(state_.paused ? tr("Resume") : tr("Pause"));
    pause_->setIcon(icon(state_.paused ? QStringLiteral("play") : QStringLiteral("pause")));
    pause_->setEnabled(running);

    if (!filter_->text().isEmpty())
        changesView_->setEmptyText(tr("No change matches the filter."));
    else if (running)
        changesView_->setEmptyText(tr("No changes yet."));
    else
        changesView_->setEmptyText(tr("Enter a path and click Start to see the changes in its subtree."));
}

void ActivityPage::receiveUpdate(const zk::queries::Activity::Update& update) {
    // If the user has scrolled down, the rows in view stay there while new ones are added above.
    const bool isScrolled = changesView_->verticalScrollBar()->value() > 0 && !update.entries.empty();
    const QPersistentModelIndex top = isScrolled ? changesView_->indexAt({0, 0}) : QModelIndex();
    state_.record(update);
    if (top.isValid()) changesView_->scrollTo(top, QAbstractItemView::PositionAtTop);
    if (update.status.stage != zk::queries::Activity::Stage::Failed)
        return status_->setText(statusText(update.status));
    stop();
    notice_->setText(fromCore(update.status.problem));
}

QString ActivityPage::statusText(const zk::queries::Activity::Status& status) const {
    using Stage = zk::queries::Activity::Stage;
    if (status.stage == Stage::Starting)
        return oneAfterTheOther({tr("Connecting\u2026"), state_.feed->connectionError()});
    if (status.stage == Stage::Disconnected)
        return oneAfterTheOther(
            {tr("The connection was lost. Reconnecting\u2026"), state_.feed->connectionError()});

    return oneAfterTheOther(
        {state_.paused ? tr("Paused.") : QString(),
         tr("Following %1. Changes: %2.").arg(fromUtf8(state_.root), countText(std::size_t(status.changes))),
         status.perSecond >= 0.5
             ? tr("Per second: %1.").arg(countText(std::size_t(qRound64(status.perSecond))))
             : QString(),
         status.preloading ? tr("Reading the current values\u2026") : QString(),
         status.rootIsMissing ? tr("This znode does not exist.") : QString(),
         status.denied > 0 ? tr("ACLs hide %Ln znodes.", nullptr, int(status.denied)) : QString()});
}

} // namespace viv
