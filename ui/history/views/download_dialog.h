// DownloadDialog downloads a new snapshot from the AdminServer of an open connection's server, through that
// connection's tunnel and with its TLS settings.
#pragma once

#include <QDialog>
#include <QPointer>

#include "inspect/files.h"
#include "ui/history/views/directory_form.h"
#include "ui/monitoring/models/ensemble_health.h"

class QComboBox;
class QLineEdit;
class QPushButton;
class QSpinBox;

namespace viv {

class FileField;

class DownloadDialog : public DirectoryForm {
    Q_OBJECT

  public:
    // `connections` must not be empty. The first one is selected.
    DownloadDialog(const std::vector<EnsembleHealth*>& connections, zk::health::SnapshotDownloader downloader,
                   QWidget* parent = nullptr);

  Q_SIGNALS:
    // Emitted after the dialog has closed, with the new directory that holds the snapshot.
    void downloaded(const zk::inspect::Location& location);
    // Emitted after the dialog has closed, if the user wants to open a copy of a data directory instead.
    void directoryRequested();

  protected:
    void submit() override;

  private:
    EnsembleHealth* chosenConnection() const;
    bool usesPassword() const;
    void showConnection();
    zk::health::AdminTransport adminTransport() const;
    void showTransport();
    void showAuthentication();

    const std::vector<QPointer<EnsembleHealth>> connections_;
    const zk::health::SnapshotDownloader downloader_;
    QComboBox *connection_, *host_;
    QSpinBox* port_;
    QComboBox *scheme_, *method_;
    QLineEdit *user_, *password_;
    FileField* folder_;
    QPushButton* openCopy_;
    QLabel* transport_ = nullptr;
};

} // namespace viv
