// The table of everything that Vivarium sends to a server in order to look at it. The table decides what the
// monitor sends automatically, what the user must confirm, and what is refused on which versions. The table
// in requests.md is generated from it. The functions may be called on any thread.
#pragma once

#include "base/result.h"
#include "health/monitor.h"

#include <span>

namespace zk::health {

enum class CommandRisk {
    None,         // The command only reads, and is cheap.
    Expensive,    // The command only reads, but can stall a large or busy server.
    ChangesState, // The command changes something on the server, or is not known to be harmless.
    Refused,      // The command is never sent.
};

struct RequestRow {
    // A `Command` is both a four-letter word and an AdminServer command. `Session` is a client request.
    enum class Route { Command, Word, AdminServer, Session };
    using Version = std::array<int, 3>;
    // A range of Apache ZooKeeper's versions. It includes `from` and excludes `before`.
    struct Versions {
        std::string_view label; // The manual shows this. It is empty if the row covers all other servers.
        Version from = {}, before = {};
    };

    Route route;
    std::vector<std::string_view> names; // An AdminServer command may be listed under any of its aliases.
    Versions versions;
    CommandRisk risk;
    bool automatic;        // True if the request may be sent without an action by the user.
    std::string_view cost; // The manual shows this text on Apache ZooKeeper's work and known defects.
    Sentence refusal = {}; // The reason and the alternative, if the risk is Refused.
};

// Returns the version of Apache ZooKeeper whose defects the server may have. `text` is Sample::version. The
// result is 0.0.0 if the version is unknown, and above all releases for Vivarium.
RequestRow::Version apacheVersionOf(Product product, std::string_view text);

// Returns the table. The first row that matches a request and a server applies.
std::span<const RequestRow> requestTable();

// Returns the risk of a command of Apache ZooKeeper, Vivarium or ClickHouse Keeper, on a server that has no
// known defect. A query string is ignored. An unknown command counts as ChangesState, because newer servers
// add such commands, and because an HTTP server accepts many spellings of one path.
CommandRisk riskOf(const Command& command);
// Returns the risk of a client request. `name` is the name of its function in client::Client.
CommandRisk riskOfRequest(std::string_view name);

// Returns true if the monitor may send the command to this server without an action by the user.
bool isAutomatic(const Command& command, Product product, std::string_view version);

// Returns true if the command is refused on some versions, so that the version must be read first.
bool needsVersion(const Command& command);
// Fails if the command must not be sent to this server. The message has whole sentences. `version`
// is Sample::version. It counts as unknown unless it starts with three numbers.
Result<void> checkSafeToSend(const Command& command, Product product, std::string_view version);

} // namespace zk::health
