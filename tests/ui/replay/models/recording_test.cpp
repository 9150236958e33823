// Tests that a recording gives the same scene for a point in time, regardless of the order of access.
#include "recording/file.h"
#include "tests/ui/replay/models/simulated.h"

#include <algorithm>
#include <chrono>

namespace viv::test {
namespace {

using zk::trace::Event;
using zk::trace::ServerState;

// Returns the parts of a scene that the tests compare, as text.
std::string sceneText(const ElectionScene& scene) {
    std::string text;
    for (const auto& [sid, server] : scene.servers) {
        text += scene.nameOf(sid) + " " + std::string(name(server.state)) + " " + hex(server.zxid.value()) +
                " votes " + (server.vote ? std::to_string(server.vote->leader) : "-") + " heard";
        for (const auto& [from, vote] : server.heard)
            text += " " + std::to_string(from) + ":" + std::to_string(vote.leader);
        text += " waits " + std::to_string(server.finalizeWait.until.time_since_epoch().count()) + "\n";
    }
    for (const auto& [from, to] : scene.cuts)
        text += std::to_string(from) + "|" + std::to_string(to) + "\n";
    return text;
}

TEST(Recording, GivesTheSameMomentForwardsAndBackwards) {
    Simulated some(5);
    some.play("start all");
    for (int round = 0; round < 16; ++round) {
        some.recording.setLink({some.now, 1, 2, round % 2 == 0});
        some.run(1500);
        some.crash(Sid(round % 5 + 1));
        some.play("start " + std::to_string(round % 5 + 1));
    }
    ASSERT_GT(some.recording.events().size(), 1500U); // Enough for several cached scenes.
    std::vector<std::string> forwards;
    for (int ms = 0; ms < 24000; ms += 37)
        forwards.push_back(sceneText(some.scene(ms)));
    for (int at = int(forwards.size()) - 1; at >= 0; at -= 7)
        ASSERT_EQ(sceneText(some.scene(37.0 * at)), forwards[std::size_t(at)]) << 37 * at << " ms";
}

TEST(Recording, InsertsLateEventsInOrder) {
    Simulated some(3);
    some.play("start all");
    some.run(1000);

    Recording late;
    std::vector<zk::ensemble::ServerView> views(3);
    for (std::size_t each = 0; each < 3; ++each)
        views[each].sid = Sid(each + 1);
    late.begin(views, {});

    // Delivers the events grouped by server, as separate threads might.
    for (const Sid sid : {3, 1, 2}) {
        std::vector<Event> own;
        std::ranges::copy_if(some.recording.events(), std::back_inserter(own),
                             [sid](const Event& event) { return event.server == sid; });
        late.recordEvents(own);
        (void)late.sceneAt(some.now); // Caches a scene that must be invalidated.
    }

    EXPECT_EQ(late.events().size(), some.recording.events().size());
    EXPECT_EQ(sceneText(late.sceneAt(some.now)), sceneText(some.recording.sceneAt(some.now)));
    const auto received = [](const Recording& recording) {
        return std::ranges::count_if(recording.messages(),
                                     [](const auto& each) { return each.receiving != Recording::kNone; });
    };
    EXPECT_EQ(received(late), received(some.recording));
    EXPECT_GT(received(late), 6);
}

TEST(Recording, AMessageIsInFlightUntilItArrivesOrIsLost) {
    Simulated three(3);
    three.play("start 1 2");
    three.run(3000);

    // Without a minimum display time, a message is in flight for its true latency of 1 ms.
    const auto flights = three.recording.inFlight(three.at(0.5), Duration(0));
    ASSERT_FALSE(flights.empty());
    for (const auto& flight : flights) {
        EXPECT_NE(flight.message->to, 3);
        EXPECT_FALSE(flight.lost);
        EXPECT_NEAR(flight.way, 0.5, 0.01);
    }
    EXPECT_TRUE(three.recording.inFlight(three.at(150), Duration(0)).empty());

    // At 1:100, messages stay visible for longer. Those to server 3, which is down, are lost.
    const auto slow = three.recording.inFlight(three.at(1), std::chrono::microseconds(2500));
    EXPECT_TRUE(
        std::ranges::any_of(slow, [](const auto& flight) { return flight.lost && flight.message->to == 3; }));
    EXPECT_TRUE(
        std::ranges::any_of(slow, [](const auto& flight) { return !flight.lost && flight.way < 0.5; }));
}

TEST(Recording, AMessageInFlightAtTheEndIsLostOnlyIfItCannotArrive) {
    Simulated three(3);
    three.play("start 1 2");
    Recording& recording = three.recording;
    const auto send = [&](double ms, Sid to, int counter) {
        recording.recordEvents(
            {{three.at(ms),
              {},
              1,
              zk::trace::PacketSent{to, zk::jute::PacketType::Ack, zk::Zxid(1, counter)}}});
        return recording.messages().size() - 1;
    };
    const auto isLost = [&](std::size_t message) { return recording.isLost(recording.messages()[message]); };
    const std::size_t first = send(1, 2, 1), copy = send(2, 2, 1), toStopped = send(2, 3, 1);
    EXPECT_FALSE(isLost(first)) << "an identical later message does not replace it";
    EXPECT_FALSE(isLost(copy));
    EXPECT_TRUE(isLost(toStopped));
    for (const auto& flight : recording.inFlight(three.at(2), std::chrono::milliseconds(2)))
        EXPECT_EQ(flight.lost, flight.message->to == 3 && flight.message->receiving == Recording::kNone);

    for (const double ms : {3, 4})
        recording.recordEvents(
            {{three.at(ms), {}, 2, zk::trace::PacketReceived{1, zk::jute::PacketType::Ack, zk::Zxid(1, 1)}}});
    EXPECT_EQ(recording.messages()[first].received, three.at(3));
    EXPECT_EQ(recording.messages()[copy].received, three.at(4));

    const std::size_t cutOff = send(5, 2, 2);
    recording.setLink({three.at(6), 1, 2, true});
    EXPECT_TRUE(isLost(cutOff));
    recording.setLink({three.at(7), 1, 2, false});
    const std::size_t late = send(8, 2, 3);
    EXPECT_FALSE(isLost(late));
    recording.extendTo(three.at(9) + Recording::kLostAfter);
    EXPECT_TRUE(isLost(late));

    recording.cutAfter(three.at(2));
    EXPECT_EQ(recording.messages()[first].receiving, Recording::kNone);
    EXPECT_EQ(recording.messages()[copy].receiving, Recording::kNone);
}

TEST(Recording, EventsAfterAMomentCanBeDiscarded) {
    Simulated three(3);
    three.play("start all");
    three.run(1000);
    const std::string then = sceneText(three.scene(100));
    three.recording.setLink({three.at(500), 1, 2, true});
    three.recording.cutAfter(three.at(100));
    EXPECT_EQ(three.recording.end(), three.at(100));
    EXPECT_EQ(sceneText(three.recording.sceneAt(three.now)), then) << "it ends there";
    for (const auto& message : three.recording.messages())
        EXPECT_TRUE(message.received == zk::kNever || message.received <= three.at(100));
}

TEST(Recording, DiscardsTheOlderHalfAndKeepsItsFinalState) {
    Recording recording;
    std::vector<zk::ensemble::ServerView> views(1);
    views[0].sid = 1;
    recording.begin(views, {});

    std::vector<Event> many;
    many.push_back({Instant(Duration(1)),
                    {},
                    1,
                    zk::trace::StateChanged{ServerState::Standalone, zk::Zxid(1, 1), 1, {}}});
    for (std::size_t each = 2; each < Recording::kMostEvents + 2; ++each)
        many.push_back({Instant(Duration(std::int64_t(each))),
                        {},
                        1,
                        zk::trace::Committed{zk::Zxid(1, std::uint32_t(each))}});
    recording.recordEvents(many);

    EXPECT_LE(recording.events().size(), Recording::kMostEvents);
    EXPECT_GT(recording.start(), Instant());
    EXPECT_EQ(recording.sceneAt(recording.start()).servers.at(1).state, ServerState::Standalone);
    EXPECT_EQ(recording.sceneAt(recording.end()).servers.at(1).zxid->counter(), Recording::kMostEvents + 1);
}

// Saving and loading a recording must not change any scene.
TEST(Recording, ASavedRecordingShowsTheSameScenes) {
    Simulated some(5);
    some.play("start 1 2 3");
    some.run(1500);
    some.recording.setLink({some.now, 1, 2, true});
    some.recording.note(some.at(300), "the last wait");
    some.crash(3);
    some.play("start 4 5");
    some.run(3000);

    const auto read =
        zk::recording::read(zk::recording::write(some.recording.toRecorded(some.now)), "class.jsonl");
    ASSERT_TRUE(read) << read.error().message();
    Recording later;
    later.begin(*read);

    EXPECT_TRUE(later.isOver());
    EXPECT_EQ(later.end(), some.recording.end());
    EXPECT_EQ(later.notes(), some.recording.notes());
    EXPECT_EQ(later.messages().size(), some.recording.messages().size());
    for (int ms = 0; ms <= 4500; ms += 7)
        ASSERT_EQ(later.sceneAt(some.at(ms)), some.scene(ms)) << ms << " ms";
}

// The recording starts when the lab already has a leader.
TEST(Recording, ARecordingThatBeginsWithALeaderIsSavedWithIt) {
    std::vector<zk::ensemble::ServerView> views(3);
    for (std::size_t each = 0; each < 3; ++each) {
        views[each].sid = Sid(each + 1);
        views[each].state = each == 1 ? ServerState::Leading : ServerState::Following;
        views[each].serving = true;
        views[each].epoch = 4;
        views[each].zxid = zk::Zxid(4, 9);
    }
    Recording first, later;
    first.begin(views, Simulated::at(5000));
    first.setLink({Simulated::at(5000), 1, 3, true});
    later.begin(first.toRecorded(Simulated::at(6000)));
    EXPECT_EQ(later.sceneAt(later.start()), first.sceneAt(first.start()));
    EXPECT_EQ(later.sceneAt(later.start()).predict().leader, 2);
}

TEST(Recording, NotesAreReplacedDeletedAndDiscardedWithTheirMoment) {
    Simulated one(1);
    one.run(1000);
    one.recording.note(one.at(700), "later");
    one.recording.note(one.at(200), "first");
    one.recording.note(one.at(200), "better");
    using Note = Recording::Note;
    EXPECT_EQ(one.recording.notes(), (std::vector<Note>{{one.at(200), "better"}, {one.at(700), "later"}}));
    one.recording.cutAfter(one.at(500));
    EXPECT_EQ(one.recording.notes(), (std::vector<Note>{{one.at(200), "better"}}));
    one.recording.note(one.at(200), "");
    EXPECT_TRUE(one.recording.notes().empty());
}

TEST(Recording, ALabKeepsItsElectionsWhenRoutineEventsFillIt) {
    Simulated three(3);
    three.recording.keepElections();
    three.play("start all");
    three.run(1000);
    three.crash(3);
    three.run(1000);
    const std::size_t steps = three.recording.elections().at(1).steps.size();
    Instant at = three.now;
    for (int batch = 0; batch < 100; ++batch) {
        at += std::chrono::seconds(1);
        three.recording.recordEvents(
            std::vector(1000, zk::trace::Event{at, {1}, 1, zk::trace::ClientConnected{7, {}}}));
        ASSERT_LE(three.recording.events().size(), Recording::kMaxLabEvents);
    }
    ASSERT_EQ(three.recording.elections().size(), 2U);
    EXPECT_EQ(three.recording.elections().at(1).steps.size(), steps);
}

TEST(Recording, ALabDiscardsItsOldestElectionsAtTheLimit) {
    Simulated three(3);
    three.recording.keepElections();
    Instant at{};
    for (std::size_t start = 0; start < Recording::kMaxLabEvents; ++start) {
        at += std::chrono::seconds(2);
        three.recording.recordEvents(
            {{at, {1}, 1, zk::trace::Started{}},
             {at, {1}, 1, zk::trace::StateChanged{zk::trace::ServerState::Looking, {}, 0, {}}}});
        ASSERT_LE(three.recording.events().size(), Recording::kMaxLabEvents);
    }
    EXPECT_LE(three.recording.elections().size(), zk::recording::ElectionIndex::kMostElections + 2);
    EXPECT_EQ(three.recording.elections().back().began, at);
}

TEST(Recording, AChangeOfTheMembersDoesNotAlterThePast) {
    Simulated three(3);
    three.play("start all");
    three.run(1000);
    std::vector<zk::ensemble::ServerView> servers = three.scene(1000).views();
    servers.emplace_back().sid = 4;
    three.recording.setServers(servers, three.at(1500));
    Recording saved;
    saved.begin(three.recording.toRecorded(three.at(2000)));
    for (const Recording* each : {&three.recording, &saved}) {
        EXPECT_EQ(each->sceneAt(three.at(1000)).voters(), 3);
        EXPECT_EQ(each->sceneAt(three.at(1500)).voters(), 4);
    }
}

TEST(EventAxis, ConvertsInBothDirections) {
    EventAxis axis(Simulated::at(10));
    for (const double event : {10.0, 11.0, 11.5, 211.5, 211.5, 60211.5})
        axis.add(Simulated::at(event));
    EXPECT_EQ(axis.at(Simulated::at(10)), 0);
    EXPECT_NEAR(axis.at(Simulated::at(11.5)), 1.5, 1e-9);
    EXPECT_LT(axis.at(Simulated::at(211.5)), 10) << "a silence of 200 ms";
    double last = -1;
    for (const double ms : {10.0, 10.3, 11.2, 50.0, 211.0, 212.0, 30000.0, 60300.0, 99999.0}) {
        const double place = axis.at(Simulated::at(ms));
        EXPECT_GT(place, last) << ms;
        EXPECT_NEAR(double((axis.momentAt(place) - Simulated::at(ms)).count()), 0, 1000) << ms;
        last = place;
    }
}

} // namespace
} // namespace viv::test
