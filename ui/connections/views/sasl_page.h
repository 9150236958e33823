// SaslPage is the tab of the Connect dialog that sets the SASL login: a password, or Kerberos. It can fill
// its fields from a JAAS file. GUI thread only.
#pragma once

#include "ui/connections/models/secrets.h"

#include <QWidget>

#include <memory>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;

namespace viv {

class FileField;
struct JaasImport;

class SaslPage : public QWidget {
    Q_OBJECT

  public:
    explicit SaslPage(QWidget* parent = nullptr);

    void setLogin(const Connection::Sasl& sasl, const Secrets& secrets);
    // Returns the fields of the selected method. The others are empty.
    Connection::Sasl login() const;
    // Adds the password to `secrets`, if the selected method has one.
    void addPasswordTo(Secrets& secrets) const;
    // Returns true if the user has selected the keytab method, but no file.
    bool lacksKeyTab() const;
    // Returns true if the user has selected the password method, but left a field empty.
    bool lacksPassword() const;
    // Moves the focus to the field that the user most likely has to fill in or correct.
    void focusLogin();
    // Reads the file in the background, and then shows its login with any warnings, or the error.
    void importFile(const QString& file);

  Q_SIGNALS:
    void changed();

  private:
    enum Method { NoSasl, Password, TicketCache, KeyTab }; // The order matches the items of method_.

    void describeFields();
    void makeForm();
    void chooseFile();
    void takeImport(const QString& file, zk::Result<JaasImport> result);
    void applySection();
    void report(const QString& text, bool isError);
    void refresh();

    QFormLayout* form_;
    QComboBox *method_, *section_;
    QLineEdit *user_, *password_, *principal_, *ticketCache_, *service_, *realm_;
    FileField* keyTab_;
    QCheckBox* canonicalize_;
    QLabel *imported_, *hint_;
    std::shared_ptr<const JaasImport> import_;
    QString importedFile_;
    int imports_ = 0; // Numbers the imports, so that a slow import cannot overwrite a later one.
};

} // namespace viv
