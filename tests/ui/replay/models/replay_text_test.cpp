// Stages the usual classroom experiments, and reads their replays as the audience would.
#include "ui/replay/models/replay_text.h"
#include "ui/slides/models/slide.h"

#include "ensemble/write_filter.h"
#include "recording/file.h"
#include "tests/ui/classroom/views/simulated_classroom.h"
#include "tests/ui/diagram/models/drawn_texts.h"
#include "ui/slides/models/slide.h"

namespace viv::test {
namespace {

Frame frameOfStep(const Recording& recording, const Replay& replay, const ReplayStep& step) {
    return layOutDiagram({.recording = recording,
                          .moment = step.until,
                          .since = replay.from(),
                          .replay = &replay,
                          .step = &step},
                         {1026, 542});
}

// Returns the titles and the drawn captions of all replays.
std::string narrationOf(const Recording& recording) {
    QString text;
    for (const Replay* const replay : recording.replays()) {
        text += ReplayText::titleOf(*replay) + u'\n';
        for (const ReplayStep& step : replay->steps)
            text += drawnTexts(frameOfStep(recording, *replay, step), QStringLiteral("caption")).join(u' ') +
                    u'\n';
    }
    return text.toStdString();
}

// A simulation whose servers have elected the one with the largest ID.
struct Experiment : SimulatedClassroom {
    using Verb = ClassroomEnsemble::Verb;

    explicit Experiment(int servers) : SimulatedClassroom(servers) {
        ensemble.actOnAll(Verb::Start);
        run(3000);
    }
    void run(int ms) {
        settle();
        go(now += ms);
    }
    void act(Verb verb, Sid sid, int ms) {
        ensemble.act(verb, sid);
        run(ms);
    }
    // Checks that the narration has these phrases in this order.
    testing::AssertionResult narrates(std::initializer_list<const char*> phrases) const {
        const std::string text = narrationOf(ensemble.recording());
        std::size_t position = 0;
        for (const char* const phrase : phrases) {
            position = text.find(phrase, position);
            if (position == std::string::npos)
                return testing::AssertionFailure() << phrase << " is missing in\n" << text;
        }
        return testing::AssertionSuccess();
    }

