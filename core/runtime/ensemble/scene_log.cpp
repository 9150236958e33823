// Maintains each server's SceneLog and last zxid from the events.
//
// Logged events are the main source, but they can be missing: a version 1 recording has none, a lab has
// history from before the scene started, a busy lab omits events, and polled servers report only zxids. So
// every event that names a zxid in a server's log also extends that log. The missing entries are copied from
// another server that has the same zxid, because Zab guarantees that two such logs are equal up to it. If no
// server has it, the entries are listed with only their zxids.
#include "ensemble/election_scene.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace zk::ensemble {

namespace {

using LogEntries = std::vector<LogEntry>;

// Returns false for an empty log's zxid, and for the initial zxid of an epoch.
bool isTransactionZxid(Zxid zxid) {
    return zxid.value > 0 && zxid.counter() != 0;
}

Zxid lastEntryOf(const SceneLog& log) {
    return log.entries.empty() ? Zxid() : log.entries.back().zxid;
}

const LogEntry* findLogEntry(const SceneLog& log, Zxid zxid) {
    const auto found = std::ranges::lower_bound(log.entries, zxid, {}, &LogEntry::zxid);
    return found != log.entries.end() && found->zxid == zxid ? &*found : nullptr;
}

LogEntry entryWithoutDetails(Zxid zxid) {
    return {zxid, {}, {}, 0, false};
}

void addLogDetails(SceneLog& log, const trace::Logged& logged) {
    const auto entry = std::ranges::lower_bound(log.entries, logged.zxid, {}, &LogEntry::zxid);
    if (entry != log.entries.end() && entry->zxid == logged.zxid && entry->operation.empty())
        *entry = {logged.zxid, logged.operation, logged.path, logged.session, entry->committed};
}

// Removes all but the last `kept` entries from the list. They remain part of the log.
void unlistOldestEntries(SceneLog& log, std::size_t kept) {
    if (log.entries.size() <= kept) return;

    const auto end = log.entries.end() - static_cast<std::ptrdiff_t>(kept);
    for (auto entry = log.entries.begin(); entry != end; ++entry)
        log.unlisted[entry->zxid.epoch()] = entry->zxid;
    log.entries.erase(log.entries.begin(), end);
    log.hasEarlier = true;
}

// Applies events to the log of one server. It lives only as long as one call to the scene.
class LogTracker {
  public:
    LogTracker(const ElectionScene& scene, SceneServer& server)
        : servers_(scene.servers), mostEntries_(scene.mostLogEntries), server_(server), log_(server.log) {}

    // Makes the log end at this zxid, which the server itself has reported.
    void endAt(Zxid zxid) {
        std::erase_if(log_.entries, [zxid](const LogEntry& entry) { return entry.zxid > zxid; });
        std::erase_if(log_.unlisted, [zxid](const auto& each) { return each.first > zxid.epoch(); });
        if (log_.entries.empty()) {
            // Unless the zxid can be the first of all, earlier epochs may have had transactions.
            log_.hasEarlier = zxid.epoch() > 1;
        }
        extendTo(zxid);
        if (zxid != kUnknownZxid) server_.zxid = zxid;
    }

    // Ensures that the log reaches at least this zxid. kUnknownZxid makes the whole log unknown.
    void extendTo(Zxid zxid) {
        if (zxid == kUnknownZxid) {
            server_.zxid.reset();
            log_ = {};
            return;
        }

        server_.zxid = std::max(server_.zxid.value_or(zxid), zxid);
        const Zxid last = lastEntryOf(log_);
        if (!isTransactionZxid(zxid) || zxid <= last) return;
        if (const SceneLog* const other = logContaining(zxid))
            copyFrom(*other, zxid);
        else
            fillWithZxids(zxid);
        entriesAdded(last);
    }

    void commitUpTo(Zxid zxid) {
        for (LogEntry& entry : log_.entries)
            entry.committed = entry.committed || entry.zxid <= zxid;
    }

