#include "ui/labs/views/server_menu.h"

#include "ui/bridge/text.h"
#include "ui/faults/views/link_fault_dialog.h"
#include "ui/faults/views/server_fault_dialog.h"
#include "ui/labs/views/lab_menu.h"
#include "ui/labs/views/server_page.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QTabWidget>

namespace viv {

using zk::ensemble::Verb;

ServerMenu::ServerMenu(OpenLab& lab, zk::Sid sid, QWidget& owner) : QMenu(&owner), lab_(&lab), sid_(sid) {
    for (const zk::ensemble::LabCommand& command : zk::ensemble::labCommands())
        if (command.icon != nullptr)
            verbs_[command.verb] = add(
                command.name, verbText(command), command.icon,
                [this, &command] { lab_->ensemble()->act(command.verb, sid_); },
                [this, &command] { return command.appliesTo(server()->state); });
    addSeparator();

    addFaults();
    addSeparator();

    add("copyAddress", tr("Copy address"), "copy", [this] {
        QGuiApplication::clipboard()->setText(
            fromUtf8(zk::client::toString(zk::client::Address{server()->host, server()->clientPort})));
    });
    add("details", tr("Show details"), nullptr, [this] { Q_EMIT detailsRequested(); });
    add("log", tr("Show log"), nullptr, [this] {
        auto* page = new ServerPage(*lab_, sid_, parentWidget()->window());
        page->tabs().setCurrentIndex(page->tabs().count() - 1);
        page->show();
    });
    add(
        "openDirectory", tr("Open directory"), "folder", [this] { openFolder(server()->directory); },
        [this] { return !server()->directory.empty(); });
    addSeparator();

    add(
        "remove", tr("Remove…"), "trash", [this] { Q_EMIT removalRequested(); },
        [this] { return lab_->servers().rowCount() > 1; });
    refreshOnShow(*this);
}

void ServerMenu::addFaults() {
    QMenu* const faults = addMenu(submenuTitle(MenuSection::LabFaults));
    refreshOnShow(*faults);
    const auto addFault = [this, faults](const char* name, const QString& text, const char* iconName,
                                         std::function<void()> run, std::function<bool()> possible) {
        faults->addAction(
            makeCommand(MenuSection::LabFaults, name, text, iconName, std::move(run), std::move(possible)));
    };

    const auto hasLinks = [this] { return lab_->faults().isAvailable() && lab_->servers().rowCount() > 1; };
    for (const bool cut : {true, false})
        addFault(
            cut ? "isolate" : "reconnect", cut ? tr("Isolate from peers") : tr("Reconnect to peers"),
            cut ? "isolate" : "heal",
            [this, cut] { lab_->faults().cutLinks(linksOfServer(lab_->faults().view(), sid_), cut); },
            [this, cut, hasLinks] { return hasLinks() && isIsolated(lab_->faults().view(), sid_) != cut; });

    addFault(
        "links", tr("Cut or delay links…"), "connect",
        [this] { (new LinkFaultDialog(lab_->faults(), sid_, parentWidget()->window()))->open(); }, hasLinks);

    for (const zk::ensemble::FaultType& type : zk::ensemble::faultTypes())
        if (type.target == zk::ensemble::FaultTarget::Server)
            addFault(
                type.command, fromCore(type.title) + u'\u2026', type.icon,
                [this, &type] {
                    (new ServerFaultDialog(lab_->faults(), type, sid_, parentWidget()->window()))->open();
                },
                [this] { return lab_->faults().isAvailable(); });
}

CommandAction* ServerMenu::add(const char* name, const QString& text, const char* iconName,
                               std::function<void()> run, std::function<bool()> possible) {
    CommandAction* const command =
        makeCommand(MenuSection::LabSingleServers, name, text, iconName, std::move(run), std::move(possible));
    addAction(command);
    return command;
}

CommandAction* ServerMenu::makeCommand(MenuSection section, const char* name, const QString& text,
                                       const char* iconName, std::function<void()> run,
                                       std::function<bool()> possible) {
    const auto enabled = [this, check = std::move(possible)] {
        return server() != nullptr && (!check || check());
    };
    const CommandSet set{*parentWidget(), section, CommandContext::Window, tr("Server %1").arg(sid_),
                         enabled};
    return set.add(QStringLiteral("lab.server%1.%2").arg(sid_).arg(QLatin1String(name)), text, iconName, {},
                   std::move(run));
}

const zk::ensemble::ServerView* ServerMenu::server() const {
    if (!lab_) return nullptr;
    const auto& servers = lab_->servers().servers();
    const auto found = std::ranges::find(servers, sid_, &zk::ensemble::ServerView::sid);
    return found == servers.end() ? nullptr : &*found;
}

QString ServerMenu::verbText(const zk::ensemble::LabCommand& command) const {
    switch (command.verb) {
    case Verb::Start: return tr("Start");
    case Verb::Stop: return tr("Stop");
    case Verb::Restart: return tr("Restart");
    case Verb::Pause: return tr("Pause");
    case Verb::Resume: return tr("Resume");
    case Verb::Crash: return tr("Crash");
    default: return fromCore(command.title(sid_));
    }
}

CommandAction& ServerMenu::mainCommand(zk::trace::ServerState state) const {
    if (!zk::ensemble::isRunning(state)) return *verbs_.at(Verb::Start);
    return *verbs_.at(zk::ensemble::isAwake(state) ? Verb::Stop : Verb::Resume);
}

} // namespace viv
