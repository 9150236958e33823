#include "ui/changes/views/review_list.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/review_text.h"
#include "ui/changes/views/undo_confirmation.h"
#include "ui/common/models/name_display.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/check_table.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/plain_text.h"
#include "ui/common/views/style.h"
#include "ui/value/models/acl_model.h"
#include "ui/value/views/diff_dialog.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QCheckBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSplitter>
#include <QStyledItemDelegate>
#include <QToolButton>

namespace viv {
namespace {

// Paints an icon in each cell that has a text. The text is available as a tooltip and to screen readers.
class WarningIconDelegate : public QStyledItemDelegate {
  public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override {
        return {zoomed(kRowHeight), zoomed(kRowHeight)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& cell) const override {
        paintRowBackground(*painter, option);
        if (!cell.data().toString().isEmpty())
            icon(QStringLiteral("warning")).paint(painter, option.rect.adjusted(4, 4, -4, -4));
    }
};

} // namespace

ReviewList::ReviewList(Review& review, QWidget* parent)
    : QWidget(parent), session_(review.session()), model_(review.model()),
      values_(new ReviewValues(review, this)), filters_(new QWidget(this)),
      categories_(new QButtonGroup(this)), splitter_(new QSplitter(this)) {
    makeFilters();
    makeTable();
    makeDetails();
    splitter_->setChildrenCollapsible(false);

    auto* column = makeInnerColumn(this, 8);
    column->addWidget(filters_);
    column->addWidget(splitter_, 1);

    connect(&model_, &ReviewModel::totalsChanged, this, &ReviewList::showTotals);
    connect(&model_, &ReviewModel::modelReset, this, [this] {
        table_->setCurrentIndex(model_.index(0, ReviewModel::PathColumn));
        if (model_.rowCount() == 0) showValues();
    });
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this] {
        watchVisibleRows();
        showCurrentRow();
        showValues();
    });
    connect(values_, &ReviewValues::read, this, [this](std::size_t index) {
        if (index == model_.planIndex(table_->currentIndex().row())) showValues();
    });
}

void ReviewList::makeFilters() {
    auto* row = makeInnerRow(filters_, 6);
    filters_->setObjectName(QStringLiteral("reviewFilters")); // For the style sheet.
    for (int category = 0; category < ReviewModel::CategoryCount; ++category) {
        auto* button = new QToolButton(filters_);
        button->setCheckable(true);
        button->setChecked(category == ReviewModel::All);
        categories_->addButton(button, category);
        row->addWidget(button);
    }

    filter_ = new QLineEdit(filters_);
    filter_->setObjectName(QStringLiteral("reviewFilter"));
    filter_->setPlaceholderText(tr("Filter by path"));
    filter_->setAccessibleName(filter_->placeholderText());
    filter_->setMaximumWidth(zoomed(260));
    row->addWidget(filter_, 1);
    row->addStretch();

    connect(categories_, &QButtonGroup::idClicked, this, &ReviewList::applyFilter);
    connect(filter_, &QLineEdit::textChanged, this, &ReviewList::applyFilter);
}

void ReviewList::makeTable() {
    table_ = new CheckTable(tr("Affected znodes"), {ReviewModel::PathColumn}, model_, splitter_);
    table_->setObjectName(QStringLiteral("first"));
    table_->setItemDelegateForColumn(ReviewModel::WarningColumn, new WarningIconDelegate(this));
    table_->viewport()->installEventFilter(this);
    connect(table_->verticalScrollBar(), &QScrollBar::valueChanged, this, &ReviewList::watchVisibleRows);

    QHeaderView* header = table_->header();
    header->setSectionResizeMode(ReviewModel::PathColumn, QHeaderView::Stretch);
    header->resizeSection(ReviewModel::ActionColumn, zoomed(110));
    header->resizeSection(ReviewModel::WarningColumn, zoomed(kRowHeight));

    all_ = new QCheckBox(header);
    all_->setObjectName(QStringLiteral("selectAll"));
    all_->setAccessibleName(tr("Select or deselect the listed znodes"));
    all_->setToolTip(all_->accessibleName());
    auto* corner = makeInnerRow(header, 0);
    corner->addSpacing(9); // Aligns the check box with those of the rows.
    corner->addWidget(all_, 0, Qt::AlignLeft);
    connect(all_, &QCheckBox::clicked, this, [this] {
        model_.selectShown(model_.totals().shownSelected == 0);
        showTotals();
    });
}

