// The handshake of a leader's life: who is there, which epoch they take, and when a quorum of them stands
// behind it.
#include "base/bytes.h"
#include "zab/leader_impl.h"

#include <algorithm>
#include <utility>

namespace zk::zab {

using jute::PacketType;

Fault Leader::Impl::announced(Link& link, const jute::QuorumPacket& packet) {
    if (!packet.data) return Core::tr("the peer did not send its server ID");
    const auto info = jute::decodeLearnerInfo(*packet.data);
    if (!info) return info.error().sentence();
    if (info->sid == options.self)
        return Core::tr("the peer has the same server ID as this server (%1); check the myid files",
                        info->sid);
    if (info->configVersion > options.configVersion)
        return Core::tr(
            "server %1 has configuration version %2, which is newer than this server's version %3", info->sid,
            hex(info->configVersion), hex(options.configVersion));
    const auto older = std::find_if(links.begin(), links.end(), [&](const auto& other) {
        return other.second.step != Step::Unknown && other.second.sid == info->sid;
    });
    if (older != links.end())
        drop(older->first, Core::tr("the connection was replaced by a newer one from the same server"));

    link.sid = info->sid;
    link.observer = packet.type == static_cast<std::int32_t>(PacketType::ObserverInfo);
    link.step = Step::Announced;
    link.deadline = now + ticks(options.initLimit + options.syncLimit);
    tracer.tell(trace::LinkUp{link.sid, trace::Port::Quorum});
    tellOf({link.sid, static_cast<PacketType>(packet.type), packet.zxid}, tracer);
    if (phase != Phase::Discovery) {
        offerEpochToWaiting();
        return {};
    }
    epoch = std::max(epoch, packet.zxid.epoch());
    if (!link.observer) announcedBy.insert(link.sid);
    checkDiscovery();
    return {};
}

void Leader::Impl::offerEpoch(Link& link) {
    std::string version;
    jute::Writer(version).i32(jute::kLearnerProtocol);
    link.step = Step::Offered;
    appendPacket(link.now.bytes, PacketType::LeaderInfo, newLeaderZxid(), version);
    tellOf(link.now, {link.sid, PacketType::LeaderInfo, newLeaderZxid()}, tracer);
}

// No later leader can choose less than the epoch after the current one, so that epoch is offered at once. A
// higher one is stored first. Otherwise, a crash could leave one learner with an epoch above the next
// leader's, and that learner could not join.
void Leader::Impl::offerEpochToWaiting() {
    if (phase == Phase::AgreeEpoch && storingEpoch && epoch > currentEpoch + 1) return;

    for (auto& [id, link] : links)
        if (link.step == Step::Announced) offerEpoch(link);
}

void Leader::Impl::storeEpoch(Persist duty) {
    ready.persist.push_back(std::move(duty));
    ready.storesEpoch = storingEpoch = true;
}

void Leader::Impl::epochStored() {
    storingEpoch = false;
    offerEpochToWaiting();
    if (phase != Phase::Synchronise) return checkAgreement();

    synchroniseWhoMay();
    checkEstablished();
}

void Leader::Impl::checkDiscovery() {
    if (phase != Phase::Discovery || !options.quorum.contains(announcedBy)) return;
    ++epoch;
    storeEpoch(SetAcceptedEpoch{epoch});
    enter(Phase::AgreeEpoch);
    tracer.tell(trace::EpochProposed{epoch});
    takenBy.insert(options.self);
    offerEpochToWaiting();
}

Fault Leader::Impl::epochTaken(Link& link, const jute::QuorumPacket& packet) {
    if (!packet.data || packet.data->size() < 4)
        return Core::tr("the peer's ACKEPOCH packet contains no epoch");
    const std::int64_t theirs = loadBigEndian<std::int32_t>(packet.data->data());
    link.last = packet.zxid;
    link.offersTruncation = std::string_view(*packet.data).substr(4).starts_with(kTruncationOffer);
    link.step = Step::EpochTaken;
    link.deadline = std::max(link.deadline, now + ticks(options.initLimit + options.syncLimit));
    if (phase != Phase::AgreeEpoch) {
        synchroniseWhoMay();
        return {};
    }
    // -1: it has taken this epoch before, so it may not be counted again.
    if (theirs != -1) {
        if (theirs > currentEpoch || (theirs == currentEpoch && packet.zxid > lastLogged)) {
            // The others may be enough: it comes again once the epoch has been agreed.
            ahead.insert(link.sid);
            Sentence why = Core::tr("server %1 is ahead of the leader (epoch %2, zxid %3)", link.sid, theirs,
                                    hex(packet.zxid));
            std::set<Sid> others = options.quorum.voters();
            for (const Sid sid : ahead)
                others.erase(sid);
            if (options.quorum.contains(others)) return why;
            stepDown(std::move(why));
            return {};
        }
        // Who has no data says nothing about whose is the newest.
        if (!link.observer && packet.zxid != kNoZxid) takenBy.insert(link.sid);
    }
    checkAgreement();
    return {};
}

void Leader::Impl::checkAgreement() {
    if (phase != Phase::AgreeEpoch || storingEpoch || !options.quorum.contains(takenBy)) return;
    storeEpoch(SetCurrentEpoch{epoch});
    lastProposed = newLeaderZxid();
    lastCommitted = newLeaderZxid();
    enter(Phase::Synchronise);
    tracer.tell(trace::EpochAgreed{epoch});
    acknowledgedBy.insert(options.self);
    synchroniseWhoMay();
}

Fault Leader::Impl::newLeaderAcknowledged(Link& link) {
    if (link.step != Step::Synchronising || !link.holding)
        return Core::tr("the peer acknowledged NEWLEADER before the leader sent it");
    link.step = Step::Synced;
    link.unacknowledgedSince = now;
    tracer.tell(trace::SyncFinished{link.sid, link.last});
    if (!link.observer) acknowledgedBy.insert(link.sid);
    if (phase == Phase::Established) {
        bringUpToDate(link);
        commitWhatMay();
    } else {
        synchroniseWhoMay();
        checkEstablished();
    }
    return {};
}

void Leader::Impl::checkEstablished() {
    if (phase != Phase::Synchronise || storingEpoch || !options.quorum.contains(acknowledgedBy)) return;
    enter(Phase::Established);
    nextCheck = now + options.tick;
    ready.established = true;
    for (auto& [id, link] : links)
        if (link.step == Step::Synced) bringUpToDate(link);
}

void Leader::Impl::bringUpToDate(Link& link) {
    link.holding = false;
    link.upToDate = true;
    link.deadline = now + ticks(options.syncLimit);
    write(link, PacketType::UpToDate, kNoZxid);
    pump(link);
}

} // namespace zk::zab
