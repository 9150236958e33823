#include "ui/common/models/name_display.h"

#include "acts/names.h"
#include "summary/secret_ranges.h"
#include "summary/secrets.h"
#include "ui/bridge/text.h"
#include "ui/common/models/table_model.h"

#include <algorithm>
#include <cctype>
#include <set>

namespace viv {

// A full-width space is ordinary in Chinese text, and cannot be mistaken for a space.
static bool isInvisibleInName(QChar character) {
    if (character.unicode() < 0x80 || character == u'\u3000') return false;
    return character.isSpace() || character.category() == QChar::Other_Format;
}

// Masks the secrets in each name that is an encoded URL, and keeps its encoding.
static std::string withoutUrlSecrets(std::string_view nameOrPath) {
    std::string result;
    for (const std::string_view name : zk::splitAt(nameOrPath, '/')) {
        std::size_t copied = 0;
        if (name.find('%') != name.npos && zk::acts::decodedName(name).find("://") != name.npos)
            for (const auto& [start, end] : zk::summary::secretRanges(name)) {
                result.append(name.substr(copied, start - copied)).append(zk::summary::kMask);
                copied = end;
            }
        result.append(name.substr(copied)).push_back('/');
    }
    result.pop_back();
    return result;
}

QString displayedName(std::string_view nameOrPath, bool decodes) {
    constexpr int kControlPictures = 0x2400;
    const std::string masked = withoutUrlSecrets(nameOrPath);
    QString name = fromUtf8(decodes ? zk::acts::decodedName(masked) : masked);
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

    for (qsizetype at = name.size() - 1; at >= 0; --at)
        if (isInvisibleInName(name.at(at)))
            name.replace(at, 1, QString::asprintf("<U+%04X>", unsigned(name.at(at).unicode())));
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
    QString whole = cell.data(role).toString();
    if (metrics.horizontalAdvance(whole) <= width) return whole;
    if (!whole.contains(u"://")) return metrics.elidedText(whole, Qt::ElideMiddle, width);
    const auto at = [&](int row) { return cell.siblingAtRow(row).data(role).toString().toStdString(); };
    const std::string name = whole.toStdString();
    const std::string_view distinct = distinctSuffix(name, at(cell.row() - 1), at(cell.row() + 1));
    return metrics.elidedText(distinct.size() < name.size() ? u'…' + fromUtf8(distinct) : whole,
                              Qt::ElideRight, width);
}

static QString pathWithLongestName(const QModelIndex& cell, const QFontMetrics& metrics, int width) {
    QString whole = cell.data().toString(), name = cell.data(kZnodeNameRole).toString();
    if (metrics.horizontalAdvance(whole) <= width) return whole;

    const QString prefix = metrics.elidedText(whole.chopped(name.size()), Qt::ElideMiddle,
                                              std::max(width / 3, width - metrics.horizontalAdvance(name)));
    return prefix + elidedName(cell, kZnodeNameRole, metrics, width - metrics.horizontalAdvance(prefix));
}

// Returns `usual`, unless a nearby znode with the same name would look the same. The result then shows where
// their ancestors begin to differ.
static QString pathWithDistinctAncestor(const QModelIndex& cell, const QString& usual,
                                        const QFontMetrics& metrics, int width) {
    constexpr int kNearbyRows = 40;
    constexpr qsizetype kContext = 3; // Characters at the start, and before the difference.
    const QString whole = cell.data().toString(), name = cell.data(kZnodeNameRole).toString();

    qsizetype difference = whole.size();
    for (int row = std::max(0, cell.row() - kNearbyRows); row <= cell.row() + kNearbyRows; ++row) {
        const QModelIndex other = cell.siblingAtRow(row);
        if (other.data(kZnodeNameRole).toString() != name) continue;

        const QString path = other.data().toString();
        const qsizetype shared = std::ranges::mismatch(whole, path).in1 - whole.begin();
        if (shared < difference && pathWithLongestName(other, metrics, width) == usual) difference = shared;
    }
    if (difference == whole.size()) return usual;

    // The name may get only half of the width, which must still distinguish it from the adjacent ones.
    const QString shortName = elidedName(cell, kZnodeNameRole, metrics, width / 2);
    for (const int row : {cell.row() - 1, cell.row() + 1}) {
        const QModelIndex other = cell.siblingAtRow(row);
        const bool hasOtherName = other.data(kZnodeNameRole).toString() != name;
        if (hasOtherName && elidedName(other, kZnodeNameRole, metrics, width / 2) == shortName) return usual;
    }

    QString ancestors = whole.chopped(name.size());
    if (difference > 2 * kContext) ancestors.replace(kContext, difference - 2 * kContext, u'…');
    ancestors = metrics.elidedText(ancestors, Qt::ElideRight,
                                   std::max(width / 2, width - metrics.horizontalAdvance(name)));
    return ancestors +
           elidedName(cell, kZnodeNameRole, metrics, width - metrics.horizontalAdvance(ancestors));
}

QString elidedPath(const QModelIndex& cell, const QFontMetrics& metrics, int width) {
    const QString whole = cell.data().toString();
    QString usual = pathWithLongestName(cell, metrics, width);
    if (usual == whole) return usual;

    // Find where the path differs from each neighbour.
    constexpr qsizetype kContext = 4; // Characters before the difference.
    std::set<qsizetype> starts;
    bool isAmbiguous = false;
    for (const int row : {cell.row() - 1, cell.row() + 1}) {
        const QModelIndex neighbour = cell.siblingAtRow(row);
        const QString other = neighbour.data().toString();
        if (other.isEmpty() || other == whole) continue;

        const qsizetype difference = std::ranges::mismatch(whole, other).in1 - whole.begin();
        starts.insert(std::max<qsizetype>(0, difference - kContext));
        if (pathWithLongestName(neighbour, metrics, width) == usual) isAmbiguous = true;
    }
    if (!isAmbiguous) return pathWithDistinctAncestor(cell, usual, metrics, width);

    // If the first part reaches the second difference, a second part would repeat it.
    const QString between = whole.mid(*starts.begin(), *starts.rbegin() - *starts.begin() + 2 * kContext);
    if (metrics.horizontalAdvance(between) <= width * 3 / 4) starts = {*starts.begin()};

    QString parts = *starts.begin() > 0 ? QStringLiteral("…") : QString();
    const int partWidth = (width - metrics.horizontalAdvance(parts)) / int(starts.size());
    for (const qsizetype start : starts) {
        if (!parts.isEmpty() && !parts.endsWith(u'…')) break; // The first part has reached the end.
        parts += metrics.elidedText(whole.mid(start), Qt::ElideRight, partWidth);
    }
    return parts;
}

QString keepingMatch(const QString& elided, const QString& whole, const QString& match,
                     const QFontMetrics& metrics, int width) {
    const qsizetype at = match.isEmpty() || elided.contains(match) ? -1 : whole.lastIndexOf(match);
    if (at < 0) return elided;

    // The text before the match gets most of the room, because it names the znode's ancestors.
    const QString before = whole.left(at), after = whole.mid(at + match.size());
    const int room = width - metrics.horizontalAdvance(match);
    if (room <= 0) return metrics.elidedText(match, Qt::ElideRight, width);

    const int reserved = std::min(room / 4, metrics.horizontalAdvance(after));
    const QString head = metrics.elidedText(before, Qt::ElideLeft, room - reserved);
    return head + match + metrics.elidedText(after, Qt::ElideRight, room - metrics.horizontalAdvance(head));
}

} // namespace viv
