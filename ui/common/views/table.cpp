#include "ui/common/views/table.h"

#include "ui/bridge/text.h"
#include "ui/common/models/name_display.h"
#include "ui/common/models/table_model.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QHeaderView>
#include <QHelpEvent>
#include <QMenu>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QToolTip>

#include <algorithm>

namespace viv {
namespace {

// Returns the cell's text for the clipboard, or nothing if the model has only a preview of it.
std::optional<QString> copiedTextOf(const QModelIndex& cell) {
    const QVariant whole = cell.data(kCopyRole);
    if (whole.typeId() == QMetaType::Bool) return {};
    return (whole.isValid() ? whole : cell.data()).toString();
}

// Shortens the cell's text to `width` pixels.
QString elidedCellText(const QModelIndex& cell, const QFontMetrics& metrics, Qt::TextElideMode mode,
                       int width) {
    if (const QVariant own = cell.data(kElideRole); own.isValid()) mode = Qt::TextElideMode(own.toInt());

    if (!cell.data(kZnodeNameRole).toString().isEmpty()) return elidedPath(cell, metrics, width);
    return metrics.elidedText(cell.data().toString(), mode, width);
}

class RowDelegate : public QStyledItemDelegate {
  public:
    RowDelegate(std::vector<int> monospaced, QObject* parent)
        : QStyledItemDelegate(parent), monospaced_(std::move(monospaced)) {}

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        return {kBefore + QFontMetrics(fontOf(option, index)).horizontalAdvance(index.data().toString()) +
                    kBehind,
                zoomed(kRowHeight)};
    }

    // What is cut is told whole.
    bool helpEvent(QHelpEvent* event, QAbstractItemView* view, const QStyleOptionViewItem& option,
                   const QModelIndex& index) override {
        const bool isCut = index.isValid() && sizeHint(option, index).width() > option.rect.width();
        if (event->type() != QEvent::ToolTip || !isCut || index.data(Qt::ToolTipRole).isValid())
            return QStyledItemDelegate::helpEvent(event, view, option, index);
        QToolTip::showText(event->globalPos(), index.data().toString(), view);
        return true;
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const Theme& theme = themeOf(option.palette);
        paintRowBackground(*painter, option);
        painter->save();
        painter->setFont(fontOf(option, index));
        const QVariant colour = index.data(Qt::ForegroundRole);
        painter->setPen(colour.isValid() ? colour.value<QColor>() : option.palette.color(QPalette::Text));
        const QRect room = option.rect.adjusted(kBefore, 0, -kBehind, 0);
        const QString text =
            elidedCellText(index, painter->fontMetrics(), option.textElideMode, room.width());
        const QString match = index.data(kHighlightRole).toString();
        if (const qsizetype at = match.isEmpty() ? -1 : text.lastIndexOf(match); at >= 0) {
            const QFontMetrics metrics = painter->fontMetrics();
            painter->fillRect(room.left() + metrics.horizontalAdvance(text.left(at)), room.top() + 3,
                              metrics.horizontalAdvance(match), room.height() - 6,
                              mixed(theme.ground, theme.looking, 0.3));
        }
        const bool right = (index.data(Qt::TextAlignmentRole).toInt() & Qt::AlignRight) != 0;
        // A right-aligned cell has the same padding as its header.
        const int padding =
            std::clamp(room.width() - painter->fontMetrics().horizontalAdvance(text), 0, kBefore - kBehind);
        painter->drawText(right ? room.adjusted(0, 0, -padding, 0) : room,
                          Qt::AlignVCenter | (right ? Qt::AlignRight : Qt::AlignLeft), text);
        painter->restore();
    }

  private:
    static constexpr int kBefore = 12, kBehind = 4;

    QFont fontOf(const QStyleOptionViewItem& option, const QModelIndex& index) const {
        const bool isFixed = std::ranges::find(monospaced_, index.column()) != monospaced_.end();
        QFont font = isFixed ? fixedFont() : option.font;
        if (index.data(Qt::FontRole).value<QFont>().strikeOut()) font.setStrikeOut(true);
        return font;
    }

    std::vector<int> monospaced_;
};

} // namespace

void paintRowBackground(QPainter& painter, const QStyleOptionViewItem& option) {
    const Theme& theme = themeOf(option.palette);
    if (option.state & QStyle::State_Selected)
        painter.fillRect(option.rect, theme.selection);
    else if (option.state & QStyle::State_MouseOver)
        painter.fillRect(option.rect, theme.hover);
}

