#include "ui/classroom/models/election_text.h"

#include "base/time_format.h"
#include "ui/bridge/text.h"

#include <algorithm>
#include <chrono>
#include <set>

namespace viv {

using zk::jute::PacketType;
using zk::trace::ServerState;

namespace {

using StepKind = ElectionStep::Kind;

// Returns `one` or `several`, with the IDs of the step's servers in place of its first placeholder.
QString aboutServers(const ElectionStep& step, const QString& one, const QString& several) {
    std::set<Sid> servers;
    for (const auto& [sid, part] : step.servers)
        servers.insert(sid);
    return (servers.size() == 1 ? one : several).arg(ProtocolText::list(servers));
}

const ElectionStep::Part& firstPartOf(const ElectionStep& step) {
    return step.servers.begin()->second;
}

bool isStartOfServers(const ElectionStep& step) {
    return step.kind == StepKind::Looking && !zk::ensemble::isRunning(firstPartOf(step).was);
}

QString faultTitle(const ElectionStep& step) {
    switch (step.kind) {
    case StepKind::Crashed:
        return aboutServers(step, ElectionText::tr("Server %1 crashes"),
                            ElectionText::tr("Servers %1 crash"));
    case StepKind::Stopped:
        return aboutServers(step, ElectionText::tr("Server %1 stops"), ElectionText::tr("Servers %1 stop"));
    case StepKind::Paused:
        return aboutServers(step, ElectionText::tr("Server %1 is paused"),
                            ElectionText::tr("Servers %1 are paused"));
    case StepKind::Resumed:
        return aboutServers(step, ElectionText::tr("Server %1 resumes"),
                            ElectionText::tr("Servers %1 resume"));
    case StepKind::LinksCut: return ElectionText::tr("Network links are cut");
    default: return ElectionText::tr("Network links are restored");
    }
}

QString runningVotersText(const ElectionScene& scene) {
    if (scene.votesInGroups()) return {};
    return ElectionText::tr("Running voters: %1 of %2. The quorum is %3.")
        .arg(scene.running().size())
        .arg(scene.voters())
        .arg(scene.needed());
}

ProtocolText::Caption faultCaption(const ElectionStep& step, const ElectionScene& scene) {
    if (step.servers.empty()) return {faultTitle(step), {}};
    QStringList details;
    for (const auto& [sid, part] : step.servers)
        if (part.was == ServerState::Leading)
            details += ElectionText::tr("Server %1 was the leader.").arg(sid);
    details += runningVotersText(scene);
    return {faultTitle(step), oneAfterTheOther(details)};
}

ProtocolText::Caption lookingCaption(const ElectionStep& step) {
    if (isStartOfServers(step))
        return {aboutServers(step, ElectionText::tr("Server %1 starts and looks for a leader"),
                             ElectionText::tr("Servers %1 start and look for a leader")),
                ElectionText::tr("Every server starts in the state LOOKING.")};
    if (step.servers.size() == 1 && firstPartOf(step).was == ServerState::Leading)
        return {ElectionText::tr("Server %1 stops leading").arg(step.servers.begin()->first),
                ElectionText::tr("It becomes LOOKING, and joins the next election.")};
    return {aboutServers(step, ElectionText::tr("Server %1 looks for a new leader"),
                         ElectionText::tr("Servers %1 look for a new leader")),
            ElectionText::tr("A LOOKING server accepts no writes.")};
}

QString voteReasonOf(const ElectionStep::Part& part) {
    SceneServer server;
    server.vote = part.vote;
    server.before = part.before;
    server.polls = part.polls;
    return ProtocolText::whyChanged(server);
}

ProtocolText::Caption voteChangeCaption(const ElectionStep& step) {
    std::set<Sid> candidates;
    QStringList reasons;
    for (const auto& [sid, part] : step.servers) {
        if (part.vote) candidates.insert(part.vote->leader);
        reasons += voteReasonOf(part);
    }
    reasons.removeDuplicates();
    const QString reason =
        reasons.size() == 1
            ? reasons.front()
            : ElectionText::tr(
                  "A server adopts any better vote. It compares the epoch, then the zxid, then the ID.");
    if (candidates.size() != 1)
        return {aboutServers(step, {}, ElectionText::tr("Servers %1 change their votes")), reason};
    return {aboutServers(step, ElectionText::tr("Server %1 changes its vote to server %2"),
                         ElectionText::tr("Servers %1 change their votes to server %2"))
                .arg(*candidates.begin()),
            reason};
}

ProtocolText::Caption decisionCaption(const ElectionStep& step, const ElectionScene& scene) {
    if (step.established)
        return {aboutServers(step, ElectionText::tr("Server %1 learns that server %2 is the leader"),
                             ElectionText::tr("Servers %1 learn that server %2 is the leader"))
                    .arg(step.leader),
                ElectionText::tr("A quorum already follows it, so no votes are compared.")};
    // Only a leader that hands over during a reconfiguration ends an election in which no voter has voted.
    const bool isAppointed = std::ranges::none_of(step.servers, [&](const auto& each) {
        const auto server = scene.servers.find(each.first);
        return each.second.before || server == scene.servers.end() || server->second.observer;
    });
    if (isAppointed && step.messages.empty())
        return {ElectionText::tr("Server %1 becomes the leader").arg(step.leader),
                ElectionText::tr("No votes are exchanged.")};
    return {
        ElectionText::tr("A quorum elects server %1").arg(step.leader),
        scene.votesInGroups()
            ? QString()
            : ElectionText::tr("The winner needs %1 of %2 votes.").arg(scene.needed()).arg(scene.voters())};
}

QString synchronisationDetail(const ElectionStep::Part& part) {
    if (part.method == PacketType::Snap)
        return ElectionText::tr("SNAP: the leader sends a snapshot of the whole tree.");
    if (part.method == PacketType::Trunc)
        return ElectionText::tr("TRUNC: the transactions after %1 were never committed, and are removed.")
            .arg(zxidText(part.to));
    if (part.to <= part.from || part.to.counter() == 0)
        return ElectionText::tr("DIFF: no committed transaction is missing.");
    return ElectionText::tr("DIFF: the leader sends the transactions after %1, up to %2.")
        .arg(zxidText(part.from), zxidText(part.to));
}

ProtocolText::Caption synchronisationCaption(const ElectionStep& step) {
    QStringList details;
    for (const auto& [sid, part] : step.servers)
        details += synchronisationDetail(part);
    details.removeDuplicates();
    return {aboutServers(step, ElectionText::tr("The leader synchronises server %1"),
                         ElectionText::tr("The leader synchronises servers %1")),
            details.size() == 1 ? details.front()
                                : ElectionText::tr("Each log is made equal to the leader's.")};
}

// Describes the steps from a learner's first message until it serves.
ProtocolText::Caption handshakeCaption(const ElectionStep& step) {
    switch (step.kind) {
    case StepKind::Contact:
        return {aboutServers(step, ElectionText::tr("Server %1 connects to the leader"),
                             ElectionText::tr("Servers %1 connect to the leader")),
                ElectionText::tr("The first message reports the last epoch that the sender accepted.")};
    case StepKind::EpochOffered:
        if (step.established)
            return {ElectionText::tr("Server %1 reports its epoch, %2").arg(step.leader).arg(step.epoch),
                    ElectionText::tr("The leader has not changed, so the epoch stays the same.")};
        return {ElectionText::tr("Server %1 proposes epoch %2").arg(step.leader).arg(step.epoch),
                ElectionText::tr("Every new leader starts a new epoch.")};
    case StepKind::EpochAccepted:
        return {
            aboutServers(step, ElectionText::tr("Server %1 accepts the epoch"),
                         ElectionText::tr("Servers %1 accept the epoch")),
            ElectionText::tr("The response has the sender's last zxid, so the leader knows what it lacks.")};
    case StepKind::Synchronising: return synchronisationCaption(step);
    case StepKind::Synchronised:
        return {aboutServers(step, ElectionText::tr("Server %1 confirms that it is synchronised"),
                             ElectionText::tr("Servers %1 confirm that they are synchronised")),
                ElectionText::tr("A leader commits new writes only while a quorum is synchronised.")};
    default:
        return {aboutServers(step, ElectionText::tr("Server %1 serves clients"),
                             ElectionText::tr("Servers %1 serve clients")),
                ElectionText::tr("Server %1 leads epoch %2.").arg(step.leader).arg(step.epoch)};
    }
}

} // namespace

ProtocolText::Caption ElectionText::captionOf(const ElectionStep& step, const ElectionScene& scene) {
    if (step.isFault()) return faultCaption(step, scene);
    switch (step.kind) {
    case StepKind::Timeout:
        return {(firstPartOf(step).was == ServerState::Leading ? tr("Server %1 waits %2 for its followers")
                                                               : tr("Server %1 waits %2 for its leader"))
                    .arg(step.servers.begin()->first)
                    .arg(stepDurationText(step.length)),
                tr("Silence counts as a failure only after a timeout. The replay shortens this wait.")};
    case StepKind::Looking: return lookingCaption(step);
    case StepKind::FirstVotes:
        return {
            aboutServers(step, tr("Server %1 votes for itself"), tr("Servers %1 each vote for themselves")),
            tr("A vote has the candidate's epoch, zxid and ID, and is sent to every other voter.")};
    case StepKind::VoteChange: return voteChangeCaption(step);
    case StepKind::FinalWait:
        return {tr("Server %1 waits %2 for a better vote")
                    .arg(step.servers.begin()->first)
                    .arg(stepDurationText(step.length)),
                tr("A quorum agrees, but a better candidate could still appear.")};
    case StepKind::Decided: return decisionCaption(step, scene);
    case StepKind::NoLeader:
        return {aboutServers(step, tr("Server %1 is still LOOKING"), tr("Servers %1 are still LOOKING")),
                scene.isMajority(scene.running()) ? tr("An election ends only when a quorum agrees.")
                                                  : runningVotersText(scene)};
    default: return handshakeCaption(step);
    }
}

QString ElectionText::stageOf(const ElectionStep& step) {
    if (step.isFault()) return tr("Cause");
    switch (step.kind) {
    case StepKind::Timeout: return tr("Timeout");
    case StepKind::Looking: return isStartOfServers(step) ? tr("Started") : tr("Leader lost");
    case StepKind::FirstVotes: return tr("First votes");
    case StepKind::VoteChange: return tr("Vote changes");
    case StepKind::FinalWait: return tr("Quorum");
    case StepKind::Decided: return step.established ? tr("Leader found") : tr("Quorum");
    case StepKind::Contact:
    case StepKind::EpochOffered:
    case StepKind::EpochAccepted: return tr("Epoch");
    case StepKind::Synchronising:
    case StepKind::Synchronised: return tr("Synchronised");
    case StepKind::NoLeader: return tr("No leader");
    default: return tr("Serving");
    }
}

QString ElectionText::bannerOf(const Election& election) {
    const ElectionStep& first = election.steps.front();
    QString what = tr("Replaying an election.");
    if (isStartOfServers(first))
        what = aboutServers(first, tr("Replaying the start of server %1."),
                            tr("Replaying the start of servers %1."));
    else if (first.kind == StepKind::LinksCut)
        what = tr("Replaying the election after links were cut.");
    else if (first.kind == StepKind::LinksRestored)
        what = tr("Replaying the election after links were restored.");
    else if (first.kind == StepKind::Crashed && first.servers.size() == 1)
        what = tr("Replaying the election after server %1 crashed.").arg(first.servers.begin()->first);
    else if (first.kind == StepKind::Stopped && first.servers.size() == 1)
        what = tr("Replaying the election after server %1 stopped.").arg(first.servers.begin()->first);
    else if (first.kind == StepKind::Paused && first.servers.size() == 1)
        what = tr("Replaying the election after server %1 was paused.").arg(first.servers.begin()->first);
    if (election.inProgress || election.steps.back().kind == StepKind::NoLeader) return what;
    return oneAfterTheOther(
        {what, tr("These steps really took %1.").arg(stepDurationText(election.until() - election.from()))});
}

QString ElectionText::stepDurationText(Duration length) {
    const double ms = std::chrono::duration<double, std::milli>(length).count();
    if (ms < 1) return tr("%1 ms").arg(ms, 0, 'f', 2);
    return fromCore(zk::durationText(length));
}

} // namespace viv
