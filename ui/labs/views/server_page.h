// ServerPage is a window with the details of one lab server: its status, client connections, configuration
// and log. It refreshes itself until it is closed.
#pragma once

#include <QDialog>
#include <QPointer>
#include <QTimer>

#include "ui/labs/models/open_lab.h"

class QLabel;
class QPlainTextEdit;
class QStandardItemModel;
class QTabWidget;

namespace viv {

class Table;

class ServerPage : public QDialog {
    Q_OBJECT

  public:
    ServerPage(OpenLab& lab, zk::Sid sid, QWidget* parent = nullptr);
    QTabWidget& tabs() { return *tabs_; }

  private:
    void addFaultActions();
    void refresh();
    void showConnections(const std::vector<zk::admin::ConnectionStatus>& connections);
    zk::SessionId sessionAt(const QModelIndex& index) const;
    void showStatus(const std::optional<zk::admin::NodeStatus>& status);
    QList<QStringList> facts(const zk::ensemble::ServerView& server,
                             const std::optional<zk::admin::NodeStatus>& status) const;

    QPointer<OpenLab> lab_;
    const zk::Sid sid_;
    QLabel* state_;
    QTabWidget* tabs_;
    QStandardItemModel *facts_, *connections_;
    QPlainTextEdit* configuration_;
    Table* connectionsTable_ = nullptr;
    std::vector<zk::SessionId> sessions_; // The session in each row of connections_, or 0.
    LogModel log_;
    QTimer pollTimer_;
};

} // namespace viv
