#include "ui/common/models/check_text.h"

#include <QCoreApplication>

namespace viv {

QString checkStateText(Qt::CheckState state) {
    switch (state) {
    case Qt::Checked: return QCoreApplication::translate("viv::CheckTable", "Checked");
    case Qt::PartiallyChecked: return QCoreApplication::translate("viv::CheckTable", "Partly checked");
    default: return QCoreApplication::translate("viv::CheckTable", "Not checked");
    }
}

QString checkStateText(const QModelIndex& cell) {
    const QVariant state = cell.data(Qt::CheckStateRole);
    return state.isValid() ? checkStateText(Qt::CheckState(state.toInt())) : QString();
}

QVariant checkCellText(const QModelIndex& cell) {
    const QString state = checkStateText(cell);
    if (state.isEmpty()) return {};

    const QString title = cell.model()->headerData(cell.column(), Qt::Horizontal).toString();
    return title.isEmpty() ? state : QStringLiteral("%1: %2").arg(title, state);
}

} // namespace viv
