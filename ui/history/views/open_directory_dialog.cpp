#include "ui/history/views/open_directory_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/file_field.h"

#include <QDialogButtonBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QPushButton>

namespace viv {

OpenDirectoryDialog::OpenDirectoryDialog(QWidget* parent)
    : DirectoryForm(tr("Open data directory"),
                    tr("Browse a server's snapshots and transaction logs, and restore data from them. The "
                       "files are only read, so the server may be running."),
                    tr("&Open"), parent),
      path_(new FileField(tr("Data directory"), QString(), {}, this)),
      logs_(new FileField(tr("Log directory"), tr("Optional"), {}, this)) {
    path_->setObjectName(QStringLiteral("dataDirectory"));
    logs_->setObjectName(QStringLiteral("logDirectory"));
    form().addRow(tr("&Data directory"), path_);
    addNote(tr("The dataDir, a lab, a zoo.cfg, or a single snapshot or log."));
    form().addRow(tr("&Log directory"), logs_);
    addNote(tr("The dataLogDir, if the server keeps its transaction logs separately."));

    QPushButton* file = buttons().addButton(tr("Choose a &file…"), QDialogButtonBox::ResetRole);
    file->setAutoDefault(false);
    connect(file, &QPushButton::clicked, this, &OpenDirectoryDialog::chooseFile);

    QPushButton* download = buttons().addButton(tr("Download a &snapshot…"), QDialogButtonBox::ResetRole);
    download->setObjectName(QStringLiteral("downloadInstead"));
    download->setAutoDefault(false);
    connect(download, &QPushButton::clicked, this, [this] {
        reject();
        Q_EMIT downloadRequested();
    });

    connect(path_, &FileField::changed, this, [this] { setReady(!path_->path().isEmpty()); });
    setReady(false);
}

void OpenDirectoryDialog::chooseFile() {
    auto* dialog = new QFileDialog(this, tr("Choose a snapshot, a log or a zoo.cfg"), path_->path());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, path_, &FileField::setPath);
    dialog->open();
}

void OpenDirectoryDialog::submit() {
    const zk::inspect::Location location{path_->expandedPath().toStdString(),
                                         logs_->expandedPath().toStdString()};
    task().start([location](const zk::inspect::OnProgress&) { return zk::inspect::findFiles(location); },
                 [this, location](const zk::Result<zk::inspect::Files>& files) {
                     if (!files) return showProblem(fromCore(files.error().sentence()));
                     accept();
                     Q_EMIT chosen(location);
                 });
}

} // namespace viv
