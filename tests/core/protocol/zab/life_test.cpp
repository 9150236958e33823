// Whole lives of a leader and its learners: the handshake, the loss of a quorum, refusals.
#include "tests/core/protocol/zab/world.h"

namespace zk::zab::test {
namespace {

TEST(Life, AFreshEnsembleAgreesOnTheFirstEpochAndServes) {
    World world({1, 2, 3});
    world.lead(3);
    world.join(1);
    world.join(2);
    world.settle();
    for (const Sid sid : {1, 2, 3}) {
        EXPECT_TRUE(world[sid].established) << sid;
        EXPECT_EQ(world[sid].acceptedEpoch, 1) << sid;
        EXPECT_EQ(world[sid].currentEpoch, 1) << sid;
    }
    EXPECT_EQ(world[3].leader->epoch(), 1);
    EXPECT_EQ(world[3].leader->lastProposed(), Zxid(1, 0));
    EXPECT_EQ(world[3].story.syncs(), "DIFF DIFF");
    EXPECT_EQ(world[3].story.count<trace::EpochAgreed>(), 1u);
}

TEST(Life, ALeaderAloneInItsEnsembleServesAtOnceAndCommitsAtItsOwnSync) {
    World world({1});
    world.lead(1);
    world.settle();
    ASSERT_TRUE(world[1].established);
    world[1].slowDisk = true;
    world.propose();
    world.settle();
    EXPECT_TRUE(world[1].applied.empty());
    world.finishBatch(world[1]);
    world.settle();
    EXPECT_EQ(world[1].applied, std::vector<Zxid>{Zxid(1, 1)});
}

TEST(Life, WithoutAQuorumTheLeaderGivesUpAfterInitLimit) {
    World world({1, 2, 3});
    world.lead(3);
    world.pass(kTick * 9);
    EXPECT_EQ(world[3].ended, "");
    world.pass(kTick * 2);
    EXPECT_NE(world[3].ended.english().find("a quorum of servers to connect"), std::string::npos);
    EXPECT_FALSE(world[3].established);
}

TEST(Life, ALeaderThatLosesItsQuorumStepsDown) {
    World world({1, 2, 3});
    world.lead(3);
    world.join(1);
    world.join(2);
    world.settle();
    world.pass(kTick * 20); // pings keep everybody alive
    EXPECT_EQ(world[3].ended, "");
    world.crash(1);
    world.pass(kTick * 3);
    EXPECT_EQ(world[3].ended, "") << "two of three are a quorum";
    world.crash(2);
    world.pass(kTick * 2);
    EXPECT_NE(world[3].ended.english().find("lost its quorum"), std::string::npos);
}

TEST(Life, ASilentLearnerIsDroppedAfterSyncLimitAndASilentLeaderLeft) {
    World world({1, 2, 3});
    world.lead(3);
    world.join(1);
    world.join(2);
    world.settle();
    const LinkId link = world[1].link;
    const auto mute = std::move(world[1].learner); // its connection stays open
    world.pass(kTick * 4);
    EXPECT_FALSE(world.closedByLeader.contains(link));
    world.pass(kTick * 2);
    EXPECT_TRUE(world.closedByLeader.contains(link));
    EXPECT_EQ(world[3].ended, "");
    mute->tick(world.now);
    EXPECT_NE(mute->take().failed.english().find("timed out waiting for a packet"), std::string::npos);
}

TEST(Life, ALearnerReportsItsSessionsWhileALargeProposalDelaysThePings) {
    World world({1, 2, 3});
    world.lead(3);
    world.join(1);
    world.settle();
    Learner& learner = *world[1].learner;
    learner.touch(77, 4000);
    std::string proposal;
    appendPacket(proposal, jute::PacketType::Proposal, Zxid(1, 1), std::string(1000, 'x'));

    learner.received(world.now + kTick, proposal.substr(0, 100));
    learner.tick(world.now + kTick);
    world.settle();
    ASSERT_EQ(world[3].touched.size(), 1U);
    EXPECT_EQ(world[3].touched.front().session, 77);
}

TEST(Life, AnAckOfNewLeaderIsKnownByItsZxidAndTheLearnersSecondOneIsIgnored) {
    World world({1, 2, 3});
    world.lead(3);
    world.join(1);
    world.settle();
    world.propose();
    world.settle();
    EXPECT_EQ(world[1].applied, std::vector<Zxid>{Zxid(1, 1)});
    std::string acks;
    appendPacket(acks, jute::PacketType::Ack, Zxid(1, 0));
    appendPacket(acks, jute::PacketType::Ack, Zxid(1, 1));
    world[3].leader->received(world.now, world[1].link, acks);
    EXPECT_TRUE(world[3].leader->take().close.empty());
}

std::string announcement(Sid sid, std::int64_t configVersion = 0, std::int64_t epoch = 0) {
    std::string bytes;
    appendPacket(bytes, jute::PacketType::FollowerInfo, Zxid(epoch, 0),
                 jute::encode(jute::LearnerInfo{sid, jute::kLearnerProtocol, configVersion}));
    return bytes;
}

// An ensemble grows by a server whose configuration names all, before the others' do.
TEST(Life, AServerThatTheLeaderDoesNotKnowYetFollowsWithoutAVote) {
    World world({1, 2, 3}, {}, {4});
    world.lead(3);
    world.join(4);
    world.settle();
    EXPECT_FALSE(world[3].established) << "server 4 makes no quorum";
    world.join(1);
    world.settle();
    ASSERT_TRUE(world[4].established);
    world.propose();
    world.settle();
    EXPECT_EQ(world[4].applied, std::vector<Zxid>{Zxid(1, 1)});
    world.crash(1);
    world.pass(kTick * 3);
    EXPECT_NE(world[3].ended.english().find("lost its quorum"), std::string::npos);
}

TEST(Life, NewerConfigurationsAndGarbageAreRefused) {
    World world({1, 2, 3});
    world.lead(3);
    Leader& leader = *world[3].leader;
    const std::vector<std::string> bad{announcement(1, 5), announcement(3), std::string(64, '\xEE'),
                                       std::string("GET / HTTP/1.1\r\n\r\n........")};
    for (std::size_t index = 0; index < bad.size(); ++index) {
        const LinkId link = 100 + index;
        leader.accepted(world.now, link);
        leader.received(world.now, link, bad[index]);
        EXPECT_EQ(leader.take().close, std::vector<LinkId>{link}) << index;
    }
    EXPECT_TRUE(leader.learners().empty());
}

TEST(Life, ANewerConnectionOfTheSameServerReplacesTheOlderOne) {
    World world({1, 2, 3});
    world.lead(3);
    Leader& leader = *world[3].leader;
    leader.accepted(world.now, 1);
    leader.received(world.now, 1, announcement(1));
    leader.accepted(world.now, 2);
    leader.received(world.now, 2, announcement(1));
    EXPECT_EQ(leader.take().close, std::vector<LinkId>{1});
    ASSERT_EQ(leader.learners().size(), 1u);
    EXPECT_EQ(leader.learners()[0].link, 2u);
}

TEST(Life, TheLeaderStoresEachEpochWithItsLearnersAndBeforeTheNextPhase) {
    World world({1, 2, 3});
    world[3].slowDisk = true;
    world.lead(3);
    world.join(1);
    world.join(2);
    world.settle();
    EXPECT_EQ(world[1].acceptedEpoch, 1);
    EXPECT_EQ(world[1].currentEpoch, 0) << "NEWLEADER must wait for the leader's accepted epoch";
    world.finishBatch(world[3]);
    world.settle();
    EXPECT_EQ(world[1].currentEpoch, 1);
    EXPECT_FALSE(world[3].established);
    world.finishBatch(world[3]);
    world.settle();
    EXPECT_EQ(world[1].currentEpoch, 1);
    EXPECT_TRUE(world[3].established);
}

TEST(Life, AfterAFailedElectionTheEpochIsDurableBeforeItIsOffered) {
    World world({1, 2, 3});
    world[1].acceptedEpoch = 1;
    world[3].slowDisk = true;
    world.lead(3);
    world.join(1);
    world.settle();
    EXPECT_EQ(world[1].acceptedEpoch, 1);

    world.finishBatch(world[3]);
    world.settle();
    EXPECT_EQ(world[1].acceptedEpoch, 2);
}

// It may be one that can never be elected, or whose votes do not get through.
TEST(Life, ALearnerThatIsAheadIsSentAwayWhileTheOthersAreEnough) {
    for (const bool othersToo : {false, true}) {
        World world({1, 2, 3});
        for (const Sid sid : othersToo ? std::vector<Sid>{1, 2} : std::vector<Sid>{1}) {
            world[sid].log = {Zxid(1, 1)};
            world[sid].currentEpoch = world[sid].acceptedEpoch = 1;
        }
        world.lead(3);
        world.join(1);
        world.settle();
        EXPECT_EQ(world[3].ended, "");
        EXPECT_NE(world[1].ended, "");
        world.join(2);
        world.settle();
        EXPECT_EQ(world[3].established, !othersToo);
        EXPECT_EQ(world[3].ended.english().find("ahead of the leader") != std::string::npos, othersToo)
            << world[3].ended;
    }
}

// The leader of epoch 2 has told only the observer of it, and is gone.
TEST(Life, AnObserverThatIsAheadIsSentAwayUntilTheVotersHaveAgreed) {
    World world({1, 2, 3}, {4});
    for (const Sid sid : {1, 2, 4}) {
        world[sid].log = {Zxid(1, 1)};
        world[sid].currentEpoch = 1;
        world[sid].acceptedEpoch = 2;
    }
    world[4].currentEpoch = 2;
    world.lead(2);
    world[1].slowDisk = true; // the observer answers first
    world.join(1);
    world.join(4);
    world.settle();
    EXPECT_EQ(world[2].ended, "");
    EXPECT_NE(world[4].ended, "");
    world[1].slowDisk = false;
    world.settle();
    EXPECT_TRUE(world[2].established);
    world.join(4);
    world.settle();
    EXPECT_TRUE(world[4].established) << world[4].ended;
    EXPECT_EQ(world[4].currentEpoch, 3);
}

TEST(Life, ALearnerRefusesAnEpochThatIsOlderThanItsPromise) {
    World world({1, 2, 3});
    world.lead(3);
    world.join(1);
    world.settle();
    world[2].acceptedEpoch = 7;
    world.join(2);
    world.settle();
    EXPECT_NE(world[2].ended.english().find("already accepted epoch 7"), std::string::npos);
    EXPECT_EQ(world[3].ended, "");
}

// A learner whose leader the test plays: connected, and told that epoch 1 begins.
struct LoneLearner {
    LoneLearner() {
        learner.connected(Instant());
        std::string bytes;
        appendPacket(bytes, jute::PacketType::LeaderInfo, Zxid(1, 0), std::string(4, '\0'));
        learner.received(Instant(), bytes);
    }
    static LearnerOptions options() {
        LearnerOptions options;
        options.tick = kTick;
        return options;
    }
    Server server{1};
    Learner learner{Instant(), options(), Zxid(), 0, 0, server.sink, server.voice};
};

TEST(Life, ALeaderCannotBringALearnerBeyondItsEpoch) {
    for (const auto type : {jute::PacketType::Snap, jute::PacketType::Diff}) {
        LoneLearner lone;
        std::string bytes;
        appendPacket(bytes, type, Zxid(2, 1));
        appendPacket(bytes, jute::PacketType::Proposal, Zxid(2, 1), *txnOf(Zxid(2, 1)));
        lone.learner.received(Instant(), bytes);
        EXPECT_NE(lone.learner.take().failed.english().find("0x200000001"), std::string::npos);
    }
}

// Apache's leader queues what follows the snapshot first, and then reads at which transaction the snapshot
// begins.
TEST(Life, WhatASnapshotHoldsAlreadyIsPassedOverBehindIt) {
    LoneLearner lone;
    std::string bytes;
    appendPacket(bytes, jute::PacketType::Snap, Zxid(1, 3));
    FakeSource source(Zxid(1, 3), {Zxid(1, 1), Zxid(1, 2), Zxid(1, 3)}, 0);
    while (source.next(bytes)) {
    }
    jute::Writer(bytes).bytes(kSnapshotTrailer);
    for (const std::uint32_t counter : {2, 3, 4}) {
        appendPacket(bytes, jute::PacketType::Proposal, Zxid(1, counter), *txnOf(Zxid(1, counter)));
        appendPacket(bytes, jute::PacketType::Commit, Zxid(1, counter));
    }
    appendPacket(bytes, jute::PacketType::NewLeader, Zxid(1, 0));
    lone.learner.received(Instant(), bytes);
    lone.learner.installed(Instant(), {});
    const LearnerReady ready = lone.learner.take();
    EXPECT_EQ(ready.failed, "");
    ASSERT_EQ(ready.committed.size(), 1u);
    EXPECT_EQ(ready.committed[0].zxid, Zxid(1, 4));
}

TEST(Life, AnyBytesFromTheLeaderGiveAReasonAndNoCrash) {
    Rng rng(3);
    for (int round = 0; round < 300; ++round) {
        LoneLearner lone;
        std::string bytes;
        appendPacket(bytes, jute::PacketType::Diff, Zxid(1, 0));
        for (int index = 0; index < 200; ++index)
            bytes += static_cast<char>(rng.below(256));
        lone.learner.received(Instant(), bytes);
        lone.learner.closed(Instant(), Core::tr("end"));
        EXPECT_FALSE(lone.learner.take().failed.empty());
    }
}

} // namespace
} // namespace zk::zab::test
