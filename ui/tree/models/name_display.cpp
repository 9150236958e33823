#include "ui/tree/models/name_display.h"

#include "acts/names.h"
#include "ui/bridge/text.h"
#include "ui/tree/models/tree_level.h"

namespace viv {

QString displayedName(std::string_view nameOrPath, bool decodes) {
    constexpr int kControlPictures = 0x2400;
    QString name = decodes ? fromUtf8(zk::acts::decodedName(nameOrPath)) : fromUtf8(nameOrPath);
    for (QChar& each : name)
        if (each.unicode() < 0x20) each = QChar(kControlPictures + each.unicode());
    return name;
}

QString elidedName(const QModelIndex& cell, int role, const QFontMetrics& metrics, int width) {
    const QString whole = cell.data(role).toString();
    if (metrics.horizontalAdvance(whole) <= width) return whole;
    if (!whole.contains(u"://")) return metrics.elidedText(whole, Qt::ElideMiddle, width);
    const auto at = [&](int row) { return cell.siblingAtRow(row).data(role).toString().toStdString(); };
    const std::string name = whole.toStdString();
    const std::string_view distinct = tellingPart(name, at(cell.row() - 1), at(cell.row() + 1));
    return metrics.elidedText(distinct.size() < name.size() ? u'…' + fromUtf8(distinct) : whole,
                              Qt::ElideRight, width);
}

} // namespace viv
