#include "ui/summary/models/summary_table_model.h"

#include "acts/natural_order.h"
#include "subtrees/sequence_counter.h"
#include "ui/bridge/text.h"
#include "ui/common/models/table_model.h"
#include "ui/common/models/theme.h"

#include <QDateTime>
#include <QGuiApplication>
#include <QLocale>
#include <QPalette>

#include <algorithm>
#include <map>
#include <set>

namespace viv {

namespace {

using SummaryCell = zk::summary::Cell;

std::string summaryRowKey(const zk::summary::Row& row) {
    return row.path + '\n' + row.key;
}

bool isSummaryCellLess(const SummaryCell& left, const SummaryCell& right) {
    using Type = SummaryCell::Type;
    const auto group = [](Type type) { return type == Type::AtLeast ? Type::Count : type; };
    if (group(left.type) != group(right.type)) return group(left.type) < group(right.type);
    if (left.type == Type::Text) return zk::acts::naturallyBefore(left.text.english(), right.text.english());
    return left.type == Type::Age ? left.number > right.number : left.number < right.number;
}

} // namespace

QString SummaryTableModel::textOf(const SummaryCell& cell) {
    using Type = SummaryCell::Type;
    switch (cell.type) {
    case Type::Empty: break;
    case Type::Unknown: return tr("unknown");
    case Type::Text: return fromCore(cell.text);
    case Type::Count: return QLocale().toString(qlonglong(cell.number));
    case Type::AtLeast: return tr("at least %1").arg(QLocale().toString(qlonglong(cell.number)));
    case Type::Id: return QString::number(cell.number);
    case Type::Bytes: return sizeText(cell.number);
    case Type::Age:
        return ageText(QDateTime::currentMSecsSinceEpoch() - std::max<std::int64_t>(cell.number, 0));
    case Type::Date: return dateTimeText({cell.number});
    case Type::Session: return fromUtf8(zk::hex(cell.number));
    }
    return {};
}

QColor SummaryTableModel::colourOf(const SummaryCell& cell) {
    const QPalette palette = QGuiApplication::palette();
    const Theme& theme = themeOf(palette);
    switch (cell.tone) {
    case zk::summary::Tone::Good: return theme.leading;
    case zk::summary::Tone::Warning: return theme.looking;
    case zk::summary::Tone::Bad: return theme.crashed;
    case zk::summary::Tone::Normal: break;
    }
    return cell.type == SummaryCell::Type::Unknown ? theme.quiet : QColor();
}

SummaryTableModel::SummaryTableModel(zk::summary::Table table, QObject* parent)
    : QAbstractTableModel(parent), table_(std::move(table)), rows_(table_.rows) {}

// Removes the obsolete rows, appends the new ones, and then lets sort() update and move them all.
void SummaryTableModel::setTable(const zk::summary::Table& table) {
    std::multiset<std::string> added;
    for (const auto& row : table.rows)
        added.insert(summaryRowKey(row));

    for (int row = rowCount() - 1; row >= 0; --row) {
        if (added.extract(summaryRowKey(rowAt(row)))) continue;
        beginRemoveRows({}, row, row);
        rows_.erase(rows_.begin() + row);
        endRemoveRows();
    }

    if (!added.empty()) {
        beginInsertRows({}, rowCount(), rowCount() + int(added.size()) - 1);
        for (const auto& row : table.rows)
            if (added.extract(summaryRowKey(row))) rows_.push_back(row);
        endInsertRows();
    }

    table_ = table;
    sort(sortColumn_, sortOrder_);
    if (!rows_.empty()) Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

void SummaryTableModel::sort(int column, Qt::SortOrder order) {
    sortColumn_ = column;
    sortOrder_ = order;
    std::vector<zk::summary::Row> sorted = table_.rows;
    if (column >= 0 && column < columnCount())
        std::ranges::stable_sort(
            sorted, [at = std::size_t(column), order](const auto& left, const auto& right) {
                return order == Qt::AscendingOrder ? isSummaryCellLess(left.cells[at], right.cells[at])
                                                   : isSummaryCellLess(right.cells[at], left.cells[at]);
            });

    std::map<std::string, int> places;
    for (std::size_t row = 0; row < sorted.size(); ++row)
        places[summaryRowKey(sorted[row])] = int(row);

    Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    const QModelIndexList before = persistentIndexList();
    QModelIndexList after;
    for (const QModelIndex& each : before)
        after += index(places[summaryRowKey(rowAt(each.row()))], each.column());
    rows_ = std::move(sorted);
    changePersistentIndexList(before, after);
    Q_EMIT layoutChanged({}, VerticalSortHint);
}

int SummaryTableModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : int(rows_.size());
}

int SummaryTableModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : int(table_.columns.size());
}

QVariant SummaryTableModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const SummaryCell& cell = rowAt(index.row()).cells[std::size_t(index.column())];
    if (role == Qt::DisplayRole) return textOf(cell);
    if (role == Qt::ToolTipRole && cell.type == SummaryCell::Type::Age) return dateTimeText({cell.number});
    if (role == Qt::ForegroundRole && colourOf(cell).isValid()) return colourOf(cell);

    // A contender's name starts with a session ID or a UUID, and only its end identifies the client.
    if (role == kElideRole && table_.columns[std::size_t(index.column())].id == "name" &&
        zk::subtrees::sequenceOf(rowAt(index.row()).path) >= 0)
        return int(Qt::ElideLeft);
    return {};
}

QVariant SummaryTableModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole || section < 0 || section >= columnCount())
        return {};
    return fromCore(table_.columns[std::size_t(section)].title);
}

} // namespace viv
