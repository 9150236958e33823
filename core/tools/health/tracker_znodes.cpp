// Compares the members' numbers of znodes. A server does not read its zxid and its count atomically, so one
// comparison can be wrong by a transaction, which may create or delete many znodes.
#include "health/tracker_situation.h"

#include <algorithm>
#include <cmath>

namespace zk::health::rules {

namespace {

using CountResult = ZnodeCounts::Result;

// Returns true if the last two polls showed the same zxid and znode count, so that nothing was in flight.
bool isUnchanged(const MemberTrend& trend) {
    if (!trend.before(0).continues) return false;
    const Reading &now = trend.before(0), &earlier = trend.before(1);
    return now.zxid && now.znodes && now.zxid == earlier.zxid && now.znodes == earlier.znodes;
}

// Pairs the member's latest readings with those of the leader from the same rounds, newest first.
std::vector<ZnodeCounts> latestRounds(const MemberTrend& member, const MemberTrend& leader,
                                      Duration interval) {
    std::vector<ZnodeCounts> rounds;
    for (std::size_t age = 0; age < std::min(kRoundsOfACheck, member.readings.size()); ++age) {
        const Reading& own = member.before(age);
        const auto other = std::ranges::find_if(leader.readings, [&](const Reading& each) {
            return each.at >= leader.stateSince && std::chrono::abs(each.at - own.at) < interval / 2;
        });
        if (other == leader.readings.end() || !own.zxid || !own.znodes || !other->zxid || !other->znodes)
            break;

        rounds.push_back({CountResult::Unknown, &own, &*other});
        if (!own.continues) break;
    }
    return rounds;
}

// Returns true if all counts of one server are above all counts of the other, by more than one znode for each
// transaction between the two.
bool areApart(const std::vector<ZnodeCounts>& rounds) {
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
    return std::max(fewestExtra, fewestMissing) > transactions;
}

} // namespace

ZnodeCounts Situation::compareZnodes(const MemberTrend& member) const {
    const MemberTrend* const ahead = leader();
    if (!ahead || ahead == &member || !member.serves()) return {};

    // Different versions have different built-in znodes.
    if (ahead->member.product != member.member.product || ahead->member.version != member.member.version)
        return {};

    const Reading &own = member.before(0), &other = ahead->before(0);
    if (isUnchanged(member) && isUnchanged(*ahead) && own.zxid == other.zxid)
        return {own.znodes == other.znodes ? CountResult::Equal : CountResult::Different, &own, &other};

    std::vector<ZnodeCounts> rounds = latestRounds(member, *ahead, interval);
    if (member.isAlias || rounds.size() < kRoundsOfACheck || !areApart(rounds)) return {};

    std::erase_if(rounds, [](const ZnodeCounts& each) { return each.member->zxid != each.leader->zxid; });
    if (rounds.size() < 2) return {CountResult::Apart};
    return {CountResult::Different, rounds.front().member, rounds.front().leader};
}

} // namespace zk::health::rules
