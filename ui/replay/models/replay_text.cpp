#include "ui/replay/models/replay_text.h"

#include "base/time_format.h"
#include "ensemble/partition.h"
#include "ui/bridge/text.h"
#include "ui/replay/models/value_source.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <tuple>

namespace viv {

using zk::jute::PacketType;
using zk::trace::ServerState;

namespace {

using StepKind = ReplayStep::Kind;

// Lists IDs in few words, such as "1 and 2" or "1–3, 5".
QString briefServerList(const std::set<Sid>& servers) {
    if (servers.size() < 3) return ProtocolText::list(servers);

    QStringList ranges;
    for (const Sid sid : servers) {
        if (!servers.contains(sid - 1))
            ranges += QString::number(sid);
        else if (!servers.contains(sid + 1))
            ranges.back() += u'\u2013' + QString::number(sid);
    }
    return listed(ranges);
}

// Returns `one` or `several`, with the IDs of the step's servers in place of its first placeholder.
QString aboutServers(const ReplayStep& step, const QString& one, const QString& several) {
    std::set<Sid> servers;
    for (const auto& [sid, part] : step.servers)
        servers.insert(sid);
    return (servers.size() == 1 ? one : several).arg(briefServerList(servers));
}

const ReplayStep::Part& firstPartOf(const ReplayStep& step) {
    return step.servers.begin()->second;
}

bool isStartOfServers(const ReplayStep& step) {
    return step.kind == StepKind::Looking && !zk::ensemble::isRunning(firstPartOf(step).was);
}

QString faultTitle(const ReplayStep& step) {
    switch (step.kind) {
    case StepKind::Crashed:
        return aboutServers(step, ReplayText::tr("Server %1 crashes"), ReplayText::tr("Servers %1 crash"));
    case StepKind::Stopped:
        return aboutServers(step, ReplayText::tr("Server %1 stops"), ReplayText::tr("Servers %1 stop"));
    case StepKind::Paused:
        return aboutServers(step, ReplayText::tr("Server %1 is paused"),
                            ReplayText::tr("Servers %1 are paused"));
    case StepKind::Resumed:
        return aboutServers(step, ReplayText::tr("Server %1 resumes"), ReplayText::tr("Servers %1 resume"));
    case StepKind::LinksCut: return ReplayText::tr("Network links are cut");
    default: return ReplayText::tr("Network links are restored");
    }
}

// Names the servers that have reported nothing, or returns an empty string.
QString silentServersText(const ElectionScene& scene) {
    std::set<Sid> silent;
    for (const auto& [key, server] : scene.servers)
        if (const auto sid = scene.idOf(key); sid && server.hasNoLog) silent.insert(*sid);
    if (silent.empty()) return {};
    return (silent.size() == 1 ? ReplayText::tr("Server %1 reported nothing.")
                               : ReplayText::tr("Servers %1 reported nothing."))
        .arg(briefServerList(silent));
}

QString runningVotersText(const ElectionScene& scene) {
    if (QString unknown = silentServersText(scene); !unknown.isEmpty()) return unknown;
    if (scene.votesInGroups()) return {};
    return ReplayText::tr("Running: %1 of %2. Quorum: %3.")
        .arg(scene.running().size())
        .arg(scene.voters())
        .arg(scene.needed());
}

ProtocolText::Caption linksCaption(const ReplayStep& step, const ElectionScene& scene) {
    const std::vector<zk::ensemble::ServerView> servers = scene.views();
    const zk::ensemble::Partition partition = zk::ensemble::findPartition(servers, cutsOf(scene));
    if (!partition.isActive())
        return {faultTitle(step), scene.cuts.empty()
                                      ? ReplayText::tr("Messages can pass between all servers again.")
                                      : ReplayText::tr("Messages on the marked links do not arrive.")};

    QString quorum = ReplayText::tr("No side has a quorum, so writes stop.");
    for (const std::set<Sid>& side : partition.sides) {
        if (zk::ensemble::canFormQuorum(side, servers))
            quorum = ReplayText::tr("Only servers %1 have a quorum.").arg(briefServerList(side));
    }
    return {step.kind == StepKind::LinksCut
                ? ReplayText::tr("The network splits into %1 sides").arg(partition.sides.size())
                : faultTitle(step),
            quorum};
}

// Explains why a former leader that is still LEADING does no harm, or returns an empty string.
QString deposedLeaderText(const ElectionScene& scene) {
    for (const auto& [sid, server] : scene.servers)
        if (ProtocolText::lacksQuorum(scene, sid))
            return ReplayText::tr("Server %1 is still LEADING, but cannot commit.").arg(nameOf(scene, sid));
    return {};
}

// Explains a server that follows although it is about to be added or has been removed, or returns an empty
// string.
QString nonMemberText(const ReplayStep& step, const ElectionScene& scene) {
    for (const auto& [key, server] : scene.servers)
        if (step.involves(key) && server.observer && server.state == ServerState::Following)
            return ReplayText::tr("Server %1 follows, but is not a member.").arg(nameOf(scene, key));
    return {};
}

ProtocolText::Caption faultCaption(const ReplayStep& step, const ElectionScene& scene) {
    if (step.servers.empty()) return linksCaption(step, scene);
    if (const QString deposed = deposedLeaderText(scene);
        step.kind == StepKind::Resumed && !deposed.isEmpty())
        return {faultTitle(step), deposed};

    QStringList details;
    for (const auto& [sid, part] : step.servers) {
        if (part.was == ServerState::Leading && step.servers.size() == 1)
            details += ReplayText::tr("Server %1 was the leader.").arg(sid);
    }
    details += runningVotersText(scene);
    return {faultTitle(step), oneAfterTheOther(details)};
}

// The step has only the server whose timeout expires first. The title names all that have waited with it.
QString timeoutTitle(ReplayStep step, const ElectionScene& scene) {
    const QString length = ReplayText::stepDurationText(step.length);
    if (firstPartOf(step).was == ServerState::Leading)
        return ReplayText::tr("Server %1 waits %2 for its followers")
            .arg(step.servers.begin()->first)
            .arg(length);

    for (const auto& [key, server] : scene.servers)
        if (const auto sid = scene.idOf(key);
            sid && server.state == ServerState::Following &&
            server.silenceTimeout.from <= step.until - step.length * 99 / 100)
            step.servers.try_emplace(*sid);
    return aboutServers(step, ReplayText::tr("Server %1 waits %2 for its leader"),
                        ReplayText::tr("Servers %1 wait %2 for their leader"))
        .arg(length);
}

ProtocolText::Caption lookingCaption(const ReplayStep& step, const ElectionScene& scene) {
    const ReplayStep::Part& part = firstPartOf(step);
    if (part.was == ServerState::Leading)
        return {aboutServers(step, ReplayText::tr("Server %1 stops leading"),
                             ReplayText::tr("Servers %1 stop leading")),
                part.isCutOff ? ReplayText::tr("A leader resigns when it loses its quorum.")
                              : ReplayText::tr("It becomes LOOKING, and joins the next election.")};

    QString detail = ReplayText::tr("LOOKING servers serve no clients.");
    // No earlier step shows the failure of a leader that has reported nothing.
    if (const auto leader = scene.servers.find(part.formerLeader);
        part.formerLeader != 0 && leader != scene.servers.end() && leader->second.hasNoLog)
        detail = ReplayText::tr("Server %1 was the leader.").arg(part.formerLeader);
    if (isStartOfServers(step))
        return {aboutServers(step, ReplayText::tr("Server %1 starts and looks for a leader"),
                             ReplayText::tr("Servers %1 start and look for a leader")),
                detail};
    return {aboutServers(step, ReplayText::tr("Server %1 looks for a new leader"),
                         ReplayText::tr("Servers %1 look for a new leader")),
            detail};
}

// Returns the round in which the step's servers vote, or 0 if they have none in common.
std::int64_t roundOfStep(const ReplayStep& step) {
    std::set<std::int64_t> rounds;
    for (const auto& [sid, part] : step.servers)
        if (part.vote && !part.polls) rounds.insert(part.vote->round);
    return rounds.size() == 1 ? *rounds.begin() : 0;
}

ProtocolText::Caption firstVotesCaption(const ReplayStep& step, const ElectionScene& scene) {
    const QString title = aboutServers(step, ReplayText::tr("Server %1 votes for itself"),
                                       ReplayText::tr("Servers %1 each vote for themselves"));
    for (const auto& [sid, part] : step.servers)
        if (!scene.isVoter(sid)) return {title, ReplayText::tr("Server %1 is not a member yet.").arg(sid)};

    if (roundOfStep(step) > 1)
        return {title, ReplayText::tr("The logical clock advances to round %1.").arg(roundOfStep(step))};
    return {title, ReplayText::tr("Votes compare epoch, zxid and then ID.")};
}

auto rankOfVote(const zk::trace::Vote& vote) {
    return std::tuple(vote.peerEpoch, vote.zxid, vote.leader);
}

// The caption explains a comparison only if the same field has decided for all of its servers.
ProtocolText::Caption voteChangeCaption(const ReplayStep& step, const ElectionScene& scene) {
    std::set<Sid> candidates;
    for (const auto& [sid, part] : step.servers)
        if (part.vote) candidates.insert(part.vote->leader);
    const Sid best = std::ranges::max_element(step.servers, {}, [](const auto& each) {
                         return std::pair(rankOfVote(each.second.vote.value_or(zk::trace::Vote())),
                                          rankOfVote(each.second.before.value_or(zk::trace::Vote())));
                     })->first;

    std::set<QString> fields;
    QString reason;
    for (const auto& [sid, part] : step.servers) {
        if (!scene.servers.contains(sid)) continue;
        const ProtocolText::Reason own = ProtocolText::reasonOf(scene, sid);
        fields.insert(own.brief);
        if (sid == best && !own.compared.isEmpty()) reason = ReplayText::tr("Reason: %1.").arg(own.compared);
    }
    if (fields.size() > 1) reason = ReplayText::tr("Their reasons differ.");

    if (candidates.size() != 1)
        return {aboutServers(step, {}, ReplayText::tr("Servers %1 change their votes")), reason};
    return {aboutServers(step, ReplayText::tr("Server %1 now votes for server %2"),
                         ReplayText::tr("Servers %1 now vote for server %2"))
                .arg(*candidates.begin()),
            reason};
}

// Explains why a candidate with a quorum of votes is not the leader yet, unless the next step does that.
QString finalWaitText(const Replay& replay, const ReplayStep& step, const ElectionScene& scene) {
    const bool waitFollows = &step != &replay.steps.back() && (&step)[1].kind == StepKind::FinalWait;
    const ProtocolText::Tally tally = ProtocolText::talliesOf(scene).front();
    if (waitFollows || firstPartOf(step).polls || tally.elected || !scene.isMajority(tally.votes)) return {};
    return ReplayText::tr("A better vote may still arrive.");
}

// Compares the winner with the server that a class expects to win instead: the one with the largest ID.
QString whyElected(const zk::trace::Vote& winner, const ElectionScene& scene) {
    if (QString unknown = silentServersText(scene); !unknown.isEmpty()) return unknown;
    if (scene.votesInGroups()) return {};

    QString why = ReplayText::tr("The winner needs %1 of %2 votes.").arg(scene.needed()).arg(scene.voters());
    if (ProtocolText::isOutdated(winner, scene)) return why;
    for (const ServerKey key : scene.running()) {
        const SceneServer& rival = scene.servers.at(key);
        const auto sid = scene.idOf(key);
        if (!sid || sid == winner.leader || !scene.joined(key, winner.leader) || !rival.zxid) continue;
        const QString lost =
            ProtocolText::compare(winner, {*sid, *rival.zxid, 0, rival.epoch}, rival.polls).caption;
        if (lost.isEmpty())
            return ReplayText::tr("Server %1 is better, but was considered too late.").arg(*sid);
        // The zxid of a server that has not joined the election may only be a sample.
        if (rival.phase <= Phase::Discovery) why = lost;
    }
    return why;
}

ProtocolText::Caption decisionCaption(const ReplayStep& step, const ElectionScene& scene) {
    if (step.isHandover)
        return {ReplayText::tr("The leader hands over to server %1").arg(step.leader),
                ReplayText::tr("A reconfiguration needs no votes.")};

    const ReplayStep::Part& part = firstPartOf(step);
    if (step.established) {
        const bool setsClock =
            part.vote && part.before && part.vote->round != part.before->round && part.vote->round > 0;
        return {aboutServers(step, ReplayText::tr("Server %1 finds the leader, server %2"),
                             ReplayText::tr("Servers %1 find the leader, server %2"))
                    .arg(step.leader),
                setsClock ? ReplayText::tr("The logical clock becomes %1.").arg(part.vote->round)
                          : ReplayText::tr("No new election is needed.")};
    }

    // A log can lack the votes, and does not identify a handover.
    const bool hasVotes =
        std::ranges::any_of(step.servers, [](const auto& each) { return each.second.before.has_value(); });
    if (!hasVotes && step.messages.empty())
        return {ReplayText::tr("Server %1 becomes the leader").arg(step.leader),
                ReplayText::tr("No votes were recorded.")};

    const auto winner = scene.servers.find(step.leader);
    const bool isUndecided = winner != scene.servers.end() && winner->second.state == ServerState::Looking &&
                             !step.servers.contains(step.leader);
    if (isUndecided)
        return {ReplayText::tr("A quorum elects server %1, which has not decided yet").arg(step.leader),
                silentServersText(scene)};
    return {ReplayText::tr("A quorum elects server %1").arg(step.leader),
            part.vote ? whyElected(*part.vote, scene) : QString()};
}

QString unreachableLeaderTitle(const ReplayStep& step) {
    return aboutServers(step, ReplayText::tr("Server %1 cannot reach the leader"),
                        ReplayText::tr("Servers %1 cannot reach the leader"));
}

QString whyStillLooking(const ReplayStep& step, const ElectionScene& scene) {
    if (!silentServersText(scene).isEmpty() || !scene.isMajority(scene.running()))
        return runningVotersText(scene);

    const bool areCutOff = std::ranges::none_of(step.servers, [&](const auto& each) {
        std::set<ServerKey> reachable = scene.running();
        std::erase_if(reachable, [&](ServerKey other) { return !scene.joined(each.first, other); });
        return scene.isMajority(reachable);
    });

    const auto tallies = ProtocolText::talliesOf(scene);
    if (areCutOff && !scene.votesInGroups() && tallies.size() > 1 &&
        tallies[0].votes.size() == tallies[1].votes.size())
        return ReplayText::tr("Both sides have %1 votes, but need %2.")
            .arg(tallies[0].votes.size())
            .arg(scene.needed());

    return areCutOff ? ReplayText::tr("Without a quorum, no leader is elected.")
                     : ReplayText::tr("An election ends only when a quorum agrees.");
}

// Names the user's own write if it is among the removed entries, or else the last of them. A committed entry
// comes first, because losing it is the exception.
ProtocolText::Caption truncationCaption(const ReplayStep& step) {
    const auto rank = [](const zk::ensemble::LogEntry& entry) {
        return std::tuple(entry.committed, entry.path == ValueSource::kPath, entry.zxid);
    };
    const ReplayStep::Part* part = &firstPartOf(step);
    const zk::ensemble::LogEntry* named = &part->removed.back();
    for (const auto& [sid, each] : step.servers)
        for (const zk::ensemble::LogEntry& entry : each.removed)
            if (rank(entry) > rank(*named)) std::tie(part, named) = std::pair(&each, &entry);

    return {aboutServers(step, ReplayText::tr("Server %1 has discarded %2"),
                         ReplayText::tr("Servers %1 have discarded %2"))
                .arg(zxidText(named->zxid)),
            named->committed ? ReplayText::tr("It had been committed, and is now lost.")
                             : ReplayText::tr("%1 removes what the new leader lacks.")
                                   .arg(fromUtf8(zk::jute::name(part->method)))};
}

// Explains that the step's new leader has committed a stalled write of the user, or returns an empty string.
QString survivingWriteText(const Recording& recording, const ReplayStep& step, const ElectionScene& scene) {
    if (!step.servers.contains(step.leader) || !scene.servers.contains(step.leader)) return {};

    const auto& entries = scene.servers.at(step.leader).log.entries;
    for (const Recording::Write& write : recording.writes()) {
        const Replay* const replay = recording.writeAt(write.at);
        if (replay == nullptr || write.outcome == Recording::Write::Outcome::Succeeded) continue;
        const ReplayStep::Progress& progress = replay->steps.back().progress;
        if (!progress.zxid || progress.zxid->epoch() != step.epoch - 1) continue;

        const auto entry = std::ranges::find(entries, *progress.zxid, &zk::ensemble::LogEntry::zxid);
        if (entry != entries.end() && entry->committed &&
            write.outcome != Recording::Write::Outcome::Rejected)
            return ReplayText::tr("The new leader had %1, so that write survives.")
                .arg(zxidText(entry->zxid));
    }
    return {};
}

ProtocolText::Caption reconfigurationCaption(const ReplayStep& step, const ElectionScene& scene) {
    const Sid sid = step.servers.begin()->first;
    QString title = ReplayText::tr("A reconfiguration changes the voters");
    if (step.servers.size() == 1)
        title = (scene.isVoter(sid) ? ReplayText::tr("A reconfiguration makes server %1 a voter")
                                    : ReplayText::tr("A reconfiguration removes server %1 from the voters"))
                    .arg(sid);
    return {title,
            scene.votesInGroups()
                ? QString()
                : ReplayText::tr("The quorum is now %1 of %2.").arg(scene.needed()).arg(scene.voters())};
}

QString synchronisationDetail(const ReplayStep::Part& part) {
    if (part.method == PacketType::Snap) return ReplayText::tr("SNAP sends a snapshot of the whole tree.");
    if (part.method == PacketType::Trunc)
        return ReplayText::tr("TRUNC cuts the log after %1.").arg(zxidText(part.to));
    return ReplayText::tr("DIFF sends any transactions that are missing.");
}

// Describes how the step's learners are synchronised, or returns an empty string if that is unknown.
QString synchronisationDetail(const ReplayStep& step) {
    QStringList details;
    for (const auto& [sid, part] : step.servers)
        if (sid != step.leader && part.isSynchronised) details += synchronisationDetail(part);
    details.removeDuplicates();
    return details.size() > 1 ? ReplayText::tr("DIFF extends, TRUNC cuts, SNAP replaces a log.")
                              : details.value(0);
}

// Describes the steps from a learner's first message until it serves.
ProtocolText::Caption handshakeCaption(const ReplayStep& step) {
    switch (step.kind) {
    case StepKind::Contact:
        return {aboutServers(step, ReplayText::tr("Server %1 connects to the leader"),
                             ReplayText::tr("Servers %1 connect to the leader")),
                ReplayText::tr("FOLLOWERINFO or OBSERVERINFO reports the sender's epoch.")};
    case StepKind::EpochOffered:
        if (step.established)
            return {ReplayText::tr("Server %1 reports its epoch, %2").arg(step.leader).arg(step.epoch),
                    ReplayText::tr("LEADERINFO announces it. No new epoch begins.")};
        return {ReplayText::tr("Server %1 proposes epoch %2").arg(step.leader).arg(step.epoch),
                ReplayText::tr("LEADERINFO announces it. Each new leader starts an epoch.")};
    case StepKind::EpochAccepted:
        return {aboutServers(step, ReplayText::tr("Server %1 promises to ignore older leaders"),
                             ReplayText::tr("Servers %1 promise to ignore older leaders")),
                ReplayText::tr("ACKEPOCH carries this promise.")};
    case StepKind::Synchronising:
        return {aboutServers(step, ReplayText::tr("The leader synchronises server %1"),
                             ReplayText::tr("The leader synchronises servers %1")),
                synchronisationDetail(step)};
    case StepKind::Synchronised:
        return {aboutServers(step, ReplayText::tr("Server %1 is synchronised"),
                             ReplayText::tr("Servers %1 are synchronised")),
                ReplayText::tr("NEWLEADER ends the synchronisation, and ACK confirms it.")};
    default:
        const QString detail = synchronisationDetail(step);
        return {aboutServers(step, ReplayText::tr("Server %1 serves clients"),
                             ReplayText::tr("Servers %1 serve clients")),
                detail.isEmpty()
                    ? ReplayText::tr("Server %1 leads epoch %2.").arg(step.leader).arg(step.epoch)
                    : detail};
    }
}

} // namespace

ProtocolText::Caption ReplayText::captionOf(const Recording& recording, const Replay& replay,
                                            const ReplayStep& step) {
    const ElectionScene scene = sceneOfStep(recording.sceneAt(step.until), step);
    if (step.isFault()) return faultCaption(step, scene);
    if (replay.write) return writeCaption(*replay.write, step, scene);

    switch (step.kind) {
    case StepKind::Timeout: return {timeoutTitle(step, scene), tr("Then the timeout expires.")};
    case StepKind::Looking: return lookingCaption(step, scene);
    case StepKind::FirstVotes: return firstVotesCaption(step, scene);
    case StepKind::VoteChange: {
        ProtocolText::Caption caption = voteChangeCaption(step, scene);
        // The decision repeats the comparison.
        if (const QString wait = finalWaitText(replay, step, scene); !wait.isEmpty()) caption.reason = wait;
        return caption;
    }
    case StepKind::FinalWait: // The step can be longer, because Apache ZooKeeper restarts the wait at each
                              // vote.
        return {tr("Before deciding, a server waits %1 for a better vote")
                    .arg(stepDurationText(ElectionScene::kFinalizeWait)),
                tr("A quorum already agrees.")};
    case StepKind::Decided: return decisionCaption(step, scene);
    case StepKind::NoLeader:
        if (step.established) return {unreachableLeaderTitle(step), tr("LOOKING servers serve no clients.")};
        return {aboutServers(step, tr("Server %1 is still LOOKING"), tr("Servers %1 are still LOOKING")),
                whyStillLooking(step, scene)};
    case StepKind::Truncated: return truncationCaption(step);
    case StepKind::Reconfigured: return reconfigurationCaption(step, scene);
    case StepKind::Serving:
        if (const QString survivor = survivingWriteText(recording, step, scene); !survivor.isEmpty())
            return {handshakeCaption(step).title, survivor};
        if (const QString deposed = deposedLeaderText(scene); !deposed.isEmpty())
            return {handshakeCaption(step).title, deposed};
        if (const QString outsider = nonMemberText(step, scene); !outsider.isEmpty())
            return {handshakeCaption(step).title, outsider};
        if (recording.handshake() == Recording::Handshake::Detailed && !step.messages.empty())
            return {handshakeCaption(step).title, tr("UPTODATE allows a follower to serve.")};
        return handshakeCaption(step);
    default: return handshakeCaption(step);
    }
}

QString ReplayText::stageOf(const ReplayStep& step) {
    if (step.isFault()) return tr("Cause");

    switch (step.kind) {
    case StepKind::Timeout: return tr("Timeout");
    case StepKind::Looking: return isStartOfServers(step) ? tr("Started") : tr("Leader lost");
    case StepKind::FirstVotes: return tr("First votes");
    case StepKind::VoteChange: return tr("Vote changes");
    case StepKind::FinalWait: return tr("Quorum");
    case StepKind::Decided:
        if (step.isHandover) return tr("Handover");
        return step.established ? tr("Leader found") : tr("Quorum");
    case StepKind::Contact:
    case StepKind::EpochOffered:
    case StepKind::EpochAccepted: return tr("Epoch");
    case StepKind::Synchronising:
    case StepKind::Synchronised: return tr("Synchronised");
    case StepKind::NoLeader: return tr("No leader");
    case StepKind::Truncated: return tr("Truncation");
    case StepKind::Reconfigured: return tr("Members");
    case StepKind::NoSession:
    case StepKind::Requested:
    case StepKind::Forwarded: return tr("Request");
    case StepKind::Proposed: return tr("Proposal");
    case StepKind::Stalled:
    case StepKind::Acknowledged: return tr("Acknowledgements");
    case StepKind::Committed: return tr("Commit");
    case StepKind::Responded:
    case StepKind::NoResponse: return tr("Result");
    default: return tr("Serving");
    }
}

QString ReplayText::titleOf(const Replay& replay) {
    if (replay.write) return tr("Write at server %1").arg(replay.write->server);

    const ReplayStep& first = replay.cause ? *replay.cause : replay.steps.front();
    if (first.isHandover) return tr("Handover to server %1").arg(first.leader);
    if (isStartOfServers(first)) {
        ReplayStep all = first;
        for (const ReplayStep& step : replay.steps)
            if (isStartOfServers(step)) all.servers.insert(step.servers.begin(), step.servers.end());
        return aboutServers(all, tr("Start of server %1"), tr("Start of servers %1"));
    }

    switch (first.kind) {
    case StepKind::Crashed:
        return aboutServers(first, tr("Election after server %1 crashed"),
                            tr("Election after servers %1 crashed"));
    case StepKind::Stopped:
        return aboutServers(first, tr("Election after server %1 stopped"),
                            tr("Election after servers %1 stopped"));
    case StepKind::Paused:
        return aboutServers(first, tr("Election after server %1 was paused"),
                            tr("Election after servers %1 were paused"));
    case StepKind::Resumed: return aboutServers(first, tr("Return of server %1"), tr("Return of servers %1"));
    case StepKind::LinksCut:
        if (replay.steps.back().kind != StepKind::NoLeader ||
            std::ranges::count(replay.steps, StepKind::Decided, &ReplayStep::kind) > 0)
            return tr("Election after links were cut");
        return replay.steps.back().established ? unreachableLeaderTitle(replay.steps.back())
                                               : tr("Election without a quorum after links were cut");
    case StepKind::LinksRestored: return tr("Recovery after links were restored");
    case StepKind::Reconfigured: return tr("Reconfiguration");
    default: return tr("Election");
    }
}

QString ReplayText::bannerOf(const Replay& replay) {
    QString what = tr("Replay: %1.").arg(titleOf(replay));
    const Duration length = replay.write ? replay.write->took : replay.until() - replay.from();
    if (replay.inProgress || length == Duration(0) || replay.steps.size() == 1 ||
        replay.steps.back().kind == StepKind::NoLeader)
        return what;
    return oneAfterTheOther({what, tr("These steps really took %1.").arg(stepDurationText(length))});
}

QString ReplayText::placeOf(const Replay& replay, const ReplayStep& step) {
    QStringList parts{tr("Step %1 of %2").arg(&step - replay.steps.data() + 1).arg(replay.steps.size())};
    if (const std::int64_t round = roundOfStep(step); round > 0 && !step.isHandover)
        parts += tr("round %1").arg(round);
    // Steps that happened at the same moment have no length of their own.
    if (step.length >= std::chrono::microseconds(5) && !replay.write)
        parts += tr("real time: %1").arg(stepDurationText(step.length));
    return parts.join(QStringLiteral(" \u00b7 "));
}

// The rates are about 200 English words or 350 Chinese characters per minute.
std::chrono::milliseconds ReplayText::readingTime(const QString& text) {
    std::chrono::milliseconds time{1000};
    for (const QChar character : text)
        time += std::chrono::milliseconds(character.script() == QChar::Script_Han ? 170 : 50);
    return time;
}

std::chrono::milliseconds ReplayText::readingTime(const Recording& recording, const Replay& replay,
                                                  const ReplayStep& step) {
    const ProtocolText::Caption caption = captionOf(recording, replay, step);
    return readingTime(caption.title + caption.reason);
}

QString ReplayText::stepDurationText(Duration length) {
    const double ms = std::chrono::duration<double, std::milli>(length).count();
    if (ms < 1) return tr("%1 ms").arg(ms, 0, 'f', 2);
    return fromCore(zk::durationText(length));
}

} // namespace viv
