// ConnectionExportDialog lets the user choose the saved connections to export. It deletes itself when it
// closes. GUI thread only.
#pragma once

#include "ui/connections/models/connections.h"

#include <QDialog>

class QStandardItemModel;

namespace viv {

class ConnectionExportDialog : public QDialog {
    Q_OBJECT

  public:
    // Chooses the connections with these IDs at first, or all of them if `ids` is empty.
    ConnectionExportDialog(const Connections& saved, const QStringList& ids, QWidget* parent);

    std::vector<Connection> chosen() const;

  private:
    void chooseAll(bool isChosen);

    std::vector<Connection> connections_;
    QStandardItemModel* const rows_;
};

} // namespace viv
