#include "sim/run_history.h"

#include <algorithm>

namespace zk::sim {

using jute::ErrorCode;
using jute::EventType;
using jute::OpCode;

bool Call::isWrite() const {
    return op == OpCode::Create || op == OpCode::CreateContainer || op == OpCode::CreateTtl ||
           op == OpCode::Delete || op == OpCode::SetData || op == OpCode::Multi;
}

bool Call::isRead() const {
    return isAnswered() && (op == OpCode::Exists || op == OpCode::GetData || op == OpCode::GetChildren);
}

void ClientWatches::add(const Call& call) {
    if (!call.watch) return;
    if (call.op == OpCode::Exists && call.error == ErrorCode::NoNode) exist.insert(call.path);
    if (!call.succeeded()) return;

    if (call.op == OpCode::AddWatch)
        recursive.insert(call.path);
    else if (call.op == OpCode::GetChildren)
        child.insert(call.path);
    else
        data.insert(call.path);
}

bool ClientWatches::trigger(const WatchEvent& event) {
    std::size_t removed = 0;
    if (event.type != EventType::ChildrenChanged) removed += data.erase(event.path) + exist.erase(event.path);
    if (event.type == EventType::ChildrenChanged || event.type == EventType::Deleted)
        removed += child.erase(event.path);
    return removed > 0;
}

bool ClientWatches::coversRecursively(const WatchEvent& event) const {
    const auto covers = [&](const std::string& root) { return (event.path + "/").starts_with(root + "/"); };
    return event.type != EventType::ChildrenChanged && std::ranges::any_of(recursive, covers);
}

void RunHistory::forEachCall(const std::function<void(const ClientConnection&, const Call&)>& visit) const {
    for (const auto& [session, connections] : sessions)
        for (const ClientConnection& connection : connections)
            for (const Call& call : connection.calls)
                visit(connection, call);
}

const CommittedTxn* RunHistory::effectOf(SessionId session, const Call& call) const {
    if (!call.isWrite()) return nullptr;
    const auto found = zxidOfRequest.find({session, call.xid});
    return found == zxidOfRequest.end() ? nullptr : &txns.at(found->second);
}

const CommittedTxn* RunHistory::expiryOf(SessionId session) const {
    const auto found = expiries.find(session);
    return found == expiries.end() ? nullptr : &txns.at(found->second);
}

const ZnodeState& RunHistory::stateAt(const std::string& path, Zxid zxid) const {
    static const ZnodeState missing;
    const auto states = znodes.find(path);
    if (states == znodes.end()) return missing;

    const auto later = states->second.upper_bound(zxid);
    return later == states->second.begin() ? missing : std::prev(later)->second;
}

bool RunHistory::hadPartitionOrPause(Instant from, Instant until) const {
    const auto isPaused = [](const auto& server) { return server.second.paused; };
    return std::ranges::any_of(phases, [&](const FaultPhase& phase) {
        const bool overlaps = phase.from - kFaultSampling <= until && phase.until >= from;
        return overlaps && (!phase.cuts.empty() || std::ranges::any_of(phase.servers, isPaused));
    });
}

std::string inMs(Duration duration) {
    return std::to_string(std::chrono::duration_cast<std::chrono::milliseconds>(duration).count()) + " ms";
}

std::string inMs(Instant time) {
    return inMs(time.time_since_epoch());
}

std::string nameOf(const ClientConnection& connection) {
    return "session " + hex(connection.session) + " on server " + std::to_string(connection.server);
}

} // namespace zk::sim
