#include "ui/operate/views/space_table.h"

#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"

#include <QContextMenuEvent>
#include <QHeaderView>
#include <QMouseEvent>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>

namespace viv {
namespace {

constexpr int kSpaceCellMargin = 12, kSpaceArrowWidth = 26;

class SpaceCellDelegate : public QStyledItemDelegate {
  public:
    SpaceCellDelegate(const SpaceModel& rows, QObject* parent) : QStyledItemDelegate(parent), rows_(rows) {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override {
        const int text = QFontMetrics(fixedFont()).horizontalAdvance(index.data().toString());
        return {text + 2 * kSpaceCellMargin, zoomed(kRowHeight)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        using Column = SpaceModel::Column;
        const Theme& theme = themeOf(option.palette);
        const SpaceRow& row = rows_.rows()[static_cast<std::size_t>(index.row())];
        const Column column = rows_.columnAt(index.column());
        paintRowBackground(*painter, option);

        const bool isZnode = row.kind == SpaceRow::Kind::Znode;
        const double share = rows_.limitShare(row);
        QColor colour = isZnode ? theme.text : theme.quiet;
        if (column == Column::LimitUsed || column == Column::Remaining)
            colour = limitShareColour(theme, share, colour);
        QRect area = option.rect.adjusted(kSpaceCellMargin, 0, -kSpaceCellMargin, 0);
        if (column == Column::LimitUsed) {
            QRect bar(area.left(), area.bottom() - 3, area.width(), 2);
            painter->fillRect(bar, theme.line);
            bar.setWidth(qRound(bar.width() * std::min(share, 1.0)));
            if (!bar.isEmpty()) painter->fillRect(bar, limitShareColour(theme, share, theme.accent));
        }
        if (column == Column::Name && rows_.contents().view == SpaceModel::View::Subtrees) {
            area.setLeft(option.rect.left() + kSpaceArrowWidth);
            const QRect arrow(option.rect.left() + 6, option.rect.center().y() - 7, 16, 16);
            if (row.hasChildren) arrow_.paint(painter, arrow);
        }
        painter->save();
        painter->setFont(column == Column::Name && !isZnode ? option.font : fixedFont());
        painter->setPen(colour);
        const Qt::Alignment side = column == Column::Name ? Qt::AlignLeft : Qt::AlignRight;
        painter->drawText(
            area, int(side | Qt::AlignVCenter) | Qt::TextSingleLine,
            painter->fontMetrics().elidedText(index.data().toString(), Qt::ElideMiddle, area.width() + 1));
        painter->restore();
    }

  private:
    const SpaceModel& rows_;
    const QIcon arrow_ = icon(QStringLiteral("forward"));
};

} // namespace

QColor limitShareColour(const Theme& theme, double share, const QColor& normal) {
    if (share >= SpaceModel::kCriticalShare) return theme.crashed;
    return share >= SpaceModel::kWarningShare ? theme.looking : normal;
}

SpaceTable::SpaceTable(SpaceModel& rows, QWidget* parent)
    : Table(tr("Scan results"), {}, parent), rows_(rows) {
    setItemDelegate(new SpaceCellDelegate(rows_, this));
    setModel(&rows_);
    header()->setStretchLastSection(false);
    header()->setSectionsClickable(true);

    connect(&rows_, &SpaceModel::modelReset, this, &SpaceTable::fitColumns);
    connect(&rows_, &SpaceModel::headerDataChanged, this, &SpaceTable::fitColumns);
    // Unlike QTreeView's own sorting, the first click on a figure puts the largest one first.
    connect(header(), &QHeaderView::sectionClicked, this, [this](int section) {
        const bool ascending = rows_.columnAt(section) == rows_.sortColumn()
                                   ? rows_.sortOrder() == Qt::DescendingOrder
                                   : section == 0;
        rows_.sort(section, ascending ? Qt::AscendingOrder : Qt::DescendingOrder);
    });
    fitColumns();
}

SpaceRow SpaceTable::rowAt(const QModelIndex& index) const {
    return rows_.rows()[static_cast<std::size_t>(index.row())];
}

void SpaceTable::fitColumns() {
    const QFontMetrics figures(fixedFont());
    for (int section = 1; section < rows_.columnCount(); ++section) {
        const QString title = rows_.headerData(section, Qt::Horizontal, Qt::DisplayRole).toString();
        int widest = fontMetrics().horizontalAdvance(title) + 2;
        for (const SpaceRow& row : rows_.rows())
            widest = std::max(widest, figures.horizontalAdvance(rows_.text(row, rows_.columnAt(section))));
        header()->resizeSection(section, widest + 2 * kSpaceCellMargin);
    }

    fitNameColumn();
}

// A stretched section could shrink to nothing. This one keeps a minimum, and the table scrolls instead.
void SpaceTable::fitNameColumn() {
    constexpr int kNarrowest = 120;
    const int figures = header()->length() - header()->sectionSize(0);
    header()->resizeSection(0, std::max(kNarrowest, viewport()->width() - figures));
}

bool SpaceTable::viewportEvent(QEvent* event) {
    if (event->type() == QEvent::Resize) fitNameColumn();
    return Table::viewportEvent(event);
}

void SpaceTable::mousePressEvent(QMouseEvent* event) {
    const QPoint position = event->position().toPoint();
    const QModelIndex cell = indexAt(position);
    pressedArrow_ = event->button() == Qt::LeftButton && cell.column() == 0 && rowAt(cell).hasChildren &&
                    position.x() < visualRect(cell).left() + kSpaceArrowWidth;
    if (pressedArrow_)
        Q_EMIT drillDownRequested(rowAt(cell));
    else
        Table::mousePressEvent(event);
}

void SpaceTable::mouseDoubleClickEvent(QMouseEvent* event) {
    // If the first click drilled down, a different row is now under the pointer.
    const QModelIndex cell = indexAt(event->position().toPoint());
    if (!pressedArrow_ && cell.isValid() && event->button() == Qt::LeftButton)
        Q_EMIT openRequested(rowAt(cell));
}

void SpaceTable::contextMenuEvent(QContextMenuEvent* event) {
    const bool byMouse = event->reason() == QContextMenuEvent::Mouse;
    const QModelIndex cell = byMouse ? indexAt(event->pos()) : currentIndex();
    if (!cell.isValid()) return;
    Q_EMIT menuRequested(rowAt(cell),
                         byMouse ? event->globalPos() : viewport()->mapToGlobal(visualRect(cell).center()));
}

} // namespace viv
