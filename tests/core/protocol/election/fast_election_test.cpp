#include "election/fast_election.h"
#include "tests/core/protocol/election/network.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

namespace zk::election::test {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

class Silence : public trace::Sink {
  public:
    void event(const trace::Event& event) override { stateChanges += event.is<trace::StateChanged>(); }
    int stateChanges = 0;
};

struct Single {
    explicit Single(std::set<Sid> voters, Sid self = 1, bool alwaysWaits = false) {
        ElectionOptions options;
        options.self = self;
        options.quorum = Quorum(voters);
        options.everyone = std::move(voters);
        options.everyone.insert(self);
        options.config = "version=0";
        options.alwaysWaits = alwaysWaits;
        election = std::make_unique<FastElection>(options, tracer);
    }
    // Is it decided without any time going by?
    std::optional<Decision> decidesAtOnce() {
        election->tick(now);
        return election->take().decided;
    }
    Silence silence;
    trace::Tracer tracer{1, silence};
    std::unique_ptr<FastElection> election;
    Instant now{};
};

Notification looking(Sid leader, Zxid zxid, std::int64_t epoch, std::int64_t round) {
    return {ServerState::Looking, {leader, zxid, round, epoch}, 2, {}};
}

TEST(Beats, ComparesEpochThenZxidThenId) {
    const Quorum quorum({1, 2, 3});
    const Vote base{2, Zxid(5), 1, 1};
    EXPECT_TRUE(beats({1, Zxid(0), 1, 2}, base, quorum));
    EXPECT_TRUE(beats({1, Zxid(6), 1, 1}, base, quorum));
    EXPECT_TRUE(beats({3, Zxid(5), 1, 1}, base, quorum));
    EXPECT_FALSE(beats(base, base, quorum));
    EXPECT_FALSE(beats({3, Zxid(9), 9, 0}, base, quorum)) << "a later round is no merit";
    EXPECT_FALSE(beats({3, Zxid(4), 1, 1}, base, quorum));
    EXPECT_FALSE(beats({1, Zxid(5), 1, 1}, base, quorum));
}

TEST(Beats, WeightZeroNeverWins) {
    const Quorum quorum({1, 2, 3}, {{3, 0}}, {});
    EXPECT_FALSE(beats({3, Zxid(9), 1, 9}, {1, Zxid(0), 1, 0}, quorum));
    EXPECT_TRUE(beats({1, Zxid(0), 1, 0}, {3, Zxid(9), 1, 9}, quorum));
    EXPECT_FALSE(beats({7, Zxid(9), 1, 9}, {1, Zxid(0), 1, 0}, quorum)) << "7 does not vote";
}

TEST(Election, AloneInItsEnsembleLeadsAtOnce) {
    Single single({1});
    single.election->start(single.now, Zxid(7), 1);
    Ready ready = single.election->take();
    EXPECT_TRUE(ready.send.empty());
    EXPECT_EQ(ready.wakeAt, single.now);
    single.election->tick(single.now);
    ready = single.election->take();
    ASSERT_TRUE(ready.decided);
    EXPECT_EQ(ready.decided->state, ServerState::Leading);
    EXPECT_EQ(ready.decided->vote, (Vote{1, Zxid(7), 1, 1}));
    EXPECT_EQ(ready.wakeAt, kNever);
    EXPECT_FALSE(single.election->looking());
}

// --- The last wait: who is left from whom a better vote could come? ---

TEST(Election, WaitsWhileAVoterIsSilentWhoMayBeReached) {
    Single single({1, 2, 3});
    single.election->start(single.now, Zxid(0), 0);
    single.election->receive(single.now, 2, looking(2, Zxid(0), 0, 1));
    const Ready ready = single.election->take();
    EXPECT_FALSE(ready.decided);
    EXPECT_EQ(ready.wakeAt, single.now + milliseconds(200));
    single.election->tick(single.now + milliseconds(199));
    EXPECT_FALSE(single.election->take().decided);
    single.election->tick(single.now + milliseconds(200));
    EXPECT_TRUE(single.election->take().decided);
}

TEST(Election, DecidesAtOnceWhereTheSilentOneCannotBeReached) {
    for (const bool knownBefore : {true, false}) {
        Single single({1, 2, 3});
        if (knownBefore) single.election->unreachable(single.now, 3);
        single.election->start(single.now, Zxid(0), 0);
        single.election->receive(single.now, 2, looking(2, Zxid(0), 0, 2));
        if (!knownBefore) single.election->unreachable(single.now, 3);
        const auto decided = single.decidesAtOnce();
        ASSERT_TRUE(decided);
        EXPECT_EQ(decided->state, ServerState::Following);
        EXPECT_EQ(decided->vote.leader, 2);
    }
}

TEST(Election, WaitsInTheFirstRoundForWhoMayBeStartingToo) {
    Single single({1, 2, 3});
    single.election->start(single.now, Zxid(0), 0);
    single.election->unreachable(single.now, 3);
    single.election->receive(single.now, 2, looking(2, Zxid(0), 0, 1));
    EXPECT_FALSE(single.decidesAtOnce());
    single.now += milliseconds(200);
    EXPECT_TRUE(single.decidesAtOnce());
}

TEST(Election, DecidesAtOnceWhereAllHaveVotedAlike) {
    Single single({1, 2, 3}, 3);
    single.election->start(single.now, Zxid(0), 0);
    single.election->receive(single.now, 1, looking(3, Zxid(0), 0, 1));
    EXPECT_FALSE(single.decidesAtOnce());
    single.election->receive(single.now, 2, looking(2, Zxid(0), 0, 1));
    EXPECT_FALSE(single.decidesAtOnce()) << "it has not heard of our vote yet";
    single.election->receive(single.now, 2, looking(3, Zxid(0), 0, 1));
    const auto decided = single.decidesAtOnce();
    ASSERT_TRUE(decided);
    EXPECT_EQ(decided->state, ServerState::Leading);
}

TEST(Election, WaitsForOneWhoIsBack) {
    Single single({1, 2, 3});
    single.election->start(single.now, Zxid(0), 0);
    single.election->unreachable(single.now, 3);
    single.election->reachable(3);
    single.election->receive(single.now, 2, looking(2, Zxid(0), 0, 2));
    EXPECT_FALSE(single.decidesAtOnce());
}

TEST(Election, AMinorityDecidesNothingHoweverFewCanBeReached) {
    Single single({1, 2, 3});
    single.election->start(single.now, Zxid(0), 0);
    single.election->unreachable(single.now, 2);
    single.election->unreachable(single.now, 3);
    single.election->tick(single.now + seconds(9));
    EXPECT_FALSE(single.election->take().decided);
}

TEST(Election, WaitsAsApachesServersDoWhereItIsToldTo) {
    Single single({1, 2, 3}, 3, true);
    single.election->start(single.now, Zxid(0), 0);
    for (const Sid peer : {1, 2})
        single.election->receive(single.now, peer, looking(3, Zxid(0), 0, 1));
    const Ready ready = single.election->take();
    EXPECT_FALSE(ready.decided);
    EXPECT_EQ(ready.wakeAt, single.now + milliseconds(200));
}

TEST(Election, ALeaderThatItsElectorsLeaveBeforeItServesLooksAgain) {
    for (const bool serves : {false, true}) {
        Single single({1, 2, 3}, 2);
        single.election->unreachable(single.now, 3);
        single.election->start(single.now, Zxid(0), 0);
        single.election->receive(single.now, 1, looking(2, Zxid(0), 0, 2));
        ASSERT_TRUE(single.decidesAtOnce());
        if (serves) single.election->epochAgreed(1);
        single.election->receive(single.now, 1, looking(2, Zxid(0), 0, 2));
        EXPECT_FALSE(single.election->take().undone) << "it has only asked again";
        single.election->receive(single.now, 1,
                                 looking(3, Zxid(0), 0, 2)); // 3 has come, and 1 heard it first
        EXPECT_EQ(single.election->take().undone, !serves);
    }
}

TEST(Election, AFollowerWhoseLeaderWantsAnotherLooksAgain) {
    Single single({1, 2, 3});
    single.election->unreachable(single.now, 3);
    single.election->start(single.now, Zxid(0), 0);
    single.election->receive(single.now, 2, looking(2, Zxid(0), 0, 2));
    ASSERT_TRUE(single.decidesAtOnce());
    single.election->receive(single.now, 3, looking(3, Zxid(0), 0, 2));
    EXPECT_FALSE(single.election->take().undone) << "2 leads, and 3 will join";
    single.election->receive(single.now, 2, looking(3, Zxid(0), 0, 2));
    EXPECT_TRUE(single.election->take().undone);
}

TEST(Election, AFollowerWhoseLeaderBeginsAnewLooksAgain) {
    Single single({1, 2, 3});
    single.election->unreachable(single.now, 3);
    single.election->start(single.now, Zxid(0), 0);
    single.election->receive(single.now, 2, looking(2, Zxid(0), 0, 2));
    ASSERT_TRUE(single.decidesAtOnce());
    single.election->receive(single.now, 2, looking(2, Zxid(0), 0, 3));
    EXPECT_TRUE(single.election->take().undone);
}

TEST(Election, ALeaderWhoseElectorIsGoneLooksAgainWithWhoComes) {
    Single single({1, 2, 3}, 2);
    single.election->unreachable(single.now, 3);
    single.election->start(single.now, Zxid(0), 0);
    single.election->receive(single.now, 1, looking(2, Zxid(0), 0, 2));
    ASSERT_TRUE(single.decidesAtOnce());
    single.election->unreachable(single.now, 1);
    EXPECT_FALSE(single.election->take().undone);
    single.election->receive(single.now, 3, looking(3, Zxid(0), 0, 2));
    EXPECT_TRUE(single.election->take().undone);
}

TEST(Election, ADecisionThatIsTakenBackInTheSameTurnIsNone) {
    Single single({1, 2, 3}, 2);
    single.election->unreachable(single.now, 3);
    single.election->start(single.now, Zxid(0), 0);
    single.election->receive(single.now, 1, looking(2, Zxid(0), 0, 2));
    single.election->tick(single.now);
    EXPECT_FALSE(single.election->looking());
    single.election->receive(single.now, 1, looking(3, Zxid(0), 0, 2));
    EXPECT_TRUE(single.election->looking());
    EXPECT_EQ(single.election->round(), 3);
    const Ready ready = single.election->take();
    EXPECT_FALSE(ready.decided);
    EXPECT_FALSE(ready.undone) << "it has begun anew by itself";
    EXPECT_EQ(single.silence.stateChanges, 1) << "a replay must show that the server is LOOKING again";
}

// 2 and 3 do not reach each other, and each would lead as soon as it has the vote of 1, which hears of 3
// last.
TEST(Election, CandidatesThatDoNotReachOneAnotherComeToAnEnd) {
    Shape shape;
    shape.voters = {1, 2, 3};
    shape.alwaysWaits = false;
    Network network(shape);
    network.cut(2, 3);
    network.start(1, Zxid(0), 0);
    network.at(1).start({}, Zxid(0), 0); // in the first round they would wait for one another
    network.minDelay = network.maxDelay = milliseconds(5);
    network.start(3, Zxid(0), 0);
    network.minDelay = network.maxDelay = milliseconds(1);
    network.start(2, Zxid(0), 0);
    network.at(1).reachable(3);
    network.run(seconds(1));
    EXPECT_EQ(network.state(1), ServerState::Following);
    EXPECT_EQ(network.state(3), ServerState::Leading);
    EXPECT_EQ(network.decisions().at(1).vote.leader, 3);
}

TEST(Election, JoinsTheNewerRoundOfAVoterWhoseCandidateIsNotAVoter) {
    for (const Vote& vote : {Vote{4, Zxid(9), 6, 1}, nobodysVote(6)}) {
        Single single({1, 2, 3});
        single.election->start(single.now, Zxid(5), 1);
        single.election->receive(single.now, 3, looking(3, Zxid(7), 1, 1));
        single.election->receive(single.now, 2, {ServerState::Looking, vote, 2, {}});
        const Ready ready = single.election->take();
        ASSERT_EQ(ready.send.size(), 2U);
        for (const Outgoing& message : ready.send)
            EXPECT_EQ(message.notification.vote, (Vote{1, Zxid(5), 6, 1}));
    }
}

TEST(Election, SaysNothingBeforeItsStart) {
    Single single({1, 2, 3});
    single.election->receive(single.now, 2, looking(2, Zxid(0), 0, 1));
    single.election->tick(single.now + seconds(9));
    const Ready ready = single.election->take();
    EXPECT_TRUE(ready.send.empty());
    EXPECT_EQ(ready.wakeAt, kNever);
}

TEST(Election, AsksAgainAtIntervalsThatDoubleUpToAMinute) {
    Single single({1, 2, 3});
    single.election->start(single.now, Zxid(0), 0);
    Instant last = single.now;
    std::vector<std::int64_t> waits;
    for (int turn = 0; turn < 12; ++turn) {
        const Ready ready = single.election->take();
        EXPECT_EQ(ready.send.size(), 2u);
        waits.push_back(std::chrono::duration_cast<milliseconds>(ready.wakeAt - last).count());
        last = ready.wakeAt;
        single.election->tick(last);
    }
    EXPECT_EQ(waits, (std::vector<std::int64_t>{200, 400, 800, 1600, 3200, 6400, 12800, 25600, 51200, 60000,
                                                60000, 60000}));
}

TEST(Election, AsksForConnectionsAtItsStartAndWhileSomebodyCannotBeReached) {
    Single single({1, 2, 3});
    single.election->start(single.now, Zxid(0), 0);
    EXPECT_TRUE(single.election->take().connectAll);
    single.election->tick(single.now + milliseconds(200));
    EXPECT_FALSE(single.election->take().connectAll);
    single.election->unreachable(single.now, 3);
    single.election->tick(single.now + milliseconds(600));
    EXPECT_TRUE(single.election->take().connectAll);
    single.election->reachable(3);
    single.election->unreachable(single.now, -1); // who has no vote
    single.election->tick(single.now + milliseconds(1400));
    EXPECT_FALSE(single.election->take().connectAll);
}

TEST(Election, SendsOnlyTheLatestVoteToAPeer) {
    Single single({1, 2, 3});
    single.election->start(single.now, Zxid(0), 0);
    single.election->receive(single.now, 3, looking(3, Zxid(0), 0, 1));
    const Ready ready = single.election->take();
    ASSERT_EQ(ready.send.size(), 2u);
    for (const Outgoing& message : ready.send) {
        EXPECT_EQ(message.notification.vote.leader, 3);
        EXPECT_EQ(message.notification.config, "version=0");
    }
}

TEST(Election, AVoteThatIsTakenBackEndsTheFinalizeWait) {
    Single single({1, 2, 3, 4, 5}, 5);
    single.election->start(single.now, Zxid(0), 0);
    for (const Sid peer : {1, 2})
        single.election->receive(single.now, peer, looking(5, Zxid(0), 0, 1));
    single.election->receive(single.now, 2, looking(4, Zxid(0), 0, 1));
    single.election->tick(single.now + milliseconds(200));
    EXPECT_FALSE(single.election->take().decided);
}

TEST(Election, ASettledServerAnswersThoseThatLookAndNobodyElse) {
    Single single({1, 2, 3});
    single.election->start(single.now, Zxid(0), 0);
    single.election->receive(single.now, 2, looking(1, Zxid(0), 0, 1));
    single.election->tick(single.now + milliseconds(200));
    ASSERT_TRUE(single.election->take().decided);
    single.election->epochAgreed(4);
    single.election->receive(single.now, 3, looking(3, Zxid(9), 9, 9));
    const Ready ready = single.election->take();
    ASSERT_EQ(ready.send.size(), 1u);
    EXPECT_EQ(ready.send[0].to, 3);
    EXPECT_EQ(ready.send[0].notification,
              (Notification{ServerState::Leading, {1, Zxid(0), 1, 4}, 2, "version=0"}));
    for (const auto state : {ServerState::Following, ServerState::Leading, ServerState::Observing})
        single.election->receive(single.now, 3, {state, {3, Zxid(9), 9, 9}, 2, {}});
    EXPECT_TRUE(single.election->take().send.empty());
    EXPECT_FALSE(single.election->looking());
}

TEST(Election, VotesOfPeersWithoutAVersionCountByLeaderAlone) {
    Single single({1, 2, 3});
    single.election->start(single.now, Zxid(0), 0);
    single.election->receive(single.now, 2, {ServerState::Following, {3, Zxid(0), 6, 0}, 0, {}});
    EXPECT_FALSE(single.election->take().decided);
    single.election->receive(single.now, 3, {ServerState::Leading, {3, Zxid(0), 6, 5}, 2, {}});
    EXPECT_TRUE(single.election->take().decided);
}

TEST(Election, SettledVotesOfDifferentEpochsDoNotAddUp) {
    Single single({1, 2, 3});
    single.election->start(single.now, Zxid(0), 0);
    single.election->receive(single.now, 2, {ServerState::Following, {3, Zxid(0), 6, 4}, 2, {}});
    single.election->receive(single.now, 3, {ServerState::Leading, {3, Zxid(0), 6, 5}, 2, {}});
    EXPECT_FALSE(single.election->take().decided);
}

// A follower that is still synchronising reports the old epoch, and its leader already reports the new one.
TEST(Election, SettledVotesOfTheCurrentRoundAddUpDespiteDifferentEpochs) {
    Single single({1, 2, 3});
    single.election->start(single.now, Zxid(0), 0);
    single.election->receive(single.now, 2, {ServerState::Following, {3, Zxid(0), 1, 4}, 2, {}});
    EXPECT_FALSE(single.election->take().decided);
    single.election->receive(single.now, 3, {ServerState::Leading, {3, Zxid(0), 1, 5}, 2, {}});
    const Ready ready = single.election->take();
    ASSERT_TRUE(ready.decided);
    EXPECT_EQ(ready.decided->vote.leader, 3);
}

TEST(Election, OursAsLeaderCountsOnlyInOurRound) {
    Single single({1, 2, 3}, 3);
    single.election->start(single.now, Zxid(0), 0);
    for (const Sid peer : {1, 2})
        single.election->receive(single.now, peer, {ServerState::Following, {3, Zxid(0), 5, 1}, 2, {}});
    EXPECT_FALSE(single.election->take().decided);
    for (const Sid peer : {1, 2})
        single.election->receive(single.now, peer, {ServerState::Following, {3, Zxid(0), 1, 1}, 2, {}});
    const Ready ready = single.election->take();
    ASSERT_TRUE(ready.decided);
    EXPECT_EQ(ready.decided->state, ServerState::Leading);
}

TEST(Election, ARoundAtTheEndOfItsNumbersStaysThere) {
    Single single({1, 2, 3});
    single.election->start(single.now, Zxid(0), 0);
    single.election->receive(single.now, 2, looking(2, Zxid(0), 0, INT64_MAX));
    single.election->start(single.now, Zxid(0), 0);
    EXPECT_EQ(single.election->round(), INT64_MAX);
}

// Zab is played by a rule: a follower whose leader does not lead, and a leader without a quorum of followers,
// look again after two seconds, as their limits would make them.
class Ensemble {
  public:
    Ensemble(std::uint64_t seed, bool alwaysWaits)
        : rng_(seed), size_(3 + static_cast<Sid>(rng_.below(5))), network_(shape(size_, alwaysWaits), seed) {
        network_.loss = static_cast<double>(rng_.below(40)) / 100;
        network_.maxDelay = milliseconds(1 + rng_.below(300));
        for (Sid sid = 1; sid <= size_; ++sid) {
            epochs_[sid] = static_cast<std::int64_t>(rng_.below(3));
            zxids_[sid] = Zxid(epochs_[sid], static_cast<std::uint32_t>(rng_.below(4)));
        }
    }

