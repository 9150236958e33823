#include "server/following.h"

#include "base/assert.h"
#include "base/error_message.h"

#include <algorithm>

namespace zk::server {

namespace {

// A leader may finish the election after its followers, and an Apache leader only starts listening then.
constexpr Duration kDialDelay = std::chrono::milliseconds(20), kDialTimeout = std::chrono::milliseconds(1200);
// Back-off after failed attempts to follow: kRetryDelay for each after the first, at most kRetryLimit.
constexpr Duration kRetryDelay = std::chrono::milliseconds(50), kRetryLimit = std::chrono::seconds(1);

} // namespace

// After a failed truncation, this server needs a snapshot. A Vivarium leader sends one if the offer is
// withdrawn, and labels it so that it safely replaces the log. An Apache leader repeats the TRUNC, and sends
// a snapshot only if this server then reports an empty log.
Following::Following(const StateContext& context, trace::ServerState state, Sid leader, Failures failures)
    : State(context, state), leader_(leader), since_(common_.now), sink_(treeOptions(common_.config)),
      learner_(common_.now, learnerOptions(failures),
               failures.truncations > 1 ? Zxid() : history_.claimedZxid(), history_.currentEpoch(),
               history_.acceptedEpoch(), sink_, common_.tracer),
      dialAt_(common_.now) {
    const config::ServerConfig& config = common_.config;
    const int limit = config.connectToLearnerMasterLimit;
    if (failures.follows > 1) dialAt_ += std::min(kRetryDelay * (failures.follows - 1), kRetryLimit);
    dialUntil_ =
        dialAt_ + std::min<Duration>(kDialTimeout, config.tickTime * (limit > 0 ? limit : config.initLimit));
    if (dialAt_ == common_.now) dial();
}

zab::LearnerOptions Following::learnerOptions(Failures failures) const {
    const config::ServerConfig& config = common_.config;
    zab::LearnerOptions options;
    options.self = common_.sid;
    options.leader = leader_;
    options.observer = kind() == trace::ServerState::Observing;
    options.offersTruncation = config.offersTruncation && failures.truncations == 0;
    options.configVersion = static_cast<std::int64_t>(common_.members.agreed().version);
    options.tick = config.tickTime;
    options.initLimit = config.initLimit;
    options.syncLimit = config.syncLimit;
    options.packetDataLimit = packetDataLimit();
    options.inputLimit = config.buffers.diskBacklog;
    return options;
}

void Following::tick() {
    learner_.tick(common_.now);
    if (dialAt_ <= common_.now) dial();
}

Sentence Following::membersChanged() {
    const Membership& members = common_.members;
    if (!members.isChanging()) port_.hangUpIncoming();
    if (serving_ && !members.quorum().isVoter(leader_) &&
        common_.config.plantedBug != config::PlantedBug::RemovedLeaderStays)
        return Core::tr("the ensemble was reconfigured, and the leader is no longer a voting member");
    const bool observes = members.observes(history_.lastLogged());
    if (observes == (kind() == trace::ServerState::Observing)) return {};
    return observes ? Core::tr("the ensemble was reconfigured, and this server is now an observer")
                    : Core::tr("the ensemble was reconfigured, and this server is no longer an observer");
}

void Following::describe(admin::NodeStatus& status, admin::Parts parts) const {
    State::describe(status, parts);
    status.leader = leader_;
}

// --- The link to the leader ---

void Following::dial() {
    dialAt_ = kNever;
    linkUp_ = false;
    link_ = port_.dial(leader_);
}

// A pending change may make this server the leader, and another learner may learn that first.
void Following::linkAccepted(LinkId link) {
    if (!common_.members.isChanging()) port_.hangUp(link);
}

void Following::linkConnected(LinkId link) {
    if (link != link_) return;
    linkUp_ = true;
    learner_.connected(common_.now);
}

void Following::linkReceived(LinkId link, std::string_view bytes) {
    if (link == link_)
        learner_.received(common_.now, bytes);
    else
        port_.bufferEarlyInput(link, bytes);
}

void Following::linkClosed(LinkId link, const Sentence& why) {
    if (link != link_) return;
    const Instant again = common_.now + kDialDelay;
    if (!linkUp_ && again < dialUntil_)
        dialAt_ = again;
    else
        learner_.closed(common_.now, why);
}

State::Progress Following::pump() {
    zab::LearnerReady ready = learner_.take();
    if (const auto queued = persistAll(ready); !queued) return {.ended = queued.error().sentence()};
    if (!ready.sendNow.empty()) port_.send(link_, std::move(ready.sendNow));
    if (!ready.sendAfterSync.empty()) port_.sendAfterSync(link_, std::move(ready.sendAfterSync));

    commitAndSync(ready.committed, ready.syncs);
    if (serving_ && !ready.failed) serveOnlyRecentData();
    if (ready.established) {
        history_.activateMembers(std::max(history_.lastProcessed(), Zxid(history_.currentEpoch(), 0)));
        serving_ = true;
        const bool observes = kind() == trace::ServerState::Observing;
        common_.measures.add(observes ? Summary::ObserverSyncTime : Summary::FollowerSyncTime,
                             common_.now - since_);
    }

    for (const jute::RevalidateReply& reply : ready.revalidated)
        if (const auto asked = revalidating_.extract(reply.session); !asked.empty())
            clients_.opened(asked.mapped(), reply.valid);

    return {!ready.persist.empty() || !ready.committed.empty() || ready.agreedEpoch.has_value(),
            ready.established, std::move(ready.failed), ready.successor, ready.hasHigherEpoch};
}

// A stale learner keeps following, because the quorum may need its acknowledgements.
void Following::serveOnlyRecentData() {
    if (learner_.isStale() && clients_.isServed()) {
        common_.tracer.log(
            trace::Severity::Warning,
            Core::tr("this server is more than syncLimit behind the leader, so it accepts no clients "
                     "until it has caught up; check its disk and its network connection"));
        clients_.dropAll();
    } else if (!learner_.isStale() && !clients_.isServed()) {
        common_.tracer.log(trace::Severity::Info,
                           Core::tr("this server has caught up with the leader, and accepts clients again"));
        clients_.serve(Service::Everybody);
    }
}

// --- The disk ---

void Following::endTurn(bool) {
    learner_.setDisk(common_.diskBusySince, common_.store.bytes() >= common_.config.buffers.diskBacklog);
    if (learner_.isPaused()) common_.ready.pausedLink = link_;
}

Result<void> Following::persistAll(zab::LearnerReady& ready) {
    for (zab::Persist& duty : ready.persist) {
        const auto* const append = std::get_if<zab::Append>(&duty);
        if (append != nullptr && !history_.keep(append->entry))
            return makeError(
                Core::tr("cannot decode transaction %1 from the leader", hex(append->entry.zxid)));

        if (std::holds_alternative<zab::SetCurrentEpoch>(duty)) { // This is the position of NEWLEADER.
            if (auto members = config::parseMembers(ready.members))
                common_.members.adoptFromLeader(std::move(*members), history_.lastLogged());
            else
                common_.tracer.log(trace::Severity::Warning, members.error().sentence());
        }

        if (const auto* const snapshot = std::get_if<zab::InstallSnapshot>(&duty))
            install(snapshot->zxid);
        else
            persist(duty);
    }
    return {};
}

// Installs the tree that the leader sent: in memory at once, and on disk before any later transaction.
void Following::install(Zxid zxid) {
    ZK_ASSERT(sink_.done());
    snapshots_.abandon();
    history_.install(sink_.finish(zxid));
    common_.store.after([this, &common = common_, &port = port_, term = port_.term(), zxid] {
        common.store.setDurable(zxid);
        common.tracer.tell(trace::SnapshotTaken{zxid});
        if (term == port.term()) learner_.installed(common.now, {}); // Otherwise this object is gone.
    });
}

void Following::stored(Performed& performed) {
    if (performed.recovered) learner_.truncated(common_.now, {});
    if (performed.notTruncated) learner_.truncated(common_.now, *performed.notTruncated);
    learner_.synced(common_.now, common_.store.durable());
}

// --- Requests ---

void Following::reopenSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) {
    ++common_.counters[Counter::RevalidateCount];
    revalidating_[session] = connection;
    learner_.revalidate(session, timeoutMs);
    if (kind() != trace::ServerState::Observing) return;

    // An observer receives no proposals, so it cannot know whether the session has writes in flight. After
    // the revalidation, the leader accepts none from other servers, and responds to a sync after the earlier
    // ones.
    syncs_.emplace_back(session);
    resuming_.insert(session);
    forward(
        {session, 0, jute::OpCode::Sync, jute::encode(jute::PathRecord{"/"}), &kNoIdentities, kOwnerSelf});
}

