// SessionFaultDialog collects the missing input before a session gets a fault: the session, the delay, or a
// confirmation.
#pragma once

#include "ui/faults/views/fault_dialog.h"

namespace viv {

class LabSessionList;
class Table;

class SessionFaultDialog : public FaultDialog {
    Q_OBJECT

  public:
    // `type` must not be null. If `session` is 0, the user chooses one of the lab's sessions.
    SessionFaultDialog(LabFaults& faults, const zk::ensemble::FaultType* type, zk::SessionId session,
                       QWidget* parent);

    // Returns true if the fault needs this dialog even if the session is known.
    static bool isNeededFor(const zk::ensemble::FaultType& type) {
        return type.isDestructive || type.hasDelay();
    }

  private:
    void apply(LabFaults& faults) override;
    void addTable();
    void onSessionsRefreshed();
    void refresh();
    zk::SessionId selected() const;

    const zk::ensemble::FaultType* const type_;
    const bool choosing_;
    LabSessionList* sessions_;
    Table* table_ = nullptr;
    zk::SessionId chosen_;          // The session that was selected last. It may have ended.
    bool hasOfferedChoice_ = false; // True once the table has listed several sessions of applications.
};

} // namespace viv
