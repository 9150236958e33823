#include "ui/changes/views/review_list.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/review_text.h"
#include "ui/changes/views/review_differences.h"
#include "ui/common/models/check_text.h"
#include "ui/common/models/name_display.h"
#include "ui/common/views/announcement.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/check_table.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/plain_text.h"
#include "ui/common/views/style.h"
#include "ui/value/views/find_bar.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QShortcut>
#include <QSplitter>
#include <QStyledItemDelegate>

#include <algorithm>
#include <utility>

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
    : QWidget(parent), request_(review.request()), model_(review.model()),
      values_(new ReviewValues(review, this)), splitter_(new QSplitter(this)), rows_(new QWidget(splitter_)),
      filters_(new QWidget(rows_)) {
    makeFilters();
    makeTable();
    makeDetails(review);
    splitter_->setChildrenCollapsible(false);
    makeInnerColumn(this, 0)->addWidget(splitter_);

    auto* column = makeInnerColumn(rows_, 8);
    column->setContentsMargins(0, 0, 4, 0);
    column->addWidget(filters_);
    column->addWidget(table_, 1);

    connect(splitter_, &QSplitter::splitterMoved, this, [this] { wasSplitterMoved_ = true; });
    connect(&model_, &ReviewModel::totalsChanged, this, &ReviewList::showTotals);
    connect(&model_, &ReviewModel::modelReset, this, [this] {
        widenTable();
        fitValueColumn();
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
    filter_ = new QLineEdit(filters_);
    filter_->setObjectName(QStringLiteral("reviewFilter"));
    filter_->setPlaceholderText(tr("Filter by path"));
    filter_->setAccessibleName(filter_->placeholderText());

    categories_ = new QComboBox(filters_);
    categories_->setObjectName(QStringLiteral("reviewCategory"));
    categories_->setAccessibleName(tr("Kind of difference"));
    categories_->setSizeAdjustPolicy(QComboBox::AdjustToContents);

    auto* row = makeInnerRow(filters_, 8);
    row->addWidget(filter_, 1);
    row->addWidget(categories_);

    connect(categories_, &QComboBox::activated, this, [this](int item) {
        category_ = ReviewModel::Category(categories_->itemData(item).toInt());
        applyFilter();
    });
    connect(filter_, &QLineEdit::textChanged, this, &ReviewList::applyFilter);
}

void ReviewList::addBelowTable(QWidget& widget) {
    rows_->layout()->addWidget(&widget);
}

QWidget& ReviewList::differences() const {
    return *lines_->focusProxy();
}

void ReviewList::makeTable() {
    table_ = new CheckTable(tr("Affected znodes"), {ReviewModel::PathColumn}, model_, rows_);
    table_->setObjectName(QStringLiteral("first"));
    table_->setItemDelegateForColumn(ReviewModel::WarningColumn, new WarningIconDelegate(this));
    table_->viewport()->installEventFilter(this);
    connect(table_->verticalScrollBar(), &QScrollBar::valueChanged, this, &ReviewList::watchVisibleRows);

    QHeaderView* header = table_->header();
    header->setSectionResizeMode(ReviewModel::PathColumn, QHeaderView::Stretch);
    fitActionColumn();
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

        // Screen readers receive no events from a widget inside a table's header.
        announce(*all_,
                 QStringLiteral("%1: %2").arg(all_->accessibleName(), checkStateText(all_->checkState())));
    });
}

// Without a plan, this column shows each znode's status, which can be longer than any action.
void ReviewList::fitActionColumn() {
    constexpr int kSlack = 4; // Text widths are rounded, so an exact fit can still be elided.
    int width = zoomed(request_.isComparison ? 80 : 110);

    QString previous;
    for (int row = 0; model_.plan().rows.empty() && row < model_.rowCount(); ++row) {
        const QModelIndex cell = model_.index(row, ReviewModel::ActionColumn);
        const QString status = cell.data().toString();
        if (std::exchange(previous, status) != status)
            width = std::max(width, table_->sizeHintForIndex(cell).width() + kSlack);
    }
    if (std::exchange(actionWidth_, width) != width) table_->setColumnWidth(ReviewModel::ActionColumn, width);
}

