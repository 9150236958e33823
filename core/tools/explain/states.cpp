// Follows one server's state through its log, which may start and end anywhere.
#include "explain/servers.h"

#include <algorithm>

namespace zk::explain {

namespace {

using trace::ServerState;

// Another thread logs the votes, so the state in a vote can be out of date for this long.
constexpr std::chrono::seconds kStaleStateTime{2};
// A server that has joined a quorum may refuse clients for this long while it finishes loading.
constexpr std::chrono::minutes kStartupTime{1};

bool showsState(const Entry& entry) {
    return (entry.state && entry.state != ServerState::Crashed) || entry.kind == Kind::Starting ||
           entry.kind == Kind::Serving || entry.kind == Kind::VoteSent || entry.kind == Kind::VoteReceived;
}

// A server without a leader logs such a message at least once per minute.
bool showsElection(const Entry& entry) {
    return showsState(entry) || changesState(entry.kind) || entry.kind == Kind::NotServing ||
           entry.kind == Kind::ElectionDialFailed;
}

// Returns true for each entry around which election messages were only counted, so that their times are
// unknown.
std::vector<bool> coveredByRepetitions(const std::vector<Entry>& entries) {
    std::vector<bool> covered(entries.size());
    std::optional<LogTime> since;
    for (std::size_t index = entries.size(); index-- > 0;) {
        const Entry& entry = entries[index];
        if (changesState(entry.kind)) since.reset();
        if (entry.time && entry.count > 1 && showsElection(entry))
            since = std::min(since.value_or(*entry.time),
                             *entry.time - kQuietTime * static_cast<std::int64_t>(entry.count));
        covered[index] = since && entry.time > since;
    }
    return covered;
}

class StateTracker {
  public:
    StateTracker(Server& server, const std::vector<Server>& all) : server_(server), all_(all) {}

    void run() {
        server_.omitsStates = std::ranges::none_of(server_.entries, showsState);
        const std::vector<bool> isCovered = coveredByRepetitions(server_.entries);

        for (std::size_t index = 0; index < server_.entries.size(); ++index) {
            Entry& entry = server_.entries[index];
            server_.statuses.push_back(status_);
            if (!isCovered[index] && omitsRecovery(entry)) entry.followsGap = true;
            if (entry.followsGap) skipGap();
            if (showsElection(entry)) lastElection_ = entry.time;

            takeState(entry);
            take(entry, index);
            takeConnection(entry, index);
            updateOutage(entry);
            if (server_.statuses.back().hasJoined != true && status_.hasJoined == true) takeJoining(index);
        }
        server_.statuses.push_back(status_);
    }

  private:
    // The transactions that a learner has received are committed once it serves.
    void takeJoining(std::size_t index) {
        server_.joinings.push_back(index);

        for (std::size_t at = index + 1; at-- > 0;) {
            const Entry& entry = server_.entries[at];
            if (entry.kind == Kind::Synchronising && entry.vote.zxid != Zxid() && server_.entries[index].time)
                server_.committed[server_.entries[index].time.value()] = entry.vote.zxid;
            if (entry.kind == Kind::Synchronising || entry.kind == Kind::State || entry.followsGap) return;
        }
    }

    // Returns true if a server without a leader would have logged more before this entry, so lines are
    // missing.
    bool omitsRecovery(const Entry& entry) const {
        const bool endsSynchronisation = status_.state != ServerState::Looking && entry.kind == Kind::Serving;
        if (status_.hasJoined != false || status_.isDown() || endsSynchronisation || !lastElection_)
            return false;
        return entry.time >
               *lastElection_ + (entry.kind == Kind::SessionOpened ? 2 * kStartupTime : kQuietTime);
    }

    // Other messages than those of an election do not show that an outage has continued.
    void skipGap() {
        if (isInOutage()) server_.outages.back().to = std::max(server_.outages.back().from, lastElection_);
        forget();
    }

    bool isInOutage() const {
        return !server_.outages.empty() && server_.outages.back().end == Outage::End::EndOfLog;
    }

    // Call this if the log does not show what has happened, or whether an outage has ended.
    void forget() {
        if (isInOutage()) server_.outages.back().end = Outage::End::Gap;
        status_ = {};
        votes_.clear();
        ownVote_.reset();
        lastLeader_.reset();
        isSynchronising_ = false;
        learners_.reset();
    }

