#include "ui/browser/views/changes_panel.h"

#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/views/undo_confirmation.h"
#include "ui/changes/views/write_confirmation.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/transfer.h"
#include "ui/value/models/acl_model.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QIdentityProxyModel>
#include <QPushButton>
#include <QScrollBar>
#include <QShowEvent>
#include <QSortFilterProxyModel>
#include <QStackedWidget>
#include <QTabBar>
#include <QTabWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <array>

namespace viv {
namespace {

// Shows the two halves of a move as one row.
class ListedChanges : public QSortFilterProxyModel {
  public:
    using QSortFilterProxyModel::QSortFilterProxyModel;

    // A change of one half can show or hide the other one.
    void setSourceModel(QAbstractItemModel* journal) override {
        if (sourceModel() != nullptr) sourceModel()->disconnect(&filtering_);
        QSortFilterProxyModel::setSourceModel(journal);
        if (journal == nullptr) return;

        connect(journal, &QAbstractItemModel::rowsInserted, &filtering_, [this] { refilter(); });
        connect(journal, &QAbstractItemModel::dataChanged, &filtering_, [this] { refilter(); });
    }

  protected:
    bool filterAcceptsRow(int row, const QModelIndex&) const override {
        return static_cast<const Journal*>(sourceModel())->isListed(row);
    }

  private:
    void refilter() {
#if QT_VERSION >= QT_VERSION_CHECK(6, 10, 0)
        beginFilterChange();
        endFilterChange();
#else
        invalidateFilter();
#endif
    }

    QObject filtering_;
};

} // namespace

ChangesPanel::ChangesPanel(QWidget* parent)
    : QWidget(parent), sections_(new QTabBar(this)), buttons_(new QStackedWidget(this)),
      tables_(new QStackedWidget(this)), pendingRows_(new QIdentityProxyModel(this)),
      journalRows_(new ListedChanges(this)) {
    sections_->setAccessibleName(tr("Kinds of change"));
    sections_->setDrawBase(false);
    sections_->setExpanding(false);
    makeJournal();
    makePending();
    sections_->setTabText(History, tr("History"));
    connect(sections_, &QTabBar::currentChanged, buttons_, &QStackedWidget::setCurrentIndex);
    connect(sections_, &QTabBar::currentChanged, tables_, &QStackedWidget::setCurrentIndex);
    connect(pendingRows_, &QAbstractItemModel::rowsInserted, this,
            [this] { sections_->setCurrentIndex(Pending); });

    auto* top = new QHBoxLayout;
    top->addWidget(sections_);
    top->addWidget(buttons_, 1);
    auto* column = makeInnerColumn(this, 4);
    column->setContentsMargins(12, 4, 12, 4);
    column->addLayout(top);
    column->addWidget(tables_, 1);
    enable();
}

// Adds a tab with this table, and returns the row for its buttons.
QHBoxLayout* ChangesPanel::addSection(Table* table) {
    auto* place = new QWidget(buttons_);
    sections_->addTab(QString());
    buttons_->addWidget(place);
    tables_->addWidget(table);

    QHBoxLayout* const row = makeInnerRow(place, 8);
    row->addStretch(1);
    return row;
}

void ChangesPanel::showEvent(QShowEvent* event) {
    if (!event->spontaneous()) showPending();
}

void ChangesPanel::showPending() {
    if (sections_->isTabVisible(Pending)) sections_->setCurrentIndex(Pending);
}

void ChangesPanel::makePending() {
    pending_ = makeTable(tr("Pending changes"), 1, *pendingRows_);
    QHBoxLayout* const row = addSection(pending_);
    remove_ = appendButton(*row, tr("Remo&ve"), "removePending");
    clear_ = appendButton(*row, tr("Discard a&ll"), "discardPending");
    commit_ = appendButton(*row, tr("Review and c&ommit…"), "commitPending");
    makePrimary(*commit_);
    connect(pending_, &Table::activated, this, [this](const QModelIndex& cell) {
        browser_->tree().goExactly(PendingChanges::of(*session_).pathAt(cell.row()));
    });
    connect(remove_, &QPushButton::clicked, this,
            [this] { PendingChanges::of(*session_).remove(pending_->currentIndex().row()); });
    connect(clear_, &QPushButton::clicked, this, [this] {
        QDialog* const dialog =
            openConfirmation(*this, tr("Discard all pending changes? This cannot be undone."),
                             tr("Discard changes"), [pending = QPointer(&PendingChanges::of(*session_))] {
                                 if (pending) pending->clear();
                             });
        addWriteTarget(*dialog, *session_, "/");
    });
    connect(commit_, &QPushButton::clicked, this, [this] { reviewPendingChanges(browser_->tree()); });
    addButtonCommand(*commit_, {.id = "changes.commit",
                                .text = tr("Commit the pending changes"),
                                .section = MenuSection::EditPending})
        ->require(Need::Review, [this] { return session_.data(); });
    addButtonCommand(*clear_, {.id = "changes.discard",
                               .text = tr("Discard the pending changes"),
                               .section = MenuSection::EditPending});
}

void ChangesPanel::makeJournal() {
    journal_ = makeTable(tr("Change history"), 2, *journalRows_);
    journal_->header()->setResizeContentsPrecision(50); // Rows, in addition to the visible ones.
    connect(journalRows_, &QAbstractItemModel::rowsInserted, this, &ChangesPanel::fitJournalColumns);
    connect(journalRows_, &QAbstractItemModel::dataChanged, this, &ChangesPanel::fitJournalColumns);
    connect(journalRows_, &QAbstractItemModel::modelReset, this, &ChangesPanel::fitJournalColumns);
    journal_->installEventFilter(this);
    QHBoxLayout* const row = addSection(journal_);
    lookBack_ = appendButton(*row, tr("Com&pare\u2026"), "lookBack");
    undo_ = appendButton(*row, tr("U&ndo"), "undoChange");
    connect(lookBack_, &QPushButton::clicked, this, &ChangesPanel::lookBack);
    connect(undo_, &QPushButton::clicked, this, [this] { Journal::of(*session_).undo(currentChange()); });
}

void ChangesPanel::setBrowser(Browser* browser) {
    browser_ = browser;
    Session* session = browser->session();
    if (session == session_ && session != nullptr) return enable();
    if (session_) PendingChanges::of(*session_).disconnect(this), session_->disconnect(this);
    session_ = session;
    if (session != nullptr) connect(session, &Session::availabilityChanged, this, &ChangesPanel::enable);
    PendingChanges* const pending = session != nullptr ? &PendingChanges::of(*session) : nullptr;
    pendingRows_->setSourceModel(pending);
    journalRows_->setSourceModel(session != nullptr ? &Journal::of(*session) : nullptr);
    const std::vector widths{110, 200, 180};
    for (int column = 0; column < std::min(int(widths.size()), pending_->header()->count()); ++column)
        pending_->header()->resizeSection(column, zoomed(widths[std::size_t(column)]));
    if (pending != nullptr) connect(pending, &PendingChanges::refused, this, &ChangesPanel::enable);
    enable();
}

// Returns the row in the journal, or -1.
int ChangesPanel::currentChange() const {
    return journalRows_->mapToSource(journal_->currentIndex()).row();
}

bool ChangesPanel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::Show) fitJournalColumns();
    return QWidget::eventFilter(watched, event);
}

