#include "ui/common/models/copied_table.h"

#include "ui/common/models/table_model.h"

namespace viv {

static QString quotedCell(QString text) {
    const bool isAmbiguous =
        text.startsWith(u'"') || text.contains(u'\t') || text.contains(u'\n') || text.contains(u'\r');
    return isAmbiguous ? u'"' + text.replace(u'"', QStringLiteral("\"\"")) + u'"' : text;
}

std::optional<QString> copiedTextOf(const QModelIndex& cell) {
    const QVariant whole = cell.data(kCopyRole);
    if (whole.typeId() == QMetaType::Bool) return {};
    return (whole.isValid() ? whole : cell.data()).toString();
}

QString copiedTextOf(const QAbstractItemModel& model, const QModelIndex& parent, const std::vector<int>& rows,
                     const std::vector<int>& columns, const QString& notLoaded) {
    QString text;
    for (const int row : rows) {
        for (const int column : columns) {
            text += quotedCell(copiedTextOf(model.index(row, column, parent)).value_or(notLoaded));
            text += column == columns.back() ? u'\n' : u'\t';
        }
    }
    text.chop(1);
    return text;
}

} // namespace viv
