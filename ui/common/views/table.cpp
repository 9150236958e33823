#include "ui/common/views/table.h"

#include "ui/bridge/text.h"
#include "ui/common/models/copied_table.h"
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
#include <QScrollBar>
#include <QStyledItemDelegate>
#include <QToolTip>

#include <algorithm>
#include <utility>

namespace viv {
namespace {

// Shortens the cell's text to `width` pixels.
QString elidedCellText(const QModelIndex& cell, const QFontMetrics& metrics, Qt::TextElideMode mode,
                       int width) {
    if (const QVariant own = cell.data(kElideRole); own.isValid()) mode = Qt::TextElideMode(own.toInt());

    const QString whole = cell.data().toString();
    const bool isPath = !cell.data(kZnodeNameRole).toString().isEmpty();
    const QString text = isPath ? elidedPath(cell, metrics, width) : metrics.elidedText(whole, mode, width);
    return keepingMatch(text, whole, cell.data(kHighlightRole).toString(), metrics, width);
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
        if (const qsizetype at = match.isEmpty() ? -1 : text.lastIndexOf(match); at >= 0)
            paintHighlight(*painter, room.adjusted(0, 3, 0, -3), text.left(at), match, theme);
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

void paintHighlight(QPainter& painter, const QRect& room, const QString& before, const QString& match,
                    const Theme& theme) {
    const QFontMetrics metrics = painter.fontMetrics();
    painter.fillRect(room.left() + metrics.horizontalAdvance(before), room.top(),
                     metrics.horizontalAdvance(match), room.height(),
                     mixed(theme.ground, theme.looking, 0.3));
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

    shareLater_.setSingleShot(true);
    connect(&shareLater_, &QTimer::timeout, this, &Table::shareSpareWidth);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, &shareLater_, qOverload<>(&QTimer::start));
    connect(header(), &QHeaderView::sectionResized, this, [this](int column) {
        addedWidths_.erase(column);
        const bool isDragged = header()->underMouse() && QGuiApplication::mouseButtons() != Qt::NoButton;
        if (isDragged) draggedColumns_.insert(column);
    });
}

void Table::setModel(QAbstractItemModel* model) {
    if (this->model() != nullptr) this->model()->disconnect(&shareLater_);
    QTreeView::setModel(model);
    neededWidths_.clear();
    updateDescription();
    if (model == nullptr) return;

    const auto describe = [this] { updateDescription(); };
    connect(model, &QAbstractItemModel::modelReset, &shareLater_, describe);
    connect(model, &QAbstractItemModel::rowsInserted, &shareLater_, describe);
    connect(model, &QAbstractItemModel::rowsRemoved, &shareLater_, describe);
    connect(model, &QAbstractItemModel::layoutChanged, &shareLater_, describe);

    connect(model, &QAbstractItemModel::modelReset, &shareLater_, [this] { neededWidths_.clear(); });
    const auto start = qOverload<>(&QTimer::start);
    connect(model, &QAbstractItemModel::modelReset, &shareLater_, start);
    connect(model, &QAbstractItemModel::rowsInserted, &shareLater_, start);
    connect(model, &QAbstractItemModel::layoutChanged, &shareLater_, start);
    connect(model, &QAbstractItemModel::dataChanged, &shareLater_, start);
    shareLater_.start();
}

void Table::dataChanged(const QModelIndex& first, const QModelIndex& last, const QList<int>& roles) {
    constexpr int kManyRows = 1000;
    if (uniformRowHeights() && last.row() - first.row() > kManyRows) return viewport()->update();
    QTreeView::dataChanged(first, last, roles);
}

void Table::currentChanged(const QModelIndex& current, const QModelIndex& previous) {
    if (hasFocus()) return QTreeView::currentChanged(current, previous);

    // In Qt 6.4, QTreeView would report to screen readers that the cell has the focus, even in a hidden
    // table.
    QAbstractItemView::currentChanged(current, previous); // NOLINT(bugprone-parent-virtual-call)
}

void Table::resizeEvent(QResizeEvent* event) {
    QTreeView::resizeEvent(event);
    neededWidths_.clear();
    shareLater_.start();
}

// Returns the width that the title and the cells seen so far need, so that scrolling back moves no column.
int Table::neededWidth(int column) {
    constexpr int kRounding = 2; // A text that fits exactly is still shortened.
    int& width = neededWidths_[column];
    width = std::max(width, header()->sectionSizeHint(column));
    QModelIndex row = indexAt({0, 0});
    for (int left = viewport()->height() / zoomed(kRowHeight) + 1; left > 0 && row.isValid(); --left) {
        width = std::max(width, sizeHintForIndex(row.siblingAtColumn(column)).width() + kRounding);
        row = indexBelow(row);
    }
    return width;
}

void Table::shareSpareWidth() {
    if (!isVisible()) return;

    // The stretched columns have equal widths, so the widest of them determines what they need.
    std::map<int, int> ownWidths; // These are the columns that may be widened.
    int spare = viewport()->width(), stretched = 0, stretchedWidth = header()->defaultSectionSize();
    bool isLast = true;
    for (int column = header()->count() - 1; column >= 0; --column) {
        if (isColumnHidden(column)) continue;

        const QHeaderView::ResizeMode mode = header()->sectionResizeMode(column);
        if ((std::exchange(isLast, false) && header()->stretchLastSection()) ||
            mode == QHeaderView::Stretch) {
            ++stretched;
            stretchedWidth = std::max(stretchedWidth, neededWidth(column));
            continue;
        }
        const int width = columnWidth(column) - addedWidths_[column];
        spare -= width;
        if (mode == QHeaderView::Interactive && !draggedColumns_.contains(column)) ownWidths[column] = width;
    }
    if (stretched == 0) return;
    spare = std::max(0, spare - stretched * stretchedWidth);

    for (const auto& [column, width] : ownWidths) {
        const int added = spare > 0 ? std::clamp(neededWidth(column) - width, 0, spare) : 0;
        spare -= added;
        setColumnWidth(column, width + added);
        addedWidths_[column] = added;
    }
}

void Table::setEmptyText(const QString& sentence) {
    emptyText_ = sentence;
    updateDescription();
    viewport()->update();
}

QString Table::shownEmptyText() const {
    return model() != nullptr && model()->rowCount() == 0 ? emptyText_ : QString();
}

void Table::updateDescription() {
    if (const QString text = shownEmptyText(); text != accessibleDescription())
        setAccessibleDescription(text);
}

void Table::paintEvent(QPaintEvent* event) {
    QTreeView::paintEvent(event);
    if (shownEmptyText().isEmpty()) return;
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
    if (!std::ranges::is_sorted(rows)) std::ranges::sort(rows);
    rows.erase(std::unique(rows.begin(), rows.end()), rows.end());
    return rows;
}

QString Table::selectedText() const {
    std::vector<int> rows = selectedRowNumbers();
    if (rows.empty() && currentIndex().isValid()) rows.push_back(currentIndex().row());
    if (rows.empty()) return {};

    std::vector<int> columns;
    for (int column = 0; column < model()->columnCount(); ++column)
        if (!isColumnHidden(column)) columns.push_back(column);
    return copiedTextOf(*model(), currentIndex().parent(), rows, columns, tr("(not loaded)"));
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
