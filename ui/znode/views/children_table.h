// ChildrenTable displays a ChildrenModel. Its selection follows the children when they are sorted, filtered,
// added or deleted, and never includes a child that the user has not selected. GUI thread only.
#pragma once

#include "ui/common/views/table.h"
#include "ui/znode/models/children_model.h"

namespace viv {

class ChildrenTable : public Table {
    Q_OBJECT

  public:
    ChildrenTable(ChildrenModel& children, QWidget* parent);

    // Returns the paths of the selected rows.
    std::vector<std::string> selectedPaths() const;

  protected:
    void focusInEvent(QFocusEvent* event) override;

  private:
    ChildRows selectedChildren() const;
    void restoreSelection();

    ChildrenModel& children_;
    ChildRows selected_; // Holds the selection while the rows change.
};

} // namespace viv
