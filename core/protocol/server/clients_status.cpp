// Reports client statistics for the four-letter words, the admin commands and the console.
#include "server/clients.h"

#include <algorithm>

namespace zk::server {

using jute::OpCode;

namespace {

// Returns Apache's four-letter abbreviation of an operation.
std::string abbreviation(OpCode op) {
    switch (op) {
    case OpCode::CreateSession: return "SESS";
    case OpCode::CloseSession: return "CLOS";
    case OpCode::GetChildren:
    case OpCode::GetChildren2: return "GETC";
    case OpCode::GetAcl: return "GETA";
    case OpCode::SetAcl: return "SETA";
    case OpCode::GetAllChildrenNumber: return "GETACN";
    case OpCode::MultiRead: return "MLTR";
    case OpCode::CheckWatches: return "CHKW";
    case OpCode::SetWatches2: return "STW2";
    case OpCode::WhoAmI: return "HOMI";
    case OpCode::Error: return "NA";
    default: break;
    }

    std::string text(jute::name(op).substr(0, 4));
    for (char& letter : text)
        if (letter >= 'a' && letter <= 'z') letter = static_cast<char>(letter - 'a' + 'A');
    return text;
}

admin::ConnectionStatus statusOf(const Connection& connection) {
    admin::ConnectionStatus status;
    status.address = addressOf(connection.link);
    status.session = connection.session;
    status.timeoutMs = connection.timeoutMs;
    status.queued = static_cast<std::int32_t>(connection.pending.size() + connection.unreleased.size());
    status.received = connection.received;
    status.sent = connection.sent;
    status.lastOperation = abbreviation(connection.lastOp);
    status.establishedMs = connection.establishedMs;
    status.lastCxid = connection.lastCxid;
    status.lastResponseMs = connection.lastResponseMs;
    status.lastZxid = connection.lastZxid;
    status.lastLatencyMs = connection.latency.lastMs;
    status.minLatencyMs = connection.latency.minMs;
    status.maxLatencyMs = connection.latency.maxMs;
    status.avgLatencyMs = connection.latency.averageMs();
    status.secure = connection.link.secure;
    return status;
}

} // namespace

void Clients::describe(admin::NodeStatus& status, admin::Parts parts) const {
    status.serving = isServed();
    status.readOnly = service_ == Service::Readers;
    status.openConnections = connections_.size() - closing_;
    status.outstandingHandshakes = handshakes_;
    status.authFailures = authFailures_;
    status.dropProbability = tokens_.dropProbability();

    status.outstanding = pipeline_.requests() + unreleased_;
    status.avgLatencyMs = latency_.averageMs();
    status.minLatencyMs = latency_.minMs;
    status.maxLatencyMs = latency_.maxMs;
    status.received = packetsReceived_;
    status.sent = packetsSent_;
    status.lastResponseSize = responses_.last;
    status.minResponseSize = responses_.least;
    status.maxResponseSize = responses_.most;

    status.watches = watches_.count();
    status.dataWatches = watches_.ofData().watches;
    status.watchingConnections = watches_.ofData().watchers;
    status.watchedPaths = watches_.ofData().paths;

    if (parts.has(admin::Part::Measures)) {
        status.counters[Counter::BytesReceivedCount] = bytesReceived_;
        status.counters[Counter::ResponseBytes] = bytesSent_;
        status.counters[Counter::WatchBytes] = watchBytes_;
    }
    if (parts.has(admin::Part::Watches)) describeWatches(status);
    if (parts.has(admin::Part::Connections)) describeConnections(status);
}

void Clients::describeWatches(admin::NodeStatus& status) const {
    const auto sessionOf = [this](tree::WatcherId watcher) {
        const auto place = connections_.find(watcher);
        return place == connections_.end() ? SessionId{0} : place->second.session;
    };
    for (auto& [watcher, paths] : watches_.byWatcher())
        status.watchesBySession[sessionOf(watcher)].insert(paths.begin(), paths.end());
    for (const auto& [path, watchers] : watches_.byPath())
        for (const tree::WatcherId watcher : watchers)
            status.watchesByPath[path].insert(sessionOf(watcher));
}

void Clients::describeConnections(admin::NodeStatus& status) const {
    for (const auto& [id, connection] : connections_) {
        if (connection.stage == Connection::Stage::Closed) continue;
        admin::ConnectionStatus& one = status.connections.emplace_back(statusOf(connection));
        const auto silent =
            std::chrono::duration_cast<std::chrono::milliseconds>(common_.now - connection.lastHeard);
        one.expiresMs = common_.wall.ms + connection.timeoutMs - silent.count();
    }
    std::sort(status.connections.begin(), status.connections.end(),
              [](const auto& one, const auto& other) { return one.address < other.address; });
}

void Clients::resetCounts() {
    latency_ = {};
    packetsReceived_ = packetsSent_ = bytesReceived_ = bytesSent_ = watchBytes_ = 0;
    responses_ = {};
}

void Clients::resetConnectionCounts() {
    for (auto& [id, connection] : connections_) {
        connection.received = connection.sent = 0;
        connection.lastCxid = -1;
        connection.lastZxid = Zxid(-1);
        connection.lastOp = jute::OpCode::Error;
        connection.lastResponseMs = 0;
        connection.latency = {};
    }
}

} // namespace zk::server
