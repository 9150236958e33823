#include "ui/tracking/views/tracked_panel.h"

#include "tracking/operations.h"
#include "tree/acl.h"
#include "ui/bridge/text.h"
#include "ui/changes/views/undo_confirmation.h"
#include "ui/changes/views/write_confirmation.h"
#include "ui/common/models/name_display.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/tracking/models/tracking_text.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/transfer.h"
#include "ui/value/models/acl_model.h"
#include "ui/value/views/diff_dialog.h"

#include <QBoxLayout>
#include <QEvent>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QScrollBar>
#include <QToolButton>

namespace viv {
namespace {

// Hides the text below the buttons of the current row.
class TrackedRowActions : public QWidget {
  public:
    using QWidget::QWidget;

  protected:
    void paintEvent(QPaintEvent*) override { QPainter(this).fillRect(rect(), themeOf(*this).selection); }
};

QPushButton* appendTrackingLink(QLayout& layout, const QString& text, const char* name) {
    QPushButton* const button = appendButton(layout, text, name);
    makeLink(*button);
    button->setAutoDefault(true); // Otherwise Enter would activate the row below the button.
    return button;
}

void markTrackedRowSeen(const TrackedChangesModel::Row& row) {
    if (!row.subtree->timeline().isSeen(*row.change))
        row.subtree->markSeen({{row.change->path, nullptr, tracking::Source::Seen, row.change->atMs}});
}

} // namespace

TrackedPanel::TrackedPanel(QWidget* parent)
    : QWidget(parent), model_(new TrackedChangesModel(this)),
      table_(
          new Table(tr("Tracked changes"), {TrackedChangesModel::Path, TrackedChangesModel::Summary}, this)),
      status_(new QLabel(this)) {
    setProperty("panelIsFirst", true);
    setProperty("panelInput", QVariant::fromValue<QWidget*>(table_));
    makeTable();
    makeRowActions();
    makeTools();

    status_->setObjectName(QStringLiteral("trackingStatus"));
    status_->setWordWrap(true);
    status_->setContentsMargins(12, 6, 12, 6);
    makeQuiet(*status_);
    QVBoxLayout* const column = makeInnerColumn(this, 0);
    column->addWidget(table_, 1);
    column->addWidget(status_);
}

void TrackedPanel::makeTable() {
    table_->setObjectName(QStringLiteral("trackedChanges"));
    table_->setModel(model_);
    table_->setHeaderHidden(true);
    table_->setFrameShape(QFrame::NoFrame);
    table_->header()->setMinimumSectionSize(zoomed(30));
    for (const auto& [column, width] : {std::pair(TrackedChangesModel::Unseen, 30),
                                        {TrackedChangesModel::When, 100},
                                        {TrackedChangesModel::What, 84},
                                        {TrackedChangesModel::Path, 240}})
        table_->header()->resizeSection(column, zoomed(width));
    table_->header()->setSectionResizeMode(TrackedChangesModel::Unseen, QHeaderView::Fixed);

    connect(table_, &Table::activated, this, [this] { showDifference(currentRow()); });
    table_->setMenuEntries([this](QMenu& menu, const QModelIndex& cell) {
        const Row row = model_->at(cell.row());
        if (!row.change) return;
        menu.addAction(tr("Show the difference"), this, [this, row] { showDifference(row); });
        menu.addAction(tr("Restore…"), this, [this, row] { restore(row); });
        menu.addAction(tr("Restore to this time…"), this, [this, row] { restoreSubtree(row); });
        menu.addAction(tr("Go to the znode"), this, [this, row] {
            if (tree_ && row.subtree) tree_->goExactly(row.change->path);
        });
    });

    // If the user has scrolled down, the rows in view stay there while new ones are added above. A hidden
    // panel opens at the newest row.
    connect(model_, &QAbstractItemModel::rowsInserted, this, [this](const QModelIndex&, int, int last) {
        QScrollBar* const bar = table_->verticalScrollBar();
        if (!isVisible()) return table_->setCurrentIndex(model_->index(0, 0));
        if (bar->value() == 0) return;

        const int top = bar->value() + last + 1;
        table_->scrollTo(model_->index(top, 0), QAbstractItemView::PositionAtTop);
    });
    connect(model_, &QAbstractItemModel::modelReset, this, [this] {
        if (selected_) table_->setCurrentIndex(model_->index(model_->rowOf(*selected_), 0));
    });
}

void TrackedPanel::makeRowActions() {
    rowActions_ = new TrackedRowActions(table_->viewport());
    rowActions_->hide();
    QHBoxLayout* const row = makeInnerRow(rowActions_, 2);
    row->setContentsMargins(0, 0, 6, 0);
    ellipsis_ = new QLabel(QStringLiteral("…"), rowActions_);
    row->addWidget(ellipsis_);
    row->addSpacing(6);

    const auto add = [this, row](const QString& text, const char* name,
                                 void (TrackedPanel::*run)(const Row&)) {
        QPushButton* const button = appendTrackingLink(*row, text, name);
        button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
        connect(button, &QPushButton::clicked, this, [this, run] { (this->*run)(currentRow()); });
        return button;
    };
    add(tr("Show the difference"), "showTrackedDifference", &TrackedPanel::showDifference);
    add(tr("Restore…"), "restoreTracked", &TrackedPanel::restore)
        ->setToolTip(tr("Restore this znode as it was before this change"));
    add(tr("Restore to this time…"), "restoreTrackedSubtree", &TrackedPanel::restoreSubtree)
        ->setToolTip(tr("Restore the whole tracked subtree as it was before this change"));

    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this] {
        selected_ = currentRow().change;
        placeRowActions();
    });
    for (const QScrollBar* bar : {table_->verticalScrollBar(), table_->horizontalScrollBar()})
        connect(bar, &QScrollBar::valueChanged, this, &TrackedPanel::placeRowActions, Qt::QueuedConnection);
    connect(model_, &QAbstractItemModel::dataChanged, this, &TrackedPanel::placeRowActions);
    table_->viewport()->installEventFilter(this);
}

