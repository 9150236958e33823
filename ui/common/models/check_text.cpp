#include "ui/common/models/check_text.h"

#include <QCoreApplication>

namespace viv {

QString checkStateText(const QModelIndex& cell) {
    const QVariant state = cell.data(Qt::CheckStateRole);
    if (!state.isValid()) return {};

    switch (state.toInt()) {
    case Qt::Checked: return QCoreApplication::translate("viv::CheckTable", "Checked");
    case Qt::PartiallyChecked: return QCoreApplication::translate("viv::CheckTable", "Partly checked");
    default: return QCoreApplication::translate("viv::CheckTable", "Not checked");
    }
}

QVariant checkCellText(const QModelIndex& cell) {
    const QString state = checkStateText(cell);
    if (state.isEmpty()) return {};

    const QString title = cell.model()->headerData(cell.column(), Qt::Horizontal).toString();
    return title.isEmpty() ? state : QStringLiteral("%1: %2").arg(title, state);
}

} // namespace viv
