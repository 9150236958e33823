#include "ui/window/views/lab_commands.h"

#include "ui/bridge/text.h"
#include "ui/common/models/state_look.h"
#include "ui/common/views/icons.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/labs/views/lab_menu.h"

#include <QAction>
#include <QCoreApplication>
#include <QPointer>

#include <algorithm>

namespace viv {
namespace {

class LabCommands {
    Q_DECLARE_TR_FUNCTIONS(LabCommands)

  public:
    static void addServer(EnsemblePanel& panel, const zk::ensemble::ServerView& server,
                          std::vector<Command>& all);
};

void LabCommands::addServer(EnsemblePanel& panel, const zk::ensemble::ServerView& server,
                            std::vector<Command>& all) {
    const QPointer<OpenLab> lab = panel.lab();
    const zk::Sid sid = server.sid;
    const QString state = stateWord(server.state);
    for (const zk::ensemble::LabCommand& command : zk::ensemble::labCommands()) {
        if (command.icon == nullptr || !command.appliesTo(server.state)) continue;
        all.push_back({icon(QString::fromLatin1(command.icon)), fromCore(command.title(sid)), state,
                       [lab, sid, verb = command.verb] {
                           if (lab) lab->ensemble()->act(verb, sid);
                       }});
    }
    all.push_back({{}, tr("Show details of server %1").arg(sid), state, [&panel, lab, sid] {
                       if (lab) Q_EMIT panel.serverAsked(lab, sid);
                   }});
    if (lab->servers().rowCount() > 1)
        all.push_back({icon(QStringLiteral("trash")), tr("Remove server %1\u2026").arg(sid), state,
                       [&panel, sid] { Q_EMIT panel.menu().removeAsked(sid); }});
}

} // namespace

void addLabCommands(EnsemblePanel& panel, std::vector<Command>& all) {
    OpenLab& lab = *panel.lab();
    for (QAction* action : panel.menu().actions()) {
        if (action->isSeparator() || action->menu() != nullptr) continue;
        if (!action->isEnabled() || !action->isVisible()) continue;
        if (std::ranges::find(all, action->text(), &Command::text) != all.end()) continue;
        all.push_back({action->icon(), action->text(), lab.name(), [action = QPointer<QAction>(action)] {
                           if (action) action->trigger();
                       }});
    }
    for (const zk::ensemble::ServerView& server : lab.servers().servers())
        LabCommands::addServer(panel, server, all);
}

} // namespace viv
