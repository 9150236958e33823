// ChildrenModel lists the children of one znode with their decoded values. It reads only the visible rows,
// unless the sort order needs the others. Like a summary, it polls instead of setting watches, and it reads a
// value again only if the stat shows a change. GUI thread only.
#pragma once

#include "ui/bridge/session.h"
#include "ui/common/models/table_model.h"
#include "ui/znode/models/child_rows.h"

#include <algorithm>

namespace viv {

class ChildrenModel : public TableModel {
    Q_OBJECT

  public:
    enum Column { Name, Value, Size, Modified, ColumnCount };
    // Larger values are not read. They sort after all others, by their size.
    static constexpr std::int32_t kReadBytes = 256 * 1024;
    // More than kListedChildren are listed only after listAll(), and more than kMaxChildren never.
    static constexpr std::int32_t kListedChildren = 100'000, kMaxChildren = 500'000;
    // A znode with more children is opened in the order of names, because other orders read every child.
    static constexpr std::int32_t kSortedChildren = 10'000;
    // Limits the memory for the values of rows that are out of view.
    static constexpr std::size_t kKeptBytes = 8 << 20;

    explicit ChildrenModel(QObject* parent = nullptr);

    // Removes the rows and the filter, and masks secrets again. `session` may be null. Nothing is read until
    // reload().
    void open(Session* session, const std::string& path);
    // Reads the list and the values again at once, and keeps them up to date until stop().
    void reload();
    void stop();
    // Both check for changes: poll() at once, and refresh() as soon as the rate limit allows.
    void poll();
    void refresh();
    // Sets a function that returns false while the user has turned live updates off.
    void setLiveCondition(std::function<bool()> isLive) { isLive_ = std::move(isLive); }
    // Sets a function that returns false while the user has turned the decoding of names off.
    void setDecodingCondition(std::function<bool()> decodes) { decodesNames_ = std::move(decodes); }
    void setVisibleRows(int first, int count);
    void revealSecrets();
    // Displays only the children whose names pass the filter, by the tree's rules.
    void setFilter(const std::string& filter);
    // Marks the rows with these paths as having an unsaved edit. The set remains in effect after open().
    void setDrafts(std::set<std::string> paths);
    // Lists the children although there are more than kListedChildren.
    void listAll();

    const std::string& path() const { return path_; }
    std::string pathAt(int row) const;
    bool isRevealed() const { return revealed_; }
    // Returns the row of the child with this path, or -1 if it is not listed or the filter hides it.
    int rowOf(const std::string& path) const;
    // Returns the bytes and the stat of the value that the row displays, or nothing if it is not loaded.
    std::optional<zk::client::Data> dataAt(int row) const;
    // Returns the displayed rows. Each object remains the same while its child is listed.
    const ChildRows& rows() const { return rows_; }
    const std::string& filter() const { return filter_; }
    // Returns the number of listed children, including those that the filter hides.
    int childCount() const { return int(sorted_.size()); }
    // Returns the number of children that are waiting for listAll(), or 0.
    int unlistedCount() const { return unlisted_; }
    // Returns true until the rows are in the requested order.
    bool isSorting() const;
    // Returns the number of rows that must still be read for sorting.
    int unreadCount() const { return std::clamp(unread_, 0, rowCount()); }

    QVariant data(const QModelIndex& index, int role) const override;
    void sort(int column, Qt::SortOrder order) override;

  Q_SIGNALS:
    // Reports the reason why there are no rows.
    void emptied(const QString& reason);
    void secretMasked();
    // Emitted when the filter, a count or the progress of sorting has changed.
    void statusChanged();
    // Asks the view to sort by name. See kSortedChildren.
    void nameOrderRequested();

  private:
    using Child = std::shared_ptr<ChildRow>;
    using Done = std::function<void()>;

    int countRows() const override { return int(rows_.size()); }
    QStringList titles() const override { return {tr("Name"), tr("Value"), tr("Size"), tr("Modified")}; }
    void clear(const QString& reason);
    void arrange();
    ChildSortKey sortKeyOf(const ChildRow& child) const;
    void showRows();
    void updateVisibleRows();
    bool isVisible(const ChildRow& child) const;
    const QString& lineOf(const ChildRow& child) const;
    QVariant nameData(int row, int role) const;
    QVariant copiedValue(int row) const;

    // These functions send the requests and process their responses.
    void start();
    int pauseMs() const;
    void checkList();
    bool needsList(const zk::jute::Stat& parent);
    void list();
    void endListing(const std::optional<zk::Error>& error = {});
    void readVisibleRows();
    void continueSort();
    void sortChangedRows();
    void readForSort(ChildRows children, std::int32_t maxValueBytes);
    void takeForSort(const Child& child, const zk::Result<zk::client::Data>& znode,
                     std::int32_t maxValueBytes);
    void sortReadEnded(const ChildRow& child);
    bool isSortedByValue(const ChildRow& child) const;
    bool wantsValue(const ChildRow& child) const;
    void read(const Child& child, const Done& done);
    void takeStat(ChildRow& child, const zk::Result<std::optional<zk::jute::Stat>>& found);
    void takeValue(const Child& child, const zk::Result<zk::client::Data>& found, const Done& done);
    void takeError(ChildRow& child, const zk::Error& error);
    void keepData(ChildRow& child, zk::client::Data value);

    QPointer<Session> session_;
    std::string path_, filter_;
    std::set<std::string> drafts_;
    ChildRows byName_, sorted_;         // Both have all children.
    ChildRows rows_;                    // The part of sorted_ that passes the filter.
    std::unique_ptr<QObject> receiver_; // Receives the responses. It is null while the model is stopped.

    // The parent's pzxid and number of children when it was listed. In Keeper, a deletion changes only the
    // number.
    std::optional<std::pair<zk::Zxid, std::int32_t>> listed_;
    zk::SessionId listedBy_ = 0; // Another session may see other data with the same zxids, as after a reset.
    int unlisted_ = 0;
    bool listsAll_ = false, isListing_ = false, listsAgain_ = false;

    int sortColumn_ = Name;
    Qt::SortOrder sortOrder_ = Qt::AscendingOrder;
    std::shared_ptr<const ChildRows>
        sortRows_;         // The rows being read for sorting. Resetting it stops the reads.
    int sortReads_ = 0;    // The number of rows whose reads for sorting are queued or in flight.
    int unread_ = 0;       // Like sortReads_, but includes the rows whose reads have failed.
    int arrangements_ = 0; // Counts the calls of arrange(), so that an outdated result is ignored.
    bool unsorted_ = false, isArranging_ = false;
    bool hasChangedKeys_ = false; // True if a row has changed since the rows were sorted.
    int sortedAtPoll_ = -1;       // The poll during which such rows were last sorted.

    int polls_ = 0, visibleReads_ = 0, firstVisible_ = 0, visibleCount_ = 0;
    std::size_t keptBytes_ = 0; // The size of the values that were read since values were last dropped.
    bool revealed_ = false, outdated_ = false;
    std::function<bool()> isLive_ = [] { return true; };
    std::function<bool()> decodesNames_ = [] { return true; };
    QTimer timer_;
};

} // namespace viv
