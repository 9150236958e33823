// MonitorSettingsDialog edits how one ensemble is monitored.
#pragma once

#include <QDialog>

#include "ui/monitoring/models/ensemble_health.h"

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QSpinBox;

namespace viv {

class FileField;

// Returns a new combo box whose indices are the values of AdminTransport::Scheme.
QComboBox* makeAdminSchemeBox(QWidget* parent);

class MonitorSettingsDialog : public QDialog {
    Q_OBJECT

  public:
    // `health` must outlive the dialog, which deletes itself when it is closed.
    MonitorSettingsDialog(EnsembleHealth& health, QWidget* parent);

    // Applies the settings and closes the dialog. If they are invalid, it shows the problem instead.
    void accept() override;

  private:
    QFormLayout* makeForm();
    zk::health::AdminTransport adminTransport() const;
    void refuse(const QString& problem);

    EnsembleHealth& health_;
    QLineEdit* members_;
    QSpinBox *adminPort_, *packetLimit_, *interval_;
    QComboBox* adminScheme_;
    FileField* adminTrust_;
    QCheckBox* survey_;
    QLabel* problem_;
};

} // namespace viv
