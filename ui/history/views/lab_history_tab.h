// LabHistoryTab fills the History tab in Browse for a lab. It reads the lab's files in the background, and
// again when the open znode changes. While it is hidden, it does no work and keeps nothing in memory.
#pragma once

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include "inspect/directory.h"
#include "ui/bridge/background_task.h"

namespace viv {

class Browser;
class OpenLab;
class VersionsPage;

class LabHistoryTab : public QWidget {
    Q_OBJECT

  public:
    // Adds itself to the browser's History tab. The browser must be connected to the lab.
    LabHistoryTab(Browser& browser, OpenLab& lab);

  Q_SIGNALS:
    // Emitted when the user wants to see the lab's whole tree at this zxid, with the znode selected.
    void treeRequested(const zk::inspect::Location& location, zk::Zxid zxid, const std::string& path);

  protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

  private:
    zk::inspect::Location location() const;
    void follow(const std::string& path, const zk::jute::Stat& stat);
    void readFiles();
    void showZnode();

    Browser& browser_;
    const QPointer<OpenLab> lab_;
    VersionsPage* versions_;
    BackgroundTask task_;
    QTimer pause_; // Runs after each read, so that a busy znode does not cause continuous reading.
    std::shared_ptr<const zk::inspect::DataDirectory> directory_;
    std::pair<std::string, std::int32_t> knownAcl_; // The path and the ACL version that were seen last.
    bool outdated_ = false;
};

} // namespace viv
