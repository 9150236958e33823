// TableModel is the base class of flat tables that have a fixed number of columns. GUI thread only.
#pragma once

#include <QAbstractTableModel>
#include <QStringList>

namespace viv {

class TableModel : public QAbstractTableModel {
  public:
    TableModel(int columns, QObject* parent) : QAbstractTableModel(parent), columns_(columns) {}

    int rowCount(const QModelIndex& parent = {}) const final { return parent.isValid() ? 0 : countRows(); }
    int columnCount(const QModelIndex& parent = {}) const final { return parent.isValid() ? 0 : columns_; }
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override {
        if (orientation != Qt::Horizontal || role != Qt::DisplayRole) return {};
        return titles().value(section);
    }

  private:
    virtual int countRows() const = 0;
    // Returns the translated column titles. A model that overrides headerData() need not implement this.
    virtual QStringList titles() const { return {}; }

    const int columns_;
};

} // namespace viv
