// TlsPage: whether a connection speaks TLS, whom it trusts, and as whom it shows itself.
#pragma once

#include "ui/connections/models/secrets.h"

#include <QWidget>

class QCheckBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace viv {

class FileField;

class TlsPage : public QWidget {
    Q_OBJECT

  public:
    explicit TlsPage(QWidget* parent = nullptr);

    void show(const Connection::Tls& tls, const Secrets& secrets);
    Connection::Tls tls() const;
    void into(Secrets& secrets) const;
    // Returns the field of keyPassword() or trustStorePassword().
    QWidget* passwordField(const QString& name) const;

  Q_SIGNALS:
    void changed();
    void filesAsked();  // to look at the certificates in the files
    void serverAsked(); // to look at those that the server shows

  private:
    QFormLayout* makeForm();
    void judge();

    QCheckBox *on_, *verifyHost_;
    FileField *trust_, *certificate_, *key_;
    QLineEdit *password_, *trustPassword_;
    QLabel* warning_;
    QPushButton *files_, *server_;
};

} // namespace viv
