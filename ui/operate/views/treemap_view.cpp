#include "ui/operate/views/treemap_view.h"

#include "ui/bridge/text.h"
#include "ui/common/views/style.h"
#include "ui/operate/models/treemap_layout.h"
#include "ui/operate/views/space_table.h"

#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QItemSelectionModel>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

namespace viv {

static constexpr int kTilePadding = 5;

TreemapView::TreemapView(const SpaceModel& rows, QItemSelectionModel& selection, QWidget* parent)
    : QWidget(parent), rows_(rows), selection_(selection) {
    setAccessibleName(tr("Treemap of the scan results"));
    setFocusPolicy(Qt::StrongFocus);
    connect(&rows_, &SpaceModel::modelReset, this, &TreemapView::invalidate);
    connect(&selection_, &QItemSelectionModel::currentChanged, this, &TreemapView::describeCurrent);
}

void TreemapView::setByBytes(bool byBytes) {
    if (std::exchange(byBytes_, byBytes) != byBytes) invalidate();
}

void TreemapView::invalidate() {
    tiles_.reset();
    describeCurrent();
}

void TreemapView::describeCurrent() {
    const int row = selection_.currentIndex().row();
    setAccessibleDescription(row < 0 ? QString()
                                     : rows_.describe(rows_.rows()[static_cast<std::size_t>(row)]));
    update();
}

std::vector<TreemapView::Tile> TreemapView::arrange(std::vector<SpaceRow> rows, const QRectF& bounds) const {
    const auto weight = [this](const SpaceRow& row) { return byBytes_ ? row.bytes : row.count; };
    // The path breaks ties, so that the tiles do not depend on how the table is sorted.
    std::ranges::sort(rows, [&](const SpaceRow& one, const SpaceRow& other) {
        return weight(one) != weight(other) ? weight(one) > weight(other) : one.path < other.path;
    });
    std::vector<double> weights;
    for (const SpaceRow& row : rows)
        weights.push_back(static_cast<double>(weight(row)));
    const std::vector<QRectF> areas = squarify(weights, bounds);
    std::vector<Tile> arranged;
    for (std::size_t index = 0; index < rows.size(); ++index)
        if (!areas[index].isEmpty()) arranged.push_back({std::move(rows[index]), areas[index], {}});
    return arranged;
}

const std::vector<TreemapView::Tile>& TreemapView::tiles() {
    if (tiles_) return *tiles_;
    tiles_ = arrange(rows_.rows(), rect());
    const int line = fontMetrics().height();
    for (Tile& tile : *tiles_) {
        const QRectF inner =
            tile.area.adjusted(kTilePadding, line + 2 * kTilePadding, -kTilePadding, -kTilePadding);
        if (tile.row.hasChildren && inner.width() >= 4 * line && inner.height() >= 2 * line)
            tile.children = arrange(rows_.rowsBelow(tile.row.path), inner);
    }
    return *tiles_;
}

QRectF TreemapView::tileOf(const std::string& path) {
    const auto matches = [&](const Tile& tile) {
        return tile.row.kind == SpaceRow::Kind::Znode && tile.row.path == path;
    };
    for (const Tile& tile : tiles()) {
        if (matches(tile)) return tile.area;
        const auto child = std::ranges::find_if(tile.children, matches);
        if (child != tile.children.end()) return child->area;
    }
    return {};
}

std::pair<const TreemapView::Tile*, const TreemapView::Tile*> TreemapView::tilesAt(const QPointF& position) {
    const auto search = [&](const std::vector<Tile>& among) -> const Tile* {
        const auto found =
            std::ranges::find_if(among, [&](const Tile& tile) { return tile.area.contains(position); });
        return found == among.end() ? nullptr : &*found;
    };
    const Tile* outer = search(tiles());
    return {outer, outer != nullptr ? search(outer->children) : nullptr};
}

// Returns the index of the current row's tile, or -1.
int TreemapView::currentTile() {
    if (!selection_.currentIndex().isValid()) return -1;
    const SpaceRow& row = rows_.rows()[static_cast<std::size_t>(selection_.currentIndex().row())];
    const auto found = std::ranges::find_if(
        tiles(), [&](const Tile& tile) { return tile.row.kind == row.kind && tile.row.path == row.path; });
    return found == tiles().end() ? -1 : static_cast<int>(found - tiles().begin());
}

void TreemapView::select(const SpaceRow& row) {
    selection_.setCurrentIndex(rows_.index(rows_.rowOf(row.path, row.kind), 0),
                               QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

QColor TreemapView::colourOf(const Tile& tile, std::size_t rank) const {
    const Theme& theme = themeOf(*this);
    if (tile.row.kind != SpaceRow::Kind::Znode) return theme.stopped;
    if (rows_.contents().view != SpaceModel::View::Subtrees)
        return limitShareColour(theme, rows_.limitShare(tile.row), theme.following);
    // These hues only separate neighbours. The warning colours are reserved for the packet limit.
    const QColor hues[] = {theme.following, theme.leading, theme.observing};
    return hues[rank % std::size(hues)];
}

void TreemapView::paintTile(QPainter& painter, const Tile& tile, const QColor& fill) const {
    // Tiles of a few pixels have no gap, which would hide them.
    const bool isTiny = tile.area.width() < 3 || tile.area.height() < 3;
    const int gap = isTiny ? 0 : 1;
    const QRect box(tile.area.topLeft().toPoint(),
                    tile.area.bottomRight().toPoint() - QPoint(1 + gap, 1 + gap));
    if (box.isValid()) painter.fillRect(box, fill);

    const QFontMetrics metrics = painter.fontMetrics();
    QRect line(box.left() + kTilePadding, box.top() + kTilePadding, box.width() - 2 * kTilePadding,
               metrics.height());
    if (line.width() < metrics.height() || line.bottom() > box.bottom()) return;
    // If a path does not fit, its last name says more than fragments of both its ends.
    const auto fits = [&](const QString& text) { return metrics.horizontalAdvance(text) <= line.width(); };
    const QString label =
        fits(tile.row.label) ? tile.row.label : tile.row.label.section(QLatin1Char('/'), -1);
    if (!fits(label) && line.width() < 3 * metrics.height()) return;
    const QString size =
        rows_.text(tile.row, byBytes_ ? SpaceModel::Column::Bytes : SpaceModel::Column::Count);
    const int sizeWidth = metrics.horizontalAdvance(size);
    const QString name = fits(label) ? label : metrics.elidedText(label, Qt::ElideMiddle, line.width());
    painter.drawText(line, Qt::TextSingleLine, name);
    // The size is below the name, or next to it if the children need the room.
    if (tile.children.empty()) {
        line.translate(0, metrics.height());
        if (sizeWidth <= line.width() && line.bottom() <= box.bottom())
            painter.drawText(line, Qt::AlignLeft, size);
    } else if (metrics.horizontalAdvance(name) + 2 * kTilePadding + sizeWidth <= line.width()) {
        painter.drawText(line, Qt::AlignRight, size);
    }
}

void TreemapView::paintEvent(QPaintEvent*) {
    const Theme& theme = themeOf(*this);
    QPainter painter(this);
    painter.fillRect(rect(), tiles().empty() ? theme.raised : theme.ground);

    painter.setPen(theme.text);
    for (std::size_t rank = 0; rank < tiles().size(); ++rank) {
        const Tile& tile = tiles()[rank];
        const QColor colour = colourOf(tile, rank);
        paintTile(painter, tile, mixed(theme.ground, colour, tile.children.empty() ? 0.3 : 0.14));
        for (const Tile& child : tile.children)
            paintTile(painter, child,
                      mixed(theme.ground, colour, child.row.kind == SpaceRow::Kind::Znode ? 0.3 : 0.22));
    }

    if (tiles().empty() && !rows_.rows().empty()) {
        painter.setPen(theme.quiet);
        painter.drawText(rect(), Qt::AlignCenter | Qt::TextWordWrap,
                         fromCore(rows_.contents().scan->noValuesVerdict().summary()));
    }

    const int current = currentTile();
    if (current < 0 && !hasFocus()) return;
    const QRectF marked = current < 0 ? QRectF(rect()) : tiles()[static_cast<std::size_t>(current)].area;
    painter.setPen(QPen(hasFocus() ? theme.accent : theme.text, hasFocus() ? 3 : 1, Qt::SolidLine,
                        Qt::SquareCap, Qt::MiterJoin));
    const double inset = hasFocus() ? 1 : 0;
    painter.drawRect(QRectF(marked.toRect()).adjusted(inset, inset, -2 - inset, -2 - inset));
}

bool TreemapView::event(QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange) tiles_.reset();
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const auto [outer, inner] = tilesAt(help->pos());
    if (const Tile* tile = inner != nullptr ? inner : outer)
        QToolTip::showText(help->globalPos(), rows_.describe(tile->row), this, tile->area.toAlignedRect());
    else
        QToolTip::hideText();
    return true;
}

void TreemapView::mousePressEvent(QMouseEvent* event) {
    const auto [outer, inner] = tilesAt(event->position());
    pressed_.reset();
    if (outer == nullptr) return;
    const SpaceRow parent = outer->row;
    select(parent);
    if (event->button() != Qt::LeftButton) return;
    pressed_ = inner != nullptr ? inner->row : parent;
    if (inner != nullptr) Q_EMIT childClicked(parent, *pressed_);
}

void TreemapView::mouseDoubleClickEvent(QMouseEvent*) {
    // If the first click drilled down, a different tile is now under the pointer.
    if (pressed_) Q_EMIT openRequested(*pressed_);
}

void TreemapView::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    const QPoint direction((key == Qt::Key_Right) - (key == Qt::Key_Left),
                           (key == Qt::Key_Down) - (key == Qt::Key_Up));
    if (direction.isNull() || tiles().empty()) return QWidget::keyPressEvent(event);
    std::vector<QRectF> areas;
    for (const Tile& tile : tiles())
        areas.push_back(tile.area);
    const int current = currentTile();
    const int next = current < 0 ? 0 : adjacentRectangle(areas, current, direction);
    if (next >= 0) select(tiles()[static_cast<std::size_t>(next)].row);
}

void TreemapView::contextMenuEvent(QContextMenuEvent* event) {
    if (event->reason() == QContextMenuEvent::Mouse) {
        const auto [outer, inner] = tilesAt(event->pos());
        if (const Tile* tile = inner != nullptr ? inner : outer)
            Q_EMIT menuRequested(SpaceRow(tile->row), event->globalPos());
    } else if (const int current = currentTile(); current >= 0) {
        const Tile& tile = tiles()[static_cast<std::size_t>(current)];
        Q_EMIT menuRequested(SpaceRow(tile.row), mapToGlobal(tile.area.center().toPoint()));
    }
}

} // namespace viv