void ReviewList::makeDetails(Review& review) {
    auto* pane = new QWidget(splitter_);
    path_ = new ElidedLabel(pane);
    path_->setFont(inBold(fixedFont()));
    lines_ = new ReviewDifferences(review, *values_, pane);
    connect(new QShortcut(QKeySequence::Find, lines_), &QShortcut::activated, this,
            &ReviewList::findInDifferences);
    note_ = new QLabel(pane);
    note_->setObjectName(QStringLiteral("rowNote"));
    note_->setWordWrap(true);
    note_->setMinimumWidth(zoomed(200));
    note_->setAlignment(Qt::AlignTop);
    note_->setMaximumHeight(6 * note_->fontMetrics().lineSpacing());

    auto* column = makeInnerColumn(pane, 8);
    column->setContentsMargins(8, 0, 0, 0);
    auto* title = new QHBoxLayout;
    column->addLayout(title);
    title->setSpacing(16);

    // With a stretch factor, the path gets only the width that the sides' names leave.
    path_->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    title->addWidget(path_, 1);
    for (const auto& [label, name] :
         {std::pair(&destination_, "destinationName"), {&source_, "sourceName"}}) {
        *label = new ElidedLabel(pane);
        (*label)->setObjectName(QLatin1String(name));
        title->addWidget(*label);
    }
    destination_->setText(QStringLiteral("− ") + request_.destinationName);
    source_->setText(QStringLiteral("+ ") + request_.sourceName);
    colourSides();
    title->addStretch();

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

void ReviewList::findInDifferences() {
    if (find_ == nullptr) {
        find_ = new FindBar(*lines_);
        lines_->layout()->addWidget(find_);
    }
    find_->open(FindBar::Mode::Find);
}

void ReviewList::setCompact(bool compact) {
    setMinimumHeight(zoomed(180)); // A banner must enlarge the dialog instead of hiding the differences.
    filters_->setVisible(!compact);
    table_->setHeaderHidden(compact);
    table_->setMinimumHeight(zoomed(kRowHeight));
    table_->setMaximumHeight(compact ? zoomed(kRowHeight) : QWIDGETSIZE_MAX);
    splitter_->setOrientation(compact ? Qt::Vertical : Qt::Horizontal);
    path_->setVisible(!compact); // The heading and the only row have the path.

    const int rowsShare = request_.isComparison ? 650 : 1300;
    splitter_->setSizes({compact ? 1 : rowsShare, 1000});
}

void ReviewList::showCategory(ReviewModel::Category category) {
    category_ = category;
    filter_->clear();
    applyFilter();
}

QString ReviewList::filterText() const {
    return filter_->text();
}

void ReviewList::setFilterText(const QString& text) {
    filter_->setText(text);
}

void ReviewList::applyFilter() {
    model_.setFilter(category_, filter_->text());
}

void ReviewList::colourSides() {
    setTextColour(*destination_, themeOf(*this).crashed);
    setTextColour(*source_, themeOf(*this).leading);
}

void ReviewList::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange && source_ != nullptr) colourSides();
}

void ReviewList::listCategories() {
    const ReviewModel::Totals& totals = model_.totals();
    const QString deleted =
        model_.plan().summary.extras > 0 ? tr("Only at the destination %1") : tr("To delete %1");
    const QStringList labels{tr("All %1"),
                             tr("Changed %1"),
                             tr("New %1"),
                             deleted,
                             tr("Skipped %1"),
                             tr("Warnings %1"),
                             tr("Only the ACL differs %1")};

    categories_->clear();
    for (int category = 0; category < ReviewModel::CategoryCount; ++category) {
        const std::size_t count = totals.listed[std::size_t(category)];
        const bool narrows =
            count > 0 && (count < totals.listed[ReviewModel::All] || category == ReviewModel::OtherAcl);
        if (category == ReviewModel::All || category == category_ || narrows)
            categories_->addItem(labels[category].arg(countText(count)), category);
    }
    categories_->setCurrentIndex(categories_->findData(int(category_)));
}

void ReviewList::showTotals() {
    const ReviewModel::Totals& totals = model_.totals();

    // Once the user has chosen to copy the ACLs, these znodes are among the ordinary changes.
    const bool hasLeftCategory = category_ == ReviewModel::OtherAcl && !model_.isFiltering() &&
                                 totals.listed[ReviewModel::OtherAcl] == 0;
    if (hasLeftCategory) return showCategory(ReviewModel::All);
    listCategories();
    fitActionColumn();

    const bool isAllSelected = totals.shownSelected == totals.shownSelectable && totals.shownPartial == 0;
    const Qt::CheckState some = isAllSelected ? Qt::Checked : Qt::PartiallyChecked;
    all_->setCheckState(totals.shownSelected == 0 ? Qt::Unchecked : some);
    all_->setVisible(totals.shownSelectable > 0);
    const bool isFiltered = totals.listed[ReviewModel::All] > 0 && !model_.isFiltering();
    table_->setEmptyText(isFiltered ? tr("No znode matches the filter.") : QString());
    showCurrentRow();
}

