#include "ui/faults/views/fault_menu.h"

#include "ensemble/partition.h"
#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/faults/views/link_fault_dialog.h"
#include "ui/faults/views/partition_dialog.h"
#include "ui/faults/views/server_fault_dialog.h"
#include "ui/faults/views/session_fault_dialog.h"

#include <QPushButton>

namespace viv {

// Returns a command that does nothing if the lab has been closed since the command was listed.
static Command faultCommand(LabFaults& faults, const char* name, const char* iconName, const QString& text,
                            std::function<void(LabFaults& lab)> run) {
    return {icon(QString::fromLatin1(iconName)),
            text,
            {},
            [lab = QPointer(&faults), run = std::move(run)] {
                if (lab && lab->isAvailable()) run(*lab);
            },
            true,
            QStringLiteral("fault.") + QLatin1String(name)};
}

static void openPartitionDialog(LabFaults& faults, QWidget* parent) {
    auto* dialog = new PartitionDialog(faults.view().servers, {}, parent);
    const auto update = [dialog, lab = QPointer(&faults)] {
        if (!lab || !lab->isAvailable()) return dialog->reject();
        dialog->setEnsemble(lab->view().servers, lab->view().cuts);
    };
    update();

    QObject::connect(&faults, &LabFaults::changed, dialog, update);
    QObject::connect(faults.ensemble(), &LiveEnsemble::viewChanged, dialog, update);
    QObject::connect(&faults, &QObject::destroyed, dialog, &QObject::deleteLater);
    QObject::connect(dialog, &PartitionDialog::chosen, &faults, [&faults](const std::set<zk::Sid>& side) {
        faults.cutLinks(zk::ensemble::linksAcross(side, zk::ensemble::serverIds(faults.view().servers)),
                        true);
    });

    dialog->open();
}

std::vector<Command> sessionFaultCommands(LabFaults& faults, zk::SessionId session, QWidget& anchor) {
    if (!faults.isAvailable()) return {};

    std::vector<Command> all;
    for (const zk::ensemble::FaultType& type : zk::ensemble::faultTypes()) {
        if (type.target != zk::ensemble::FaultTarget::Session) continue;
        if (session == 0 || SessionFaultDialog::isNeededFor(type)) {
            all.push_back(
                faultCommand(faults, type.command, type.icon, fromCore(type.title) + u'\u2026',
                             [&type, session, &anchor](LabFaults& lab) {
                                 (new SessionFaultDialog(lab, &type, session, anchor.window()))->open();
                             }));
            continue;
        }

        const bool on = !faults.view().faults.find(type.kind, session).isActive();
        const zk::ensemble::Fault fault{.kind = type.kind, .subject = session, .on = on};
        all.push_back(faultCommand(faults, type.command, on ? type.icon : type.endIcon,
                                   fromCore(on ? type.title : type.endTitle),
                                   [fault](LabFaults& lab) { lab.inject(fault); }));
    }
    return all;
}

std::vector<Command> serverFaultCommands(LabFaults& faults, QWidget& anchor) {
    if (!faults.isAvailable()) return {};

    std::vector<Command> all;
    const auto add = [&](const char* name, const char* iconName, const QString& text,
                         std::function<void(LabFaults&)> run) {
        all.push_back(faultCommand(faults, name, iconName, text, std::move(run)));
    };

    for (const zk::ensemble::FaultType& type : zk::ensemble::faultTypes()) {
        if (type.target != zk::ensemble::FaultTarget::Server) continue;
        add(type.command, type.icon, fromCore(type.title) + u'\u2026', [&type, &anchor](LabFaults& lab) {
            (new ServerFaultDialog(lab, type, 0, anchor.window()))->open();
        });
    }

    if (faults.view().servers.size() > 1) {
        add("partition", "isolate", FaultMenu::tr("Partition\u2026"),
            [&anchor](LabFaults& lab) { openPartitionDialog(lab, anchor.window()); });
        add("links", "connect", FaultMenu::tr("Cut, delay or restore network links\u2026"),
            [&anchor](LabFaults& lab) { (new LinkFaultDialog(lab, 0, anchor.window()))->open(); });
    }
    add("clear", "heal", FaultMenu::tr("Clear all faults"), &LabFaults::clear);
    return all;
}

void registerFaultCommands(QWidget& owner, LabFaults* faults, zk::SessionId session) {
    QList<QAction*> unused = owner.actions();
    const auto update = [&](const Command& command, const QString& group) {
        QAction* action = findCommand(owner, command.id);
        if (action == nullptr)
            action = addCommand(owner, {.id = command.id, .section = MenuSection::LabFaults, .group = group});
        unused.removeOne(action);

        action->setVisible(true);
        action->setText(command.text);
        action->setIcon(command.icon);
        QObject::disconnect(action, &QAction::triggered, &owner, nullptr);
        QObject::connect(action, &QAction::triggered, &owner, command.run);
        return action;
    };

    if (faults != nullptr) {
        for (const Command& command : sessionFaultCommands(*faults, session, owner))
            update(command, FaultMenu::tr("Session faults"))
                ->setWhatsThis(session != 0 ? fromUtf8(zk::hex(session)) : QString());
        for (const Command& command : serverFaultCommands(*faults, owner))
            update(command,
                   command.id == QLatin1String("fault.partition") ? QString() : FaultMenu::tr("Lab faults"));
    }

    for (QAction* action : std::as_const(unused))
        action->setVisible(false);
}

void addFaultCommands(QMenu& menu, const std::vector<Command>& commands) {
    if (!commands.empty() && !menu.isEmpty()) menu.addSeparator();
    for (const Command& command : commands)
        menu.addAction(command.icon, command.text, &menu, command.run);
}

FaultMenu::FaultMenu(std::function<void(QMenu& menu)> fill, QWidget* parent) : QMenu(tr("Faults"), parent) {
    connect(this, &QMenu::aboutToShow, this, [this, fill = std::move(fill)] {
        clear();
        fill(*this);
    });
}

QWidget* FaultMenu::makeButton() {
    auto* button = new QPushButton(title(), parentWidget());
    button->setObjectName(QStringLiteral("faultsButton"));
    button->setToolTip(tr("Inject a fault into the selected session"));
    button->setAutoDefault(false);
    makeMenuButton(*button);
    button->setMenu(this);
    return button;
}

} // namespace viv
