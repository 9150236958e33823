// StickyParentRow covers the top row of a tree with the path of the parent that has scrolled out of view. A
// click goes to that parent. It never covers the current row. GUI thread only.
#pragma once

#include "ui/common/views/elided_label.h"

#include <QPersistentModelIndex>

namespace viv {

class TreeModel;
class TreeView;

class StickyParentRow : public ElidedLabel {
  public:
    // The view becomes the parent, and must already show the model.
    StickyParentRow(TreeView& view, const TreeModel& model);

  protected:
    void mousePressEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;

  private:
    void refresh();

    TreeView& view_;
    const TreeModel& model_;
    QPersistentModelIndex parent_;
};

} // namespace viv