void TrackedPanel::makeTools() {
    auto* tools = new QWidget(this);
    tools->setObjectName(QStringLiteral("panelTools")); // A Dock moves this widget into its title bar.
    QHBoxLayout* const row = makeInnerRow(tools, 4);

    compare_ = appendTrackingLink(*row, tr("Compare now"), "compareTracked");
    connect(compare_, &QPushButton::clicked, this, [this] { tracking_->compareAll(); });
    markSeen_ = appendTrackingLink(*row, tr("Mark all as seen"), "markAllSeen");
    connect(markSeen_, &QPushButton::clicked, this, [this] {
        table_->setFocus();
        tracking_->markAllSeen();
    });

    QToolButton* const more = makeIconButton(QStringLiteral("more"), tr("Tracked subtrees"), tools);
    more->setObjectName(QStringLiteral("trackedSubtrees"));
    more->setPopupMode(QToolButton::InstantPopup);
    more->setMenu(new QMenu(more));
    connect(more->menu(), &QMenu::aboutToShow, this, [this, more] { fillMenu(*more->menu()); });
    row->addWidget(more);
}

void TrackedPanel::fillMenu(QMenu& menu) {
    menu.clear();
    const bool hasSubtrees = tracking_ && !tracking_->subtrees().empty();
    QAction* const compare = menu.addAction(tr("Compare now"));
    compare->setEnabled(hasSubtrees);
    if (!hasSubtrees) return;

    connect(compare, &QAction::triggered, tracking_.data(), &Tracking::compareAll);
    menu.addSeparator();
    for (TrackedSubtree* subtree : tracking_->subtrees())
        menu.addAction(tr("Stop tracking %1…").arg(withoutKeys(trackedRootText(*subtree))), subtree,
                       [this, subtree] { askToStop(*subtree); });
}

void TrackedPanel::setTree(NodeTree& tree) {
    Tracking* const tracking = tree.session() != nullptr ? &Tracking::of(*tree.session()) : nullptr;
    tree_ = &tree;
    if (tracking == nullptr || tracking != tracking_) {
        if (tracking_) tracking_->disconnect(this);
        tracking_ = tracking;
        selected_.reset();
        model_->setTracking(tracking);
        if (tracking != nullptr) connect(tracking, &Tracking::changed, this, &TrackedPanel::refresh);
    }
    refresh();
}

void TrackedPanel::refresh() {
    const std::size_t unseen = tracking_ ? tracking_->unseen() : 0;
    setWindowTitle(unseen > 0 ? tr("Tracked  %1").arg(countText(unseen)) : tr("Tracked"));
    markSeen_->setVisible(unseen > 0);

    const auto needsRequest = [](const TrackedSubtree* subtree) {
        return subtree->status().stage == tracking::Tracker::Stage::OnRequest || subtree->status().problem;
    };
    const bool hasSubtrees = tracking_ && !tracking_->subtrees().empty();
    compare_->setVisible(hasSubtrees && std::ranges::any_of(tracking_->subtrees(), needsRequest));
    status_->setText(hasSubtrees ? trackingStatusText(*tracking_) : QString());

    const auto isUnreadable = [](const TrackedSubtree* subtree) { return subtree->loadError().has_value(); };
    if (!hasSubtrees)
        table_->setEmptyText(
            tr("To record the versions of a subtree, right-click its root and choose Track changes."));
    else if (std::ranges::any_of(tracking_->subtrees(), isUnreadable))
        table_->setEmptyText(tr("The recorded changes cannot be read."));
    else
        table_->setEmptyText(tr("No changes have been recorded."));

    if (!table_->currentIndex().isValid()) table_->setCurrentIndex(model_->index(0, 0));
    table_->viewport()->update();
    placeRowActions();
}