void ReviewList::makeDetails() {
    auto* pane = new QWidget(splitter_);
    path_ = new QLabel(pane);
    path_->setFont(inBold(fixedFont()));
    lines_ = new CodeEditor(tr("Changes, line by line"), pane);
    lines_->setReadOnly(true);
    note_ = new QLabel(pane);
    note_->setObjectName(QStringLiteral("rowNote"));
    for (QLabel* label : {path_, note_}) {
        label->setWordWrap(true);
        label->setMinimumWidth(zoomed(200));
        label->setAlignment(Qt::AlignTop);
        label->setMaximumHeight(6 * label->fontMetrics().lineSpacing());
    }

    auto* column = makeInnerColumn(pane, 6);
    column->setContentsMargins(8, 4, 0, 0);
    auto* title = new QHBoxLayout;
    column->addLayout(title);
    title->addWidget(path_, 1);
    open_ = appendButton(*title, tr("Open"), "openZnode");
    makeLink(*open_);
    setTabOrder(all_, open_);
    connect(open_, &QPushButton::clicked, this, [this] {
        if (const auto index = model_.planIndex(table_->currentIndex().row()))
            Q_EMIT znodeRequested(model_.plan().rows[*index].path);
    });

    column->addWidget(lines_, 1);
    column->addWidget(note_);
    column->addStretch();
}

void ReviewList::setCompact(bool compact) {
    setMinimumHeight(zoomed(180)); // A banner must enlarge the dialog instead of hiding the differences.
    filters_->setVisible(!compact);
    table_->setHeaderHidden(compact);
    table_->setMinimumHeight(zoomed(kRowHeight));
    table_->setMaximumHeight(compact ? zoomed(kRowHeight) : QWIDGETSIZE_MAX);
    splitter_->setOrientation(compact ? Qt::Vertical : Qt::Horizontal);
    splitter_->setSizes({1300, 1000});
}

void ReviewList::showCategory(ReviewModel::Category category) {
    categories_->button(category)->setChecked(true);
    filter_->clear();
    applyFilter();
}

void ReviewList::applyFilter() {
    model_.setFilter(ReviewModel::Category(categories_->checkedId()), filter_->text());
}

void ReviewList::showTotals() {
    const ReviewModel::Totals& totals = model_.totals();
    const QString deleted =
        model_.plan().summary.extras > 0 ? tr("Only at the destination %1") : tr("To delete %1");

    // Once the user has chosen to copy the ACLs, these znodes are among the ordinary changes.
    const bool hasLeftCategory = categories_->checkedId() == ReviewModel::OtherAcl && !model_.isFiltering() &&
                                 totals.listed[ReviewModel::OtherAcl] == 0;
    if (hasLeftCategory) return showCategory(ReviewModel::All);

    const QStringList labels{tr("All %1"),
                             tr("Changed %1"),
                             tr("New %1"),
                             deleted,
                             tr("Skipped %1"),
                             tr("Warnings %1"),
                             tr("Only the ACL differs %1")};
    for (int category = 0; category < ReviewModel::CategoryCount; ++category) {
        const std::size_t count = totals.listed[std::size_t(category)];
        const bool narrows =
            count > 0 && (count < totals.listed[ReviewModel::All] || category == ReviewModel::OtherAcl);
        QAbstractButton* button = categories_->button(category);
        button->setText(labels[category].arg(countText(count)));
        button->setVisible(category == ReviewModel::All || narrows || button->isChecked());
    }

    const Qt::CheckState some =
        totals.shownSelected == totals.shownSelectable ? Qt::Checked : Qt::PartiallyChecked;
    all_->setCheckState(totals.shownSelected == 0 ? Qt::Unchecked : some);
    all_->setVisible(totals.shownSelectable > 0);
    const bool isFiltered = totals.listed[ReviewModel::All] > 0 && !model_.isFiltering();
    table_->setEmptyText(isFiltered ? tr("No znode matches the filter.") : QString());
    showCurrentRow();
}

