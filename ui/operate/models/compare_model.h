// DifferenceModel is the list of differences that a comparison found, with a check box in each row and a
// filter. A row that the filter hides keeps its check mark, but does not count as selected, so that an action
// never affects a znode that is not in the visible list. GUI thread only.
#pragma once

#include "acts/compare.h"
#include "ui/bridge/acts.h"
#include "ui/common/models/table_model.h"

#include <array>

namespace viv {

class DifferenceModel : public TableModel {
    Q_OBJECT

  public:
    enum Column { CheckColumn, PathColumn, KindColumn, ColumnCount };
    // Value and Acl both match a znode that differs in its value and its ACL.
    enum class Filter { All, OnlyLeft, OnlyRight, Value, Acl, Unreadable };

    explicit DifferenceModel(QObject* parent = nullptr) : TableModel(ColumnCount, parent) {}

    // Replaces the list, which must be in tree order. Differences that are also in `checked` are checked.
    void setDifferences(std::vector<Difference> differences, const std::vector<Difference>& checked = {});
    // Returns all differences, including those that the filter hides.
    const std::vector<Difference>& differences() const { return differences_; }
    const Difference& at(int row) const { return differences_[rows_[std::size_t(row)]]; }
    // Returns the first row whose path is not before `path` in tree order, or else the last row, or -1.
    int rowNear(const std::string& path) const;

    // Shows only the differences of one kind whose path contains the text, ignoring case.
    void setFilter(Filter filter, const QString& text);
    // Returns the number of differences of one kind, whatever the current filter is.
    int count(Filter filter) const;

    // Checks or unchecks all visible rows.
    void checkAll(bool checked);
    // Returns one flag for each entry of differences(): true if it is checked and visible.
    std::vector<bool> selection() const;
    // Returns the number of selected differences of one kind.
    int selected(Difference::Kind kind) const { return selected_[std::size_t(kind)]; }
    int selected() const;
    // Returns the checked differences, including those that the filter hides.
    std::vector<Difference> checked() const;

    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    Qt::ItemFlags flags(const QModelIndex& index) const override;
    // Checking or unchecking a znode that exists on only one side also applies to its visible descendants.
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;

  Q_SIGNALS:
    void selectionChanged();

  private:
    int countRows() const override { return int(rows_.size()); }
    void applyFilter();
    void setChecked(std::size_t firstRow, std::size_t endRow, bool checked);
    void countSelected();

    std::vector<Difference> differences_;
    std::vector<bool> checked_;     // One flag for each difference.
    std::vector<std::size_t> rows_; // The indexes of the visible differences.
    std::array<int, std::size_t(Difference::Kind::Unreadable) + 1> selected_{};
    Filter filter_ = Filter::All;
    QString text_;
};

} // namespace viv
