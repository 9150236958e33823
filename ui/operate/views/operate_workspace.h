// OperateWorkspace shows the health of the connection in front, beside a list of all connections and labs.
// Choosing one in the list brings it to the front in the whole window. It does no work while it is hidden.
#pragma once

#include <QFrame>
#include <QPointer>

#include "ui/operate/views/ensemble_list.h"
#include "ui/operate/views/operate_page.h"

#include <map>

class QStackedWidget;

namespace viv {

class Browser;
struct Connection;
class Connections;
class ConnectionTabs;
class EnsembleHealth;
class EnsemblePages;
class MonitoredEnsembles;
class OpenLab;
class Session;

class OperateWorkspace : public QFrame {
    Q_OBJECT

  public:
    OperateWorkspace(MonitoredEnsembles& monitored, ConnectionTabs& tabs, const Connections& saved,
                     QWidget* parent = nullptr);

    // Sets the open labs, and updates the workspace. Call it whenever the connection in front changes.
    void setLabs(const std::vector<OpenLab*>& labs);
    // Returns the pages of the connection in front, or null if there is none. If that connection is to a lab,
    // the first call starts monitoring it.
    EnsemblePages* current();
    // Returns the visible page, or null if no connection is open.
    QWidget* currentPage();
    // Moves the focus to the first text field of the visible page, if it has one.
    void focusFilter();

  Q_SIGNALS:
    void connectRequested();
    void startLabRequested();
    // Emitted when the user chooses a saved connection or a lab that has no tab.
    void openRequested(const viv::Connection& connection);
    void labRequested(viv::OpenLab* lab);
    // Emitted when the user wants to open a znode in Browse.
    void znodeRequested(viv::Session* session, const std::string& path);
    // These report the result of saving a file.
    void saved(const QString& message);
    void failed(viv::Session* session, const QString& message);

  protected:
    void showEvent(QShowEvent* event) override;

  private:
    QWidget* makeEmptyState();
    EnsembleList::Row rowOf(const Browser& browser);
    EnsembleList::Row rowOf(OpenLab& lab);
    std::vector<EnsembleList::Row> connectionRows();
    void refresh();

    MonitoredEnsembles& monitored_;
    ConnectionTabs& tabs_;
    const Connections& saved_;
    std::vector<QPointer<OpenLab>> labs_;
    EnsembleList* list_;
    QStackedWidget* stack_; // The empty state is first.
    std::map<const EnsembleHealth*, EnsemblePages*> pages_;
};

} // namespace viv
