// LinkFaultDialog changes the links between a lab server and one or all of the others. It can cut them,
// restore them, or inject a fault into them.
#pragma once

#include "ui/faults/views/fault_dialog.h"

namespace viv {

class LinkFaultDialog : public FaultDialog {
    Q_OBJECT

  public:
    // The order matches the items of direction_.
    enum Direction { BothWays, Outgoing, Incoming };

    // `server` is selected at first, unless it is 0.
    LinkFaultDialog(LabFaults& faults, zk::Sid server, QWidget* parent);

  private:
    void apply(LabFaults& faults) override;
    void refresh();
    zk::ensemble::Links chosenLinks() const;
    // Returns null if the links are to be cut or restored.
    const zk::ensemble::FaultType* chosenType() const;

    QComboBox *server_, *peer_, *direction_, *change_;
    QSpinBox* delay_ = nullptr;
};

} // namespace viv
