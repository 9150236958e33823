// Bringing one learner to our history: DIFF, TRUNC or SNAP, then what was proposed meanwhile, then NEWLEADER.
//
// A DIFF comes from the last transactions, which are in memory. A learner that lacks more is first sent what
// the log on the disk has. This file only queues the packets; leader_output.cpp encodes them as the learner
// reads.
//
// A learner that has logged transactions which this leader lacks receives a TRUNC, if it has offered to
// truncate its log (kTruncationOffer). Any other learner may be an Apache server, which keeps one transaction
// too many if a log file starts right after the target. It receives a snapshot instead, labelled with a zxid
// beyond its log, because Apache keeps the log and replays anything newer than the snapshot at its next
// start. Such a learner receives a TRUNC only for transactions that this leader proposes again, or if the
// label would be unsafe (see synchroniseWhoMay).
#include "zab/leader_impl.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace zk::zab {

using jute::PacketType;

namespace {

// Has the learner, behind this transaction, only what this epoch's leader proposed?
bool isOfEpoch(std::int64_t epoch, Zxid committed, Zxid learnersLast) {
    return committed.epoch() == epoch && committed.counter() != 0 && learnersLast.epoch() == epoch;
}

// Returns the zxid to truncate a learner's log to, or nothing if a TRUNC is unnecessary or impossible. `log`
// is the leader's committed log, and `most` is its last zxid. As in Apache's LearnerHandler.syncFollower,
// there is no TRUNC for the initial zxid of an epoch, which is in no log, or for a zxid older than `log`.
std::optional<Zxid> truncationTarget(const std::deque<LogEntry>& log, Zxid most, Zxid learnersLast) {
    if (learnersLast.counter() == 0) return std::nullopt;
    if (learnersLast > most)
        return most.counter() != 0 || most == Zxid() ? std::optional(most) : std::nullopt;
    const auto after = std::ranges::upper_bound(log, learnersLast, {}, &LogEntry::zxid);
    if (after == log.begin()) return std::nullopt;
    // Both zxids must be from one epoch. Their leader logged them in order, so the learner has both.
    const Zxid common = std::prev(after)->zxid;
    if (common == learnersLast || common.epoch() != learnersLast.epoch()) return std::nullopt;
    return common;
}

} // namespace

// A snapshot for a learner that is ahead is labelled with the epoch's initial zxid. A later Apache leader
// takes that label as proof of a history that a quorum had, and sends a DIFF
// (LearnerHandler.queueCommittedProposals). So such a learner waits until it alone completes a quorum that
// has this history. It cannot rely on another learner, which may never receive its own snapshot.
void Leader::Impl::synchroniseWhoMay() {
    const Zxid last = history.lastProcessed();
    const auto completesQuorum = [this](const Link& link) {
        std::set<Sid> withIt = acknowledgedBy;
        if (!link.observer) withIt.insert(link.sid);
        return !storingEpoch && options.quorum.contains(withIt);
    };
    for (auto& [id, link] : links)
        if (link.step == Step::EpochTaken &&
            (phase == Phase::Established || link.last <= last || completesQuorum(link)))
            synchronise(link);
    if (phase == Phase::Synchronise && !storingEpoch) truncateOneIfNeeded();
}

// If the quorum needs several of the waiting learners, all but the last get a TRUNC, one after the other, as
// they would from an Apache leader. A snapshot remains the last resort if no TRUNC is possible.
void Leader::Impl::truncateOneIfNeeded() {
    const auto& log = history.committedLog();
    const Zxid most = log.empty() ? history.lastProcessed() : log.back().zxid;
    const auto rank = [&](const Link& link) {
        return std::pair(truncationTarget(log, most, link.last).has_value(), link.offersTruncation);
    };
    std::set<Sid> withThem = acknowledgedBy;
    Link* best = nullptr;
    for (auto& [id, link] : links) {
        if (link.truncatedEarly && link.step == Step::Synchronising) return;
        if (link.step != Step::EpochTaken || link.observer || !options.quorum.isVoter(link.sid)) continue;
        withThem.insert(link.sid);
        if (best == nullptr || rank(link) > rank(*best)) best = &link;
    }
    if (best == nullptr || !options.quorum.contains(withThem)) return;
    best->truncatedEarly = true;
    synchronise(*best);
}

