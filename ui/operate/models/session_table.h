// SessionTable lists the sessions of all members, sorted and filtered. Updates are Qt layout changes, so the
// selected session stays selected. GUI thread only.
#pragma once

#include "ensemble/ensemble.h"
#include "health/report.h"
#include "ui/common/models/table_model.h"
#include "ui/operate/models/session_ownership.h"

#include <set>
#include <tuple>

namespace viv {

class SessionTable : public TableModel {
    Q_OBJECT

  public:
    enum Column {
        Id,
        Client,
        Server,
        Timeout,
        Rate,
        Queued,
        Operation,
        Ephemerals,
        Watches,
        Status,
        Columns
    };

    struct Contents {
        std::shared_ptr<const zk::health::Report> report;
        zk::health::SessionList stored; // Sessions from the archive. The report overrides them. May be null.
        std::set<zk::SessionId> own;    // The console's sessions, other than the monitor's.
        // A part of a session id or an address. If it is a complete address, only that address matches.
        QString filter;
        bool withEnded = false;
        zk::SessionId kept = 0; // This session is listed even if it has ended.
        std::map<zk::SessionId, zk::ensemble::Faults> faults = {}; // The active faults of a lab.
    };

    explicit SessionTable(const SessionOwnership& ownership, QObject* parent = nullptr);

    void setContents(Contents contents);
    // Returns the session in a row, or null. The pointer is valid until the next call of setContents().
    const zk::health::SessionInfo* at(const QModelIndex& index) const;
    // Returns the first cell of the session's row, or an invalid index.
    QModelIndex indexOf(zk::SessionId id) const;
    // Returns the headings and all rows, with tabs between the cells.
    QString asText() const;

    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    void sort(int column, Qt::SortOrder order) override;

  private:
    int countRows() const override { return int(rows_.size()); }

    using Rows = std::vector<const zk::health::SessionInfo*>;
    using SortKey = std::tuple<double, std::string, std::int64_t>;

    Rows listed() const;
    Rows matching(Rows rows) const;
    SortKey sortKey(const zk::health::SessionInfo& session) const;
    void sortRows(Rows& rows) const;
    std::optional<std::size_t> owned(const zk::health::SessionInfo& session, int column) const;
    QString title(int column) const;
    QString cell(const zk::health::SessionInfo& session, int column) const;
    QString statusText(const zk::health::SessionInfo& session) const;

    const SessionOwnership& ownership_;
    Contents contents_;
    Rows rows_; // The pointers refer to sessions in `contents_`.
    int sortColumn_ = Rate;
    Qt::SortOrder sortOrder_ = Qt::DescendingOrder;
};

// Returns the client's address and port, such as "10.0.0.7:51234" or "[::1]:51234".
QString clientAddressText(const zk::health::SessionInfo& session);

} // namespace viv
