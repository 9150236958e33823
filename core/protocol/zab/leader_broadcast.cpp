// Broadcast: proposals, acknowledgements and commits in the order of their zxids, and what learners ask in
// between.
#include "base/assert.h"
#include "zab/leader_impl.h"

namespace zk::zab {

using jute::PacketType;

void Leader::Impl::propose(Zxid zxid, TxnBytes txn) {
    ZK_ASSERT(phase == Phase::Established);
    ZK_ASSERT(zxid == lastProposed.next());
    lastProposed = zxid;
    outstanding.push_back({zxid, txn});
    ready.persist.push_back(Append{{zxid, txn}});
    tracer.tell(trace::Proposed{zxid});
    const bool isTimed = zxid.value % TimedAck::kOneIn == 0;
    if (isTimed && !ownTimed) ownTimed = Timed{zxid, now};
    for (auto& [id, link] : links) {
        if (link.observer || link.step < Step::Synchronising) continue;
        if (!spills(link)) sendProposal(link, outstanding.back());
        if (isTimed && !link.timed) link.timed = Timed{zxid, now};
        if (link.unacknowledged != Zxid()) continue;
        link.unacknowledged = zxid;
        link.unacknowledgedSince = now;
    }
}

Fault Leader::Impl::acknowledged(Link& link, Zxid zxid) {
    // Older servers acknowledge what a DIFF brought them, and NEWLEADER twice.
    if (zxid.counter() == 0 || zxid.epoch() < epoch || zxid <= link.acknowledged) return {};
    if (zxid > lastProposed)
        return Core::tr(
            "the follower acknowledged zxid %1, which was never proposed; the last proposal is %2", hex(zxid),
            hex(lastProposed));
    link.acknowledged = zxid;
    timeAck(link.sid, link.timed, zxid);
    if (zxid >= link.unacknowledged) {
        link.unacknowledged = zxid < lastProposed ? zxid.next() : Zxid();
        link.unacknowledgedSince = now;
    }
    if (zxid <= lastCommitted) return {};
    tracer.tell(trace::Acknowledged{link.sid, zxid});
    commitWhatMay();
    return {};
}

void Leader::Impl::timeAck(Sid voter, std::optional<Timed>& awaited, Zxid upTo) {
    if (!awaited || upTo < awaited->zxid) return;
    ready.timedAcks.push_back({voter, now - awaited->since});
    awaited.reset();
}

// Returns the followers that have acknowledged this proposal.
std::set<Sid> Leader::Impl::followersWith(Zxid zxid) const {
    std::set<Sid> followers;
    for (const auto& [id, link] : links)
        if (!link.observer && link.step == Step::Synced && link.acknowledged >= zxid)
            followers.insert(link.sid);
    return followers;
}

void Leader::Impl::commitWhatMay() {
    while (phase == Phase::Established && !outstanding.empty()) {
        const Zxid head = outstanding.front().zxid;
        if (durable < head && isBacklogFull()) return;

        std::set<Sid> have = followersWith(head);
        if (durable >= head) have.insert(options.self);
        if (!options.quorum.contains(have)) return;
        commitHead();
    }
}

// Switches to the new quorum, and returns the server that leads it. If this one does not, that is the new
// voter that has acknowledged the most, so that the fewest proposals are lost.
Sid Leader::Impl::activateChange() {
    changeZxid = Zxid();
    options.quorum = change.after;
    if (change.keepsLeader) return options.self;
    const Link* best = nullptr;
    for (const auto& [id, link] : links)
        if (!link.observer && link.step == Step::Synced && link.acknowledged >= lastCommitted &&
            options.quorum.weight(link.sid) > 0 &&
            (best == nullptr || link.acknowledged > best->acknowledged))
            best = &link;
    if (best == nullptr) return options.self; // This server is a quorum by itself.
    successor = best->sid;
    phase = Phase::HandOver;
    phaseEnds = now + options.tick / 2;
    nextPing = nextCheck = kNever;
    return successor;
}

// The log does not record which server leads after a change, so this commit is never left to a LogRange.
void Leader::Impl::sendActivation(const LogEntry& entry) {
    std::string leader;
    jute::Writer(leader).i64(activateChange());
    for (auto& [id, link] : links) {
        if (link.step < Step::Synchronising) continue;
        if (link.observer) {
            send(link, PacketType::InformAndActivate, entry.zxid, std::string(leader).append(*entry.txn));
            continue;
        }
        if (link.proposed < entry.zxid) sendProposal(link, entry);
        send(link, PacketType::CommitAndActivate, entry.zxid, leader);
    }
}

void Leader::Impl::commitHead() {
    LogEntry entry = std::move(outstanding.front());
    outstanding.pop_front();
    lastCommitted = entry.zxid;
    tracer.tell(trace::Committed{entry.zxid});
    if (entry.zxid == changeZxid) {
        sendActivation(entry);
    } else {
        for (auto& [id, link] : links)
            if (link.step >= Step::Synchronising) sendCommit(link, entry);
    }
    if (entry.zxid > durable) {
        unsynced.emplace_back(entry.zxid, costOf(*entry.txn));
        unsyncedBytes += unsynced.back().second;
    }
    const Zxid applied = history.lastProcessed();
    while (!handedOver.empty() && handedOver.front().zxid <= applied)
        handedOver.pop_front();
    handedOver.push_back(entry);
    ready.committed.push_back(std::move(entry));
    answerSyncs();
}

void Leader::Impl::syncFor(LinkId link, std::uint64_t token) {
    if (phase != Phase::Established) return;
    syncs.push_back({lastProposed, link, token});
    answerSyncs();
}

void Leader::Impl::answerSyncs() {
    while (!syncs.empty() && syncs.front().after <= lastCommitted) {
        const WaitingSync sync = syncs.front();
        syncs.pop_front();
        if (sync.link == 0)
            ready.localSyncs.push_back({ready.committed.size(), sync.token});
        else if (const auto found = links.find(sync.link); found != links.end())
            send(found->second, PacketType::Sync, Zxid());
    }
}

Fault Leader::Impl::steady(Link& link, jute::QuorumPacket& packet) {
    const auto type = static_cast<PacketType>(packet.type);
    if (type == PacketType::Ping) {
        if (!packet.data) return {};
        auto touches = jute::decodeTouches(*packet.data);
        if (!touches) return touches.error().sentence();
        ready.touched.insert(ready.touched.end(), touches->begin(), touches->end());
        return {};
    }
    if (type == PacketType::Request) {
        ++link.requests;
        auto request = jute::decodeForwardedRequest(packet.data ? *packet.data : std::string());
        if (!request) return request.error().sentence();
        ready.requests.push_back({link.id, link.sid, std::move(*request),
                                  packet.authinfo ? std::move(*packet.authinfo) : std::vector<jute::Id>()});
        return {};
    }
    if (type == PacketType::Revalidate) {
        const auto ask = jute::decode<jute::RevalidateRequest>(packet.data ? *packet.data : std::string());
        if (!ask) return ask.error().sentence();
        ready.revalidate.push_back({link.id, link.sid, ask->session, ask->timeoutMs});
        return {};
    }
    return Core::tr("received an unexpected %1 packet (type %2)", name(type), packet.type);
}

} // namespace zk::zab
