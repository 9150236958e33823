// Decides what a leader does if its own disk is slow or has stopped responding.
//
// An election disconnects every client, so the leader keeps its role while its followers can commit without
// it. It steps down only if its disk delays commits that a quorum of the others has acknowledged. That proves
// that another leader would do better, so equally slow disks cause no elections.
#include "zab/leader_impl.h"

#include <algorithm>

namespace zk::zab {

// Returns true if a learner should get a snapshot from memory instead of waiting for reads from the log.
bool Leader::Impl::isDiskSlow() const {
    return std::max(diskBusyFor(), lastBatchTime) >= options.tick / 2;
}

// The timeouts of the handshake exclude the time that this server's disk takes, and allow the learners' disks
// as much again. Otherwise, slow disks would make every election fail.
void Leader::Impl::batchStored() {
    lastBatchTime = diskBusyFor();
    diskBusySince = kNever;
    if (phase >= Phase::Established || !isDiskSlow()) return;

    phaseEnds += 2 * lastBatchTime;
    for (auto& [id, link] : links)
        link.deadline += 2 * lastBatchTime;
}

// Called once per tick. It times one proposal at a time, so it also detects a disk that makes slow progress.
void Leader::Impl::checkHeldCommits() {
    const auto isHeld = [this](Zxid zxid) {
        return zxid > lastCommitted && options.quorum.contains(followersWith(zxid));
    };
    if (heldCommit && !isHeld(heldCommit->zxid)) heldCommit.reset();

    if (!heldCommit) {
        const auto end = std::ranges::partition_point(outstanding, isHeld, &LogEntry::zxid);
        if (end == outstanding.begin()) return;
        heldCommit = Timed{std::prev(end)->zxid, now - diskBusyFor()};
    }

    const Duration waited = now - heldCommit->since;
    if (waited >= ticks(options.syncLimit))
        return stepDown(
            Core::tr("this server's disk is more than syncLimit behind its followers and is blocking "
                     "writes, so another server should lead"));

    if (waited < options.tick || now < warnOfDiskAt) return;
    warnOfDiskAt = now + ticks(options.syncLimit);
    tracer.log(
        trace::Severity::Warning,
        Core::tr("writes are waiting because the leader's disk has not logged transaction %1 yet; check "
                 "the disk, or stop this server so that another one is elected",
                 hex(heldCommit->zxid)));
}

} // namespace zk::zab
