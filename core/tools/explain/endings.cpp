// Decides whether a problem has ended. Only evidence of recovery may end a problem. A restart, a shutdown and
// a gap in the log are not such evidence by themselves.
#include "explain/problems.h"

namespace zk::explain {

namespace {

// An entry that follows the last occurrence of a problem. Each predicate below examines one.
struct Sequel {
    const Server& server;
    const Problem& problem;
    const Entry& last; // The last occurrence of the problem.
    LogTime quietTime;
    bool isHarmless; // True if the problem was brief, and also occurs in healthy ensembles.

    std::size_t index = 0;
    const Entry* restart = nullptr; // The latest start of the server since `last`.
    bool hasSnapshot = false;       // True if the server has been sent a snapshot since `last`.

    const Entry& entry() const { return server.entries[index]; }
    const Status& status() const { return server.statuses[index + 1]; }
    bool joins() const { return server.joinsAt(index); }
    bool endsBy(Ending ending) const { return problem.cause.ending == ending; }
    bool isLongAfter(const Entry& other, LogTime time) const {
        return entry().time && *entry().time - other.time.value() > time;
    }
};

// "Exception when following the leader", and then "Peer state changed: following - broadcast". A leader that
// was paused, or lost its followers by its own silence, has also recovered when it joins again.
bool rejoins(const Sequel& at) {
    const bool wasUnresponsive = at.last.kind == Kind::Paused || at.last.kind == Kind::LearnerLost;
    return at.joins() && (at.endsBy(Ending::Joined) || at.endsBy(Ending::Reached) || wasUnresponsive);
}

// "No space left on device", then "Reading configuration from", and the server joins. That does not end
// "connect timed out", because a server can join before its next attempt has timed out.
bool joinsAfterRestart(const Sequel& at) {
    return at.restart != nullptr && at.joins() && at.last.failure != Failure::Timeout;
}

// "My id 4 not in the peer list", then "Reading configuration from", and much later "Notification time out".
// The new process has run for long enough to fail in the same way.
bool outlastsRestart(const Sequel& at) {
    const bool isRunning = at.entry().kind == Kind::NoVotes || at.status().hasJoined == true;
    return at.restart != nullptr && isRunning && at.isLongAfter(*at.restart, kLongElection);
}

// "Cannot open channel to 2", and then a vote from server 2 or "Follower sid: 2".
bool hearsFromPeer(const Sequel& at) {
    return at.endsBy(Ending::PeerHeard) && isFromPeer(at.entry()) && at.entry().peer == at.problem.peer;
}

// "Read timed out" in a LearnerHandler, and then "Follower sid: 2". If the timeout repeats, the follower
// probably reconnects only to fail again. Older versions do not log "closing socket to learner 2", which
// shows who must return.
bool regainsFollower(const Sequel& at) {
    const bool mayBeReturn = at.last.kind == Kind::LearnerLost && at.entry().kind == Kind::LearnerConnected;
    if (mayBeReturn && at.last.peer) return at.last.peer == at.entry().peer;
    if (!mayBeReturn || at.problem.entries.size() != 1) return false;

    const auto later = at.server.after(at.problem.entries.back());
    const auto closed = std::ranges::find(later, Kind::LearnerClosed, &Entry::kind);
    const bool isIdentified = closed != later.end() && closed->peer != 0;
    return !isIdentified || closed->peer == at.entry().peer;
}

// "my election bind port: /127.0.1.1:3888" or "Have smaller server identifier", and then "Received connection
// request". If the server still has no leader, that connection may have been a health check.
bool isReached(const Sequel& at) {
    const bool awaitsConnection = at.endsBy(Ending::Reached) || at.last.kind == Kind::AwaitingCallback;
    return awaitsConnection && at.entry().kind == Kind::Accepted && !at.server.isStuck();
}

// "this server is more than syncLimit behind the leader", and then "this server has caught up".
bool catchesUp(const Sequel& at) {
    return at.last.kind == Kind::TooFarBehind && (at.entry().kind == Kind::CaughtUp || at.joins());
}

// "Socket error occurred" in a client, and then "Session establishment complete".
bool reconnects(const Sequel& at) {
    return at.endsBy(Ending::Connected) && at.entry().kind == Kind::Connected;
}

// Returns true for a problem that would be logged again if it lasted. A server that has a leader no longer
// dials its peers, so its silence about them means nothing.
bool repeatsWhileItLasts(const Sequel& at) {
    if (at.endsBy(Ending::PeerHeard)) return at.server.omitsStates || !at.status().hasJoined.has_value();
    return at.endsBy(Ending::Quiet) || at.endsBy(Ending::Joined) || at.endsBy(Ending::Connected);
}

// Returns true if the server works well enough to encounter the problem again.
bool couldFailAgain(const Sequel& at) {
    const Status& status = at.status();
    if (status.hasJoined == true) return true;
    if (at.problem.cause.weight == Weight::Fatal) return false;
    if (at.endsBy(Ending::Quiet)) return true;
    return !status.hasJoined.has_value() && (at.server.omitsStates || status.state || at.isHarmless);
}

// "fsync-ing the write ahead log", and then several minutes of other messages.
bool fades(const Sequel& at) {
    return repeatsWhileItLasts(at) && couldFailAgain(at) && at.isLongAfter(at.last, at.quietTime);
}

// "First digest mismatch", then "Getting a snapshot from leader", and the server joins. A restart alone loads
// the same wrong data again.
bool replacesData(const Sequel& at) {
    return at.endsBy(Ending::DataCopied) && at.hasSnapshot && at.joins();
}

// A second leader of epoch 1, and then hours of service. No message shows whether the data was restored.
bool becomesHistory(const Sequel& at) {
    return at.endsBy(Ending::Aged) && at.status().hasJoined == true &&
           at.isLongAfter(at.last, kUnrelatedTime);
}

bool showsRecovery(const Sequel& at) {
    if (at.endsBy(Ending::DataCopied) || at.endsBy(Ending::Aged))
        return replacesData(at) || becomesHistory(at);

    constexpr bool (*kWays[])(const Sequel&) = {rejoins,       joinsAfterRestart, outlastsRestart,
                                                hearsFromPeer, regainsFollower,   isReached,
                                                reconnects,    catchesUp,         fades};
    return std::ranges::any_of(kWays, [&at](auto way) { return way(at); });
}

// Returns the silence that ends a problem. If it has returned repeatedly, that is twice its longest pause.
LogTime quietTimeAfter(const Server& server, const Problem& problem) {
    std::vector<LogTime> pauses;
    for (std::size_t at = 1; at < problem.entries.size(); ++at) {
        const std::size_t index = problem.entries[at];
        const LogTime pause = server.timeAfter(problem.entries[at - 1]) - server.timeAfter(index);
        if (server.entries[index].count > 1 || pause <= kQuietTime) continue;

        pauses.push_back(pause);
        if (pause > kUnrelatedTime) pauses.clear();
    }
    return pauses.size() < 2 ? kQuietTime : 2 * std::ranges::max(pauses);
}

// "Read timed out" and a new election every 20 seconds. Such a server has not recovered just because its log
// ends at a good moment.
bool keepsRecurring(const Server& server, const Problem& problem) {
    const bool breaksQuorum = problem.cause.weight <= Weight::Fault && problem.cause.ending == Ending::Joined;
    if (!breaksQuorum || !server.to()) return false;

    const auto recent = std::ranges::find_if(
        problem.entries, [&server](std::size_t each) { return server.timeAfter(each) < kQuietTime; });
    if (recent == problem.entries.end()) return false;

    const auto isBetweenFailures = [&](std::size_t each) {
        return each > *recent && each < problem.entries.back();
    };
    return std::ranges::count_if(server.joinings, isBetweenFailures) >= 2;
}

// "UnknownHostException: zk2", and then "Connection refused" for the same server.
bool isSuperseded(const Server& server, const Problem& problem) {
    if (problem.cause.ending != Ending::PeerHeard) return false;

    const Entry& last = server.entries[problem.entries.back()];
    const Failure vaguest =
        isTls(last.failure) ? Failure::Closed : Failure::Unknown; // TLS failures also close.
    return std::ranges::any_of(server.after(problem.entries.back()), [&](const Entry& each) {
        const bool failsOtherwise = each.kind == Kind::ElectionDialFailed && each.failure > vaguest;
        const bool connects = each.kind == Kind::AwaitingCallback && last.kind != each.kind;
        return each.peer == problem.peer && (failsOtherwise || connects);
    });
}

// "Cannot open channel to 2" while server 2 restarts, whose own log shows that it has joined since.
bool bothServeLater(const Server& server, const Problem& problem, const std::vector<Server>& all) {
    const Server* const peer = findServer(all, problem.peer);
    if (problem.cause.weight != Weight::Transient || peer == nullptr || peer->clock != server.clock)
        return false;

    const bool bothServe = server.status().hasJoined == true && peer->status().hasJoined == true;
    return bothServe && !peer->outages.empty() &&
           peer->outages.back().to > server.entries[problem.entries.back()].time;
}

// "First digest mismatch", and soon "[99 times] Message: Digests are not matching". Only a matching digest
// makes Apache log that count early. A leader always matches itself, so a follower must have matched too.
bool matchesLeaderAgain(const Server& server, const Problem& problem, const std::vector<Server>& all) {
    constexpr LogTime kBeforePeriodicCount = std::chrono::minutes(14);
    const Entry& last = server.entries[problem.entries.back()];
    if (last.kind != Kind::MismatchesCounted || !last.time || problem.entries.size() < 2) return false;

    const Entry& previous = server.entries[problem.entries.end()[-2]];
    const bool isCopy = previous.kind == last.kind && previous.time == last.time;
    if (isCopy || *last.time - previous.time.value() >= kBeforePeriodicCount) return false;

    const auto isNewMismatch = [&last](const Entry& each) {
        return each.kind == Kind::DigestMismatch && each.time > *last.time - kClockError;
    };
    return std::ranges::any_of(all, [&](const Server& each) {
        return each.status().state == trace::ServerState::Following &&
               (&each == &server || std::ranges::none_of(each.entries, isNewMismatch));
    });
}

} // namespace

bool recovers(const Server& server, const Problem& problem, std::size_t end, LogTime quietTime) {
    const bool isHarmless = problem.cause.weight > Weight::Fault && spanOf(server, problem) < kLongElection;
    Sequel at{server, problem, server.entries[problem.entries.back()], quietTime, isHarmless};

    // The entry that shows a completed synchronisation of ZooKeeper 3.4 is also that of its truncation.
    if (at.last.kind == Kind::Synchronising && server.joinsAt(problem.entries.back())) return true;

    for (at.index = problem.entries.back() + 1; at.index < end; ++at.index) {
        if (at.entry().kind == Kind::Starting) at.restart = &at.entry();
        if (at.entry().kind == Kind::Synchronising && at.entry().stage == Stage::ReceivingSnapshot)
            at.hasSnapshot = true;
        if (showsRecovery(at)) return true;
    }
    return false;
}

bool hasEnded(const Server& server, const Problem& problem, const std::vector<Server>& all) {
    if (problem.isEarlier || isSuperseded(server, problem) || bothServeLater(server, problem, all) ||
        matchesLeaderAgain(server, problem, all))
        return true;
    return recovers(server, problem, server.entries.size(), quietTimeAfter(server, problem)) &&
           !keepsRecurring(server, problem);
}

} // namespace zk::explain
