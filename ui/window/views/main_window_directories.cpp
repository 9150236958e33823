// The ways to open a data directory in the window: the dialog, a download, a drop and a lab.
#include "ui/window/views/main_window.h"

#include "ui/common/views/notice_bar.h"
#include "ui/connections/views/connection_tabs.h"
#include "ui/history/views/directory_pages.h"
#include "ui/history/views/download_dialog.h"
#include "ui/history/views/history_page.h"
#include "ui/history/views/lab_history_tab.h"
#include "ui/history/views/open_directory_dialog.h"
#include "ui/operate/models/monitored_ensembles.h"
#include "ui/operate/views/operate_workspace.h"
#include "ui/tree/views/browser.h"

#include <QDragEnterEvent>
#include <QDropEvent>
#include <QMimeData>
#include <QUrl>

#include <algorithm>

namespace viv {

// Each directory holds a whole tree in memory, so a drop of more paths than this is refused.
static constexpr int kMostDroppedDirectories = 8;

static QStringList droppedDataPaths(const QMimeData& data) {
    QStringList paths;
    for (const QUrl& url : data.urls())
        if (url.isLocalFile()) paths += url.toLocalFile();
    return paths.size() <= kMostDroppedDirectories ? paths : QStringList();
}

DirectoryPages& MainWindow::openDirectory(const zk::inspect::Location& location) {
    DirectoryPages& pages = operate_->openDirectory(location);
    showWorkspace(operate_);
    return pages;
}

DirectoryPages* MainWindow::shownDirectory() {
    return isInOperate() ? operate_->currentDirectory() : nullptr;
}

void MainWindow::askForDirectory() {
    if (operate_ == nullptr) return;
    auto* dialog = new OpenDirectoryDialog(this);
    connect(dialog, &OpenDirectoryDialog::chosen, this,
            [this](const zk::inspect::Location& location) { openDirectory(location); });
    connect(dialog, &OpenDirectoryDialog::downloadRequested, this, &MainWindow::askForSnapshot);
    dialog->open();
}

void MainWindow::askForSnapshot() {
    std::vector<EnsembleHealth*> open;
    for (const Browser* browser : connections_->browsers())
        if (EnsembleHealth* health = monitored_->of(browser->session()))
            open.insert(browser->session() == session() ? open.begin() : open.end(), health);
    if (open.empty()) {
        notices_
            ->offer(tr("To download a snapshot, first connect to its ensemble."), tr("Connect…"),
                    [this] { askToConnect(); })
            ->until(connections_, &ConnectionTabs::currentChanged);
        return;
    }
    auto* dialog = new DownloadDialog(open, monitored_->snapshotDownloader(), this);
    connect(dialog, &DownloadDialog::directoryRequested, this, &MainWindow::askForDirectory);
    connect(dialog, &DownloadDialog::downloaded, this,
            [this](const zk::inspect::Location& location) { openDirectory(location); });
    dialog->open();
}

void MainWindow::addHistoryTab(OpenLab& lab) {
    Browser& browser = connections_->current();
    if (operate_ == nullptr || lab.ensemble() == nullptr || lab.ensemble()->view().directory.empty() ||
        browser.findChild<LabHistoryTab*>() != nullptr)
        return;
    connect(new LabHistoryTab(browser, lab), &LabHistoryTab::treeRequested, this,
            [this](const zk::inspect::Location& location, zk::Zxid zxid, const std::string& path) {
                DirectoryPages& pages = openDirectory(location);
                pages.directory().goTo(zxid);
                pages.showHistory().showZnode(path);
            });
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
    // After a move, the file manager would delete the files.
    const bool readable = (event->possibleActions() & Qt::CopyAction) != 0;
    if (!readable || droppedDataPaths(*event->mimeData()).isEmpty()) return;
    event->setDropAction(Qt::CopyAction);
    event->accept();
}

void MainWindow::dropEvent(QDropEvent* event) {
    event->setDropAction(Qt::CopyAction);
    event->accept();
    for (const QString& path : droppedDataPaths(*event->mimeData()))
        openDirectory({path.toStdString()});
}

} // namespace viv
