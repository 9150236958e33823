#include "ui/changes/views/changes_panel.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/views/commit_dialog.h"
#include "ui/changes/views/undo_confirmation.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/tree/views/browser.h"
#include "ui/tree/views/node_tree.h"
#include "ui/znode/models/acl_model.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QIdentityProxyModel>
#include <QLabel>
#include <QPushButton>
#include <QSplitter>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

ChangesPanel::ChangesPanel(QWidget* parent)
    : QWidget(parent), pendingRows_(new QIdentityProxyModel(this)),
      journalRows_(new QIdentityProxyModel(this)) {
    auto* across = new QSplitter(Qt::Horizontal, this);
    across->setHandleWidth(1);
    across->setChildrenCollapsible(false);
    across->addWidget(makePending());
    across->addWidget(makeJournal());
    across->setStretchFactor(0, 2);
    across->setStretchFactor(1, 3);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(across);
    enable();
}

QWidget* ChangesPanel::makePending() {
    auto* place = new QWidget(this);
    auto* title = new QLabel(tr("PENDING"), place);
    makeCaption(*title);
    pending_ = makeTable(tr("Pending changes"), 1, *pendingRows_, place);
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(title, 1);
    look_ = appendButton(*row, tr("Sho&w\u2026"), "lookPending");
    remove_ = appendButton(*row, tr("Remo&ve"), "removePending");
    clear_ = appendButton(*row, tr("Discard a&ll"), "discardPending");
    commit_ = appendButton(*row, tr("C&ommit"), "commitPending");
    makePrimary(*commit_);
    connect(look_, &QPushButton::clicked, this, &ChangesPanel::look);
    connect(remove_, &QPushButton::clicked, this,
            [this] { PendingChanges::of(*session_).remove(pending_->currentIndex().row()); });
    connect(clear_, &QPushButton::clicked, this, [this] { PendingChanges::of(*session_).clear(); });
    connect(commit_, &QPushButton::clicked, this, &ChangesPanel::commit);
    addButtonCommand(*commit_, {.id = "changes.commit",
                                .text = tr("Commit the pending changes"),
                                .section = MenuSection::EditChanges});
    addButtonCommand(*clear_, {.id = "changes.discard",
                               .text = tr("Discard the pending changes"),
                               .section = MenuSection::EditChanges});
    auto* column = new QVBoxLayout(place);
    column->setContentsMargins(12, 4, 12, 4);
    column->setSpacing(4);
    column->addLayout(row);
    column->addWidget(pending_, 1);
    return place;
}

QWidget* ChangesPanel::makeJournal() {
    auto* place = new QWidget(this);
    auto* title = new QLabel(tr("HISTORY"), place);
    makeCaption(*title);
    journal_ = makeTable(tr("Change history"), 2, *journalRows_, place);
    journal_->header()->setResizeContentsPrecision(50); // Rows, in addition to the visible ones.
    connect(journalRows_, &QAbstractItemModel::rowsInserted, this, &ChangesPanel::fitJournalColumns);
    connect(journalRows_, &QAbstractItemModel::dataChanged, this, &ChangesPanel::fitJournalColumns);
    connect(journalRows_, &QAbstractItemModel::modelReset, this, &ChangesPanel::fitJournalColumns);
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(title, 1);
    lookBack_ = appendButton(*row, tr("Com&pare\u2026"), "lookBack");
    undo_ = appendButton(*row, tr("U&ndo"), "undoChange");
    connect(lookBack_, &QPushButton::clicked, this, &ChangesPanel::lookBack);
    connect(undo_, &QPushButton::clicked, this,
            [this] { Journal::of(*session_).undo(journal_->currentIndex().row()); });
    auto* column = new QVBoxLayout(place);
    column->setContentsMargins(12, 4, 12, 4);
    column->setSpacing(4);
    column->addLayout(row);
    column->addWidget(journal_, 1);
    return place;
}

void ChangesPanel::setBrowser(Browser* browser) {
    browser_ = browser;
    Session* session = browser->session();
    if (session == session_ && session != nullptr) return enable();
    if (session_) PendingChanges::of(*session_).disconnect(this), session_->disconnect(this);
    session_ = session;
    if (session != nullptr) connect(session, &Session::lockChanged, this, &ChangesPanel::enable);
    PendingChanges* const pending = session != nullptr ? &PendingChanges::of(*session) : nullptr;
    pendingRows_->setSourceModel(pending);
    journalRows_->setSourceModel(session != nullptr ? &Journal::of(*session) : nullptr);
    const std::vector widths{110, 200, 180};
    for (int column = 0; column < std::min(int(widths.size()), pending_->header()->count()); ++column)
        pending_->header()->resizeSection(column, zoomed(widths[std::size_t(column)]));
    if (pending != nullptr) connect(pending, &PendingChanges::refused, this, &ChangesPanel::enable);
    enable();
}

