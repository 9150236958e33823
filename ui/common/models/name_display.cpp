#include "ui/common/models/name_display.h"

#include "acts/names.h"
#include "ui/bridge/text.h"

#include <algorithm>
#include <cctype>

namespace viv {

QString displayedName(std::string_view nameOrPath, bool decodes) {
    constexpr int kControlPictures = 0x2400;
    QString name = decodes ? fromUtf8(zk::acts::decodedName(nameOrPath)) : fromUtf8(nameOrPath);
    for (QChar& each : name)
        if (each.unicode() < 0x20) each = QChar(kControlPictures + each.unicode());

    const auto markSpaces = [](auto at, auto end) {
        for (bool isAtEdge = true; at != end; ++at) {
            if (isAtEdge && at->isSpace())
                *at = u'␣';
            else
                isAtEdge = *at == u'/';
        }
    };
    markSpaces(name.begin(), name.end());
    markSpaces(name.rbegin(), name.rend());
    return name;
}

std::string_view distinctSuffix(std::string_view name, std::string_view before, std::string_view after) {
    if (before.empty() && after.empty()) return name;
    std::size_t shared = name.size();
    for (const std::string_view other : {before, after})
        if (!other.empty())
            shared = std::min(shared, std::size_t(std::ranges::mismatch(name, other).in1 - name.begin()));
    const auto inWord = [](char c) {
        return std::isalnum(static_cast<unsigned char>(c)) || c == '.' || c == '-' || c == '_' ||
               static_cast<unsigned char>(c) >= 0x80;
    };
    while (shared > 0 && inWord(name[shared - 1]))
        --shared;
    return name.substr(shared);
}

QString elidedName(const QModelIndex& cell, int role, const QFontMetrics& metrics, int width) {
    const QString whole = cell.data(role).toString();
    if (metrics.horizontalAdvance(whole) <= width) return whole;
    if (!whole.contains(u"://")) return metrics.elidedText(whole, Qt::ElideMiddle, width);
    const auto at = [&](int row) { return cell.siblingAtRow(row).data(role).toString().toStdString(); };
    const std::string name = whole.toStdString();
    const std::string_view distinct = distinctSuffix(name, at(cell.row() - 1), at(cell.row() + 1));
    return metrics.elidedText(distinct.size() < name.size() ? u'…' + fromUtf8(distinct) : whole,
                              Qt::ElideRight, width);
}

} // namespace viv