    void takeState(const Entry& entry) {
        if (!entry.state || entry.state == status_.state) return;
        if (entry.state == ServerState::Stopped && status_.state == ServerState::Crashed) return;
        const bool isHint = entry.kind == Kind::VoteReceived;
        const bool isSettled = entry.time && changedAt_ && *entry.time - *changedAt_ > kStaleStateTime;
        const bool endsElection = status_.state == ServerState::Looking;
        if (isHint && (status_.state || status_.hasJoined) && !isSettled) return;
        // A server that has left its quorum logs its former role in votes until it has shut that role down.
        if (isHint && endsElection && !ownVote_) return;

        const bool wasUnknown = !status_.state && !status_.hasJoined;
        status_ = {entry.state, entry.state == ServerState::Standalone};
        changedAt_ = entry.time;
        epoch_ = 0;
        isSynchronising_ = false;
        learners_.reset();
        if (entry.state == ServerState::Leading && !isHint) learners_.emplace();
        if (entry.state == ServerState::Looking) {
            votes_.clear();
            ownVote_.reset();
            decision_.reset();
            return;
        }

        if (isHint) status_.hasJoined.reset();
        if (entry.state == ServerState::Leading) status_.leader = server_.id;
        const bool isLearner = entry.state == ServerState::Following || entry.state == ServerState::Observing;
        if (isLearner && (endsElection || wasUnknown) && !isHint) status_.leader = electedLeader();
        lastLeader_.reset();
    }

    void take(Entry& entry, std::size_t index) {
        switch (entry.kind) {
        case Kind::Starting: takeStart(entry, index); break;
        case Kind::State:
            if (!status_.hasJoined) status_.hasJoined = false;
            if (entry.state == ServerState::Looking) ownZxid_ = entry.vote.zxid;
            break;
        case Kind::PhaseChanged: logsPhases_ = true; break;
        case Kind::SnapshotWritten:
            if (status_.hasJoined == true && entry.time) server_.committed[*entry.time] = entry.vote.zxid;
            break;
        case Kind::LearnerCompared: takeLearner(entry); break;
        case Kind::VoteSent:
        case Kind::VoteReceived: takeVote(entry); break;
        case Kind::Decided:
            decision_ = entry.vote.leader;
            logsPhases_ = true; // Only Vivarium logs a decision.
            break;
        case Kind::EpochAdopted: takeEpoch(entry.vote.peerEpoch); break;
        case Kind::Synchronising: takeSynchronisation(entry, index); break;
        case Kind::Established:
            if (entry.vote.zxid.counter() == 0) epoch_ = entry.vote.zxid.epoch();
            join(entry);
            break;
        case Kind::Serving:
            if (entry.vote.peerEpoch > 0) takeEpoch(entry.vote.peerEpoch);
            join(entry);
            break;
        case Kind::SessionOpened:
        case Kind::ProposalReceived:
        case Kind::NotServing: takeActivity(entry); break;
        case Kind::Exited:
            status_.hasJoined = false;
            if (!entry.state) status_.state.reset();
            if (entry.failure == Failure::InUse && mayStillRun_) forget(); // A second process has exited.
            break;
        case Kind::LeaderLost:
        case Kind::QuorumLost:
        case Kind::NoFollowers:
        case Kind::FollowersNotSynced:
            takeState({{.kind = Kind::State, .state = ServerState::Looking}, entry.time});
            if (server_.omitsStates) forget();
            break;
        default: break;
        }
    }

    // The epoch changes only with an election, so a change shows that the log lacks one.
    void takeEpoch(std::int64_t epoch) {
        if (epoch_ != 0 && epoch_ != epoch) status_ = {.hasJoined = status_.hasJoined};
        epoch_ = epoch;
    }

    // Marks a start that has interrupted a synchronisation with that stage.
    void takeStart(Entry& entry, std::size_t index) {
        const auto earlier = std::span(server_.entries).first(index);
        const auto last = std::find_if(earlier.rbegin(), earlier.rend(),
                                       [](const Entry& each) { return each.kind != Kind::Routine; });
        if (last != earlier.rend() && last->stage == Stage::Configuring) return;

        server_.starts.push_back(index);
        if (isSynchronising_ && status_.hasJoined == false) entry.stage = Stage::Synchronising;

        mayStillRun_ = !status_.isDown() && (mayStillRun_ || status_.hasJoined.has_value());
        status_ = {.hasJoined = false};
        changedAt_ = entry.time;
        isSynchronising_ = logsPhases_ = false;
    }

