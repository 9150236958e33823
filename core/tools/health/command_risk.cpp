#include "health/command_risk.h"

#include "admin/commands.h"
#include "base/error_message.h"
#include "base/parse.h"

#include <algorithm>

namespace zk::health {

namespace {

using RequestRoute = RequestRow::Route;

constexpr RequestRow::Version kUnknownVersion{}, kOldestVersion{0, 0, 1}, kCurrentVersion{INT32_MAX, 0, 0};
constexpr bool kSentAutomatically = true, kSentOnRequest = false;

// The costs were read in the source of Apache ZooKeeper 3.5 to 3.9.5.
std::vector<RequestRow> polledCommandRows() {
    using enum CommandRisk;
    return {
        {RequestRoute::Command, {"srvr"}, {}, None, kSentAutomatically, "Reads counters."},
        {RequestRoute::Command,
         {"mntr"},
         {"Before 3.6.0", kOldestVersion, {3, 6, 0}},
         None,
         kSentAutomatically,
         "Also visits every znode to add up the data size. For millions of znodes, use a longer poll "
         "interval."},
        {RequestRoute::Command,
         {"mntr"},
         {},
         None,
         kSentAutomatically,
         "Visits every watched path while it holds the lock on the watches, which writes also need."},
        {RequestRoute::Command,
         {"cons"},
         {},
         None,
         kSentAutomatically,
         "Prints one line per connection. Before 3.5.5, the AdminServer command fails if the server has only "
         "a TLS port (ZOOKEEPER-2261)."},
        {RequestRoute::Command,
         {"conf"},
         {},
         None,
         kSentAutomatically,
         "Reads the settings. The four-letter word also reads the size of every data file."},
        {RequestRoute::Command,
         {"dirs"},
         {"Before 3.5.1", kOldestVersion, {3, 5, 1}},
         None,
         kSentOnRequest,
         "The server does not have this command."},
        {RequestRoute::Command,
         {"dirs"},
         {},
         None,
         kSentAutomatically,
         "Reads the size of every data file. Before 3.8.4 and 3.9.2, the two sizes are swapped "
         "(ZOOKEEPER-4730)."},
    };
}

std::vector<RequestRow> readingCommandRows() {
    using enum CommandRisk;
    return {
        {RequestRoute::Command,
         {"ruok", "isro", "envi", "gtmk", "hash"},
         {},
         None,
         kSentOnRequest,
         "Reads a few values from memory."},
        {RequestRoute::Command, {"stat", "wchs"}, {}, None, kSentOnRequest, "Visits every connection."},
        {RequestRoute::AdminServer,
         {"icfg", "lead", "lsnp", "obsr", "sysp", "voting_view", "zabstate"},
         {},
         None,
         kSentOnRequest,
         "Reads a few values from memory. `icfg` and `sysp` can return passwords."},
        {RequestRoute::Word,
         {"apiv", "ftfl", "jmst", "lgif", "pfev"},
         {},
         None,
         kSentOnRequest,
         "Reads the status of a ClickHouse Keeper server."},
        {RequestRoute::Command,
         {"dump"},
         {},
         Expensive,
         kSentOnRequest,
         "Lists every session and every ephemeral znode."},
        {RequestRoute::Command,
         {"wchc", "wchp"},
         {},
         Expensive,
         kSentOnRequest,
         "Lists every data watch while it holds the lock on the watches, so writes wait (ZOOKEEPER-2693)."},
    };
}

std::vector<RequestRow> changingCommandRows() {
    using enum CommandRisk;
    return {
        {RequestRoute::Command,
         {"crst", "srst"},
         {},
         ChangesState,
         kSentOnRequest,
         "Resets statistics that other monitoring tools may read."},
        {RequestRoute::Word,
         {"stmk"},
         {},
         Refused,
         kSentOnRequest,
         "Needs a binary argument. Use the AdminServer command.",
         Core::tr("stmk is not supported, because it needs a binary argument. Use the AdminServer command "
                  "set_trace_mask?traceMask=NUMBER instead.")},
        {RequestRoute::AdminServer,
         {"stmk", "orst"},
         {},
         ChangesState,
         kSentOnRequest,
         "Changes what the server logs, or resets the statistics of its observers."},
    };
}

std::vector<RequestRow> snapshotCommandRows() {
    using enum CommandRisk;
    return {
        {RequestRoute::AdminServer,
         {"snapshot"},
         {"Unknown version", kUnknownVersion, kOldestVersion},
         Refused,
         kSentOnRequest,
         "The server may have the defect of 3.9.0 to 3.9.3. Development builds count as unknown.",
         Core::tr(
             "The snapshot command was not sent, because the server's version is unknown. The command can "
             "corrupt the live data of Apache ZooKeeper 3.9.0 to 3.9.3 (ZOOKEEPER-4872). Open a copy of the "
             "server's data directory instead.")},
        {RequestRoute::AdminServer,
         {"snapshot"},
         {"Before 3.9.0", kOldestVersion, {3, 9, 0}},
         Refused,
         kSentOnRequest,
         "The server does not have this command.",
         Core::tr(
             "The snapshot command was not sent, because it requires ZooKeeper 3.9.4 or later. Open a copy "
             "of the server's data directory instead.")},
        {RequestRoute::AdminServer,
         {"snapshot"},
         {"3.9.0 to 3.9.3", {3, 9, 0}, {3, 9, 4}},
         Refused,
         kSentOnRequest,
         "Replays part of the log into the live tree, which can corrupt it (ZOOKEEPER-4872).",
         Core::tr(
             "The snapshot command was not sent, because it can corrupt this server's live data. Apache "
             "ZooKeeper 3.9.0 to 3.9.3 replays part of its log into the running tree (ZOOKEEPER-4872). Open "
             "a copy of the server's data directory instead, or upgrade to 3.9.4 or later.")},
        {RequestRoute::AdminServer,
         {"snapshot"},
         {},
         ChangesState,
         kSentOnRequest,
         "Writes the whole tree to a new file in the data directory."},
        {RequestRoute::AdminServer,
         {"restore"},
         {},
         ChangesState,
         kSentOnRequest,
         "Replaces the whole tree. It needs credentials and a request body, which Vivarium does not send."},
        {RequestRoute::Word,
         {"csnp", "rcvr", "rqld", "ydld"},
         {},
         ChangesState,
         kSentOnRequest,
         "Makes a ClickHouse Keeper server take a snapshot, enter recovery mode or change the leader."},
    };
}

std::vector<RequestRow> sessionRequestRows() {
    using enum CommandRisk;
    return {
        {RequestRoute::Session,
         {"exists", "getData", "getAcl"},
         {},
         None,
         kSentAutomatically,
         "Looks up one znode."},
        {RequestRoute::Session,
         {"getChildren"},
         {},
         None,
         kSentAutomatically,
         "Copies all names while it locks the parent, and sends them in one response. The survey skips "
         "znodes with more than 50,000 children, and summaries those with more than 10,000."},
        {RequestRoute::Session,
         {"addWatch", "removeWatches", "checkWatches"},
         {},
         None,
         kSentAutomatically,
         "Changes or checks one watch. While a recursive watch exists, every write also looks up the znode's "
         "ancestors, and each change in the subtree is sent to the client. Only Activity and the shell set "
         "recursive watches. Before 3.9.0, a connection has one watch mode per path (ZOOKEEPER-4466)."},
        {RequestRoute::Session,
         {"whoAmI"},
         {},
         None,
         kSentAutomatically,
         "Lists the connection's identities."},
        {RequestRoute::Session,
         {"sync"},
         {},
         None,
         kSentAutomatically,
         "Waits for the leader's pending proposals, except on an Apache leader. It writes nothing. "
         "Monitoring sends one to each member per poll, but none to ClickHouse Keeper."},
        {RequestRoute::Session,
         {"multiRead"},
         {"3.6.0 and later", {3, 6, 0}, kCurrentVersion},
         None,
         kSentOnRequest,
         "Costs as much as its reads. Older servers close the connection, so a session sends its first one "
         "alone."},
        {RequestRoute::Session,
         {"getEphemerals"},
         {},
         None,
         kSentOnRequest,
         "Copies the paths of the session's own ephemeral znodes."},
        {RequestRoute::Session,
         {"getAllChildrenNumber"},
         {},
         Expensive,
         kSentOnRequest,
         "Scans every path in the whole tree on all cores, even for a small subtree. Only `/` needs no "
         "scan."},
    };
}

bool rowHasCommand(const RequestRow& row, const Command& command) {
    const bool isWord = command.kind == Command::Kind::Word;
    if (row.route != RequestRoute::Command &&
        row.route != (isWord ? RequestRoute::Word : RequestRoute::AdminServer))
        return false;
    if (isWord) return std::ranges::count(row.names, command.name) != 0;
    const admin::CommandRow* const known = admin::findCommand(command.name.substr(0, command.name.find('?')));
    return known != nullptr && std::ranges::find_first_of(row.names, known->names) != row.names.end();
}

// Returns null if the command is unknown.
const RequestRow* rowOfCommand(const Command& command, const RequestRow::Version& version) {
    for (const RequestRow& row : requestTable()) {
        const auto& [label, from, before] = row.versions;
        if (rowHasCommand(row, command) && (label.empty() || (from <= version && version < before)))
            return &row;
    }
    return nullptr;
}

} // namespace

RequestRow::Version apacheVersionOf(Product product, std::string_view text) {
    if (product == Product::Vivarium) return kCurrentVersion;
    if (product != Product::Apache) return kUnknownVersion;
    RequestRow::Version version{};
    for (int& part : version) {
        const auto number = parseInteger<std::uint16_t>(takeUntil(text, '.'));
        if (!number) return kUnknownVersion;
        part = *number;
    }
    return version;
}

std::span<const RequestRow> requestTable() {
    static const std::vector<RequestRow> table = [] {
        std::vector<RequestRow> all;
        for (const auto& rows : {polledCommandRows(), readingCommandRows(), changingCommandRows(),
                                 snapshotCommandRows(), sessionRequestRows()})
            all.insert(all.end(), rows.begin(), rows.end());
        return all;
    }();
    return table;
}

CommandRisk riskOf(const Command& command) {
    const RequestRow* const row = rowOfCommand(command, kCurrentVersion);
    return row == nullptr ? CommandRisk::ChangesState : row->risk;
}

CommandRisk riskOfRequest(std::string_view name) {
    for (const RequestRow& row : requestTable())
        if (row.route == RequestRoute::Session && std::ranges::count(row.names, name) != 0) return row.risk;
    return CommandRisk::ChangesState;
}

bool isAutomatic(const Command& command, Product product, std::string_view version) {
    const RequestRow* const row = rowOfCommand(command, apacheVersionOf(product, version));
    return row != nullptr && row->automatic;
}

bool needsVersion(const Command& command) {
    return std::ranges::any_of(requestTable(), [&command](const RequestRow& row) {
        return row.risk == CommandRisk::Refused && !row.versions.label.empty() && rowHasCommand(row, command);
    });
}

Result<void> checkSafeToSend(const Command& command, Product product, std::string_view version) {
    const RequestRow* const row = rowOfCommand(command, apacheVersionOf(product, version));
    return row == nullptr ? Result<void>() : toResult(row->refusal);
}

} // namespace zk::health
