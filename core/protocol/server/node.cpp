// The server's turn: what the driver feeds in goes to the parts, and what they want done comes out.
#include "server/node_impl.h"

#include <algorithm>

namespace zk::server {

Node::Impl::Impl(config::ServerConfig config, Recovered recovered, std::uint64_t seed, trace::Sink& sink)
    : common(std::move(config), seed, sink), history(common, std::move(recovered)),
      snapshots(common, history), role(common, history, snapshots, clients),
      clients(common, history, role, [this](std::string_view bytes) { return word(bytes); }) {}

void Node::Impl::start(Instant now, WallTime wall) {
    common.setTime(now, wall);
    common.tracer.tell(trace::Started{});
    common.startedAt = now;
    startedWall = wall;
    clients.start();
    snapshots.start();
    role.start();
}

void Node::Impl::tick(Instant now, WallTime wall) {
    common.setTime(now, wall);
    if (role.isOver()) return;
    role.tick();
    snapshots.tick();
    clients.tick();
}

Instant Node::Impl::wakeAt() const {
    if (role.isOver()) return kNever;
    return std::min({common.ready.wakeAt, role.wakeAt(), snapshots.wakeAt(), clients.wakeAt()});
}

// Transactions alone may wait for more of them, for flushDelay since the first; whatever else there is goes
// at once.
bool Node::Impl::holdsForFlush() {
    const config::ServerConfig& config = common.config;
    if (config.flushDelay.count() == 0 || !common.store.holdsOnlyTransactions()) return false;
    if (config.maxBatchSize > 0 && common.store.size() >= static_cast<std::size_t>(config.maxBatchSize))
        return false;
    if (common.store.bytes() >= config.buffers.diskBatch) return false;
    const Instant until = common.measures.firstQueued() + config.flushDelay;
    if (until <= common.now) return false;
    common.ready.wakeAt = std::min(common.ready.wakeAt, until);
    return true;
}

// Hands the next batch to the disk, where there is one and the disk is free.
bool Node::Impl::handsBatch() {
    if (!common.store.ready() || role.state() == trace::ServerState::Crashed || holdsForFlush()) return false;
    Ready& ready = common.ready;
    ready.store = common.store.take(static_cast<std::size_t>(common.config.maxBatchSize),
                                    common.config.buffers.diskBatch);
    ready.storeBatch = common.store.batch();
    common.diskBusySince = common.now;
    common.measures.batchTaken(static_cast<std::size_t>(
        std::count_if(ready.store.begin(), ready.store.end(),
                      [](const StoreDuty& duty) { return std::holds_alternative<AppendTxn>(duty); })));
    return true;
}

Ready Node::Impl::take() {
    common.ready.wakeAt = kNever;
    role.pump();
    clients.resumeThrottled();
    role.current().endTurn(handsBatch());
    common.ready.wakeAt = wakeAt();
    clients.continueListings();
    if (common.audit) clients.releaseUnheldResponses();
    // What was committed or answered just now may have made room for them.
    common.ready.again = common.ready.again || clients.canResumeThrottled();
    for (ClientLink* const link : common.ready.dirty)
        link->dirty = false;
    return std::exchange(common.ready, {});
}

Node::Node(config::ServerConfig config, Recovered recovered, std::uint64_t seed, trace::Sink& sink)
    : impl_(std::make_unique<Impl>(std::move(config), std::move(recovered), seed, sink)) {}
Node::~Node() = default;

void Node::start(Instant now, WallTime wall) {
    impl_->start(now, wall);
}
void Node::tick(Instant now, WallTime wall) {
    impl_->tick(now, wall);
}
void Node::accepted(ClientLink& link) {
    impl_->clients.accepted(link);
}
void Node::secured(ClientLink& link, const std::string* subject) {
    impl_->clients.secured(link, subject);
}
std::size_t Node::received(ClientLink& link, std::string_view bytes) {
    return impl_->clients.received(link, bytes);
}
void Node::clientActive(ClientLink& link) {
    impl_->clients.clientActive(link);
}
void Node::outputReleased(ClientLink& link) {
    impl_->clients.outputReleased(link);
}
void Node::saslStepped(std::uint64_t connection, const Result<std::optional<std::string>>& result) {
    impl_->clients.saslStepped(connection, result);
}
void Node::setDefaultRealm(std::string realm) {
    impl_->clients.setDefaultRealm(std::move(realm));
}
void Node::closed(ClientLink& link) {
    impl_->clients.closed(link);
}
void Node::setProbe(RequestProbe* probe) {
    impl_->clients.setProbe(probe);
}
void Node::expireSession(SessionId session) {
    impl_->role.current().expireSession(session);
}
void Node::electionMessage(Sid from, std::string_view payload) {
    impl_->role.electionMessage(from, payload);
}
void Node::electionUndelivered(Sid to) {
    impl_->role.electionUndelivered(to);
}
void Node::electionConnected(Sid peer) {
    impl_->role.electionConnected(peer);
}
void Node::quorumAccepted(LinkId link, std::string address) {
    impl_->role.quorumAccepted(link, std::move(address));
}
void Node::quorumConnected(LinkId link) {
    impl_->role.current().linkConnected(link);
}
void Node::quorumReceived(LinkId link, std::string_view bytes) {
    impl_->role.quorumReceived(link, bytes);
}
void Node::quorumWritable(LinkId link) {
    impl_->role.current().linkWritable(link);
}
void Node::quorumClosed(LinkId link, const Sentence& why) {
    impl_->role.quorumClosed(link, why);
}
void Node::stored(std::uint64_t batch, Performed performed) {
    impl_->role.stored(batch, std::move(performed));
}
void Node::snapshotStored(Performed performed) {
    impl_->role.snapshotStored(std::move(performed));
}
void Node::stop() {
    impl_->role.stop();
}
Ready Node::take() {
    return impl_->take();
}
trace::ServerState Node::state() const {
    return impl_->role.state();
}
bool Node::serving() const {
    return impl_->role.isServing();
}
admin::Condition Node::condition() const {
    return impl_->role.condition();
}
Zxid Node::lastZxid() const {
    return impl_->history.tree().lastZxid();
}
std::int64_t Node::epoch() const {
    return impl_->history.currentEpoch();
}
std::uint64_t Node::configVersion() const {
    return impl_->common.config.standalone() ? 0 : impl_->common.members.agreed().version;
}
admin::NodeStatus Node::status(admin::Parts parts) const {
    return impl_->status(parts);
}
Buffered Node::buffered() const {
    Buffered buffered = impl_->clients.buffered();
    buffered.writes = impl_->role.writeBytes();
    buffered.diskBacklog = impl_->common.store.bytes();
    buffered.committedLog = impl_->history.committedLogBytes();
    buffered.learnerQueue = impl_->role.current().learnerQueueBytes();
    return buffered;
}
Node::Commanded Node::command(const admin::CommandRequest& request) {
    return impl_->command(request);
}
void Node::takeSnapshot(std::function<void(std::optional<Zxid>)> done) {
    auto told = [&common = impl_->common, done = std::move(done)](std::optional<Zxid> zxid) {
        if (!zxid) ++common.counters[Counter::SnapshotErrorCount];
        done(zxid);
    };
    if (impl_->role.isServing())
        impl_->snapshots.write(std::move(told));
    else
        told({});
}
void Node::onReset(std::function<void()> reset) {
    impl_->resetDriver = std::move(reset);
}
void Node::onStatus(std::function<void(admin::NodeStatus&, admin::Parts)> complete) {
    impl_->completeStatus = std::move(complete);
}
const tree::DataTree& Node::tree() const {
    return impl_->history.tree();
}

} // namespace zk::server
