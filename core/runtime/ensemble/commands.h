// The commands that change a lab's servers, and the table that describes each of them. The control port,
// `viv ensemble`, the C++ library, the lessons and the console's menus all work from that table, and run a
// command with Ensemble::act(). The table may be read on any thread.
#pragma once

#include "trace/trace.h"

#include <vector>

namespace zk::ensemble {

// The control port transmits these values, so add new ones at the end.
enum class Verb {
    Start,
    Stop,
    Crash,
    Restart,
    Pause,
    Resume,
    Wipe,
    Advance,
    AddServer,
    RemoveServer,
    MovePorts,
};

// The meaning of the number that Ensemble::act() takes.
enum class Operand {
    Server,    // The ID of a server.
    Port,      // The client port of the first server.
    IsObserver // 1 for an observer, or 0 for a voting server.
};

// A LabCommand is one row of labCommands().
struct LabCommand {
    Verb verb;
    const char* name;           // The name in viv ensemble and in the C++ library.
    const char* help = nullptr; // If it is null, viv ensemble does not offer the command.
    Operand operand = Operand::Server;
    // If true, Group::changeLab() runs the command, even in a stopped lab. Otherwise a Member runs it.
    bool changesLab = false;
    // The name in lessons. If it is set, the simulator must support the command.
    std::string_view keyword = {};

    // The menus offer the command for the servers in these states, and actOnAll() skips the others.
    bool (*appliesTo)(trace::ServerState state) = nullptr;
    const char* icon = nullptr; // If it is null, the menus do not offer the command.
    Sentence (*title)(Sid server) = nullptr;
    Sentence titleForAll = {};
};

// Returns the table, in the order of the menus.
const std::vector<LabCommand>& labCommands();
// Returns null if this version does not know the verb.
const LabCommand* findLabCommand(Verb verb);

} // namespace zk::ensemble
