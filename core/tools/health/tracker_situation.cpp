#include "health/tracker_situation.h"

#include <algorithm>
#include <cmath>
#include <tuple>

namespace zk::health::rules {

namespace {

bool acceptsWritesItself(const MemberTrend& trend) {
    return !trend.isAlias &&
           (trend.member.state == State::Leading || trend.member.state == State::Standalone);
}

// A standalone server is neither a voter nor the leader of the ensemble to which the other members belong.
bool servesEnsemble(const Situation& situation, const MemberTrend& trend) {
    const auto isInEnsemble = [](const MemberTrend& each) {
        return each.member.state >= State::NotServing && each.member.state != State::Standalone;
    };
    return trend.serves() && (isInEnsemble(trend) || std::ranges::none_of(situation.members, isInEnsemble));
}

// A follower passes its writes to a leader, which is never a standalone server.
bool writeIndependently(const MemberTrend& one, const MemberTrend& other) {
    if (one.member.state == State::Standalone || other.member.state == State::Standalone)
        return one.serves() && other.serves() && !one.isAlias && !other.isAlias;
    return acceptsWritesItself(one) && acceptsWritesItself(other);
}

bool haveDifferentLists(const MemberTrend& one, const MemberTrend& other) {
    return !one.serverList.differences(other.serverList).empty();
}

std::int64_t epochOf(const Member& member) {
    return member.zxid && member.dialect().zxidHasEpoch ? member.zxid->epoch() : 0;
}

std::size_t asVoterCount(double reported) {
    constexpr double kMostVoters = 1000;
    return reported > 0 ? static_cast<std::size_t>(std::min(reported, kMostVoters)) : 0;
}

// Returns how many of synced_followers have no vote, for example because they were removed and still run.
std::size_t nonVotingFollowers(const MemberTrend* leader) {
    if (!leader || !leader->member.dialect().followerCountIncludesNonVoters) return 0;
    return asVoterCount(leader->metric("synced_non_voting_followers").value_or(0));
}

// Returns true if the leader stops counting a follower that has stopped.
bool countsFollowersReliably(const MemberTrend& leader) {
    const std::string_view proof = leader.member.dialect().metricOfReliableFollowerCount;
    return proof.empty() || leader.metric(proof);
}

// Returns the number of voters that the leader counts, including itself, if that count is reliable.
std::optional<std::size_t> votersWithLeader(const MemberTrend* leader) {
    const auto followers = leader ? leader->metric("synced_followers") : std::nullopt;
    if (!followers || !countsFollowersReliably(*leader)) return std::nullopt;
    return asVoterCount(*followers - static_cast<double>(nonVotingFollowers(leader))) + 1;
}

// The leader's count says nothing about an observer, which an address that has never responded may lead to.
bool isKnownVoter(const Situation& situation, const MemberTrend& trend) {
    const auto listsObserver = [](const MemberTrend& each) { return each.serverList.hasObserver(); };
    const bool isRoleKnown = trend.member.inConfiguration || !trend.readings.empty();
    return trend.member.mayVote() && (isRoleKnown || std::ranges::none_of(situation.members, listsObserver));
}

std::optional<std::size_t> ensembleSize(const Situation& situation) {
    if (situation.configuredVoters > 0u) return situation.configuredVoters;
    const MemberTrend* reference = situation.reference();
    const std::size_t reported = reference ? asVoterCount(reference->metric("quorum_size").value_or(0)) : 0;
    return reported > 0 ? std::optional(reported) : std::nullopt;
}

// Returns true if both addresses act as the leader, and nothing shows that they are different servers. The
// zxids of one server form one rising sequence, whichever address reports them.
bool seemToBeOneLeader(const MemberTrend& one, const MemberTrend& other, Duration interval) {
    if (!acceptsWritesItself(one) || one.member.state != other.member.state || !one.member.zxid ||
        !one.member.dialect().zxidHasEpoch || epochOf(one.member) != epochOf(other.member))
        return false;

    for (const char* const key : {"serverId", "clientPort", "dataDir"})
        if (one.settings.contains(key) && other.settings.contains(key) &&
            one.settings.at(key) != other.settings.at(key))
            return false;

    const auto goesBack = [interval](const MemberTrend& earlier, const MemberTrend& later) {
        const Reading& latest = later.before(0);
        return std::ranges::any_of(earlier.readings, [&](const Reading& each) {
            return each.at >= earlier.stateSince && each.at + interval / 2 < latest.at &&
                   each.zxid > latest.zxid;
        });
    };
    return !goesBack(one, other) && !goesBack(other, one);
}

// Two tunnels can lead to one server. Addresses in different states are different servers.
bool seemToBeOneServer(const MemberTrend& one, const MemberTrend& other, Duration interval) {
    const bool areLearners = one.member.state == State::Following || one.member.state == State::Observing;
    if (areLearners)
        return one.member.state == other.member.state && one.serverId() && one.serverId() == other.serverId();
    return seemToBeOneLeader(one, other, interval);
}

// Returns true if the leader's count of its followers would reflect the failure of this unreachable member.
bool leaderWouldKnow(const Situation& situation, const MemberTrend& member) {
    // A leader keeps counting a frozen follower until syncLimit has passed, which is usually 10 s.
    constexpr std::chrono::seconds kLongerThanSyncLimit{60};
    const MemberTrend* leader = situation.leader();
    if (!leader) return false;
    if (member.member.state == State::NotResponding)
        return (member.readings.empty() || member.connectTimedOut) &&
               situation.now - member.stateSince > kLongerThanSyncLimit;
    return member.readings.empty() || leader->polledAt > member.stateSince + situation.interval / 2;
}

// The monitored voters, by what their polls show.
struct VoterTally {
    std::size_t listed = 0, unknown = 0;
    VoterSet serving, notServing, stuck;
    VoterSet unreachable;         // Without those that the leader shows to be following.
    std::size_t unnoticed = 0;    // The unreachable ones that the leader may count although they have failed.
    std::size_t aliases = 0;      // The addresses that lead to a voter that is already counted.
    std::size_t unidentified = 0; // The serving ones that may do so, because their IDs are unknown.
    std::vector<const MemberTrend*> possibleLeaders; // See Situation::mayLeadSilently().
};

void addVoter(VoterSet& voters, const MemberTrend& member) {
    ++voters.count;
    if (const auto id = member.serverId()) voters.ids.insert(*id);
}

VoterTally tallyVoters(const Situation& situation) {
    VoterTally tally;
    std::size_t followers = 0, identified = 0;
    for (const MemberTrend& each : situation.members) {
        if (!each.member.mayVote()) continue;
        if (each.isAlias && each.serves()) {
            if (!each.member.shared) ++tally.aliases;
            continue;
        }

        ++tally.listed;
        if (each.member.state == State::Following) ++followers;
        if (each.member.state == State::Following && each.serverId()) ++identified;
        if (servesEnsemble(situation, each)) addVoter(tally.serving, each);
        if (each.serves() && each.stuckWrite) addVoter(tally.stuck, each);
        if (each.member.state == State::NotServing) addVoter(tally.notServing, each);
        if (each.member.state == State::Unknown) ++tally.unknown;
        if (situation.mayLeadSilently(each)) tally.possibleLeaders.push_back(&each);
        if (!each.fails() || situation.isOnlyUnreachable(each)) continue;
        addVoter(tally.unreachable, each);
        if (!leaderWouldKnow(situation, each)) ++tally.unnoticed;
    }

    if (followers > 0) tally.unidentified = followers - std::max<std::size_t>(identified, 1);
    return tally;
}

// A member is the leader if all other voters are followers. It remains so if some of them then become
// unreachable.
std::optional<client::Address> findSilentLeader(const Situation& situation, const VoterTally& tally) {
    if (tally.possibleLeaders.size() != 1) return std::nullopt;
    const client::Address& address = tally.possibleLeaders.front()->member.address;
    const std::size_t voters = ensembleSize(situation).value_or(std::max<std::size_t>(tally.listed, 3));
    const bool leads = tally.serving.count + 1 == voters || situation.voting.silentLeader == address;
    return leads ? std::optional(address) : std::nullopt;
}

// Only a serving member reveals its voting groups, so the previous ones apply while no list can be read.
QuorumRule quorumRuleOf(const Situation& situation, std::size_t voters) {
    const MemberTrend* source = nullptr;
    for (const MemberTrend& each : situation.members)
        if (!each.serverList.empty() && !each.member.outsider && (!source || source->listMayBeOutdated))
            source = &each;

    const QuorumRule& previous = situation.voting.rule;
    const std::optional<zk::Quorum>& groups = source ? source->serverList.groups() : previous.groups();
    if (!groups || groups->voters().size() != voters) return QuorumRule(voters);
    return groups == previous.groups() ? previous : QuorumRule(*groups);
}

// A voter that has never responded may have no ID. It is then one of those that are not serving.
void identifyFailedVoters(Voting& voting, const VoterTally& tally) {
    const VoterSet others = voting.rule.allVoters().without(tally.serving);
    if (others.ids.size() == voting.failed.count) voting.failed.ids = others.ids;
}

// A connect string with three or more servers is assumed to be complete if the configuration is unknown.
Voting::Loss lossWithoutQuorum(const Voting& voting, const VoterTally& tally) {
    const bool tooManyFailed = !voting.rule.isMetBy(voting.rule.allVoters().without(voting.failed));
    if (!voting.allPolled || voting.failed.count == 0 || (tally.unknown > 0 && !tooManyFailed))
        return Voting::Loss::None;
    const bool amongReachable =
        tooManyFailed && tally.notServing.count > 0 && (voting.sizeKnown || tally.listed >= 3);
    return amongReachable ? Voting::Loss::AmongReachable : Voting::Loss::Unknown;
}

} // namespace

// The last sample of a former leader may be older than the first one of its successor. Leaders are rivals
// only if each was seen again after the other took office.
std::vector<const MemberTrend*> Situation::rivalLeaders() const {
    const auto stateOf = [](const MemberTrend& each) { return each.member.state; };
    std::vector<const MemberTrend*> rivals;
    for (const MemberTrend& one : members) {
        const auto overlaps = [&one](const MemberTrend& other) {
            return &other != &one && writeIndependently(one, other) &&
                   std::min(one.polledAt, other.polledAt) > std::max(one.stateSince, other.stateSince);
        };
        const bool isLeaderVisible = std::ranges::count(members, State::Leading, stateOf) > 0;
        const bool representsItsSide = acceptsWritesItself(one) || !isLeaderVisible;
        if (representsItsSide && std::ranges::any_of(members, overlaps)) rivals.push_back(&one);
    }
    return rivals;
}

const MemberTrend* Situation::reference() const {
    const auto rank = [](const MemberTrend& trend) {
        return acceptsWritesItself(trend) ? std::tuple(true, epochOf(trend.member), trend.stateSince)
                                          : std::tuple(false, std::int64_t{0}, Instant());
    };
    const MemberTrend* best = nullptr;
    for (const MemberTrend& each : members)
        if (servesEnsemble(*this, each) && (!best || rank(each) > rank(*best))) best = &each;
    return best;
}

const MemberTrend* Situation::leader() const {
    const MemberTrend* best = reference();
    const bool alone = std::ranges::count_if(members, acceptsWritesItself) == 1;
    return alone && best != nullptr && best->member.state == State::Leading ? best : nullptr;
}

// The members are not polled at exactly the same moment. The leader's zxid is therefore reduced by what it
// may have committed between the two polls.
std::optional<double> Situation::lag(const MemberTrend& member, const Reading& reading) const {
    const MemberTrend* ahead = leader();
    if (!ahead || ahead == &member || member.isAlias || !reading.zxid) return std::nullopt;

    constexpr Duration kJitter = std::chrono::milliseconds(20);
    const Duration sameRound = std::min<Duration>(interval / 2, std::chrono::milliseconds(250));
    for (std::size_t age = 0; age < ahead->readings.size(); ++age) {
        const Reading& compared = ahead->before(age);
        if (!compared.zxid || compared.at > reading.at + sameRound) continue;

        const double behind = transactionsBetween(*reading.zxid, *compared.zxid, ahead->member.product);
        if (behind <= 0) return 0;

        const double seconds = std::max(0.0, inSeconds(compared.at + kJitter - reading.at));
        if (seconds > 0 && !compared.writesPerSecond) return std::nullopt;
        const double doubtful = 2 * compared.writesPerSecond.value_or(0) * seconds;
        return std::max(0.0, std::floor(behind - doubtful + 0.5));
    }
    return std::nullopt;
}

bool Situation::isCountedByLeader(const MemberTrend& member) const {
    const auto size = ensembleSize(*this);
    return member.fails() && isKnownVoter(*this, member) && size && votersWithLeader(leader()) >= size;
}

bool Situation::isOnlyUnreachable(const MemberTrend& member) const {
    return isCountedByLeader(member) && leaderWouldKnow(*this, member);
}

bool Situation::isConfirmedDown(const MemberTrend& member) const {
    const auto counted = votersWithLeader(leader());
    return member.fails() && isKnownVoter(*this, member) && !member.isAlias && counted &&
           *counted <= voting.seen && *counted < voting.quorum.voters;
}

bool Situation::othersServeDespite(const MemberTrend& member) const {
    return std::ranges::any_of(members, [&](const MemberTrend& other) {
        return other.serves() &&
               (member.readings.empty() || other.polledAt > member.stateSince + interval / 2);
    });
}

// A server in read-only mode reports a zxid.
bool Situation::mayLeadSilently(const MemberTrend& member) const {
    const Member& polled = member.member;
    return polled.state == State::NotServing && !polled.zxid && polled.mayVote() && !member.isAlias &&
           polled.dialect().leaderMayRefuseClients && std::ranges::none_of(members, acceptsWritesItself) &&
           othersServeDespite(member);
}

std::vector<const MemberTrend*> Situation::withOtherServerList(const MemberTrend& member) const {
    std::vector<const MemberTrend*> others;
    for (const MemberTrend& each : members)
        if (!member.listMayBeOutdated && !each.listMayBeOutdated && haveDifferentLists(member, each))
            others.push_back(&each);
    return others;
}

bool Situation::hasDoubtfulServerList(const MemberTrend& member) const {
    return member.listMayBeOutdated &&
           std::ranges::any_of(members, std::bind_front(haveDifferentLists, std::cref(member)));
}

bool Situation::hasMoved(const MemberTrend& member) const {
    return std::ranges::any_of(members, [&member](const MemberTrend& other) {
        return !member.listMayBeOutdated && !other.listMayBeOutdated &&
               member.serverList.listsOwnerElsewhereThan(other.serverList);
    });
}

std::optional<Timing> Situation::timingOf(const MemberTrend& member) const {
    return member.serves() && now <= member.timingExpiresAt && voting.quorum.exists ? member.timing
                                                                                    : std::nullopt;
}

std::optional<Timing> Situation::longestTiming() const {
    std::optional<Timing> longest;
    for (const MemberTrend& each : members)
        if (const auto timing = timingOf(each); timing && (!longest || timing->took > longest->took))
            longest = timing;
    return longest;
}

// An ensemble that commits nothing looks idle, so only a request that is known to be waiting reveals a stall.
bool Situation::areWritesStalled() const {
    static constexpr std::chrono::seconds kShortestWait{3};
    const std::optional<Timing> request = longestTiming();
    if (!request || request->isComplete || request->took < kShortestWait) return false;

    // A follower that is behind may only have lost its link, while the others commit.
    const auto isBehind = [&](const MemberTrend& each) {
        const auto& latest = reference()->member;
        return each.member.address == request->server && latest.state == State::Leading && each.member.zxid &&
               each.member.zxid < latest.zxid;
    };
    if (std::ranges::any_of(members, isBehind)) return false;

    const auto hadSameZxid = [&latest = reference()->before(0)](const Reading& each) {
        return each.at <= latest.at - kShortestWait && each.zxid && each.zxid == latest.zxid;
    };
    const auto hasWaitingRequests = [this](const MemberTrend& each) {
        return each.polledAt > now - kShortestWait && each.member.value(Metric::Outstanding) > 0;
    };
    return std::ranges::any_of(reference()->readings, hadSameZxid) &&
           std::ranges::any_of(members, hasWaitingRequests);
}

bool Situation::hidesClients() const {
    if (voting.exact ? voting.seen < voting.quorum.serving : voting.sizeKnown || voting.failed.count > 0)
        return true;
    return std::ranges::any_of(members, [](const MemberTrend& each) {
        if (!each.serves()) return each.member.observer && each.fails();
        return each.member.shared || each.pollsWithoutClients > 0 || each.hasUnlistedClients();
    });
}

Member Situation::describe(const MemberTrend& member) const {
    Member described = member.member;
    if (member.serves()) {
        described.values[static_cast<std::size_t>(Metric::Lag)] = lag(member, member.before(0));
        described.timing = timingOf(member);
        for (const auto& [metric, at] : ownRequestsAt)
            if (member.readings.size() > 1 && member.before(1).at <= at)
                described.values[static_cast<std::size_t>(metric)].reset();
    } else if (voting.silentLeader == described.address) {
        described.state = State::Leading;
    } else if (mayLeadSilently(member)) {
        described.state = State::Unknown;
        described.problem = Core::tr("%1 serves no clients; either it has not joined the quorum, or it is "
                                     "the leader with leaderServes=no",
                                     client::toString(described.address));
    } else if (isOnlyUnreachable(member)) {
        described.state = State::Unknown;
    }
    return described;
}

void Situation::countVotes() {
    for (auto each = members.begin(); each != members.end(); ++each)
        each->isAlias =
            each->member.shared || std::any_of(members.begin(), each, [&](const MemberTrend& earlier) {
                return seemToBeOneServer(earlier, *each, interval);
            });
    const VoterTally tally = tallyVoters(*this);
    Voting result;
    Quorum& quorum = result.quorum;
    result.allPolled = !members.empty() && std::ranges::count(members, 0u, &MemberTrend::polls) == 0;
    result.settled =
        std::ranges::all_of(members, [this](const auto& each) { return each.polledAt >= votersSettleAt; });
    result.silentLeader = findSilentLeader(*this, tally);
    quorum.exists = reference() != nullptr;
    result.standalone = quorum.exists && reference()->member.state == State::Standalone;
    const auto size = result.standalone ? std::optional<std::size_t>(1) : ensembleSize(*this);
    const auto counted = votersWithLeader(leader());
    result.sizeKnown = quorum.sizeKnown = size.has_value();
    quorum.voters = size.value_or(std::max(tally.listed, counted.value_or(0)));
    // If the size is unknown, the report states only how many of the listed addresses are serving.
    const std::size_t unidentified = result.sizeKnown ? tally.unidentified : 0;
    quorum.duplicates = tally.aliases + unidentified;
    result.seen = tally.serving.count - unidentified + (result.silentLeader ? 1 : 0);
    if (counted && nonVotingFollowers(leader()) > 0) result.seen = std::min(result.seen, *counted);

    const QuorumRule& rule = result.rule = quorumRuleOf(*this, quorum.voters);

    // Unless a leader is visible, one of the voters that serve no clients may be the leader.
    VoterSet absent = tally.notServing;
    if (absent.count > 0 && std::ranges::none_of(members, acceptsWritesItself))
        absent = {absent.count - 1, {}};
    // A leader may keep its role for a while after its followers have reported that they left it.
    const bool lost = result.sizeKnown && !rule.isMetBy({result.seen, tally.serving.ids}) &&
                      !rule.isMetBy(rule.allVoters().without(absent));
    if (lost) quorum.exists = false;

    result.failed = quorum.exists ? absent : tally.notServing;
    result.failed.count += tally.unreachable.count;
    result.failed.ids.insert(tally.unreachable.ids.begin(), tally.unreachable.ids.end());
    identifyFailedVoters(result, tally);
    if (!quorum.exists) result.loss = lost ? Voting::Loss::Certain : lossWithoutQuorum(result, tally);

    const auto minus = [](std::size_t a, std::size_t b) { return a - std::min(a, b); };
    const std::size_t confirmed =
        std::max(std::min(counted.value_or(0), minus(quorum.voters, result.failed.count)),
                 minus(counted.value_or(0), tally.notServing.count + tally.unnoticed));
    quorum.serving = std::min(quorum.voters, std::max(result.seen, confirmed));
    result.exact =
        result.sizeKnown && result.settled &&
        quorum.serving >= std::min(counted.value_or(quorum.voters), minus(quorum.voters, absent.count));
    if (quorum.exists && quorum.serving < rule.smallestQuorum()) {
        // A serving member proves that a quorum exists, whatever can be reached from here.
        quorum.serving = std::min(rule.smallestQuorum(), quorum.voters);
        result.exact = false;
    }
    result.serving = {quorum.serving,
                      quorum.serving == quorum.voters ? rule.allVoters().ids : tally.serving.ids};

    result.listsDiffer =
        std::ranges::any_of(members, [this](const auto& each) { return !withOtherServerList(each).empty(); });
    result.stuck = tally.stuck;
    voting = std::move(result);
}

} // namespace zk::health::rules
