// MonitorSettingsDialog edits how one ensemble is monitored.
#pragma once

#include <QDialog>

#include "ui/operate/models/ensemble_health.h"

class QCheckBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QSpinBox;

namespace viv {

class MonitorSettingsDialog : public QDialog {
    Q_OBJECT

  public:
    // `health` must outlive the dialog, which deletes itself when it is closed.
    MonitorSettingsDialog(EnsembleHealth& health, QWidget* parent);

    // Applies the settings and closes the dialog. If they are invalid, it shows the problem instead.
    void accept() override;

  private:
    QFormLayout* makeForm();
    void refuse(const QString& problem);

    EnsembleHealth& health_;
    QLineEdit* members_;
    QSpinBox *adminPort_, *packetLimit_, *interval_;
    QCheckBox* survey_;
    QLabel* problem_;
};

} // namespace viv
