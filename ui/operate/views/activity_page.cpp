#include "ui/operate/views/activity_page.h"

#include "tree/path.h"
#include "ui/bridge/activity.h"
#include "ui/bridge/text.h"
#include "ui/common/views/cut_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/connections/models/ssh_asker.h"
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
namespace {

// Each feed runs its own ssh. It counts as a new user, so that its question for the password is not mistaken
// for the repeated question after a wrong password.
zk::client::Options activityFeedOptions(const Session& connection) {
    static int feeds = 0;
    zk::client::Options options = connection.options();
    if (options.tunnel) setSshUser(*options.tunnel, SshUser(int(SshUser::Monitor) + ++feeds));
    return options;
}

} // namespace

ActivityPage::ActivityPage(EnsembleHealth& health, QWidget* parent)
    : QWidget(parent), health_(health), changes_(new ActivityTable(this)), busiest_(new BusiestTable(this)),
      path_(new QLineEdit(QStringLiteral("/"), this)), filter_(new QLineEdit(this)),
      start_(new QPushButton(this)), pause_(new QPushButton(this)),
      clear_(new QPushButton(tr("Clear"), this)), status_(new CutLabel(this)),
      notice_(new SessionNotice(this)),
      changesView_(new Table(tr("Changes"),
                             {ActivityTable::Time, ActivityTable::Path, ActivityTable::OldValue,
                              ActivityTable::NewValue, ActivityTable::Owner},
                             this)),
      busiestView_(new Table(tr("Busiest paths"), {BusiestTable::Path}, this)),
      details_(new ActivityDetails(this)) {
    setUpControls();
    setUpTables();
    arrange();
    stop();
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
    connect(start_, &QPushButton::clicked, this, [this] { feed_ != nullptr ? stop() : start(); });
    connect(pause_, &QPushButton::clicked, this, [this] { setPaused(!paused_); });
    connect(clear_, &QPushButton::clicked, this, &ActivityPage::clear);
    connect(filter_, &QLineEdit::textChanged, changes_, &ActivityTable::setFilter);
    connect(filter_, &QLineEdit::textChanged, this, &ActivityPage::refreshControls);
}