void ChangesPanel::fitJournalColumns() {
    constexpr int kWidest = 400; // One long path must not push the other columns out of view.
    constexpr int kSlack = 4;    // Text widths are rounded, so an exact fit can still be elided.
    for (int column = 0; column + 1 < journal_->header()->count(); ++column) {
        journal_->resizeColumnToContents(column);
        journal_->setColumnWidth(column, std::min(journal_->columnWidth(column) + kSlack, kWidest));
    }
}

// Over what follows the connection in front: a table that is given one model after the other keeps what it
// made for each.
Table* ChangesPanel::makeTable(const QString& name, int pathColumn, QIdentityProxyModel& rows,
                               QWidget* place) {
    auto* table = new Table(name, {pathColumn}, place);
    table->setModel(&rows);
    connect(&rows, &QAbstractItemModel::rowsInserted, this, &ChangesPanel::enable);
    connect(&rows, &QAbstractItemModel::rowsRemoved, this, &ChangesPanel::enable);
    connect(&rows, &QAbstractItemModel::dataChanged, this, &ChangesPanel::enable);
    connect(&rows, &QAbstractItemModel::modelReset, this, &ChangesPanel::enable);
    connect(table->selectionModel(), &QItemSelectionModel::currentChanged, this, &ChangesPanel::enable);
    return table;
}

void ChangesPanel::enable() {
    const int pending = session_ ? pending_->model()->rowCount() : 0;
    const bool busy = session_ && PendingChanges::of(*session_).underWay();
    const bool chosen = pending > 0 && pending_->currentIndex().isValid();
    look_->setEnabled(chosen);
    remove_->setEnabled(chosen && !busy);
    clear_->setEnabled(pending > 0 && !busy);
    commit_->setEnabled(pending > 0 && !busy);
    commit_->setText(pending == 0 ? tr("C&ommit") : tr("C&ommit (%1)").arg(pending));
    const int made = session_ ? journal_->currentIndex().row() : -1;
    const QString why = made < 0 ? QString() : Journal::of(*session_).whyNot(made);
    undo_->setEnabled(made >= 0 && why.isEmpty());
    undo_->setToolTip(why.isEmpty() ? tr("Restore the previous state, unless the znode has changed again")
                                    : why);
    lookBack_->setEnabled(made >= 0 && Journal::of(*session_).imageOf(made) != nullptr);
    journal_->setEmptyText(
        session_ && !Journal::of(*session_).key().empty()
            ? tr("Your changes on this connection appear here, and can be undone for %1 days.")
                  .arg(zk::undo::kLongestAge.count())
            : tr("Your changes appear here, and can be undone until you close this connection."));
    pending_->setEmptyText(
        session_ && session_->readOnly()
            ? tr("This connection is read-only, so it cannot have pending changes.")
            : tr("Pending changes appear here, and are committed together in one transaction."));
}

void ChangesPanel::commit() {
    const QPointer<PendingChanges> pending = &PendingChanges::of(*session_);
    const auto write = [this, pending] {
        if (pending) pending->commit();
        enable();
    };
    if (pending->going().empty() && !session_->isProduction()) return write();
    auto* dialog = new CommitDialog(*session_, *pending, browser_->tree().isCareful(), browser_);
    connect(dialog, &QDialog::accepted, this, write);
    dialog->open();
}

void ChangesPanel::lookBack() {
    const Journal& journal = Journal::of(*session_);
    const int row = journal_->currentIndex().row();
    const Image* image = journal.imageOf(row);
    if (image == nullptr) return;
    const auto view = differenceViewer(tr("%1: previous and current value").arg(fromUtf8(image->path)), this);
    if (journal.kindOf(row) == Journal::Kind::Acl)
        return session_->acl(image->path, this, [view, before = aclLines(image->acl)](const auto& now) {
            view(before, now ? aclLines(now->acl) : std::string());
        });
    session_->data(image->path, false, this, [this, view, open = session_, before = *image](const auto& now) {
        if (open) decodeChange(*open, before.path, before.bytes, now ? now->bytes : zk::Buffer(), this, view);
    });
}

void ChangesPanel::look() {
    auto& pending = PendingChanges::of(*session_);
    const int row = pending_->currentIndex().row();
    const auto [before, after] = pending.values(row);
    decodeChange(*session_, pending.pathAt(row), before, after, this,
                 differenceViewer(tr("Pending change to %1").arg(fromUtf8(pending.pathAt(row))), this));
}

} // namespace viv