// Returns the width in pixels that the paths and the values share.
int ReviewList::sharedWidth() const {
    int shared = table_->viewport()->width();
    for (const int fixed : {ReviewModel::CheckColumn, ReviewModel::ActionColumn, ReviewModel::WarningColumn})
        shared -= table_->columnWidth(fixed);
    return std::max(0, shared);
}

// Returns the width in pixels that the paths of the first rows need.
int ReviewList::neededPathWidth() const {
    constexpr int kMeasuredRows = 200, kSlack = 4;
    int longestPath = 0;
    // Once a path is wider than the whole list, a longer one would not change the layout.
    for (int row = 0; row < std::min(model_.rowCount(), kMeasuredRows) && longestPath <= width(); ++row)
        longestPath = std::max(longestPath,
                               table_->sizeHintForIndex(model_.index(row, ReviewModel::PathColumn)).width());
    return longestPath + kSlack;
}

// A comparison's table starts narrow. It grows for long paths, unless the user has moved the splitter.
void ReviewList::widenTable() {
    constexpr int kValueWidth = 220, kNarrowestDifferences = 520;
    if (!request_.isComparison || wasSplitterMoved_ || model_.rowCount() == 0 || !isVisible()) return;

    const int total = splitter_->width() - splitter_->handleWidth();
    const int missing = neededPathWidth() + zoomed(kValueWidth) - sharedWidth();
    const int width = std::min(rows_->width() + missing, total - zoomed(kNarrowestDifferences));
    if (width > rows_->width()) splitter_->setSizes({width, total - width});
}

// Long paths take width from the values, because the whole value also appears next to the table.
void ReviewList::fitValueColumn() {
    const int shared = sharedWidth();
    const int widest = shared * (request_.isComparison ? 70 : 40) / 100, narrowest = shared * 30 / 100;
    table_->header()->resizeSection(ReviewModel::ValueColumn,
                                    std::clamp(shared - neededPathWidth(), narrowest, widest));
}

void ReviewList::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    QMetaObject::invokeMethod(this, &ReviewList::widenTable,
                              Qt::QueuedConnection); // This follows the layout.
}

bool ReviewList::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) {
        fitValueColumn();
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

    const plan::Row* const row = index ? &model_.plan().rows[*index] : nullptr;

    // The banner states that the only znode cannot be restored.
    const bool repeatsBanner = isCompact() && hasAction && row->isApplied() &&
                               row->action == plan::Action::Delete &&
                               row->seen.owner == plan::SeenState::Owner::OtherSession;
    const bool keepsAcl =
        request_.isComparison && hasAction && row->action == plan::Action::Change && !row->setsAcl();

    QStringList lines{hasAction && !repeatsBanner ? text(ReviewModel::WarningColumn) : QString()};
    if (!hasAction && !text(ReviewModel::ValueColumn).isEmpty())
        lines += tr("%1: %2").arg(text(ReviewModel::ActionColumn), text(ReviewModel::ValueColumn));
    if (row != nullptr && !keepsAcl) lines += rowAclText(*row);
    lines.removeAll(QString());

    path_->setText(request_.isComparison
                       ? text(ReviewModel::PathColumn)
                       : displayedName(text(ReviewModel::PathColumn, kCopyRole).toStdString()));
    for (QLabel* side : {destination_, source_})
        side->setVisible(request_.isComparison && hasAction);
    open_->setVisible(index && model_.plan().isComparison &&
                      model_.plan().rows[*index].seen.presence != plan::Presence::Missing);
    note_->setText(breakableText(lines.join(u'\n')));
    note_->setVisible(!lines.isEmpty());
    if (lines_->isHidden() == hasAction) showValues();
    lines_->setVisible(hasAction);
}

void ReviewList::showValues() {
    lines_->showRow(model_.planIndex(table_->currentIndex().row()));
}

} // namespace viv
