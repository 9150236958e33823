#include "ui/classroom/views/words.h"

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
    if (server.joined) return tr("%1 leads already").arg(now);
    if (server.vote->round != server.before->round)
        return tr("round %1 has begun: all vote anew").arg(server.vote->round);
    const Edge edge = edgeOf(*server.vote, *server.before);
    if (server.polls) // the older election knows no epochs
        return (edge == Edge::Id ? tr("%1 beats %2: same zxid, larger id") : tr("%1 beats %2: larger zxid"))
            .arg(now)
            .arg(before);
    switch (edge) {
    case Edge::Epoch: return tr("%1 beats %2: larger epoch").arg(now).arg(before);
    case Edge::Zxid: return tr("%1 beats %2: same epoch, larger zxid").arg(now).arg(before);
    case Edge::Id: return tr("%1 beats %2: same epoch, same zxid, larger id").arg(now).arg(before);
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
    if (!down.empty()) all += Words::tr("Down: %1.").arg(Words::list(down));
    if (!far.empty()) all += Words::tr("Out of its reach: %1.").arg(Words::list(far));
    return oneAfterTheOther(all);
}

QString reasonOf(Edge edge) {
    switch (edge) {
    case Edge::Epoch: return Words::tr("It has the largest epoch of those that reach one another.");
    case Edge::Zxid: return Words::tr("Same epoch: it has the largest zxid of those that reach one another.");
    case Edge::Id:
        return Words::tr("Same epoch, same zxid: it has the largest id of those that reach one another.");
    case Edge::None: break;
    }
    return Words::tr("There is no other candidate.");
}

// How it came to the leader that there is.
QString historyOf(const ElectionScene& scene, Sid leader) {
    const auto& outcome = scene.outcome;
    if (!outcome || outcome->leader != leader) return Words::tr("A majority follows it.");
    const Sid expected = outcome->expected.leader;
    if (outcome->cameTrue())
        return Words::tr("As predicted. Who comes now follows it, whatever its id and zxid.");
    return outcome->heard
               ? Words::tr("%1 was predicted, but a majority had decided already.").arg(expected)
               : Words::tr("%1 was predicted, but its vote had not reached %2 when the last wait was over.")
                     .arg(expected)
                     .arg(leader);
}

} // namespace

Words::Told Words::of(const Prediction& prediction, const ElectionScene& scene) {
    const QString nobody = tr("Nobody can lead");
    const QString away = absent(prediction, scene);
    const auto with = [&away](const QString& sentence) { return oneAfterTheOther({sentence, away}); };
    switch (prediction.kind) {
    case Prediction::Kind::TooFew:
        if (scene.votesInGroups())
            return {nobody, with(tr("Those that run are no majority in more than half of the groups."))};
        return {nobody, with(tr("%1 of %2 run, %3 are needed.")
                                 .arg(scene.running().size())
                                 .arg(scene.voters())
                                 .arg(scene.needed()))};
    case Prediction::Kind::Apart:
        if (prediction.leader == 0)
            return {nobody, with(tr("Enough run, but too few of them hear one another."))};
        return {nobody, with(tr("%1 gets the votes, but too few can reach it.").arg(prediction.leader))};
    case Prediction::Kind::Leads:
        return {tr("%1 leads").arg(prediction.leader), historyOf(scene, prediction.leader)};
    case Prediction::Kind::Will:
        if (std::ranges::any_of(scene.servers, [](const auto& each) { return each.second.inferred; }))
            return {tr("Not known"), tr("These servers do not tell which transactions they have.")};
        return {tr("%1 will lead").arg(prediction.leader), with(reasonOf(prediction.edge))};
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
    if (votes.empty()) return scene.votesInGroups() ? QString() : tr("%1 needed").arg(scene.needed());
    if (isEven(scene)) return tr("1 vote each");
    return votes.size() == 1 ? tr("1 vote for %1").arg(leader)
                             : tr("%1 votes for %2").arg(votes.size()).arg(leader);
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
    if (leader < 0) return {QStringLiteral("?"), Words::tr("It asks who leads.")};
    return {QStringLiteral("\u2192%1").arg(leader), Words::tr("leader %1   zxid %2   epoch %3   round %4")
                                                        .arg(QString::number(leader), zxidText(zxid),
                                                             QString::number(epoch), QString::number(round))};
}

Letter letterOf(const PacketSent& sent) {
    const QString zxid = zxidText(sent.zxid), epoch = QString::number(sent.zxid.epoch());
    switch (sent.type) {
    case PacketType::FollowerInfo:
    case PacketType::ObserverInfo:
        return {Words::tr("hello"), Words::tr("I follow you, and have been in epoch %1.").arg(epoch)};
    case PacketType::LeaderInfo:
        return {Words::tr("epoch %1").arg(epoch), Words::tr("Epoch %1 is to begin.").arg(epoch)};
    case PacketType::AckEpoch:
        return {Words::tr("taken"), Words::tr("I take the new epoch. My log ends at %1.").arg(zxid)};
    case PacketType::Diff:
        return {Words::tr("diff"), Words::tr("What you lack follows, up to %1.").arg(zxid)};
    case PacketType::Trunc: return {Words::tr("truncate"), Words::tr("Cut your log after %1.").arg(zxid)};
    case PacketType::Snap:
        return {Words::tr("snapshot"), Words::tr("All znodes follow, as of %1.").arg(zxid)};
    case PacketType::NewLeader:
        return {Words::tr("all sent"), Words::tr("That was all: now I lead epoch %1.").arg(epoch)};
    case PacketType::UpToDate: return {Words::tr("serve"), Words::tr("You are up to date: serve clients.")};
    case PacketType::Ack: return {Words::tr("ack"), Words::tr("%1 is on my disk.").arg(zxid)};
    case PacketType::Proposal:
        return {Words::tr("propose"), Words::tr("Log %1, and say when it is on your disk.").arg(zxid)};
    case PacketType::Commit:
    case PacketType::CommitAndActivate:
        return {Words::tr("commit"), Words::tr("A majority has %1: apply it.").arg(zxid)};
    case PacketType::Inform:
    case PacketType::InformAndActivate:
        return {Words::tr("inform"), Words::tr("%1 is committed: apply it.").arg(zxid)};
    case PacketType::Request: return {Words::tr("write"), Words::tr("A client of mine wants to write.")};
    case PacketType::Revalidate: return {Words::tr("session"), Words::tr("Is this session alive?")};
    case PacketType::Sync:
        return {Words::tr("sync"), Words::tr("Everything before your sync has been sent.")};
    case PacketType::Ping: return {Words::tr("ping"), Words::tr("I am here.")};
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
