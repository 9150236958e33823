// TreeView: how a TreeModel is drawn: rows of one height, a name with its badges, columns of details where
// they are wanted; and which rows can be seen, told whenever that changes. Several are chosen as in any list,
// and can be dragged: what that means is up to who listens.
#pragma once

#include <QPersistentModelIndex>
#include <QTimer>
#include <QTreeView>

#include <functional>
#include <optional>
#include <vector>

class QDropEvent;

namespace viv {

class TreeView : public QTreeView {
    Q_OBJECT

  public:
    // How a row was chosen: alone; beside the others, or no more; with all from the last one on.
    enum class Pick { Alone, Beside, UpTo };

    explicit TreeView(QWidget* parent = nullptr);

    void setModel(QAbstractItemModel* model) override;
    void keyboardSearch(const QString& search) override;
    // If `open` is false, the current row is only the starting point for the arrow keys, and is not
    // highlighted.
    void setCurrentIsOpen(bool open);
    // The columns of details beside the name, by TreeModel::Column.
    void setColumns(const std::vector<int>& columns);
    std::vector<int> columns() const;
    // Returns how many pixels wider the view must be to show the whole names of the visible ones of `rows`.
    // The result is negative if it could be narrower.
    int missingWidth(const std::vector<QModelIndex>& rows) const;
    // From one row to the other, as they stand in sight.
    std::vector<QModelIndex> rowsBetween(const QModelIndex& one, const QModelIndex& other) const;
    // Null: nothing can be dropped here. Whether this can.
    void setTaking(std::function<bool(const QDropEvent& event)> takes) { takes_ = std::move(takes); }
    // What lies beneath a row's name, and beneath the way to it: chosen, open or aimed at.
    void paintGround(QPainter& painter, const QRect& rect, const QModelIndex& index, bool hovered) const;

  Q_SIGNALS:
    // The rows that can be seen, and those that the next page shows.
    void sightChanged(const std::vector<QModelIndex>& rows);
    // `before`: the row that was current.
    void picked(const QModelIndex& row, viv::TreeView::Pick how, const QModelIndex& before);
    void identityAsked(); // for the current row, which is protected
    void enterPressed();  // Emitted instead if the current row is not protected.
    void dragAsked();
    void dropped(const QModelIndex& row, const QDropEvent& event);

  protected:
    void drawBranches(QPainter* painter, const QRect& rect, const QModelIndex& index) const override;
    void focusInEvent(QFocusEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dragMoveEvent(QDragMoveEvent* event) override;
    void dragLeaveEvent(QDragLeaveEvent* event) override;
    void dropEvent(QDropEvent* event) override;
    QItemSelectionModel::SelectionFlags selectionCommand(const QModelIndex& index,
                                                         const QEvent* event) const override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;

  private:
    void lookSoon();
    void look();
    void aim(const QModelIndex& row);

    QTimer sight_;
    bool currentIsOpen_ = true;
    std::optional<QPoint> pressed_; // where a drag would begin
    bool chosenLater_ = false;      // one of several was pressed: it is chosen alone unless all are dragged
    std::function<bool(const QDropEvent& event)> takes_;
    QPersistentModelIndex aimed_; // what is dragged would land there
};

} // namespace viv
