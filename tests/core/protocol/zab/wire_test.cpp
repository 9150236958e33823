// What Apache's learners and leaders said to each other: each packet is read and written the same, and our
// learner in the place of Apache's says what that one said.
#include "tests/wire.h"

#include "jute/txn.h"
#include "tests/core/protocol/zab/world.h"

#include <set>

namespace zk::zab {
namespace {

using jute::PacketType;

std::string snapshotEnd() {
    std::string trailer;
    jute::Writer(trailer).bytes(kSnapshotTrailer);
    return trailer;
}

// The data of a packet, read as its type says and written again.
std::string again(PacketType type, const std::string& data, bool fromLeader) {
    const auto written = [](const auto& record) {
        EXPECT_TRUE(record.has_value());
        return record ? jute::encode(*record) : std::string();
    };
    switch (type) {
    case PacketType::Request: return written(jute::decodeForwardedRequest(data));
    case PacketType::Proposal:
    case PacketType::Inform: return written(jute::decodeTxn(data));
    case PacketType::Ping: return written(jute::decodeTouches(data));
    case PacketType::FollowerInfo:
    case PacketType::ObserverInfo: return written(jute::decodeLearnerInfo(data));
    case PacketType::Revalidate:
        return fromLeader ? written(jute::decode<jute::RevalidateReply>(data))
                          : written(jute::decode<jute::RevalidateRequest>(data));
    default: return data; // the configuration's text, an epoch or a version
    }
}

void expectSame(const std::string& name, std::set<PacketType>& seen) {
    SCOPED_TRACE(name);
    const std::string said = zk::test::wire(name);
    std::string_view rest = said;
    while (!rest.empty()) {
        const std::string_view before = rest;
        const auto packet = jute::takePacket(rest);
        ASSERT_TRUE(packet && *packet) << "the recording ends within a packet";
        const std::string theirs(before.substr(0, before.size() - rest.size()));
        const auto type = static_cast<PacketType>((*packet)->type);
        EXPECT_EQ(toHex(jute::encode(**packet)), toHex(theirs));
        if (!(*packet)->authinfo) {
            std::string ours;
            appendPacket(ours, type, (*packet)->zxid, (*packet)->data);
            EXPECT_EQ(toHex(ours), toHex(theirs));
        }
        const std::string data = (*packet)->data.value_or("");
        const std::string same = data.empty() ? data : again(type, data, name.ends_with(".leader"));
        EXPECT_EQ(toHex(same), toHex(data)) << jute::name(type);
        if (type == PacketType::Snap) rest.remove_prefix(rest.find(snapshotEnd()) + snapshotEnd().size());
        seen.insert(type);
    }
}

TEST(QuorumWire, WhatApachesServersSaidIsReadAndWrittenTheSame) {
    std::set<PacketType> seen;
    for (const std::string connection : {"snap", "diff", "trunc", "observer"})
        for (const std::string side : {".follower", ".leader"})
            expectSame(connection + side, seen);
    for (const PacketType type :
         {PacketType::Request, PacketType::Proposal, PacketType::Ack, PacketType::Commit, PacketType::Ping,
          PacketType::Revalidate, PacketType::Sync, PacketType::Inform, PacketType::NewLeader,
          PacketType::FollowerInfo, PacketType::UpToDate, PacketType::Diff, PacketType::Trunc,
          PacketType::Snap, PacketType::ObserverInfo, PacketType::LeaderInfo, PacketType::AckEpoch})
        EXPECT_TRUE(seen.contains(type)) << jute::name(type) << " is not in the recording";
}

// Takes a snapshot of so many bytes.
struct Sink : SnapshotSink {
    Result<std::size_t> feed(std::string_view bytes) override {
        const std::size_t taken = std::min(left, bytes.size());
        left -= taken;
        return taken;
    }
    bool done() const override { return left == 0; }
    std::size_t left = 0;
};

// What a learner says up to the acknowledgement of NEWLEADER. Behind it, Apache 3.8.0 acknowledges UPTODATE
// ahead of what was proposed meanwhile, and ours behind it. Answers to PING have no fixed place.
std::vector<std::string> handshake(std::string_view said) {
    std::vector<std::string> packets;
    while (packets.size() < 3) {
        const std::string_view before = said;
        const auto packet = jute::takePacket(said);
        if (!packet || !*packet) break;
        if (static_cast<PacketType>((*packet)->type) == PacketType::Ping) continue;
        packets.push_back(toHex(before.substr(0, before.size() - said.size())));
    }
    return packets;
}

// What our learner says to that leader, as the server and with the history that `info` and `epoch` tell of.
std::string answers(std::string_view leader, const jute::QuorumPacket& info,
                    const jute::QuorumPacket& epoch) {
    LearnerOptions options;
    options.self = jute::decodeLearnerInfo(*info.data)->sid;
    options.leader = 9;
    options.tick = test::kTick;
    Sink sink;
    if (const auto end = leader.find(snapshotEnd()); end != std::string::npos)
        sink.left = end - 24 - 20; // behind LEADERINFO and SNAP
    test::Story story;
    trace::Tracer voice(options.self, story);
    Learner learner({}, options, epoch.zxid, info.zxid.epoch(), info.zxid.epoch(), sink, voice);

    std::string said;
    bool established = false;
    const auto pump = [&] {
        for (LearnerReady ready = learner.take();; ready = learner.take()) {
            EXPECT_EQ(ready.failed, "");
            established = established || ready.established;
            said += ready.sendNow.bytes + ready.sendAfterSync.bytes;
            if (ready.persist.empty()) return;
            for (const Persist& duty : ready.persist) {
                if (std::holds_alternative<Truncate>(duty)) learner.truncated({}, {});
                if (std::holds_alternative<InstallSnapshot>(duty)) learner.installed({}, {});
            }
        }
    };
    learner.connected({});
    pump();
    learner.received({}, leader);
    pump();
    EXPECT_TRUE(established);
    return said;
}

TEST(QuorumWire, OurLearnerSaysToApachesLeaderWhatApachesSaid) {
    for (const std::string connection : {"snap", "diff", "trunc"}) {
        SCOPED_TRACE(connection);
        const std::string theirs = zk::test::wire(connection + ".follower");
        std::string_view rest = theirs;
        const auto info = jute::takePacket(rest), epoch = jute::takePacket(rest);
        ASSERT_TRUE(info && *info && epoch && *epoch);
        const std::string ours = answers(zk::test::wire(connection + ".leader"), **info, **epoch);
        EXPECT_EQ(handshake(ours), handshake(theirs));
    }
}

} // namespace
} // namespace zk::zab
