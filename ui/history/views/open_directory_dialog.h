// OpenDirectoryDialog asks for a data directory or file, and for an optional separate log directory. It
// closes only once it has found a snapshot or a log there.
#pragma once

#include <QDialog>

#include "inspect/files.h"
#include "ui/history/views/directory_form.h"

namespace viv {

class FileField;

class OpenDirectoryDialog : public DirectoryForm {
    Q_OBJECT

  public:
    explicit OpenDirectoryDialog(QWidget* parent = nullptr);

  Q_SIGNALS:
    // These are emitted after the dialog has closed.
    void chosen(const zk::inspect::Location& location);
    void downloadRequested();

  protected:
    void submit() override;

  private:
    void chooseFile();

    FileField *path_, *logs_;
};

} // namespace viv
