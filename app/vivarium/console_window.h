// ConsoleWindow assembles the features in a MainWindow, and gives each its models from the Console. To add a
// workspace or a panel, create it in console_window.cpp.
#pragma once

#include "ui/connections/views/connector.h"
#include "ui/operate/views/operate_workspace.h"
#include "ui/window/views/browse_workspace.h"

namespace viv {

class ClassroomModel;
class ClassroomPage;
class Console;
class ViewChoices;

class ConsoleWindow : public MainWindow {
    Q_OBJECT

  public:
    ConsoleWindow(Console& console, ClassroomModel& model, ViewChoices& choices);
    ~ConsoleWindow() override;

    // Removes all tabs. The result restores them and the current workspace in another window, and must be
    // called while this one exists.
    std::function<void(ConsoleWindow&)> takeState();
    // Opens a recording or a lesson file. If `screenshot` names a file, exports the recording's last moment
    // to it.
    void playRecording(const QString& file, const QString& screenshot);
    // Saves a screenshot once the tree has loaded, the lab has a leader and the chart has some data.
    void takeScreenshot(const QString& file);
    // Saves the geometry and the panel layout, which the next window restores.
    void saveLayout();
    // Calls `then` unless the user decides to keep unsaved notes.
    void confirmQuit(const std::function<void()>& then);
    void showSettings();

    BrowseWorkspace& browse() { return *browse_; }
    // Returns the classroom, and creates it on the first call.
    ClassroomPage& classroom();
    // Returns null if the console has no monitor service.
    OperateWorkspace* operate() const { return operate_; }
    bool isInOperate() const { return operate_ != nullptr && workspace() == operate_; }

    // These are shorthand for functions of the workspaces.
    Session* session() { return browse_->session(); }
    NodeTree& tree() { return browse_->tree(); }
    NodePage& page() { return browse_->page(); }
    ConnectionTabs& connections() { return browse_->connections(); }
    Connector& connector() { return browse_->connector(); }
    EnsemblePanel& ensemblePanel() { return browse_->ensemblePanel(); }
    SuccessMessage& done() { return browse_->done(); }
    void askToConnect() { browse_->askToConnect(); }
    void askToConnectTo(const Connection& connection) { connector().ask(connection); }
    void undoChange() { browse_->undoChange(); }
    void showPanel(QWidget* panel) { browse_->showPanel(panel); }
    void closeConnection() { perform(Workspace::Request::Close); }
    void showSearch() { perform(Workspace::Request::Search); }
    void showOperate(OperatePage page) { operate_->showPage(page); }
    DirectoryPages& openDirectory(const zk::inspect::Location& where) {
        return operate_->revealDirectory(where);
    }
    DirectoryPages* shownDirectory() const { return isInOperate() ? operate_->currentDirectory() : nullptr; }

  Q_SIGNALS:
    // The Console emits this when the current connection or the list of open labs changes.
    void frontChanged(const std::vector<viv::OpenLab*>& labs);
    void screenshotTaken(bool written, const QString& problem = {});

  private:
    void addRequests();
    void addPanels();
    void addShell();
    void addFaults();
    void addClassroom(ClassroomModel& model);
    ClassroomPage& createClassroom(ClassroomModel& model);
    void targetVisibleLab();
    void replayElection(const OpenLab* lab, std::optional<zk::Instant> during);

    Console& console_;
    BrowseWorkspace* browse_;
    OperateWorkspace* operate_ = nullptr;
    ClassroomPage* classroom_ = nullptr; // It is null until the classroom is first needed.
    std::vector<OpenLab*> labs_;         // The labs that frontChanged() reported last.
};

} // namespace viv
