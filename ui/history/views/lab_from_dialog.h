// LabFromDialog creates a saved lab whose servers hold a past tree.
#pragma once

#include <QDialog>

#include "ensemble/ensemble.h"
#include "inspect/past_tree.h"
#include "ui/history/views/directory_form.h"

class QLineEdit;
class QSpinBox;

namespace viv {

class LabFromDialog : public DirectoryForm {
    Q_OBJECT

  public:
    // `labs` are the saved labs, whose names cannot be used. The stage must outlive the dialog.
    LabFromDialog(std::shared_ptr<const zk::inspect::PastTree> tree, zk::ensemble::Stage& stage,
                  std::vector<zk::ensemble::SavedLab> labs, QWidget* parent = nullptr);
    ~LabFromDialog() override;

  Q_SIGNALS:
    // Emitted after the dialog has closed. The lab exists, but has not been opened.
    void created(const std::string& name);

  protected:
    void submit() override;

  private:
    void validate();

    std::shared_ptr<const zk::inspect::PastTree> tree_;
    zk::ensemble::Stage& stage_;
    const std::vector<zk::ensemble::SavedLab> labs_;
    QLineEdit* name_;
    QSpinBox* servers_;
};

} // namespace viv
