// SpaceTable shows a SpaceModel. Numbers are aligned on the right, a bar shows how much of the packet limit
// is used, and an arrow marks the subtrees that the user can drill down into.
#pragma once

#include "ui/common/views/table.h"
#include "ui/operate/models/space_model.h"

namespace viv {

struct Theme;

// Returns the colour for a share of the packet limit, or `normal` if the share is harmless.
QColor limitShareColour(const Theme& theme, double share, const QColor& normal);

class SpaceTable : public Table {
    Q_OBJECT

  public:
    explicit SpaceTable(SpaceModel& rows, QWidget* parent = nullptr);

  Q_SIGNALS:
    // Emitted when the user clicks the arrow of a row.
    void drillDownRequested(const viv::SpaceRow& row);
    // Emitted on a double click.
    void openRequested(const viv::SpaceRow& row);
    void menuRequested(const viv::SpaceRow& row, const QPoint& globalPosition);

  protected:
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    bool viewportEvent(QEvent* event) override;

  private:
    SpaceRow rowAt(const QModelIndex& index) const;
    void fitColumns();
    void fitNameColumn();

    SpaceModel& rows_;
    bool pressedArrow_ = false;
};

} // namespace viv