    double now = 0;
};

TEST(Replays, AWriteGoesThroughTheChosenServer) {
    Experiment five(5);
    five.ensemble.writeAt(2);
    five.run(3000);
    EXPECT_TRUE(five.narrates({"Write at server 2", "Server 2 forwards the write to server 5", "as zxid 1·2",
                               "That is a quorum", "Server 5 commits 1·2",
                               "Server 2 responds to the client The write has succeeded."}));
}

TEST(Replays, OnlyTheErrorOfARejectedWriteIsReplicated) {
    Experiment three(3);
    three.ensemble.writeAt(2);
    three.run(3000);
    zk::recording::Recorded recorded = three.ensemble.toRecorded();
    recorded.writes.at(0).outcome = Recording::Write::Outcome::Rejected;

    const std::string text = narrationOf(ClassroomEnsemble(recorded).recording());
    EXPECT_NE(text.find("log only its error"), std::string::npos) << text;
    EXPECT_EQ(text.find("That is a quorum"), std::string::npos) << text;
}

TEST(Replays, CreateAZnodeUsesTheSelectedServerOnlyIfItIsRunning) {
    Experiment three(3);
    three.act(Experiment::Verb::Crash, 1, 1000);
    for (const auto& [selected, used] : {std::pair(0, 3), std::pair(1, 3), std::pair(2, 2)}) {
        three.ensemble.createZnode(selected);
        three.run(3000);
        EXPECT_EQ(three.ensemble.recording().writes().back().server, used);
    }
    EXPECT_EQ(std::ranges::count_if(three.ensemble.scene().servers.at(3).log.entries,
                                    [](const auto& entry) { return entry.path.starts_with("/znode-"); }),
              3);
}

TEST(Replays, TheWriteOfAMinorityStallsAndIsTruncatedAlsoInASavedRecording) {
    Experiment five(5);
    five.ensemble.setHandshake(Recording::Handshake::Detailed);
    five.ensemble.partitionAndWrite({4, 5});
    five.run(25000);
    five.ensemble.writeAt(4);
    five.run(5000);
    five.ensemble.healAll();
    five.run(40000);
    EXPECT_TRUE(five.narrates({"Write at server 5", "The network splits into 2 sides", "as zxid 1·2",
                               "reaches only 2 of 5 voters The leader needs 3", "gets no response",
                               "A quorum elects server 3", "Write at server 3", "has succeeded",
                               "cannot open a session at server 4 LOOKING servers", "discarded 1·2"}));
    EXPECT_TRUE(five.narrates({"Server 5 stops leading A leader resigns"}));
    EXPECT_TRUE(five.narrates({"discarded 1·2", "Servers 4 and 5 serve clients"}));
    EXPECT_FALSE(five.narrates({"survives"}));

    QString conclusion;
    for (const Replay* const replay : five.ensemble.replays())
        for (const ReplayStep& step : replay->steps) {
            if (step.kind != ReplayStep::Kind::Truncated) continue;
            const Frame frame = frameOfStep(five.ensemble.recording(), *replay, step);
            for (const FrameItem& item : frame.items)
                conclusion += drawnTexts(frame, item.key).join(u' ');
        }
    EXPECT_TRUE(conclusion.contains(u"1·2") && conclusion.contains(u"2·2") && conclusion.contains(u"/x"))
        << conclusion.toStdString();

    const auto saved = zk::recording::read(zk::recording::write(five.ensemble.toRecorded()), "split.jsonl");
    ASSERT_TRUE(saved) << saved.error().message();
    five.ensemble.setHandshake(Recording::Handshake::Brief);
    EXPECT_EQ(narrationOf(ClassroomEnsemble(*saved).recording()), narrationOf(five.ensemble.recording()));
}

TEST(Replays, ACommittedWriteThatAWipeLosesIsCalledLost) {
    using Verb = Experiment::Verb;
    Experiment five(5);
    for (const Sid sid : {4, 5})
        five.act(Verb::Crash, sid, 2000);
    five.ensemble.writeAt(2);
    five.run(2000);

    for (const Sid sid : {1, 2, 3})
        five.act(Verb::Crash, sid, 0);
    five.act(Verb::Wipe, 3, 100);
    for (const Sid sid : {3, 4, 5, 1, 2})
        five.act(Verb::Start, sid, 3000);
    EXPECT_TRUE(five.narrates({"has succeeded", "has discarded", "had been committed"}));
}

TEST(Replays, ASplitBrainTakesThirteenSteps) {
    Experiment five(5);
    five.ensemble.partitionAndWrite({4, 5});
    five.run(25000);
    five.ensemble.healAll();
    five.run(40000);

    std::size_t steps = 0;
    for (const Replay* const replay : five.ensemble.replays())
        if (replay != five.ensemble.replays().front()) steps += replay->steps.size();
    EXPECT_EQ(steps, 13U) << narrationOf(five.ensemble.recording());
    EXPECT_TRUE(
        five.narrates({"The network splits", "sends a write to server 5", "reaches only 2 of 5 voters",
                       "Servers 1–3 each vote", "A quorum elects server 3", "sends a write to server 3",
                       "has succeeded", "links are restored", "Servers 4 and 5 have discarded"}));
    EXPECT_TRUE(five.narrates({"Server 5 stops leading"}));
    EXPECT_FALSE(five.narrates({"had been committed"}));
    EXPECT_FALSE(five.narrates({"The network splits", "sends a write", "The network splits"}));
}

// A lab's servers skip the final wait if all of them agree, so that no step of its own explains it.
TEST(Replays, AQuorumOfVotesIsAlwaysFollowedByAnExplanationOfTheFinalWait) {
    const Experiment three(3);
    Replay election = three.ensemble.recording().elections().front();
    const auto changeCaption = [&] {
        const auto change =
            std::ranges::find(election.steps, ReplayStep::Kind::VoteChange, &ReplayStep::kind);
        return ReplayText::captionOf(three.ensemble.recording(), election, *change).reason;
    };
    EXPECT_TRUE(three.narrates({"now vote for", "a server waits 200 ms for a better vote"}));
    EXPECT_FALSE(changeCaption().contains(QLatin1String("better vote")));

    std::erase_if(election.steps, [](const ReplayStep& step) { return step.isWait(); });
    EXPECT_TRUE(changeCaption().endsWith(QLatin1String("A better vote may still arrive.")));
}

TEST(Replays, AStalledWriteCommitsIfTheLinksAreRestoredInTime) {
    Experiment five(5);
    five.ensemble.partitionAndWrite({4, 5});
    five.run(4000);
    five.ensemble.healAll();
    five.run(4000);
    zk::recording::Recorded recorded = five.ensemble.toRecorded();
    recorded.writes.at(0).outcome =
        Recording::Write::Outcome::Waiting; // A simulation's action ends all sessions.
    const std::string text = narrationOf(ClassroomEnsemble(recorded).recording());
    EXPECT_NE(text.find("Server 5 commits", text.find("Network links are restored")), std::string::npos)
        << text;
}

TEST(Replays, TheFaultThatCausedTheElectionIsBlamed) {
    Experiment five(5);
    five.act(Experiment::Verb::Pause, 5, 3000);
    five.act(Experiment::Verb::Crash, 1, 12000);
    five.act(Experiment::Verb::Resume, 5, 3000);
    EXPECT_TRUE(five.narrates({"Election after server 5 was paused\nServer 5 is paused", "Server 1 crashes",
                               "Servers 2–4 wait", "logical clock", "elects server 4",
                               "Its ID is larger than server 3's", "Return of server 5"}));
}

TEST(Replays, AStalledWriteSurvivesIfTheNextLeaderHasLoggedIt) {
    Experiment four(4);
    four.ensemble.partitionAndWrite({3, 4});
    four.run(25000);
    four.ensemble.healAll();
    four.run(60000);
    EXPECT_TRUE(four.narrates({"reaches only 2 of 4 voters", "so that write survives"}));
}

TEST(Replays, EachStepOfAWriteKeepsItsOwnNoteInASavedRecording) {
    Experiment four(4);
    four.ensemble.setHandshake(Recording::Handshake::Detailed);
    four.ensemble.partitionAndWrite({3, 4});
    four.run(25000);
    const auto momentsOf = [](const ClassroomEnsemble& ensemble) {
        std::vector<Instant> moments;
        for (const Replay* const replay : ensemble.replays())
            for (const ReplayStep& step : replay->steps)
                if (replay->write) moments.push_back(step.until);
        return moments;
    };

    int written = 0, found = 0;
    for (const Instant moment : momentsOf(four.ensemble))
        four.ensemble.note(moment, std::to_string(++written));
    ASSERT_GT(written, 5);

    const auto saved = zk::recording::read(zk::recording::write(four.ensemble.toRecorded()), "notes.jsonl");
    ASSERT_TRUE(saved) << saved.error().message();
    ClassroomEnsemble opened(*saved);
    opened.setHandshake(Recording::Handshake::Detailed);
    for (const Instant moment : momentsOf(opened))
        EXPECT_EQ(latestNoteOf(opened.recording(), moment).toInt(), ++found);
    EXPECT_EQ(found, written);
}

TEST(Replays, TheStepOfADecisionShowsTheRolesThatFollowIt) {
    zk::recording::Recorded recorded = Experiment(3).ensemble.toRecorded();
    for (zk::trace::Event& event : recorded.events)
        if (event.is<zk::trace::ElectionDecided>()) event.at -= std::chrono::microseconds(1);

    const ClassroomEnsemble opened(recorded);
    const auto& steps = opened.replays().front()->steps;
    const auto decided = std::ranges::find(steps, ReplayStep::Kind::Decided, &ReplayStep::kind);
    ASSERT_TRUE(decided != steps.end());
    for (const auto& [sid, part] : decided->servers)
        EXPECT_NE(opened.recording().sceneAt(decided->until).servers.at(sid).state,
                  zk::trace::ServerState::Looking);
}

TEST(Replays, ANoteEndsWithItsReplay) {
    Experiment three(3);
    three.act(Experiment::Verb::Crash, 3, 3000);
    three.ensemble.note(three.ensemble.replays().front()->steps.front().until, "Who wins?");

    three.ensemble.playback().pauseAt(three.ensemble.replays().front()->steps.back());
    EXPECT_EQ(slideOf(three.ensemble, nullptr).note.value().toStdString(), "Who wins?");
    three.ensemble.playback().pauseAt(three.ensemble.replays().back()->steps.back());
    EXPECT_EQ(slideOf(three.ensemble, nullptr).note.value().toStdString(), "");
}

TEST(Replays, ADiscardedWriteIsNarratedAfterManyLaterWrites) {
    Experiment three(3);
    three.ensemble.partitionAndWrite({3});
    three.run(25000);
    for (int each = 0; each < 12; ++each) {
        three.ensemble.writeAt(2);
        three.run(1000);
    }
    three.ensemble.healAll();
    three.run(60000);

    // A leader sends SNAP instead if it no longer has the transactions in memory.
    const ElectionScene end = three.ensemble.scene();
    ElectionScene scene = three.ensemble.recording().sceneAt(three.ensemble.recording().links().back().at);
    ASSERT_TRUE(scene.servers.at(2).log.hasEarlier);
    scene.servers.at(3).phase = Phase::Discovery;
    scene.applyEvent(
        {{}, {}, 2, zk::trace::PacketSent{3, zk::jute::PacketType::Snap, *scene.servers.at(2).zxid}});
    ASSERT_TRUE(scene.servers.at(3).log.sync);
    EXPECT_EQ(scene.servers.at(3).log.sync->removed, end.servers.at(3).log.sync.value().removed);
    EXPECT_TRUE(three.narrates({"discarded 1·2"}));
}

TEST(Replays, AFollowerThatIsCutOffCannotReachTheLeader) {
    Experiment three(3);
    three.ensemble.partition({1});
    three.run(15000);
    EXPECT_TRUE(
        three.narrates({"Server 1 cannot reach the leader\n", "Server 1 cannot reach the leader LOOKING"}));
    EXPECT_FALSE(three.narrates({"without a quorum"}));
}

TEST(Replays, TheQuorumBarCountsOnlyOneCandidate) {
    const Experiment five(5);
    const Replay& replay = five.ensemble.recording().elections().front();
    const auto first = std::ranges::find(replay.steps, ReplayStep::Kind::FirstVotes, &ReplayStep::kind);
    const Frame frame = frameOfStep(five.ensemble.recording(), replay, *first);
    const auto isFilled = [](const Shape& shape) {
        return shape.kind == Shape::Kind::Box && shape.fill.hue != Hue::Quiet;
    };
    EXPECT_EQ(std::ranges::count_if(
                  std::ranges::find(frame.items, QStringLiteral("tally"), &FrameItem::key)->shapes, isFilled),
              1);
}

TEST(Replays, TheLogsOfAWriteAreAlignedByZxidUnlessTheyAreSampled) {
    Experiment three(3);
    three.ensemble.writeAt(3);
    three.run(1000);
    three.act(Experiment::Verb::Crash, 1, 1000);
    three.ensemble.writeAt(3);
    three.run(1000);
    const auto rowOf = [](const Recording& recording, const char* key) {
        const Replay& write = *recording.replays().back();
        return drawnTexts(frameOfStep(recording, write, write.steps.back()), QLatin1String(key))
            .join(u' ')
            .toStdString();
    };
    // The crashed server has missed the opening of the second session, and the write.
    const auto last = three.ensemble.scene().servers.at(1).zxid.value().counter();
    const auto zxid = [last](unsigned later) { return " 1·" + std::to_string(last + later); };
    EXPECT_EQ(rowOf(three.ensemble.recording(), "write:3"), "3" + zxid(0) + zxid(1) + zxid(2) + " committed");
    EXPECT_EQ(rowOf(three.ensemble.recording(), "write:1"), "1" + zxid(0));

    Recording busy;
    Recording::Contents contents = three.ensemble.recording().contents(three.ensemble.recording().end());
    const Instant sent = contents.recorded.writes.back().at;
    busy.restore(std::move(contents));
    busy.recordEvents({{sent, {}, 1, zk::trace::Committed{zk::Zxid(1, 9)}}});
    EXPECT_EQ(rowOf(busy, "write:3"), "3" + zxid(2) + " committed");
}

TEST(Replays, AnEvenSplitIsATie) {
    Experiment four(4);
    four.ensemble.partition({3, 4});
    four.run(15000);
    EXPECT_TRUE(four.narrates({"No side has a quorum", "Both sides have 2 votes, but need 3."}));
}

TEST(Replays, TheServersKeepTheirPlacesAndOnlyTheFirstAndTheDecidingVotesAreDrawn) {
    for (const int servers : {3, 5, 9}) {
        Experiment experiment(servers);
        experiment.ensemble.writeAt(1);
        experiment.run(3000);
        experiment.act(Experiment::Verb::Crash, servers, 3000);
        const auto placeIn = [](const Frame& frame) {
            return std::ranges::find(frame.items, QStringLiteral("server:2"), &FrameItem::key)->bounds;
        };
        const QRectF live = placeIn(layOutDiagram(diagramInputOf(experiment.ensemble, nullptr), {1026, 542}));

        for (const Replay* const replay : experiment.ensemble.replays())
            for (const ReplayStep& step : replay->steps) {
                const Frame frame = frameOfStep(experiment.ensemble.recording(), *replay, step);
                EXPECT_EQ(placeIn(frame), live);
                EXPECT_EQ(drawnTexts(frame, QStringLiteral("client")).isEmpty(), !replay->write);
                if (step.kind > ReplayStep::Kind::Decided) continue;
                const auto arrows = std::ranges::count_if(frame.items, [](const FrameItem& item) {
                    return item.key.startsWith(QLatin1String("arrow:"));
                });
                if (step.kind == ReplayStep::Kind::FirstVotes)
                    EXPECT_EQ(arrows, std::ssize(step.servers) * (std::ssize(step.servers) - 1));
                else
                    EXPECT_EQ(arrows,
                              step.kind == ReplayStep::Kind::VoteChange ? std::ssize(step.servers) : 0);
            }
    }
}

TEST(Replays, AMemberWithoutEventsIsUnknown) {
    for (const Sid missing : {1, 3}) {
        zk::recording::Recorded recorded = Experiment(3).ensemble.toRecorded();
        std::erase_if(recorded.events, [missing](const auto& event) { return event.server == missing; });
        for (zk::ensemble::ServerView& server : recorded.servers)
            server.silence = {};
        const ClassroomEnsemble opened(recorded);

        const Replay& replay = opened.recording().elections().at(0);
        for (const ReplayStep& step : replay.steps) {
            const Frame frame = frameOfStep(opened.recording(), replay, step);
            EXPECT_EQ(drawnTexts(frame, QStringLiteral("server:%1").arg(missing)).value(1).toStdString(),
                      "UNKNOWN");
            EXPECT_FALSE(
                drawnTexts(frame, QStringLiteral("vote:2")).contains(QLatin1String("lost its leader")));
        }
        EXPECT_NE(narrationOf(opened.recording()).find("reported nothing"), std::string::npos);
        EXPECT_EQ(statusOf(diagramInputOf(opened, nullptr)).toStdString(), "Logs of 2 of 3 servers");
    }
}

TEST(Replays, AnOldVoteIsNotComparedWithTheCurrentNumbers) {
    ElectionScene scene;
    SceneServer &late = scene.servers[2], &leader = scene.servers[3];
    late.state = zk::trace::ServerState::Looking;
    late.before = {2, {}, 1, 0};
    late.vote = {3, {}, 1, 0};
    EXPECT_EQ(ProtocolText::reasonOf(scene, 2).brief.toStdString(), "larger ID");
    leader.epoch = 3;
    EXPECT_EQ(ProtocolText::reasonOf(scene, 2).brief.toStdString(), "delayed vote");
}

// Server 1 votes for server 3 in round 1, and much later receives a vote of round 2.
TEST(Replays, ANewerRoundIsTheReasonOnlyForGivingUpABetterVote) {
    using zk::trace::Vote;
    constexpr auto kLooking = zk::trace::ServerState::Looking;
    const auto reasonForAdopting = [](const Vote& vote) {
        const Instant later = SimulatedClassroom::at(13000); // The first replay has ended by then.
        Recording recording;
        recording.begin(SimulatedClassroom(5).ensemble.servers(), {});
        recording.recordEvents({{{}, {}, 1, zk::trace::StateChanged{kLooking, {}, 0, {}}},
                                {{}, {}, 1, zk::trace::VoteSent{2, kLooking, {1, {}, 1, 0}}},
                                {{}, {}, 1, zk::trace::VoteReceived{3, kLooking, {3, {}, 1, 0}}},
                                {{}, {}, 1, zk::trace::VoteSent{2, kLooking, {3, {}, 1, 0}}},
                                {later, {}, 1, zk::trace::VoteReceived{vote.leader, kLooking, vote}},
                                {later, {}, 1, zk::trace::VoteSent{2, kLooking, vote}}});
        const Replay& replay = recording.elections().at(1);
        const Frame frame = frameOfStep(recording, replay, replay.steps.back());
        return drawnTexts(frame, QStringLiteral("vote:1")).value(4).section(u':', 0, 0).toStdString();
    };

    EXPECT_EQ(reasonForAdopting({4, {}, 2, 0}), "larger ID");
    EXPECT_EQ(reasonForAdopting({2, {}, 2, 0}), "newer round");
}

// Server 3 had queued a vote for server 1 before it was elected. With that vote, server 1 has a quorum, so it
// may wait for a better one before it follows.
TEST(Replays, ARejoiningServerHasNoStepForAnOldVote) {
    using enum zk::trace::ServerState;
    const auto at = &SimulatedClassroom::at;
    std::vector<zk::ensemble::ServerView> servers = SimulatedClassroom(3).ensemble.servers();
    for (const std::size_t index : {1U, 2U}) {
        servers[index].state = index == 2 ? Leading : Following;
        servers[index].serving = true;
        servers[index].epoch = 1;
    }

    for (const double decided : {5, 205}) {
        const zk::trace::Vote old{3, {}, 1, 0};
        Recording recording;
        recording.begin(servers, {});
        recording.recordEvents({{at(1), {}, 1, zk::trace::StateChanged{Looking, {}, 0, {}}},
                                {at(2), {}, 1, zk::trace::VoteSent{3, Looking, {1, {}, 1, 0}}},
                                {at(3), {}, 1, zk::trace::VoteReceived{3, Looking, old}},
                                {at(3), {}, 1, zk::trace::VoteSent{3, Looking, old}},
                                {at(decided), {}, 1, zk::trace::ElectionDecided{Following, old}}});

        std::vector<ReplayStep::Kind> kinds;
        for (const ReplayStep& step : recording.elections().at(0).steps)
            kinds.push_back(step.kind);
        EXPECT_EQ(kinds, (std::vector{ReplayStep::Kind::Looking, ReplayStep::Kind::FirstVotes,
                                      ReplayStep::Kind::Decided}))
            << narrationOf(recording);
    }
}

TEST(Replays, AChangeStartsFromTheVoteThatWasShown) {
    constexpr auto kLooking = zk::trace::ServerState::Looking;
    const Instant later = SimulatedClassroom::at(13000); // The first replay has ended by then.
    Recording recording;
    recording.begin(SimulatedClassroom(3).ensemble.servers(), {});
    recording.recordEvents({{{}, {}, 1, zk::trace::StateChanged{kLooking, {}, 0, {}}},
                            {{}, {}, 1, zk::trace::VoteSent{2, kLooking, {1, {}, 1, 0}}},
                            {later, {}, 1, zk::trace::VoteReceived{2, kLooking, {2, {}, 1, 0}}},
                            {later, {}, 1, zk::trace::VoteReceived{3, kLooking, {3, {}, 1, 0}}},
                            {later, {}, 1, zk::trace::VoteSent{2, kLooking, {3, {}, 1, 0}}}});
    const Replay& replay = recording.elections().at(1);
    EXPECT_EQ(drawnTexts(frameOfStep(recording, replay, replay.steps.back()), QStringLiteral("vote:1"))
                  .value(3)
                  .toStdString(),
              "1 → 3");
}

TEST(Replays, AChangeIsShownIfANewerRoundConfirmsItInTheSameTurn) {
    constexpr auto kLooking = zk::trace::ServerState::Looking;
    const Instant later = SimulatedClassroom::at(5);
    Recording recording;
    recording.begin(SimulatedClassroom(5).ensemble.servers(), {});
    recording.recordEvents({{{}, {}, 1, zk::trace::StateChanged{kLooking, {}, 0, {}}},
                            {{}, {}, 1, zk::trace::VoteSent{2, kLooking, {1, {}, 1, 0}}},
                            {later, {}, 1, zk::trace::VoteReceived{2, kLooking, {3, {}, 1, 0}}},
                            {later, {}, 1, zk::trace::VoteReceived{3, kLooking, {3, {}, 2, 0}}},
                            {later, {}, 1, zk::trace::VoteSent{2, kLooking, {3, {}, 2, 0}}}});
    EXPECT_EQ(std::ranges::count(recording.elections().at(0).steps, ReplayStep::Kind::VoteChange,
                                 &ReplayStep::kind),
              1);
}

TEST(Replays, AReturnToTheSentVoteInTheSameTurnIsNoChange) {
    constexpr auto kLooking = zk::trace::ServerState::Looking;
    const auto at = &SimulatedClassroom::at;
    Recording recording;
    recording.begin(SimulatedClassroom(7).ensemble.servers(), {});
    recording.recordEvents({{at(0), {}, 1, zk::trace::StateChanged{kLooking, {}, 0, {}}},
                            {at(0), {}, 1, zk::trace::VoteSent{2, kLooking, {1, {}, 1, 0}}},
                            {at(1), {}, 1, zk::trace::VoteReceived{5, kLooking, {5, {}, 1, 0}}},
                            {at(1), {}, 1, zk::trace::VoteSent{2, kLooking, {5, {}, 1, 0}}},
                            {at(2), {}, 1, zk::trace::VoteReceived{4, kLooking, {4, {}, 2, 0}}},
                            {at(2), {}, 1, zk::trace::VoteReceived{4, kLooking, {5, {}, 2, 0}}},
                            {at(2), {}, 1, zk::trace::VoteSent{2, kLooking, {5, {}, 2, 0}}}});
    const Replay& replay = recording.elections().at(0);
    const auto change = std::ranges::find(replay.steps, ReplayStep::Kind::VoteChange, &ReplayStep::kind);
    ASSERT_NE(change, replay.steps.end());
    EXPECT_EQ(
        drawnTexts(frameOfStep(recording, replay, *change), QStringLiteral("vote:1")).value(4).toStdString(),
        "larger ID: 5 > 1");
}

TEST(Replays, AFirstVoteThatFollowsARevokedDecisionStartsFromTheServerItself) {
    constexpr auto kLooking = zk::trace::ServerState::Looking;
    const auto at = &SimulatedClassroom::at;
    Recording recording;
    recording.begin(SimulatedClassroom(5).ensemble.servers(), {});
    recording.recordEvents(
        {{at(0), {}, 1, zk::trace::StateChanged{kLooking, {}, 0, {}}},
         {at(1), {}, 4, zk::trace::StateChanged{kLooking, {}, 0, {}}},
         {at(2), {}, 4, zk::trace::ElectionDecided{zk::trace::ServerState::Leading, {4, {}, 1, 0}}},
         {at(3), {}, 4, zk::trace::StateChanged{kLooking, {}, 0, {}}},
         {at(4), {}, 4, zk::trace::VoteSent{2, kLooking, {4, {}, 2, 0}}},
         {at(5), {}, 1, zk::trace::VoteSent{2, kLooking, {5, {}, 2, 0}}}});
    const Replay& replay = recording.elections().at(0);
    const auto change = std::ranges::find(replay.steps, ReplayStep::Kind::VoteChange, &ReplayStep::kind);
    ASSERT_NE(change, replay.steps.end());
    EXPECT_EQ(
        drawnTexts(frameOfStep(recording, replay, *change), QStringLiteral("vote:1")).value(3).toStdString(),
        "1 → 5");
}

// Server 3 starts only after server 1 has changed its vote, and its own vote is reported last.
TEST(Replays, TheVotesHaveFixedStagesWhicheverServerIsSlow) {
    using enum ReplayStep::Kind;
    constexpr auto kLooking = zk::trace::ServerState::Looking;
    const auto at = &SimulatedClassroom::at;
    const auto vote = [](Sid sid) { return zk::trace::Vote{sid, {}, 1, 0}; };
    Recording recording;
    recording.begin(SimulatedClassroom(3).ensemble.servers(), {});
    recording.recordEvents({{at(1), {}, 1, zk::trace::StateChanged{kLooking, {}, 0, {}}},
                            {at(2), {}, 2, zk::trace::StateChanged{kLooking, {}, 0, {}}},
                            {at(3), {}, 2, zk::trace::VoteSent{1, kLooking, vote(2)}},
                            {at(4), {}, 1, zk::trace::VoteSent{2, kLooking, vote(1)}},
                            {at(5), {}, 1, zk::trace::VoteReceived{2, kLooking, vote(2)}},
                            {at(5), {}, 1, zk::trace::VoteSent{2, kLooking, vote(2)}},
                            {at(6), {}, 3, zk::trace::StateChanged{kLooking, {}, 0, {}}},
                            {at(7), {}, 1, zk::trace::VoteReceived{3, kLooking, vote(3)}},
                            {at(7), {}, 1, zk::trace::VoteSent{2, kLooking, vote(3)}},
                            {at(8), {}, 3, zk::trace::VoteSent{2, kLooking, vote(3)}}});
    recording.extendTo(at(5000));

    std::vector<std::pair<ReplayStep::Kind, std::string>> slides;
    const Replay& replay = recording.elections().at(0);
    for (const ReplayStep& step : replay.steps) {
        QStringList votes;
        for (const Sid sid : {1, 2, 3})
            votes +=
                drawnTexts(frameOfStep(recording, replay, step), QStringLiteral("vote:%1").arg(sid)).value(3);
        slides.emplace_back(step.kind, votes.join(u'|').toStdString());
    }
    const decltype(slides) expected{
        {Looking, "–|–|–"}, {FirstVotes, "1|2|3"}, {VoteChange, "1 → 3|2|3"}, {NoLeader, "3|2|3"}};
    EXPECT_EQ(slides, expected);
}

TEST(Replays, AServerThatSendsOnlyAnAdoptedVoteStillStartsFromItsOwn) {
    constexpr auto kLooking = zk::trace::ServerState::Looking;
    Recording recording;
    recording.begin(SimulatedClassroom(3).ensemble.servers(), {});
    recording.recordEvents({{{}, {}, 1, zk::trace::StateChanged{kLooking, {}, 0, {}}},
                            {{}, {}, 1, zk::trace::VoteReceived{3, kLooking, {3, {}, 1, 0}}},
                            {{}, {}, 1, zk::trace::VoteSent{2, kLooking, {3, {}, 1, 0}}}});
    const std::string text = narrationOf(recording);
    EXPECT_NE(text.find("now votes for server 3", text.find("Server 1 votes for itself")), std::string::npos)
        << text;
}

TEST(Replays, ASampleShowsNoCommitWithoutAQuorum) {
    std::vector<zk::ensemble::ServerView> servers;
    for (const int counter : {7, 7, 7, 9, 8}) {
        zk::ensemble::ServerView& server = servers.emplace_back();
        server.sid = std::ssize(servers);
        server.serving = true;
        server.state = zk::trace::ServerState::Following;
        server.zxid = zk::Zxid(1, std::uint32_t(counter));
    }
    EXPECT_EQ(Recording::samplesOf(servers, {}).at(3).as<zk::trace::Committed>()->zxid, zk::Zxid(1, 7));
}

TEST(Replays, OneWriteIsSelectedFromMany) {
    zk::ensemble::WriteFilter filter(1, 500);
    std::vector<zk::trace::Event> selected;
    for (std::uint32_t counter = 1; counter <= 1000; ++counter)
        filter.selectEvents(
            {{}, {}, 1, zk::trace::PacketSent{2, zk::jute::PacketType::Proposal, zk::Zxid(1, counter)}},
            selected);
    for (std::uint32_t counter = 1; counter <= 1000; ++counter) {
        filter.selectEvents({{}, {}, 2, zk::trace::Logged{zk::Zxid(1, counter), "create", "/a", counter}},
                            selected);
        if (counter % 7 == 0)
            filter.selectEvents({{}, {}, 1, zk::trace::Acknowledged{2, zk::Zxid(1, counter)}}, selected);
    }
    ASSERT_EQ(selected.size(), 3U);
    EXPECT_EQ(selected[0].as<zk::trace::PacketSent>()->zxid, zk::Zxid(1, 500));
    EXPECT_EQ(selected[2].as<zk::trace::Acknowledged>()->zxid, zk::Zxid(1, 504));
}

} // namespace
} // namespace viv::test
