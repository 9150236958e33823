#include "ui/faults/views/server_fault_dialog.h"

#include "ui/bridge/text.h"

#include <QComboBox>
#include <QSpinBox>

namespace viv {

ServerFaultDialog::ServerFaultDialog(LabFaults& faults, const zk::ensemble::FaultType& type, zk::Sid server,
                                     QWidget* parent)
    : FaultDialog(faults, fromCore(type.title), 400, parent), server_(addServerField(tr("&Server"), server)) {
    server_->setObjectName(QStringLiteral("server"));
    explain(fromCore(type.effect));
    QSpinBox* const delay =
        addSettingFields(faults.view().faults.find(type.kind, server_->currentData().toLongLong()), "delay");
    if (server != 0 && delay != nullptr)
        delay->setFocus(Qt::TabFocusReason);
    else
        server_->setFocus();
}

void ServerFaultDialog::apply(LabFaults& faults) {
    faults.inject(chosenFault(server_->currentData().toLongLong()));
}

} // namespace viv
