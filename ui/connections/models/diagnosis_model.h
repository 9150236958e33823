// DiagnosisModel: the findings of an examination as rows: step, server, outcome, time, result and what to do.
// Findings come one by one, in the order of the steps.
#pragma once

#include "ensemble/examiner.h"
#include "ui/common/models/table_model.h"

#include <vector>

namespace viv {

class DiagnosisModel : public TableModel {
    Q_OBJECT

  public:
    enum Column { Step, Server, Outcome, Time, Result, Columns };

    explicit DiagnosisModel(QObject* parent = nullptr) : TableModel(Columns, parent) {}

    void clear();
    void add(const zk::ensemble::Finding& finding);
    const zk::ensemble::Finding& at(int row) const { return all_[std::size_t(row)]; }
    // Returns the row of the first failure, or else of the first warning, or -1. Once a session has been
    // opened, a later failure takes priority over those of single servers.
    int firstProblem() const;
    // Returns the conclusion of a finished examination.
    QString verdict() const;
    // Everything, to be pasted into a ticket.
    QString asText(const QString& connection) const;

    QVariant data(const QModelIndex& index, int role) const override;

  private:
    int countRows() const override { return int(all_.size()); }
    QStringList titles() const override;
    const zk::ensemble::Finding* passed(zk::ensemble::Step step) const;

    std::vector<zk::ensemble::Finding> all_;
};

// In the user's language.
QString stepWord(zk::ensemble::Step step);
QString outcomeWord(zk::ensemble::Finding::Outcome outcome);

} // namespace viv
