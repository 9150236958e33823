// MainWindow is the console's frame: the menu bar, the toolbar, the command search, the manual and the
// notices. It knows no feature. Features add workspaces (workspace.h) and register commands (command.h).
#pragma once

#include "ui/common/models/commands.h"
#include "ui/window/views/workspace.h"

#include <QMainWindow>

#include <functional>

class QBoxLayout;
class QLabel;
class QStackedWidget;

namespace viv {

class CommandAction;
class CommandRegistry;
class HelpWindow;
class Notice;
class NoticeBar;
class Settings;

class MainWindow : public QMainWindow {
    Q_OBJECT

  public:
    // The settings must outlive the window.
    explicit MainWindow(Settings& settings);

    // Adds a workspace, and the command `id` that switches to it. The first workspace is the default one.
    void addWorkspace(Workspace& workspace, const char* id, const QString& title, const char* keys);
    // Like the overload above, but calls `create` only when the workspace is first needed. Until then, the
    // commands that it registers do not exist.
    void addWorkspace(std::function<Workspace&()> create, const char* id, const QString& title,
                      const char* keys);
    // Returns the workspace that was added with this identifier, and creates it if necessary.
    Workspace& workspaceWithId(const char* id);
    // Creates the remaining workspaces and their pages. Call it before listing all commands.
    void createWorkspaces();
    // In these two functions, null means the default workspace.
    void showWorkspace(QWidget* page);
    QWidget* workspace() const { return current_ == 0 ? nullptr : &workspaces_[current_].page->content(); }
    // Returns Workspace::usesCurrentConnection() of the workspace that is shown.
    bool usesCurrentConnection() const {
        return current_ == 0 || workspaces_[current_].page->usesCurrentConnection();
    }
    // Passes a request to the current workspace, or else to the default one.
    void perform(Workspace::Request request);
    // Adds a bar below the workspaces, where all of them show it.
    void addBar(QWidget* bar);

    // Makes it small enough for a screen that has so much room: its last line must not be cut off.
    void fitInto(const QSize& room);
    // Instead of the work: a sentence and that something is under way. Empty: it is over.
    void showBusy(const QString& sentence);
    // From now on closing closes.
    void allowClose() { mayClose_ = true; }

    CommandRegistry& registry() { return *registry_; }
    NoticeBar& notices() { return *notices_; }
    // Of the whole window.
    Notice* say(const QString& sentence);

  public Q_SLOTS:
    void showPalette();
    // The manual, at the page about what is in focus.
    void showHelp();
    void showShortcuts();

  Q_SIGNALS:
    // Emitted when the search opens. Receivers append entries that are not commands, such as znodes.
    void searchOpening(std::vector<viv::Command>& entries);
    // Emitted when the user enters a path in the search.
    void pathEntered(const QString& path);
    // Emitted when showWorkspace() has been called.
    void workspaceChanged();
    void themeAsked(const QString& name);
    void closeAsked();

  protected:
    void closeEvent(QCloseEvent* event) override;
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    bool focusNextPrevChild(bool next) override;

  private:
    struct Entry {
        std::function<Workspace&()> create;
        CommandAction* command;
        Workspace* page = nullptr; // It is null until the workspace has been created.
        QWidget* frame = nullptr;  // The widget in place_ that holds the page.
    };

    Workspace& workspaceOf(Entry& entry);
    QWidget* makeToolbar();
    void makeMenuBar();
    void addCommands();
    void addThemes();
    void addZoomCommands(Settings& settings);
    void showPlace();
    void showAbout();
    HelpWindow& help();

    CommandRegistry* registry_;
    std::vector<Entry> workspaces_;
    std::size_t current_ = 0;
    bool mayClose_ = false;
    QStackedWidget* place_; // The busy page, followed by the workspaces.
    QBoxLayout *column_, *switch_, *tools_;
    NoticeBar* notices_;
    HelpWindow* help_ = nullptr;
    QString helpShortcuts_; // The shortcut reference that help_ contains.
    QLabel* busy_;
    QAction* palette_; // what opens it
};

// A page that needs more room than this scrolls in a small window. The window then fits 960 x 540 pixels.
inline constexpr QSize kSmallestPage{600, 220};

} // namespace viv
