// TrackedChangesModel lists the changes of a connection's tracked subtrees, newest first. Values are
// summarised without their secrets, and only for the rows that are displayed. GUI thread only.
#pragma once

#include "ui/common/models/table_model.h"
#include "ui/tracking/models/tracking.h"

#include <map>

namespace viv {

class TrackedChangesModel : public TableModel {
    Q_OBJECT

  public:
    enum Column { Unseen, When, What, Path, Summary, ColumnCount };
    struct Row {
        QPointer<TrackedSubtree> subtree;
        tracking::SharedChange change;
    };

    explicit TrackedChangesModel(QObject* parent) : TableModel(ColumnCount, parent) {}

    // Shows the changes of this connection, or none if it is null.
    void setTracking(Tracking* tracking);
    // Returns the contents of a row. The change is null if there is no such row.
    Row at(int row) const;
    // Returns the row of the change with the same path and time, or -1.
    int rowOf(const tracking::TrackedChange& change) const;

    QVariant data(const QModelIndex& cell, int role) const override;

  private:
    int countRows() const override { return int(rows_.size()); }
    QStringList titles() const override;
    void reload();
    void append(TrackedSubtree* subtree, std::size_t first);
    void removeLatestRowOf(const std::string& path);
    QString summaryOf(const tracking::SharedChange& change) const;
    QString valueSummaryOf(const tracking::SharedChange& change) const;

    QPointer<Tracking> tracking_;
    std::vector<Row> rows_;                                       // The oldest is first.
    mutable std::map<tracking::SharedChange, QString> summaries_; // A text is empty while it is computed.
};

} // namespace viv
