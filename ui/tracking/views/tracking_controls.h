// TrackingControls adds tracking to a window: the command, the marks in each tree, the desktop's
// notifications, and the Tracked panel, which is created when it is first needed. GUI thread only.
#pragma once

#include <QObject>

class QSystemTrayIcon;

namespace viv {

class BrowseWorkspace;
class ChangeNotifier;
class MainWindow;
class NodeTree;
class TrackedPanel;
class TrackedSubtree;
class Tracking;

class TrackingControls : public QObject {
    Q_OBJECT

  public:
    // `browse` owns the object.
    TrackingControls(MainWindow& window, BrowseWorkspace& browse);

  private:
    void followTabs();
    void follow(NodeTree& tree, Tracking& tracking);
    void updatePanel();
    TrackedPanel& panel();
    void toggle();
    void report(Tracking& tracking, const TrackedSubtree& subtree, std::size_t count);
    void notifyDesktop(const QString& text);

    MainWindow& window_;
    BrowseWorkspace& browse_;
    ChangeNotifier* const notifier_;
    TrackedPanel* panel_ = nullptr;
    QSystemTrayIcon* tray_ = nullptr; // It is visible from a notification until the user returns.
};

} // namespace viv
