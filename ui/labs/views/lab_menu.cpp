#include "ui/labs/views/lab_menu.h"

#include "ui/bridge/text.h"
#include "ui/common/views/command.h"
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
    const auto isOpen = [this] { return lab_ && lab_->ensemble() != nullptr; };
    const auto hasFiles = [this, isOpen] { return isOpen() && !lab_->ensemble()->view().directory.empty(); };

    CommandSet set{*this, MenuSection::LabServers, CommandContext::Window, tr("Ensemble"), isOpen};
    for (const zk::ensemble::LabCommand& command : zk::ensemble::labCommands()) {
        if (command.icon == nullptr) continue;
        set.add(
            std::string("lab.all.") + command.name, fromCore(command.titleForAll), command.icon, {},
            [this, &command] { lab_->ensemble()->actOnAll(command.verb); },
            [this, &command, isOpen] {
                return isOpen() &&
                       std::ranges::any_of(lab_->servers().servers(), command.appliesTo, &ServerView::state);
            });
    }

    faults_ = new FaultMenu(
        [this](QMenu& menu) {
            if (!lab_) return;
            addFaultCommands(menu, sessionFaultCommands(lab_->faults(), 0, *parentWidget()));
            addFaultCommands(menu, serverFaultCommands(lab_->faults(), *parentWidget()));
        },
        this);
    addMenu(faults_);
    addSeparator();

    set.add("lab.addServer", tr("Add a server…"), "add", {}, [this] { Q_EMIT addRequested(false); });
    set.add("lab.addObserver", tr("Add an observer…"), "observer", {}, [this] { Q_EMIT addRequested(true); });
    addSeparator();

    set.group.clear();
    set.section = MenuSection::LabTools;
    set.add("lab.wipe", tr("Wipe data…"), "trash", {}, [this] { Q_EMIT wipeRequested(); }, hasFiles);
    set.add("lab.settings", tr("Lab settings and ports…"), nullptr, {},
            [this] { Q_EMIT settingsRequested(); });
    set.add("lab.clientSettings", tr("Client settings…"), nullptr, {},
            [this] { Q_EMIT clientSettingsRequested(); });

    QMenu* const more = addMenu(submenuTitle(MenuSection::LabMore));
    refreshOnShow(*more);
    const CommandSet rare{*more, MenuSection::LabMore, CommandContext::Window, {}, isOpen};
    rare.add("lab.browse", tr("Browse znodes"), "connect", {}, [this] { Q_EMIT browseRequested(); });
    rare.add(
            "lab.samples", tr("Add sample znodes"), nullptr, {}, [this] { Q_EMIT samplesRequested(); },
            [this] { return lab_ && lab_->session() != nullptr; })
        ->require(Need::Write, [this] { return lab_ ? lab_->session() : nullptr; });
    rare.add("lab.copyConnectString", tr("Copy the connect string"), "copy", {},
             [this] { QGuiApplication::clipboard()->setText(lab_->connectString()); });
    rare.add(
        "lab.directory", tr("Open lab directory"), "folder", {},
        [this] { openFolder(lab_->ensemble()->view().directory); }, hasFiles);
    rare.add(
        "lab.history", tr("Show the lab's history"), "clock", {}, [this] { Q_EMIT historyRequested(); },
        hasFiles);
    hostHere_ = rare.add("lab.takeBack", tr("Run lab in this window"), nullptr, {},
                         [this] { Q_EMIT hostHereRequested(); });
    more->addSeparator();

    const CommandSet open{*more, MenuSection::LabOpen};
    open.add("lab.new", tr("New lab…"), "add", "Ctrl+Shift+N", [this] { Q_EMIT newLabRequested(); });
    open.add("lab.saved", tr("Saved labs…"), "lab", "Ctrl+Shift+O", [this] { Q_EMIT labsRequested(); });
    addSeparator();

    set.section = MenuSection::LabClose;
    close_ = set.add("lab.close", {}, "close", {}, [this] { Q_EMIT closeRequested(); });

    refresh();
}

void LabMenu::setLab(OpenLab* lab) {
    lab_ = lab;
    refresh();
}

void LabMenu::refresh() {
    for (CommandAction* command : findChildren<CommandAction*>())
        command->refresh();
    faults_->menuAction()->setVisible(lab_ && lab_->faults().isAvailable());
    const bool attached = lab_ && lab_->runsElsewhere();
    hostHere_->setVisible(lab_ && lab_->canBeHostedHere());
    close_->setText(attached ? tr("Close lab (servers keep running)") : tr("Close this lab"));
}

} // namespace viv
