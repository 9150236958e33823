// ConnectionImportDialog lists the entries of a file of connections, and saves those that the user chooses.
// It deletes itself when it closes. GUI thread only.
#pragma once

#include "ui/connections/models/connection_import.h"

#include <QDialog>

class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace viv {

class CheckTable;

class ConnectionImportDialog : public QDialog {
    Q_OBJECT

  public:
    // Without a keychain, the dialog does not offer to store passwords.
    ConnectionImportDialog(const ConnectionFile& file, Connections& saved, bool hasKeychain, QWidget* parent);

    // The receiver of accepted() applies this import.
    ConnectionImport& import() { return *import_; }
    bool storesPasswords() const;

  private:
    bool areSelectedProduction() const;
    void markSelected();
    void updateButtons();
    void showDetails();
    QWidget* makeSshUserRow();

    ConnectionImport* const import_;
    CheckTable* const table_;
    QLabel* const details_;
    QLineEdit* const sshUser_;
    QCheckBox* const passwords_;
    QPushButton *mark_ = nullptr, *accept_ = nullptr;
};

} // namespace viv
