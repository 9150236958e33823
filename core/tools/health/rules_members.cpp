// The rules about the states of the members and their agreement.
#include "base/time_format.h"
#include "health/command_risk.h"
#include "health/rules.h"
#include "health/rules_wording.h"

#include <algorithm>

namespace zk::health::rules {

namespace {

// A member lags if it is at least this far behind. The three polls of a single check span more than that.
constexpr std::chrono::milliseconds kDelay{1500};

bool isReadOnly(const Member& member) {
    return member.state == State::NotServing && member.zxid;
}

void raiseTooFarBehind(const MemberTrend& member, Alarm& alarm) {
    const std::string name = shortName(member.member);
    const Sentence evidence =
        Core::tr("Its data is more than syncLimit old, so it accepts no clients until it has caught up.");
    if (member.member.observer)
        alarm.raise(member, Core::tr("Server %1 is observing, but too far behind", name), evidence);
    else
        alarm.raise(member, Core::tr("Server %1 is following, but too far behind", name),
                    followedBy(evidence, Core::tr("It is still a voter, and writes may depend on it.")));
}

Sentence describeProblem(const Member& member) {
    return member.problem ? Core::tr("The last poll failed: %1.", member.problem)
                          : Core::tr("The last poll failed.");
}

Sentence accessRemedy(const Member& member) {
    if (member.certificate.isOutOfDate)
        return Core::tr(
            "Renew the server's certificate, and restart the server unless it reloads its key store. "
            "Other clients that verify it cannot connect either. If the certificate is valid, "
            "correct this machine's clock.");
    return Core::tr(
        "Correct the connection's settings or permissions. The servers may still be serving other clients.");
}

// Certificates that are renewed automatically are often valid for only a day, so the notice is relative.
bool expiresSoon(const ServerCertificate& certificate, WallTime now) {
    using std::chrono::milliseconds;
    constexpr milliseconds kShortestNotice = std::chrono::minutes(5), kLongestNotice = std::chrono::days(14);
    if (!certificate.validUntil) return false;

    const milliseconds lifetime(certificate.validUntil->ms - certificate.validFrom.ms);
    const milliseconds remaining(certificate.validUntil->ms - now.ms);
    return remaining <= std::clamp(lifetime / 10, kShortestNotice, kLongestNotice);
}

// Returns true if the member still lacks a transaction that `ahead` had at an earlier reading. Before 3.8.1,
// an Apache server can hold back a few commits until the next one (ZOOKEEPER-4537). Unknown servers may too.
bool stillLacks(const MemberTrend& trend, const MemberTrend& ahead, const Reading& earlier) {
    constexpr double kMostHeldBack = 19;
    const Member& member = trend.member;
    if (!member.zxid || !earlier.zxid) return false;

    const bool mayHoldBack = apacheVersionOf(member.product, member.version) < RequestRow::Version{3, 8, 1};
    const bool isExcused = mayHoldBack && ahead.member.zxid == earlier.zxid;
    return transactionsBetween(*member.zxid, *earlier.zxid, member.product) > (isExcused ? kMostHeldBack : 0);
}

// Returns how long ago, at least, the leader had a transaction that the member still lacks.
Duration timeBehind(const MemberTrend& member, const MemberTrend& leader) {
    for (const Reading& each : leader.readings)
        if (each.at >= leader.stateSince && stillLacks(member, leader, each))
            return member.before(0).at - each.at;
    return {};
}

// A leader always matches its own digests, so a follower must match them too.
bool matchesDigests(const Situation& situation, const MemberTrend& member) {
    const auto isWitness = [](const MemberTrend& each) {
        return each.member.state == State::Following && each.digests == MemberTrend::Digests::Match;
    };
    return member.digests == MemberTrend::Digests::Match &&
           (member.member.state != State::Leading || std::ranges::any_of(situation.members, isWitness));
}

// Returns true if the last three polls show neither a restart nor an election.
bool keptItsLeader(const MemberTrend& trend) {
    return trend.before(0).writesPerSecond && trend.before(1).writesPerSecond &&
           trend.before(2).writesPerSecond;
}

// Returns the highest zxid that the member reported before its latest poll, if that is higher than the latest
// one.
std::optional<Zxid> lostZxid(const MemberTrend& trend) {
    const Reading& latest = trend.before(0);
    std::optional<Zxid> highest = latest.zxid;
    for (const Reading& each : trend.readings) {
        if (!each.zxid || each.at >= latest.at) continue;
        if (mustHaveZxid(trend.member.state, *each.zxid)) highest = std::max(highest, each.zxid);
    }
    return latest.zxid && highest > latest.zxid ? highest : std::nullopt;
}

// Returns the latest reading of a follower or observer that is not later than `until`. Returns null if the
// server has stopped serving since.
const Reading* learnerReading(const MemberTrend& trend, Instant until) {
    const bool isLearner = trend.member.state == State::Following || trend.member.state == State::Observing;
    for (std::size_t age = 0; isLearner && !trend.isAlias && age < trend.readings.size(); ++age) {
        if (trend.before(age).at <= until) return &trend.before(age);
        if (!trend.before(age).continues) break;
    }
    return nullptr;
}

// The leader commits transactions in one thread and applies them in another, so it can lag too.
void checkLeaderLag(const Situation& situation, const MemberTrend& leader, Alarm& alarm) {
    const Reading& latest = leader.before(0);
    for (const MemberTrend& each : situation.members) {
        const Reading* earlier = learnerReading(each, latest.at - kDelay);
        if (!earlier || !earlier->zxid || !latest.zxid || earlier->zxid->epoch() != latest.zxid->epoch())
            continue;

        if (earlier->at < leader.stateSince || !stillLacks(leader, each, *earlier)) continue;

        const double lag = transactionsBetween(*latest.zxid, *earlier->zxid, leader.member.product);
        Finding& finding = alarm.raise(
            leader,
            Core::tr("Server %1 is the leader, but lags behind its followers", shortName(leader.member)),
            Core::tr("It has not applied %1 {transaction|transactions} that server %2 had at least %3 "
                     "earlier. Its clients read stale data or get no response.",
                     grouped(lag), shortName(each.member), durationText(latest.at - earlier->at)));
        finding.remedy = Core::tr(
            "Check the leader's CPU and garbage collection, and take a thread dump. If it does not catch up "
            "and all other voters are serving, restart it so that another server takes over.");
        return;
    }
}

Sentence describeLine(const MemberTrend& trend, Sid id) {
    const std::string line = trend.serverList.lineOf(id), name = shortName(trend.member);
    return line.empty() ? Core::tr("Server %1 has no line server.%2.", name, id)
                        : Core::tr("Server %1 has the line %2.", name, line);
}

// With groups, it matters which voter fails, and even a complete ensemble may depend on one of them.
void raiseDependenceOnOneVoter(const Situation& situation, Alarm& alarm) {
    const QuorumRule& rule = situation.voting.rule;
    Finding& finding = alarm.raise(
        kEnsemble, Core::tr("One more failure may stop the ensemble"),
        followedBy(
            Core::tr(
                "With the configured groups and weights, the failure of a single voter can end the quorum."),
            describeFailures(situation)));
    if (rule.toleratedFailures(rule.allVoters()) == 0)
        finding.remedy =
            Core::tr("Start any missing voters. Before you restart a server, change the group.N and "
                     "weight.N settings so that the quorum does not depend on a single server.");
}

} // namespace

Sentence describeFailures(const Situation& situation) {
    const auto named = [&](State state) {
        std::vector<std::string> names;
        for (const MemberTrend& each : situation.members)
            if (situation.describe(each).state == state) names.push_back(fullName(each.member));
        return listText(names);
    };
    Sentence text;
    if (const Sentence names = named(State::Down)) text = Core::tr("Cannot be reached: %1.", names);
    if (const Sentence names = named(State::NotResponding))
        text = followedBy(text, Core::tr("Not responding: %1.", names));
    if (const Sentence names = named(State::NotServing))
        text = followedBy(text, Core::tr("Not serving: %1.", names));
    if (const Sentence names = named(State::Standalone))
        text = followedBy(text, Core::tr("Standalone, with data of its own: %1.", names));
    if (std::ranges::any_of(situation.members, isReadOnly, &MemberTrend::member))
        text = followedBy(text, Core::tr("Servers in read-only mode still serve reads, which may be stale."));
    return text;
}

void checkQuorum(const Situation& situation, Alarm& alarm) {
    const Voting& voting = situation.voting;
    const bool isCertain = voting.loss == Voting::Loss::Certain;
    if (!isCertain && voting.loss != Voting::Loss::AmongReachable) {
        if (!voting.quorum.exists) alarm.withdraw(kEnsemble);
        return;
    }

    const Sentence title = isCertain ? Core::tr("The ensemble has no quorum")
                                     : Core::tr("No quorum among the reachable servers");
    const bool hasUnreachable = std::ranges::any_of(situation.members, &MemberTrend::fails);
    const Sentence effect = isCertain || !hasUnreachable
                                ? Core::tr("No writes or new sessions are accepted.")
                                : Core::tr("The ensemble accepts no writes, unless servers that cannot "
                                           "be reached from this machine still form a quorum.");
    Finding& finding = alarm.raise(kEnsemble, title, followedBy(effect, describeFailures(situation)));

    std::vector<std::string> withoutData;
    for (const MemberTrend& each : situation.members)
        if (each.notServing == admin::NotServing::LostData) withoutData.push_back(fullName(each.member));
    if (!withoutData.empty())
        finding.remedy = Core::tr("These servers have lost data, and do not vote: %1. If the other voters "
                                  "cannot form a quorum without them, follow the remedy in their logs.",
                                  listText(withoutData));
    if (hasUnreachable)
        finding.remedy = followedBy(
            Core::tr("If the unreachable voters are stopped, start them with their existing data."),
            finding.remedy);
}

void checkVisibility(const Situation& situation, Alarm& alarm) {
    if (situation.voting.loss != Voting::Loss::Unknown) {
        if (!situation.voting.quorum.exists) alarm.withdraw(kEnsemble);
    } else if (std::ranges::all_of(situation.members, &Member::noAccess, &MemberTrend::member)) {
        Finding& finding = alarm.raise(kEnsemble, Core::tr("This connection has no access to the servers"),
                                       describeProblem(situation.members.front().member));
        finding.remedy = accessRemedy(situation.members.front().member);
    } else if (std::ranges::all_of(situation.members, &MemberTrend::fails)) {
        alarm.raise(
            kEnsemble, Core::tr("No monitored server responds"),
            followedBy(Core::tr("They have failed, or cannot be reached from this machine. The ensemble "
                                "may still be serving other clients."),
                       describeFailures(situation)));
    } else {
        alarm.raise(
            kEnsemble, Core::tr("No monitored server is serving clients"),
            followedBy(Core::tr("The state of the other voters is unknown. A leader with leaderServes=no "
                                "responds like a server that has not joined a quorum."),
                       describeFailures(situation)));
    }
}

void checkLogin(const Situation& situation, Alarm& alarm) {
    if (situation.loginProblem)
        alarm.raise(kEnsemble, Core::tr("The login was rejected"),
                    Core::tr("The checks that need a session are incomplete: %1", situation.loginProblem));
}

void checkCertificates(const Situation& situation, Alarm& alarm) {
    std::vector<std::string> names;
    std::int64_t firstExpiryMs = INT64_MAX;
    for (const MemberTrend& each : situation.members) {
        if (each.fails() || !expiresSoon(each.member.certificate, situation.time)) continue;
        names.push_back(shortName(each.member));
        firstExpiryMs = std::min(firstExpiryMs, each.member.certificate.validUntil.value().ms);
    }

    // An expired certificate makes the server inaccessible, which another rule reports.
    if (names.empty() && std::ranges::any_of(situation.members, &MemberTrend::fails))
        alarm.withdraw(kEnsemble);
    if (names.empty()) return;

    const std::chrono::milliseconds remaining(firstExpiryMs - situation.time.ms);
    alarm.raise(kEnsemble, Core::tr("A server's certificate expires in %1", durationText(remaining)),
                Core::tr("Clients will then be unable to connect. Affected servers: %1.", listText(names)));
}

void checkRivalLeaders(const Situation& situation, Alarm& alarm) {
    std::vector<std::string> names;
    for (const MemberTrend* each : situation.rivalLeaders())
        names.push_back(fullName(each->member));
    if (names.empty() && std::ranges::any_of(situation.members, &MemberTrend::fails))
        alarm.withdraw(kEnsemble);
    if (names.empty()) return;
    alarm.raise(kEnsemble, Core::tr("More than one server acts as the leader"),
                Core::tr("These servers each report that they lead or are standalone: %1. A leader that has "
                         "lost its quorum commits nothing, and steps down within syncLimit. If this lasts "
                         "longer, the servers accept writes independently of each other.",
                         listText(names)));
}

// A leader has every committed transaction, so its zxid never decreases. A follower can report a zxid from
// before the current epoch, and Keeper can respond while it replays its log.
void checkDataLoss(const Situation& situation, Alarm& alarm) {
    const MemberTrend* leader = situation.reference();
    const bool leads =
        leader && (leader->member.state == State::Leading || leader->member.state == State::Standalone);
    if (!leads || leader->isAlias || !leader->member.dialect().reportedZxidOnlyRises)
        return alarm.keep(kEnsemble);

    // New writes raise the zxid again, but only a restart can restore the data. No poll shows that it did.
    const std::optional<Zxid> lost = lostZxid(*leader);
    if (!lost && !leader->before(0).continues) return alarm.withdraw(kEnsemble);
    if (!lost || alarm.active(kEnsemble)) return alarm.keep(kEnsemble);

    alarm.raise(kEnsemble, Core::tr("Data has probably been lost"),
                Core::tr("The zxid of server %1 decreased from %2 to %3. Its data was deleted or replaced, "
                         "or its address now leads to another ensemble.",
                         shortName(leader->member), hex(*lost), hex(leader->before(0).zxid.value())));
}

void checkAgreement(const Situation& situation, Alarm& alarm) {
    for (const MemberTrend& each : situation.members) {
        const ZnodeCounts counts = situation.compareZnodes(each);
        const bool differs = counts.result == ZnodeCounts::Result::Different;
        const double mismatches = each.metric("digest_mismatches_count").value_or(0);
        if (!differs && mismatches == 0) {
            // Only equal counts resolve the finding. A restart or an election may have repaired the data.
            if (counts.result == ZnodeCounts::Result::Equal) continue;
            if (each.member.state == State::NotResponding || (each.serves() && keptItsLeader(each)))
                alarm.keep(subjectOf(each));
            else
                alarm.withdraw(subjectOf(each));
            continue;
        }
        if (!differs && matchesDigests(situation, each)) {
            alarm.withdraw(subjectOf(each));
            continue;
        }

        Sentence evidence;
        if (differs)
            evidence = Core::tr("At zxid %1 it has %2 {znode|znodes}, but the leader has %3.",
                                hex(counts.member->zxid.value()), grouped(counts.member->znodes.value()),
                                grouped(counts.leader->znodes.value()));
        if (mismatches > 0)
            evidence = followedBy(evidence,
                                  Core::tr("Digest mismatches since it started: %1.", grouped(mismatches)));

        Finding& finding = alarm.raise(
            each, Core::tr("Server %1 has different data than the leader", shortName(each.member)), evidence);
        finding.metric = Metric::Znodes;
        if (!differs && each.digests != MemberTrend::Digests::Differ) {
            finding.title = Core::tr("Server %1 has reported digest mismatches", shortName(each.member));
            finding.evidence =
                followedBy(evidence, Core::tr("The polls do not show whether its data still "
                                              "differs, because a repair does not reset this count."));
            finding.remedy =
                Core::tr("Monitor all servers while a client writes, for example with \"viv health "
                         "--watch\". This finding disappears if the new transactions match.");
            finding.severity = Severity::Warning;
        }
    }
}

void checkServerLists(const Situation& situation, Alarm& alarm) {
    constexpr std::size_t kLinesShown = 3;
    if (!situation.voting.listsDiffer) {
        const auto isUnknown = [](const MemberTrend& each) { return each.serverList.empty(); };
        if (std::ranges::any_of(situation.members, isUnknown)) alarm.withdraw(kEnsemble);
        return;
    }

    // The member that differs from most of the others is the likeliest to be wrong.
    const MemberTrend& outlier =
        *std::ranges::max_element(situation.members, {}, [&](const MemberTrend& each) {
            return situation.withOtherServerList(each).size();
        });
    const MemberTrend& other = *situation.withOtherServerList(outlier).front();
    std::vector<Sid> ids = outlier.serverList.differences(other.serverList);
    ids.resize(std::min(ids.size(), kLinesShown));

    Sentence evidence = Core::tr("The next election may fail, even if a majority of the servers is running.");
    for (const Sid id : ids)
        evidence = followedBy(evidence, followedBy(describeLine(outlier, id), describeLine(other, id)));
    const Sentence title = Core::tr("Server %1 has a different server list than server %2",
                                    shortName(outlier.member), shortName(other.member));
    alarm.raise(kEnsemble, title, evidence).member = outlier.member.address;
}

void checkDown(const Situation& situation, Alarm& alarm) {
    const Voting& voting = situation.voting;
    for (const MemberTrend& each : situation.members) {
        if (situation.isOnlyUnreachable(each)) {
            Finding& finding = alarm.raise(
                each, Core::tr("Server %1 cannot be reached from this machine", fullName(each.member)),
                followedBy(Core::tr("The leader reports that all voters follow it."),
                           describeProblem(each.member)));
            if (each.member.certificate.isOutOfDate) {
                finding.remedy = accessRemedy(each.member);
                continue;
            }
            if (each.readings.empty() && each.member.inConfiguration) finding.severity = Severity::Info;
            finding.remedy =
                Core::tr("To monitor it, allow connections to its client port, or use an SSH tunnel.");
        } else if (each.member.state == State::Down && situation.isConfirmedDown(each)) {
            alarm.raise(each, Core::tr("Server %1 is down", fullName(each.member)),
                        followedBy(Core::tr("The leader does not count it as a follower."),
                                   describeProblem(each.member)));
        } else if (each.member.noAccess) {
            Finding& finding = alarm.raise(
                each, Core::tr("This connection has no access to server %1", fullName(each.member)),
                describeProblem(each.member));
            finding.remedy = accessRemedy(each.member);
        } else if (each.member.state == State::Down) {
            alarm.raise(
                each,
                Core::tr("Server %1 is down or cannot be reached from this machine", fullName(each.member)),
                describeProblem(each.member));
        } else if (!each.serves()) {
            alarm.withdraw(subjectOf(each));
        }
    }

    if (!voting.exact || !voting.quorum.exists) return alarm.withdraw(kEnsemble);
    if (voting.allPolled && voting.quorum.serving + voting.failed.count < voting.quorum.voters)
        alarm.raise(
            kEnsemble, Core::tr("A voter that is not monitored has left the quorum"),
            Core::tr("The leader counts only %1 of %2 voters.", voting.quorum.serving, voting.quorum.voters));
}

void checkHung(const Situation& situation, Alarm& alarm) {
    const bool noneHasResponded = std::ranges::all_of(
        situation.members, [](const MemberTrend& each) { return each.readings.empty() && each.fails(); });
    for (const MemberTrend& each : situation.members) {
        if (each.member.state != State::NotResponding || situation.isOnlyUnreachable(each)) {
            if (each.fails()) alarm.withdraw(subjectOf(each));
            continue;
        }

        Finding& finding = alarm.raise(each, Core::tr("Server %1 is not responding", fullName(each.member)),
                                       describeProblem(each.member));
        if (each.connectTimedOut)
            finding.remedy =
                Core::tr("Check from another machine whether the server is running, and check its "
                         "address and the firewall.");
        else if (noneHasResponded)
            finding.remedy = Core::tr("No server has responded, so first check whether this port requires "
                                      "TLS: a TLS port can ignore a plain request. Otherwise, check the "
                                      "machine for a paused process or a blocked disk.");
        if (!situation.isCountedByLeader(each)) continue;

        // A firewall is far likelier than a machine that has failed within the last few seconds.
        if (each.connectTimedOut && each.readings.empty() && each.member.inConfiguration)
            finding.severity = Severity::Info;
        finding.evidence =
            followedBy(finding.evidence, Core::tr("The leader still counts it as a follower, so it has only "
                                                  "just failed, or only this machine cannot reach it."));
        finding.remedy =
            Core::tr("Do not restart it yet. Check it from another machine, and check the firewall. If it "
                     "has failed, the leader stops counting it after syncLimit.");
    }
}

void checkLooking(const Situation& situation, Alarm& alarm) {
    for (const MemberTrend& each : situation.members) {
        if (each.member.outsider) {
            Finding& finding = alarm.raise(
                each, Core::tr("Server %1 is not a member of the ensemble", fullName(each.member)),
                Core::tr("The configuration does not contain its ID, so it does not vote."));
            finding.remedy = Core::tr("If it was removed, stop it and remove it from the connect strings. "
                                      "Otherwise compare its myid file with the configuration.");
            if (situation.voting.quorum.serving == situation.voting.quorum.voters)
                finding.severity = Severity::Info;
        }
        if (each.serves() || each.member.outsider) continue;

        const bool staysOutside = situation.voting.quorum.exists && each.member.state == State::NotServing &&
                                  each.polledAt > each.stateSince && situation.othersServeDespite(each);
        if (!staysOutside || each.stuckWrite || situation.voting.silentLeader == each.member.address)
            alarm.withdraw(subjectOf(each));
        else if (situation.mayLeadSilently(each))
            alarm.raise(
                each, Core::tr("Server %1 is not serving clients", fullName(each.member)),
                Core::tr("Either it has not joined the quorum, or it is the leader and has leaderServes=no. "
                         "Monitoring all voters shows which is the case."));
        else
            alarm.raise(
                each, Core::tr("Server %1 is not part of the quorum", fullName(each.member)),
                isReadOnly(each.member)
                    ? Core::tr("It is in read-only mode, so its clients read stale data and cannot write.")
                    : Core::tr("It is running, but it is not serving while other servers are."));
    }
}

void checkTolerance(const Situation& situation, Alarm& alarm) {
    const Voting& voting = situation.voting;
    const Quorum& quorum = voting.quorum;
    const auto mayBeFiltered = [&situation](const MemberTrend& each) {
        return each.connectTimedOut && situation.isCountedByLeader(each);
    };
    if (!quorum.exists || !voting.allPolled || std::ranges::any_of(situation.members, mayBeFiltered))
        return alarm.withdraw(kEnsemble);
    if (voting.isBlockedByDisks()) return alarm.withdraw(kEnsemble);
    if (!voting.settled || quorum.voters < 3 || voting.rule.toleratedFailures(voting.serving) > 0) return;

    // A failed tunnel or certificate is no evidence that the server has failed.
    const auto inaccessible =
        static_cast<std::size_t>(std::ranges::count_if(situation.members, [&](const MemberTrend& each) {
            return each.member.noAccess && each.member.mayVote() && !situation.isOnlyUnreachable(each);
        }));
    VoterSet failed = voting.failed;
    if (inaccessible > 0) failed = {failed.count - std::min(failed.count, inaccessible), {}};

    const VoterSet remaining =
        voting.exact ? voting.possiblyServing() : voting.rule.allVoters().without(failed);
    if (voting.rule.toleratedFailures(remaining) > 0) return alarm.withdraw(kEnsemble);
    if (voting.rule.groups()) return raiseDependenceOnOneVoter(situation, alarm);

    // ZooKeeper 3.4 does not report its size, so `voters` is then the number of monitored servers.
    if (voting.exact)
        alarm.raise(
            kEnsemble, Core::tr("One more failure will stop the ensemble"),
            followedBy(Core::tr("Only %1 of %2 voters are serving, which is the minimum for a quorum.",
                                quorum.serving, quorum.voters),
                       describeFailures(situation)));
    else
        alarm.raise(kEnsemble, Core::tr("One more failure may stop the ensemble"),
                    followedBy(Core::tr("Of the %2 known voters, only %1 are confirmed to be serving.",
                                        quorum.serving, quorum.voters),
                               describeFailures(situation)));
}

void checkEnsembleSize(const Situation& situation, Alarm& alarm) {
    const Voting& voting = situation.voting;
    if (!voting.quorum.exists) return alarm.withdraw(kEnsemble);
    if (!voting.sizeKnown || voting.quorum.voters >= 3) return;
    alarm.raise(kEnsemble,
                voting.standalone ? Core::tr("A standalone server tolerates no failure")
                                  : Core::tr("The ensemble is too small to tolerate a failure"),
                voting.quorum.voters == 1 ? Core::tr("The service stops if its only voter fails.")
                                          : Core::tr("The service stops if either of its two voters fails."));
}

void checkLag(const Situation& situation, Alarm& alarm) {
    constexpr double kManyTransactions = 1000;
    const MemberTrend* leader = situation.leader();
    if (leader) checkLeaderLag(situation, *leader, alarm);

    for (const MemberTrend& each : situation.members) {
        if (each.serves() && each.notServing) {
            raiseTooFarBehind(each, alarm);
            continue;
        }
        if (!leader || !each.serves()) {
            alarm.withdraw(subjectOf(each));
            continue;
        }

        const double lag = situation.lag(each, each.before(0)).value_or(0);
        if (lag == 0) continue;

        // If the polls are far apart, a shorter delay shows only as a lag that is large for the write rate.
        const double rate = leader->before(0).writesPerSecond.value_or(0);
        bool lasting = each.readings.size() >= 3 && lag >= rate * inSeconds(kDelay);
        for (std::size_t age = 0; lasting && age < each.lastingPolls(); ++age)
            lasting = situation.lag(each, each.before(age)) >= kManyTransactions;
        const Duration behind = timeBehind(each, *leader);
        if (behind < kDelay && !lasting) continue;

        Sentence evidence = Core::tr("It is at least %1 {transaction|transactions} behind.", grouped(lag));
        if (behind >= kDelay)
            evidence = followedBy(evidence, Core::tr("The delay is at least %1.", durationText(behind)));
        alarm.raise(each, Core::tr("Server %1 lags behind the leader", shortName(each.member)), evidence)
            .metric = Metric::Lag;
    }
}

void checkElections(const Situation& situation, Alarm& alarm) {
    constexpr int kPolls = 120;
    const auto count =
        std::ranges::count_if(situation.elections, [&](Instant at) { return at > situation.ago(kPolls); });
    if (count < 3) return;
    alarm.raise(kEnsemble, Core::tr("The ensemble keeps electing leaders"),
                Core::tr("There were at least %1 elections in the last %2. Each one disconnects all clients.",
                         count, durationText(situation.interval * kPolls)));
}

} // namespace zk::health::rules
