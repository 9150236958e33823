#include "server/leading.h"

#include "base/address.h"
#include "config/server_line.h"
#include "server/reconfiguration.h"

#include <algorithm>

namespace zk::server {

namespace {

// The size of a znode in a snapshot, excluding its path and data.
constexpr std::size_t kZnodeBytes = 76;

bool isCheaperThanSnapshot(std::size_t bytes, const tree::DataTree& tree, double factor) {
    const std::size_t snapshot = tree.approximateDataSize() + tree.znodeCount() * kZnodeBytes;
    return factor == 0 || static_cast<double>(bytes) <= static_cast<double>(snapshot) * factor;
}

// Returns the epoch that the new one must exceed. The version of a change is its zxid, so the new epoch must
// also be beyond the current version. That version can be ahead if the data directories were emptied.
std::int64_t epochToExceed(const TxnHistory& history, const Common& common) {
    constexpr std::int64_t kHighestPlausibleEpoch = INT32_MAX / 2;
    const std::int64_t ofMembers =
        Zxid(static_cast<std::int64_t>(common.members.newest().version) - 1).epoch();
    if (!common.config.reconfigEnabled || ofMembers > kHighestPlausibleEpoch) return history.acceptedEpoch();
    return std::max(history.acceptedEpoch(), ofMembers);
}

} // namespace

Leading::Leading(const StateContext& context)
    : Proposing(context, trace::ServerState::Leading),
      leader_(common_.now, leaderOptions(), history_.lastLogged(), history_.currentEpoch(),
              epochToExceed(history_, common_), history_, common_.tracer) {
    for (auto& [id, link] : port_.links()) {
        leader_.accepted(common_.now, id);
        if (!link.early.empty()) leader_.received(common_.now, id, std::exchange(link.early, {}));
    }
}

zab::LeaderOptions Leading::leaderOptions() const {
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
    options.outputLimit = config.buffers.learnerOutput;
    options.queueLimit = config.buffers.learnerQueue;
    options.unsyncedLimit = config.buffers.diskBacklog;
    options.stallLimit = config.buffers.leaderBacklog;
    return options;
}

void Leading::tick() {
    Proposing::tick();
    leader_.tick(common_.now);
}

void Leading::leave() {
    for (zab::Persist& duty : leader_.take().persist)
        persist(duty);
}

void Leading::stored(Performed& performed) {
    leader_.synced(common_.now, common_.store.durable());
    for (const LogPiece& piece : performed.read)
        missedRead(piece);
}

void Leading::linkClosed(LinkId link, const Sentence& why) {
    missed_.erase(link);
    leader_.closed(common_.now, link, why);
}

State::Progress Leading::pump() {
    zab::LeaderReady ready = leader_.take();
    common_.ready.wakeAt = std::min(common_.ready.wakeAt, ready.wakeAt);

    for (zab::Persist& duty : ready.persist) {
        persist(duty);
        if (std::holds_alternative<zab::SetAcceptedEpoch>(duty)) assignFirstVersion();
    }
    if (ready.storesEpoch)
        common_.store.after([this, &port = port_, term = port_.term()] {
            if (term == port.term()) leader_.epochStored(common_.now); // Otherwise this object is gone.
        });

    for (zab::Send& one : ready.sendNow)
        port_.send(one.link, std::move(one.output));
    recordMetrics(ready);
    for (const zab::MissedAsk& wanted : ready.missed)
        readMissed(wanted);

    if (ready.established) establish();
    commitAndSync(ready.committed, ready.localSyncs);
    for (const LinkId link : ready.close) {
        missed_.erase(link);
        port_.hangUp(link);
    }

    Progress progress{.again = !ready.persist.empty() || !ready.committed.empty() ||
                               !ready.requests.empty() || !ready.revalidate.empty(),
                      .established = ready.established,
                      .ended = std::move(ready.steppedDown),
                      .successor = ready.successor};
    if (serving_ && !progress.ended) serveLearners(ready);
    if (exhausted_)
        progress.ended =
            Core::tr("the zxid counter for this epoch is exhausted, so a new election is required");
    return progress;
}

// A quorum of every list has this server's history now, which commits a change that it found pending.
void Leading::establish() {
    history_.activateMembers(leader_.lastProposed());
    announceMembers();
    history_.setLastProposed(leader_.lastProposed());
    startProposing();
    servingSince_ = common_.now;
}

void Leading::recordMetrics(const zab::LeaderReady& ready) {
    for (const zab::SyncBegun& begun : ready.syncsBegun) {
        if (!begun.snapshot) ++common_.counters[Counter::DiffCount];
        common_.measures[begun.snapshot ? Summary::InflightSnapCount : Summary::InflightDiffCount].add(
            static_cast<std::int64_t>(begun.underWay));
    }
    for (const zab::TimedAck& ack : ready.timedAcks)
        common_.measures.acknowledged(ack.voter, ack.took);
}

// --- Requests ---

// Handles the client requests that learners have forwarded.
void Leading::serveLearners(zab::LeaderReady& ready) {
    for (const jute::SessionTouch& one : ready.touched)
        sessions_->touch(one.session, one.timeoutMs, common_.now);

    for (const zab::RevalidateAsk& ask : ready.revalidate) {
        const bool valid = sessions_->touch(ask.session, ask.timeoutMs, common_.now);
        if (valid) sessions_->setOwner(ask.session, ask.link);
        leader_.revalidated(ask.link, ask.session, valid);
    }

    for (const zab::Forwarded& one : ready.requests) {
        const jute::ForwardedRequest& request = one.request;
        if (request.type == jute::OpCode::Sync)
            leader_.syncFor(one.link);
        else
            write({request.session, request.cxid, request.type, request.body, &one.authinfo, one.link}, {});
    }
}

void Leading::write(const WriteRequest& request, const Origin& origin) {
    if (!leader_.isEstablished()) return; // The state is ending, which disconnects the client.
    const Zxid zxid = history_.lastProposed().next();
    exhausted_ = zxid.counter() == UINT32_MAX;
    if (exhausted_) return;
    if (request.op == jute::OpCode::Reconfig) return reconfigure(request, origin, zxid);
    leader_.propose(common_.now, zxid, prepare(request, origin, zxid));
}

void Leading::sync(const WriteRequest&, const Origin& origin) {
    syncs_[++lastSync_] = origin;
    leader_.syncLocal(lastSync_);
}

void Leading::syncDue(std::uint64_t token) {
    if (const auto due = syncs_.extract(token); !due.empty()) clients_.synced(due.mapped());
}

// --- Membership changes ---

void Leading::announceMembers() {
    const Membership& members = common_.members;
    leader_.setMembers(members.quorum(), config::quorumText(members.newest()),
                       static_cast<std::int64_t>(members.newest().version));
}

// The first leader gives its list a version, so that it overrides the lists with which servers join later. A
// list in which a server calls itself 0.0.0.0 is valid only on that server, and must not replace the others.
void Leading::assignFirstVersion() {
    config::Members members = common_.members.newest();
    const auto isLocal = [](const auto& entry) { return isWildcard(entry.second.quorum.host); };
    if (!common_.config.reconfigEnabled || members.version != 0 ||
        std::ranges::any_of(members.servers, isLocal))
        return;
    members.version = static_cast<std::uint64_t>(Zxid(leader_.epoch(), 0).value);
    common_.members.propose(std::move(members), history_.lastLogged());
    announceMembers();
}

void Leading::reconfigure(WriteRequest request, const Origin& origin, Zxid zxid) {
    std::set<Sid> synced{common_.sid};
    for (const zab::LearnerStatus& learner : leader_.learners())
        if (learner.synced && !learner.observer) synced.insert(learner.sid);

    ReconfigPlan plan = planReconfig(request.body, zxid, common_, synced);
    request.reconfig = &plan.outcome;
    zab::TxnBytes txn = prepare(request, origin, zxid);
    if (isErrorTxn(*txn)) {
        if (plan.problem && common_.config.reconfigEnabled)
            common_.tracer.log(trace::Severity::Warning,
                               Core::tr("rejected a reconfiguration: %1", plan.problem));
        return leader_.propose(common_.now, zxid, std::move(txn));
    }

    leader_.proposeChange(common_.now, zxid, std::move(txn), std::move(plan.change));
    common_.members.propose(std::move(plan.members), history_.lastLogged());
}

// A new leader steps down here if it has completed an earlier leader's change that removes its own vote. If a
// leader proposed its own removal, it hands over to a successor instead.
Sentence Leading::membersChanged() {
    if (!leader_.isEstablished() || common_.members.quorum().isVoter(common_.sid) ||
        common_.config.plantedBug == config::PlantedBug::RemovedLeaderStays)
        return {};
    return Core::tr("the ensemble was reconfigured, and this server is no longer a voting member");
}

// --- Catching up a learner from the log ---
//
// The learner gets a snapshot instead if the log does not continue from its zxid, takes too long to scan, or
// is too large compared with a snapshot (snapshotSizeFactor, as in Apache's LearnerHandler).

void Leading::readMissed(const zab::MissedAsk& wanted) {
    if (!port_.links().contains(wanted.link)) return;
    MissedRange& missed =
        missed_.try_emplace(wanted.link, MissedRange{{wanted.after}, {wanted.after}, common_.now})
            .first->second;
    missed.isMeasured = !wanted.maySnapshot;
    if (wanted.after < missed.next.after)
        missed.next = {wanted.after};
    else if (wanted.after > missed.next.after) // The transactions in between were sent from memory.
        missed.next = {wanted.after, missed.next.log, missed.next.offset};
    common_.store.push(ReadLog{wanted.link, missed.next, missed.isMeasured});
}

void Leading::missedRead(const LogPiece& piece) {
    const auto found = missed_.find(piece.learner);
    if (found == missed_.end()) return;

    MissedRange& missed = found->second;
    missed.next = piece.next;
    if (!missed.isMeasured) {
        missed.bytes += piece.bytes;
        const config::ServerConfig& config = common_.config;
        const double factor = config.snapshotSizeFactor;
        // The learner receives nothing during the scan, and times out after initLimit.
        const bool isLate = common_.now - missed.since > config.tickTime * config.initLimit / 2;
        if (!piece.leadsOn || isLate || factor < 0 ||
            !isCheaperThanSnapshot(missed.bytes, history_.tree(), factor)) {
            missed_.erase(found);
            return leader_.missed(common_.now, piece.learner, {});
        }

        missed.isMeasured = !piece.more;
        if (missed.isMeasured) missed.next = missed.begin;
        common_.store.push(ReadLog{piece.learner, missed.next, missed.isMeasured});
    } else if (piece.kept.empty() && piece.more) {
        common_.store.push(ReadLog{piece.learner, missed.next, true});
    } else {
        leader_.missed(common_.now, piece.learner, piece.kept);
    }
}

// --- Status ---

void Leading::describe(admin::NodeStatus& status, admin::Parts parts) const {
    State::describe(status, parts);
    status.leader = common_.sid;
    if (serving_) {
        status.leaderUptimeMs =
            std::chrono::duration_cast<std::chrono::milliseconds>(common_.now - servingSince_).count();
        // Like Apache, report the new epoch even before its first transaction.
        status.zxid = std::max(status.zxid, Zxid(leader_.epoch(), 0));
    }

    status.pendingSyncs = static_cast<std::int64_t>(syncs_.size());

    for (const zab::LearnerStatus& learner : leader_.learners()) {
        ++status.learners;
        if (!learner.observer) ++status.followers;
        if (learner.synced) {
            if (learner.observer)
                ++status.syncedObservers;
            else
                ++status.syncedFollowers;
        }

        if (!learner.observer || !learner.synced || !parts.has(admin::Part::Configuration)) continue;
        const auto link = port_.links().find(learner.link);
        if (link == port_.links().end()) continue;
        status.observers.push_back({learner.sid, "/" + link->second.address, link->second.since.ms,
                                    learner.received, learner.sent, learner.requests, learner.lastSent});
    }
}

} // namespace zk::server
