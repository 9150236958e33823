// ChildrenModel lists the children of one znode with their decoded values. It reads only the visible rows,
// unless the sort order needs the others. Like a summary, it polls instead of setting watches, and it reads a
// value again only if the stat shows a change. GUI thread only.
#pragma once

#include "ui/bridge/session.h"
#include "ui/common/models/table_model.h"

namespace viv {

class ChildrenModel : public TableModel {
    Q_OBJECT

  public:
    enum Column { Name, Value, Size, Modified, ColumnCount };
    // Values larger than kReadBytes are not read. Values larger than kSortedBytes sort as if they were empty.
    static constexpr std::int32_t kReadBytes = 256 * 1024, kSortedBytes = 4096;

    explicit ChildrenModel(QObject* parent = nullptr);

    // Removes the rows, and masks secrets again. `session` may be null. Nothing is read until reload().
    void open(Session* session, const std::string& path);
    // Reads the list and the values again at once, and keeps them up to date until stop().
    void reload();
    void stop();
    // Both check for changes: poll() at once, and refresh() as soon as the rate limit allows.
    void poll();
    void refresh();
    // Sets a function that returns false while the user has turned live updates off.
    void setLiveCondition(std::function<bool()> isLive) { isLive_ = std::move(isLive); }
    void setVisibleRows(int first, int count);
    void revealSecrets();

    const std::string& path() const { return path_; }
    std::string pathAt(int row) const;
    bool isRevealed() const { return revealed_; }
    bool isMasked(int row) const;

    QVariant data(const QModelIndex& index, int role) const override;
    void sort(int column, Qt::SortOrder order) override;

  Q_SIGNALS:
    // Reports the reason why there are no rows.
    void emptied(const QString& reason);
    void secretMasked();

  private:
    struct Child;
    using Rows = std::vector<std::shared_ptr<Child>>;

    int countRows() const override { return int(rows_.size()); }
    QStringList titles() const override { return {tr("Name"), tr("Value"), tr("Size"), tr("Modified")}; }
    template <class Then>
    auto tracked(Then then);
    int pauseMs() const;
    void list();
    void clear(const QString& reason);
    void proceed();
    void readStat(const std::shared_ptr<Child>& child);
    void readValue(const std::shared_ptr<Child>& child);
    const QString& lineOf(const Child& child) const;
    void arrange(Rows rows);

    QPointer<Session> session_;
    std::string path_;
    Rows rows_;
    std::optional<zk::Zxid> listed_;    // The parent's pzxid when it was listed.
    std::unique_ptr<QObject> receiver_; // Receives the responses. It is null while the model is stopped.
    int pending_ = 0, firstVisible_ = 0, visibleCount_ = 0, sortColumn_ = Name;
    Qt::SortOrder sortOrder_ = Qt::AscendingOrder;
    bool revealed_ = false, outdated_ = false, unsorted_ = false;
    std::function<bool()> isLive_ = [] { return true; };
    QTimer timer_;
};

} // namespace viv
