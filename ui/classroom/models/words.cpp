#include "ui/classroom/models/words.h"

#include "ui/bridge/text.h"

#include <algorithm>

namespace viv {

using zk::jute::PacketType;
using zk::trace::PacketSent;
using zk::trace::ServerState;
using zk::trace::VoteSent;

QString Words::of(Phase phase) {
    switch (phase) {
    case Phase::Down: return {};
    case Phase::Election: return tr("election");
    case Phase::Discovery: return tr("discovery");
    case Phase::Synchronisation: return tr("synchronisation");
    case Phase::Broadcast: return tr("broadcast");
    }
    return {};
}

QString Words::list(const std::set<Sid>& servers) {
    QStringList all;
    for (const Sid sid : servers)
        all += QString::number(sid);
    return listed(all);
}

QString Words::whyChanged(const SceneServer& server) {
    if (!server.vote || !server.before) return {};
    const Sid now = server.vote->leader, before = server.before->leader;
    if (now == before) return {};
    if (server.joined) return tr("Server %1 is already the leader").arg(now);
    if (server.vote->round != server.before->round)
        return tr("Round %1 started, so all servers vote again").arg(server.vote->round);
    const Edge edge = edgeOf(*server.vote, *server.before);
    if (server.polls) // The older election ignores epochs.
        return (edge == Edge::Id ? tr("Server %1 beats %2: same zxid, larger ID")
                                 : tr("Server %1 beats %2: larger zxid"))
            .arg(now)
            .arg(before);
    switch (edge) {
    case Edge::Epoch: return tr("Server %1 beats %2: larger epoch").arg(now).arg(before);
    case Edge::Zxid: return tr("Server %1 beats %2: same epoch, larger zxid").arg(now).arg(before);
    case Edge::Id: return tr("Server %1 beats %2: same epoch/zxid, larger ID").arg(now).arg(before);
    case Edge::None: break;
    }
    return {};
}

namespace {

QString absent(const Prediction& prediction, const ElectionScene& scene) {
    std::set<Sid> down, far;
    for (const Sid sid : prediction.out)
        (scene.servers.at(sid).isUp() ? far : down).insert(sid);
    QStringList all;
    if (!down.empty()) all += Words::tr("Servers down: %1.").arg(Words::list(down));
    if (!far.empty()) all += Words::tr("Unreachable servers: %1.").arg(Words::list(far));
    return oneAfterTheOther(all);
}

QString reasonOf(Edge edge) {
    switch (edge) {
    case Edge::Epoch: return Words::tr("It has the largest epoch among the connected servers.");
    case Edge::Zxid:
        return Words::tr("The epochs are tied, and it has the largest zxid among the connected servers.");
    case Edge::Id:
        return Words::tr(
            "The epochs and zxids are tied, and it has the largest ID among the connected servers.");
    case Edge::None: break;
    }
    return Words::tr("There is no other candidate.");
}

// Explains how the current leader was elected, compared with the prediction.
QString historyOf(const ElectionScene& scene, Sid leader) {
    const auto& outcome = scene.outcome;
    if (!outcome || outcome->leader != leader)
        return Words::tr("A majority of the servers follow this leader.");
    const Sid expected = outcome->expected.leader;
    if (outcome->cameTrue())
        return Words::tr("The prediction was correct. Servers that join later follow this leader, regardless "
                         "of their ID and zxid.");
    return outcome->heard
               ? Words::tr(
                     "Server %1 was predicted to win, but a majority had already chosen another server.")
                     .arg(expected)
               : Words::tr("Server %1 was predicted to win, but its vote did not reach server %2 before the "
                           "final wait ended.")
                     .arg(expected)
                     .arg(leader);
}

} // namespace

Words::Told Words::of(const Prediction& prediction, const ElectionScene& scene) {
    const QString nobody = tr("No leader possible");
    const QString away = absent(prediction, scene);
    const auto with = [&away](const QString& sentence) { return oneAfterTheOther({sentence, away}); };
    switch (prediction.kind) {
    case Prediction::Kind::TooFew:
        if (scene.votesInGroups())
            return {nobody, with(tr("The running servers form a majority in too few groups. More than half "
                                    "of the groups are required."))};
        return {nobody, with(tr("%1 of %2 running, quorum %3.")
                                 .arg(scene.running().size())
                                 .arg(scene.voters())
                                 .arg(scene.needed()))};
    case Prediction::Kind::Apart:
        if (prediction.leader == 0)
            return {nobody, with(tr("Enough servers are running, but too few can reach each other."))};
        return {nobody, with(tr("Server %1 wins the vote, but too few servers can connect to it.")
                                 .arg(prediction.leader))};
    case Prediction::Kind::Leads:
        return {tr("Leader: server %1").arg(prediction.leader), historyOf(scene, prediction.leader)};
    case Prediction::Kind::Will:
        if (std::ranges::any_of(scene.servers, [](const auto& each) { return each.second.inferred; }))
            return {tr("No prediction"), tr("These servers do not report which transactions they have.")};
        return {tr("Server %1 will lead").arg(prediction.leader), with(reasonOf(prediction.edge))};
    }
    return {};
}

QString Words::time(Duration since) {
    const double ms = std::chrono::duration<double, std::milli>(since).count();
    return ms < 10'000 ? tr("%1 ms").arg(ms, 0, 'f', 1) : tr("%1 s").arg(ms / 1000, 0, 'f', 3);
}

bool Words::isEven(const ElectionScene& scene) {
    const auto votes = [](const auto& each) {
        return each.second.vote && !each.second.observer && each.second.isUp();
    };
    return scene.front().second.size() == 1 && std::ranges::count_if(scene.servers, votes) > 1;
}

QString Words::front(const ElectionScene& scene) {
    const auto [leader, votes] = scene.front();
    if (votes.empty()) return scene.votesInGroups() ? QString() : tr("quorum %1").arg(scene.needed());
    if (isEven(scene)) return tr("1 vote each");
    return votes.size() == 1 ? tr("1 vote for server %1").arg(leader)
                             : tr("%1 votes for server %2").arg(votes.size()).arg(leader);
}

QString Words::speed(double slowness) {
    return slowness >= 1 ? QStringLiteral("1:%1").arg(slowness) : QStringLiteral("%1:1").arg(1 / slowness);
}

Matter matterOf(const zk::trace::Event& sending) {
    const auto* const packet = sending.as<PacketSent>();
    if (packet == nullptr) return Matter::Votes;
    switch (packet->type) {
    case PacketType::FollowerInfo:
    case PacketType::ObserverInfo:
    case PacketType::LeaderInfo:
    case PacketType::AckEpoch: return Matter::Epoch;
    case PacketType::Diff:
    case PacketType::Trunc:
    case PacketType::Snap:
    case PacketType::NewLeader:
    case PacketType::UpToDate: return Matter::Synchronisation;
    case PacketType::Ack: return packet->zxid.counter() == 0 ? Matter::Synchronisation : Matter::Transactions;
    default: return Matter::Transactions;
    }
}

QColor colourOf(Matter matter, const Theme& theme) {
    switch (matter) {
    case Matter::Votes: return theme.looking;
    case Matter::Epoch: return theme.leading;
    case Matter::Synchronisation: return theme.observing;
    case Matter::Transactions: return theme.following;
    }
    return theme.text;
}

namespace {

Letter letterOf(const VoteSent& sent) {
    const auto& [leader, zxid, round, epoch] = sent.vote;
    if (leader < 0) return {QStringLiteral("?"), Words::tr("The sender asks for the receiver's vote.")};
    return {QStringLiteral("\u2192%1").arg(leader), Words::tr("leader %1   zxid %2   epoch %3   round %4")
                                                        .arg(QString::number(leader), zxidText(zxid),
                                                             QString::number(epoch), QString::number(round))};
}

Letter letterOf(const PacketSent& sent) {
    const QString zxid = zxidText(sent.zxid), epoch = QString::number(sent.zxid.epoch());
    switch (sent.type) {
    case PacketType::FollowerInfo:
    case PacketType::ObserverInfo:
        return {Words::tr("join"),
                Words::tr("The sender joins the leader and reports its last accepted epoch, %1.").arg(epoch)};
    case PacketType::LeaderInfo:
        return {Words::tr("epoch %1").arg(epoch), Words::tr("The leader proposes epoch %1.").arg(epoch)};
    case PacketType::AckEpoch:
        return {Words::tr("ack epoch"),
                Words::tr("The sender accepts the new epoch. Its last zxid is %1.").arg(zxid)};
    case PacketType::Diff:
        return {Words::tr("diff"),
                Words::tr("The leader sends the missing transactions, up to zxid %1.").arg(zxid)};
    case PacketType::Trunc:
        return {Words::tr("truncate"),
                Words::tr("The receiver must truncate its log after zxid %1.").arg(zxid)};
    case PacketType::Snap:
        return {Words::tr("snapshot"),
                Words::tr("The leader sends a full snapshot as of zxid %1.").arg(zxid)};
    case PacketType::NewLeader:
        return {Words::tr("new leader"),
                Words::tr("The leader of epoch %1 has sent all synchronisation data.").arg(epoch)};
    case PacketType::UpToDate:
        return {Words::tr("up to date"), Words::tr("The receiver is up to date and can serve clients.")};
    case PacketType::Ack:
        return {Words::tr("ack"), Words::tr("The sender has written zxid %1 to disk.").arg(zxid)};
    case PacketType::Proposal:
        return {
            Words::tr("propose"),
            Words::tr("The leader proposes zxid %1. The follower must log and acknowledge it.").arg(zxid)};
    case PacketType::Commit:
    case PacketType::CommitAndActivate:
        return {Words::tr("commit"),
                Words::tr("A majority has logged zxid %1. The follower can apply it.").arg(zxid)};
    case PacketType::Inform:
    case PacketType::InformAndActivate:
        return {Words::tr("inform"), Words::tr("Zxid %1 is committed. The observer can apply it.").arg(zxid)};
    case PacketType::Request:
        return {Words::tr("write"), Words::tr("The sender forwards a client's write to the leader.")};
    case PacketType::Revalidate:
        return {Words::tr("session"),
                Words::tr("The servers check whether a client session is still valid.")};
    case PacketType::Sync:
        return {Words::tr("sync"),
                Words::tr("The leader has sent all writes that preceded the sync request.")};
    case PacketType::Ping:
        return {Words::tr("ping"), Words::tr("This heartbeat shows that the sender is alive.")};
    }
    return {};
}

} // namespace

Letter letterOf(const zk::trace::Event& sending) {
    if (const auto* const vote = sending.as<VoteSent>()) return letterOf(*vote);
    if (const auto* const packet = sending.as<PacketSent>()) return letterOf(*packet);
    return {};
}

} // namespace viv
