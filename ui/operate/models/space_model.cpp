#include "ui/operate/models/space_model.h"

#include "acts/natural_order.h"
#include "tree/path.h"
#include "ui/bridge/text.h"

#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <cmath>
#include <limits>

namespace viv {
namespace {

// Paths can be a megabyte long, which would make measuring and drawing them slow.
QString spacePathLabel(std::string_view path) {
    constexpr qsizetype kEachEnd = 120;
    const QString text = fromUtf8(path);
    return text.size() <= 2 * kEachEnd ? text : text.left(kEachEnd) + QChar(0x2026) + text.right(kEachEnd);
}

QString spaceCountText(qint64 count) {
    return QLocale().toString(count);
}

QString spaceGrowthText(zk::queries::Growth growth, QString (*format)(qint64)) {
    if (growth.kind == zk::queries::Growth::Kind::Unknown) return QStringLiteral("\u2013");
    if (growth.amount == 0) return spaceCountText(0);
    const QString amount = (growth.amount > 0 ? QStringLiteral("+") : QStringLiteral("\u2212")) +
                           format(std::abs(growth.amount));
    return growth.kind == zk::queries::Growth::Kind::AtLeast ? QStringLiteral("\u2265 ") + amount : amount;
}

std::int64_t spaceSortKey(const SpaceRow& row, SpaceModel::Column column) {
    using Column = SpaceModel::Column;
    switch (column) {
    case Column::Name: break;
    case Column::Count: return row.count;
    case Column::CountGrowth: return row.countGrowth.amount;
    case Column::Bytes: return row.bytes;
    case Column::BytesGrowth: return row.bytesGrowth.amount;
    case Column::Ephemerals: return row.ephemerals;
    case Column::LimitUsed: return row.packetBytes;
    case Column::Remaining: return -row.packetBytes;
    }
    return 0;
}

} // namespace

void SpaceModel::setContents(Contents contents) {
    beginResetModel();
    orders_[contents_.view] = {sortColumn_, sortOrder_};
    contents_ = std::move(contents);
    rows_ = contents_.view == View::Subtrees ? rowsBelow(contents_.parent) : largestRows();
    columns_ = chooseColumns();
    const bool wasShown = orders_.contains(contents_.view);
    if (wasShown) std::tie(sortColumn_, sortOrder_) = orders_[contents_.view];
    if (!wasShown || sectionOf(sortColumn_) < 0) {
        sortColumn_ = contents_.view == View::Subtrees ? Column::Count : Column::Bytes;
        sortOrder_ = Qt::DescendingOrder;
    }
    sortRows();
    endResetModel();
}

zk::queries::Growth SpaceModel::growthOf(const zk::queries::ZnodeUsage& znode,
                                         zk::queries::SpaceSummary::Figure figure) const {
    return contents_.baseline ? contents_.baseline->growthTo(znode, figure) : zk::queries::Growth();
}

std::vector<SpaceRow> SpaceModel::rowsBelow(const std::string& parent) const {
    using Figure = zk::queries::SpaceSummary::Figure;
    const zk::queries::ZnodeUsage* whole = contents_.scan ? contents_.scan->find(parent) : nullptr;
    if (whole == nullptr) return {};

    SpaceRow others;
    others.kind = SpaceRow::Kind::Others;
    others.path = parent;
    others.count = whole->subtree.znodes - 1;
    others.bytes = whole->subtree.valueBytes - whole->ownBytes;
    others.ephemerals = whole->subtree.ephemerals;

    std::vector<SpaceRow> below;
    for (const zk::queries::ZnodeUsage* child : contents_.scan->childrenOf(parent)) {
        const zk::queries::SubtreeSize& subtree = child->subtree;
        const QString name = spacePathLabel(zk::tree::nameOf(subtree.path));
        below.push_back({SpaceRow::Kind::Znode, subtree.path,
                         child->unreadable > 0 ? tr("%1 (incomplete)").arg(name) : name, subtree.znodes,
                         subtree.valueBytes, growthOf(*child, Figure::Znodes),
                         growthOf(*child, Figure::SubtreeBytes), subtree.ephemerals, 0, subtree.znodes > 1});
        others.count -= subtree.znodes;
        others.bytes -= subtree.valueBytes;
        others.ephemerals -= subtree.ephemerals;
    }

    if (others.count > 0) {
        const auto count =
            std::clamp<std::int64_t>(whole->children - std::ssize(below), 1, std::numeric_limits<int>::max());
        others.label = tr("(%Ln other children)", nullptr, static_cast<int>(count));
        below.push_back(others);
    }
    if (whole->ownBytes > 0 || below.empty())
        below.push_back({SpaceRow::Kind::OwnValue, parent, tr("(this znode)"), 1, whole->ownBytes,
                         zk::queries::Growth(), growthOf(*whole, Figure::OwnBytes), 0, 0, false});
    return below;
}

std::vector<SpaceRow> SpaceModel::largestRows() const {
    using Figure = zk::queries::SpaceSummary::Figure;
    if (!contents_.scan) return {};

    const bool values = contents_.view == View::Values;
    std::vector<SpaceRow> largest;
    for (const auto* znode : values ? contents_.scan->largestValues() : contents_.scan->largestLists()) {
        SpaceRow& row = largest.emplace_back();
        row.path = znode->subtree.path;
        row.label = spacePathLabel(row.path);
        if (values) {
            row.bytes = znode->ownBytes;
            row.bytesGrowth = growthOf(*znode, Figure::OwnBytes);
            row.packetBytes = zk::queries::valueResponseBytes(znode->ownBytes);
        } else {
            row.count = znode->children;
            row.countGrowth = growthOf(*znode, Figure::Children);
            row.bytes = row.packetBytes = znode->listBytes;
        }
    }
    return largest;
}

std::vector<SpaceModel::Column> SpaceModel::chooseColumns() const {
    const View view = contents_.view;
    const bool compared = contents_.baseline != nullptr;

    std::vector<Column> columns{Column::Name};
    if (view != View::Values) {
        columns.push_back(Column::Count);
        if (compared) columns.push_back(Column::CountGrowth);
    }
    columns.push_back(Column::Bytes);
    if (view != View::ChildLists && compared) columns.push_back(Column::BytesGrowth);

    if (view != View::Subtrees) {
        columns.push_back(Column::LimitUsed);
        columns.push_back(Column::Remaining);
    } else if (contents_.scan && contents_.scan->znodes.front().subtree.ephemerals > 0) {
        columns.push_back(Column::Ephemerals);
    }
    return columns;
}

int SpaceModel::rowOf(const std::string& path, SpaceRow::Kind kind) const {
    const auto found = std::ranges::find_if(
        rows_, [&](const SpaceRow& row) { return row.kind == kind && row.path == path; });
    return found == rows_.end() ? -1 : static_cast<int>(found - rows_.begin());
}

int SpaceModel::sectionOf(Column column) const {
    const auto found = std::ranges::find(columns_, column);
    return found == columns_.end() ? -1 : static_cast<int>(found - columns_.begin());
}

double SpaceModel::limitShare(const SpaceRow& row) const {
    return static_cast<double>(row.packetBytes) / static_cast<double>(contents_.packetLimit);
}

QString SpaceModel::text(const SpaceRow& row, Column column) const {
    const bool unmeasured = row.packetBytes == zk::queries::kListTooLarge;
    switch (column) {
    case Column::Name: return row.label;
    case Column::Count: return spaceCountText(row.count);
    case Column::CountGrowth: return spaceGrowthText(row.countGrowth, spaceCountText);
    case Column::Bytes: return unmeasured ? tr("too large") : sizeText(row.bytes);
    case Column::BytesGrowth: return spaceGrowthText(row.bytesGrowth, sizeText);
    case Column::Ephemerals: return spaceCountText(row.ephemerals);
    case Column::LimitUsed:
        if (unmeasured) return QStringLiteral("\u2013");
        // Rounding down ensures that 100% is shown only once the limit has been reached.
        return tr("%1%").arg(QLocale().toString(std::floor(limitShare(row) * 1000) / 10, 'f', 1));
    case Column::Remaining:
        return row.packetBytes > contents_.packetLimit ? tr("exceeded")
                                                       : sizeText(contents_.packetLimit - row.packetBytes);
    }
    return {};
}

QString SpaceModel::remainingText(const SpaceRow& row) const {
    if (row.packetBytes == zk::queries::kListTooLarge)
        return tr(
            "The list exceeds the console's reply limit, so the children were counted but not measured.");
    const std::int64_t remaining = contents_.packetLimit - row.packetBytes;
    if (remaining < 0) return tr("Clients that use this packet limit cannot read the response.");
    const std::int64_t namesBytes = row.packetBytes - zk::queries::listResponseBytes(0, 0);
    if (contents_.view != View::ChildLists || row.count <= 0 || namesBytes <= 0) return {};
    const double children = double(remaining) * double(row.count) / double(namesBytes);
    return tr("Room for about %Ln more children.", nullptr, static_cast<int>(std::min(children, 1e9)));
}

QString SpaceModel::describe(const SpaceRow& row) const {
    QStringList lines{spacePathLabel(row.path)};
    if (row.kind != SpaceRow::Kind::Znode) lines += row.label;
    for (const Column column : columns_)
        if (column != Column::Name) lines += tr("%1: %2").arg(longTitle(column), text(row, column));
    if (row.packetBytes == 0) return lines.join(QLatin1Char('\n'));
    if (row.packetBytes != zk::queries::kListTooLarge)
        lines += tr("The response has %1 of at most %2 bytes.")
                     .arg(spaceCountText(row.packetBytes), spaceCountText(contents_.packetLimit));
    if (const QString remaining = remainingText(row); !remaining.isEmpty()) lines += remaining;
    return lines.join(QLatin1Char('\n'));
}

QString SpaceModel::title(Column column) const {
    const View view = contents_.view;
    switch (column) {
    case Column::Name: return view == View::Subtrees ? tr("Subtree") : tr("Znode");
    case Column::Count: return view == View::Subtrees ? tr("Znodes") : tr("Children");
    case Column::CountGrowth:
    case Column::BytesGrowth: return tr("Growth");
    case Column::Bytes: return view == View::ChildLists ? tr("Response") : tr("Size");
    case Column::Ephemerals: return tr("Ephemeral");
    case Column::LimitUsed: return tr("Limit used");
    case Column::Remaining: return tr("Remaining");
    }
    return {};
}

QString SpaceModel::longTitle(Column column) const {
    if (column == Column::BytesGrowth) return tr("Growth in size");
    if (column != Column::CountGrowth) return title(column);
    return contents_.view == View::Subtrees ? tr("Growth in znodes") : tr("Growth in children");
}

int SpaceModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(rows_.size());
}

int SpaceModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(columns_.size());
}

QVariant SpaceModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const SpaceRow& row = rows_[static_cast<std::size_t>(index.row())];
    if (role == Qt::DisplayRole) return text(row, columnAt(index.column()));
    return role == Qt::ToolTipRole ? QVariant(describe(row)) : QVariant();
}

QVariant SpaceModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || section < 0 || section >= columnCount()) return {};
    if (role == Qt::AccessibleTextRole) return longTitle(columnAt(section));
    if (role == Qt::DisplayRole) {
        // The style's own sort indicator would overlap a right-aligned title.
        const QString arrow =
            sortOrder_ == Qt::DescendingOrder ? QStringLiteral("\u2193 ") : QStringLiteral("\u2191 ");
        return QString((columnAt(section) == sortColumn_ ? arrow : QString()) + title(columnAt(section)));
    }
    if (role != Qt::TextAlignmentRole) return {};
    return (Qt::AlignVCenter | (section == 0 ? Qt::AlignLeft : Qt::AlignRight)).toInt();
}

void SpaceModel::sort(int section, Qt::SortOrder order) {
    if (section < 0 || section >= columnCount()) return;
    if (columnAt(section) == sortColumn_ && order == sortOrder_) return;
    Q_EMIT layoutAboutToBeChanged();
    const std::vector<SpaceRow> before = rows_;
    sortColumn_ = columnAt(section);
    sortOrder_ = order;
    sortRows();
    for (const QModelIndex& old : persistentIndexList()) {
        const SpaceRow& row = before[static_cast<std::size_t>(old.row())];
        changePersistentIndex(old, index(rowOf(row.path, row.kind), old.column()));
    }
    Q_EMIT layoutChanged();
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
}

void SpaceModel::sortRows() {
    const bool descending = sortOrder_ == Qt::DescendingOrder;
    std::ranges::sort(rows_, [&](const SpaceRow& one, const SpaceRow& other) {
        if (one.kind != other.kind) return one.kind < other.kind;
        const std::int64_t key = spaceSortKey(one, sortColumn_), otherKey = spaceSortKey(other, sortColumn_);
        if (key != otherKey) return descending ? key > otherKey : key < otherKey;
        return descending && sortColumn_ == Column::Name ? zk::acts::naturallyBefore(other.path, one.path)
                                                         : zk::acts::naturallyBefore(one.path, other.path);
    });
}

} // namespace viv
