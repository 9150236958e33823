#include "ui/tracking/views/tracking_controls.h"

#include "summary/secrets.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/models/name_display.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/notice_bar.h"
#include "ui/tracking/models/change_notifier.h"
#include "ui/tracking/views/track_dialog.h"
#include "ui/tracking/views/tracked_panel.h"
#include "ui/tree/views/node_tree.h"
#include "ui/window/views/browse_workspace.h"
#include "ui/window/views/dock.h"

#include <QApplication>
#include <QSystemTrayIcon>
#include <QTreeView>
#include <QWindow>

namespace viv {

static bool hasTrackingMark(const Tracking& tracking, const std::string& path, TreeModel::Role role) {
    return std::ranges::any_of(tracking.subtrees(), [&](const TrackedSubtree* subtree) {
        return role == TreeModel::TrackedRole ? subtree->root() == path
                                              : subtree->timeline().hasUnseenWithin(path);
    });
}

TrackingControls::TrackingControls(MainWindow& window, BrowseWorkspace& browse)
    : QObject(&browse), window_(window), browse_(browse), notifier_(new ChangeNotifier(this)) {
    const auto isTracked = [this] {
        Session* const session = browse_.session();
        return session != nullptr &&
               hasTrackingMark(Tracking::of(*session), browse_.tree().currentPath(), TreeModel::TrackedRole);
    };
    addCommand(browse, {.id = "znode.track",
                        .text = tr("Track changes…"),
                        .section = MenuSection::ZnodeMore,
                        .enabled = [this] { return !browse_.tree().currentPath().empty(); },
                        .checked = isTracked,
                        .run = [this] { toggle(); }})
        ->require(Need::Read, [this] { return browse_.session(); });

    connect(&browse.connections(), &ConnectionTabs::currentChanged, this, &TrackingControls::followTabs);
    connect(notifier_, &ChangeNotifier::notificationDue, this, &TrackingControls::notifyDesktop);
    connect(qApp, &QApplication::focusWindowChanged, this, [this](const QWindow* focused) {
        if (focused == nullptr) return;
        notifier_->clear();
        if (tray_ != nullptr) tray_->hide();
    });
}

void TrackingControls::followTabs() {
    for (Browser* browser : browse_.connections().browsers())
        if (browser->session() != nullptr) follow(browser->tree(), Tracking::of(*browser->session()));
    updatePanel();
}

// The connections end with the tree, because a session can move to another window.
void TrackingControls::follow(NodeTree& tree, Tracking& tracking) {
    const QString name = QStringLiteral("trackingReceiver");
    if (tree.findChild<QObject*>(name, Qt::FindDirectChildrenOnly) != nullptr) return;
    auto* const receiver = new QObject(&tree);
    receiver->setObjectName(name);

    tree.model().setTrackingMarks(
        [open = QPointer(&tracking)](const std::string& path, TreeModel::Role role) {
            return open && hasTrackingMark(*open, path, role);
        });
    connect(&tracking, &Tracking::changed, receiver, [&tree] { tree.view().viewport()->update(); });
    connect(&tracking, &Tracking::reset, receiver, [this] { updatePanel(); });
    connect(&tracking, &Tracking::failed, receiver, [this, &tracking](const QString& message) {
        window_.notices().say(message, &tracking.session());
    });
    connect(&tracking, &Tracking::changesFound, receiver,
            [this, &tracking](const TrackedSubtree* subtree, std::size_t count) {
                report(tracking, *subtree, count);
            });
}

void TrackingControls::updatePanel() {
    Session* const session = browse_.session();
    const bool hasSubtrees = session != nullptr && !Tracking::of(*session).subtrees().empty();
    if (panel_ != nullptr || hasSubtrees) panel().setTree(browse_.tree());
}

TrackedPanel& TrackingControls::panel() {
    if (panel_ == nullptr) {
        panel_ = new TrackedPanel;
        browse_.addPanel(panel_, QStringLiteral("tracked"), TrackedPanel::tr("Tracked"));
        panel_->setTree(browse_.tree());
    }
    return *panel_;
}

void TrackingControls::toggle() {
    Tracking& tracking = Tracking::of(*browse_.session());
    const std::string root = browse_.tree().currentPath();
    window_.showWorkspace(&browse_);

    TrackedSubtree* const tracked = tracking.find(root);
    if (tracked != nullptr && tracked->root() == root) return panel().askToStop(*tracked);
    if (const QString problem = tracking.whyNot(root); !problem.isEmpty()) {
        window_.notices().say(problem, &tracking.session())->until(&tracking, &Tracking::reset);
        return;
    }

    auto* dialog = new TrackDialog(tracking, root, &window_);
    connect(dialog, &QDialog::accepted, this, [this] { browse_.showPanel(&panel()); });
    dialog->open();
}

void TrackingControls::report(Tracking& tracking, const TrackedSubtree& subtree, std::size_t count) {
    const bool wasClosed = subtree.timeline().changes().back()->source == tracking::Source::WhileClosed;
    if (wasClosed && &tracking.session() == browse_.session()) browse_.docks().bringToFront(&panel());

    if (QApplication::activeWindow() != nullptr) return;
    notifier_->add(tracking.session().describe(displayedName(zk::summary::withoutSecrets(subtree.root()))),
                   count);
}

// Qt sends notifications through a tray icon.
void TrackingControls::notifyDesktop(const QString& text) {
    if (tray_ == nullptr) {
        tray_ = new QSystemTrayIcon(applicationIcon(), this);
        const auto open = [this] {
            window_.setWindowState(window_.windowState() & ~Qt::WindowMinimized);
            window_.raise();
            window_.activateWindow();
            if (!browse_.showsWelcome()) browse_.showPanel(&panel());
        };
        connect(tray_, &QSystemTrayIcon::messageClicked, this, open);
        connect(tray_, &QSystemTrayIcon::activated, this, open);
    }

    tray_->setToolTip(text);
    tray_->show();
    tray_->showMessage(tr("Tracked changes"), text);
    QApplication::alert(&window_);
}

} // namespace viv
