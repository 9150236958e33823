// LabSettingsDialog changes the client ports, their address and the zoo.cfg settings of an open lab. It stays
// open while the servers restart, and shows the error if the change fails.
#pragma once

#include <QDialog>
#include <QPointer>

#include "ui/common/views/form_lock.h"
#include "ui/labs/models/lab_settings_model.h"
#include "ui/labs/models/open_lab.h"

class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;

namespace viv {

class ListenField;
class Table;

class LabSettingsDialog : public QDialog {
    Q_OBJECT

  public:
    // The lab must have been opened. The dialog deletes itself when it closes.
    LabSettingsDialog(OpenLab& lab, QWidget* parent);

  private:
    QLayout* makePorts();
    QLayout* makeEditor();
    zk::ensemble::LabChange change() const;
    void showCurrent();
    zk::ensemble::EnsembleView currentView() const;
    QString advice() const;
    void refresh();
    void apply();

    QPointer<OpenLab> lab_;
    const zk::ensemble::EnsembleView before_;
    LabSettingsModel model_;
    QSpinBox* port_;
    ListenField* listen_;
    QLineEdit *filter_, *value_;
    Table* table_;
    QLabel *ports_, *description_, *status_;
    QPushButton *reset_ = nullptr, *apply_ = nullptr;
    FormLock formLock_;
};

} // namespace viv
