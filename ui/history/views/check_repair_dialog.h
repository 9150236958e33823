// CheckRepairDialog previews what a repair keeps and loses, and then writes the repaired copy. Closing the
// dialog cancels the work. It deletes itself when it is closed.
#pragma once

#include <QDialog>

#include "inspect/repair.h"
#include "ui/bridge/background_task.h"

class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace viv {

class FileField;
class FindingCard;
class OpenDirectory;

class CheckRepairDialog : public QDialog {
    Q_OBJECT

  public:
    // The plan is made from the files as they are now, and the copy is refused if they change after that.
    CheckRepairDialog(const OpenDirectory& directory, zk::inspect::CheckOptions options, QWidget* parent);

  Q_SIGNALS:
    void openRequested(const zk::inspect::Location& location);

  private:
    void showPlan();
    void write();
    void showProblem(const QString& text);
    void updateButtons();

    const zk::inspect::Location location_;
    std::shared_ptr<const zk::inspect::DataDirectory> directory_; // The files from which plan_ was made.
    std::shared_ptr<const zk::inspect::RepairPlan> plan_;
    std::string written_; // The directory of the finished copy.
    BackgroundTask task_;

    FindingCard* status_;
    QPlainTextEdit* preview_;
    FileField* destination_;
    QLabel* problem_;
    QPushButton *write_ = nullptr, *open_ = nullptr;
};

} // namespace viv
