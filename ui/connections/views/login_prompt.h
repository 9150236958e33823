// LoginPrompt asks for the passwords that a connection lacks, or that were rejected. It deletes itself when
// it is closed.
#pragma once

#include "ui/connections/models/secrets.h"

#include <QDialog>
#include <QMap>

#include <vector>

class QCheckBox;
class QLineEdit;

namespace viv {

class LoginPrompt : public QDialog {
    Q_OBJECT

  public:
    struct Field {
        QString name; // The name under which secrets() returns the text.
        QString label;
        bool mayBeEmpty = false;
    };
    // Returns the field for one of the names in secrets.h, except those of the tunnel.
    static Field fieldFor(const QString& name);

    // If `offersRemember` is true, the box Remember is shown. It is selected if the connection keeps secrets.
    LoginPrompt(const Connection& connection, const QString& reason, const std::vector<Field>& fields,
                bool offersRemember, QWidget* parent);

    Secrets secrets() const;
    bool remembers() const;

  private:
    QMap<QString, QLineEdit*> fields_;
    QCheckBox* remember_;
};

} // namespace viv
