#include "ui/common/views/file_choice.h"

#include <QFileDialog>

#include <utility>

namespace viv {

void chooseFiles(QWidget& parent, const FileRequest& request, std::function<void(const QString&)> chosen) {
    auto* dialog = new QFileDialog(&parent, request.title, request.start, request.filter);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setDefaultSuffix(request.suffix);

    switch (request.kind) {
    case FileRequest::Kind::File: dialog->setFileMode(QFileDialog::ExistingFile); break;
    case FileRequest::Kind::Files: dialog->setFileMode(QFileDialog::ExistingFiles); break;
    case FileRequest::Kind::NewFile: dialog->setAcceptMode(QFileDialog::AcceptSave); break;
    case FileRequest::Kind::Directory:
        dialog->setFileMode(QFileDialog::Directory);
        dialog->setOption(QFileDialog::ShowDirsOnly);
        break;
    }

    QObject::connect(dialog, &QDialog::accepted, &parent, [dialog, chosen = std::move(chosen)] {
        for (const QString& path : dialog->selectedFiles())
            chosen(path);
    });
    dialog->open();
}

} // namespace viv
