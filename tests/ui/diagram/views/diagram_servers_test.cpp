// Tests the servers, the messages and the votes of the classroom's diagram. If VIV_PICTURES names a
// directory, the frames that the tests examine are saved there.
#include "tests/ui/classroom/views/simulated_classroom.h"

#include "election/election.h"
#include "ui/bridge/text.h"
#include "ui/diagram/models/diagram.h"
#include "ui/diagram/models/frame_painter.h"
#include "ui/diagram/models/pulses.h"
#include "ui/replay/models/protocol_text.h"

#include <QImage>
#include <QPainter>

#include <algorithm>
#include <set>

namespace viv::test {
namespace {

constexpr QSizeF kVotesProjector(1280, 540), kVotesPhone(540, 860), kVotesWindow(900, 540);

// A diagram of the Votes view, with queries about its content.
struct VotesDiagram {
    explicit VotesDiagram(const DiagramInput& input, QSizeF size = kVotesProjector)
        : frame(layOutDiagram(input, size)), status(statusOf(input).toStdString()) {}

    // Returns the texts of all items whose keys start with the prefix, as "|first|second|".
    std::string texts(const char* prefix = "") const {
        QString all = QStringLiteral("|");
        for (const FrameItem& item : frame.items)
            for (const Shape& shape : item.shapes)
                if (shape.kind == Shape::Kind::Text && item.key.toStdString().starts_with(prefix))
                    all += shape.text + QLatin1Char('|');
        return all.replace(QStringLiteral("→|"), QStringLiteral("→ ")).toStdString();
    }
    testing::AssertionResult shows(const std::string& part, const char* prefix = "") const {
        return testing::AssertionResult(texts(prefix).find(part) != std::string::npos) << texts(prefix);
    }
    const FrameItem& item(const std::string& key) const {
        return frame.items.at(std::size_t(std::ranges::find(frame.items, fromUtf8(key), &FrameItem::key) -
                                          frame.items.begin()));
    }
    auto count(const char* prefix) const {
        return std::ranges::count_if(
            frame.items, [&](const FrameItem& each) { return each.key.startsWith(QLatin1String(prefix)); });
    }
    bool explains(QPointF point, const char* part) const {
        const FrameItem* const found = frame.itemAt(point);
        return found != nullptr && found->explanation.contains(QLatin1String(part));
    }
    QPointF positionOf(const char* text) const {
        for (const FrameItem& each : frame.items)
            for (const Shape& shape : each.shapes)
                if (shape.text == QLatin1String(text)) return shape.box.center();
        return {};
    }

    // Returns a description of the first overlap, clipped item or repeated key, or an empty string.
    std::string fault() const {
        std::vector<std::pair<QRectF, QString>> solid, words;
        std::set<QString> keys;
        for (const FrameItem& each : frame.items) {
            if (!each.key.isEmpty() && !keys.insert(each.key).second)
                return "repeated " + each.key.toStdString();
            if (!QRectF({}, frame.size).contains(each.bounds.adjusted(0, 0, 0.01, 0.01)))
                return "clipped " + each.key.toStdString();

            if (each.role != FrameItem::Role::Background && each.role != FrameItem::Role::Link)
                solid.emplace_back(each.bounds, each.key);
            for (const Shape& shape : each.shapes)
                if (shape.kind == Shape::Kind::Text) words.emplace_back(shape.box, shape.text);
        }

        for (const auto* const boxes : {&solid, &words})
            for (std::size_t one = 0; one < boxes->size(); ++one)
                for (std::size_t other = 0; other < one; ++other)
                    if ((*boxes)[one].first.intersects((*boxes)[other].first))
                        return (*boxes)[one].second.toStdString() + " overlaps " +
                               (*boxes)[other].second.toStdString();
        return {};
    }
    const VotesDiagram& save(const std::string& name) const {
        const QString directory = qEnvironmentVariable("VIV_PICTURES");
        if (directory.isEmpty()) return *this;
        QImage image(frame.size.toSize(), QImage::Format_RGB32);
        QPainter painter(&image);
        paintFrame(painter, frame, lightTheme());
        painter.end();
        image.save(QStringLiteral("%1/servers-%2-%3.png").arg(directory, fromUtf8(name)).arg(image.width()));
        return *this;
    }

