// StatModel: every field of a znode's Stat, three columns: name, readable, raw as the wire has it.
#pragma once

#include "ui/bridge/acts.h"
#include "ui/common/models/table_model.h"

#include <vector>

namespace viv {

class StatModel : public TableModel {
    Q_OBJECT

  public:
    enum Column { Field, Readable, Raw, ColumnCount };

    explicit StatModel(QObject* parent = nullptr) : TableModel(ColumnCount, parent) {}

    // `nowMs`: the wall clock, for ages.
    void setStat(const zk::jute::Stat& stat, qint64 nowMs);

    QVariant data(const QModelIndex& index, int role) const override;

  private:
    int countRows() const override { return int(rows_.size()); }
    QStringList titles() const override;

    struct Row {
        QString field, readable, raw, meaning;
    };
    std::vector<Row> rows_;
};

} // namespace viv