    // Two servers that dial each other in an election close one of the connections, and continue to vote.
    bool isReplaced(const Entry& loss, std::size_t index) const {
        constexpr std::size_t kLookahead = 20;
        const auto later = server_.after(index);
        return loss.kind == Kind::ChannelBroken && status_.hasJoined != true &&
               std::ranges::any_of(later.first(std::min(later.size(), kLookahead)),
                                   [&loss](const Entry& each) {
                                       return isFromPeer(each) && each.peer == loss.peer &&
                                              each.time <= loss.time.value_or(LogTime()) + kClockError;
                                   });
    }

    // Two servers have several connections, whose ends are one loss if they are logged together.
    void takeConnection(const Entry& entry, std::size_t index) {
        const std::optional<Sid> peer = server_.peerAt(index);
        if (isFromPeer(entry)) lostPeers_.erase(peer);
        if (!isLossOfPeer(entry) || isReplaced(entry, index)) return;

        const auto [last, isFirst] = lostPeers_.try_emplace(peer, index);
        if (isFirst || server_.timeAfter(last->second) - server_.timeAfter(index) > kClockError) {
            server_.losses.push_back(index);
            last->second = index;
        }
    }

    // Only this leader creates the transactions of its epoch. A learner that has more of them when it first
    // connects must have them from an earlier leader with the same epoch.
    void takeLearner(Entry& entry) {
        const bool isFirstConnection = learners_ && learners_->insert(entry.peer.value()).second;
        const Zxid last = entry.learnerZxid;
        const bool isFromThisEpoch = epoch_ > 0 && last.epoch() == epoch_ && last.counter() > 0;
        if (isFirstConnection && isFromThisEpoch && last > entry.vote.zxid) entry.kind = Kind::EpochReused;
    }

    // These messages override a state that was logged long before. However, a server in read-only mode also
    // opens sessions, and a leader with leaderServes=no also refuses them.
    void takeActivity(const Entry& entry) {
        if (entry.kind == Kind::NotServing) {
            const bool isOutdated = status_.hasJoined != false && (server_.omitsStates || !changedAt_ ||
                                                                   entry.time > *changedAt_ + kStartupTime);
            if (isOutdated && status_.state == ServerState::Leading)
                status_.hasJoined.reset();
            else if (isOutdated && (entry.time || server_.omitsStates || entry.count > 1))
                forget();
            if (!status_.hasJoined && !status_.state) status_.hasJoined = false;
        } else if (entry.kind == Kind::ProposalReceived) {
            if (server_.omitsStates) status_ = {.hasJoined = true};
        } else if (status_.state != ServerState::Looking && !isNear(entry)) {
            if (status_.isDown()) forget();
            status_.hasJoined = true;
        }
    }

    bool isNear(const Entry& entry) const {
        return entry.time && changedAt_ ? *entry.time - *changedAt_ <= kStaleStateTime
                                        : status_.state.has_value();
    }

    void takeVote(const Entry& entry) {
        const trace::Vote& vote = entry.vote;
        if (server_.isOwnVote(entry)) {
            // A server's vote for itself has the epoch of the last leader that it joined.
            if (status_.state == ServerState::Looking && vote.leader == server_.id && lastLeader_)
                addLeader(std::exchange(lastLeader_, {}).value(), vote.peerEpoch, {});
            ownVote_ = vote;
            return;
        }

        // A leader raises the epoch in its vote when a quorum has accepted it.
        const Entry*& previous = votes_[entry.peer.value()];
        if (previous != nullptr && entry.peerState == ServerState::Leading && vote.peerEpoch > 0 &&
            previous->vote == trace::Vote{vote.leader, vote.zxid, vote.round, vote.peerEpoch - 1})
            addLeader(vote.leader, vote.peerEpoch, {});
        previous = &entry;
    }

