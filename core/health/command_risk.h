// Classifies the commands that a user can send to a server, so that the console and the shell can ask for
// confirmation, and so that a read-only connection changes nothing. May be used on any thread.
#pragma once

#include "health/monitor.h"

namespace zk::health {

enum class CommandRisk {
    None,         // The command only reads, and is cheap.
    Expensive,    // The command only reads, but can stall a server that has many watches or sessions.
    ChangesState, // The command changes something on the server, or is not known to be harmless.
};

// Returns the risk of a command of Apache ZooKeeper, Vivarium or ClickHouse Keeper. A query string is
// ignored. An unknown command counts as ChangesState, because newer servers add such commands, and because an
// HTTP server accepts many spellings of one path.
CommandRisk riskOf(const Command& command);

} // namespace zk::health
