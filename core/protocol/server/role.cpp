#include "server/role.h"

#include "election/fast_election.h"
#include "election/polled_election.h"
#include "server/leading.h"
#include "server/looking.h"

#include <algorithm>

namespace zk::server {

using trace::ServerState;

Role::Role(Common& common, TxnHistory& history, Snapshots& snapshots, Clients& clients)
    : common_(common), history_(history), port_(common), context_{common, history, snapshots, clients, port_},
      state_(std::make_unique<State>(context_, ServerState::Looking)) {}

void Role::start() {
    unavailableSince_ = common_.now;
    const config::ServerConfig& config = common_.config;
    if (config.standalone()) {
        reportState(ServerState::Standalone);
        state_ = std::make_unique<Standalone>(context_);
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
    if (election_) election_->tick(common_.now);
    state_->tick();
    if (common_.now >= nextDiskWarning()) warnOfStuckDisk();

    if (!abstention_ || common_.now < abstention_->warnAt) return;
    abstention_->warnAt = kNever;
    common_.tracer.log(
        trace::Severity::Warning,
        Core::tr("this server is not taking part in the election, because its disk has not completed "
                 "earlier writes; check the disk. The server will rejoin when the writes complete"));
}

Instant Role::wakeAt() const {
    return std::min({state_->wakeAt(), nextDiskWarning(), abstention_ ? abstention_->warnAt : kNever});
}

void Role::pump() {
    for (bool more = election_ != nullptr; more;) {
        more = common_.members.takeChanged();
        if (more) applyMembers();
        more = pumpElection() || more;
        more = pumpState() || more;
    }
}

bool Role::pumpElection() {
    election::Ready ready = election_->take();
    for (election::Outgoing& one : ready.send)
        common_.ready.election.push_back({one.to, election::encode(one.notification)});
    common_.ready.connectElectionPeers = common_.ready.connectElectionPeers || ready.connectAll;
    common_.ready.wakeAt = std::min(common_.ready.wakeAt, ready.wakeAt);
    if (ready.undone && !isLooking() && !isServing()) {
        lookForLeader(election::revokedDecisionReason(election_->vote().leader));
        return true;
    }
    if (!ready.decided || !isLooking() || abstention_) return false;
    takeRole(*ready.decided);
    return true;
}

bool Role::pumpState() {
    State::Progress progress = state_->pump();
    if (progress.established) serve();
    if (!progress.ended) return progress.again || progress.established;
    if (progress.hasHigherEpoch) rejectedLeader_ = election_->vote().leader;
    lookForLeader(std::move(progress.ended), progress.successor);
    return true;
}

// --- Transitions ---

void Role::reportState(ServerState state, Sentence why) {
    common_.tracer.tell(
        trace::StateChanged{state, history_.lastLogged(), history_.currentEpoch(), std::move(why)});
}

// Ends the current state and closes its links.
void Role::leave(bool keepIncoming) {
    if (isServing()) unavailableSince_ = common_.now;
    state_->leave();
    port_.hangUpAll(keepIncoming);
    context_.snapshots.cancelPending();
}

// If the last leader has named its successor, no votes are needed.
void Role::lookForLeader(Sentence why, std::optional<Sid> successor) {
    if (isLearner() && !isServing()) ++failures_.follows;
    if (history_.isTruncating()) successor.reset();
    leave(successor == common_.sid);
    context_.clients.awaitLeader();
    state_ = std::make_unique<Looking>(context_);
    history_.settle();
    common_.members.forgetReported();
    ++common_.counters[Counter::LookingCount];
    lookingSince_ = common_.now;
    reportState(ServerState::Looking, std::move(why));
    if (!successor) return abstainUntilStored();

    startElection();
    election_->appoint(*successor);
}

void Role::startElection() {
    propagateMembers();
    if (!abstention_) election_->start(common_.now, history_.claimedZxid(), history_.currentEpoch());
}

// This also waits for a truncation, during which the last zxid is unknown.
void Role::abstainUntilStored() {
    propagateMembers();
    abstention_ = Abstention{common_.now + common_.config.tickTime};
    common_.store.after([this] { endAbstention(); });
}

void Role::endAbstention() {
    if (!abstention_) return; // The server has stopped.
    const Abstention ended = std::exchange(abstention_, std::nullopt).value();
    if (ended.warnAt == kNever)
        common_.tracer.log(trace::Severity::Info,
                           Core::tr("the disk has caught up, so this server joins the election"));

    startElection();
    for (const auto& [from, vote] : ended.votes)
        election_->receive(common_.now, from, vote);
}

void Role::takeRole(const election::Decision& decision) {
    common_.measures.add(Summary::ElectionTime, common_.now - lookingSince_);
    const bool leads = decision.state == ServerState::Leading;
    if (leads && !common_.members.quorum().isVoter(common_.sid)) // It votes only in a reported list.
        return lookForLeader({});

    if (rejectedLeader_ && rejectedLeader_ != decision.vote.leader) forgetRejectedLeader();

    const bool observes = !leads && common_.members.observes(history_.lastLogged());
    // This server was an observer without a log. As a follower or leader, it must have its data on disk.
    if (history_.lacksLog() && !observes) {
        context_.snapshots.abandon();
        history_.save();
    }

    state_->leave();
    if (leads) {
        reportState(ServerState::Leading);
        state_ = std::make_unique<Leading>(context_);
        return;
    }

    port_.hangUpAll();
    const ServerState next = observes ? ServerState::Observing : ServerState::Following;
    reportState(next);
    state_ = std::make_unique<Following>(context_, next, decision.vote.leader, failures_);
}

void Role::serve() {
    const bool leads = state() == ServerState::Leading;
    const Duration unavailable = common_.now - unavailableSince_;
    if (election_) {
        election_->epochAgreed(history_.currentEpoch());
        common_.measures.add(Summary::UnavailableTime, unavailable);
    }
    if (leads) common_.measures.add(Summary::LeaderUnavailableTime, unavailable);
    failures_ = {};
    rejectedLeader_.reset();
    common_.members.forgetReported();
    // With leaderServes=no, a leader accepts no clients.
    if (!leads || common_.config.leaderServes) context_.clients.serve(Service::Everybody);
    common_.tracer.tell(trace::Serving{history_.currentEpoch()});

    // Before now, the tree may have contained transactions that were never committed.
    if (state_->logs()) context_.snapshots.beginFirstIfDue();
}

// The next leader learns this server's epoch only if this server is among the first to connect, so it must
// not back off.
void Role::forgetRejectedLeader() {
    rejectedLeader_.reset();
    failures_.follows = 0;
}

void Role::end(ServerState state, Sentence why) {
    leave(false);
    context_.clients.dropAll();
    election_.reset();
    abstention_.reset();
    state_ = std::make_unique<State>(context_, state);
    context_.clients.serve(Service::Over);
    reportState(state, std::move(why));
}

void Role::stop() {
    end(ServerState::Stopped, {});
}

// --- The server's condition ---

admin::Condition Role::condition() const {
    const bool diskStuck = diskWriteAge() >= stuckDiskThreshold();
    if (context_.clients.isServed()) return {std::nullopt, diskStuck};
    return {whyNotServing(diskStuck), diskStuck};
}

admin::NotServing Role::whyNotServing(bool diskStuck) const {
    using admin::NotServing;
    if (isServing()) {
        if (!isLearner()) return NotServing::LeaderServesNo;
        return state() == ServerState::Following ? NotServing::FollowerBehind : NotServing::ObserverBehind;
    }
    if (diskStuck) return NotServing::WaitingForDisk;
    if (rejectedLeader_) return NotServing::HigherEpoch;
    if (isLooking() && history_.lacksData()) return NotServing::LostData;
    return isLooking() ? NotServing::Looking : NotServing::Synchronising;
}

std::chrono::milliseconds Role::diskWriteAge() const {
    return std::chrono::floor<std::chrono::milliseconds>(common_.now -
                                                         std::min(common_.now, common_.diskBusySince));
}

Duration Role::stuckDiskThreshold() const {
    return std::max<Duration>(common_.config.tickTime, common_.config.fsyncWarning);
}

Instant Role::nextDiskWarning() const {
    if (common_.diskBusySince == kNever) return kNever;
    if (warnedOfDiskAt_) return *warnedOfDiskAt_ + std::chrono::minutes(1);
    return common_.diskBusySince + stuckDiskThreshold();
}

void Role::warnOfStuckDisk() {
    warnedOfDiskAt_ = common_.now;
    common_.tracer.log(
        trace::Severity::Warning,
        Core::tr("a write to this server's disk has been in progress for %1 ms; check the disk",
                 diskWriteAge().count()));
}

// --- The disk ---

// Logs the disk's warnings and crashes if it failed. Returns true if the server is still alive.
bool Role::checkDiskResult(Performed& performed) {
    for (Sentence& warning : performed.warnings)
        common_.tracer.log(trace::Severity::Warning, std::move(warning));
    if (state() == ServerState::Crashed) return false;
    if (performed.result) return true;
    Sentence why = Core::tr("stopping the server because of a disk error: %1", performed.result.error());
    common_.tracer.log(trace::Severity::Error, why);
    ++common_.counters[Counter::UnrecoverableErrorCount];
    end(ServerState::Crashed, std::move(why));
    return false;
}

void Role::snapshotStored(Performed performed) {
    // Nothing depends on a snapshot that an operator or the start has requested, so only the request fails.
    const bool failsRequest = !performed.result && context_.snapshots.isRequested();
    if (failsRequest) {
        performed.warnings.push_back(Core::tr("cannot write a snapshot: %1", performed.result.error()));
        performed.result = Result<void>();
    }

    if (!checkDiskResult(performed)) return;
    failsRequest ? context_.snapshots.backgroundFailed() : context_.snapshots.backgroundDone();
}

void Role::stored(std::uint64_t batch, Performed performed) {
    if (!checkDiskResult(performed)) return;
    if (performed.snapshotPending) context_.snapshots.backgroundBegun();
    common_.measures.batchStored();
    common_.diskBusySince = kNever;
    warnedOfDiskAt_.reset();

    const bool truncated = performed.recovered != nullptr;
    if (truncated || performed.notTruncated) {
        history_.truncationEnded();
        failures_.truncations = truncated ? 0 : failures_.truncations + 1;
    }
    if (truncated) {
        context_.snapshots.abandon();
        history_.adopt(std::move(*performed.recovered));
        common_.tracer.tell(trace::LogTruncated{history_.lastLogged()});
    }

    common_.store.stored(batch);
    if (isOver()) return;
    if (truncated) common_.store.setDurable(history_.lastLogged());
    state_->stored(performed);
    pump(); // A standalone server commits later, in take(), once the next batch has been submitted.
}

// --- Other servers ---

void Role::electionMessage(Sid from, std::string_view payload) {
    if (!election_) return;
    const auto notification = election::decodeNotification(payload);
    if (notification) {
        adoptMembersFromVote(from, notification->config);
        notePendingFromVote(from, *notification);
        if (!abstention_)
            election_->receive(common_.now, from, *notification);
        else if (everyone_.contains(from))
            abstention_->votes[from] = *notification;
        return;
    }
    common_.tracer.log(trace::Severity::Warning,
                       Core::tr("invalid election message from server %1: %2", from, notification.error()));
}

void Role::electionUndelivered(Sid to) {
    if (!election_) return;
    if (rejectedLeader_ == to) {
        if (isLearner())
            lookForLeader(Core::tr("lost the election connection to the leader (server %1)", to));
        forgetRejectedLeader();
    }

    election_->unreachable(common_.now, to);
    if (abstention_) abstention_->votes.erase(to);
    if (isLooking()) common_.members.forgetReportedBy(to);
}

void Role::electionConnected(Sid peer) {
    if (election_) election_->reachable(peer);
}

void Role::quorumAccepted(LinkId link, std::string address) {
    port_.accepted(link, std::move(address));
    state_->linkAccepted(link);
}

void Role::quorumReceived(LinkId link, std::string_view bytes) {
    if (!port_.links().contains(link)) return;
    state_->linkReceived(link, bytes);
    pump(); // Apply committed transactions before the next input.
}

void Role::quorumClosed(LinkId link, const Sentence& why) {
    if (port_.closed(link)) state_->linkClosed(link, why);
}

// --- Membership changes ---

// Passes the current members to the driver and the election. Returns true if more than their version differs.
bool Role::propagateMembers() {
    const Membership& members = common_.members;
    const std::map<Sid, config::Server>& everyone = common_.ready.members.emplace(members.everyone());
    common_.ready.pendingElection = members.pendingElectionAddresses();

    std::set<Sid> sids;
    for (const auto& [sid, server] : everyone)
        sids.insert(sid);
    const Quorum quorum = members.electionQuorum();
    election_->setMembers(quorum, std::move(sids), members.voteText());
    election_->setCommittedVoters(members.agreed().quorum());

    const auto isSame = [](const auto& one, const auto& other) {
        return one.first == other.first && one.second.election == other.second.election;
    };
    const bool differs = quorum != quorum_ || !std::ranges::equal(everyone, everyone_, isSame);
    quorum_ = quorum;
    everyone_ = everyone;
    return differs;
}

// The server keeps its state, or starts an election if the change affects it.
void Role::applyMembers() {
    history_.saveMembers();
    const bool differs = propagateMembers();
    if (Sentence advice = common_.members.takeOutdatedConfigWarning())
        common_.tracer.log(trace::Severity::Warning, std::move(advice));
    if (Sentence why = state_->membersChanged())
        lookForLeader(std::move(why));
    else if (isLooking() && differs)
        startElection();
}

// Adopts a newer member list from a vote, so that a server that missed a reconfiguration finds the others. A
// learner gets the list from its leader instead, in order with the transactions.
void Role::adoptMembersFromVote(Sid from, const std::string& text) {
    Membership& ours = common_.members;
    const std::string sameVersion =
        "version=" + hex(static_cast<std::int64_t>(ours.agreed().version)).substr(2);
    if (isLearner() || text.ends_with(sameVersion)) return;
    auto members = config::parseMembers(text);
    if (!members || members->servers.empty() || members->version <= ours.agreed().version) return;
    if (!ours.quorum().isVoter(from) && !ours.isOurs(*members)) return; // It belongs to another ensemble.
    if (!isLooking()) lookForLeader(Core::tr("server %1 reported that the ensemble was reconfigured", from));
    ours.agree(std::move(*members));
    history_.writeMembers();
    if (ours.takeChanged()) applyMembers();
}

// A reported list makes the election harder to win. So it counts only if its candidate is ahead of this
// server, and only while its sender is reachable. Otherwise, an abandoned change could block a healthy
// majority.
void Role::notePendingFromVote(Sid from, const election::Notification& notification) {
    const election::Vote& vote = notification.vote;
    Membership& members = common_.members;
    if (!isLooking() ||
        std::pair(vote.peerEpoch, vote.zxid) <= std::pair(history_.currentEpoch(), history_.lastLogged()) ||
        !members.agreed().quorum().isVoter(from))
        return;
    members.noteReported(from, notification.config);
    if (members.takeChanged()) applyMembers();
}

} // namespace zk::server
