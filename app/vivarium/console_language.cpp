// Changes the console's language by recreating its window. Connections, labs and operations in progress do
// not belong to the window, so they continue. Each tab keeps its selected znode and page.
#include "vivarium/console.h"

#include "ui/classroom/views/classroom_page.h"
#include "ui/connections/views/connection_tabs.h"
#include "ui/history/views/directory_pages.h"
#include "ui/operate/views/ensemble_pages.h"
#include "ui/operate/views/operate_workspace.h"
#include "ui/tree/views/browser.h"
#include "ui/tree/views/node_tree.h"
#include "ui/window/views/settings_dialog.h"
#include "ui/znode/views/node_page.h"

#include <QTabWidget>

namespace viv {

void Console::recreateWindow() {
    if (closing_) return;
    bool choosing = false;
    for (QDialog* dialog : window_->findChildren<QDialog*>()) {
        if (!dialog->isVisible() || !dialog->isModal()) continue;
        if (qobject_cast<SettingsDialog*>(dialog) == nullptr) { // Wait until the user closes this dialog.
            connect(dialog, &QDialog::finished, this, &Console::recreateWindow,
                    Qt::ConnectionType(Qt::QueuedConnection | Qt::SingleShotConnection));
            return;
        }
        choosing = true;
    }
    const QString former = language_.name();
    language_.speak(settings_.value(Choice::Language).toString());
    if (language_.name() == former) return;

    struct Place {
        Session* session;
        Connection connection;
        std::string path;
        int page;
    };
    std::vector<Place> places;
    for (Browser* each : window_->connections().browsers())
        places.push_back({each->session(), each->connection(), each->tree().currentPath(),
                          each->page().tabs().currentIndex()});
    Session* const front = session();
    ClassroomPage& classroom = *classroomPage_;
    const bool isInClassroom = window_->workspace() == &classroom;
    std::optional<OperatePage> operatePage;
    const DirectoryPages* const files =
        window_->operate() != nullptr ? window_->operate()->currentDirectory() : nullptr;
    if (window_->isInOperate()) {
        const EnsemblePages* pages = window_->operate()->current();
        operatePage = pages != nullptr ? pages->page() : OperatePage::Health;
        window_->showWorkspace(nullptr); // Removing the tabs would otherwise show each ensemble in turn.
    }
    keepLayout();
    movingTabs_ = true;
    window_->connections().disconnect(this); // The sessions leave the window but stay open.
    for (const Place& each : places)
        window_->removeSession(each.session);
    const std::unique_ptr<MainWindow> before = std::move(window_);
    makeWindow();
    for (const Place& each : places) {
        window_->addSession(each.session, each.connection);
        window_->page().tabs().setCurrentIndex(each.page);
        if (!each.path.empty()) window_->tree().goExactly(each.path);
    }
    if (front != nullptr) window_->connections().bringToFront(front);
    movingTabs_ = false;
    showFront();
    classroomPage_->takeOver(classroom);
    if (isInClassroom) window_->showWorkspace(classroomPage_);
    if (operatePage) window_->showOperate(*operatePage);
    if (files != nullptr) window_->operate()->showDirectory(files->directory()).showPage(files->page());
    if (!before->isVisible()) return;
    window_->show();
    if (choosing) window_->showSettings();
}

} // namespace viv
