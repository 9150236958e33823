// The text of a table's check boxes for screen readers. Orca speaks the name of a cell but not its checked
// state, so every model with check boxes returns checkCellText() for their Qt::AccessibleTextRole.
#pragma once

#include <QModelIndex>
#include <QString>
#include <QVariant>

namespace viv {

// Returns the state in words, such as "Not checked".
QString checkStateText(Qt::CheckState state);
// Returns the state of the cell's check box in words, or an empty string if the cell has none.
QString checkStateText(const QModelIndex& cell);
// Returns the column's title and the state of the check box, or an invalid value if the cell has none.
QVariant checkCellText(const QModelIndex& cell);

} // namespace viv
