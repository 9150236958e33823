#include "health/tolerance.h"

#include <algorithm>

namespace zk::health::rules {

namespace {

// Keeper replicates its server list, so its members cannot have different ones.
bool hasConfirmedServerList(const Situation& situation, const MemberTrend& voter) {
    if (voter.member.product == Product::Keeper) return true;

    const auto canReachVoter = [&voter](const MemberTrend& other) {
        return &other == &voter || other.isAlias || other.serverList.empty() ||
               voter.serverList.isOwnerReachableBy(other.serverList, voter.member.address.host);
    };
    return !voter.serverList.empty() && !situation.hasDoubtfulServerList(voter) &&
           std::ranges::all_of(situation.members, canReachVoter);
}

bool isExaminedVoter(const Situation& situation, const MemberTrend& trend) {
    const bool isVoter = trend.member.state == State::Leading || trend.member.state == State::Following;
    const bool reportsItsDisk = trend.pollsWithoutMetrics == 0;
    return isVoter && !trend.isAlias && trend.serverId() && reportsItsDisk &&
           hasConfirmedServerList(situation, trend);
}

// A stuck disk is not a doubt, because its voter has already been subtracted.
bool castsDoubt(const Situation& situation, const Finding& finding) {
    if (finding.clearing || finding.severity == Severity::Info) return false;
    if (!finding.member) return finding.severity == Severity::Critical;

    return std::ranges::any_of(situation.members, [&](const MemberTrend& each) {
        return each.member.address == finding.member && each.serves() && !each.member.observer &&
               !each.stuckWrite;
    });
}

bool provesTolerance(const Situation& situation, const std::vector<Finding>& findings) {
    const Voting& voting = situation.voting;
    const auto examined =
        std::ranges::count_if(situation.members, std::bind_front(isExaminedVoter, std::cref(situation)));
    const bool hasExaminedAll = voting.exact && static_cast<std::size_t>(examined) == voting.quorum.serving;
    const auto hasGroups = [](const MemberTrend& each) { return each.serverList.hasGroups(); };

    return voting.quorum.exists && hasExaminedAll && std::ranges::none_of(situation.members, hasGroups) &&
           std::ranges::none_of(findings, std::bind_front(castsDoubt, std::cref(situation)));
}

// The voters may still hold their roles while their disks prevent any commit.
bool areWritesStalled(const Voting& voting, const std::vector<Finding>& findings) {
    const auto reportsStall = [](const Finding& each) {
        return each.id == "slow-disk" && !each.member && !each.clearing;
    };
    return voting.isBlockedByDisks() || std::ranges::any_of(findings, reportsStall);
}

Sentence quorumSummary(const Voting& voting, const Quorum& quorum) {
    if (voting.loss == Voting::Loss::Certain) return Core::tr("No quorum");
    if (voting.loss == Voting::Loss::AmongReachable) return Core::tr("No quorum among the reachable servers");
    if (!quorum.exists) return Core::tr("Quorum: unknown");

    if (voting.standalone) return Core::tr("Standalone server");
    if (voting.listsDiffer) return Core::tr("Quorum: yes, but the server lists differ");
    if (!voting.sizeKnown) return Core::tr("Quorum: yes, the number of voters is unknown");

    if (!voting.exact)
        return Core::tr("Quorum: at least %1 of %2 {voter|voters}", quorum.serving, quorum.voters);
    if (quorum.tolerated == 0)
        return Core::tr("Quorum: %1 of %2 {voter|voters}, tolerates no failure", quorum.serving,
                        quorum.voters);
    if (!quorum.isToleranceProven)
        return Core::tr("Quorum: %1 of %2 {voter|voters}", quorum.serving, quorum.voters);

    // No poll can prove the condition, because a hung volume shows only while a write waits for it.
    return Core::tr(
        "Quorum: %1 of %2 {voter|voters}, tolerates %3 {failure|failures} if the other disks work",
        quorum.serving, quorum.voters, quorum.tolerated);
}

} // namespace

Quorum describeQuorum(const Situation& situation, const std::vector<Finding>& findings) {
    const Voting& voting = situation.voting;
    Quorum quorum = voting.quorum;
    if (quorum.exists && areWritesStalled(voting, findings)) {
        quorum.exists = false;
        quorum.tolerated = 0;
        quorum.summary = voting.standalone ? Core::tr("Standalone server, but writes are stalled")
                                           : Core::tr("No working quorum: writes are stalled");
        return quorum;
    }

    const std::size_t needed = voting.majority() + voting.stuck;
    quorum.tolerated = voting.listsDiffer ? 0 : quorum.serving - std::min(quorum.serving, needed);
    quorum.isToleranceProven = quorum.tolerated > 0 && provesTolerance(situation, findings);

    quorum.summary = quorumSummary(voting, quorum);
    return quorum;
}

} // namespace zk::health::rules
