// TunnelPage: whether a connection goes through a machine that is reached by SSH, and which.
#pragma once

#include "ui/connections/models/connections.h"

#include <QWidget>

class QCheckBox;
class QLineEdit;
class QSpinBox;

namespace viv {

class FileField;

class TunnelPage : public QWidget {
    Q_OBJECT

  public:
    explicit TunnelPage(QWidget* parent = nullptr);

    void show(const Connection::Tunnel& tunnel);
    Connection::Tunnel tunnel() const;

  Q_SIGNALS:
    void changed();

  private:
    void judge();

    QCheckBox* on_;
    QLineEdit *host_, *user_;
    QSpinBox* port_;
    FileField* key_;
};

} // namespace viv
