#include "ui/common/views/check_table.h"

#include "ui/common/models/check_text.h"
#include "ui/common/models/zoom.h"
#include "ui/common/views/announcement.h"

#include <QCheckBox>
#include <QHeaderView>
#include <QKeyEvent>
#include <QStyledItemDelegate>

namespace viv {
namespace {

// Paints a cell as a check box in the application's style. A click anywhere in the cell toggles it.
class CheckCellDelegate : public QStyledItemDelegate {
  public:
    explicit CheckCellDelegate(Table* table)
        : QStyledItemDelegate(table), table_(*table), example_(*new QCheckBox(table)) {
        example_.hide();
    }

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
        if (index.column() > 0) box.rect.moveCenter(option.rect.center());
        const QStyle::State some = state.toInt() == Qt::Checked ? QStyle::State_On : QStyle::State_NoChange;
        box.state = (state.toInt() == Qt::Unchecked ? QStyle::State_Off : some) | QStyle::State_Enabled;
        example_.style()->drawPrimitive(QStyle::PE_IndicatorCheckBox, &box, painter, &example_);
    }

    bool editorEvent(QEvent* event, QAbstractItemModel*, const QStyleOptionViewItem&,
                     const QModelIndex& index) override {
        if (event->type() != QEvent::MouseButtonRelease ||
            static_cast<QMouseEvent*>(event)->button() != Qt::LeftButton)
            return false;
        toggleCheckBox(table_, index);
        return true;
    }

    static constexpr int kWidth = 26;

  private:
    static constexpr int kBox = 16;

    Table& table_;
    QCheckBox& example_; // The style sheet has rules only for real check boxes.
};

} // namespace

void toggleCheckBox(Table& table, const QModelIndex& cell) {
    const QPersistentModelIndex box = cell;
    const QVariant before = box.data(Qt::CheckStateRole);
    if (!before.isValid()) return;

    const Qt::CheckState wanted = before.toInt() == Qt::Checked ? Qt::Unchecked : Qt::Checked;
    table.model()->setData(box, int(wanted), Qt::CheckStateRole);
    if (box.data(Qt::CheckStateRole) != before) announce(table, checkStateText(box));
}

CheckTable::CheckTable(const QString& accessibleName, std::vector<int> monospaced, QAbstractItemModel& rows,
                       QWidget* parent)
    : Table(accessibleName, std::move(monospaced), parent) {
    Table::setModel(&rows);
    setItemDelegateForColumn(0, new CheckCellDelegate(this));

    header()->setStretchLastSection(false);
    header()->setMinimumSectionSize(CheckCellDelegate::kWidth);
    header()->setSectionResizeMode(0, QHeaderView::Fixed);
    header()->resizeSection(0, CheckCellDelegate::kWidth);
}

void CheckTable::addCheckColumn(int column) {
    setItemDelegateForColumn(column, new CheckCellDelegate(this));
    header()->setSectionResizeMode(column, QHeaderView::ResizeToContents);
}

void CheckTable::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Space) return Table::keyPressEvent(event);

    toggleCheckBox(*this, currentIndex().siblingAtColumn(0));
}

} // namespace viv
