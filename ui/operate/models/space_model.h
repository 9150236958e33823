// SpaceModel is the sortable table of the Space page. It lists the children of one znode, the largest values
// or the largest child lists of a scan, with their growth since an earlier scan. GUI thread only.
#pragma once

#include <QAbstractTableModel>

#include "ui/bridge/space_store.h"

#include <map>

namespace viv {

// A row of the table, or a tile of the treemap.
struct SpaceRow {
    enum class Kind {
        Znode,
        OwnValue, // The parent itself, without its children.
        Others,   // The children that the scan did not keep.
    };
    Kind kind = Kind::Znode;
    std::string path; // The parent's path, unless the kind is Znode.
    QString label;
    // For a subtree, these are the number of znodes and the total size of their values. For a value, `bytes`
    // is its size. For a child list, they are the number of children and the size of the response.
    std::int64_t count = 0, bytes = 0;
    zk::queries::Growth countGrowth, bytesGrowth;
    std::int64_t ephemerals = 0;
    std::int64_t packetBytes = 0; // The size of the response that has the value or the child list.
    bool hasChildren = false;     // True if the table can drill down into this row.
};

class SpaceModel : public QAbstractTableModel {
    Q_OBJECT

  public:
    enum class View { Subtrees, Values, ChildLists };
    enum class Column { Name, Count, CountGrowth, Bytes, BytesGrowth, Ephemerals, LimitUsed, Remaining };
    // A row is highlighted when its response reaches these fractions of the packet limit.
    static constexpr double kWarningShare = 0.8, kCriticalShare = 1.0;

    struct Contents {
        SpaceScanResult scan;     // If the scan is null, there are no rows.
        SpaceScanResult baseline; // The earlier scan. If it is null, there are no growth columns.
        View view = View::Subtrees;
        std::string parent;           // The znode whose children the Subtrees view lists.
        std::int64_t packetLimit = 1; // The limit is in bytes, and must be positive.
        bool operator==(const Contents&) const = default;
    };

    using QAbstractTableModel::QAbstractTableModel;

    const Contents& contents() const { return contents_; }
    // Replaces the rows. Each view keeps its sort order, unless the sorted column is no longer shown.
    void setContents(Contents contents);

    const std::vector<SpaceRow>& rows() const { return rows_; }
    // Returns the rows that the Subtrees view would list for this znode, in no particular order.
    std::vector<SpaceRow> rowsBelow(const std::string& parent) const;
    // Returns the number of the row, or -1.
    int rowOf(const std::string& path, SpaceRow::Kind kind = SpaceRow::Kind::Znode) const;
    Column columnAt(int section) const { return columns_[static_cast<std::size_t>(section)]; }
    // Returns the section that shows the column, or -1.
    int sectionOf(Column column) const;
    Column sortColumn() const { return sortColumn_; }
    Qt::SortOrder sortOrder() const { return sortOrder_; }

    // Returns the size of the row's response as a share of the packet limit. It is 0 for a subtree.
    double limitShare(const SpaceRow& row) const;
    // Returns a title that is clear without the neighbouring columns.
    QString longTitle(Column column) const;
    QString text(const SpaceRow& row, Column column) const;
    // Returns the path and all numbers of a row on separate lines, for tooltips and screen readers.
    QString describe(const SpaceRow& row) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    // The rows that are not znodes stay at the end.
    void sort(int section, Qt::SortOrder order) override;

  private:
    zk::queries::Growth growthOf(const zk::queries::ZnodeUsage& znode,
                                 zk::queries::SpaceSummary::Figure figure) const;
    std::vector<SpaceRow> largestRows() const;
    std::vector<Column> chooseColumns() const;
    QString title(Column column) const;
    QString remainingText(const SpaceRow& row) const;
    void sortRows();

    Contents contents_;
    std::vector<SpaceRow> rows_;
    std::vector<Column> columns_{Column::Name, Column::Count, Column::Bytes};
    Column sortColumn_ = Column::Count;
    Qt::SortOrder sortOrder_ = Qt::DescendingOrder;
    std::map<View, std::pair<Column, Qt::SortOrder>> orders_; // Stores each view's last sort order.
};

} // namespace viv