    Frame frame;
    std::string status;
};

DiagramInput votesInputAt(const SimulatedClassroom& simulation, double ms) {
    return {.recording = simulation.ensemble.recording(),
            .moment = SimulatedClassroom::at(ms),
            .shortest = std::chrono::milliseconds(5)};
}

// A lesson's table without a previous step has the last reason of every server.
DiagramInput lessonInputAt(const SimulatedClassroom& simulation, double ms) {
    DiagramInput input = votesInputAt(simulation, ms);
    input.since = zk::kNever;
    input.lesson.emplace();
    return input;
}

DiagramInput cleanVotesInput(const SimulatedClassroom& simulation, double since, double ms,
                             std::vector<std::string> messages) {
    DiagramInput input = votesInputAt(simulation, ms);
    input.since = SimulatedClassroom::at(since);
    input.clean = true;
    input.messages = std::move(messages);
    return input;
}

void startEveryServer(SimulatedClassroom& simulation) {
    simulation.ensemble.actOnAll(ClassroomEnsemble::Verb::Start);
    simulation.settle();
}

TEST(ServersDiagram, NothingOverlapsAndEveryMessageIsLabelledAtAnySize) {
    for (const auto& [voters, observers] :
         {std::pair(1, 0), {2, 0}, {3, 0}, {4, 0}, {5, 0}, {3, 3}, {7, 0}, {9, 0}, {9, 3}}) {
        SimulatedClassroom simulation(voters, observers);
        startEveryServer(simulation);
        simulation.go(260);

        for (const QSizeF size : {kVotesProjector, kVotesPhone, kVotesWindow})
            for (const int ms : {1, 3, 5, 100, 208, 212, 216, 220, 228, 260}) {
                const DiagramInput input = lessonInputAt(simulation, ms);
                // Only many servers scale the diagram down.
                const QSizeF units = minimumDiagramSize(input, size).expandedTo(size);
                EXPECT_TRUE(units == size || voters + observers > 7);

                const VotesDiagram diagram(input, units);
                const std::string name =
                    std::to_string(voters) + "+" + std::to_string(observers) + "-" + std::to_string(ms);
                EXPECT_EQ(diagram.save(name).fault(), "") << name << " " << size.width();
                EXPECT_EQ(diagram.count("arrow:") > 0, diagram.count("message:") > 0)
                    << name << " " << size.width();

                // The numbers and the reasons remain, however little room there is.
                for (const auto& [sid, server] : input.recording.sceneAt(input.moment).servers) {
                    const std::string row = "vote:" + input.nameOf(sid).toStdString();
                    const std::string numbers =
                        std::to_string(server.epoch) + "|" + zxidText(server.zxid).toStdString();
                    EXPECT_TRUE(diagram.shows(numbers, row.c_str())) << name;
                    EXPECT_TRUE(
                        diagram.shows(ProtocolText::reasonOf(server).brief.toStdString(), row.c_str()))
                        << name;
                }
            }
    }
}

TEST(ServersDiagram, MessagesHaveTheProtocolsNamesAndAreCombinedUnderHeavyTraffic) {
    SimulatedClassroom three(3);
    startEveryServer(three);
    three.go(400);
    EXPECT_EQ(VotesDiagram(cleanVotesInput(three, 0, 400, {})).texts("message:"), "|");
    for (const std::string name : {"FOLLOWERINFO", "NEWLEADER", "UPTODATE"}) {
        const VotesDiagram diagram(cleanVotesInput(three, 0, 400, {name}));
        EXPECT_EQ(diagram.save(name).texts("message:"), "|" + name + "|" + name + "|");
    }
    const VotesDiagram all(
        cleanVotesInput(three, 0, 400, {"FOLLOWERINFO", "DIFF", "NEWLEADER", "ACK", "UPTODATE"}));
    EXPECT_TRUE(all.save("synchronisation").shows("|NEWLEADER|"));
    EXPECT_EQ(all.fault(), "");
    EXPECT_EQ(VotesDiagram(cleanVotesInput(three, 390, 400, {"UPTODATE"})).texts("message:"), "|");

    SimulatedClassroom nine(9);
    startEveryServer(nine);
    nine.go(100);
    EXPECT_EQ(VotesDiagram(cleanVotesInput(nine, 0, 0, {"VOTE"})).texts("message:"), "|VOTE|");
    EXPECT_EQ(VotesDiagram(cleanVotesInput(nine, 0, 100, {"VOTE"})).texts("message:"), "|Vote: 9|");
}

TEST(ServersDiagram, ALabelTouchesOnlyItsOwnArrowOnALinkThatIsUsedInBothDirections) {
    SimulatedClassroom three(3);
    three.start({2, 3});
    three.go(1000);
    three.start({1});
    three.go(1100);

    const VotesDiagram diagram(cleanVotesInput(three, 1000, 1100, {"LEADERINFO", "ACKEPOCH"}));
    ASSERT_EQ(diagram.save("two-way").count("message:"), 2);
    for (const FrameItem& label : diagram.frame.items) {
        if (label.role != FrameItem::Role::Message) continue;
        for (const char* const key : {"arrow:1:3:0", "arrow:3:1:0"}) {
            const FrameItem& arrow = diagram.item(key);
            const QLineF line(arrow.shapes.at(0).points.front(), arrow.shapes.at(0).points.back());
            bool touches = false;
            for (int step = 0; step <= 100; ++step)
                touches = touches || label.bounds.contains(line.pointAt(step / 100.0));
            EXPECT_EQ(touches, arrow.index == label.index) << key;
        }
    }
}

TEST(ServersDiagram, TheLegendListsOnlyTheMarksInUseAndDoesNotMoveTheServers) {
    SimulatedClassroom three(3);
    three.start({1});
    three.go(100);
    three.start({2});
    three.go(1000);
    const VotesDiagram alone(votesInputAt(three, 50)), waiting(votesInputAt(three, 200)),
        done(votesInputAt(three, 1000));
    EXPECT_FALSE(alone.shows("final wait"));
    EXPECT_TRUE(waiting.save("waiting").shows("|200 ms final wait|"));
    EXPECT_FALSE(done.shows("final wait") || done.shows("lost message"));
    EXPECT_EQ(alone.item("server:2").bounds, done.item("server:2").bounds);
}

TEST(ServersDiagram, NoMessageIsDrawnAsLostInAHealthyEnsemble) {
    SimulatedClassroom five(5);
    startEveryServer(five);
    for (const int end : {3, 212, 2000}) { // The first two recordings end while messages are in flight.
        five.go(end);
        for (int ms = 1; ms <= std::min(end, 230); ms += ms < 10 || ms > 200 ? 2 : 64)
            EXPECT_FALSE(VotesDiagram(votesInputAt(five, ms)).shows("lost message")) << ms << " of " << end;
    }
}

TEST(ServersDiagram, ReducedMotionKeepsMessagesStill) {
    SimulatedClassroom three(3);
    startEveryServer(three);
    three.go(30);
    const auto dotAt = [&three](double ms, bool reduced) {
        DiagramInput input = votesInputAt(three, ms);
        input.reducedMotion = reduced;
        return VotesDiagram(input).item("dot:0").bounds;
    };
    EXPECT_NE(dotAt(0.2, false), dotAt(0.6, false));
    EXPECT_EQ(dotAt(0.2, true), dotAt(0.6, true));
}

TEST(ServersDiagram, HeartbeatsTravelOnWorkingLinksUnlessMotionIsReduced) {
    SimulatedClassroom three(3);
    startEveryServer(three);
    three.go(1000);
    three.ensemble.act(ClassroomEnsemble::Verb::Crash, 1);
    three.settle();
    three.go(5000);

    DiagramInput input = votesInputAt(three, 5000);
    input.now = input.moment;
    VotesDiagram live(input);
    EXPECT_EQ(live.save("live").count("heartbeat:"), 1);
    EXPECT_EQ(live.count("broken:3:1"), 1);
    const auto dotAt = [&live](double ms) {
        movePulses(live.frame, SimulatedClassroom::at(ms));
        return live.item("heartbeat:2").shapes.back().box;
    };
    EXPECT_NE(dotAt(300), dotAt(600));
    EXPECT_TRUE(dotAt(1900).isEmpty()) << "It rests between two beats.";

    input.reducedMotion = true;
    EXPECT_EQ(VotesDiagram(input).count("heartbeat:"), 0);
}

TEST(ServersDiagram, AReplayBreaksTheLinksOfACrashedLeader) {
    SimulatedClassroom three(3);
    startEveryServer(three);
    three.go(2000);
    three.ensemble.act(ClassroomEnsemble::Verb::Crash, 3);
    three.settle();
    three.go(5000);

    const Replay& election = three.ensemble.recording().elections().back();
    const auto diagramOf = [&](const ReplayStep& step) {
        return VotesDiagram({.recording = three.ensemble.recording(),
                             .moment = step.until,
                             .replay = &election,
                             .step = &step});
    };
    EXPECT_EQ(diagramOf(election.steps.front()).count("broken:"), 2);
    EXPECT_EQ(diagramOf(election.steps.back()).count("broken:2:3"), 1);
}

TEST(ServersDiagram, APartitionDoesNotMoveTheServersEvenIfItsSidesAlternate) {
    SimulatedClassroom five(5);
    startEveryServer(five);
    five.go(1000);
    five.ensemble.setLinks({{1, 2}, {1, 4}, {1, 5}, {3, 2}, {3, 4}, {3, 5}}, true);
    five.settle();
    five.go(1100);

    for (const QSizeF size : {kVotesProjector, kVotesPhone}) {
        const VotesDiagram diagram(votesInputAt(five, 1100), size);
        EXPECT_EQ(diagram.save("partition").fault(), "");
        ASSERT_EQ(diagram.count("region:"), 4);

        const VotesDiagram before(votesInputAt(five, 900), size);
        for (const std::string sid : {"1", "2", "3", "4", "5"}) {
            const QRectF place = diagram.item("server:" + sid).bounds;
            EXPECT_EQ(place, before.item("server:" + sid).bounds);
            EXPECT_TRUE(diagram.item("region:" + (sid == "5" ? "4" : sid))
                            .explanation.contains(
                                QLatin1String(sid == "1" || sid == "3" ? "1 and 3." : "2, 4 and 5.")));
            const auto regions = std::ranges::count_if(diagram.frame.items, [&](const FrameItem& item) {
                return item.key.startsWith(QLatin1String("region:")) &&
                       item.shapes.at(0).points.containsPoint(place.center(), Qt::OddEvenFill);
            });
            EXPECT_EQ(regions, 1) << sid;
        }
        EXPECT_TRUE(diagram.shows("|has a quorum|no quorum|sync timeout|"));
        EXPECT_EQ(diagram.item("link:1:2").peer, 2); // A cut link can still be restored by dragging.
    }
}

TEST(ServersDiagram, PartialAndOneWayCutsAreMarkedOnTheirLinks) {
    SimulatedClassroom three(3);
    Recording recording;
    recording.begin(three.ensemble.toRecorded());
    const auto middleOf = [](const VotesDiagram& diagram) {
        return diagram.item("link:1:2").bounds.center();
    };
    const VotesDiagram whole({.recording = recording});
    EXPECT_TRUE(whole.explains(middleOf(whole), "network link between two servers"));
    EXPECT_TRUE(whole.explains(whole.item("server:1").bounds.center(), "Server 1, STOPPED"));
    EXPECT_TRUE(whole.explains(whole.item("server:1").bounds.center(), "shut down cleanly"));
    recording.setLink({{}, 1, 2, true});
    EXPECT_TRUE(VotesDiagram({.recording = recording}).save("one-way").shows("|one-way cut|"));
    recording.setLink({{}, 2, 1, true});
    const VotesDiagram cut({.recording = recording});
    EXPECT_TRUE(cut.save("cut").shows("|cut link|"));
    EXPECT_EQ(cut.count("region:"), 0);
    EXPECT_TRUE(cut.explains(middleOf(cut), "This link is cut"));
}

TEST(ServersDiagram, AnIsolatedLeaderLosesItsProposalsAndTheFrameIsConsistent) {
    SimulatedClassroom five(5);
    startEveryServer(five);
    five.go(1000);
    five.ensemble.isolate(5, true);
    five.settle();
    five.go(2000);

    Recording recording;
    recording.begin(five.ensemble.toRecorded());
    for (const Sid follower : {1, 2, 3, 4})
        recording.recordEvents(
            {{SimulatedClassroom::at(1200),
              {},
              5,
              zk::trace::PacketSent{follower, zk::jute::PacketType::Proposal, zk::Zxid(1, 3)}}});

    const DiagramInput input{.recording = recording,
                             .moment = SimulatedClassroom::at(1300),
                             .clean = true,
                             .messages = {"PROPOSAL"},
                             .lesson = SlideStep()};
    for (const QSizeF size : {kVotesProjector, kVotesPhone, kVotesWindow}) {
        const VotesDiagram diagram(input, size);
        EXPECT_EQ(diagram.save("isolated").fault(), "");
        EXPECT_EQ(diagram.status, "Leader 5 cannot commit writes · quorum: 3 of 5");
        EXPECT_TRUE(diagram.shows("|PROPOSAL 1·3") && diagram.shows("|lost message|"));
        EXPECT_TRUE(diagram.shows("|LEADING|", "server:5"));
        EXPECT_TRUE(diagram.shows("|Leader 5 has 1 of 5 voters|quorum 3|", "tally"));
    }
    EXPECT_TRUE(VotesDiagram({.recording = recording, .moment = input.moment})
                    .shows("|Next leader: server 4|", "caption"));
}

TEST(ServersDiagram, AClientThatLostItsServerHasACountdownWhileThereIsALeader) {
    SimulatedClassroom three(3);
    startEveryServer(three);
    three.go(1000);
    Recording recording;
    recording.begin(three.ensemble.toRecorded());
    for (const Instant at : {Instant(), SimulatedClassroom::at(1000)})
        recording.recordEvents({{at, {}, 2, zk::trace::SessionOpened{7, 4000}},
                                {at, {}, 2, zk::trace::ClientConnected{7, {}}},
                                {at, {}, 2, zk::trace::ClientDisconnected{7, {}}}});
    const VotesDiagram diagram({.recording = recording, .moment = SimulatedClassroom::at(2000)});
    EXPECT_TRUE(diagram.save("client").shows("|session timeout|"));
    EXPECT_DOUBLE_EQ(diagram.item("session:2").shapes.back().amount, 0.75);
    for (const int ms : {100, 5000}) // The election is in progress, or the session has expired.
        EXPECT_EQ(
            VotesDiagram({.recording = recording, .moment = SimulatedClassroom::at(ms)}).count("session:"),
            0);
}

TEST(VoteTable, RowsShowEachServersOwnNumbersAndTheReasonKeepsThoseOfTheVote) {
    SimulatedClassroom three(3);
    startEveryServer(three);
    three.go(1000);

    three.ensemble.actOnAll(ClassroomEnsemble::Verb::Stop);
    three.settle();
    three.go(1100);
    three.ensemble.act(ClassroomEnsemble::Verb::Advance, 1);
    three.settle();
    startEveryServer(three);
    three.go(2000);

    const std::string ahead =
        zxidText(three.ensemble.recording().sceneAt(SimulatedClassroom::at(1150)).servers.at(1).zxid)
            .toStdString();
    const std::string behind =
        zxidText(three.ensemble.recording().sceneAt(SimulatedClassroom::at(1150)).servers.at(3).zxid)
            .toStdString();
    ASSERT_NE(ahead, behind);

    const VotesDiagram voting(votesInputAt(three, 1150)), after(lessonInputAt(three, 2000));
    const std::string reason = "|larger zxid: " + ahead + " > " + behind + "|same epoch|";
    EXPECT_EQ(voting.save("zxid").texts("vote:3"), "|3|1|" + behind + "|1|3 → 1" + reason);
    EXPECT_TRUE(voting.shows("|Prediction: server 1 will lead|"));

    EXPECT_TRUE(after.save("zxid-after").shows("|3|2|", "vote:3"));
    EXPECT_TRUE(after.shows("|follows 1" + reason, "vote:3"));
    EXPECT_TRUE(after.shows("|1|2|", "vote:1") && after.shows("|Reason at the time|"));
    EXPECT_EQ(after.status, "Broadcast, epoch 2 · quorum: 2 of 3");
}

TEST(VoteTable, AChangeInALessonStartsFromTheVoteOfThePreviousStep) {
    SimulatedClassroom five(5);
    startEveryServer(five);
    five.go(1000);
    DiagramInput input = lessonInputAt(five, 50);
    ASSERT_TRUE(std::ranges::any_of(input.scene().servers, [](const auto& each) {
        return each.second.before && each.second.before->leader != each.first;
    })) << "No server has changed its vote twice.";

    input.since = SimulatedClassroom::at(0);
    for (const std::string sid : {"1", "2", "3", "4"})
        EXPECT_TRUE(VotesDiagram(input).shows("|" + sid + " → 5|larger ID: 5 > " + sid));

    input.since = std::exchange(input.moment, SimulatedClassroom::at(1000));
    EXPECT_FALSE(VotesDiagram(input).shows("larger ID")) << "No vote changes in this step.";
}

TEST(VoteTable, AServerThatStartsLateFollowsTheExistingLeader) {
    SimulatedClassroom three(3);
    three.start({2, 3});
    three.go(1000);
    three.start({1});
    three.go(2000);
    const std::string row = VotesDiagram(lessonInputAt(three, 2000)).texts("vote:1");
    EXPECT_NE(row.find("|follows 3|existing leader|"), std::string::npos) << row;
}

TEST(VoteTable, ExplainsItsColumnsAndHidesThePredictionOnRequest) {
    SimulatedClassroom three(3);
    three.start({1, 2, 3});
    three.go(50);
    EXPECT_TRUE(VotesDiagram(votesInputAt(three, 0)).shows("|1 vote each|"));
    DiagramInput input = votesInputAt(three, 50);
    const VotesDiagram diagram(input);
    EXPECT_TRUE(diagram.shows("|3 votes for server 3|quorum 2|"));
    EXPECT_TRUE(diagram.explains(diagram.positionOf("Round"), "logical clock"));
    EXPECT_TRUE(diagram.explains(diagram.positionOf("Epoch"), "own current epoch"));
    EXPECT_TRUE(diagram.shows("will lead", "caption"));
    EXPECT_TRUE(diagram.frame.description.contains(QLatin1String("Server 1 votes for server 3.")));
    input.predicts = false;
    const VotesDiagram quiet(input);
    EXPECT_FALSE(quiet.shows("3 will lead") ||
                 quiet.frame.description.contains(QLatin1String("3 will lead")));
    EXPECT_EQ(quiet.item("tally").bounds, diagram.item("tally").bounds);
}

TEST(VoteTable, AServerThatRejoinsALeaderHasComparedNoVotes) {
    SimulatedClassroom three(3);
    three.start({1, 2, 3});
    three.go(1500);
    three.ensemble.act(ClassroomEnsemble::Verb::Crash, 3);
    three.settle();
    three.go(4000);
    EXPECT_EQ(ProtocolText::whyChanged(three.ensemble.scene().servers.at(1)).toStdString(),
              "Server 2 beats server 1: same epoch and zxid, larger ID.");
    EXPECT_EQ(VotesDiagram(votesInputAt(three, 4000)).save("crashed").status,
              "Broadcast, epoch 2 · 2 of 3 running, quorum 2");
    three.start({3});
    three.go(7000);
    EXPECT_TRUE(VotesDiagram(lessonInputAt(three, 7000)).shows("|follows 2|existing leader|", "vote:3"));
}

// Starts a recording of servers that have just begun an election.
void beginWithLookingServers(Recording& recording, const std::vector<zk::ensemble::Seat>& seats) {
    std::vector<zk::ensemble::ServerView> servers;
    for (const zk::ensemble::Seat& seat : seats) {
        zk::ensemble::ServerView view;
        static_cast<zk::ensemble::Seat&>(view) = seat;
        view.sid = Sid(servers.size() + 1);
        view.state = zk::trace::ServerState::Looking;
        servers.push_back(view);
    }
    recording.begin(servers, {});
}

TEST(VoteTable, TheOlderElectionHasNoRounds) {
    Recording recording;
    beginWithLookingServers(recording, std::vector<zk::ensemble::Seat>(3));
    recording.recordEvents(
        {{{},
          {},
          1,
          zk::trace::VoteSent{2, zk::trace::ServerState::Looking, {zk::election::kNobody, {}, 1, 0}}}});
    const VotesDiagram diagram({.recording = recording, .clean = true, .messages = {"VOTE"}});
    EXPECT_EQ(diagram.save("older").status, "Election · quorum: 2 of 3");
    EXPECT_FALSE(diagram.shows("Round"));
    EXPECT_EQ(diagram.texts("message:"), "|Vote request|");
}

TEST(VoteTable, GroupsHaveABarEachAndRowsShowTheWeights) {
    std::vector<zk::ensemble::Seat> seats(9);
    for (std::size_t each = 0; each < seats.size(); ++each)
        seats[each].group = std::int64_t(each / 3 + 1);
    seats[0].weight = 3;
    Recording recording;
    beginWithLookingServers(recording, seats);
    for (const Sid sid : {1, 4, 9})
        recording.recordEvents(
            {{{}, {}, sid, zk::trace::VoteSent{2, zk::trace::ServerState::Looking, {9, {}, 1, 0}}}});
    for (const QSizeF size : {kVotesProjector, kVotesPhone, kVotesWindow}) {
        const VotesDiagram diagram({.recording = recording},
                                   minimumDiagramSize({.recording = recording}, size).expandedTo(size));
        EXPECT_EQ(diagram.save("groups").fault(), "");
        EXPECT_TRUE(diagram.shows("|1 ×3|", "vote:1"));
        EXPECT_TRUE(diagram.shows("|Groups for server 9: 1 of 3|quorum 2|"));
    }
}

TEST(VoteTable, PolledServersHaveNoPrediction) {
    std::vector<zk::ensemble::Seat> seats(3);
    for (zk::ensemble::Seat& seat : seats)
        seat.inferred = true;
    Recording recording;
    beginWithLookingServers(recording, seats);
    const VotesDiagram diagram({.recording = recording, .selected = 2});
    EXPECT_TRUE(diagram.save("polled").shows("|No leader is visible|"));
    EXPECT_EQ(diagram.item("server:1").shapes.at(0).fill, softTintOf(Hue::Quiet));
}

} // namespace
} // namespace viv::test
