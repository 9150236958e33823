// DiagnosisDialog: the way to an ensemble, step by step, as it is gone; what each step gave, and what to do
// where one failed.
#pragma once

#include <QDialog>

#include "ui/connections/models/diagnosis_model.h"

#include <memory>

class QLabel;
class QProgressBar;
class QPushButton;

namespace viv {

class Table;

class DiagnosisDialog : public QDialog {
    Q_OBJECT

  public:
    // Begins at once. `name`: the connection's, for the title and the text.
    DiagnosisDialog(zk::ensemble::Examiner& examiner, const zk::client::Options& options, const QString& name,
                    QWidget* parent);
    ~DiagnosisDialog() override;

    bool over() const { return over_; }
    DiagnosisModel& model() { return model_; }

  private:
    void begin();
    void found(const zk::ensemble::Finding& finding);
    void finished();
    void showCurrent();
    void copy();

    zk::ensemble::Examiner& examiner_;
    const zk::client::Options options_;
    const QString name_;
    DiagnosisModel model_;
    Table* table_;
    QLabel *detail_, *verdict_;
    QProgressBar* progress_;
    QPushButton *again_, *certificate_;
    bool over_ = false;
    std::unique_ptr<zk::ensemble::Examiner::Examination> examination_;
};

} // namespace viv
