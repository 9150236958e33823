// KnownVersionsModel lists the versions of a ValueHistory, newest first. A row between them names the
// versions that are missing, or a recreation. GUI thread only.
#pragma once

#include "ui/changes/models/value_history.h"
#include "ui/common/models/table_model.h"
#include "ui/value/models/value_display.h"

#include <map>

namespace viv {

class KnownVersionsModel : public TableModel {
    Q_OBJECT

  public:
    enum Column { Number, Time, Author, Change, ColumnCount };

    explicit KnownVersionsModel(QObject* parent) : TableModel(ColumnCount, parent) {}

    // Shows a result of ValueHistory::versionsOf(). Two versions are compared only when a view
    // requests their row, and in the background unless they are small.
    void setVersions(const std::string& path, const std::vector<KnownVersion>& versions,
                     const ValueDecoder& decode);
    // Returns the version in a row, or null if the row names missing versions or does not exist.
    const KnownVersion* versionAt(int row) const;

    QVariant data(const QModelIndex& cell, int role) const override;

  private:
    struct Row {
        std::optional<KnownVersion> version;
        QString missing = {}; // The text of a row without a version.
    };
    using Value = std::shared_ptr<const zk::Buffer>;
    using Transition = std::pair<Value, Value>;

    int countRows() const override { return int(rows_.size()); }
    QStringList titles() const override;
    std::optional<Transition> transitionAt(int row) const;
    void summarise(const Transition& transition) const;
    QString changeText(int row) const;

    std::vector<Row> rows_;
    std::string path_;
    ValueDecoder decode_;
    mutable std::map<Transition, QString> summaries_; // A text is empty while it is being computed.
};

} // namespace viv
