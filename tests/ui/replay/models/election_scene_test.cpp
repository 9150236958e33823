// Checks ElectionScene against servers that run in virtual time, with a message latency of 1 ms.
#include "tests/ui/replay/models/simulated.h"
#include "ui/replay/models/protocol_text.h"

#include <algorithm>

namespace viv::test {
namespace {

using zk::trace::ServerState;
using Kind = Prediction::Kind;

// The standard example from ZooKeeper tutorials.
TEST(ElectionScene, TheThirdOfFiveServersStartedInTurnLeads) {
    Simulated five(5);
    five.play("start 1");
    five.run(1000);
    EXPECT_EQ(five.server(1, 900).state, ServerState::Looking);
    EXPECT_EQ(five.scene(900).running(), std::set<ServerKey>{1});
    EXPECT_EQ(five.scene(900).needed(), 3);
    EXPECT_EQ(five.scene(900).predict().kind, Kind::TooFew);
    EXPECT_EQ(five.scene(900).predict().out, (std::set<ServerKey>{2, 3, 4, 5}));

    five.play("start 2");
    five.run(1000);
    const SceneServer& first = five.server(1, 1900);
    ASSERT_TRUE(first.vote && first.before);
    EXPECT_EQ(first.vote->leader, 2);
    EXPECT_EQ(first.before->leader, 1);
    EXPECT_EQ(decidingFieldOf(*first.vote, *first.before), DecidingField::Id);
    EXPECT_EQ(five.scene(1900).frontRunner(), (std::pair<Sid, std::set<Sid>>(2, {1, 2})));
    EXPECT_FALSE(first.finalizeWait.runsAt(five.at(1900))) << "two votes of five are no majority";

    five.play("start 3");
    const Prediction expected = five.scene(2000).predict();
    EXPECT_EQ(expected.kind, Kind::WillLead);
    EXPECT_EQ(expected.leader, 3);
    EXPECT_EQ(expected.edge, DecidingField::Id);
    EXPECT_EQ(expected.out, (std::set<ServerKey>{4, 5}));
    five.run(1000);
    EXPECT_EQ(five.server(3, 2990).state, ServerState::Leading);
    EXPECT_EQ(five.server(3, 2990).phase, Phase::Broadcast);

    five.play("start 4 5");
    five.run(1000);
    EXPECT_EQ(five.server(5, 3990).state, ServerState::Following) << "whatever its id";
    EXPECT_EQ(five.scene(3990).predict().kind, Kind::HasLeader);
    EXPECT_EQ(five.scene(3990).predict().leader, 3);
}

// Each server's final wait ends exactly when the server decides.
TEST(ElectionScene, TheFinalWaitEndsWithTheDecision) {
    Simulated three(3);
    three.play("start all");
    three.run(1000);

    int decisions = 0;
    for (const auto& event : three.recording.events()) {
        const auto* const decided = event.as<zk::trace::ElectionDecided>();
        if (decided == nullptr) continue;
        ++decisions;

        const auto before = event.at - std::chrono::microseconds(10);
        const TimerInterval wait = three.recording.sceneAt(before).servers.at(event.server).finalizeWait;
        // A server that learns of a leader may stop waiting early.
        EXPECT_LE(event.at, wait.until) << "server " << event.server;
        if (decided->vote.leader == event.server) {
            EXPECT_EQ(event.at, wait.until);
        }
        EXPECT_FALSE(
            three.recording.sceneAt(event.at).servers.at(event.server).finalizeWait.runsAt(event.at));
    }
    EXPECT_EQ(decisions, 3);
}

TEST(ElectionScene, AVoteIsResentAfterItsTimeout) {
    Simulated three(3);
    three.play("start 1");
    three.run(7000);
    std::vector<Instant> sent;
    for (const auto& event : three.recording.events())
        if (event.is<zk::trace::VoteSent>() && (sent.empty() || sent.back() != event.at))
            sent.push_back(event.at);
    ASSERT_GE(sent.size(), 5U); // Resent after 200, 400, 800 ms and so on.
    for (std::size_t each = 0; each + 1 < sent.size(); ++each)
        EXPECT_EQ(three.recording.sceneAt(sent[each]).servers.at(1).resendWait.until, sent[each + 1]) << each;
}

TEST(ElectionScene, ALongerHistoryBeatsALargerId) {
    Simulated three(3);
    three.play("start 1 2");
    three.run(1000);
    three.play("create /a");
    three.now = three.recording.end();
    three.crash(2);
    const double at = double(three.now.time_since_epoch().count()) / 1e6;
    three.play("start 3");
    three.run(10000);
    const Prediction expected = three.scene(at + 1).predict();
    EXPECT_EQ(expected.kind, Kind::WillLead);
    EXPECT_EQ(expected.leader, 1);
    EXPECT_EQ(expected.edge, DecidingField::Epoch);
    EXPECT_EQ(three.scene(at + 9999).servers.at(1).state, ServerState::Leading);
}

TEST(ElectionScene, TheElectionDoesNotWaitForALateServer) {
    Simulated three(3);
    three.play("start 1 2");
    three.run(201);
    three.play("start 3"); // Its first vote is in flight while server 2 decides.
    three.run(1000);
    EXPECT_EQ(three.server(2, 1200).state, ServerState::Leading);
    EXPECT_EQ(three.server(3, 1200).state, ServerState::Following);
}

TEST(ElectionScene, DisconnectedServersElectNoLeader) {
    Simulated four(4);
    for (const Sid one : {1, 2})
        for (const Sid other : {3, 4}) {
            four.play("cut " + std::to_string(one) + " " + std::to_string(other));
            four.recording.setLink({{}, one, other, true}); // One direction is enough.
        }
    four.play("start all");
    four.run(5000);
    EXPECT_EQ(four.scene(4000).predict().kind, Kind::Partitioned);
    EXPECT_EQ(four.scene(4000).predict().leader, 0);
    for (const Sid sid : {1, 2, 3, 4})
        EXPECT_EQ(four.server(sid, 4000).state, ServerState::Looking);
}

// The vote for server 5 reaches the others indirectly. They learn too late that they cannot reach it.
TEST(ElectionScene, ACandidateThatNoQuorumReachesDoesNotLead) {
    Simulated three(5);
    for (const Sid one : {1, 2, 3}) {
        three.play("cut " + std::to_string(one) + " 5");
        three.recording.setLink({{}, one, 5, true});
    }
    three.play("start all");
    three.run(1000);
    const Prediction expected = three.scene(100).predict();
    EXPECT_EQ(expected.kind, Kind::Partitioned);
    EXPECT_EQ(expected.leader, 5);
    EXPECT_EQ(expected.out, (std::set<ServerKey>{1, 2, 3}));
    EXPECT_EQ(three.scene(150).frontRunner().first, 5);
    EXPECT_NE(three.server(5, 900).phase, Phase::Broadcast);
}

TEST(ElectionScene, AnObserverHasNoVote) {
    Simulated some(3, 1);
    some.play("start 1 4");
    some.run(1000);
    EXPECT_EQ(some.scene(900).running(), std::set<ServerKey>{1});
    EXPECT_EQ(some.scene(900).voters(), 3);
    EXPECT_FALSE(some.server(4, 900).vote);
    EXPECT_TRUE(some.server(1, 900).heard.empty());
    some.play("start 2");
    some.run(1000);
    EXPECT_EQ(some.server(4, 1900).state, ServerState::Observing);
}

TEST(ElectionScene, VotesInGroupsCountByWeight) {
    ElectionScene scene;
    const auto seat = [&](Sid sid, std::int64_t weight, std::int64_t group) {
        zk::ensemble::Seat one;
        one.weight = weight;
        one.group = group;
        scene.setSeat(sid, one);
    };

    seat(1, 3, 1);
    seat(2, 1, 1);
    seat(3, 1, 2);
    seat(4, 1, 2);
    seat(5, 1, 3);
    seat(6, 0, 4);

    using zk::ensemble::VoteShare;
    EXPECT_EQ(scene.shares({1, 3}), (std::vector<VoteShare>{{1, 3, 4}, {2, 1, 2}, {3, 0, 1}}))
        << "a group without any weight does not count";
    EXPECT_FALSE(scene.isMajority({1, 3})) << "one group of three";
    EXPECT_TRUE(scene.isMajority({1, 5}));
    EXPECT_TRUE(scene.isMajority({1, 3, 4}));
}

// The countdown ring ends when the server times out. It can be off by half a tick, because pings are not
// recorded.
TEST(ElectionScene, AFollowerWaitsForItsLeaderUntilSyncLimit) {
    Simulated three(3);
    three.play("start all");
    three.run(1000);
    ASSERT_EQ(three.server(3, 990).state, ServerState::Leading);
    EXPECT_FALSE(three.server(1, 990).silenceTimeout.runsAt(three.at(990)));

    three.play("cut 3 1");
    three.recording.setLink({three.now, 3, 1, true});
    three.run(4000);
    const zk::ensemble::TimerInterval patience = three.server(1, 1500).silenceTimeout;
    EXPECT_EQ(patience.from, three.at(1000));

    const auto& events = three.recording.events();
    const auto next = std::ranges::find_if(events, [&](const zk::trace::Event& event) {
        return event.at > patience.from && event.server == 1 && event.is<zk::trace::StateChanged>();
    });
    ASSERT_NE(next, events.end());
    EXPECT_EQ(next->as<zk::trace::StateChanged>()->state, ServerState::Looking);

    const Instant gaveUp = next->at;
    EXPECT_LE(gaveUp, patience.until);
    EXPECT_GE(gaveUp, patience.until - Simulated::kTick);
    EXPECT_FALSE(three.server(2, 1500).silenceTimeout.runsAt(three.at(1500))) << "it hears the leader";
}

TEST(ElectionScene, ASessionWithoutAServerExpires) {
    ElectionScene scene;
    for (const Sid sid : {1, 2})
        scene.setSeat(sid, {});

    const auto tell = [&](int ms, Sid server, zk::trace::What what) {
        scene.applyEvent({Simulated::at(ms), {}, server, std::move(what)});
    };
    const auto left = [&](zk::SessionId session) { return scene.sessions.at(session).left; };
    using zk::ensemble::TimerInterval;

    for (const Sid each : {1, 2}) { // Both servers report each session.
        tell(0, each, zk::trace::SessionOpened{7, 4000});
        tell(0, each, zk::trace::SessionOpened{8, 6000});
    }
    tell(1, 1, zk::trace::ClientConnected{7, {}});
    tell(1, 1, zk::trace::ClientConnected{8, {}});
    EXPECT_EQ(left(7), TimerInterval());

    tell(1000, 1, zk::trace::ClientDisconnected{7, {}});
    EXPECT_EQ(left(7), (TimerInterval{Simulated::at(1000), Simulated::at(5000)}));

    tell(2000, 1, zk::trace::StateChanged{ServerState::Crashed, {}, 0, {}});
    EXPECT_EQ(left(8), (TimerInterval{Simulated::at(2000), Simulated::at(8000)})) << "nobody says goodbye";

    tell(3000, 2, zk::trace::ClientConnected{8, {}});
    EXPECT_EQ(left(8), TimerInterval());

    tell(5000, 2, zk::trace::SessionClosed{7, false});
    EXPECT_FALSE(scene.sessions.contains(7));
}

TEST(ElectionScene, APausedServerResumesInTheSameState) {
    ElectionScene scene;
    for (const Sid sid : {1, 2, 3})
        scene.setSeat(sid, {});
    const auto tell = [&](zk::trace::What what) { scene.applyEvent({{}, {}, 1, std::move(what)}); };
    tell(zk::trace::StateChanged{ServerState::Looking, zk::Zxid(2, 5), 2, {}});
    tell(zk::trace::VoteSent{2, ServerState::Looking, {1, zk::Zxid(2, 5), 1, 2}});
    tell(zk::trace::StateChanged{ServerState::Paused, {}, 0, {}});
    EXPECT_EQ(scene.running(), std::set<ServerKey>());
    tell(zk::trace::StateChanged{ServerState::Looking, {}, 0, {}});
    EXPECT_EQ(scene.running(), std::set<ServerKey>{1});
    EXPECT_EQ(scene.servers.at(1).zxid, zk::Zxid(2, 5));
    EXPECT_TRUE(scene.servers.at(1).vote);
}

// A real server reports the votes that it sends at the end of a turn, after whatever else it did in it.
TEST(ElectionScene, AVoteThatIsReportedAfterTheDecisionDoesNotReplaceIt) {
    ElectionScene scene;
    scene.setSeats({{1, {}}, {2, {}}, {3, {}}});
    const auto tell = [&](zk::trace::What what) { scene.applyEvent({{}, {}, 3, std::move(what)}); };
    const zk::trace::Vote own{3, zk::Zxid(1, 1), 1, 1}, leaders{2, zk::Zxid(1, 1), 2, 2};
    tell(zk::trace::StateChanged{ServerState::Looking, own.zxid, 1, {}});
    tell(zk::trace::VoteSent{1, ServerState::Looking, own});
    tell(zk::trace::ElectionDecided{ServerState::Following, leaders});
    tell(zk::trace::VoteSent{2, ServerState::Looking, own});
    tell(zk::trace::StateChanged{ServerState::Following, own.zxid, 1, {}});
    EXPECT_EQ(scene.servers.at(3).vote, leaders);
    EXPECT_EQ(ProtocolText::reasonOf(scene.servers.at(3)).compared.toStdString(), "existing leader");
}

TEST(ElectionScene, TheReasonIsTheLastComparisonEvenIfTheVoteBeforeItWasNeverSent) {
    ElectionScene scene;
    scene.setSeats({{1, {}}, {2, {}}, {3, {}}});
    const auto tell = [&](zk::trace::What what) { scene.applyEvent({{}, {}, 1, std::move(what)}); };
    const zk::trace::Vote best{3, zk::Zxid(1, 9), 2, 1};
    tell(zk::trace::StateChanged{ServerState::Looking, zk::Zxid(1, 5), 1, {}});
    tell(zk::trace::VoteSent{2, ServerState::Looking, {1, zk::Zxid(1, 5), 2, 1}});
    tell(zk::trace::VoteReceived{2, ServerState::Looking, {2, zk::Zxid(1, 9), 2, 1}});
    tell(zk::trace::VoteReceived{3, ServerState::Looking, best});
    tell(zk::trace::VoteSent{2, ServerState::Looking, best});
    EXPECT_EQ(ProtocolText::reasonOf(scene.servers.at(1)).compared.toStdString(), "larger ID: 3 > 2");
}

TEST(ElectionScene, AServerThatLosesItsVoteDuringAnElectionShowsNoComparison) {
    ElectionScene scene;
    scene.setSeats({{1, {}}, {2, {}}, {3, {}}});
    const auto tell = [&](zk::trace::What what) { scene.applyEvent({{}, {}, 1, std::move(what)}); };
    tell(zk::trace::StateChanged{ServerState::Looking, zk::Zxid(1, 5), 1, {}});
    tell(zk::trace::VoteSent{2, ServerState::Looking, {1, zk::Zxid(1, 5), 2, 1}});
    tell(zk::trace::VoteReceived{2, ServerState::Looking, {2, zk::Zxid(1, 5), 2, 1}});
    ASSERT_TRUE(scene.servers.at(1).before);
    zk::ensemble::Seat observer;
    observer.observer = true;
    scene.setSeat(1, observer);
    tell(zk::trace::VoteReceived{3, ServerState::Looking, {3, zk::Zxid(1, 5), 2, 1}});
    tell(zk::trace::ElectionDecided{ServerState::Observing, {3, zk::Zxid(1, 5), 2, 2}});
    EXPECT_FALSE(scene.servers.at(1).before);
}

TEST(ElectionScene, AServerThatOnlyQueriesOthersVotesForItselfWithoutAFinalWait) {
    ElectionScene scene;
    for (const Sid sid : {1, 2, 3})
        scene.setSeat(sid, {});
    const auto tell = [&](zk::trace::What what) { scene.applyEvent({{}, {}, 1, std::move(what)}); };
    const zk::trace::Vote nobodys{INT64_MIN, zk::Zxid(INT64_MIN), 1, INT64_MIN}, own{1, zk::Zxid(2, 5), 0, 2};
    tell(zk::trace::StateChanged{ServerState::Looking, zk::Zxid(2, 5), 2, {}});
    tell(zk::trace::VoteSent{2, ServerState::Looking, nobodys});
    EXPECT_EQ(scene.servers.at(1).vote, own);
    tell(zk::trace::VoteReceived{2, ServerState::Looking, own});
    EXPECT_EQ(scene.servers.at(1).heard.size(), 1U);
    EXPECT_EQ(scene.servers.at(1).finalizeWait, TimerInterval()) << "though a majority votes alike";
}

} // namespace
} // namespace viv::test
