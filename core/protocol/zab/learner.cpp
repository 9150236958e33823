#include "base/bytes.h"
#include "jute/txn.h"
#include "trace/handover.h"
#include "zab/learner_impl.h"

#include <algorithm>

namespace zk::zab {

using jute::PacketType;

namespace {

constexpr std::size_t kSidBytes = 8;

} // namespace

Learner::Impl::Impl(Instant start, LearnerOptions given, Zxid last, std::int64_t current,
                    std::int64_t accepted, SnapshotSink& snapshots, trace::Tracer& voice)
    : options(given), sink(snapshots), tracer(voice), now(start), lastHeard(start), currentEpoch(current),
      acceptedEpoch(accepted), lastLogged(last) {}

void Learner::Impl::fail(Sentence why) {
    if (stage == Stage::Failed) return;
    if (stage != Stage::Connecting) tracer.tell(trace::LinkDown{options.leader, trace::Port::Quorum, why});
    stage = Stage::Failed;
    in.clear();
    ready.failed = std::move(why);
}

void Learner::Impl::enter(Stage next) {
    stage = next;
}

// Returns true if the leader's silence can be explained by this server's disk.
bool Learner::Impl::waitsForDisk() const {
    return diskBusySince != kNever && (diskBehind || stage != Stage::Serving);
}

Instant Learner::Impl::deadline() const {
    if (stage == Stage::Failed || stage == Stage::Rebuilding) return kNever;

    // These are the leader's own timeouts for an acknowledgement.
    const int diskLimit = options.syncLimit + (stage == Stage::Serving ? 0 : options.initLimit);
    if (waitsForDisk()) return diskBusySince + options.tick * diskLimit;

    const bool settled = stage == Stage::Acknowledged || stage == Stage::Serving;
    return lastHeard + options.tick * (settled ? options.syncLimit : options.initLimit);
}

void Learner::Impl::consume() {
    if (stage == Stage::Rebuilding) return; // all of it waits, and may be much
    std::string input = std::move(in);
    in.clear();
    std::string_view left = input;
    while (stage != Stage::Failed && stage != Stage::Rebuilding) {
        if (stage == Stage::Streaming) {
            if (!feedSnapshot(left)) break;
            continue;
        }
        if (stage == Stage::Trailing) {
            if (!skipTrailer(left)) break;
            continue;
        }
        auto packet = jute::takePacket(left, options.packetDataLimit);
        if (!packet) return fail(Core::tr("received invalid data from the leader: %1", packet.error()));
        if (!*packet) break;
        handle(**packet);
    }
    if (stage == Stage::Failed) return;
    if (left.size() == input.size())
        in = std::move(input); // a large packet comes in many pieces
    else
        in = left;
}

void Learner::Impl::send(Output& output, PacketType type, Zxid zxid, std::optional<std::string_view> data) {
    appendPacket(output.bytes, type, zxid, data);
    tellOf(output, {options.leader, type, zxid}, tracer);
}

void Learner::Impl::handle(jute::QuorumPacket& packet) {
    tellOf({options.leader, static_cast<PacketType>(packet.type), packet.zxid}, tracer);
    switch (stage) {
    case Stage::Discovering: return leaderInfo(packet);
    case Stage::Awaiting: return startSync(packet);
    case Stage::CatchingUp:
        if (static_cast<PacketType>(packet.type) == PacketType::NewLeader) return newLeader(packet);
        return broadcast(packet);
    case Stage::Acknowledged:
        if (static_cast<PacketType>(packet.type) == PacketType::UpToDate) return upToDate();
        return broadcast(packet);
    case Stage::Serving: return broadcast(packet);
    default: return fail(Core::tr("the leader sent a packet before this server started the handshake"));
    }
}

void Learner::Impl::broadcast(jute::QuorumPacket& packet) {
    std::string data = packet.data ? std::move(*packet.data) : std::string();
    switch (static_cast<PacketType>(packet.type)) {
    case PacketType::Proposal: return propose(packet.zxid, data);
    case PacketType::Commit: return commit(packet.zxid);
    case PacketType::Inform: return inform(packet.zxid, data);
    case PacketType::CommitAndActivate: commit(packet.zxid); return checkLeader(data);
    case PacketType::InformAndActivate:
        if (data.size() >= kSidBytes) inform(packet.zxid, data.substr(kSidBytes));
        return checkLeader(data);
    case PacketType::Ping:
        if (stage != Stage::Serving) return;
        notePing(packet.zxid);
        return answerPing(packet.zxid);
    case PacketType::Sync:
        if (stage == Stage::Serving) ready.syncs.push_back({ready.committed.size(), 0});
        return;
    case PacketType::Revalidate: {
        const auto reply = jute::decode<jute::RevalidateReply>(data);
        if (!reply) return fail(Core::tr("received invalid data from the leader: %1", reply.error()));
        if (reply->session == kProbeSession) return probeAnswered();
        ready.revalidated.push_back(*reply);
        return;
    }
    case PacketType::UpToDate:
        if (stage == Stage::Serving) return;
        [[fallthrough]];
    default:
        return fail(Core::tr("the leader sent an unexpected %1 packet (type %2)",
                             name(static_cast<PacketType>(packet.type)), packet.type));
    }
}

bool Learner::Impl::checkProposal(const jute::QuorumPacket& packet, std::string_view txn) {
    const auto header = jute::decode<jute::TxnHeader>(txn);
    if (!header || header->zxid != packet.zxid) {
        fail(Core::tr("the leader's proposal %1 does not contain a transaction with that zxid",
                      hex(packet.zxid)));
        return false;
    }
    const bool nextOfEpoch = packet.zxid == lastLogged.next() && packet.zxid.counter() != 0;
    const bool firstOfEpoch = packet.zxid.epoch() > lastLogged.epoch() && packet.zxid.counter() == 1;
    if ((nextOfEpoch || firstOfEpoch) && packet.zxid.epoch() <= epoch) return true;
    fail(Core::tr("the leader proposed zxid %1 out of order; this server's last logged zxid is %2",
                  hex(packet.zxid), hex(lastLogged)));
    return false;
}

void Learner::Impl::log(LogEntry entry) {
    const Zxid zxid = entry.zxid;
    ready.persist.push_back(Append{std::move(entry)});
    // Only what is not committed yet waits for our voice, and an observer has none.
    if (stage < Stage::Acknowledged || options.observer) return;
    send(ready.sendAfterSync, PacketType::Ack, zxid);
    unsynced.push_back(zxid);
}

void Learner::Impl::propose(Zxid zxid, std::string_view txn) {
    if (isInSnapshot(zxid)) return;
    if (!checkProposal({0, zxid, std::nullopt, std::nullopt}, txn)) return;
    lastLogged = zxid;
    LogEntry entry{zxid, txnRoom.keep(txn)};
    if (stage >= Stage::Acknowledged) log(entry);
    pending.push_back(std::move(entry));
    tracer.tell(trace::Proposed{zxid});
}

void Learner::Impl::commit(Zxid zxid) {
    if (isInSnapshot(zxid)) return;
    if (pending.empty() || pending.front().zxid != zxid)
        return fail(pending.empty()
                        ? Core::tr("the leader committed zxid %1, but no proposal is pending", hex(zxid))
                        : Core::tr("the leader committed zxid %1, but the next pending proposal is %2",
                                   hex(zxid), hex(pending.front().zxid)));
    (stage == Stage::CatchingUp ? early : ready.committed).push_back(std::move(pending.front()));
    pending.pop_front();
    tracer.tell(trace::Committed{zxid});
}

void Learner::Impl::inform(Zxid zxid, std::string_view txn) {
    propose(zxid, txn);
    if (stage != Stage::Failed) commit(zxid);
}

// Behind a change of the members their leader's id is told. One that is to lead no longer commits nothing
// more, and counts on being left.
void Learner::Impl::checkLeader(std::string_view named) {
    if (stage == Stage::Failed) return;
    if (named.size() < kSidBytes)
        return fail(Core::tr("the leader committed a reconfiguration without specifying the next leader"));
    const auto leader = loadBigEndian<Sid>(named.data());
    if (leader == options.leader) return;
    fail(trace::handoverReason(leader));
    ready.successor = leader;
}

void Learner::Impl::answerPing(Zxid zxid) {
    std::vector<jute::SessionTouch> list;
    for (const auto& [session, timeoutMs] : touches)
        list.push_back({session, timeoutMs});
    send(ready.sendNow, PacketType::Ping, zxid, jute::encode(list));
    touches.clear();
}

Learner::Learner(Instant now, LearnerOptions options, Zxid lastLogged, std::int64_t currentEpoch,
                 std::int64_t acceptedEpoch, SnapshotSink& sink, trace::Tracer& tracer)
    : impl_(std::make_unique<Impl>(now, options, lastLogged, currentEpoch, acceptedEpoch, sink, tracer)) {}
Learner::~Learner() = default;

void Learner::connected(Instant now) {
    if (impl_->stage != Stage::Connecting) return;
    impl_->now = impl_->lastHeard = now;
    const LearnerOptions& options = impl_->options;
    impl_->tracer.tell(trace::LinkUp{options.leader, trace::Port::Quorum});
    impl_->send(impl_->ready.sendNow, options.observer ? PacketType::ObserverInfo : PacketType::FollowerInfo,
                Zxid(impl_->acceptedEpoch, 0),
                jute::encode(jute::LearnerInfo{options.self, jute::kLearnerProtocol, options.configVersion}));
    impl_->enter(Stage::Discovering);
}

void Learner::received(Instant now, std::string_view bytes) {
    if (impl_->stage == Stage::Failed) return;
    impl_->now = impl_->lastHeard = now;
    impl_->in += bytes;
    impl_->consume();
}

void Learner::closed(Instant now, const Sentence& why) {
    impl_->now = now;
    impl_->fail(Core::tr("lost the connection to the leader (server %1): %2", impl_->options.leader, why));
}

void Learner::tick(Instant now) {
    impl_->now = now;
    if (now >= impl_->nextProbeAt()) impl_->probe();

    if (now < impl_->deadline()) return;
    if (impl_->waitsForDisk())
        return impl_->fail(
            Core::tr("timed out waiting for this server's disk to log the leader's proposals"));
    impl_->fail(
        Core::tr("timed out waiting for a packet from the leader (server %1)", impl_->options.leader));
}

void Learner::truncated(Instant now, Result<void> result) {
    impl_->now = impl_->lastHeard = now;
    impl_->rebuilt(result);
}

void Learner::installed(Instant now, Result<void> result) {
    impl_->now = impl_->lastHeard = now;
    impl_->rebuilt(result);
}

void Learner::synced(Instant now, Zxid upTo) {
    impl_->now = now;
    if (impl_->waitsForDisk()) impl_->lastHeard = now;
    impl_->diskBusySince = kNever;
    for (auto& left = impl_->unsynced; !left.empty() && left.front() <= upTo; left.pop_front())
        impl_->tracer.tell(trace::Acknowledged{impl_->options.self, left.front()});
}

void Learner::setDisk(Instant busySince, bool behind) {
    impl_->diskBusySince = busySince;
    impl_->diskBehind = behind;
}

bool Learner::isPaused() const {
    return impl_->diskBehind ||
           (impl_->stage == Stage::Rebuilding && impl_->in.size() >= impl_->options.inputLimit);
}

bool Learner::isStale() const {
    return impl_->stale;
}

Instant Learner::wakeAt() const {
    return std::min(impl_->deadline(), std::max(impl_->now, impl_->nextProbeAt()));
}

std::size_t Learner::forward(const jute::ForwardedRequest& request, const std::vector<jute::Id>& authinfo) {
    if (impl_->stage != Stage::Serving) return 0; // failed in this very turn
    Output& output = impl_->ready.sendNow;
    const std::string packet = jute::encode(jute::QuorumPacket{static_cast<std::int32_t>(PacketType::Request),
                                                               kNoZxid, jute::encode(request), authinfo});
    output.bytes += packet;
    tellOf(output, {impl_->options.leader, PacketType::Request, kNoZxid}, impl_->tracer);
    return costOf(packet);
}

void Learner::revalidate(SessionId session, std::int32_t timeoutMs) {
    if (impl_->stage != Stage::Serving) return;
    impl_->send(impl_->ready.sendNow, PacketType::Revalidate, kNoZxid,
                jute::encode(jute::RevalidateRequest{session, timeoutMs}));
}

void Learner::touch(SessionId session, std::int32_t timeoutMs) {
    impl_->touches[session] = timeoutMs;
}

bool Learner::isEstablished() const {
    return impl_->stage == Stage::Serving;
}
Zxid Learner::lastLogged() const {
    return impl_->lastLogged;
}

LearnerReady Learner::take() {
    LearnerReady out = std::move(impl_->ready);
    impl_->ready = LearnerReady();
    out.wakeAt = wakeAt();
    return out;
}

} // namespace zk::zab
