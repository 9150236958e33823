#include "ensemble/commands.h"

#include "ensemble/ensemble.h"

#include <algorithm>

namespace zk::ensemble {

namespace {

struct CommandTable {
    const std::vector<LabCommand> rows = {
        {.verb = Verb::Start,
         .name = "start",
         .help = "Start a server that was stopped or killed",
         .keyword = "start",
         .appliesTo = [](ServerState state) { return !isRunning(state); },
         .icon = "play",
         .title = [](Sid server) { return Core::tr("Start server %1", server); },
         .titleForAll = Core::tr("Start all")},
        {.verb = Verb::Stop,
         .name = "stop",
         .help = "Shut down a server cleanly; the lab's process keeps running",
         .keyword = "stop",
         .appliesTo = isRunning,
         .icon = "stop",
         .title = [](Sid server) { return Core::tr("Stop server %1", server); },
         .titleForAll = Core::tr("Stop all")},
        {.verb = Verb::Restart,
         .name = "restart",
         .help = "Shut down a server cleanly and start it again",
         .keyword = "restart",
         .appliesTo = isRunning,
         .icon = "restart",
         .title = [](Sid server) { return Core::tr("Restart server %1", server); },
         .titleForAll = Core::tr("Restart all")},
        {.verb = Verb::Pause,
         .name = "pause",
         .help = "Freeze a server like a hung process; its connections stay open",
         .keyword = "pause",
         .appliesTo = isAwake,
         .icon = "pause",
         .title = [](Sid server) { return Core::tr("Pause server %1", server); },
         .titleForAll = Core::tr("Pause all")},
        {.verb = Verb::Resume,
         .name = "resume",
         .help = "Let a paused server continue",
         .keyword = "resume",
         .appliesTo = [](ServerState state) { return state == ServerState::Paused; },
         .icon = "play",
         .title = [](Sid server) { return Core::tr("Resume server %1", server); },
         .titleForAll = Core::tr("Resume all")},
        {.verb = Verb::Crash,
         .name = "kill",
         .help = "Crash a server; data that it has not synced to disk is lost",
         .keyword = "crash",
         .appliesTo = isRunning,
         .icon = "crash",
         .title = [](Sid server) { return Core::tr("Crash server %1", server); },
         .titleForAll = Core::tr("Crash all (like kill -9)")},
        {.verb = Verb::Wipe,
         .name = "wipe",
         .help = "Delete the data of a stopped server, so that it restarts with no data",
         .keyword = "wipe",
         .appliesTo = [](ServerState state) { return !isRunning(state); }},
        // The transaction creates the znode /only-on-N. Only one server can be ahead, so actOnAll() skips
        // all.
        {.verb = Verb::Advance,
         .name = "advance",
         .help = "Append a transaction to a stopped server's log, so that it is ahead of the other servers",
         .keyword = "advance"},
        // In a running lab, the new server joins by reconfiguration, and only a standalone server restarts.
        {.verb = Verb::AddServer,
         .name = "add-server",
         .help = "Add a server while the ensemble keeps serving clients",
         .operand = Operand::IsObserver,
         .changesLab = true},
        // This fails for the last server, and if the remaining servers would have no quorum.
        {.verb = Verb::RemoveServer,
         .name = "remove-server",
         .help = "Remove a server and delete its data while the ensemble keeps serving clients",
         .changesLab = true},
        {.verb = Verb::MovePorts,
         .name = "move-ports",
         .help = "Change the client ports; running servers are restarted one at a time",
         .operand = Operand::Port,
         .changesLab = true},
    };
};

} // namespace

const std::vector<LabCommand>& labCommands() {
    static const CommandTable kTable;
    return kTable.rows;
}

const LabCommand* findLabCommand(Verb verb) {
    const auto found = std::ranges::find(labCommands(), verb, &LabCommand::verb);
    return found == labCommands().end() ? nullptr : &*found;
}

} // namespace zk::ensemble
