#include "ui/replay/models/protocol_text.h"

#include "ui/bridge/text.h"
#include "ui/common/models/state_look.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <tuple>
#include <utility>

namespace viv {

using zk::jute::PacketType;
using zk::trace::PacketSent;
using zk::trace::ServerState;
using zk::trace::VoteSent;

QString ProtocolText::of(Phase phase) {
    switch (phase) {
    case Phase::Down: return {};
    case Phase::Election: return tr("election");
    case Phase::Discovery: return tr("discovery");
    case Phase::Synchronisation: return tr("synchronisation");
    case Phase::Broadcast: return tr("broadcast");
    }
    return {};
}

QString zxidText(const std::optional<zk::Zxid>& zxid) {
    return zxid ? zxidText(*zxid) : QStringLiteral("\u2013");
}

QString nameOf(const ElectionScene& scene, ServerKey key) {
    return fromUtf8(scene.nameOf(key));
}

static QString listedWithAnd(QStringList all) {
    if (all.size() < 2) return listed(all);
    const QString last = all.takeLast();
    return ProtocolText::tr("%1 and %2").arg(listed(all), last);
}

QString ProtocolText::list(const std::set<Sid>& servers) {
    QStringList all;
    for (const Sid sid : servers)
        all += QString::number(sid);
    return listedWithAnd(all);
}

QString ProtocolText::list(const ElectionScene& scene, const std::set<ServerKey>& servers) {
    QStringList all;
    for (const ServerKey key : servers)
        all += nameOf(scene, key);
    return listedWithAnd(all);
}

QString ProtocolText::of(const zk::trace::Vote& vote) {
    if (vote.round <= 0) // Votes in the older election have no epoch or round.
        return tr("Candidate: server %1, with zxid %2.").arg(vote.leader).arg(zxidText(vote.zxid));
    return tr("Candidate: server %1, with epoch %2 and zxid %3. Round: %4.")
        .arg(QString::number(vote.leader), QString::number(vote.peerEpoch), zxidText(vote.zxid),
             QString::number(vote.round));
}

static ProtocolText::Reason plainReason(const QString& brief, const QString& sentence) {
    return {brief, brief, {}, sentence};
}

ProtocolText::Reason ProtocolText::compare(const zk::trace::Vote& winner, const zk::trace::Vote& loser,
                                           bool polls) {
    zk::trace::Vote other = loser;
    if (polls) other.peerEpoch = winner.peerEpoch; // The older election ignores epochs.
    // A voter without weight loses whatever its numbers are, and a recording may lack events.
    if (std::tie(winner.peerEpoch, winner.zxid, winner.leader) <
        std::tie(other.peerEpoch, other.zxid, other.leader))
        return {};

    const QString first = QString::number(winner.leader), second = QString::number(other.leader);
    const auto larger = [&](const QString& brief, const QString& high, const QString& low,
                            const QString& detail, const QString& sentence, const QString& caption) {
        return Reason{brief, tr("%1: %2 > %3").arg(brief, high, low), detail, sentence.arg(first, second),
                      caption.arg(second, high, low)};
    };
    switch (decidingFieldOf(winner, other)) {
    case DecidingField::Epoch:
        return larger(tr("larger epoch"), QString::number(winner.peerEpoch), QString::number(other.peerEpoch),
                      tr("zxids do not matter"), tr("Server %1 beats server %2: larger epoch."),
                      tr("Its epoch is larger than server %1's: %2 > %3."));
    case DecidingField::Zxid:
        return larger(tr("larger zxid"), zxidText(winner.zxid), zxidText(other.zxid),
                      polls ? QString() : tr("same epoch"),
                      polls ? tr("Server %1 beats server %2: larger zxid.")
                            : tr("Server %1 beats server %2: same epoch, larger zxid."),
                      tr("Its zxid is larger than server %1's: %2 > %3."));
    case DecidingField::Id:
        return larger(tr("larger ID"), first, second, polls ? tr("same zxid") : tr("same epoch and zxid"),
                      polls ? tr("Server %1 beats server %2: same zxid, larger ID.")
                            : tr("Server %1 beats server %2: same epoch and zxid, larger ID."),
                      tr("Its ID is larger than server %1's: %2 > %3."));
    case DecidingField::None: break;
    }
    return {};
}

ProtocolText::Reason ProtocolText::reasonOf(const SceneServer& server) {
    if (!server.vote || !server.before || server.vote->leader == server.before->leader) return {};
    const zk::trace::Vote &now = *server.vote, &before = *server.before;

    if (server.joined && server.polls)
        return plainReason(tr("majority vote"), tr("A majority votes for server %1.").arg(now.leader));
    if (server.joined)
        return plainReason(tr("existing leader"), tr("Server %1 is already the leader.").arg(now.leader));

    // A newer round only makes a server drop its vote. A better candidate wins in any round.
    Reason reason = compare(now, before, server.polls);
    if (!reason.brief.isEmpty()) return reason;
    if (now.round > before.round) {
        reason =
            plainReason(tr("newer round"), tr("Round %1 started, so all servers vote again.").arg(now.round));
        reason.compared = tr("%1: %2 > %3").arg(reason.brief).arg(now.round).arg(before.round);
        return reason;
    }

    // The older election abandons a better candidate that does not respond.
    if (server.polls)
        return plainReason(tr("no response"), tr("Server %1 did not respond.").arg(before.leader));
    return reason;
}

bool ProtocolText::isOutdated(const zk::trace::Vote& vote, const ElectionScene& scene) {
    const auto candidate = scene.servers.find(vote.leader);
    if (candidate == scene.servers.end() || candidate->second.inferred || candidate->second.polls ||
        !candidate->second.zxid)
        return false;
    return candidate->second.epoch != vote.peerEpoch || candidate->second.zxid != vote.zxid;
}

ProtocolText::Reason ProtocolText::reasonOf(const ElectionScene& scene, ServerKey key) {
    const SceneServer& server = scene.servers.at(key);
    Reason reason = reasonOf(server);
    if (reason.brief.isEmpty() || server.state != ServerState::Looking || server.joined) return reason;

    for (const auto& vote : {server.vote, server.before})
        if (vote && isOutdated(*vote, scene))
            return plainReason(
                tr("delayed vote"),
                tr("The vote for server %1 was delayed. It is compared as it was sent: epoch %2, zxid %3.")
                    .arg(vote->leader)
                    .arg(vote->peerEpoch)
                    .arg(zxidText(vote->zxid)));
    return reason;
}

QString ProtocolText::absent(const Prediction& prediction, const ElectionScene& scene) {
    std::set<ServerKey> down, paused, far;
    for (const ServerKey sid : prediction.out) {
        if (scene.servers.at(sid).state == ServerState::Paused)
            paused.insert(sid);
        else
            (scene.servers.at(sid).isUp() ? far : down).insert(sid);
    }

    QStringList all;
    if (!paused.empty())
        all += (paused.size() == 1 ? ProtocolText::tr("Server %1 is paused.")
                                   : ProtocolText::tr("Servers %1 are paused."))
                   .arg(ProtocolText::list(scene, paused));
    if (!down.empty())
        all += (down.size() == 1 ? ProtocolText::tr("Server %1 is down.")
                                 : ProtocolText::tr("Servers %1 are down."))
                   .arg(ProtocolText::list(scene, down));
    if (!far.empty())
        all += (far.size() == 1 ? ProtocolText::tr("Server %1 is unreachable.")
                                : ProtocolText::tr("Servers %1 are unreachable."))
                   .arg(ProtocolText::list(scene, far));
    return oneAfterTheOther(all);
}

namespace {

QString whyPredicted(const Prediction& prediction, const ElectionScene& scene) {
    switch (prediction.edge) {
    case DecidingField::Epoch:
        return ProtocolText::tr("Server %1 has the largest epoch.").arg(nameOf(scene, prediction.leader));
    case DecidingField::Zxid:
        return ProtocolText::tr("Of the candidates with the largest epoch, server %1 has the largest zxid.")
            .arg(nameOf(scene, prediction.leader));
    case DecidingField::Id:
        return ProtocolText::tr("Of the candidates with the newest data, server %1 has the largest ID.")
            .arg(nameOf(scene, prediction.leader));
    case DecidingField::None: break;
    }
    return ProtocolText::tr("There is no other candidate.");
}

// Returns the running voters that support a candidate.
std::set<ServerKey> votersFor(const ElectionScene& scene, ServerKey candidate) {
    const auto found = scene.servers.find(candidate);
    const bool running = found != scene.servers.end() && (found->second.isUp() || found->second.hasNoLog);

    std::set<ServerKey> voters;
    for (const auto& [sid, server] : scene.servers) {
        if (server.observer || !server.isUp()) continue;
        // A follower that has not noticed the resignation of its leader has not voted yet.
        if (server.phase == Phase::Broadcast && running && found->second.phase == Phase::Election) continue;

        const bool votes = server.vote ? server.vote->leader == candidate
                                       : sid == candidate && server.state == ServerState::Leading;
        const bool stillElecting =
            server.state == ServerState::Looking && !(running && found->second.state == ServerState::Leading);
        if (votes && (stillElecting || (running && scene.joined(sid, candidate)))) voters.insert(sid);
    }
    return voters;
}

// Explains the polled servers that are LEADING in an epoch before `epoch`.
QString staleLeadersText(const ElectionScene& scene, std::int64_t epoch) {
    QStringList sentences;
    for (const auto& [key, server] : scene.servers)
        if (server.state == ServerState::Leading && server.epoch < epoch)
            sentences += ProtocolText::tr(
                             "Server %1 still reports LEADING, but it cannot commit in its old epoch, %2.")
                             .arg(nameOf(scene, key))
                             .arg(server.epoch);
    return oneAfterTheOther(sentences);
}

// Describes an ensemble of which only the states of some servers are known.
ProtocolText::Caption describeVisibleServers(const ElectionScene& scene,
                                             const Recording::Coverage& coverage) {
    ProtocolText::Caption caption{ProtocolText::tr("No leader is visible"), {}};
    std::int64_t epoch = -1;
    for (const auto& [sid, server] : scene.servers) {
        if (server.state == ServerState::Standalone) caption.title = ProtocolText::tr("Standalone server");
        if (server.state == ServerState::Following && epoch < 0)
            caption.title = ProtocolText::tr("A follower is visible, but its leader is not");
        if (server.state != ServerState::Leading || server.epoch <= epoch) continue;
        epoch = server.epoch;
        caption.title = ProtocolText::tr("Leader: server %1").arg(nameOf(scene, sid));
    }

    QStringList details{staleLeadersText(scene, epoch), ProtocolText::missingLogs(scene)};
    if (coverage.missing > 0)
        details += ProtocolText::tr("%1 of %2 servers shown. Add the other addresses to the connection.")
                       .arg(scene.servers.size())
                       .arg(scene.servers.size() + coverage.missing);

    const bool allRespond = ProtocolText::unresponsive(scene).empty();
    const bool leaderMayLackQuorum =
        epoch >= 0 && coverage.missing == 0 && !scene.isMajority(scene.running());
    const auto isLooking = [&scene](ServerKey key) {
        return scene.servers.at(key).state == ServerState::Looking;
    };
    const std::set<ServerKey> responding = scene.running();
    const bool lacksQuorum = !allRespond && coverage.missing == 0 && !responding.empty() &&
                             !scene.isMajority(responding) && std::ranges::all_of(responding, isLooking);
    if (lacksQuorum) {
        caption.title = ProtocolText::tr("The quorum is missing");
        details += ProtocolText::tr("Voters that respond: %1 of %2. That is too few to elect a leader.")
                       .arg(responding.size())
                       .arg(scene.voters());
    }
    if (!allRespond)
        details +=
            leaderMayLackQuorum
                ? ProtocolText::tr(
                      "Fewer servers than a quorum respond. If the others are down, the leader will resign.")
                : ProtocolText::tr("A server without a response may be down or only unreachable.");
    caption.reason = oneAfterTheOther(details);
    if (caption.reason.isEmpty())
        caption.reason = ProtocolText::tr("Polled servers do not report their votes.");
    return caption;
}

// A vote for the leader does not prove that a server has joined it, so this names those that have not.
QString explainLeader(const ElectionScene& scene, ServerKey leader) {
    if (scene.servers.at(leader).state == ServerState::Standalone)
        return ProtocolText::tr("There is no other candidate.");

    return oneAfterTheOther({ProtocolText::tr("A quorum supports server %1.").arg(nameOf(scene, leader)),
                             ProtocolText::unsynchronisedText(scene, leader)});
}

} // namespace

QString ProtocolText::of(zk::trace::ServerState state, bool polled) {
    return polled && !zk::ensemble::isRunning(state) ? tr("NO RESPONSE") : stateWord(state);
}

QString ProtocolText::stateOf(const SceneServer& server) {
    return server.hasNoLog ? tr("UNKNOWN") : of(server.state, server.inferred);
}

std::set<ServerKey> ProtocolText::unsynchronised(const ElectionScene& scene, ServerKey leader) {
    std::set<ServerKey> servers;
    for (const auto& [key, server] : scene.servers)
        if (key != leader && server.isUp() && server.phase != Phase::Broadcast && scene.joined(key, leader))
            servers.insert(key);
    return servers;
}

QString ProtocolText::unsynchronisedText(const ElectionScene& scene, ServerKey leader) {
    const std::set<ServerKey> waiting = unsynchronised(scene, leader);
    if (waiting.empty()) return {};
    return (waiting.size() == 1 ? tr("Server %1 is not synchronised with it, and serves no clients.")
                                : tr("Servers %1 are not synchronised with it, and serve no clients."))
        .arg(list(scene, waiting));
}

QString ProtocolText::deposedLeader(const ElectionScene& scene) {
    const Prediction prediction = scene.predict();
    QString text;
    for (const auto& [sid, server] : scene.servers)
        if (lacksQuorum(scene, sid) &&
            (prediction.kind != Prediction::Kind::WillLead || prediction.leader != sid))
            text = tr("Server %1 is still LEADING, but without a quorum it cannot commit writes.")
                       .arg(nameOf(scene, sid));
    return text;
}

// A poll returns only a zxid. That of a follower is still from the previous epoch until the next write.
QString ProtocolText::epochOf(const SceneServer& server) {
    const bool leads = server.state == ServerState::Leading || server.state == ServerState::Standalone;
    const bool isKnown = server.inferred ? leads && server.zxid : server.zxid || server.epoch > 0;
    return isKnown ? QString::number(server.epoch) : QStringLiteral("\u2013");
}

QString ProtocolText::zxidOf(const SceneServer& server) {
    return server.isSampled && server.zxid ? u'\u2248' + zxidText(server.zxid) : zxidText(server.zxid);
}

bool ProtocolText::isPolled(const ElectionScene& scene) {
    return std::ranges::any_of(
        scene.servers, [](const auto& each) { return each.second.inferred && !each.second.hasNoLog; });
}

QString ProtocolText::missingLogs(const ElectionScene& scene) {
    std::set<ServerKey> unknown;
    for (const auto& [sid, server] : scene.servers)
        if (server.hasNoLog) unknown.insert(sid);
    if (unknown.empty()) return {};
    return (unknown.size() == 1 ? tr("Server %1 reported nothing, so its state and vote are unknown.")
                                : tr("Servers %1 reported nothing, so their states and votes are unknown."))
        .arg(list(scene, unknown));
}

std::set<ServerKey> ProtocolText::unresponsive(const ElectionScene& scene) {
    std::set<ServerKey> servers;
    for (const auto& [sid, server] : scene.servers)
        if (server.inferred && !server.hasNoLog && !zk::ensemble::isRunning(server.state))
            servers.insert(sid);
    return servers;
}

ProtocolText::Caption ProtocolText::summaryOf(const Recording& recording, const ElectionScene& scene,
                                              bool predicts) {
    if (isPolled(scene)) return describeVisibleServers(scene, recording.coverage());

    const Prediction prediction = scene.predict();
    const auto hasZxid = [&scene](ServerKey key) { return scene.servers.at(key).zxid.has_value(); };
    const bool namesWinner = predicts && std::ranges::all_of(scene.running(), hasZxid);
    if (namesWinner || prediction.kind != Prediction::Kind::WillLead || !missingLogs(scene).isEmpty())
        return of(prediction, scene);

    const bool waits = std::ranges::any_of(
        scene.servers, [](const auto& each) { return each.second.silenceTimeout.from != zk::kNever; });
    return {tr("Which server will lead next?"),
            waits ? tr("The servers notice the silence only when their timeout ends.") : QString()};
}

ProtocolText::Caption ProtocolText::of(const Prediction& prediction, const ElectionScene& scene) {
    if (std::ranges::any_of(scene.servers, [](const auto& each) { return each.second.inferred; }))
        return describeVisibleServers(scene, {});

    const QString oldLeader = deposedLeader(scene);
    const QString nobody = oldLeader.isEmpty() ? tr("No leader possible") : tr("No new leader possible");
    const QString away = oldLeader.isEmpty() ? absent(prediction, scene) : QString();
    const auto with = [&](const QString& sentence) { return oneAfterTheOther({oldLeader, sentence, away}); };
    switch (prediction.kind) {
    case Prediction::Kind::TooFew:
        if (scene.votesInGroups())
            return {nobody, with(tr("The running servers form a majority in too few groups. More than half "
                                    "of the groups are required."))};
        return {nobody, with(tr("%1 of %2 running, quorum %3.")
                                 .arg(scene.running().size())
                                 .arg(scene.voters())
                                 .arg(scene.needed()))};
    case Prediction::Kind::Partitioned:
        if (prediction.leader == 0)
            return {nobody, with(tr("Enough servers are running, but too few can reach each other."))};
        return {nobody, with(tr("Server %1 wins the vote, but too few servers can connect to it.")
                                 .arg(nameOf(scene, prediction.leader)))};
    case Prediction::Kind::HasLeader:
        return {tr("Leader: server %1").arg(nameOf(scene, prediction.leader)),
                oldLeader.isEmpty() ? with(explainLeader(scene, prediction.leader)) : oldLeader};
    case Prediction::Kind::WillLead:
        return {(oldLeader.isEmpty() ? tr("Prediction: server %1 will lead") : tr("Next leader: server %1"))
                    .arg(nameOf(scene, prediction.leader)),
                with(whyPredicted(prediction, scene))};
    }
    return {};
}

QString ProtocolText::time(Duration since) {
    const double ms = std::chrono::duration<double, std::milli>(since).count();
    return ms < 10'000 ? tr("%1 ms").arg(ms, 0, 'f', 1) : tr("%1 s").arg(ms / 1000, 0, 'f', 3);
}

std::vector<ProtocolText::Tally> ProtocolText::talliesOf(const ElectionScene& scene) {
    std::vector<Tally> tallies;
    for (const auto& [sid, server] : scene.servers)
        if (std::set<ServerKey> votes = votersFor(scene, sid); !votes.empty())
            tallies.push_back({sid, std::move(votes), server.state == ServerState::Leading});
    std::ranges::sort(tallies, std::greater(),
                      [](const Tally& each) { return std::pair(each.votes.size(), each.candidate); });

    const auto singles =
        std::ranges::count_if(tallies, [](const Tally& each) { return each.votes.size() == 1; });
    if (singles > 1) {
        tallies.erase(tallies.end() - singles + 1, tallies.end());
        tallies.back().even = true;
    }
    if (tallies.empty()) tallies.emplace_back();
    return tallies;
}

QString ProtocolText::tallyText(const ElectionScene& scene, const Tally& tally) {
    if (!missingLogs(scene).isEmpty() && !tally.even)
        return tally.votes.empty() ? tr("No known votes")
                                   : tr("Known votes for server %1: %2")
                                         .arg(nameOf(scene, tally.candidate))
                                         .arg(tally.votes.size());
    if (tally.votes.empty()) return tr("No votes");
    if (tally.even) return talliesOf(scene).size() > 1 ? tr("Others: 1 vote each") : tr("1 vote each");

    if (scene.votesInGroups()) {
        const auto shares = scene.shares(tally.votes);
        return tr("Groups for server %1: %2 of %3")
            .arg(nameOf(scene, tally.candidate))
            .arg(std::ranges::count_if(shares, &zk::ensemble::VoteShare::isEnough))
            .arg(shares.size());
    }

    if (tally.elected)
        return tr("Leader %1 has %2 of %3 voters")
            .arg(nameOf(scene, tally.candidate))
            .arg(tally.votes.size())
            .arg(scene.voters());

    const auto hasAsMany = [&tally](const Tally& each) { return each.votes.size() == tally.votes.size(); };
    if (std::ranges::count_if(talliesOf(scene), hasAsMany) > 1)
        return tr("Tie: %1 votes each").arg(tally.votes.size());
    return tally.votes.size() == 1
               ? tr("1 vote for server %1").arg(nameOf(scene, tally.candidate))
               : tr("%1 votes for server %2").arg(tally.votes.size()).arg(nameOf(scene, tally.candidate));
}

bool ProtocolText::lacksQuorum(const ElectionScene& scene, ServerKey key) {
    std::set<ServerKey> possible = votersFor(scene, key);
    for (const auto& [other, server] : scene.servers)
        if (server.inferred) possible.insert(other);
    return scene.servers.at(key).state == ServerState::Leading && !scene.isMajority(possible);
}

QString ProtocolText::speed(double slowness) {
    return slowness >= 1 ? QStringLiteral("1:%1").arg(slowness) : QStringLiteral("%1:1").arg(1 / slowness);
}

MessageCategory categoryOf(const zk::trace::Event& sending) {
    const auto* const packet = sending.as<PacketSent>();
    if (packet == nullptr) return MessageCategory::Votes;

    switch (packet->type) {
    case PacketType::FollowerInfo:
    case PacketType::ObserverInfo:
    case PacketType::LeaderInfo:
    case PacketType::AckEpoch: return MessageCategory::Epoch;
    case PacketType::Diff:
    case PacketType::Trunc:
    case PacketType::Snap:
    case PacketType::NewLeader:
    case PacketType::UpToDate: return MessageCategory::Synchronisation;
    case PacketType::Ack:
        return packet->zxid.counter() == 0 ? MessageCategory::Synchronisation : MessageCategory::Transactions;
    default: return MessageCategory::Transactions;
    }
}

namespace {

MessageDescription describeMessage(const VoteSent& sent) {
    if (sent.vote.leader < 0)
        return {ProtocolText::tr("Vote request"),
                ProtocolText::tr("The sender asks for the receiver's vote.")};
    return {ProtocolText::tr("Vote: %1").arg(sent.vote.leader), ProtocolText::of(sent.vote)};
}

// Returns the packet's name, with its zxid if that identifies a transaction.
QString packetLabel(const PacketSent& sent) {
    constexpr PacketType kWithZxid[] = {PacketType::Proposal, PacketType::Commit, PacketType::Inform,
                                        PacketType::Diff,     PacketType::Trunc,  PacketType::Snap};
    const bool hasZxid = sent.type == PacketType::Ack
                             ? sent.zxid.counter() != 0
                             : std::ranges::find(kWithZxid, sent.type) != std::end(kWithZxid);
    const QString name = fromUtf8(zk::jute::name(sent.type));
    return hasZxid && sent.zxid.value >= 0 ? name + QLatin1Char(' ') + zxidText(sent.zxid) : name;
}

QString packetMeaning(const PacketSent& sent) {
    const QString zxid = zxidText(sent.zxid), epoch = QString::number(sent.zxid.epoch());
    switch (sent.type) {
    case PacketType::FollowerInfo:
    case PacketType::ObserverInfo:
        return ProtocolText::tr("The sender joins the leader and reports its last accepted epoch, %1.")
            .arg(epoch);
    case PacketType::LeaderInfo: return ProtocolText::tr("The leader proposes epoch %1.").arg(epoch);
    case PacketType::AckEpoch:
        return ProtocolText::tr("The sender accepts the new epoch. Its last zxid is %1.").arg(zxid);
    case PacketType::Diff:
        return ProtocolText::tr("The leader sends the missing transactions, up to zxid %1.").arg(zxid);
    case PacketType::Trunc:
        return ProtocolText::tr("The receiver must truncate its log after zxid %1.").arg(zxid);
    case PacketType::Snap:
        return ProtocolText::tr("The leader sends a full snapshot as of zxid %1.").arg(zxid);
    case PacketType::NewLeader:
        return ProtocolText::tr("The leader of epoch %1 has sent all synchronisation data.").arg(epoch);
    case PacketType::UpToDate: return ProtocolText::tr("The receiver is up to date and can serve clients.");
    case PacketType::Ack:
        if (sent.zxid.counter() == 0)
            return ProtocolText::tr(
                       "The sender confirms that it is synchronised with the leader of epoch %1.")
                .arg(epoch);
        return ProtocolText::tr("The sender has written zxid %1 to disk.").arg(zxid);
    case PacketType::Proposal:
        return ProtocolText::tr("The leader proposes zxid %1. The follower must log and acknowledge it.")
            .arg(zxid);
    case PacketType::Commit:
    case PacketType::CommitAndActivate:
        return ProtocolText::tr("A majority has logged zxid %1. The follower can apply it.").arg(zxid);
    case PacketType::Inform:
    case PacketType::InformAndActivate:
        return ProtocolText::tr("Zxid %1 is committed. The observer can apply it.").arg(zxid);
    case PacketType::Request: return ProtocolText::tr("The sender forwards a client's write to the leader.");
    case PacketType::Revalidate:
        return ProtocolText::tr("The servers check whether a client session is still valid.");
    case PacketType::Sync:
        return ProtocolText::tr("The leader has sent all writes that preceded the sync request.");
    case PacketType::Ping: return ProtocolText::tr("This heartbeat shows that the sender is alive.");
    }
    return {};
}

} // namespace

MessageDescription describeMessage(const zk::trace::Event& sending) {
    if (const auto* const vote = sending.as<VoteSent>()) return describeMessage(*vote);
    if (const auto* const packet = sending.as<PacketSent>())
        return {packetLabel(*packet), packetMeaning(*packet)};
    return {};
}

} // namespace viv