    // Apache does not log which server it follows.
    std::optional<Sid> electedLeader() const {
        if (decision_) return decision_;

        std::set<Sid> leading, followed;
        for (const auto& [sender, entry] : votes_) {
            if (entry->peerState == ServerState::Leading) leading.insert(sender);
            if (entry->peerState == ServerState::Following) followed.insert(entry->vote.leader);
        }
        if (leading.size() == 1 && leading == followed) return *leading.begin();

        if (!ownVote_ || ownVote_->leader == server_.id) return std::nullopt;
        leading.erase(ownVote_->leader);
        return leading.empty() ? std::optional(ownVote_->leader) : std::nullopt;
    }

    // Later releases log the end of a synchronisation. ZooKeeper 3.4 logs only its start and its failure.
    void takeSynchronisation(Entry& entry, std::size_t index) {
        entry.learnerZxid = ownZxid_;
        isSynchronising_ = true;

        const auto later = server_.after(index);
        const auto next = std::ranges::find_if(later, changesState, &Entry::kind);
        const std::span<const Entry> during(later.begin(), next);
        const bool logsEnd = logsPhases_ || std::ranges::count(during, Kind::PhaseChanged, &Entry::kind) > 0;
        const bool isLast = next == later.end();
        const bool mayBeComplete = isLast || next->kind == Kind::Starting || next->kind == Kind::Exited ||
                                   (next->kind == Kind::LeaderLost && next->stage != Stage::Synchronising);
        const bool lacksSnapshot = entry.stage == Stage::ReceivingSnapshot &&
                                   std::ranges::count(during, Kind::SnapshotWritten, &Entry::kind) == 0;
        if (logsEnd || !mayBeComplete || lacksSnapshot) return;

        const bool followedLeader = !isLast && next->kind == Kind::LeaderLost;
        const bool outlastsTimeouts =
            !during.empty() && entry.time && during.back().time > *entry.time + kQuietTime;
        if (followedLeader || outlastsTimeouts ||
            isConfirmedByLeader(entry, isLast ? std::nullopt : next->time))
            join(entry);
        else
            status_.hasJoined.reset();
    }

    bool isConfirmedByLeader(const Entry& start, std::optional<LogTime> end) const {
        const auto confirms = [&](const Server& other) {
            if (other.clock != server_.clock || !start.time) return false;

            const auto first =
                std::ranges::lower_bound(other.entries, *start.time - kClockError, {}, &Entry::time);
            const auto last = std::ranges::upper_bound(
                first, other.entries.end(), end.value_or(*start.time + kQuietTime), {}, &Entry::time);
            return std::any_of(first, last, [this](const Entry& each) {
                return each.kind == Kind::LearnerSynchronised && each.peer == server_.id;
            });
        };
        return std::ranges::any_of(all_, confirms);
    }

    void join(const Entry& entry) {
        if (status_.state == ServerState::Looking) status_ = {}; // The log omits the decision.
        const bool isRepeated =
            status_.hasJoined == true && entry.vote.peerEpoch == 0 && entry.kind == Kind::Serving;
        status_.hasJoined = true;
        changedAt_ = entry.time;
        isSynchronising_ = false;
        lastLeader_ = status_.leader;
        if (status_.leader && !isRepeated)
            addLeader(*status_.leader, epoch_, status_.leader == server_.id ? entry.time : std::nullopt);

        // A synchronisation that was only assumed to be complete may have left the epoch unchanged.
        assumedFrom_ = entry.kind == Kind::Synchronising && ownVote_ ? ownVote_->peerEpoch : 0;
    }

    void addLeader(Sid leader, std::int64_t epoch, std::optional<LogTime> since) {
        if (epoch > 0 && epoch != assumedFrom_) server_.leaders.push_back({leader, epoch, since});
    }

    // An outage begins and ends with the same changes of the status as the events, and is never discarded.
    void updateOutage(const Entry& entry) {
        std::vector<Outage>& outages = server_.outages;
        const bool isOpen = isInOutage();
        if (isOpen && !status_.hasJoined) {
            outages.back().end = Outage::End::Gap; // The log does not show whether it has ended.
        } else if (isOpen) {
            outages.back().to = entry.time;
            if (*status_.hasJoined) outages.back().end = Outage::End::Recovery;
        } else if (status_.hasJoined == false) {
            outages.push_back({server_.id, entry.time, entry.time});
        }
    }

