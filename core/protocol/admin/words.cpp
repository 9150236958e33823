#include "admin/monitor.h"
#include "base/time_format.h"

#include <algorithm>
#include <array>
#include <chrono>

namespace zk::admin {

using trace::ServerState;

namespace {

constexpr std::string_view kTelnetName = "telnet close";

std::string latencyText(const NodeStatus& status) {
    return "Latency min/avg/max: " + std::to_string(status.minLatencyMs) + '/' +
           decimal(status.avgLatencyMs) + '/' + std::to_string(status.maxLatencyMs) + '\n';
}

std::string connectionLine(const ConnectionStatus& connection, bool brief) {
    const auto number = [](auto value) { return std::to_string(value); };
    std::string line = " /" + connection.address + (connection.session ? "[1]" : "[0]");
    line += "(queued=" + number(connection.queued) + ",recved=" + number(connection.received) +
            ",sent=" + number(connection.sent);
    if (!brief && connection.session != 0) {
        line += ",sid=" + hex(connection.session) + ",lop=" + connection.lastOperation +
                ",est=" + number(connection.establishedMs) + ",to=" + number(connection.timeoutMs) +
                ",lcxid=" + hex(connection.lastCxid) + ",lzxid=" + hex(connection.lastZxid) +
                ",lresp=" + number(connection.lastResponseMs) + ",llat=" + number(connection.lastLatencyMs) +
                ",minlat=" + number(connection.minLatencyMs) +
                ",avglat=" + number(static_cast<std::int64_t>(connection.avgLatencyMs)) +
                ",maxlat=" + number(connection.maxLatencyMs);
    }
    return line + ")\n";
}

std::string serverText(const NodeStatus& status, bool withClients) {
    std::string text = "Zookeeper version: " + status.version + '\n';
    if (status.readOnly) text += "READ-ONLY mode; serving only read-only clients\n";
    if (withClients) {
        text += "Clients:\n";
        for (const ConnectionStatus& connection : status.connections)
            text += connectionLine(connection, true);
        text += '\n';
    }
    text += latencyText(status);
    text += "Received: " + std::to_string(status.received) + "\nSent: " + std::to_string(status.sent);
    text += "\nConnections: " + std::to_string(status.openConnections);
    text += "\nOutstanding: " + std::to_string(status.outstanding) + "\nZxid: " + hex(status.zxid);
    text +=
        "\nMode: " + std::string(modeOf(status)) + "\nNode count: " + std::to_string(status.znodes) + '\n';
    if (status.state == ServerState::Leading) {
        text += "Proposal sizes last/min/max: " + std::to_string(status.lastProposalSize) + '/' +
                std::to_string(status.minProposalSize) + '/' + std::to_string(status.maxProposalSize) + '\n';
    }
    return text;
}

std::string configurationText(const NodeStatus& status) {
    std::string text;
    for (const auto& [key, value] : status.configuration)
        text += key + '=' + value + '\n';
    if (!status.ensembleText.empty()) text += "membership: \n" + status.ensembleText;
    return text;
}

// Formats a date as Java does.
std::string dateText(std::int64_t wallMs) {
    return utcText({wallMs}, "%a %b %d %H:%M:%S UTC %Y");
}

std::string sessionsText(const NodeStatus& status) {
    std::string text = "SessionTracker dump:\n";
    if (status.state == ServerState::Following || status.state == ServerState::Observing) {
        text += "Global Sessions(" + std::to_string(status.sessionTimeouts.size()) + "):\n";
        for (const auto& [session, timeoutMs] : status.sessionTimeouts)
            text += hex(session) + '\t' + std::to_string(timeoutMs) + "ms\n";
        return text;
    }
    std::size_t sessions = 0;
    for (const auto& [at, ids] : status.sessionExpiries)
        sessions += ids.size();
    text += "Session Sets (" + std::to_string(status.sessionExpiries.size()) + ")/(" +
            std::to_string(sessions) + "):\n";
    for (const auto& [at, ids] : status.sessionExpiries) {
        text += std::to_string(ids.size()) + " expire at " + dateText(status.startedWallMs + at) + ":\n";
        for (const SessionId id : ids)
            text += '\t' + hex(id) + '\n';
    }
    return text;
}

std::string dumpText(const NodeStatus& status) {
    std::string text = sessionsText(status) + "ephemeral nodes dump:\nSessions with Ephemerals (" +
                       std::to_string(status.ephemeralsBySession.size()) + "):\n";
    for (const auto& [session, paths] : status.ephemeralsBySession) {
        text += hex(session) + ":\n";
        for (const std::string& path : paths)
            text += '\t' + path + '\n';
    }
    std::map<std::int64_t, std::vector<const ConnectionStatus*>> sets;
    for (const ConnectionStatus& connection : status.connections)
        sets[connection.expiresMs].push_back(&connection);
    text += "Connections dump:\nConnections Sets (" + std::to_string(sets.size()) + ")/(" +
            std::to_string(status.connections.size()) + "):\n";
    for (const auto& [at, connections] : sets) {
        text += std::to_string(connections.size()) + " expire at " + dateText(at) + ":\n";
        for (const ConnectionStatus* connection : connections)
            text += "\tip: /" + connection->address + " sessionId: " + hex(connection->session) + '\n';
    }
    return text;
}

std::string environmentText(const NodeStatus& status) {
    std::string text = "Environment:\n";
    for (const auto& [key, value] : status.environment)
        text += key + '=' + value + '\n';
    return text;
}

std::string connectionsText(const NodeStatus& status) {
    std::string text;
    for (const ConnectionStatus& connection : status.connections)
        text += connectionLine(connection, false);
    return text + '\n';
}

std::string watchesText(const NodeStatus& status) {
    return std::to_string(status.watchingConnections) + " connections watching " +
           std::to_string(status.watchedPaths) +
           " paths\nTotal watches:" + std::to_string(status.dataWatches) + '\n';
}

std::string watchesBySessionText(const NodeStatus& status) {
    std::string text;
    for (const auto& [session, paths] : status.watchesBySession) {
        text += hex(session) + '\n';
        for (const std::string& path : paths)
            text += '\t' + path + '\n';
    }
    return text + '\n';
}

std::string watchesByPathText(const NodeStatus& status) {
    std::string text;
    for (const auto& [path, sessions] : status.watchesByPath) {
        text += path + '\n';
        for (const SessionId session : sessions)
            text += '\t' + hex(session) + '\n';
    }
    return text + '\n';
}

std::string directoriesText(const NodeStatus& status) {
    return "datadir_size: " + std::to_string(status.dataDirSize) +
           "\nlogdir_size: " + std::to_string(status.logDirSize) + '\n';
}

std::string digestsText(const NodeStatus& status) {
    std::string text;
    for (const auto& [zxid, digest] : status.digests)
        text += hex(zxid).substr(2) + ": " + std::to_string(static_cast<std::int64_t>(digest)) + '\n';
    return text;
}

std::string readOnlyText(const NodeStatus& status) {
    return !status.serving ? "null" : status.readOnly ? "ro" : "rw";
}

std::string traceMaskText(const NodeStatus& status) {
    return std::to_string(status.traceMask);
}

struct WordRow {
    std::string_view word;
    Parts parts;
    std::string (*text)(const NodeStatus& status);
    bool needsServer = true; // says that it does not serve, where it does not
};

constexpr WordRow kWords[] = {
    {"conf", {Part::Configuration, Part::Files}, configurationText},
    {"cons", {Part::Connections}, connectionsText},
    {"crst", {}, [](const NodeStatus&) { return std::string("Connection stats reset.\n"); }},
    {"dirs", {Part::Files}, directoriesText},
    {"dump", {Part::Connections, Part::Sessions, Part::Ephemerals}, dumpText},
    {"envi", {Part::Process}, environmentText, false},
    {"gtmk", {}, traceMaskText, false},
    {"hash", {Part::Measures}, digestsText},
    {"isro", {}, readOnlyText, false},
    {"mntr", {Part::Measures, Part::Process}, monitorText},
    {"ruok", {}, [](const NodeStatus&) { return std::string("imok"); }, false},
    {"srst", {}, [](const NodeStatus&) { return std::string("Server stats reset.\n"); }},
    {"srvr", {}, [](const NodeStatus& status) { return serverText(status, false); }},
    {"stat", {Part::Connections}, [](const NodeStatus& status) { return serverText(status, true); }},
    {"stmk", {}, traceMaskText, false},
    {"wchc", {Part::Watches}, watchesBySessionText},
    {"wchp", {Part::Watches}, watchesByPathText},
    {"wchs", {}, watchesText},
};

const WordRow* findWord(std::string_view word) {
    const auto* const row = std::find_if(std::begin(kWords), std::end(kWords),
                                         [&](const WordRow& one) { return one.word == word; });
    return row == std::end(kWords) ? nullptr : row;
}

} // namespace

const std::vector<std::string_view>& words() {
    static const std::vector<std::string_view> all = [] {
        std::vector<std::string_view> names;
        for (const WordRow& row : kWords)
            names.push_back(row.word);
        return names;
    }();
    return all;
}

bool isWord(std::string_view four) {
    return four == kTelnetClose || findWord(four) != nullptr;
}

bool isAllowed(std::string_view word, const std::vector<std::string>& whitelist) {
    if (word == "srvr") return true; // As in Apache ZooKeeper, because zkServer.sh depends on it.
    return std::any_of(whitelist.begin(), whitelist.end(),
                       [&](const std::string& entry) { return entry == "*" || entry == word; });
}

Parts partsOf(std::string_view word) {
    const WordRow* const row = findWord(word);
    return row ? row->parts : Parts();
}

std::string answer(std::string_view word, const NodeStatus& status,
                   const std::vector<std::string>& whitelist) {
    if (word == kTelnetClose) word = kTelnetName;
    if (!isAllowed(word, whitelist))
        return std::string(word) + " is not executed because it is not in the whitelist.\n";
    const WordRow* const row = findWord(word);
    if (row == nullptr) return {}; // of a telnet that was interrupted
    if (status.serving || !row->needsServer) return row->text(status);
    return std::string(kNotServing) + "\n" + (word == "mntr" ? notServingText(status) : "");
}

} // namespace zk::admin
