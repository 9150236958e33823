// Checks the order in which the requests of a session take effect.
#include "sim/guarantees.h"

#include <algorithm>

namespace zk::sim {

namespace {

bool isOnMovedConnection(const ClientConnection& connection, const Call& call) {
    return connection.end == ClientConnection::End::Moved && call.sentAt > connection.endedAt;
}

} // namespace

// Responses have the order of their requests, and their zxids never decrease within a session.
Violations checkResponseOrder(const RunHistory& history) {
    Violations found;
    std::map<SessionId, Zxid> seen;
    history.forEachCall([&](const ClientConnection& connection, const Call& call) {
        if (!call.isAnswered()) return;

        const Zxid previous = std::exchange(seen[connection.session], call.reply.zxid);
        if (call.reply.xid != call.xid || call.reply.zxid < previous)
            found.push_back(nameOf(connection) + " expected xid " + std::to_string(call.xid) +
                            " and at least zxid " + hex(previous) + ", but received " +
                            jute::describe(call.reply));
    });
    return found;
}

// If a later request of the session did not see a write, that write never takes effect.
Violations checkOrderAcrossReconnects(const RunHistory& history) {
    Violations found;
    const ClientConnection* writer = nullptr;
    Zxid written;
    history.forEachCall([&](const ClientConnection& connection, const Call& call) {
        if (isOnMovedConnection(connection, call)) return;

        const CommittedTxn* const effect = history.effectOf(connection.session, call);
        if (writer != nullptr && writer->session == connection.session) {
            const bool readOvertook = call.isRead() && call.reply.zxid < written;
            if (readOvertook || (effect != nullptr && effect->zxid < written))
                found.push_back(nameOf(connection) + " sent " + std::string(name(call.op)) + " at " +
                                inMs(call.sentAt) + ", which overtook its earlier write " + hex(written) +
                                " through server " + std::to_string(writer->server));
        }

        if (effect == nullptr) return;
        writer = &connection;
        written = effect->zxid;
    });
    return found;
}

// Once a session has been resumed, a write on its previous connection has no effect. As in Apache, a follower
// may still respond to reads on that connection.
Violations checkMovedSessions(const RunHistory& history) {
    Violations found;
    history.forEachCall([&](const ClientConnection& connection, const Call& call) {
        if (isOnMovedConnection(connection, call) && history.effectOf(connection.session, call) != nullptr)
            found.push_back(nameOf(connection) + " wrote at " + inMs(call.sentAt) + ", after it had moved");
    });
    return found;
}

// A read after sync sees every write that was committed before the sync was sent. In Apache, sync is not a
// quorum operation, so a deposed leader and its followers can miss the writes of a later epoch.
// checkTimeliness() limits how long that lasts.
Violations checkSync(const RunHistory& history) {
    Violations found;
    std::map<const ClientConnection*, Instant> syncedAt;
    history.forEachCall([&](const ClientConnection& connection, const Call& call) {
        if (call.op == jute::OpCode::Sync && call.succeeded()) syncedAt[&connection] = call.sentAt;
        if (!call.isRead() || !syncedAt.contains(&connection)) return;

        const auto missed = history.txns.upper_bound(call.reply.zxid);
        if (missed == history.txns.end() || missed->second.committedAt >= syncedAt[&connection]) return;

        const bool wasDeposed = std::ranges::any_of(history.terms, [&](const LeaderTerm& term) {
            return term.epoch > connection.epoch && term.from <= missed->second.committedAt;
        });
        if (!wasDeposed)
            found.push_back(nameOf(connection) + " called sync at " + inMs(syncedAt[&connection]) +
                            ", but its read missed transaction " + hex(missed->first));
    });
    return found;
}

// The lock recipe never creates a second znode.
Violations checkLockRecovery(const RunHistory& history) {
    Violations found;
    for (const SessionId session : history.selfBlockedLocks) {
        const auto& connections = history.sessions.at(session);
        found.push_back(nameOf(connections.back()) + " found two of its own znodes in the queue at " +
                        inMs(connections.back().endedAt));
    }
    return found;
}

} // namespace zk::sim
