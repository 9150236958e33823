#include "ui/labs/views/lab_menu.h"

#include "ui/bridge/text.h"
#include "ui/common/views/icons.h"
#include "ui/faults/views/fault_menu.h"

#include <QClipboard>
#include <QDesktopServices>
#include <QGuiApplication>
#include <QUrl>

#include <algorithm>

namespace viv {

using zk::ensemble::ServerView;

void openFolder(const std::string& directory) {
    QDesktopServices::openUrl(QUrl::fromLocalFile(fromUtf8(directory)));
}

LabMenu::LabMenu(QWidget* parent) : QMenu(parent) {
    for (const zk::ensemble::LabCommand& command : zk::ensemble::labCommands()) {
        if (command.icon == nullptr) continue;
        QAction* const action = addAction(viv::icon(QString::fromLatin1(command.icon)),
                                          fromCore(command.titleForAll), this, [this, &command] {
                                              if (lab_) lab_->ensemble()->actOnAll(command.verb);
                                          });
        forAll_.push_back({&command, action});
    }
    faults_ = new FaultMenu(
        [this](QMenu& menu) {
            if (!lab_) return;
            addFaultCommands(menu, sessionFaultCommands(lab_->faults(), 0, *parentWidget()));
            addFaultCommands(menu, serverFaultCommands(lab_->faults(), 0, *parentWidget()));
        },
        this);
    addMenu(faults_);
    addSeparator();
    addAction(viv::icon(QStringLiteral("add")), tr("Add a server\u2026"), this,
              [this] { Q_EMIT addAsked(false); });
    addAction(viv::icon(QStringLiteral("observer")), tr("Add an observer\u2026"), this,
              [this] { Q_EMIT addAsked(true); });
    remove_ = addMenu(tr("Remove a server"));
    addSeparator();
    addAction(viv::icon(QStringLiteral("connect")), tr("Browse znodes"), this, &LabMenu::browseAsked);
    addAction(tr("Add sample znodes"), this, &LabMenu::samplesAsked);
    addAction(viv::icon(QStringLiteral("copy")), tr("Copy the connect string"), this, [this] {
        if (lab_) QGuiApplication::clipboard()->setText(fromUtf8(lab_->ensemble()->view().connectString));
    });
    addAction(tr("Client settings\u2026"), this, &LabMenu::clientSettingsRequested);
    openFolder_ = addAction(viv::icon(QStringLiteral("folder")), tr("Open lab directory"), this, [this] {
        if (lab_) openFolder(lab_->ensemble()->view().directory);
    });
    history_ = addAction(viv::icon(QStringLiteral("clock")), tr("Show the lab's history"), this,
                         &LabMenu::historyRequested);
    addSeparator();
    addAction(viv::icon(QStringLiteral("add")), tr("New lab\u2026"), this, &LabMenu::newLabAsked);
    addAction(viv::icon(QStringLiteral("lab")), tr("Saved labs\u2026"), this, &LabMenu::labsAsked);
    wipe_ = addAction(viv::icon(QStringLiteral("trash")), tr("Wipe data…"), this, &LabMenu::wipeAsked);
    takeBack_ = addAction(tr("Run lab in this window"), this, &LabMenu::takeBackAsked);
    close_ = addAction(viv::icon(QStringLiteral("close")), QString(), this, &LabMenu::closeAsked);
}

void LabMenu::setLab(OpenLab* lab) {
    lab_ = lab;
    refresh();
}

void LabMenu::refresh() {
    if (!lab_) return;
    for (const auto& [command, action] : forAll_)
        action->setEnabled(
            std::ranges::any_of(lab_->servers().servers(), command->appliesTo, &ServerView::state));
    listServers();
    faults_->menuAction()->setVisible(lab_->faults().isAvailable());
    const bool attached = lab_->ensemble()->attached();
    openFolder_->setEnabled(!lab_->ensemble()->view().directory.empty());
    history_->setEnabled(openFolder_->isEnabled());
    wipe_->setEnabled(openFolder_->isEnabled() && !attached);
    takeBack_->setVisible(attached);
    close_->setText(attached ? tr("Close lab (servers keep running)") : tr("Close this lab"));
}

void LabMenu::listServers() {
    const auto& servers = lab_->servers().servers();
    const bool same =
        std::ranges::equal(remove_->actions(), servers, [](const QAction* action, const ServerView& server) {
            return action->data() == qint64(server.sid);
        });
    remove_->setEnabled(servers.size() > 1);
    if (same) return;
    remove_->clear();
    for (const ServerView& server : servers) {
        const QString text =
            server.observer ? tr("Observer %1\u2026").arg(server.sid) : tr("Server %1\u2026").arg(server.sid);
        QAction* action =
            remove_->addAction(text, this, [this, sid = server.sid] { Q_EMIT removeAsked(sid); });
        action->setData(qint64(server.sid));
    }
}

} // namespace viv