    void append(Zxid zxid) {
        if (!isTransactionZxid(zxid)) return;
        if (zxid.counter() > 1) extendTo(Zxid(zxid.value - 1));
        const Zxid last = lastEntryOf(log_);
        if (zxid <= last) return; // A commit can arrive before the server's disk has finished.
        log_.entries.push_back(entryWithoutDetails(zxid));
        server_.zxid = std::max(server_.zxid.value_or(zxid), zxid);
        entriesAdded(last);
    }

    // A leader sends COMMIT for every transaction of a DIFF, even before a quorum has accepted its history.
    // Those commits therefore count only from UPTODATE on.
    void committed(Zxid zxid) {
        if (isSynchronising()) {
            log_.sync.value().committed = std::max(log_.sync.value().committed, zxid);
            return;
        }
        extendTo(zxid);
        commitUpTo(zxid);
    }

    void stateChanged(const trace::StateChanged& changed) {
        log_.sync.reset();
        // A crash event carries the last applied zxid, and the log can be longer than that.
        if (changed.state == ServerState::Crashed)
            extendTo(changed.zxid);
        else
            endAt(changed.zxid);
        // A polled server reports the last zxid that it has applied, and a standalone server needs no quorum.
        if (server_.inferred || changed.state == ServerState::Standalone) commitUpTo(changed.zxid);
    }

    // Once an epoch is established, all transactions of earlier epochs are committed.
    void serving(std::int64_t epoch) {
        Zxid committed(epoch, 0);
        if (log_.sync) {
            extendTo(log_.sync->committed);
            committed = std::max({committed, log_.sync->zxid, log_.sync->committed});
        }
        commitUpTo(committed);
    }

    // Both the leader and the learner report the packet. The first report counts.
    void startSync(jute::PacketType method, Sid leader, Zxid zxid) {
        // The leader may not have noticed yet that the learner is gone.
        if (log_.sync || (server_.phase != Phase::Discovery && server_.phase != Phase::Synchronisation))
            return;
        LogSync sync;
        sync.method = method;
        sync.leader = leader;
        sync.zxid = zxid;
        sync.before = server_.zxid.value_or(Zxid());
        std::ranges::copy_if(log_.entries, std::back_inserter(sync.removed),
                             [&](const LogEntry& entry) { return isDiscarded(entry, sync); });
        log_.sync = std::move(sync);
    }

    // Sets LogSync::applied if the server was waiting to apply this method. Returns true in that case.
    bool markApplied(jute::PacketType method, Instant at) {
        if (!log_.sync || log_.sync->method != method || log_.sync->applied != kNever) return false;
        log_.sync->applied = at;
        return true;
    }

    void snapshotTaken(Zxid zxid, Instant at) {
        if (!log_.sync || log_.sync->zxid != zxid || !markApplied(jute::PacketType::Snap, at)) return;

        const LogSync& sync = *log_.sync;
        if (!sync.removed.empty())
            std::erase_if(log_.entries,
                          [&](const LogEntry& entry) { return entry.zxid >= sync.removed.front().zxid; });

        // A snapshot for a learner that is ahead is labelled with the new epoch's initial zxid.
        Zxid last = zxid;
        if (const SceneLog* const leaders = logOf(sync.leader);
            leaders != nullptr && !isTransactionZxid(zxid))
            for (const LogEntry& entry : leaders->entries)
                if (entry.zxid < zxid) last = entry.zxid;

        if (logContaining(last) == nullptr) log_.entries.clear(); // The snapshot's history is unknown.
        endAt(last);
        server_.zxid = zxid;
    }

  private:
    bool isSynchronising() const { return log_.sync && server_.phase == Phase::Synchronisation; }

    const SceneLog* logOf(Sid sid) const {
        const auto found = servers_.find(sid);
        return found == servers_.end() ? nullptr : &found->second.log;
    }

    // Returns a log that lists this zxid, if possible one that also has its details, or null.
    const SceneLog* logContaining(Zxid zxid) const {
        const SceneLog* best = nullptr;
        for (const auto& [sid, server] : servers_) {
            const LogEntry* const entry = findLogEntry(server.log, zxid);
            if (entry == nullptr) continue;
            if (!entry->operation.empty()) return &server.log;
            best = &server.log;
        }
        return best;
    }

