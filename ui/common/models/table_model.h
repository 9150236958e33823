// TableModel is the base class of flat tables that have a fixed number of columns. GUI thread only.
#pragma once

#include <QAbstractTableModel>
#include <QStringList>

namespace viv {

// A cell's data for this role is a QString. Its last occurrence in the cell's text is highlighted.
inline constexpr int kHighlightRole = Qt::UserRole + 100;
// A cell that displays a preview returns the text for the clipboard for this role, or false if that text is
// not available. Other cells are copied as they are displayed.
inline constexpr int kCopyRole = Qt::UserRole + 101;
// A cell whose text ends with a znode's name returns that name for this role. It is elided as in the tree.
inline constexpr int kZnodeNameRole = Qt::UserRole + 102;
// The Qt::TextElideMode of a cell, as an int. It overrides the mode of the table.
inline constexpr int kElideRole = Qt::UserRole + 103;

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
