// OperateWorkspace shows the health of the current connection, next to a list of all connections and labs.
// Choosing one in the list makes it current in the whole window. The list also has the open data directories
// and the server logs, whose pages replace those of the connection. The workspace does no work while it is
// hidden.
#pragma once

#include <QFrame>
#include <QPointer>

#include "inspect/past_tree.h"
#include "ui/operate/views/ensemble_list.h"
#include "ui/operate/views/operate_page.h"
#include "ui/window/views/workspace.h"

#include <map>

class QStackedWidget;

namespace zk::ensemble {
class DeploymentFinder;
}

namespace zk::recording {
struct Recorded;
}

namespace viv {

class Browser;
class BrowseWorkspace;
struct Connection;
class Connections;
class ConnectionTabs;
class DirectoryPages;
class EnsembleHealth;
class EnsemblePages;
class LogsPage;
class MainWindow;
class MonitoredEnsembles;
class OpenDirectories;
class OpenDirectory;
class OpenLab;
class Session;

class OperateWorkspace : public QFrame, public Workspace {
    Q_OBJECT

  public:
    // Adds itself to the window. The arguments must outlive it.
    OperateWorkspace(MainWindow& window, BrowseWorkspace& browse, MonitoredEnsembles& monitored,
                     OpenDirectories& directories, const Connections& saved,
                     std::shared_ptr<const zk::ensemble::DeploymentFinder> finder);

    QWidget& content() override { return *this; }
    bool perform(Request request) override;
    const QWidget* helpSubject(const QWidget* focus) override;

    // Switches the window to this page of the current connection, and returns current().
    EnsemblePages* showPage(OperatePage page);
    // Returns the session that is selected on the visible Sessions page, or 0.
    zk::SessionId selectedSession();
    // These open the dialogs that choose a data directory and download a snapshot.
    void askForDirectory();
    void askForSnapshot();
    void comparePastTree(OpenDirectory& directory, const std::string& path);
    // Calls openDirectory(), and switches the window to this workspace.
    DirectoryPages& revealDirectory(const zk::inspect::Location& location);

    // Returns the page that explains server logs, and creates it on the first call. showLogs() also switches
    // the window to it.
    LogsPage& logs();
    LogsPage& showLogs();
    // Returns true if that page has been created.
    bool hasLogs() const { return logs_ != nullptr; }
    bool showsLogs() const { return showsLogs_; }

    // Sets the open labs, and updates the workspace. Call it whenever the current connection changes.
    void setLabs(const std::vector<OpenLab*>& labs);
    // Returns the pages of the current connection, or null if there is none. If that connection is to a lab,
    // the first call starts monitoring it.
    EnsemblePages* current();
    // Returns the visible page, or null if the empty state is shown.
    QWidget* currentPage();
    // Moves the focus to the first text field of the visible page, if it has one.
    void focusFilter();

    // Opens a data directory, or reloads it if it is already open, and shows it.
    DirectoryPages& openDirectory(const zk::inspect::Location& location);
    DirectoryPages& showDirectory(OpenDirectory& directory);
    // Returns the pages of the data directory that is shown, or null if no data directory is shown.
    DirectoryPages* currentDirectory() const { return directory_; }
    // Both switch from the data directory or the logs to the current connection. The second also closes the
    // directory.
    void leaveDirectory();
    void closeDirectory();

  Q_SIGNALS:
    void connectRequested();
    // Emitted when the user chooses a saved connection that has no tab.
    void openRequested(const viv::Connection& connection);
    void labFromTreeRequested(const std::shared_ptr<const zk::inspect::PastTree>& tree);
    // See LogsPage::replayRequested().
    void replayRequested(const std::shared_ptr<const zk::recording::Recorded>& recorded, const QString& name);
    // Emitted when the user wants to open a znode in Browse.
    void znodeRequested(viv::Session* session, const std::string& path);
    // These report the result of saving a file.
    void saved(const QString& message);
    void failed(viv::Session* session, const QString& message);

  protected:
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void joinWindow();
    void addCommands();
    void addHistoryTab(OpenLab& lab);
    QWidget* makeEmptyState();
    EnsembleList::Row rowOf(const Browser& browser);
    EnsembleList::Row rowOf(OpenLab& lab);
    std::vector<EnsembleList::Row> connectionRows();
    void addDirectoryRows(std::vector<EnsembleList::Row>& rows);
    bool showsConnection() const { return directory_ == nullptr && !showsLogs_; }
    void removeDirectory(const OpenDirectory* directory);
    void askToRestore(const OpenDirectory& directory, const std::string& path);
    void refresh();

    MainWindow& window_;
    BrowseWorkspace& browse_;
    MonitoredEnsembles& monitored_;
    OpenDirectories& directories_;
    ConnectionTabs& tabs_;
    const Connections& saved_;
    const std::shared_ptr<const zk::ensemble::DeploymentFinder> finder_; // May be null.
    std::vector<QPointer<OpenLab>> labs_;
    EnsembleList* list_;
    QStackedWidget* stack_; // The empty state is first.
    std::map<const EnsembleHealth*, EnsemblePages*> pages_;
    std::map<const OpenDirectory*, DirectoryPages*> directoryPages_;
    DirectoryPages* directory_ = nullptr;
    LogsPage* logs_ = nullptr;
    bool showsLogs_ = false;    // If this is true, `directory_` is null.
    QPointer<QWidget> restore_; // The latest RestoreDialog.
};

} // namespace viv
