// Connects the Operate workspace to the rest of the window: its commands, and the ways to open a data
// directory.
#include "ui/operate/views/operate_workspace.h"

#include "ui/common/views/command.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/quiet_message.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/connections/views/connector.h"
#include "ui/operate/views/directory_pages.h"
#include "ui/history/views/download_dialog.h"
#include "ui/history/views/history_page.h"
#include "ui/history/views/lab_history_tab.h"
#include "ui/history/views/open_directory_dialog.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/labs/views/lab_menu.h"
#include "ui/operate/models/monitored_ensembles.h"
#include "ui/operate/views/ensemble_pages.h"
#include "ui/operate/views/sessions_page.h"
#include "ui/browser/views/browser.h"
#include "ui/tree/views/node_tree.h"
#include "ui/window/views/browse_workspace.h"
#include "ui/window/views/welcome.h"

#include <QDropEvent>
#include <QMimeData>
#include <QTreeView>
#include <QUrl>

namespace viv {

// Each directory holds a whole tree in memory, so a drop of more paths than this is refused.
static constexpr int kMostDroppedDirectories = 8;

static QStringList droppedDataPaths(const QMimeData& data) {
    QStringList paths;
    for (const QUrl& url : data.urls())
        if (url.isLocalFile()) paths += url.toLocalFile();
    return paths.size() <= kMostDroppedDirectories ? paths : QStringList();
}

void OperateWorkspace::joinWindow() {
    window_.addWorkspace(*this, "workspace.operate", tr("Operate"), "Ctrl+3");
    window_.setAcceptDrops(true);
    window_.installEventFilter(this);
    connect(&browse_, &BrowseWorkspace::healthRequested, this, [this] { showPage(OperatePage::Health); });
    connect(&browse_, &BrowseWorkspace::sessionRequested, this, [this](zk::SessionId id) {
        if (EnsemblePages* pages = showPage(OperatePage::Sessions)) pages->showSession(id);
    });
    const auto report = [this](const Session* about, const QString& message) {
        window_.notices().say(message, about);
    };
    connect(&monitored_, &MonitoredEnsembles::failed, this, report);
    connect(this, &OperateWorkspace::failed, this, report);
    connect(this, &OperateWorkspace::saved, this,
            [this](const QString& message) { browse_.done().tell(message); });
    connect(&browse_.welcome(), &Welcome::directoryRequested, this, &OperateWorkspace::askForDirectory);
    connect(&browse_.ensemblePanel().menu(), &LabMenu::historyRequested, this, [this] {
        if (const OpenLab* lab = browse_.ensemblePanel().lab())
            revealDirectory({lab->ensemble()->view().directory}).showHistory();
    });
    connect(this, &OperateWorkspace::connectRequested, &browse_, &BrowseWorkspace::askToConnect);
    connect(this, &OperateWorkspace::openRequested, &browse_.connector(), &Connector::open);
    connect(this, &OperateWorkspace::znodeRequested, this, [this](Session* where, const std::string& path) {
        window_.showWorkspace(&browse_);
        tabs_.bringToFront(where);
        browse_.tree().goExactly(path);
        browse_.tree().view().setFocus();
    });
}

void OperateWorkspace::addCommands() {
    // The empty state owns these commands, and current() shares them with each ensemble's pages. A data
    // directory uses the same shortcuts for its own pages.
    CommandSet set{*stack_->widget(0), MenuSection::ViewPages, CommandContext::Page, tr("Operate")};
    const auto addPage = [&](const char* id, const QString& title, OperatePage page) {
        set.add(id, title, nullptr, QStringLiteral("Alt+%1").arg(int(page) + 1), [this, page] {
            if (EnsemblePages* pages = showPage(page)) pages->focusPage();
        });
    };
    addPage("operate.health", tr("Show the ensemble's health"), OperatePage::Health);
    addPage("operate.sessions", tr("Show the sessions"), OperatePage::Sessions);
    addPage("operate.activity", tr("Show live activity"), OperatePage::Activity);
    addPage("operate.space", tr("Show space usage"), OperatePage::Space);
    addPage("operate.compare", tr("Compare two subtrees"), OperatePage::Compare);
    addPage("operate.commands", tr("Send a command to the servers"), OperatePage::Commands);
    set.enabled = [this] { return monitored_.of(browse_.session()) != nullptr; };
    set.add("operate.report", tr("Save a health report…"), nullptr, {},
            [this] { showPage(OperatePage::Health)->saveReport(); });
    set.add("operate.settings", tr("Monitoring settings…"), nullptr, {},
            [this] { showPage(current()->page())->showSettings(); });
    const CommandSet files{*this, MenuSection::FileOpen};
    files.add("directory.open", tr("Open data directory…"), "folder", {}, [this] { askForDirectory(); });
    files.add("directory.download", tr("Download a snapshot…"), nullptr, {}, [this] { askForSnapshot(); });
}

bool OperateWorkspace::perform(Request request) {
    if (directory_ == nullptr && request != Request::Find && request != Request::ShowConnection) return false;
    switch (request) {
    case Request::Find: focusFilter(); break;
    case Request::Search: directory_->showHistory().search(); break;
    case Request::Refresh: directory_->directory().reload(); break;
    case Request::Close: closeDirectory(); break;
    case Request::ShowConnection: leaveDirectory();
    }
    return true;
}

// The subject is the visible page, even if the focus is on a tab or in the sidebar.
const QWidget* OperateWorkspace::helpSubject(const QWidget* focus) {
    const QWidget* shown = currentPage() != nullptr ? currentPage() : this;
    return shown->isAncestorOf(focus) ? focus : shown;
}

EnsemblePages* OperateWorkspace::showPage(OperatePage page) {
    EnsemblePages* const pages = current();
    if (pages != nullptr) pages->showPage(page);
    leaveDirectory();
    window_.showWorkspace(this);
    return pages;
}

zk::SessionId OperateWorkspace::selectedSession() {
    const auto* sessions = isVisible() ? qobject_cast<SessionsPage*>(currentPage()) : nullptr;
    return sessions != nullptr ? sessions->selectedSession() : 0;
}

DirectoryPages& OperateWorkspace::revealDirectory(const zk::inspect::Location& location) {
    DirectoryPages& pages = openDirectory(location);
    window_.showWorkspace(this);
    return pages;
}

void OperateWorkspace::askForDirectory() {
    auto* dialog = new OpenDirectoryDialog(&window_);
    connect(dialog, &OpenDirectoryDialog::chosen, this,
            [this](const zk::inspect::Location& location) { revealDirectory(location); });
    connect(dialog, &OpenDirectoryDialog::downloadRequested, this, &OperateWorkspace::askForSnapshot);
    dialog->open();
}

void OperateWorkspace::askForSnapshot() {
    std::vector<EnsembleHealth*> open;
    for (const Browser* browser : tabs_.browsers())
        if (EnsembleHealth* health = monitored_.of(browser->session()))
            open.insert(browser->session() == browse_.session() ? open.begin() : open.end(), health);
    if (open.empty()) {
        window_.notices()
            .offer(tr("To download a snapshot, first connect to its ensemble."), tr("Connect…"),
                   [this] { browse_.askToConnect(); })
            ->until(&tabs_, &ConnectionTabs::currentChanged);
        return;
    }
    auto* dialog = new DownloadDialog(open, monitored_.snapshotDownloader(), &window_);
    connect(dialog, &DownloadDialog::directoryRequested, this, &OperateWorkspace::askForDirectory);
    connect(dialog, &DownloadDialog::downloaded, this,
            [this](const zk::inspect::Location& location) { revealDirectory(location); });
    dialog->open();
}

void OperateWorkspace::addHistoryTab(OpenLab& lab) {
    Browser& browser = tabs_.current();
    if (lab.ensemble() == nullptr || lab.ensemble()->view().directory.empty() ||
        browser.findChild<LabHistoryTab*>() != nullptr)
        return;
    connect(new LabHistoryTab(browser, lab), &LabHistoryTab::treeRequested, this,
            [this](const zk::inspect::Location& location, zk::Zxid zxid, const std::string& path) {
                DirectoryPages& pages = revealDirectory(location);
                pages.directory().goTo(zxid);
                pages.showHistory().showZnode(path);
            });
}

// Opens the data directories that are dropped anywhere on the window.
bool OperateWorkspace::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (event->type() != QEvent::DragEnter && event->type() != QEvent::Drop) return false;
    auto* drop = static_cast<QDropEvent*>(event);
    const QStringList paths = droppedDataPaths(*drop->mimeData());
    // After a move, the file manager would delete the files.
    if (paths.isEmpty() || !drop->possibleActions().testFlag(Qt::CopyAction)) return false;
    drop->setDropAction(Qt::CopyAction);
    drop->accept();
    if (event->type() == QEvent::Drop)
        for (const QString& path : paths)
            revealDirectory({path.toStdString()});
    return true;
}

} // namespace viv
