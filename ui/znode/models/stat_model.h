// StatModel: every field of a znode's Stat, three columns: name, readable, raw as the wire has it.
#pragma once

#include <QAbstractTableModel>

#include "ui/bridge/acts.h"

#include <vector>

namespace viv {

class StatModel : public QAbstractTableModel {
    Q_OBJECT

  public:
    enum Column { Field, Readable, Raw, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    // `nowMs`: the wall clock, for ages.
    void setStat(const zk::jute::Stat& stat, qint64 nowMs);
    void clear();

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  private:
    struct Row {
        QString field, readable, raw, meaning;
    };
    std::vector<Row> rows_;
};

// "348 B", "1.2 MB"
QString sizeText(qint64 bytes);
// Returns an age such as "3 min ago".
QString ageText(qint64 milliseconds);

} // namespace viv
