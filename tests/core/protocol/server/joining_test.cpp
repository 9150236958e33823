// What a follower makes of its leader's history, from a leader that the test plays.
#include "driver.h"

namespace zk::server::testing {

// An Apache server writes its tree while it changes: the snapshot of transaction 1 may hold 2 and 3 as well.
TEST(Joining, ASnapshotThatIsAheadOfItsTransactionIsNoDigestMismatch) {
    tree::DataTree leaders;
    std::string behind;
    const auto apply = [&](std::uint32_t counter, std::int64_t wrong = 0) {
        jute::Txn txn;
        txn.header = {7, 1, Zxid(1, counter), 1000, static_cast<std::int32_t>(OpCode::Create)};
        txn.body = jute::CreateTxn{"/n" + std::to_string(counter), "x", jute::openAcl(), false,
                                   static_cast<std::int32_t>(counter)};
        (void)leaders.apply(txn);
        txn.digest = jute::TxnDigest{2, static_cast<std::int64_t>(leaders.digest()) + wrong};
        std::string packets;
        zab::appendPacket(packets, jute::PacketType::Proposal, txn.header.zxid, jute::encode(txn));
        zab::appendPacket(packets, jute::PacketType::Commit, txn.header.zxid);
        return packets;
    };
    (void)apply(1);
    for (const std::uint32_t counter : {2, 3})
        behind += apply(counter);

    std::size_t mismatches = 0;
    sim::World world{test::withoutDelays(3)};
    world.onEvent([&](const trace::Event& event) { mismatches += event.is<trace::DigestMismatch>(); });
    test::PlayedServer leader{world, 3};
    ASSERT_TRUE(world.boot(1));
    leader.vote(1, 3);
    world.runFor(std::chrono::seconds(1));
    ASSERT_TRUE(leader.isConnected());
    const auto say = [&](std::string_view bytes) {
        leader.say(bytes);
        world.runFor(Duration(0));
    };

    std::string said;
    zab::appendPacket(said, jute::PacketType::LeaderInfo, Zxid(1, 0), std::string("\0\1\0\0", 4));
    zab::appendPacket(said, jute::PacketType::Snap, Zxid(1, 1));
    for (const auto view = leaders.view(); view->next(said, 1 << 20);) {
    }
    jute::Writer(said).bytes(zab::kSnapshotTrailer);
    said += behind;
    zab::appendPacket(said, jute::PacketType::NewLeader, Zxid(1, 0), "version=0");
    zab::appendPacket(said, jute::PacketType::UpToDate, zab::kNoZxid);
    say(said);
    ASSERT_TRUE(world.node(1)->serving());
    EXPECT_EQ(world.node(1)->tree().digest(), leaders.digest());
    EXPECT_EQ(mismatches, 0U);
    say(apply(4));
    EXPECT_EQ(mismatches, 0U);
    say(apply(5, 1));
    EXPECT_EQ(mismatches, 1U) << "a tree that really differs is told";
}

// It has elected server 1, which has crashed since and begun anew.
TEST(Joining, WhoComesToAServerThatGoesOnLookingIsSentAway) {
    sim::World world{test::withoutDelays(3)};
    test::PlayedServer follower{world, 3};
    ASSERT_TRUE(world.boot(1));
    follower.dial(1);
    world.runFor(milliseconds(1900));
    EXPECT_TRUE(follower.isConnected());
    world.runFor(milliseconds(200));
    EXPECT_FALSE(follower.isConnected());
}

} // namespace zk::server::testing
