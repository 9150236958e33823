// A learner's way to the leader's history: the epochs, then DIFF, TRUNC or SNAP, up to UPTODATE.
//
// What the leader commits before NEWLEADER is logged and applied ahead of our acknowledgement; what it only
// proposes is logged with it and acknowledged right behind it. The current epoch is written behind the
// committed history, so that a server which claims the epoch also has the history.
#include "zab/learner_impl.h"

namespace zk::zab {

using jute::PacketType;

void Learner::Impl::leaderInfo(const jute::QuorumPacket& packet) {
    if (static_cast<PacketType>(packet.type) != PacketType::LeaderInfo)
        return fail(Core::tr("expected LEADERINFO from the leader, but received %1",
                             name(static_cast<PacketType>(packet.type))));
    epoch = packet.zxid.epoch();
    ready.hasHigherEpoch = epoch < acceptedEpoch;
    if (ready.hasHigherEpoch)
        return fail(Core::tr("the leader proposed epoch %1, but this server has already accepted epoch %2",
                             epoch, acceptedEpoch));
    std::string data;
    const bool fresh = epoch > acceptedEpoch;
    jute::Writer(data).i32(fresh ? static_cast<std::int32_t>(currentEpoch) : -1);
    if (options.offersTruncation) data += kTruncationOffer;
    if (fresh) {
        acceptedEpoch = epoch;
        ready.persist.push_back(SetAcceptedEpoch{epoch});
    }
    tracer.tell(trace::EpochProposed{epoch});
    send(ready.sendAfterSync, PacketType::AckEpoch, lastLogged, data);
    enter(Stage::Awaiting);
}

void Learner::Impl::startSync(const jute::QuorumPacket& packet) {
    const auto type = static_cast<PacketType>(packet.type);
    if (type == PacketType::Ping) return;
    if (type != PacketType::Diff && type != PacketType::Trunc && type != PacketType::Snap)
        return fail(Core::tr("expected DIFF, TRUNC or SNAP from the leader, but received %1", name(type)));
    tracer.tell(trace::SyncStarted{options.self, type, packet.zxid});
    if (type == PacketType::Diff) return enter(Stage::CatchingUp);
    if (packet.zxid.value < 0 || packet.zxid.epoch() > epoch)
        return fail(Core::tr("the leader of epoch %1 asked this server to synchronise to zxid %2, which is "
                             "not valid in that epoch",
                             epoch, hex(packet.zxid)));
    rebuildTo = packet.zxid;
    if (type == PacketType::Snap) return enter(sink.done() ? Stage::Trailing : Stage::Streaming);
    if (packet.zxid > lastLogged)
        return fail(Core::tr("the leader asked to truncate the log to zxid %1, but the log ends at zxid %2",
                             hex(packet.zxid), hex(lastLogged)));
    ready.persist.push_back(Truncate{packet.zxid});
    enter(Stage::Rebuilding);
}

bool Learner::Impl::feedSnapshot(std::string_view& left) {
    const auto taken = sink.feed(left);
    if (!taken) {
        fail(Core::tr("the leader's snapshot cannot be read: %1", taken.error()));
        return false;
    }
    left.remove_prefix(*taken);
    if (sink.done()) enter(Stage::Trailing);
    return sink.done();
}

bool Learner::Impl::skipTrailer(std::string_view& left) {
    std::string expected;
    jute::Writer(expected).bytes(kSnapshotTrailer);
    if (left.size() < expected.size()) return false;
    if (!left.starts_with(expected)) {
        fail(Core::tr("the leader's snapshot has an invalid end marker"));
        return false;
    }
    left.remove_prefix(expected.size());
    ready.persist.push_back(InstallSnapshot{rebuildTo});
    enter(Stage::Rebuilding);
    return true;
}

void Learner::Impl::rebuilt(const Result<void>& result) {
    if (stage != Stage::Rebuilding) return;
    if (!result)
        return fail(
            Core::tr("cannot synchronise this server's data to zxid %1: %2", hex(rebuildTo), result.error()));
    lastLogged = rebuildTo;
    enter(Stage::CatchingUp);
    consume();
}

void Learner::Impl::newLeader(const jute::QuorumPacket& packet) {
    if (packet.zxid != Zxid(epoch, 0))
        return fail(Core::tr(
            "the leader sent NEWLEADER with zxid %1, which is not the start of the accepted epoch %2",
            hex(packet.zxid), epoch));
    for (LogEntry& entry : early) {
        log(entry);
        ready.committed.push_back(std::move(entry));
    }
    early.clear();
    ready.persist.push_back(SetCurrentEpoch{epoch});
    currentEpoch = epoch;
    ready.agreedEpoch = epoch;
    ready.members = packet.data.value_or("");
    tracer.tell(trace::EpochAgreed{epoch});
    send(ready.sendAfterSync, PacketType::Ack, packet.zxid);
    enter(Stage::Acknowledged);
    for (const LogEntry& entry : pending)
        log(entry);
}

void Learner::Impl::upToDate() {
    send(ready.sendAfterSync, PacketType::Ack, Zxid(epoch, 0));
    ready.established = true;
    lastPing = now;
    tracer.tell(trace::SyncFinished{options.self, lastLogged});
    enter(Stage::Serving);
}

} // namespace zk::zab
