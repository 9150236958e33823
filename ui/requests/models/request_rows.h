// RequestRows is the table of the Requests panel: the latest records of a lab that match a filter, oldest
// first. GUI thread only.
#pragma once

#include "ensemble/fault_injector.h"
#include "ui/common/models/table_model.h"

#include <deque>

namespace viv {

class RequestRows : public TableModel {
    Q_OBJECT

  public:
    enum Column { Time, Client, Request, Path, Outcome, Columns };
    struct Filter {
        QString text = {};         // It must occur in the request, the path or the result, in any case.
        zk::SessionId session = 0; // If it is 0, all clients match.
        bool writesOnly = false, showsConsole = false;
        bool operator==(const Filter&) const = default;
    };

    explicit RequestRows(QObject* parent = nullptr) : TableModel(Columns, parent) {}

    // Appends the records of a read, and removes the oldest ones beyond kRequestLogRecords.
    void append(const zk::ensemble::LabRequests& read);
    void clear();
    void setFilter(const Filter& filter);
    const Filter& filter() const { return filter_; }

    // Returns the number of requests that the lab or this table has dropped since clear().
    std::int64_t dropped() const { return dropped_; }
    const zk::ensemble::RequestRecord& at(int row) const { return *rows_[std::size_t(row)]; }

    QVariant data(const QModelIndex& index, int role) const override;

  private:
    int countRows() const override { return int(rows_.size()); }
    QStringList titles() const override;
    bool matches(const zk::ensemble::RequestRecord& record) const;
    void refilter();
    void renumberConsoleSessions(const std::vector<zk::ensemble::LabClient>& clients);
    void removeOldest(std::size_t count);

    Filter filter_;
    std::deque<zk::ensemble::RequestRecord> records_;
    std::deque<const zk::ensemble::RequestRecord*> rows_; // These point into records_.
    std::int64_t dropped_ = 0;
    int lastConsoleNumber_ = 0;
};

} // namespace viv
