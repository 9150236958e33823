// TrackedPanel lists the tracked changes of the current connection, shows their differences, and opens the
// reviews that restore them. Its window title includes the number of unseen changes. GUI thread only.
#pragma once

#include "ui/tracking/models/tracked_changes_model.h"

#include <QWidget>

class QLabel;
class QMenu;
class QPushButton;

namespace viv {

class NodeTree;
class Table;

class TrackedPanel : public QWidget {
    Q_OBJECT

  public:
    explicit TrackedPanel(QWidget* parent = nullptr);

    // Shows the changes of the tree's connection, if it has one.
    void setTree(NodeTree& tree);
    // Asks for confirmation, and then stops tracking the subtree.
    void askToStop(TrackedSubtree& subtree);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    using Row = TrackedChangesModel::Row;

    void makeTable();
    void makeRowActions();
    void makeTools();
    void fillMenu(QMenu& menu);
    void refresh();
    void placeRowActions();
    Row currentRow() const;
    void showDifference(const Row& row);
    void restore(const Row& row);
    void restoreSubtree(const Row& row);

    QPointer<NodeTree> tree_;
    QPointer<Tracking> tracking_;
    TrackedChangesModel* const model_;
    Table* const table_;
    QLabel* const status_;
    QLabel* ellipsis_ = nullptr;
    QWidget* rowActions_ = nullptr; // It covers the end of the current row.
    QPushButton *markSeen_ = nullptr, *compare_ = nullptr;
    tracking::SharedChange selected_; // It is selected again after changes have been dropped.
};

} // namespace viv