    bool isDiscarded(const LogEntry& entry, const LogSync& sync) const {
        const Zxid zxid = entry.zxid;
        if (sync.method == jute::PacketType::Diff) return false;
        if (zxid > sync.zxid) return true;
        const SceneLog* const leaders = logOf(sync.leader);
        if (sync.method != jute::PacketType::Snap || leaders == nullptr) return false;
        const bool wouldBeListed =
            !leaders->hasEarlier || (!leaders->entries.empty() && zxid >= leaders->entries.front().zxid);
        if (wouldBeListed) return findLogEntry(*leaders, zxid) == nullptr;

        // The vote that elected the leader has the end of its log before its own epoch.
        const SceneServer& leader = servers_.at(sync.leader);
        return !entry.committed && leader.vote && leader.vote->leader == sync.leader &&
               leader.vote->peerEpoch == zxid.epoch() && leader.vote->zxid < zxid &&
               zxid.epoch() < leader.epoch;
    }

    // Takes the entries up to `last` from another log, which must list `last`.
    void copyFrom(const SceneLog& other, Zxid last) {
        const Zxid first = other.entries.front().zxid;
        const bool adjoins = !log_.entries.empty() &&
                             (findLogEntry(log_, first) != nullptr || first == lastEntryOf(log_).next());
        LogEntries merged;
        if (adjoins)
            std::ranges::copy_if(log_.entries, std::back_inserter(merged),
                                 [first](const LogEntry& entry) { return entry.zxid < first; });
        if (merged.empty()) {
            log_.hasEarlier = other.hasEarlier;
            log_.unlisted = other.unlisted;
        }

        for (const LogEntry& entry : other.entries) {
            if (entry.zxid > last) break;
            const LogEntry* const own = findLogEntry(log_, entry.zxid);
            merged.push_back(own != nullptr ? *own : entry);
            if (own == nullptr) merged.back().committed = false;
        }
        log_.entries = std::move(merged);
    }

    // Within an epoch, the zxids are consecutive.
    void fillWithZxids(Zxid last) {
        const Zxid previous = lastEntryOf(log_);
        Zxid next = previous.epoch() == last.epoch() ? previous.next() : Zxid(last.epoch(), 1);
        if (log_.entries.empty() || last.value - next.value >= static_cast<std::int64_t>(mostEntries_)) {
            unlistOldestEntries(log_, 0);
            log_.hasEarlier = log_.hasEarlier || last.counter() > 1;
            next = last;
        }
        for (; next < last; next = next.next())
            log_.entries.push_back(entryWithoutDetails(next));
        log_.entries.push_back(entryWithoutDetails(last));
    }

    // Call this after appending entries. `previous` was the last entry before them.
    void entriesAdded(Zxid previous) {
        unlistOldestEntries(log_, mostEntries_);
        if (!isSynchronising()) return;

        std::vector<Zxid>& added = log_.sync.value().added;
        for (const LogEntry& entry : log_.entries)
            if (entry.zxid > previous) added.push_back(entry.zxid);
        if (added.size() > mostEntries_)
            added.erase(added.begin(), added.end() - static_cast<std::ptrdiff_t>(mostEntries_));
    }

    const std::map<ServerKey, SceneServer>& servers_;
    const std::size_t mostEntries_;
    SceneServer& server_;
    SceneLog& log_;
};

bool isSyncMethod(jute::PacketType type) {
    return type == jute::PacketType::Diff || type == jute::PacketType::Trunc ||
           type == jute::PacketType::Snap;
}

} // namespace

void ElectionScene::startLog(Sid sid) {
    SceneServer& server = servers.at(sid);
    LogTracker tracker(*this, server);
    const bool isKnown = !server.inferred || server.phase > Phase::Election;
    tracker.endAt(isKnown ? server.zxid.value_or(kUnknownZxid) : kUnknownZxid);
    if (server.phase == Phase::Broadcast && server.zxid) tracker.commitUpTo(*server.zxid);
}

