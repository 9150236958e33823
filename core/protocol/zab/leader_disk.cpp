// Decides what a leader does if its own disk is slow or has stopped responding.
//
// An election disconnects every client, so the leader keeps its role while its followers can commit without
// it. It steps down only if its disk delays commits that a quorum of the others has acknowledged. That proves
// that another leader would do better, so equally slow disks cause no elections.
#include "zab/leader_impl.h"

#include <algorithm>

namespace zk::zab {

bool Leader::Impl::isDiskSlow() const {
    return std::max(diskBusyFor(), lastBatchTime) >= options.tick / 2;
}

bool Leader::Impl::isBacklogFull() const {
    return unsyncedBytes >= (absorbsStall ? options.stallLimit : options.unsyncedLimit);
}

// Returns when the larger limit begins to apply. A disk that is merely slower than the followers' disks does
// not get it, because its backlog would grow to any limit.
Instant Leader::Impl::stallAt() const {
    constexpr std::chrono::milliseconds kStall{500};
    const bool wouldHelp = !absorbsStall && isBacklogFull() && options.stallLimit > options.unsyncedLimit;
    if (phase != Phase::Established || !wouldHelp || diskBusySince == kNever) return kNever;
    return std::max(now, diskBusySince + kStall);
}

// The timeouts of the handshake are extended by the time that this server's disk takes, because the learners'
// disks may be as slow. Otherwise, slow disks would make every election fail.
void Leader::Impl::batchStored() {
    lastBatchTime = diskBusyFor();
    diskBusySince = kNever;
    if (phase >= Phase::Established || !isDiskSlow()) return;

    phaseEnds += lastBatchTime;
    for (auto& [id, link] : links)
        link.deadline += lastBatchTime;
}

// Called once per tick. A disk that completes a batch now and then still counts as blocking, until half of
// its backlog is gone.
void Leader::Impl::checkHeldCommits() {
    if (!isDiskSlow() || unsyncedBytes < options.unsyncedLimit / 2) {
        blockingSince = kNever;
        return;
    }
    const bool waitsOnlyForUs =
        !outstanding.empty() && options.quorum.contains(followersWith(outstanding.front().zxid));
    if (!waitsOnlyForUs) return;

    if (blockingSince == kNever) {
        blockingSince = now - diskBusyFor();
        tracer.log(
            trace::Severity::Warning,
            Core::tr("writes are waiting because the leader's disk has not logged transaction %1 yet; check "
                     "the disk, or stop this server so that another one is elected",
                     hex(unsynced.front().first)));
    }

    if (now - blockingSince >= ticks(options.syncLimit))
        stepDown(Core::tr("this server's disk is more than syncLimit behind its followers and is blocking "
                          "writes, so another server should lead"));
}

} // namespace zk::zab