void Leader::Impl::synchronise(Link& link) {
    const Zxid last = history.lastProcessed();
    const auto& log = history.committedLog();
    const Zxid least = log.empty() ? last : log.front().zxid;
    const Zxid most = log.empty() ? last : log.back().zxid;
    const Zxid theirs = link.last;
    link.step = Step::Synchronising;

    const auto after = std::upper_bound(log.begin(), log.end(), theirs,
                                        [](Zxid zxid, const LogEntry& entry) { return zxid < entry.zxid; });
    const bool known = after != log.begin() && std::prev(after)->zxid == theirs;
    const bool hasOurSnapshot = theirs == newLeaderZxid() && last.epoch() < epoch;
    const auto target =
        link.offersTruncation || link.truncatedEarly ? truncationTarget(log, most, theirs) : std::nullopt;
    if (theirs == last || (known && theirs == most) || hasOurSnapshot) {
        begin(link, PacketType::Diff, last);
    } else if (target) {
        begin(link, PacketType::Trunc, *target);
        sendDifference(link, *target);
    } else if (theirs > most && isOfEpoch(epoch, most, theirs)) {
        begin(link, PacketType::Trunc, most);
    } else if (theirs >= least &&
               (known || (theirs.counter() == 0 && after != log.end() && after->zxid == theirs.next()))) {
        begin(link, PacketType::Diff, most);
        sendDifference(link, theirs);
    } else if (theirs < least && theirs > Zxid() && theirs >= history.logBegins() && !isDiskSlow()) {
        link.step = Step::AskingLog;
        return askLog(link, theirs);
    } else {
        return startSnapshot(link);
    }
    startForwarding(link, std::max(last, most));
}

void Leader::Impl::begin(Link& link, PacketType way, Zxid zxid) {
    countSync(link, false);
    tracer.tell(trace::SyncStarted{link.sid, way, zxid});
    send(link, way, zxid);
}

void Leader::Impl::missed(Link& link, const std::vector<LogEntry>& entries) {
    link.logAsked = false;
    if (link.step != Step::AskingLog) return logRead(link, entries);
    if (entries.empty()) return startSnapshot(link);
    const Zxid last = history.lastProcessed();
    const auto& log = history.committedLog();
    const Zxid inMemory = log.empty() ? last : log.front().zxid;
    link.step = Step::Synchronising;
    link.fromLog.assign(entries.begin(), entries.end());
    begin(link, PacketType::Diff, last);
    sendFromLog(link, {link.last, inMemory});
    sendDifference(link, inMemory);
    startForwarding(link, last);
    pump(link);
}

void Leader::Impl::countSync(Link& link, bool snapshot) {
    link.bySnapshot = snapshot;
    std::size_t underWay = 0;
    for (const auto& [id, other] : links)
        underWay += other.step == Step::Synchronising && other.bySnapshot == snapshot ? 1 : 0;
    ready.syncsBegun.push_back({snapshot, underWay});
}

void Leader::Impl::sendDifference(Link& link, Zxid after) {
    for (const LogEntry& entry : history.committedLog())
        if (entry.zxid > after) sendCommitted(link, entry);
}

void Leader::Impl::sendCommitted(Link& link, const LogEntry& entry) {
    send(link, PacketType::Proposal, entry.zxid, &entry.txn);
    send(link, PacketType::Commit, entry.zxid);
}

void Leader::Impl::startSnapshot(Link& link) {
    link.step = Step::Synchronising;
    countSync(link, true);
    auto snapshot = history.openSnapshot();
    const Zxid zxid = link.last > snapshot->zxid() ? newLeaderZxid() : snapshot->zxid();
    tracer.tell(trace::SyncStarted{link.sid, PacketType::Snap, zxid});
    send(link, PacketType::Snap, zxid);
    link.snapshot = std::move(snapshot);
    startForwarding(link, zxid); // waits behind the stream
    pump(link);
}

void Leader::Impl::startForwarding(Link& link, Zxid after) {
    link.last = after;
    for (const LogEntry& entry : handedOver)
        if (entry.zxid > after) sendCommitted(link, entry);
    if (!link.observer)
        for (const LogEntry& entry : outstanding) {
            sendProposal(link, entry);
            if (link.unacknowledged == Zxid()) link.unacknowledged = entry.zxid;
        }
    send(link, PacketType::NewLeader, newLeaderZxid(), options.config);
}

} // namespace zk::zab
