// TreemapView draws the rows of a SpaceModel as tiles whose areas are proportional to their sizes. The tile
// of a subtree also shows its children if there is room. The view shares its current row with a table.
#pragma once

#include <QWidget>

#include "ui/operate/models/space_model.h"

class QItemSelectionModel;

namespace viv {

class TreemapView : public QWidget {
    Q_OBJECT

  public:
    TreemapView(const SpaceModel& rows, QItemSelectionModel& selection, QWidget* parent = nullptr);

    // Makes the areas proportional to SpaceRow::bytes instead of SpaceRow::count.
    void setByBytes(bool byBytes);
    // Returns the area of a znode's tile, which is empty if the znode has none.
    QRectF tileOf(const std::string& path);
    QSize minimumSizeHint() const override { return {160, 120}; }

  Q_SIGNALS:
    // Emitted when the user clicks `child`, a tile inside the tile of `parent`.
    void childClicked(const viv::SpaceRow& parent, const viv::SpaceRow& child);
    // Emitted on a double click.
    void openRequested(const viv::SpaceRow& row);
    void menuRequested(const viv::SpaceRow& row, const QPoint& globalPosition);

  protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

  private:
    struct Tile {
        SpaceRow row;
        QRectF area;
        std::vector<Tile> children;
    };

    void invalidate();
    std::vector<Tile> arrange(std::vector<SpaceRow> rows, const QRectF& bounds) const;
    const std::vector<Tile>& tiles();
    // Returns the outer tile at a position and the tile inside it. Either may be null.
    std::pair<const Tile*, const Tile*> tilesAt(const QPointF& position);
    int currentTile();
    void select(const SpaceRow& row);
    void describeCurrent();
    QColor colourOf(const Tile& tile, std::size_t rank) const;
    void paintTile(QPainter& painter, const Tile& tile, const QColor& fill) const;

    const SpaceModel& rows_;
    QItemSelectionModel& selection_;
    bool byBytes_ = false;
    std::optional<std::vector<Tile>> tiles_; // The tiles are laid out on first use, largest first.
    std::optional<SpaceRow> pressed_;        // The row under the latest press of the left button.
};

} // namespace viv