Table::Table(const QString& accessibleName, std::vector<int> monospaced, QWidget* parent)
    : QTreeView(parent) {
    setAccessibleName(accessibleName);
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setItemDelegate(new RowDelegate(std::move(monospaced), this));
    setSelectionBehavior(SelectRows);
    setEditTriggers(NoEditTriggers);
    setAllColumnsShowFocus(true);
    setTextElideMode(Qt::ElideMiddle);
    header()->setStretchLastSection(true);
    header()->setSectionsMovable(false);
    header()->setHighlightSections(false);
}

void Table::setEmptyText(const QString& sentence) {
    emptyText_ = sentence;
    setAccessibleDescription(sentence);
    viewport()->update();
}

void Table::paintEvent(QPaintEvent* event) {
    QTreeView::paintEvent(event);
    if (emptyText_.isEmpty() || model() == nullptr || model()->rowCount() > 0) return;
    QPainter painter(viewport());
    painter.setPen(themeOf(*this).quiet);
    painter.drawText(viewport()->rect().adjusted(12, 0, -12, 0), Qt::AlignCenter | Qt::TextWordWrap,
                     emptyText_);
}

std::vector<int> Table::selectedRowNumbers() const {
    if (selectionModel() == nullptr) return {};

    std::vector<int> rows;
    for (const QItemSelectionRange& range : selectionModel()->selection())
        for (int row = range.top(); row <= range.bottom(); ++row)
            rows.push_back(row);
    std::ranges::sort(rows);
    rows.erase(std::unique(rows.begin(), rows.end()), rows.end());
    return rows;
}

QString Table::selectedText() const {
    std::vector<int> rows = selectedRowNumbers();
    if (rows.empty() && currentIndex().isValid()) rows.push_back(currentIndex().row());

    const QModelIndex parent = currentIndex().parent();
    const QString notLoaded = tr("(not loaded)");
    QStringList lines;
    for (const int row : rows) {
        QStringList cells;
        for (int column = 0; column < model()->columnCount(); ++column)
            if (!isColumnHidden(column))
                cells += copiedTextOf(model()->index(row, column, parent)).value_or(notLoaded);
        lines += cells.join(QLatin1Char('\t'));
    }
    return lines.join(QLatin1Char('\n'));
}

void Table::copyRows() {
    if (const QString text = selectedText(); !text.isEmpty()) QGuiApplication::clipboard()->setText(text);
}

void Table::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Copy))
        copyRows();
    else
        QTreeView::keyPressEvent(event);
}

void Table::focusInEvent(QFocusEvent* event) {
    // Selecting the first row scrolls the table, so a click would then hit another row.
    if (event->reason() != Qt::MouseFocusReason && !currentIndex().isValid() && model() != nullptr)
        setCurrentIndex(model()->index(0, 0));
    QTreeView::focusInEvent(event);
}

void Table::contextMenuEvent(QContextMenuEvent* event) {
    const QModelIndex cell =
        event->reason() == QContextMenuEvent::Keyboard ? currentIndex() : indexAt(event->pos());
    if (!cell.isValid()) return;
    QMenu& menu = makeContextMenu(*this);
    if (menuEntries_) menuEntries_(menu, cell);
    if (isSortingEnabled()) {
        QMenu* const sorting = menu.addMenu(tr("Sort by"));
        for (int column = 0; column < model()->columnCount(); ++column)
            sorting->addAction(model()->headerData(column, Qt::Horizontal).toString(), this, [this, column] {
                const bool reverses = header()->sortIndicatorSection() == column &&
                                      header()->sortIndicatorOrder() == Qt::AscendingOrder;
                sortByColumn(column, reverses ? Qt::DescendingOrder : Qt::AscendingOrder);
            });
    }
    if (!menu.isEmpty()) menu.addSeparator();
    const std::optional<QString> text = copiedTextOf(cell);
    QAction* const copy = menu.addAction(icon(QStringLiteral("copy")),
                                         tr("Copy “%1”").arg(withoutKeys(cell.data().toString().left(60))),
                                         [text] { QGuiApplication::clipboard()->setText(*text); });
    copy->setEnabled(text.has_value());
    menu.addAction(selectedRowNumbers().size() > 1 ? tr("Copy rows") : tr("Copy row"), this,
                   &Table::copyRows);
    menu.popup(event->globalPos());
}

} // namespace viv