jute::ErrorCode Following::touch(SessionId session, std::int32_t timeoutMs) {
    learner_.touch(session, timeoutMs);
    return jute::ErrorCode::Ok;
}

std::size_t Following::forward(const WriteRequest& request) {
    return learner_.forward({request.session, request.cxid, request.op, std::string(request.body)},
                            *request.identities);
}

void Following::write(const WriteRequest& request, const Origin& origin) {
    const std::size_t bytes = forward(request);
    writes_[request.session].push_back({request.cxid, origin, bytes});
    writeBytes_ += bytes;
    ++writeCount_;
}

void Following::sync(const WriteRequest& request, const Origin& origin) {
    syncs_.emplace_back(origin);
    forward(request);
}

void Following::syncDue(std::uint64_t) {
    if (syncs_.empty()) return;
    const auto due = syncs_.front();
    syncs_.pop_front();
    if (const auto* const origin = std::get_if<Origin>(&due)) return clients_.synced(*origin);

    const SessionId session = std::get<SessionId>(due);
    resuming_.erase(resuming_.find(session));
    clients_.resumeAfterEarlierWrites(session);
}

Origin Following::applied(const jute::Txn& txn, const TxnHistory::Waiting&) {
    ++common_.counters[Counter::LearnerCommitReceivedCount];
    common_.measures.applied(txn, false, true);
    const auto place = writes_.find(txn.header.clientId);
    if (place == writes_.end()) return {};

    std::deque<Write>& writes = place->second;
    Origin origin;
    if (writes.front().cxid == txn.header.cxid) {
        origin = writes.front().origin;
        writeBytes_ -= writes.front().bytes;
        --writeCount_;
        writes.pop_front();
    }

    if (writes.empty() || txn.header.type == static_cast<std::int32_t>(jute::OpCode::CloseSession)) {
        for (const Write& abandoned : writes)
            writeBytes_ -= abandoned.bytes;
        writeCount_ -= std::ssize(writes);
        writes_.erase(place);
    }
    return origin;
}

} // namespace zk::server