void ActivityPage::setUpTables() {
    changesView_->setObjectName(QStringLiteral("activityTable"));
    changesView_->setModel(changes_);
    QHeaderView& header = *changesView_->header();
    const int digit = QFontMetrics(fixedFont()).horizontalAdvance(QLatin1Char('0'));
    header.setStretchLastSection(false);
    header.resizeSection(ActivityTable::Time, 12 * digit + 24);
    header.resizeSection(ActivityTable::Kind, 9 * digit + 24);
    header.resizeSection(ActivityTable::Owner, 18 * digit + 24);
    for (const int column : {ActivityTable::Path, ActivityTable::OldValue, ActivityTable::NewValue})
        header.setSectionResizeMode(column, QHeaderView::Stretch);
    changesView_->setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
    busiestView_->setObjectName(QStringLiteral("busiestTable"));
    busiestView_->setModel(busiest_);
    busiestView_->setEmptyText(tr("The paths that change most often appear here."));
    busiestView_->header()->setStretchLastSection(false);
    busiestView_->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    busiestView_->header()->setSectionResizeMode(BusiestTable::Path, QHeaderView::Stretch);

    connect(changesView_->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex& index) { details_->setEntry(changes_->at(index)); });
    connect(changes_, &ActivityTable::modelReset, this, [this] { details_->setEntry(nullptr); });
    connect(changesView_, &Table::activated, this, [this](const QModelIndex& index) {
        const zk::acts::ActivityEntry* entry = changes_->at(index);
        if (entry == nullptr || !entry->isChange()) return;
        const bool isDeleted = entry->kind == zk::acts::ActivityEntry::Kind::Deleted && entry->path != "/";
        Q_EMIT znodeRequested(std::string(isDeleted ? zk::tree::parentOf(entry->path) : entry->path));
    });
    connect(busiestView_, &Table::activated, this, [this](const QModelIndex& index) {
        if (const zk::acts::BusyPath* busy = busiest_->at(index))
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
    auto* authors = new CutLabel(tr("ZooKeeper does not report who made a change. Sessions shows likely "
                                    "writers, and History shows the session of each write."),
                                 this);
    makeQuiet(*authors);
    column->addWidget(authors);
    setTabOrder(path_, start_);
    setTabOrder(start_, pause_);
    setTabOrder(pause_, clear_);
    setTabOrder(clear_, filter_);
}

void ActivityPage::follow(const std::string& path) {
    path_->setText(fromUtf8(path));
    if (feed_ == nullptr || path != root_) start();
}

void ActivityPage::start() {
    std::string root = path_->text().toStdString();
    if (root.size() > 1 && root.ends_with('/')) root.pop_back();
    if (const zk::Sentence fault = zk::tree::pathFault(root))
        return notice_->setText(tr("Cannot follow “%1”: %2").arg(path_->text(), fromCore(fault)));
    stop();
    clear();
    notice_->setText({});
    root_ = std::move(root);
    feed_ = new ActivityFeed(health_.session(), health_.dialer(), activityFeedOptions(health_.session()),
                             root_, this);
    connect(feed_, &ActivityFeed::updated, this, &ActivityPage::take);
    status_->setText(statusText({}));
    refreshControls();
}

void ActivityPage::stop() {
    if (feed_ != nullptr) {
        feed_->disconnect(this);
        std::exchange(feed_, nullptr)->deleteLater(); // This may run within one of its signals.
    }
    status_->setText(root_.empty() ? tr("The feed uses one recursive watch, in a session of its own.")
                                   : tr("Stopped following %1.").arg(fromUtf8(root_)));
    setPaused(false);
}

void ActivityPage::setPaused(bool paused) {
    paused_ = paused;
    changes_->setPaused(paused);
    refreshControls();
}

void ActivityPage::clear() {
    changes_->clear();
    busiest_->setPaths({});
    if (feed_ != nullptr) feed_->resetCounts();
}

void ActivityPage::refreshControls() {
    const bool running = feed_ != nullptr;
    start_->setText(running ? tr("Stop") : tr("Start"));
    pause_->setText(paused_ ? tr("Resume") : tr("Pause"));
    pause_->setIcon(icon(paused_ ? QStringLiteral("play") : QStringLiteral("pause")));
    pause_->setEnabled(running);
    changesView_->setEmptyText(!filter_->text().isEmpty() ? tr("No change matches the filter.")
                               : running
                                   ? tr("No changes yet.")
                                   : tr("Enter a path and click Start to see the changes in its subtree."));
}

void ActivityPage::take(const zk::acts::Activity::Update& update) {
    // If the user has scrolled down, the rows in view stay there while new ones are added above.
    const bool isScrolled = changesView_->verticalScrollBar()->value() > 0 && !update.entries.empty();
    const QPersistentModelIndex top = isScrolled ? changesView_->indexAt({0, 0}) : QModelIndex();
    changes_->append(update.entries);
    if (top.isValid()) changesView_->scrollTo(top, QAbstractItemView::PositionAtTop);
    if (update.busiest && !paused_) busiest_->setPaths(*update.busiest);
    if (update.status.stage != zk::acts::Activity::Stage::Failed)
        return status_->setText(statusText(update.status));
    stop();
    notice_->setText(fromCore(update.status.problem));
}

QString ActivityPage::statusText(const zk::acts::Activity::Status& status) const {
    using Stage = zk::acts::Activity::Stage;
    if (status.stage == Stage::Starting)
        return oneAfterTheOther({tr("Connecting\u2026"), feed_->connectionError()});
    if (status.stage == Stage::Disconnected)
        return oneAfterTheOther(
            {tr("The connection was lost. Reconnecting\u2026"), feed_->connectionError()});
    return oneAfterTheOther(
        {paused_ ? tr("Paused.") : QString(),
         tr("Following %1. Changes: %2.").arg(fromUtf8(root_), countText(std::size_t(status.changes))),
         status.perSecond >= 0.5 ? tr("Per second: %1.").arg(countText(std::size_t(status.perSecond + 0.5)))
                                 : QString(),
         status.preloading ? tr("Reading the current values\u2026") : QString(),
         status.rootIsMissing ? tr("This znode does not exist.") : QString(),
         status.denied > 0 ? tr("ACLs hide %Ln znodes.", nullptr, int(status.denied)) : QString()});
}

} // namespace viv
