#include "ui/tree/models/search_results.h"

#include "acts/natural_order.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/common/models/name_display.h"

#include <algorithm>

namespace viv {

void SearchResults::reset(const Search::Query& query) {
    beginResetModel();
    query_ = query;
    hits_.clear();
    rows_.clear();
    endResetModel();
}

void SearchResults::add(const std::vector<Search::Hit>& hits) {
    if (hits.empty()) return;

    const int first = rowCount();
    beginInsertRows({}, first, first + int(hits.size()) - 1);
    for (const Search::Hit& hit : hits) {
        rows_.push_back(hits_.size());
        hits_.push_back(hit);
    }
    endInsertRows();
    sortFrom(first);
}

bool SearchResults::contains(const std::string& path) const {
    return std::ranges::find(hits_, path, &Search::Hit::path) != hits_.end();
}

QString SearchResults::textOf(const Search::Hit& hit, int column) const {
    if (column == Path) return displayedName(hit.path);
    if (column == Modified) return hit.modifiedMs ? dateTimeText(zk::WallTime{*hit.modifiedMs}) : QString();
    if (query_.text.isEmpty()) return {};
    if (!hit.inName) return fromUtf8(hit.excerpt);
    return query_.matchesWords() || query_.text.contains(u'/') ? tr("path matches") : tr("name matches");
}

QVariant SearchResults::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Search::Hit& hit = at(index.row());
    const auto name = [&hit] { return displayedName(zk::tree::nameOf(hit.path)); };

    if (role == Qt::DisplayRole) return textOf(hit, index.column());
    if (role == kCopyRole && index.column() == Path) return fromUtf8(hit.path);
    if (role == kZnodeNameRole && index.column() == Path) return name();
    if (role != kHighlightRole || index.column() != (hit.inName ? Path : Match)) return {};

    if (!hit.inName) return Search::matchIn(query_.pattern(), fromUtf8(hit.excerpt));

    const QString match = Search::matchIn(query_.namePattern(), name());
    return match.isEmpty() ? Search::matchIn(query_.namePattern(), textOf(hit, Path)) : match;
}

void SearchResults::sort(int column, Qt::SortOrder order) {
    column_ = column;
    order_ = order;
    sortFrom(0);
}

bool SearchResults::isLess(const Search::Hit& one, const Search::Hit& other) const {
    if (column_ == Modified && one.modifiedMs != other.modifiedMs) return one.modifiedMs < other.modifiedMs;
    if (column_ == Match && one.excerpt != other.excerpt)
        return zk::acts::naturallyBefore(one.excerpt, other.excerpt);
    return zk::acts::naturallyBefore(one.path, other.path);
}

// Each persistent index follows its result, so the selection never passes to another znode.
void SearchResults::sortFrom(int firstUnsorted) {
    Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    const std::vector<std::size_t> previous = rows_;
    const auto precedes = [this](std::size_t one, std::size_t other) {
        if (order_ == Qt::DescendingOrder) std::swap(one, other);
        return isLess(hits_[one], hits_[other]);
    };
    std::stable_sort(rows_.begin() + firstUnsorted, rows_.end(), precedes);
    std::inplace_merge(rows_.begin(), rows_.begin() + firstUnsorted, rows_.end(), precedes);

    std::vector<int> rowOfHit(rows_.size());
    for (int row = 0; const std::size_t hit : rows_)
        rowOfHit[hit] = row++;
    const QModelIndexList from = persistentIndexList();
    QModelIndexList to;
    for (const QModelIndex& cell : from)
        to += index(rowOfHit[previous[std::size_t(cell.row())]], cell.column());
    changePersistentIndexList(from, to);
    Q_EMIT layoutChanged({}, VerticalSortHint);
}

} // namespace viv
