// Measures how far a learner is behind its leader, and keeps its sessions alive while it is.
//
// A learner that is behind receives the leader's PINGs late, so it reports its sessions without being asked.
// Each time, it also sends a probe, which is a REVALIDATE of a session that does not exist. Both Vivarium and
// Apache leaders queue the response after their earlier commits. The learner's data is therefore about as old
// as its oldest unanswered probe.
#include "zab/learner_impl.h"

namespace zk::zab {

namespace {

// A learner that is not reading notices a closed link only when a write fails, which takes two writes. That
// must happen well within the shortest session timeout, which is two ticks.
constexpr int kProbesPerTick = 4;

} // namespace

void Learner::Impl::notePing(Zxid proposed) {
    lastPing = now;
    overdue = announced;
    if (proposed.counter() != 0) announced = proposed; // The first zxid of an epoch is not a transaction.
}

Instant Learner::Impl::nextProbeAt() const {
    // The leader sends two PINGs per tick. If other data arrives instead, they are queued behind it.
    const bool isPingLate = lastHeard - lastPing > options.tick * 3 / 4;
    const bool mayBeBehind = diskBehind || isPingLate || overdue > lastLogged || !probes.empty();
    return stage == Stage::Serving && mayBeBehind ? lastProbe + options.tick / kProbesPerTick : kNever;
}

void Learner::Impl::probe() {
    answerPing(announced);
    send(ready.sendNow, jute::PacketType::Revalidate, kNoZxid,
         jute::encode(jute::RevalidateRequest{kProbeSession, 0}));
    lastProbe = now;
    probes.push_back(now);

    if (now - probes.front() >= options.tick * options.syncLimit) stale = true;
}

// The threshold is lower than the one in probe(), so that clients are not disconnected again at once.
void Learner::Impl::probeAnswered() {
    if (!probes.empty()) probes.pop_front();
    if (probes.empty() || now - probes.front() < options.tick * options.syncLimit / 2) stale = false;
}

} // namespace zk::zab
