// Tests trace::messageNumber, which the classroom uses to match sent messages with received ones.
#include "sim/session.h"

#include <gtest/gtest.h>

#include <map>

namespace zk::sim {
namespace {

using jute::PacketType;
using namespace std::chrono_literals;

class Messages : public testing::Test {
  protected:
    Messages() {
        world.onEvent([this](const trace::Event& event) { take(event); });
        for (const Sid sid : world.servers())
            world.start(sid);
        EXPECT_TRUE(world.runUntil([this] { return leader != 0 && world.node(leader)->serving(); }, 20s));
        world.runFor(1s);
    }

    void take(const trace::Event& event) {
        if (const auto* const changed = event.as<trace::StateChanged>())
            if (changed->state == trace::ServerState::Leading) leader = event.server;
        const auto number = trace::messageNumber(event);
        if (!number) return;
        if (event.is<trace::VoteSent, trace::PacketSent>()) {
            sent[*number] = event;
            return;
        }
        const auto found = sent.find(*number);
        ASSERT_TRUE(found != sent.end())
            << "server " << event.server << " received what nobody sent: " << trace::sentence(event);
        EXPECT_LT(found->second.at, event.at) << trace::sentence(event);
        const auto* const vote = event.as<trace::VoteReceived>();
        const auto* const packet = event.as<trace::PacketReceived>();
        EXPECT_EQ(found->second.server, vote != nullptr ? vote->from : packet->from);
        votes += vote != nullptr;
        if (packet != nullptr) ++arrived[{packet->type, packet->zxid}];
    }

    // How many servers received it.
    int received(PacketType type, Zxid zxid) const {
        const auto found = arrived.find({type, zxid});
        return found == arrived.end() ? 0 : found->second;
    }

    World world{{}};
    Sid leader = 0;
    std::map<std::uint64_t, trace::Event> sent;
    std::map<std::pair<PacketType, Zxid>, int> arrived;
    int votes = 0;
};

TEST_F(Messages, OfAnElectionAndOfWhatFollowsItAreJoined) {
    EXPECT_GE(votes, 2);
    const Zxid epoch(1, 0);
    EXPECT_EQ(received(PacketType::FollowerInfo, Zxid()), 2);
    EXPECT_EQ(received(PacketType::LeaderInfo, epoch), 2);
    EXPECT_EQ(received(PacketType::AckEpoch, Zxid()), 2);
    EXPECT_EQ(received(PacketType::Diff, Zxid()), 2);
    EXPECT_EQ(received(PacketType::NewLeader, epoch), 2);
    EXPECT_EQ(received(PacketType::Ack, epoch), 4) << "of NEWLEADER, and of UPTODATE";
    EXPECT_EQ(received(PacketType::UpToDate, Zxid(-1)), 2);
}

TEST_F(Messages, OfACreateAreJoinedFromProposalToCommit) {
    SimSession session(world, sessionOptions(world, 4000ms, 1));
    constexpr int kCreates = 20; // Sent together, so that several share one sync and one packet.
    std::vector<Zxid> created;
    session.use([&](client::Client& client) {
        for (int index = 0; index < kCreates; ++index)
            client.create("/" + std::to_string(index), "", jute::openAcl(), jute::CreateMode::Persistent,
                          [&](const Result<client::Created>& made) {
                              if (made) created.push_back(made->stat.czxid);
                          });
    });
    ASSERT_TRUE(world.runUntil([&] { return created.size() == kCreates; }, 20s));
    world.runFor(1s);
    for (const Zxid zxid : created)
        for (const PacketType type : {PacketType::Proposal, PacketType::Ack, PacketType::Commit})
            EXPECT_EQ(received(type, zxid), 2) << name(type) << " " << hex(zxid);
}

} // namespace
} // namespace zk::sim
