// ClientEntryList shows the clients or the watches of the Requests panel, with two lines for each.
#pragma once

#include "ui/common/views/table.h"
#include "ui/requests/models/client_entries.h"

namespace viv {

class ClientEntryList : public Table {
    Q_OBJECT

  public:
    ClientEntryList(const QString& accessibleName, QWidget* parent);

    ClientEntries& entries() { return *entries_; }

  private:
    ClientEntries* entries_;
};

} // namespace viv
