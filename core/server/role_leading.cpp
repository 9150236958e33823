// The leader role: the learners and the requests that they forward.
#include "server/role.h"

namespace zk::server {

using jute::OpCode;

Leading::Leading(zab::LeaderOptions options, History& history, Common& common)
    : leader(common.now, std::move(options), history.lastLogged(), history.currentEpoch(),
             history.acceptedEpoch(), history, common.tracer) {}

void Role::lead() {
    ++term_;
    endReadOnly();
    reportState(trace::ServerState::Leading);
    const config::ServerConfig& config = common_.config;
    zab::LeaderOptions options;
    options.self = common_.sid;
    options.quorum = common_.members.quorum();
    options.config = config::quorumText(common_.members.newest());
    options.configVersion = static_cast<std::int64_t>(common_.members.newest().version);
    options.tick = config.tickTime;
    options.initLimit = config.initLimit;
    options.syncLimit = config.syncLimit;
    options.packetDataLimit = packetDataLimit();
    zab::Leader& leader = state_.emplace<Leading>(std::move(options), history_, common_).leader;
    for (auto& [id, link] : links_) {
        leader.accepted(common_.now, id);
        if (!link.early.empty()) leader.received(common_.now, id, std::exchange(link.early, {}));
    }
}

bool Role::pumpLeader() {
    Leading& leading = *as<Leading>();
    zab::LeaderReady ready = leading.leader.take();
    common_.ready.wakeAt = std::min(common_.ready.wakeAt, ready.wakeAt);
    for (zab::Persist& duty : ready.persist)
        persist(duty);
    for (zab::Send& one : ready.sendNow)
        send(one.link, std::move(one.output));
    if (!ready.sendAfterSync.empty()) {
        common_.store.after([this, term = term_, sends = std::move(ready.sendAfterSync)]() mutable {
            if (term != term_) return;
            for (zab::Send& one : sends)
                send(one.link, std::move(one.output));
        });
    }
    for (const zab::SyncBegun& sync : ready.syncsBegun) {
        if (!sync.snapshot) ++common_.counters[Counter::DiffCount];
        common_.measures[sync.snapshot ? Summary::InflightSnapCount : Summary::InflightDiffCount].add(
            static_cast<std::int64_t>(sync.underWay));
    }
    for (const zab::TimedAck& ack : ready.timedAcks)
        common_.measures.acknowledged(ack.voter, ack.took);
    for (const zab::MissedAsk& wanted : ready.missed)
        readMissed(wanted);
    if (ready.established) {
        election_->epochAgreed(leading.leader.epoch());
        common_.members.agreeUpTo(leading.leader.lastProposed());
        history_.setLastProposed(leading.leader.lastProposed());
        leading.authority.emplace(history_.tree(), common_.config, common_.now);
        serve();
    }
    commitAndSync(ready.committed, ready.localSyncs);
    for (const LinkId link : ready.close)
        hangUp(link);
    if (!ready.steppedDown.empty()) {
        lookForLeader(std::move(ready.steppedDown));
        return true;
    }
    serveLearners(ready);
    return !ready.persist.empty() || !ready.committed.empty() || !ready.requests.empty() ||
           !ready.revalidate.empty() || ready.established;
}

// Handles the client requests that learners have forwarded.
void Role::serveLearners(zab::LeaderReady& ready) {
    Leading& leading = *as<Leading>();
    if (!leading.authority) return;
    Sessions& sessions = leading.authority->sessions;
    for (const jute::SessionTouch& one : ready.touched)
        sessions.touch(one.session, one.timeoutMs, common_.now);
    for (const zab::RevalidateAsk& ask : ready.revalidate) {
        const bool valid = sessions.touch(ask.session, ask.timeoutMs, common_.now);
        if (valid) sessions.setOwner(ask.session, ask.link);
        leading.leader.revalidated(ask.link, ask.session, valid);
    }
    for (const zab::Forwarded& one : ready.requests) {
        if (one.request.type == OpCode::Sync) {
            leading.leader.syncFor(one.link);
            continue;
        }
        propose({one.request.session, one.request.cxid, one.request.type, one.request.body, &one.authinfo,
                 one.link},
                {});
        if (!is<Leading>()) return; // The epoch ran out of zxids.
    }
}

void Role::forgetObserversPackets() {
    if (auto* const leading = as<Leading>()) leading->leader.forgetObserversPackets();
}

} // namespace zk::server
