#include "ui/znode/models/child_rows.h"

#include "acts/natural_order.h"
#include "ui/tree/models/tree_level.h"

#include <algorithm>
#include <numeric>

namespace viv {

static bool isChildNameBefore(std::string_view one, std::string_view other) {
    return before(TreeOrder::Sequence, one, other);
}

void ChildRow::setNote(const QString& text) {
    note = text;
    line = maskedLine = QString();
    data.reset();
    needsValue = hasSecret = false;
    ++revision;
}

ChildRows mergedChildRows(const ChildRows& known, std::vector<std::string> names) {
    sortFirst(names, names.size(), TreeOrder::Sequence);
    ChildRows rows;
    auto old = known.begin();
    for (std::string& name : names) {
        while (old != known.end() && isChildNameBefore((*old)->name, name))
            ++old;
        const bool isKnown = old != known.end() && (*old)->name == name;
        if (isKnown)
            rows.push_back(*old);
        else
            rows.push_back(std::make_shared<ChildRow>(std::move(name)));
    }
    return rows;
}

const ChildRow* findChildRow(const ChildRows& rows, std::string_view name) {
    const auto found = std::ranges::lower_bound(rows, name, isChildNameBefore, &ChildRow::name);
    return found != rows.end() && (*found)->name == name ? found->get() : nullptr;
}

ChildRows sortedChildRows(const ChildRows& rows, const std::vector<ChildSortKey>& keys, Qt::SortOrder order) {
    std::vector<std::size_t> indexes(keys.size());
    std::iota(indexes.begin(), indexes.end(), 0);
    std::sort(indexes.begin(), indexes.end(), [&](std::size_t one, std::size_t other) {
        const ChildSortKey &a = keys[one], &b = keys[other];
        if (a.number != b.number) return a.number < b.number;
        return a.text != b.text ? zk::acts::naturallyBefore(a.text, b.text) : one < other;
    });
    ChildRows sorted = rows;
    for (std::size_t at = 0; at < indexes.size(); ++at)
        sorted[at] = rows[indexes[at]];
    if (order == Qt::DescendingOrder) std::ranges::reverse(sorted);
    return sorted;
}

} // namespace viv
