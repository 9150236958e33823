#include "zab/leader_impl.h"

#include "base/assert.h"
#include "trace/handover.h"

#include <algorithm>

namespace zk::zab {

using jute::PacketType;

Leader::Impl::Impl(Instant start, LeaderOptions given, Zxid last, std::int64_t current, std::int64_t accepted,
                   History& past, trace::Tracer& voice)
    : options(std::move(given)), lastLogged(last), currentEpoch(current), history(past), tracer(voice),
      now(start), nextPing(start + options.tick / 2), nextCheck(start + options.tick), epoch(accepted),
      durable(last) {
    phaseEnds = now + ticks(options.initLimit);
    announcedBy.insert(options.self);
    checkDiscovery();
}

void Leader::Impl::enter(Phase next) {
    phase = next;
    phaseEnds = next == Phase::Established ? kNever : now + ticks(options.initLimit);
}

void Leader::Impl::drop(LinkId id, const Sentence& why, bool close) {
    const auto found = links.find(id);
    if (found == links.end()) return;
    if (found->second.step != Step::Unknown)
        tracer.tell(trace::LinkDown{found->second.sid, trace::Port::Quorum, why});
    else if (close)
        tracer.log(trace::Severity::Warning, Core::tr("rejected a connection on the quorum port: %1", why));
    if (found->second.step != Step::Unknown && !found->second.observer)
        quorumLoss = Core::tr("the leader lost its quorum when the link to server %1 went down: %2",
                              found->second.sid, why);
    links.erase(found);
    std::erase_if(syncs, [id](const WaitingSync& sync) { return sync.link == id; });
    if (close) ready.close.push_back(id);
}

void Leader::Impl::stepDown(Sentence why) {
    if (phase == Phase::Over) return;
    phase = Phase::Over;
    phaseEnds = kNever;
    while (!links.empty())
        drop(links.begin()->first, Core::tr("the leader is stepping down"));
    ready.steppedDown = std::move(why);
}

void Leader::Impl::finishHandOver() {
    stepDown(trace::handoverReason(successor));
    ready.successor = successor;
}

void Leader::Impl::received(LinkId id, std::string_view bytes) {
    auto found = links.find(id);
    if (found == links.end()) return; // its closing is under way
    found->second.in += bytes;
    std::string input = std::move(found->second.in);
    std::string_view left = input;
    while (found != links.end()) {
        auto packet = jute::takePacket(left, options.packetDataLimit);
        if (!packet) return drop(id, packet.error().sentence());
        if (!*packet) break;
        const Fault fault = handle(found->second, **packet);
        if (!fault.empty()) return drop(id, fault);
        found = links.find(id);
    }
    if (found == links.end()) return;
    if (left.size() == input.size())
        found->second.in = std::move(input); // a large packet comes in many pieces
    else
        found->second.in = left;
}

Fault Leader::Impl::handle(Link& link, jute::QuorumPacket& packet) {
    if (phase == Phase::HandOver) return {};
    const auto type = static_cast<PacketType>(packet.type);
    const auto unexpected = [&] {
        return Core::tr("received an unexpected %1 packet (type %2)", name(type), packet.type);
    };
    if (link.upToDate) link.deadline = now + ticks(options.syncLimit);
    if (link.step != Step::Unknown) tellOf({link.sid, type, packet.zxid}, tracer);
    switch (link.step) {
    case Step::Unknown:
        if (type != PacketType::FollowerInfo && type != PacketType::ObserverInfo) return unexpected();
        return announced(link, packet);
    case Step::Announced: return unexpected();
    case Step::Offered:
        if (type != PacketType::AckEpoch) return unexpected();
        return epochTaken(link, packet);
    case Step::EpochTaken:
    case Step::AskingLog:
    case Step::Synchronising: break;
    case Step::Synced: ++link.packetsReceived;
    }
    if (type == PacketType::Ack) {
        if (packet.zxid == newLeaderZxid() && link.step != Step::Synced) return newLeaderAcknowledged(link);
        return acknowledged(link, packet.zxid);
    }
    if (!link.upToDate && type != PacketType::Ping) return unexpected();
    return steady(link, packet);
}

// A PING overtakes the queue, because the response renews the sessions of the learner's clients.
void Leader::Impl::pingAll() {
    for (auto& [id, link] : links) {
        const bool waitsForOurDisk = storingEpoch && link.step == Step::Synced;
        if (link.upToDate || waitsForOurDisk)
            write(link, PacketType::Ping, lastProposed);
        else if (link.step == Step::Synced)
            send(link, PacketType::Ping, lastProposed);
    }
}

void Leader::Impl::dropSilent() {
    std::vector<std::pair<LinkId, Sentence>> gone;
    for (const auto& [id, link] : links) {
        if (now >= link.deadline)
            gone.emplace_back(id, Core::tr("timed out waiting for a packet from the peer"));
        else if (link.logAsked &&
                 diskBusyFor() >= ticks(options.syncLimit)) // It gets a snapshot when it returns.
            gone.emplace_back(
                id, Core::tr("timed out waiting for the leader's disk to read the log for the peer"));
        else if (link.unacknowledged != Zxid() && link.upToDate && !link.logAsked &&
                 now >= link.unacknowledgedSince + ticks(options.syncLimit))
            gone.emplace_back(id, Core::tr("the follower did not acknowledge proposal %1 within syncLimit",
                                           hex(link.unacknowledged)));
    }
    for (const auto& [id, why] : gone) {
        const Sentence before = links.at(id).observer ? quorumLoss : Sentence();
        drop(id, why);
        quorumLoss = before;
    }
}

void Leader::Impl::tick() {
    if (phase == Phase::Over) return;
    if (now >= phaseEnds) {
        if (phase == Phase::HandOver) return finishHandOver();
        const Sentence why =
            phase == Phase::Discovery
                ? Core::tr("timed out waiting for a quorum of servers to connect (initLimit)")
            : phase == Phase::AgreeEpoch
                ? Core::tr("timed out waiting for a quorum of servers to accept the new epoch (initLimit)")
                : Core::tr("timed out waiting for a quorum of servers to synchronise (initLimit)");
        return stepDown(why);
    }
    if (now >= stallAt()) {
        absorbsStall = true;
        commitWhatMay();
    }
    if (now >= nextPing) {
        nextPing = now + options.tick / 2;
        dropSilent();
        pingAll();
        if (phase == Phase::Synchronise) synchroniseWhoMay(); // A learner that it waited for may be gone.
    }
    if (now >= nextCheck) {
        nextCheck = now + options.tick;
        if (phase != Phase::Established) return;
        checkHeldCommits();
        std::set<Sid> alive{options.self};
        for (const auto& [id, link] : links)
            if (link.step != Step::Unknown && !link.observer) alive.insert(link.sid);
        if (!options.quorum.contains(alive))
            stepDown(
                quorumLoss
                    ? quorumLoss
                    : Core::tr("the leader lost its quorum: too few servers responded within syncLimit"));
    }
}

LeaderReady Leader::Impl::take() {
    for (auto& [id, link] : links) {
        if (!link.now.empty()) ready.sendNow.push_back({id, std::move(link.now)});
        link.now = {};
    }
    // The learners hang up first. Otherwise, a reset connection could discard the packet that names the
    // successor.
    if (phase == Phase::HandOver &&
        std::ranges::none_of(links, [](const auto& entry) { return entry.second.upToDate; }))
        finishHandOver();
    LeaderReady out = std::move(ready);
    ready = LeaderReady();
    out.wakeAt = phase == Phase::Over ? kNever : std::min({phaseEnds, nextPing, nextCheck});
    return out;
}

Leader::Leader(Instant now, LeaderOptions options, Zxid lastLogged, std::int64_t currentEpoch,
               std::int64_t acceptedEpoch, History& history, trace::Tracer& tracer)
    : impl_(std::make_unique<Impl>(now, std::move(options), lastLogged, currentEpoch, acceptedEpoch, history,
                                   tracer)) {}
Leader::~Leader() = default;

void Leader::accepted(Instant now, LinkId id) {
    impl_->now = now;
    if (impl_->phase >= Phase::HandOver) {
        impl_->ready.close.push_back(id);
        return;
    }
    Link& link = impl_->links[id];
    link.id = id;
    link.deadline = now + impl_->ticks(impl_->options.initLimit);
}

void Leader::received(Instant now, LinkId link, std::string_view bytes) {
    impl_->now = now;
    impl_->received(link, bytes);
}

void Leader::closed(Instant now, LinkId link, const Sentence& why) {
    impl_->now = now;
    impl_->drop(link, why, false);
}

void Leader::writable(LinkId id) {
    const auto found = impl_->links.find(id);
    if (found == impl_->links.end()) return;
    found->second.unsent = 0;
    impl_->pump(found->second);
}

void Leader::missed(Instant now, LinkId id, const std::vector<LogEntry>& entries) {
    impl_->now = now;
    const auto found = impl_->links.find(id);
    if (found != impl_->links.end()) impl_->missed(found->second, entries);
}

void Leader::propose(Instant now, Zxid zxid, TxnBytes txn) {
    impl_->now = now;
    if (impl_->phase >= Phase::HandOver) return; // stepped down in this very turn
    impl_->propose(zxid, std::move(txn));
}

void Leader::proposeChange(Instant now, Zxid zxid, TxnBytes txn, MemberChange change) {
    if (impl_->phase >= Phase::HandOver) return;
    ZK_ASSERT(impl_->changeZxid == Zxid());
    impl_->options.quorum = change.during;
    impl_->options.config = change.config;
    impl_->options.configVersion = zxid.value;
    impl_->changeZxid = zxid;
    impl_->change = std::move(change);
    propose(now, zxid, std::move(txn));
}

void Leader::epochStored(Instant now) {
    impl_->now = now;
    impl_->epochStored();
}

void Leader::synced(Instant now, Zxid upTo) {
    impl_->now = now;
    impl_->durable = std::max(impl_->durable, upTo);
    impl_->batchStored();
    for (auto& left = impl_->unsynced; !left.empty() && left.front().first <= upTo; left.pop_front())
        impl_->unsyncedBytes -= left.front().second;
    if (impl_->unsyncedBytes < impl_->options.unsyncedLimit / 2) impl_->absorbsStall = false;
    if (impl_->phase != Phase::Established) return;
    impl_->tracer.tell(trace::Acknowledged{impl_->options.self, upTo});
    impl_->timeAck(impl_->options.self, impl_->ownTimed, upTo);
    impl_->commitWhatMay();
}

void Leader::setDisk(Instant busySince) {
    impl_->diskBusySince = busySince;
}

Instant Leader::stallAt() const {
    return impl_->stallAt();
}

void Leader::setMembers(Quorum quorum, std::string config, std::int64_t configVersion) {
    impl_->options.quorum = std::move(quorum);
    impl_->options.config = std::move(config);
    impl_->options.configVersion = configVersion;
    if (impl_->phase == Phase::Established) impl_->commitWhatMay();
}

void Leader::syncFor(LinkId link) {
    impl_->syncFor(link, 0);
}
void Leader::syncLocal(std::uint64_t token) {
    impl_->syncFor(0, token);
}

void Leader::revalidated(LinkId id, SessionId session, bool valid) {
    const auto found = impl_->links.find(id);
    if (found == impl_->links.end()) return;
    impl_->send(found->second, PacketType::Revalidate, kNoZxid,
                jute::encode(jute::RevalidateReply{session, valid}));
}

void Leader::tick(Instant now) {
    impl_->now = now;
    impl_->tick();
}

bool Leader::isEstablished() const {
    return impl_->phase == Phase::Established;
}
std::int64_t Leader::epoch() const {
    return impl_->epoch;
}
Zxid Leader::lastProposed() const {
    return impl_->lastProposed;
}
std::size_t Leader::outstanding() const {
    return impl_->outstanding.size();
}

std::vector<LearnerStatus> Leader::learners() const {
    std::vector<LearnerStatus> all;
    for (const auto& [id, link] : impl_->links)
        if (link.step != Step::Unknown)
            all.push_back({link.sid, id, link.observer, link.step == Step::Synced, link.acknowledged,
                           link.packetsReceived, link.packetsSent, link.requests, link.lastSent});
    return all;
}

std::size_t Leader::longestQueue() const {
    std::size_t longest = 0;
    for (const auto& [id, link] : impl_->links)
        longest = std::max(longest, link.queuedBytes);
    return longest;
}

void Leader::forgetObserversPackets() {
    for (auto& [id, link] : impl_->links) {
        if (!link.observer) continue;
        link.packetsReceived = link.packetsSent = link.requests = 0;
        link.lastSent = kNoZxid;
    }
}

LeaderReady Leader::take() {
    return impl_->take();
}

} // namespace zk::zab
