// Checks when sessions expire, and what depends on that.
#include "sim/guarantees.h"

#include <algorithm>

namespace zk::sim {

namespace {

using End = ClientConnection::End;

// Apache documents that a client is disconnected before its session can expire. But a follower that is cut
// off from its leader responds to pings for up to syncLimit, and a leader that was paused expires sessions
// before it reads their pings.
bool mayHaveMissedPings(const RunHistory& history, Duration timeout, Instant expiredAt) {
    return history.hadPartitionOrPause(expiredAt - timeout - history.syncLimit(), expiredAt);
}

// Returns the time from which the timeout of a silent session runs at the latest. A server renews the session
// of a paused connection until it notices that the client has gone, for which it has a fixed time.
Instant latestRenewal(const RunHistory& history, const std::deque<ClientConnection>& connections) {
    const ClientConnection& last = connections.back();
    const Duration timeToNotice = last.timeout * 2 / 3 + 2 * history.options.tick;
    const auto isWaitingWrite = [](const Call& call) { return call.isWrite() && !call.isAnswered(); };

    Instant latest = last.endedAt;
    if (std::ranges::any_of(last.calls, isWaitingWrite)) latest += timeToNotice;

    // A learner does not know that the session has moved. Its own report can only shorten the time.
    for (const ClientConnection& earlier : connections) {
        const auto noticed = history.disconnects.find({earlier.session, earlier.server});
        if (earlier.toLearner && earlier.server != last.server && noticed != history.disconnects.end())
            latest = std::max(latest, std::min(noticed->second, earlier.endedAt + timeToNotice));
    }
    return latest;
}

} // namespace

// A session does not expire while its client is connected and sends pings. As in Apache, the timeout already
// runs during the handshake, so the client must have had time for a ping.
Violations checkLiveSessions(const RunHistory& history) {
    Violations found;
    for (const auto& [session, connections] : history.sessions) {
        const CommittedTxn* const expiry = history.expiryOf(session);
        if (expiry == nullptr) continue;

        const Instant at = expiry->proposedAt;
        for (const ClientConnection& connection : connections) {
            const bool wasPinging =
                connection.openedAt + connection.timeout / 2 < at && at < connection.endedAt;
            if (wasPinging && !mayHaveMissedPings(history, connection.timeout, at))
                found.push_back(nameOf(connection) + " expired at " + inMs(at) + ", but was connected from " +
                                inMs(connection.openedAt) + " to " + inMs(connection.endedAt));
        }
    }
    return found;
}

// A session has its full timeout after each handshake, and after a new leader starts. In Apache, a deposed
// leader can accept a handshake without its successor's knowledge, or reject a session that it never saw.
Violations checkFailover(const RunHistory& history) {
    Violations found;
    for (const auto& [session, connections] : history.sessions) {
        const ClientConnection& last = connections.back();
        const CommittedTxn* const expiry = history.expiryOf(session);
        if (expiry != nullptr && expiry->proposedAt < expiry->leaderSince + last.timeout)
            found.push_back(nameOf(last) + " expired only " + inMs(expiry->proposedAt - expiry->leaderSince) +
                            " after the leader started");

        if (last.end != End::Expired || connections.size() < 2) continue;
        Instant renewedAt = connections[connections.size() - 2].dialledAt;
        const bool expiredEarlier = expiry != nullptr && expiry->proposedAt <= last.openedAt;
        for (const LeaderTerm& term : history.terms)
            if (!expiredEarlier && term.from < last.dialledAt) renewedAt = std::max(renewedAt, term.from);

        if (last.openedAt < renewedAt + last.timeout &&
            !mayHaveMissedPings(history, last.timeout, last.openedAt))
            found.push_back(nameOf(last) + " was rejected at " + inMs(last.openedAt) +
                            ", but had been renewed at " + inMs(renewedAt));
    }
    return found;
}

// A leader expires a silent session before any write that it accepts after the deadline. As in Apache, a new
// leader restarts the timeout, learners report activity late, and the deadline is rounded up to a tick.
Violations checkSilentSessions(const RunHistory& history) {
    Violations found;
    for (const auto& [session, connections] : history.sessions) {
        const ClientConnection& last = connections.back();
        if (last.end != End::Silent) continue;

        const Instant silentFrom = latestRenewal(history, connections);
        const CommittedTxn* const expiry = history.expiryOf(session);
        for (const auto& [zxid, txn] : history.txns) {
            if (&txn == expiry) break;

            const Duration silence = txn.proposedAt - std::max(silentFrom, txn.leaderSince);
            if (silence <= last.timeout + 3 * history.options.tick) continue;
            if (mayHaveMissedPings(history, last.timeout, txn.proposedAt)) continue;

            found.push_back(nameOf(last) + " has a timeout of " + inMs(last.timeout) +
                            " and was silent from " + inMs(last.endedAt) + ", but still existed at " +
                            inMs(txn.proposedAt));
            break;
        }
    }
    return found;
}

// No client sees an ephemeral znode after its session's expiry. checkReads() detects one that disappears
// early.
Violations checkEphemerals(const RunHistory& history) {
    std::map<std::string, Zxid> expiredAt;
    history.forEachCall([&](const ClientConnection& connection, const Call& call) {
        if (!call.succeeded() || !jute::isEphemeral(call.mode)) return;
        if (const CommittedTxn* const expiry = history.expiryOf(connection.session))
            expiredAt[call.created] = expiry->zxid;
    });

    Violations found;
    history.forEachCall([&](const ClientConnection& connection, const Call& call) {
        for (const std::string& child : call.children) {
            const auto expired = expiredAt.find(call.path + "/" + child);
            if (expired != expiredAt.end() && expired->second <= call.reply.zxid)
                found.push_back(nameOf(connection) + " saw " + expired->first + " at " +
                                inMs(call.answeredAt) + ", after its owner had expired");
        }
    });
    return found;
}

// Two connected clients never both believe that they hold the lock.
Violations checkMutualExclusion(const RunHistory& history) {
    const auto isExcused = [&history](const LockHold& hold, Instant at) {
        const CommittedTxn* const expiry = history.expiryOf(hold.session);
        return expiry != nullptr && expiry->proposedAt <= at &&
               mayHaveMissedPings(history, history.sessions.at(hold.session).back().timeout,
                                  expiry->proposedAt);
    };

    Violations found;
    const auto& holds = history.lockHolds;
    for (auto first = holds.begin(); first != holds.end(); ++first)
        for (auto second = std::next(first); second != holds.end() && second->from < first->until; ++second)
            if (!isExcused(*first, second->from) && !isExcused(*second, second->from))
                found.push_back("sessions " + hex(first->session) + " and " + hex(second->session) +
                                " both held the lock at " + inMs(second->from));
    return found;
}

} // namespace zk::sim
