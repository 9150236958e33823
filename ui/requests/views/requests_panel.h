// RequestsPanel shows what the clients of a lab do: their requests with the results, their connections, and
// their watches. It reads the lab's history only while it is visible and not paused.
#pragma once

#include <QWidget>

#include "ui/requests/models/request_feed.h"
#include "ui/requests/models/request_rows.h"

class QAction;
class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace viv {

class ClientEntryList;
class Table;

class RequestsPanel : public QWidget {
    Q_OBJECT

  public:
    explicit RequestsPanel(QWidget* parent = nullptr);

    // Sets the lab, which may be null.
    void setLab(LabFaults* lab) { feed_.setLab(lab); }
    void focusFilter();

  Q_SIGNALS:
    // Emitted when the user activates a request or a watch.
    void znodeRequested(const std::string& path);

  protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

  private:
    QWidget* makeSidebar();
    QLayout* makeToolBar();
    QWidget* makeMoreButton();
    void setUpTable();
    QLayout* makeFooter();

    void restart();
    void setPaused(bool paused);
    void showClients();
    void chooseClient(zk::SessionId session);
    void applyFilter();
    void showStatus();
    // Sets the client on which the footer's buttons act.
    void setTarget(zk::SessionId session);
    void runFault(zk::ensemble::FaultKind kind);
    void openRow(int row);

    RequestFeed feed_;
    RequestRows* rows_;
    std::vector<zk::ensemble::LabClient> clients_;
    zk::SessionId chosen_ = 0, target_ = 0; // 0 stands for all clients, and for no target.
    bool isPaused_ = false, followsEnd_ = true;
    bool isUpdating_ = false; // True while a selection can change without the user.

    ClientEntryList *clientList_ = nullptr, *watchList_ = nullptr;
    Table* table_ = nullptr;
    QLineEdit* filter_ = nullptr;
    QCheckBox* writesOnly_ = nullptr;
    QAction* showsConsole_ = nullptr;
    QPushButton *pause_ = nullptr, *expire_ = nullptr, *disconnect_ = nullptr, *moreFaults_ = nullptr;
    QLabel *targetName_ = nullptr, *status_ = nullptr;
};

} // namespace viv