bool ReviewList::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) {
        // The path gets the larger share. The whole value appears next to the table.
        int shared = table_->viewport()->width();
        for (const int fixed :
             {ReviewModel::CheckColumn, ReviewModel::ActionColumn, ReviewModel::WarningColumn})
            shared -= table_->columnWidth(fixed);
        table_->header()->resizeSection(ReviewModel::ValueColumn, std::max(0, shared) * 2 / 5);
        watchVisibleRows();
    }
    return QWidget::eventFilter(watched, event);
}

void ReviewList::watchVisibleRows() {
    const int first = std::max(0, table_->indexAt({1, 1}).row());
    values_->watch(first, first + table_->viewport()->height() / zoomed(kRowHeight) + 1,
                   table_->currentIndex().row());
}

void ReviewList::showCurrentRow() {
    const QModelIndex current = table_->currentIndex();
    const auto text = [&](int column, int role = Qt::DisplayRole) {
        return current.siblingAtColumn(column).data(role).toString();
    };
    const std::optional<std::size_t> index = model_.planIndex(current.row());
    const bool hasAction = index && model_.plan().rows[*index].action != plan::Action::None;

    QStringList lines{hasAction ? text(ReviewModel::WarningColumn) : QString()};
    if (!hasAction && !text(ReviewModel::ValueColumn).isEmpty())
        lines += tr("%1: %2").arg(text(ReviewModel::ActionColumn), text(ReviewModel::ValueColumn));
    if (index) lines += rowAclText(model_.plan().rows[*index]);
    lines.removeAll(QString());

    path_->setText(breakableText(displayedName(text(ReviewModel::PathColumn, kCopyRole).toStdString())));
    open_->setVisible(index && model_.plan().isComparison &&
                      model_.plan().rows[*index].seen.presence != plan::Presence::Missing);
    note_->setText(breakableText(lines.join(u'\n')));
    note_->setVisible(!lines.isEmpty());
    if (lines_->isHidden() == hasAction) showValues();
    lines_->setVisible(hasAction);
}

void ReviewList::showValues() {
    comparison_ = std::make_unique<QObject>();
    showDifferences(*lines_, {});
    const std::optional<std::size_t> index = model_.planIndex(table_->currentIndex().row());
    if (!index || !session_) return;

    const auto compare = [this](const DisplayText& before, const DisplayText& after) {
        BackgroundTask::run(
            before.revealed.size() + after.revealed.size(), comparison_.get(),
            [before, after] { return differencesOf(before, after); },
            [this](const Differences& found) { showDifferences(*lines_, found); });
    };

    const plan::Row& row = model_.plan().rows[*index];
    if (row.action == plan::Action::None) return;
    if (row.action == plan::Action::Create)
        return decodeChange(*session_, row.path, {}, row.value(), comparison_.get(), compare);
    if (row.setsAcl() && !row.seen.valueDiffers)
        return compare(row.seen.acl != nullptr ? aclLines(*row.seen.acl) : std::string(), aclLines(*row.acl));

    const zk::Result<Image>* now = values_->find(*index);
    if (now == nullptr || !*now) {
        const QString text =
            now == nullptr ? tr("Reading…") : failureSentence(OperationType::Read, row.path, now->error());
        return lines_->setText(text.toStdString());
    }
    decodeChange(*session_, row.path, (*now)->bytes,
                 row.action == plan::Action::Delete ? zk::Buffer() : row.value(), comparison_.get(), compare);
}

} // namespace viv