void ChangesPanel::fitJournalColumns() {
    constexpr int kWidest = 300, kNarrowest = 60;
    constexpr int kSlack = 4; // Text widths are rounded, so an exact fit can still be elided.
    if (!journal_->isVisible() || journal_->header()->count() != Journal::ColumnCount) return;

    std::array<int, Journal::ColumnCount> widths{};
    for (int column = 0; column < Journal::ColumnCount; ++column) {
        const int cells = static_cast<QAbstractItemView*>(journal_)->sizeHintForColumn(column);
        widths[std::size_t(column)] = std::max(cells, journal_->header()->sectionSizeHint(column)) + kSlack;
    }

    // The time and the status appear completely. The columns between them share the rest, the narrowest
    // first.
    std::array shared{Journal::What, Journal::Path, Journal::Before};
    std::ranges::sort(shared, {}, [&widths](Journal::Column column) { return widths[column]; });
    // The viewport's width would depend on the scroll bars, which in turn depend on the result.
    const int scrollBar = journal_->verticalScrollBar()->sizeHint().width();
    int room = journal_->contentsRect().width() - scrollBar - widths[Journal::When] - widths[Journal::State];
    int left = int(shared.size());
    for (const Journal::Column column : shared) {
        widths[column] = std::min(widths[column], std::clamp(room / left--, kNarrowest, kWidest));
        room -= widths[column];
    }

    for (int column = 0; column < Journal::ColumnCount; ++column)
        journal_->setColumnWidth(column, widths[std::size_t(column)]);
}

// Over what follows the connection in front: a table that is given one model after the other keeps what it
// made for each.
Table* ChangesPanel::makeTable(const QString& name, int pathColumn, QAbstractItemModel& rows) {
    auto* table = new Table(name, {pathColumn}, tables_);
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
    if (pending == 0) sections_->setCurrentIndex(History);
    sections_->setTabVisible(Pending, pending > 0);
    sections_->setTabText(Pending, tr("Pending (%1)").arg(pending));

    const bool busy = session_ && PendingChanges::of(*session_).underWay();
    const bool chosen = pending > 0 && pending_->currentIndex().isValid();
    remove_->setEnabled(chosen && !busy);
    clear_->setEnabled(pending > 0 && !busy);
    commit_->setEnabled(pending > 0 && !busy);
    const int made =
        session_ && journalRows_->sourceModel() == &Journal::of(*session_) ? currentChange() : -1;
    const QString why = made < 0 ? QString() : Journal::of(*session_).whyNot(made);
    undo_->setEnabled(made >= 0 && why.isEmpty());
    undo_->setToolTip(why.isEmpty() ? tr("Restore the previous state, unless the znode has changed again")
                                    : why);
    const zk::plan::Step* const step = made < 0 ? nullptr : Journal::of(*session_).changeAt(made).onlyStep();
    lookBack_->setEnabled(step != nullptr && step->before);
    journal_->setEmptyText(
        session_ && !Journal::of(*session_).key().empty()
            ? tr("Your changes on this connection appear here, and can be undone for %1 days.")
                  .arg(zk::undo::kLongestAge.count())
            : tr("Your changes appear here, and can be undone until you close this connection."));
}

void ChangesPanel::lookBack() {
    const int row = currentChange();
    const zk::plan::Step* const step = row < 0 ? nullptr : Journal::of(*session_).changeAt(row).onlyStep();
    if (step == nullptr || !step->before) return;

    const std::string& path = step->path;
    const zk::plan::State& state = *step->before;
    const auto view = differenceViewer(tr("%1: previous and current value").arg(fromUtf8(path)), this);
    if (!state.value)
        return session_->acl(path, this, [view, before = aclLines(state.acl.value())](const auto& now) {
            view(TextChange{before, now ? aclLines(now->acl) : std::string()});
        });
    session_->data(path, false, this,
                   [this, view, open = session_, path, before = *state.value](const auto& now) {
                       if (open)
                           decodeChange(*open, path, before, now ? now->bytes : zk::Buffer(), this, view);
                   });
}

} // namespace viv
