// ServerFaultDialog injects a fault into one lab server, such as a slow disk.
#pragma once

#include "ui/faults/views/fault_dialog.h"

namespace viv {

class ServerFaultDialog : public FaultDialog {
    Q_OBJECT

  public:
    // `server` is selected at first, unless it is 0.
    ServerFaultDialog(LabFaults& faults, const zk::ensemble::FaultType& type, zk::Sid server,
                      QWidget* parent);

  private:
    void apply(LabFaults& faults) override;

    QComboBox* server_;
};

} // namespace viv
