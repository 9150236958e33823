// GapsDialog lists the details of a health report: what was not checked, the known defects, and their
// remedies.
#pragma once

#include <QDialog>

#include "health/report.h"

namespace viv {

class GapsDialog : public QDialog {
    Q_OBJECT

  public:
    // The dialog deletes itself when it is closed.
    GapsDialog(const std::vector<zk::health::Gap>& gaps, QWidget* parent);

  Q_SIGNALS:
    // Emitted when the user wants to open the monitoring settings.
    void settingsRequested();

  private:
    QWidget* makeSetting(const QString& setting);
};

} // namespace viv
