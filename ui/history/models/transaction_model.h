// TransactionModel lists the operations of a data directory that match a filter. GUI thread only.
//
// A view needs memory and time for every row of its model, and there can be tens of millions of operations.
// The model's rows are therefore only a window onto them, which the view moves with its own scroll bar. The
// operations in and near the window are read in the background.
#pragma once

#include "base/verdict.h"
#include "inspect/operations.h"
#include "ui/bridge/background_task.h"
#include "ui/common/models/table_model.h"

namespace viv {

class OpenDirectory;

class TransactionModel : public TableModel {
    Q_OBJECT

  public:
    enum Column { Time, Number, Op, Path, Author, Address, Details, ColumnCount };

    // The directory must outlive the model. Nothing is read before setFilter() is called.
    explicit TransactionModel(OpenDirectory& directory, QObject* parent = nullptr);

    // Starts selecting the operations that match this text; see zk::inspect::parseFilter(). The previous
    // ones remain listed until selectionChanged() is emitted. If the text is invalid, problem() explains why.
    void setFilter(const QString& text);
    // Writes all matching operations to a file, in the background. The file's extension chooses the format:
    // .csv, .jsonl or .json, or else text. An existing file is replaced only when the new one is complete.
    void exportTo(const QString& file);
    // Stops selecting and exporting.
    void cancel();

    std::size_t size() const { return selection_ ? selection_->size() : 0; }
    // Returns true if the listed operations are those of the latest filter.
    bool isCurrent() const { return isCurrent_; }
    bool isFiltered() const { return isFiltered_; }
    // Returns the dates and the zone to which the filter's times were resolved, or an empty string.
    QString rangeText() const { return isCurrent_ ? rangeText_ : QString(); }
    // Returns a clean verdict if the logs have every transaction in the range of the listed operations.
    const zk::Verdict& verdict() const { return verdict_; }
    // Returns the number of all operations in the directory, if they have been counted.
    std::optional<std::size_t> total() const { return total_; }
    // Returns the number of listed operations whose zxid is at most `zxid`.
    std::size_t countUpTo(zk::Zxid zxid) const;
    // Returns the progress of filtering or exporting, or nothing if neither is running.
    const std::optional<zk::inspect::Progress>& progress() const;
    const QString& problem() const { return problem_; }

    // Shows up to `count` operations as rows, starting with the operation number `first`.
    void setWindow(std::size_t first, int count);
    std::size_t first() const { return first_; }
    // Returns the operation in a row, or null if it has not been read yet.
    const zk::inspect::Operation* operationAt(int row) const;

    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  Q_SIGNALS:
    void selectionChanged();
    // Emitted when the progress, the problem or the counts may have changed.
    void statusChanged();
    void exported(const QString& file, std::size_t operations);

  private:
    int countRows() const override { return rows_; }
    void readWindow();
    void updateRows();
    void setProblem(const QString& problem);
    QString textOf(const zk::inspect::Operation& operation, int column) const;

    OpenDirectory& open_;
    std::shared_ptr<const zk::inspect::DataDirectory> directory_; // The directory of selection_.
    std::shared_ptr<const zk::inspect::Selection> selection_;
    std::optional<std::size_t> total_;
    bool isCurrent_ = false, isFiltered_ = false;
    QString problem_, rangeText_;
    zk::Verdict verdict_;
    std::size_t first_ = 0;
    int rows_ = 0;
    std::size_t firstRead_ = 0; // The number of the first operation in read_.
    std::vector<zk::inspect::Operation> read_;
    BackgroundTask selectTask_, readTask_, exportTask_;
};

// Returns the filter text with this condition instead of any others of the same key, such as "path".
QString withFilterCondition(const QString& filter, const QString& key, const QString& value);

} // namespace viv
