// The captions of the steps of a write.
#include "ui/replay/models/replay_text.h"

#include "ui/bridge/text.h"

#include <algorithm>

namespace viv {

namespace {

QString whyNoSession(Sid sid, const ElectionScene& scene) {
    const auto found = scene.servers.find(sid);
    if (found == scene.servers.end() || !zk::ensemble::isRunning(found->second.state))
        return ReplayText::tr("The server is not running.");
    const SceneServer& server = found->second;
    if (!server.isUp()) return ReplayText::tr("The server is paused.");
    if (server.state == zk::trace::ServerState::Looking)
        return ReplayText::tr("LOOKING servers serve no clients.");

    const Prediction now = scene.predict();
    if (now.kind != Prediction::Kind::HasLeader || !scene.joined(sid, now.leader))
        return ReplayText::tr("Opening a session needs a quorum.");
    return ReplayText::tr("The server refused, or timed out.");
}

std::size_t countVotersIn(const std::set<Sid>& servers, const ElectionScene& scene) {
    return std::size_t(std::ranges::count_if(servers, [&](Sid sid) { return scene.isVoter(sid); }));
}

// A voter with a slow disk can have received a proposal that it has not logged yet.
bool mayReachMoreVoters(const ReplayStep& step, const ElectionScene& scene) {
    for (const auto& [key, server] : scene.servers) {
        if (!scene.isVoter(key) || std::ranges::count(step.progress.logged, key) > 0) continue;
        if (server.isUp() && scene.joined(key, step.leader)) return true;
    }
    return false;
}

QString meaningOfQuorum(const Recording::Write& write) {
    if (write.outcome == Recording::Write::Outcome::Rejected)
        return ReplayText::tr("They log only its error.");
    return ReplayText::tr("That is a quorum.");
}

ProtocolText::Caption stalledWriteCaption(const Recording::Write& write, const ReplayStep& step,
                                          const ElectionScene& scene) {
    const ReplayStep::Progress& progress = step.progress;
    if (!progress.zxid) {
        const auto leader = scene.servers.find(step.leader);
        if (leader != scene.servers.end() && leader->second.isUp() && scene.joined(write.server, step.leader))
            return {ReplayText::tr("No server has reported the write"),
                    ReplayText::tr("The client keeps waiting.")};
        return {ReplayText::tr("The write does not reach the leader"),
                ReplayText::tr("A follower cannot commit by itself.")};
    }
    if (scene.votesInGroups() || scene.isMajority(progress.acknowledged))
        return {ReplayText::tr("The leader has not reported a commit"),
                ReplayText::tr("The client keeps waiting.")};

    const std::size_t count = countVotersIn(progress.acknowledged, scene);
    const QString title = progress.logged == progress.acknowledged && !mayReachMoreVoters(step, scene)
                              ? ReplayText::tr("The write reaches only %1 of %2 voters")
                              : ReplayText::tr("The leader has only %1 of %2 acknowledgements");
    return {title.arg(count).arg(scene.voters()),
            ReplayText::tr("The leader needs %1 to commit.").arg(scene.needed())};
}

} // namespace

ProtocolText::Caption ReplayText::writeCaption(const Recording::Write& write, const ReplayStep& step,
                                               const ElectionScene& scene) {
    using Kind = ReplayStep::Kind;
    const QString zxid = zxidText(step.progress.zxid);

    switch (step.kind) {
    case Kind::NoSession:
        return {tr("The client cannot open a session at server %1").arg(write.server),
                whyNoSession(write.server, scene)};
    case Kind::Requested:
        return {tr("A client sends a write to server %1").arg(write.server),
                tr("It waits for the response.")};
    case Kind::Forwarded:
        return {tr("Server %1 forwards the write to server %2").arg(write.server).arg(step.leader),
                tr("A REQUEST lets the leader order it.")};
    case Kind::Proposed:
        return {tr("Server %1 proposes the write as zxid %2").arg(step.leader).arg(zxid),
                tr("Each follower stores this PROPOSAL, and replies.")};
    case Kind::Stalled: return stalledWriteCaption(write, step, scene);
    case Kind::Acknowledged:
        return {(step.progress.acknowledged.contains(step.leader)
                     ? tr("The leader has %1 of %2 acknowledgements (ACK), counting itself")
                     : tr("The leader has %1 of %2 acknowledgements (ACK)"))
                    .arg(countVotersIn(step.progress.acknowledged, scene))
                    .arg(scene.voters()),
                scene.isMajority(step.progress.acknowledged) ? meaningOfQuorum(write)
                                                             : tr("Others were not recorded.")};
    case Kind::Committed:
        return {tr("Server %1 commits %2").arg(step.leader).arg(zxid),
                tr("COMMIT makes the write final, so servers apply it.")};
    case Kind::NoResponse:
        return {tr("The client gets no response"), tr("It cannot know whether the write will survive.")};
    default:
        return {tr("Server %1 responds to the client").arg(write.server),
                write.outcome == Recording::Write::Outcome::Succeeded ? tr("The write has succeeded.")
                                                                      : tr("The response is an error.")};
    }
}

} // namespace viv
