#include "health/tracker_situation.h"

#include "health/rules_wording.h"

#include <algorithm>
#include <cmath>
#include <tuple>

namespace zk::health::rules {

namespace {

bool acceptsWritesItself(const MemberTrend& trend) {
    return trend.member.state == State::Leading || trend.member.state == State::Standalone;
}

std::int64_t epochOf(const Member& member) {
    return member.zxid && member.product != Product::Keeper ? member.zxid->epoch() : 0;
}

std::size_t asVoterCount(double reported) {
    constexpr double kMostVoters = 1000;
    return reported > 0 ? static_cast<std::size_t>(std::min(reported, kMostVoters)) : 0;
}

// Returns the number of voters that the leader counts, including itself.
std::optional<std::size_t> votersWithLeader(const MemberTrend* leader) {
    const auto followers = leader ? leader->metric("synced_followers") : std::nullopt;
    return followers ? std::optional(asVoterCount(*followers) + 1) : std::nullopt;
}

std::optional<std::size_t> ensembleSize(const Situation& situation) {
    if (situation.configuredVoters > 0u) return situation.configuredVoters;
    const MemberTrend* reference = situation.reference();
    const std::size_t reported = reference ? asVoterCount(reference->metric("quorum_size").value_or(0)) : 0;
    return reported > 0 ? std::optional(reported) : std::nullopt;
}

Sentence quorumSummary(const Voting& voting) {
    const Quorum& quorum = voting.quorum;
    if (!quorum.exists) return voting.isLost() ? Core::tr("No quorum") : Core::tr("Quorum: unknown");
    if (voting.standalone) return Core::tr("Standalone server");
    if (!voting.sizeKnown) return Core::tr("Quorum: yes, the number of voters is unknown");
    if (!voting.exact) return Core::tr("Quorum: at least %1 of %2 voters", quorum.serving, quorum.voters);
    if (quorum.tolerated == 0)
        return Core::tr("Quorum: %1 of %2 voters, tolerates no failure", quorum.serving, quorum.voters);
    if (quorum.tolerated == 1)
        return Core::tr("Quorum: %1 of %2 voters, tolerates 1 failure", quorum.serving, quorum.voters);
    return Core::tr("Quorum: %1 of %2 voters, tolerates %3 failures", quorum.serving, quorum.voters,
                    quorum.tolerated);
}

} // namespace

// The last sample of a former leader may be older than the first one of its successor. Leaders are rivals
// only if each was seen again after the other took office.
std::vector<const MemberTrend*> Situation::rivalLeaders() const {
    std::vector<const MemberTrend*> rivals;
    for (const MemberTrend& one : members) {
        const auto overlaps = [&one](const MemberTrend& other) {
            return &other != &one && acceptsWritesItself(other) &&
                   std::min(one.polledAt, other.polledAt) > std::max(one.stateSince, other.stateSince);
        };
        if (acceptsWritesItself(one) && std::ranges::any_of(members, overlaps)) rivals.push_back(&one);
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
        if (each.serves() && (!best || rank(each) > rank(*best))) best = &each;
    return best;
}

const MemberTrend* Situation::leader() const {
    const MemberTrend* best = reference();
    const bool alone = std::ranges::count_if(members, acceptsWritesItself) == 1;
    return alone && best->member.state == State::Leading ? best : nullptr;
}

// The members are not polled at exactly the same moment. The leader's zxid is therefore reduced by what it
// may have committed between the two polls.
std::optional<double> Situation::lag(const MemberTrend& member, const Reading& reading) const {
    const MemberTrend* ahead = leader();
    if (!ahead || ahead == &member || !reading.zxid) return std::nullopt;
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

bool Situation::isOnlyUnreachable(const MemberTrend& member) const {
    // A leader keeps counting a frozen follower until syncLimit has passed, which is usually 10 s.
    constexpr std::chrono::seconds kLongerThanSyncLimit{60};
    if (!member.fails() || !member.readings.empty() || !member.member.inConfiguration ||
        member.member.observer)
        return false;
    const auto size = ensembleSize(*this);
    return size && votersWithLeader(leader()) >= size &&
           (member.member.state == State::Down || now - member.stateSince > kLongerThanSyncLimit);
}

Voting Situation::countVotes() const {
    Voting result;
    Quorum& quorum = result.quorum;
    result.allPolled = !members.empty();
    std::size_t listed = 0, seen = 0, looking = 0;
    for (const MemberTrend& each : members) {
        if (each.polls == 0) result.allPolled = false;
        if (each.serves()) quorum.exists = true;
        if (each.member.observer) continue;
        ++listed;
        if (each.member.state == State::Looking) ++looking;
        if (each.serves())
            ++seen;
        else if (each.member.state == State::Unknown)
            ++result.unknown;
        else if (!isOnlyUnreachable(each))
            ++result.failed;
    }
    result.standalone = quorum.exists && reference()->member.state == State::Standalone;
    const auto size = result.standalone ? std::optional<std::size_t>(1) : ensembleSize(*this);
    const auto counted = votersWithLeader(leader());
    result.sizeKnown = size.has_value();
    quorum.voters = size.value_or(std::max(listed, counted.value_or(0)));
    // A leader may keep its role for a while after its followers have reported that they left it.
    if (result.sizeKnown && seen < result.majority() && looking + result.majority() > quorum.voters)
        quorum.exists = false;
    const std::size_t possible = quorum.voters - std::min(quorum.voters, result.failed);
    quorum.serving = std::min(quorum.voters, std::max(seen, std::min(counted.value_or(0), possible)));
    const bool settled =
        std::ranges::all_of(members, [this](const auto& each) { return each.polledAt >= votersSettleAt; });
    result.exact = result.sizeKnown && settled && (counted || seen >= possible);
    if (quorum.exists && quorum.serving < result.majority()) {
        // A serving member proves that a majority exists, whatever can be reached from here.
        quorum.serving = std::min(result.majority(), quorum.voters);
        result.exact = false;
    }
    quorum.tolerated = quorum.serving - std::min(quorum.serving, result.majority());
    quorum.summary = quorumSummary(result);
    return result;
}

std::vector<Gap> Situation::gaps() const {
    const bool keeper =
        std::ranges::any_of(members, [](const auto& each) { return each.member.product == Product::Keeper; });
    std::vector<Gap> all;
    const auto add = [&](bool affectsSessions, auto lacks, auto describe) {
        std::vector<std::string> names;
        for (const MemberTrend& each : members)
            if (lacks(each)) names.push_back(shortName(each.member));
        if (names.empty()) return;
        Gap& gap = all.emplace_back();
        gap.affectsSessions = affectsSessions;
        gap.missing = describe(names.size() == 1 ? Core::tr("server %1", names.front())
                                                 : Core::tr("servers %1", listText(names)));
        gap.remedy = keeper ? Core::tr("Add these commands to four_letter_word_white_list in the "
                                       "keeper_server section, and restart the servers one at a time.")
                            : Core::tr("Add these commands to 4lw.commands.whitelist in zoo.cfg and restart "
                                       "the servers one at a time, or specify the AdminServer port.");
        gap.setting = keeper ? "<four_letter_word_white_list>srvr,mntr,cons,conf,dirs"
                               "</four_letter_word_white_list>"
                             : "4lw.commands.whitelist=srvr,mntr,cons,conf,dirs";
    };
    // One poll may lack a response because of a timeout or an election.
    const auto always = [](const MemberTrend& each, std::size_t pollsWithout) {
        return each.serves() && pollsWithout >= std::min<std::size_t>(each.readings.size(), 3);
    };
    add(
        false,
        [](const auto& each) { return each.serves() && each.readings.size() > 1 && !each.member.zxid; },
        [](const Sentence& who) {
            return Core::tr("The zxid and lag are missing for %1, because srvr is not allowed.", who);
        });
    add(
        false, [&](const auto& each) { return always(each, each.pollsWithoutMetrics); },
        [](const Sentence& who) {
            return Core::tr("Disk, watch and expiry metrics are missing for %1, because mntr is not allowed.",
                            who);
        });
    add(
        true, [&](const auto& each) { return always(each, each.pollsWithoutClients); },
        [](const Sentence& who) {
            return Core::tr("Sessions are missing for %1, because cons is not allowed.", who);
        });
    add(
        false,
        [](const auto& each) {
            return each.serves() && each.readings.size() > 2 &&
                   (each.settings.empty() || !each.directoryBytes);
        },
        [](const Sentence& who) {
            return Core::tr(
                "Limits or directory sizes are missing for %1, because conf or dirs is not allowed.", who);
        });
    return all;
}

} // namespace zk::health::rules