// This runs before the event changes the server's state and phase.
void ElectionScene::trackLog(SceneServer& server, const trace::Event& event) {
    LogTracker tracker(*this, server);
    if (const auto* const logged = event.as<trace::Logged>()) {
        tracker.append(logged->zxid);
        for (auto& [sid, each] : servers) // Another server may have crashed before it reported this entry.
            addLogDetails(each.log, *logged);
    } else if (const auto* const acknowledged = event.as<trace::Acknowledged>()) {
        if (acknowledged->by == event.server) tracker.extendTo(acknowledged->zxid);
    } else if (const auto* const committed = event.as<trace::Committed>()) {
        tracker.committed(committed->zxid);
    } else if (const auto* const changed = event.as<trace::StateChanged>()) {
        if (!isPauseOrResume(server, *changed)) tracker.stateChanged(*changed);
    } else if (const auto* const sent = event.as<trace::PacketSent>()) {
        if (const auto learner = servers.find(sent->to);
            isSyncMethod(sent->type) && learner != servers.end()) {
            if (isTransactionZxid(sent->zxid)) tracker.extendTo(sent->zxid);
            LogTracker(*this, learner->second).startSync(sent->type, event.server, sent->zxid);
        } else if (const auto& sync = server.log.sync; sent->type == jute::PacketType::Ack && sync) {
            // A learner acknowledges nothing before it has logged the transactions of a DIFF.
            if (isTransactionZxid(sync->zxid)) tracker.extendTo(sync->zxid);
        }
    } else if (const auto* const started = event.as<trace::SyncStarted>()) {
        if (started->learner != event.server) return;
        // The packet that arrives overrides one that was sent on an earlier connection.
        std::optional<LogSync>& sync = server.log.sync;
        if (sync && (sync->method != started->way || sync->zxid != started->zxid)) sync.reset();
        tracker.startSync(started->way, server.vote ? server.vote->leader : 0, started->zxid);
    } else if (const auto* const truncated = event.as<trace::LogTruncated>()) {
        tracker.endAt(truncated->zxid);
        tracker.markApplied(jute::PacketType::Trunc, event.at);
    } else if (const auto* const snapshot = event.as<trace::SnapshotTaken>()) {
        tracker.snapshotTaken(snapshot->zxid, event.at);
    } else if (event.is<trace::EpochAgreed>()) { // A learner logs a DIFF when NEWLEADER arrives.
        tracker.markApplied(jute::PacketType::Diff, event.at);
    } else if (const auto* const finished = event.as<trace::SyncFinished>()) {
        if (finished->learner == event.server) tracker.extendTo(finished->zxid);
    } else if (const auto* const serving = event.as<trace::Serving>()) {
        tracker.serving(serving->epoch);
    }

    if (event.is<trace::Committed, trace::SyncFinished, trace::SnapshotTaken, trace::Serving>())
        shareCommitsWithLeader(server);
}

// A busy leader's zxid is only sampled. However, it has whatever it has sent to a learner, and it has
// committed whatever a learner has committed in its epoch.
void ElectionScene::shareCommitsWithLeader(const SceneServer& learner) {
    if (learner.inferred || !learner.vote || !learner.zxid || !isTransactionZxid(*learner.zxid)) return;
    const auto found = servers.find(learner.vote->leader);
    if (found == servers.end() || &found->second == &learner) return;
    SceneServer& leader = found->second;
    if (leader.state != ServerState::Leading || leader.epoch != learner.zxid->epoch()) return;

    LogTracker tracker(*this, leader);
    tracker.extendTo(*learner.zxid);
    const LogEntries& entries = learner.log.entries;
    const auto last = std::find_if(entries.rbegin(), entries.rend(), std::mem_fn(&LogEntry::committed));
    if (last != entries.rend() && last->zxid.epoch() == leader.epoch) tracker.commitUpTo(last->zxid);
}

} // namespace zk::ensemble