bool TrackedPanel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::Show) placeRowActions();
    return QWidget::eventFilter(watched, event);
}

void TrackedPanel::placeRowActions() {
    const QModelIndex current = table_->currentIndex();
    rowActions_->setVisible(current.isValid());
    if (!current.isValid()) return;

    // A summary that ends below the buttons must not look complete.
    const QModelIndex summary = current.siblingAtColumn(TrackedChangesModel::Summary);
    const QRect cell = table_->visualRect(summary);
    const int textEnd = cell.left() + table_->sizeHintForIndex(summary).width();
    ellipsis_->hide();
    ellipsis_->setVisible(textEnd > table_->viewport()->width() - rowActions_->sizeHint().width());

    const int width = rowActions_->sizeHint().width();
    rowActions_->setGeometry(table_->viewport()->width() - width, cell.top(), width, cell.height());
}

TrackedPanel::Row TrackedPanel::currentRow() const {
    return model_->at(table_->currentIndex().row());
}

void TrackedPanel::showDifference(const Row& row) {
    if (!row.subtree || !tracking_) return;
    markTrackedRowSeen(row);

    const tracking::TrackedChange& change = *row.change;
    const tracking::SharedVersion &before = change.before, &after = change.version;
    const bool isUnknown = (before && !before->value) || (after && (!after->value || after->isUnreadable));
    if (isUnknown)
        return Q_EMIT tracking_->failed(
            tr("The difference cannot be shown, because a value of %1 could not be read or stored.")
                .arg(displayedName(change.path)));

    QStringList facts;
    if (!before) facts += tr("The znode was created.");
    if (!after) facts += tr("The znode was deleted.");
    if (change.kind() == tracking::TrackedChange::Kind::Recreated)
        facts += tr("The znode was deleted and created again.");
    if (before && after && before->acl != after->acl)
        facts += tr("The ACL changed from “%1” to “%2”.")
                     .arg(aclText(zk::tree::masked(before->acl.value())),
                          aclText(zk::tree::masked(after->acl.value())));

    const auto show = [this, row, facts](TextChange texts) {
        texts.storageChanges += facts;
        auto* dialog = new DiffDialog(tr("Change to %1").arg(displayedName(row.change->path)), texts,
                                      tr("Restore…"), this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QDialog::accepted, this, [this, row] { restore(row); });
        dialog->open();
    };
    decodeChange(tracking_->session(), change.path, before ? before->value.value() : std::string(),
                 after ? after->value.value() : std::string(), this, show);
}

// A dialog or a menu may have stayed open while another connection came to the front.
void TrackedPanel::restore(const Row& row) {
    if (!row.subtree || !tree_ || row.subtree->parent() != tracking_) return;
    markTrackedRowSeen(row);

    const tracking::TrackedChange& change = *row.change;
    tracking::Restoration restoration = tracking::restorationOf(row.subtree->timeline(), change);
    std::vector<std::string> paths{change.path};
    for (const plan::Wanted& wanted : *restoration.write.znodes)
        paths.push_back(wanted.path);
    openReview(*tree_, restorationRequest(std::move(restoration), commonParent(paths), change.atMs));
}

void TrackedPanel::restoreSubtree(const Row& row) {
    if (!row.subtree || !tree_ || row.subtree->parent() != tracking_) return;

    const std::int64_t atMs = tracking::startOfOperation(row.subtree->timeline(), row.change->atMs);
    openReview(*tree_, restorationRequest(tracking::restorationBefore(row.subtree->timeline(), atMs),
                                          row.subtree->root(), atMs));
}

void TrackedPanel::askToStop(TrackedSubtree& subtree) {
    openConfirmation(
        *window(),
        tr("Stop tracking %1? Its recorded versions will be deleted.").arg(trackedRootText(subtree)),
        tr("Stop tracking"), [tracking = tracking_, stopped = QPointer(&subtree)] {
            if (tracking && stopped) tracking->untrack(*stopped);
        });
}

} // namespace viv