    Server& server_;
    const std::vector<Server>& all_;
    Status status_;
    std::optional<LogTime> changedAt_;
    std::map<Sid, const Entry*> votes_; // The latest vote of each other server in this election.
    std::map<std::optional<Sid>, std::size_t>
        lostPeers_; // The latest loss of each server that is still away.
    std::optional<trace::Vote> ownVote_;
    std::optional<Sid> decision_, lastLeader_;
    std::int64_t epoch_ = 0, assumedFrom_ = 0; // These epochs are 0 if they are unknown.
    std::optional<LogTime> lastElection_; // The time of the latest entry for which showsElection() is true.
    bool mayStillRun_ = false; // True if the log does not show that the previous process has ended.
    bool isSynchronising_ = false;
    bool logsPhases_ = false; // True if this process logs when it starts to serve.
    Zxid ownZxid_;            // The server's last zxid at the start of the election, or 0 if it is unknown.
    // The servers that have connected to this leader. Empty if the log lacks the start of its term.
    std::optional<std::set<Sid>> learners_;
};

bool hasRole(const Status& status) {
    return status.state == ServerState::Following || status.state == ServerState::Leading ||
           status.state == ServerState::Observing;
}

// Measures how long a server has been trying to join a leader at the end of its log.
class JoinWait {
  public:
    explicit JoinWait(const Server& server) : server_(server) {
        for (std::size_t index = 0; index < server.entries.size(); ++index)
            add(index);
    }

    bool isLastingOutage() const {
        const bool isFirstAttemptToJoin = hasRole(server_.status()) && failedElections_ == 0;
        return lasts() && !isFirstAttemptToJoin;
    }

  private:
    static constexpr int kManyFailedElections = 3;

    bool lasts() const { return time_ >= kLongElection || failedElections_ >= kManyFailedElections; }

    void add(std::size_t index) {
        const Entry& entry = server_.entries[index];
        const Status &before = server_.statuses[index], &after = server_.statuses[index + 1];
        const LogTime step = index == 0 ? LogTime() : server_.timeAfter(index - 1) - server_.timeAfter(index);

        // Other messages than those of an election do not show that the wait has continued.
        if (startsProcess(index) || entry.followsGap) isWaiting_ = false;
        unconfirmed_ = isWaiting_ ? unconfirmed_ + step : LogTime();
        if (showsElection(entry)) time_ += std::exchange(unconfirmed_, {});

        if (endsWait(entry, after, step)) {
            time_ = {};
            failedElections_ = 0;
        }

        const bool isLooking = after.state == ServerState::Looking;
        const bool wasJoining = hasRole(before) && before.hasJoined == false;
        if (isLooking && wasJoining && !entry.followsGap) ++failedElections_;
        if (entry.kind == Kind::NoVotes && LogTime(entry.ms) > kLongElection) time_ += kLongElection;

        const bool beginsToWait = isLooking || entry.kind == Kind::NotServing;
        isWaiting_ = (isWaiting_ || beginsToWait) && after.hasJoined == false && !after.isDown();
    }

    // A new process may log other lines before the one that shows its start.
    bool startsProcess(std::size_t index) const {
        const std::vector<Entry>& entries = server_.entries;
        if (entries[index].kind != Kind::Routine) return entries[index].kind == Kind::Starting;
        return index + 1 < entries.size() && entries[index + 1].kind == Kind::Starting;
    }

    bool endsWait(const Entry& entry, const Status& after, LogTime step) const {
        if (after.hasJoined.value_or(hasRole(after))) return true;
        // The missing lines may show the end of a short wait.
        if (entry.followsGap && !lasts()) return true;

        // A log of warnings cannot show a recovery, except by no longer showing the outage.
        const bool followsLongGap = entry.followsGap && step > kUnrelatedTime;
        return server_.omitsStates && (!after.hasJoined || followsLongGap);
    }

    const Server& server_;
    LogTime time_{}, unconfirmed_{};
    int failedElections_ = 0;
    bool isWaiting_ = false;
};

} // namespace

void followStates(Server& server, const std::vector<Server>& all) {
    StateTracker(server, all).run();
    server.hasLastingOutage = JoinWait(server).isLastingOutage();
}

} // namespace zk::explain
