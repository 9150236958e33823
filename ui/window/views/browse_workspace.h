// BrowseWorkspace shows the open connections, with the sidebar and the docked panels, or else the welcome
// page. Its current tab is the current connection of the whole window. GUI thread only.
#pragma once

#include "ui/labs/models/open_lab.h"
#include "ui/window/views/main_window.h"

#include <QStackedWidget>

namespace viv {

class AddressBar;
class Bookmarks;
class ConnectionExchange;
class ConnectionTabs;
class Connections;
class ConnectionsPanel;
class Connector;
class DockArea;
class EmptyLabBar;
class EnsembleHealth;
class EnsemblePanel;
class MemberCards;
class NodePage;
class NodeTree;
class SuccessMessage;
class SearchPanel;
class StatusLine;
class Welcome;
class WorkSplitter;

struct Connection;

class BrowseWorkspace : public QStackedWidget, public Workspace {
    Q_OBJECT

  public:
    // Adds itself to the window. The arguments must outlive it.
    BrowseWorkspace(MainWindow& window, Settings& settings, Connections& saved);

    QWidget& content() override { return *this; }
    QWidget* toolBar() override { return toolBar_; }
    void createPages() override;
    bool perform(Request request) override;

    // Shows the current connection's lab and health, which may be null. `all` lists the open labs.
    void showLab(OpenLab* lab, const std::vector<OpenLab*>& all, EnsembleHealth* health);
    // Adds a tab for the session, and makes it current.
    void addSession(Session* session, const Connection& connection);
    // Renames a connection's bookmarks and its `open` tabs.
    void rename(const QString& from, const QString& to, const std::vector<Session*>& open);
    // Shows the tab of the saved connection with this ID, and opens one if necessary.
    void openSaved(const QString& id);
    // Opens the connection dialog with the most recent hosts.
    void askToConnect();
    // Undoes the current connection's latest change.
    void undoChange();

    // Adds a panel in a dock at the bottom. The saved layout identifies it by `name`. A Lab panel is
    // available while a lab is in front, and a Servers panel also while a monitored connection is.
    // If the command "NAME.find" exists, Find runs it while the panel has the focus.
    enum class PanelOf { Anything, Servers, Lab };
    void addPanel(QWidget* panel, const QString& name, const QString& title, PanelOf of = PanelOf::Anything);
    // Switches to this workspace and raises the panel.
    void showPanel(QWidget* panel);
    bool showsWelcome() const { return currentIndex() == 0; }
    // Sets the connect strings that were used last, the newest first.
    void setRecent(const QStringList& connectStrings);

    // These belong to the current connection. Without one, the session is null and the views are empty.
    Session* session();
    NodeTree& tree();
    NodePage& page();

    ConnectionTabs& connections() { return *connections_; }
    Connector& connector() { return *connector_; }
    DockArea& docks() { return *work_; }
    EnsemblePanel& ensemblePanel() { return *ensemble_; }
    Welcome& welcome() { return *welcome_; }
    // Returns the status line's area for reports of success.
    SuccessMessage& done();

  Q_SIGNALS:
    void startLabRequested();
    void draftsRequested(); // Emitted when the user wants to see the unsaved changes.
    void labRequested(viv::OpenLab* lab);
    void closeSessionRequested(viv::Session* session);
    // These signals request details that another workspace shows.
    void healthRequested();
    void sessionRequested(zk::SessionId id);

  private:
    void fillToolBar();
    QWidget* makeServersColumn();
    void makeWork();
    void connectLabs();
    void connectConnections();
    void connectSavedLists();
    void connectExchange(ConnectionExchange& exchange);
    Connection connectionTo(const QString& hosts) const;
    void offerRestore();
    void markOpenConnections();
    void showTitle();
    void nameConnection();
    void followSettings();
    void addConnectionCommands();
    void addViewCommands();
    void addSearchEntries(std::vector<Command>& all);
    void showWelcomeOrWork();
    void showConnection();
    void showSearch();
    void searchSubtree(const std::string& root);
    void findInFocusedView();
    void askToClose(Session* session);
    void diagnose(Session* session);
    void change(Session* session);
    void saveTreeAppearance();

    MainWindow& window_;
    Settings* settings_;
    Connections* saved_;
    Bookmarks* bookmarks_;
    Connector* connector_;
    Welcome* welcome_;
    StatusLine* status_;
    QWidget* toolBar_;
    AddressBar* addressBar_;
    QWidget* toolButtons_ = nullptr;
    EnsemblePanel* ensemble_ = nullptr;
    MemberCards* members_ = nullptr;
    ConnectionsPanel* savedPanel_ = nullptr;
    ConnectionTabs* connections_ = nullptr;
    WorkSplitter* across_ = nullptr;
    DockArea* work_ = nullptr;
    EmptyLabBar* emptyLab_ = nullptr;
    SearchPanel* search_ = nullptr;
    QList<QWidget*> labPanels_, serverPanels_;
    QMetaObject::Connection forgetWhenOfferEnds_;
    bool anyLab_ = false;
};

} // namespace viv
