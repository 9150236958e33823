// Compares the members' numbers of znodes. A server does not read its zxid and its count atomically, so one
// comparison can be wrong by a transaction, which may create or delete many znodes.
#include "health/command_risk.h"
#include "health/tracker_situation.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

namespace zk::health::rules {

namespace {

using CountResult = ZnodeCounts::Result;

// Writes in flight do not cause the same difference in this many comparisons.
constexpr std::size_t kConclusiveRounds = 5;

double differenceIn(const ZnodeCounts& round) {
    return round.member->znodes.value() - round.leader->znodes.value();
}

// Returns by how many built-in znodes two servers may differ. ZooKeeper has had the same ones since 3.5.
double builtInAllowance(const Member& one, const Member& other) {
    const auto isSince35 = [](const Member& each) {
        return each.product == Product::Apache &&
               apacheVersionOf(each.product, each.version) >= RequestRow::Version{3, 5, 0};
    };
    const bool isSameRelease = one.product == other.product && one.version == other.version;
    return isSameRelease || (isSince35(one) && isSince35(other)) ? 0 : 5;
}

// Pairs the member's latest readings with those of the leader from the same rounds, newest first.
std::vector<ZnodeCounts> latestRounds(const MemberTrend& member, const MemberTrend& leader,
                                      Duration interval) {
    std::vector<ZnodeCounts> rounds;
    for (std::size_t age = 0; age < member.readings.size(); ++age) {
        const Reading& own = member.before(age);
        const auto other = std::ranges::find_if(leader.readings, [&](const Reading& each) {
            return each.at >= leader.stateSince && std::chrono::abs(each.at - own.at) < interval / 2;
        });
        if (other != leader.readings.end() && own.zxid && own.znodes && other->zxid && other->znodes)
            rounds.push_back({CountResult::Unknown, &own, &*other});
        if (!own.continues) break;
    }
    return rounds;
}

// Returns true if all counts of one server are above all counts of the other, by more than one znode for each
// transaction between the two.
bool areApart(std::span<const ZnodeCounts> rounds, double allowance) {
    double fewestExtra = INFINITY, fewestMissing = INFINITY, transactions = 1;
    for (const ZnodeCounts& round : rounds) {
        const auto distance = static_cast<double>(round.member->zxid.value().value) -
                              static_cast<double>(round.leader->zxid.value().value);
        transactions = std::max(transactions, std::abs(distance));
        for (const ZnodeCounts& other : rounds) {
            fewestExtra = std::min(fewestExtra, round.member->znodes.value() - other.leader->znodes.value());
            fewestMissing =
                std::min(fewestMissing, other.leader->znodes.value() - round.member->znodes.value());
        }
    }
    return std::max(fewestExtra, fewestMissing) > transactions + allowance;
}

} // namespace

ZnodeCounts Situation::compareZnodes(const MemberTrend& member) const {
    const MemberTrend* const ahead = leader();
    if (!ahead || ahead == &member || !member.serves()) return {};

    std::vector<ZnodeCounts> rounds = latestRounds(member, *ahead, interval);
    const double allowance = builtInAllowance(member.member, ahead->member);
    const bool hasEnough = rounds.size() >= kRoundsOfACheck && !member.isAlias;
    const bool isFar = hasEnough && areApart(std::span(rounds).first(kRoundsOfACheck), allowance);

    std::erase_if(rounds, [](const ZnodeCounts& each) { return each.member->zxid != each.leader->zxid; });
    rounds.resize(std::min(rounds.size(), kConclusiveRounds));
    const auto differs = [&](const ZnodeCounts& each) { return std::abs(differenceIn(each)) > allowance; };
    if (rounds.size() < 2 && isFar) return {CountResult::Apart};
    if (rounds.size() < 2) return {hasEnough && rounds.empty() ? CountResult::Skipped : CountResult::Unknown};

    const ZnodeCounts &latest = rounds[0], &previous = rounds[1];
    const bool repeats = differenceIn(latest) == differenceIn(previous);
    if (repeats && !differs(latest))
        return {differenceIn(latest) == 0 ? CountResult::Equal : CountResult::Skipped};

    const bool isIdle = repeats && latest.member->zxid == previous.member->zxid;
    const bool isConstant =
        std::cmp_equal(std::ranges::count(rounds, differenceIn(latest), differenceIn), kConclusiveRounds);
    if (differs(latest) && (isIdle || isConstant || (isFar && differs(previous))))
        return {CountResult::Different, latest.member, latest.leader};
    return {isFar || std::ranges::all_of(rounds, differs) ? CountResult::Apart : CountResult::Unknown};
}

} // namespace zk::health::rules
