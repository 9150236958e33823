#include "ui/operate/views/compare_list.h"

#include "ui/bridge/text.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QVBoxLayout>

namespace viv {
namespace {

void toggleDifference(QAbstractItemModel& model, const QModelIndex& row) {
    const QModelIndex box = row.siblingAtColumn(DifferenceModel::CheckColumn);
    const bool checked = box.data(Qt::CheckStateRole).toInt() == Qt::Checked;
    model.setData(box, int(checked ? Qt::Unchecked : Qt::Checked), Qt::CheckStateRole);
}

// Space toggles the check box of the current row, in whichever column the focus is.
class DifferenceTable : public Table {
  public:
    using Table::Table;

  protected:
    void keyPressEvent(QKeyEvent* event) override {
        if (event->key() != Qt::Key_Space) return Table::keyPressEvent(event);
        if (currentIndex().isValid()) toggleDifference(*model(), currentIndex());
    }
};

// Paints a cell as a check box in the application's style. A click anywhere in the cell toggles it.
class DifferenceCheckDelegate : public QStyledItemDelegate {
  public:
    DifferenceCheckDelegate(const QCheckBox& example, QObject* parent)
        : QStyledItemDelegate(parent), example_(example) {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override {
        return {kWidth, zoomed(kRowHeight)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        paintRowBackground(*painter, option);
        const QVariant state = index.data(Qt::CheckStateRole);
        if (!state.isValid()) return;
        QStyleOptionButton box;
        box.palette = option.palette;
        box.rect = QRect(option.rect.right() - kBox, option.rect.center().y() - kBox / 2 + 1, kBox, kBox);
        box.state =
            QStyle::State_Enabled | (state.toInt() == Qt::Checked ? QStyle::State_On : QStyle::State_Off);
        example_.style()->drawPrimitive(QStyle::PE_IndicatorCheckBox, &box, painter, &example_);
    }

    bool editorEvent(QEvent* event, QAbstractItemModel* model, const QStyleOptionViewItem&,
                     const QModelIndex& index) override {
        if (event->type() != QEvent::MouseButtonRelease ||
            static_cast<QMouseEvent*>(event)->button() != Qt::LeftButton)
            return false;
        toggleDifference(*model, index);
        return true;
    }

    static constexpr int kWidth = 26;

  private:
    static constexpr int kBox = 16;

    const QCheckBox& example_; // The style sheet has rules only for real check boxes.
};

} // namespace

CompareList::CompareList(DifferenceModel& model, QWidget* parent)
    : QWidget(parent), model_(model), all_(new QCheckBox(tr("&All"), this)), text_(new QLineEdit(this)),
      kind_(new QComboBox(this)),
      table_(new DifferenceTable(tr("Differences"), {DifferenceModel::PathColumn}, this)) {
    all_->setObjectName(QStringLiteral("selectAllDifferences"));
    all_->setToolTip(tr("Select all differences in the list"));
    text_->setObjectName(QStringLiteral("differenceFilter"));
    text_->setPlaceholderText(tr("Filter by path"));
    text_->setAccessibleName(text_->placeholderText());
    text_->setClearButtonEnabled(true);
    kind_->setObjectName(QStringLiteral("differenceKind"));
    kind_->setAccessibleName(tr("Kind of difference"));
    kind_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    makeTable();
    auto* filters = new QHBoxLayout;
    filters->setContentsMargins(9, 0, 0, 0); // Aligns the check box with those of the rows.
    filters->addWidget(all_);
    filters->addWidget(text_, 1);
    filters->addWidget(kind_);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 12, 0);
    column->setSpacing(8);
    column->addLayout(filters);
    column->addWidget(table_, 1);

    showRows();
    showSelection();
    connect(all_, &QCheckBox::clicked, this, [this](bool checked) {
        model_.checkAll(checked);
        showSelection();
    });
    connect(text_, &QLineEdit::textChanged, this, &CompareList::applyFilter);
    connect(kind_, &QComboBox::currentIndexChanged, this, &CompareList::applyFilter);
    connect(&model_, &DifferenceModel::modelReset, this, &CompareList::showRows);
    connect(&model_, &DifferenceModel::selectionChanged, this, &CompareList::showSelection);
}

// A focus proxy would make Tab skip the filters.
void CompareList::focusInEvent(QFocusEvent*) {
    table_->setFocus();
}

void CompareList::makeTable() {
    table_->setObjectName(QStringLiteral("differences"));
    table_->setModel(&model_);
    table_->setItemDelegateForColumn(DifferenceModel::CheckColumn, new DifferenceCheckDelegate(*all_, this));
    QHeaderView* header = table_->header();
    header->setStretchLastSection(false);
    header->setMinimumSectionSize(DifferenceCheckDelegate::kWidth);
    header->setSectionResizeMode(DifferenceModel::CheckColumn, QHeaderView::Fixed);
    header->resizeSection(DifferenceModel::CheckColumn, DifferenceCheckDelegate::kWidth);
    header->setSectionResizeMode(DifferenceModel::PathColumn, QHeaderView::Stretch);
    header->resizeSection(DifferenceModel::KindColumn,
                          fontMetrics().horizontalAdvance(DifferenceModel::tr("Only on the right")) + 24);
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this] {
        if (const Difference* difference = current()) currentPath_ = difference->path;
        Q_EMIT currentChanged();
    });
}

void CompareList::setEmptyText(const QString& text) {
    emptyText_ = text;
    table_->setEmptyText(model_.differences().empty() ? text : tr("No difference matches the filter."));
}

const Difference* CompareList::current() const {
    return table_->currentIndex().isValid() ? &model_.at(table_->currentIndex().row()) : nullptr;
}

void CompareList::applyFilter() {
    model_.setFilter(DifferenceModel::Filter(kind_->currentIndex()), text_->text());
}

void CompareList::showRows() {
    // In the order of DifferenceModel::Filter.
    const QStringList kinds{tr("All kinds (%1)"), tr("Only left (%1)"), tr("Only right (%1)"),
                            tr("Value (%1)"),     tr("ACL (%1)"),       tr("Unreadable (%1)")};
    for (int row = 0; row < kinds.size(); ++row) {
        const QString text =
            kinds[row].arg(countText(std::size_t(model_.count(DifferenceModel::Filter(row)))));
        if (row < kind_->count())
            kind_->setItemText(row, text);
        else
            kind_->addItem(text);
    }
    setEmptyText(emptyText_);
    if (model_.rowCount() == 0) return Q_EMIT currentChanged();
    table_->setCurrentIndex(model_.index(model_.rowNear(currentPath_), DifferenceModel::PathColumn));
}

void CompareList::showSelection() {
    int selectable = 0;
    for (int row = 0; row < model_.rowCount(); ++row)
        if (model_.at(row).kind != Difference::Kind::Unreadable) ++selectable;
    all_->setEnabled(selectable > 0);
    all_->setChecked(selectable > 0 && model_.selected() == selectable);
}

} // namespace viv
