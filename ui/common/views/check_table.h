// A CheckTable is a Table whose first column shows Qt::CheckStateRole as a check box. A click anywhere in
// that cell toggles it, and so does Space in any column. GUI thread only.
#pragma once

#include "ui/common/views/table.h"

namespace viv {

// Toggles the cell's check box, if it has one, and announces the new state to screen readers. Every table
// uses this function when the user toggles a check box.
void toggleCheckBox(Table& table, const QModelIndex& cell);

class CheckTable : public Table {
    Q_OBJECT

  public:
    CheckTable(const QString& accessibleName, std::vector<int> monospaced, QAbstractItemModel& rows,
               QWidget* parent);

    // Shows check boxes in another column too. Only a click toggles them, so also offer a button.
    void addCheckColumn(int column);

  protected:
    void keyPressEvent(QKeyEvent* event) override;
};

} // namespace viv
