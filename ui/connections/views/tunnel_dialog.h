// TunnelDialog asks whether to trust the key of an unknown SSH host. It deletes itself when it is closed.
#pragma once

#include "base/tunnel_options.h"

#include <QDialog>

namespace viv {

class TunnelDialog : public QDialog {
    Q_OBJECT

  public:
    TunnelDialog(const zk::TunnelQuestion& question, QWidget* parent);
};

} // namespace viv