    // The leader on whom all have agreed; 0 where they have not after `limit`.
    Sid converge(Duration limit) {
        for (Sid sid = 1; sid <= size_; ++sid) {
            network_.start(sid, zxids_[sid], epochs_[sid]);
            network_.run(milliseconds(rng_.below(500)));
        }
        for (Duration spent{}; spent < limit; spent += seconds(2)) {
            network_.run(seconds(2));
            if (const Sid leader = agreed()) return leader;
            lookAgain();
        }
        return 0;
    }

    // A leader was chosen by a quorum, and no member of a quorum votes for less than its own history.
    bool hasNewestOfAQuorum(Sid leader) const {
        std::set<Sid> older;
        for (const auto& [sid, zxid] : zxids_)
            if (std::pair(epochs_.at(sid), zxid) <= std::pair(epochs_.at(leader), zxids_.at(leader)))
                older.insert(sid);
        return Quorum(shape(size_).voters).contains(older);
    }

  private:
    static Shape shape(Sid size, bool alwaysWaits = false) {
        Shape shape;
        shape.alwaysWaits = alwaysWaits;
        for (Sid sid = 1; sid <= size; ++sid)
            shape.voters.insert(sid);
        return shape;
    }
    Sid agreed() const {
        std::set<Sid> leaders;
        for (Sid sid = 1; sid <= size_; ++sid) {
            if (network_.state(sid) == ServerState::Looking) return 0;
            leaders.insert(network_.decisions().at(sid).vote.leader);
        }
        return leaders.size() == 1 && network_.state(*leaders.begin()) == ServerState::Leading
                   ? *leaders.begin()
                   : 0;
    }
    void lookAgain() {
        std::vector<Sid> lost;
        for (const auto& [sid, decision] : network_.decisions()) {
            std::set<Sid> followers{sid};
            for (const auto& [other, theirs] : network_.decisions())
                if (theirs.vote.leader == sid) followers.insert(other);
            const bool stands = decision.state == ServerState::Leading
                                    ? Quorum(shape(size_).voters).contains(followers)
                                    : network_.state(decision.vote.leader) == ServerState::Leading;
            if (!stands) lost.push_back(sid);
        }
        for (const Sid sid : lost)
            network_.start(sid, zxids_[sid], epochs_[sid]);
    }

    Rng rng_;
    Sid size_;
    Network network_;
    std::map<Sid, Zxid> zxids_;
    std::map<Sid, std::int64_t> epochs_;
};

TEST(Election, ConvergesOnOneLeaderThroughLossAndDelay) {
    for (const std::uint64_t seed : zk::test::SeedRange(600)) {
        Ensemble ensemble(seed, seed % 2 == 0);
        const Sid leader = ensemble.converge(std::chrono::minutes(20));
        ASSERT_NE(leader, 0) << "seed " << seed;
        EXPECT_TRUE(ensemble.hasNewestOfAQuorum(leader)) << "seed " << seed;
    }
}

} // namespace
} // namespace zk::election::test
