// Converts the cells of a table to text for the clipboard. GUI thread only.
#pragma once

#include <QModelIndex>
#include <QString>

#include <optional>
#include <vector>

namespace viv {

// Returns the cell's text, or nothing if the model has only a preview of it. See kCopyRole.
std::optional<QString> copiedTextOf(const QModelIndex& cell);

// Returns a line for each of these rows below `parent`, with tabs between the columns. A cell that contains a
// separator is quoted, and `notLoaded` replaces a cell that has only a preview.
QString copiedTextOf(const QAbstractItemModel& model, const QModelIndex& parent, const std::vector<int>& rows,
                     const std::vector<int>& columns, const QString& notLoaded);

} // namespace viv
