// TunnelDialog: a question of ssh's, put to a person: is this the machine's key, or what is the password.
// Cancel is the answer that changes nothing.
#pragma once

#include "base/tunnel_options.h"

#include <QDialog>

class QLineEdit;

namespace viv {

class TunnelDialog : public QDialog {
    Q_OBJECT

  public:
    TunnelDialog(const zk::TunnelQuestion& question, QWidget* parent);
    // After it was accepted: "yes", or what was typed.
    QString answer() const;

  private:
    QLineEdit* secret_ = nullptr; // null: it asks about a key
};

} // namespace viv
