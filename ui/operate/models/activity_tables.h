// The two tables of the Activity page: the feed of changes and the busiest paths. GUI thread only.
#pragma once

#include "ui/common/models/table_model.h"
#include "ui/operate/models/activity_difference.h"

#include <deque>

namespace viv {

// ActivityTable lists the changes, newest first.
class ActivityTable : public TableModel {
    Q_OBJECT

  public:
    enum Column { Time, Kind, Path, OldValue, NewValue, Owner, Columns };
    // Beyond these limits, the oldest entries are dropped.
    static constexpr std::size_t kEntriesKept = 10'000, kBytesKept = 64 << 20;

    explicit ActivityTable(QObject* parent = nullptr) : TableModel(Columns, parent) {}

    // Adds entries, which are given oldest first.
    void append(const std::vector<zk::queries::ActivityEntry>& entries);
    void clear();
    // Sets the decoder of the values, and discards the previews that were made with the previous one.
    void setDecoder(ValueDecoder decoder);
    // Lists only the changes whose path contains the text, ignoring case. Gaps are always listed.
    void setFilter(const QString& text);
    const QString& filter() const { return filter_; }
    // While the table is paused, its rows do not change. New entries are held back, within the same limits.
    void setPaused(bool paused);
    // Returns the entry in a row, or null. The pointer is valid until the rows change.
    const zk::queries::ActivityEntry* at(const QModelIndex& index) const;

    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  private:
    int countRows() const override { return int(rows_.size()); }

    struct Row : zk::queries::ActivityEntry {
        mutable std::shared_ptr<PerSide<QString>> previews; // Null until the row is first displayed.
    };
    // Holds entries, oldest first, and their total size in bytes.
    struct Entries {
        void push(const zk::queries::ActivityEntry& entry);
        void pop();
        // Returns the number of old entries that exceed the limits.
        std::size_t excess() const;

        std::deque<Row> all;
        std::size_t bytes = 0;
    };

    bool accepts(const zk::queries::ActivityEntry& entry) const;
    const PerSide<QString>& previewsOf(const Row& row) const;
    QString cell(const Row& entry, int column) const;

    Entries shown_, held_;
    std::deque<const Row*> rows_; // The pointers refer to entries of `shown_`.
    ValueDecoder decoder_ = decoderFor(nullptr);
    QString filter_;
    bool paused_ = false, heldOverflowed_ = false;
};

// BusiestTable lists the busiest paths. Updates are Qt layout changes, so the selected path stays selected.
class BusiestTable : public TableModel {
    Q_OBJECT

  public:
    enum Column { Path, Rate, Total, Columns };

    explicit BusiestTable(QObject* parent = nullptr) : TableModel(Columns, parent) {}

    void setPaths(std::vector<zk::queries::BusyPath> paths);
    // Returns the path in a row, or null.
    const zk::queries::BusyPath* at(const QModelIndex& index) const;

    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  private:
    int countRows() const override { return int(paths_.size()); }

    std::vector<zk::queries::BusyPath> paths_;
};

} // namespace viv
