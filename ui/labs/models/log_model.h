// LogModel: what every server says, one row a line, newest last, bounded; filtered by severity, server and
// words without a proxy: rows are the numbers of the lines that pass. Lines come in batches, one insert a
// batch.
#pragma once

#include "trace/trace.h"
#include "ui/common/models/table_model.h"

#include <deque>
#include <optional>
#include <vector>

namespace viv {

class LogModel : public TableModel {
    Q_OBJECT

  public:
    enum Column { Time, Server, Text, ColumnCount };
    enum Role { SeverityRole = Qt::UserRole };

    struct Filter {
        zk::trace::Severity atLeast = zk::trace::Severity::Info;
        bool elections = false;        // only what elections consist of: votes, states and epochs
        std::optional<zk::Sid> server; // none: all
        QString words;                 // case does not matter
        bool operator==(const Filter&) const = default;
    };

    explicit LogModel(std::size_t limit = 20000, QObject* parent = nullptr)
        : TableModel(ColumnCount, parent), limit_(limit) {}

    // Per-transaction events have no line.
    void append(const std::vector<zk::trace::Event>& events);
    void setFilter(Filter filter);
    void clear();
    // The lines of another one, which goes on by itself.
    void copy(const LogModel& other);
    std::size_t total() const { return lines_.size(); }

    QVariant data(const QModelIndex& index, int role) const override;

  Q_SIGNALS:
    void appended(); // whether a line of them passes or not

  private:
    int countRows() const override { return int(shown_.size()); }
    QStringList titles() const override;

    struct Line {
        qint64 wallMs;
        zk::Sid server;
        zk::trace::Severity severity;
        bool election;
        QString text;
    };
    bool passes(const Line& line) const;
    void choose();
    void forgetOldest();

    const std::size_t limit_;
    std::deque<Line> lines_;
    std::uint64_t firstLine_ = 0;     // the number of lines_.front()
    std::deque<std::uint64_t> shown_; // numbers of the lines that pass, ascending
    Filter filter_;
};

} // namespace viv
