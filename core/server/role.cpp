// State transitions: elections, completed disk operations and shutdown.
#include "server/role.h"

#include "base/assert.h"
#include "election/fast_election.h"
#include "election/polled_election.h"
#include "server/overloaded.h"

namespace zk::server {

using trace::ServerState;

namespace {

// A learner may connect before this server knows that it is the leader. This much of its input is buffered.
constexpr std::size_t kEarlyBytes = 64 * 1024;
// How long such a connection is kept. Servers that poll can finish an election a second apart. Without a
// limit, a learner that elected this server before it restarted would wait until initLimit.
constexpr Duration kEarlyLinkTimeout = std::chrono::seconds(2);
// How long an election runs before read-only mode starts. The delay is at least one tick.
constexpr Duration kReadOnlyDelay = std::chrono::seconds(2);

} // namespace

ServerState Role::state() const {
    return std::visit(Overloaded{[](const Looking&) { return ServerState::Looking; },
                                 [](const ReadOnly&) { return ServerState::Looking; },
                                 [](const Standalone&) { return ServerState::Standalone; },
                                 [](const Leading&) { return ServerState::Leading; },
                                 [](const Following& following) {
                                     return following.observes ? ServerState::Observing
                                                               : ServerState::Following;
                                 },
                                 [](const Over& over) { return over.state; }},
                      state_);
}

bool Role::isServing() const {
    if (const auto* const following = as<Following>()) return following->serves;
    return authority() != nullptr;
}

Authority* Role::authority() {
    if (auto* const standalone = as<Standalone>()) return &standalone->authority;
    auto* const leading = as<Leading>();
    return leading != nullptr && leading->authority ? &*leading->authority : nullptr;
}

Sessions* Role::sessions() {
    if (auto* const readOnly = as<ReadOnly>()) return &readOnly->sessions;
    Authority* const decides = authority();
    return decides == nullptr ? nullptr : &decides->sessions;
}

void Role::reportState(ServerState state, Sentence why) {
    common_.tracer.tell(
        trace::StateChanged{state, history_.lastLogged(), history_.currentEpoch(), std::move(why)});
}

void Role::start() {
    unavailableSince_ = common_.now;
    const config::ServerConfig& config = common_.config;
    if (config.standalone()) {
        reportState(ServerState::Standalone);
        state_.emplace<Standalone>(history_, common_);
        return serve();
    }
    history_.writeMembers();
    election::ElectionOptions options;
    options.self = common_.sid;
    options.minInterval = config.minNotificationInterval;
    options.maxInterval = config.maxNotificationInterval;
    options.alwaysWaits = config.electionWay == config::ElectionWay::Patient;
    if (config.electionWay == config::ElectionWay::Polled)
        election_ = std::make_unique<election::PolledElection>(std::move(options), common_.tracer);
    else
        election_ = std::make_unique<election::FastElection>(std::move(options), common_.tracer);
    lookForLeader({});
}

void Role::tick() {
    const Instant now = common_.now;
    if (isOver()) return;
    if (authority() != nullptr) expireSessions();
    if (auto* const readOnly = as<ReadOnly>()) {
        for (const SessionId session : readOnly->sessions.takeExpired(now)) {
            ++common_.counters[Counter::StaleSessionsExpired];
            readOnly->sessions.remove(session);
            clients_.expired(session);
        }
    }
    removeContainers();
    if (election_) election_->tick(now);
    if (auto* const leading = as<Leading>()) leading->leader.tick(now);
    if (auto* const following = as<Following>()) {
        following->learner.tick(now);
        if (following->dialAt <= now) dial();
    }
    if (isLooking() && earlyUntil_ <= now) hangUpAll();
    if (const auto* const looking = as<Looking>(); looking != nullptr && looking->readersAt <= now)
        serveReaders();
}

Instant Role::wakeAt() const {
    if (const auto* const looking = as<Looking>()) return std::min(looking->readersAt, earlyUntil_);
    if (const auto* const readOnly = as<ReadOnly>())
        return std::min(readOnly->sessions.nextExpiry(), earlyUntil_);
    if (const auto* const following = as<Following>()) return following->dialAt;
    if (const Authority* const decides = authority())
        return std::min(decides->sessions.nextExpiry(), decides->reaper.nextAt());
    return kNever;
}

void Role::pump() {
    for (bool more = true; more;) {
        more = common_.members.takeChanged();
        if (more) applyMembers();
        if (election_) more = pumpElection() || more;
        if (is<Leading>()) more = pumpLeader() || more;
        if (is<Following>()) more = pumpLearner() || more;
    }
}

// --- Looking for a leader ---

// Leaves the current role and closes its links.
void Role::leave() {
    ++term_;
    if (isServing()) unavailableSince_ = common_.now;
    if (auto* const leading = as<Leading>())
        for (zab::Persist& duty : leading->leader.take().persist)
            persist(duty);
    hangUpAll();
    snapshots_.stopBeginning();
}

void Role::lookForLeader(Sentence why) {
    if (is<Following>() && !isServing()) ++failedFollows_;
    leave();
    clients_.awaitLeader();
    auto& looking = state_.emplace<Looking>();
    history_.settle();
    ++common_.counters[Counter::LookingCount];
    lookingSince_ = common_.now;
    reportState(ServerState::Looking, std::move(why));
    if (common_.config.readOnlyMode)
        looking.readersAt = common_.now + std::max<Duration>(kReadOnlyDelay, common_.config.tickTime);
    spreadMembers();
    // The last zxid is unknown while the log is being truncated, so the vote has to wait.
    if (!truncating_) election_->start(common_.now, history_.lastLogged(), history_.currentEpoch());
}

void Role::serveReaders() {
    state_.emplace<ReadOnly>(common_.config.tickTime);
    clients_.serve(Service::Readers);
    common_.tracer.log(trace::Severity::Warning, Core::tr("no leader found; switching to read-only mode"));
}

void Role::endReadOnly() {
    if (is<ReadOnly>()) clients_.dropAll();
}

bool Role::pumpElection() {
    election::Ready ready = election_->take();
    for (election::Outgoing& one : ready.send)
        common_.ready.election.push_back({one.to, election::encode(one.notification)});
    common_.ready.connectElectionPeers = common_.ready.connectElectionPeers || ready.connectAll;
    common_.ready.wakeAt = std::min(common_.ready.wakeAt, ready.wakeAt);
    if (ready.undone && !isLooking() && !isServing()) {
        lookForLeader(
            Core::tr("the votes that elected server %1 as leader have changed", election_->vote().leader));
        return true;
    }
    if (!ready.decided || !isLooking() || truncating_) return false;
    common_.measures.add(Summary::ElectionTime, common_.now - lookingSince_);
    // This server was an observer without a log. As a voter, it must have its data on disk.
    if (history_.lacksLog() && common_.members.votes()) {
        snapshots_.abandon();
        history_.save();
    }
    if (ready.decided->state == ServerState::Leading)
        lead();
    else
        follow(*ready.decided);
    return true;
}

void Role::electionMessage(Sid from, std::string_view payload) {
    if (!election_) return;
    const auto notification = election::decodeNotification(payload);
    if (notification) {
        adoptMembersFromVote(from, notification->config);
        election_->receive(common_.now, from, *notification);
        return;
    }
    common_.tracer.log(trace::Severity::Warning,
                       Core::tr("invalid election message from server %1: %2", from, notification.error()));
}

void Role::electionUndelivered(Sid to) {
    if (election_) election_->unreachable(common_.now, to);
}

void Role::electionConnected(Sid peer) {
    if (election_) election_->reachable(peer);
}

// --- Starting and stopping service ---

void Role::serve() {
    Measures& measures = common_.measures;
    const Duration unavailable = common_.now - unavailableSince_;
    if (!is<Standalone>()) measures.add(Summary::UnavailableTime, unavailable);
    if (is<Leading>()) measures.add(Summary::LeaderUnavailableTime, unavailable);
    if (const auto* const following = as<Following>())
        measures.add(state() == ServerState::Observing ? Summary::ObserverSyncTime
                                                       : Summary::FollowerSyncTime,
                     common_.now - following->since);
    failedFollows_ = 0;
    failedTruncations_ = 0;
    servingSince_ = common_.now;
    // With leaderServes=no, a leader accepts no clients.
    if (!is<Leading>() || common_.config.leaderServes) clients_.serve(Service::Everybody);
    common_.tracer.tell(trace::Serving{history_.currentEpoch()});
}

void Role::end(ServerState state, Sentence why) {
    leave();
    clients_.dropAll();
    election_.reset();
    state_.emplace<Over>(state);
    clients_.serve(Service::Over);
    reportState(state, std::move(why));
}

void Role::stop() {
    end(ServerState::Stopped, {});
}

void Role::crash(Sentence why) {
    common_.tracer.log(trace::Severity::Error, why);
    ++common_.counters[Counter::UnrecoverableErrorCount];
    end(ServerState::Crashed, std::move(why));
}

// --- The disk ---

// Performs a disk operation that Zab requested.
void Role::persist(zab::Persist& duty) {
    std::visit(Overloaded{[&](zab::Append& append) {
                              // The transaction is already in History, from propose() or keep().
                              history_.log(append.entry.zxid, std::move(append.entry.txn), logs());
                          },
                          [&](zab::Truncate& truncate) {
                              truncating_ = true;
                              snapshots_.abandon(); // The tree is about to be replaced.
                              common_.store.push(TruncateLog{truncate.last});
                          },
                          [&](zab::InstallSnapshot& snapshot) { install(snapshot.zxid); },
                          [&](zab::SetAcceptedEpoch& set) { history_.setAcceptedEpoch(set.epoch); },
                          [&](zab::SetCurrentEpoch& set) { history_.setCurrentEpoch(set.epoch); }},
               duty);
}

// Installs the tree that the leader sent: in memory at once, and on disk before any later transaction.
void Role::install(Zxid zxid) {
    auto* const following = as<Following>();
    ZK_ASSERT(following != nullptr && following->sink.done());
    snapshots_.abandon();
    history_.install(following->sink.finish(zxid));
    common_.store.after([this, term = term_, zxid] {
        common_.store.setDurable(zxid);
        common_.tracer.tell(trace::SnapshotTaken{zxid});
        if (auto* const learning = as<Following>(); learning != nullptr && term == term_)
            learning->learner.installed(common_.now, {});
    });
}

// Logs the disk's warnings and crashes if it failed. Returns true if the server is still alive.
bool Role::survives(Performed& performed) {
    for (Sentence& warning : performed.warnings)
        common_.tracer.log(trace::Severity::Warning, std::move(warning));
    if (state() == ServerState::Crashed) return false;
    if (!performed.result)
        crash(Core::tr("stopping the server because of a disk error: %1", performed.result.error()));
    return performed.result.has_value();
}

void Role::snapshotStored(Performed performed) {
    if (survives(performed)) snapshots_.backgroundDone();
}

void Role::stored(std::uint64_t batch, Performed performed) {
    if (!survives(performed)) return;
    if (performed.snapshotPending) snapshots_.backgroundBegun();
    common_.measures.batchStored();
    const bool truncated = performed.recovered != nullptr;
    const bool wasToBeCut = truncated || performed.notTruncated;
    if (wasToBeCut) {
        truncating_ = false;
        failedTruncations_ = truncated ? 0 : failedTruncations_ + 1;
    }
    if (truncated) {
        snapshots_.abandon();
        history_.adopt(std::move(*performed.recovered));
        common_.tracer.tell(trace::LogTruncated{history_.lastLogged()});
    }
    common_.store.stored(batch);
    if (isOver()) return;
    if (truncated) common_.store.setDurable(history_.lastLogged());
    const Zxid durable = common_.store.durable();
    if (wasToBeCut && isLooking()) {
        spreadMembers();
        election_->start(common_.now, history_.lastLogged(), history_.currentEpoch());
    }
    if (auto* const leading = as<Leading>()) leading->leader.synced(common_.now, durable);
    for (LogPiece& piece : performed.read)
        missedRead(std::move(piece));
    if (auto* const following = as<Following>()) {
        if (wasToBeCut)
            following->learner.truncated(common_.now, truncated ? Result<void>() : *performed.notTruncated);
        following->learner.synced(common_.now, durable);
    }
    pump(); // A standalone server commits later, in take(), once the next batch has been submitted.
}

// --- Links on the quorum port ---

void Role::quorumAccepted(LinkId link, std::string address) {
    links_[link] = {std::move(address), common_.wall, {}};
    if (auto* const leading = as<Leading>())
        leading->leader.accepted(common_.now, link);
    else if (isLooking())
        earlyUntil_ = std::min(earlyUntil_, common_.now + kEarlyLinkTimeout);
    else
        hangUp(link);
}

void Role::quorumReceived(LinkId link, std::string_view bytes) {
    const auto place = links_.find(link);
    if (place == links_.end()) return;
    auto* const leading = as<Leading>();
    auto* const following = as<Following>();
    if (leading != nullptr)
        leading->leader.received(common_.now, link, bytes);
    else if (following != nullptr && link == following->link)
        following->learner.received(common_.now, bytes);
    else if (place->second.early.size() + bytes.size() <= kEarlyBytes)
        place->second.early += bytes;
    else
        hangUp(link);
    pump(); // Apply committed transactions before the next input.
}

void Role::quorumWritable(LinkId link) {
    if (auto* const leading = as<Leading>()) leading->leader.writable(link);
}

void Role::send(LinkId link, zab::Output output) {
    for (const trace::PacketSent& packet : output.packets)
        common_.tracer.tell(packet);
    common_.ready.quorum.push_back({link, std::move(output.bytes)});
}

void Role::hangUpAll() {
    earlyUntil_ = kNever;
    while (!links_.empty())
        hangUp(links_.begin()->first);
}

void Role::hangUp(LinkId link) {
    if (links_.erase(link) > 0) common_.ready.hangUp.push_back(link);
}

} // namespace zk::server
