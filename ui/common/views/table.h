// Table: rows and columns, read only, as a flat tree view: a row's cells can be copied, there is always a
// current row, and screen readers get a tree, because Qt 6.4's accessible tables crash some of them.
//
// The width that a stretched column does not need is given to the columns whose visible cells are shortened.
#pragma once

#include <QTimer>
#include <QTreeView>

#include <functional>
#include <map>
#include <set>

class QMenu;

namespace viv {

struct Theme;

inline constexpr int kRowHeight = 26;

// Fills a cell that is selected or under the pointer. Item delegates call this first.
void paintRowBackground(QPainter& painter, const QStyleOptionViewItem& option);
// Highlights `match` in a line that is about to be drawn at the left of `room`. `before` is the preceding
// text.
void paintHighlight(QPainter& painter, const QRect& room, const QString& before, const QString& match,
                    const Theme& theme);

class Table : public QTreeView {
    Q_OBJECT

  public:
    // `monospaced`: columns in the fixed-width font.
    Table(const QString& accessibleName, std::vector<int> monospaced, QWidget* parent = nullptr);
    void setModel(QAbstractItemModel* model) override;
    // Sets the text that appears, and that screen readers report, while the table has no rows.
    void setEmptyText(const QString& sentence);
    // Sets a function that adds entries to the top of a cell's context menu.
    using MenuEntries = std::function<void(QMenu& menu, const QModelIndex& cell)>;
    void setMenuEntries(MenuEntries add) { menuEntries_ = std::move(add); }
    // Returns the numbers of the selected rows in ascending order.
    std::vector<int> selectedRowNumbers() const;
    // Returns the selected rows, or else the current one, as lines of tab-separated cells. A cell with a
    // tab or a line break is quoted, as spreadsheets expect.
    QString selectedText() const;

    // A change of many rows repaints the view, because Qt 6.4 would compute the rectangle of each cell.
    void dataChanged(const QModelIndex& first, const QModelIndex& last, const QList<int>& roles) override;

  protected:
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override; // Ctrl+C copies the selected rows.
    void focusInEvent(QFocusEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

  private:
    QString shownEmptyText() const;
    void updateDescription();
    void copyRows();
    int neededWidth(int column);
    void shareSpareWidth();

    QTimer shareLater_;
    std::map<int, int> addedWidths_; // The part of each column's width that shareSpareWidth() has added.
    std::map<int, int> neededWidths_; // The most that each column has needed since a reset or a resize.
    std::set<int> draggedColumns_;   // The user has chosen the widths of these columns.
    QString emptyText_;
    MenuEntries menuEntries_;
};

} // namespace viv
