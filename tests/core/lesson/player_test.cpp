// Tests that Player performs a lesson's actions on a simulated ensemble and reports unmet conditions.
#include "lesson/player.h"
#include "lesson/reader.h"
#include "sim/sim_ensemble.h"

#include <gtest/gtest.h>

namespace zk::lesson {
namespace {

Lesson lessonOf(const std::string& steps) {
    Read made = read("title: T\nsteps:\n" + steps);
    for (const Fault& fault : made.faults)
        ADD_FAILURE() << fault.line << ": " << fault.what;
    return std::move(made.lesson);
}

Story storyOf(const std::string& steps) {
    const Lesson lesson = lessonOf(steps);
    return play(lesson, *sim::openSimulation({.servers = lesson.seats.servers}));
}

const std::string kStart = "- {title: S, do: start all, until: all serve}\n";

Znodes znodesAfter(const Story& story, std::size_t lastStep) {
    Znodes znodes;
    for (std::size_t step = 0; step <= lastStep; ++step)
        for (const ZnodeChange& change : story.steps[step].znodeChanges)
            applyChange(znodes, change);
    return znodes;
}

std::vector<std::string> toldTo(const std::string& client, const Played& step) {
    std::vector<std::string> all;
    for (const Said& said : step.said)
        if (!said.typed && said.client == client) all.push_back(said.text);
    return all;
}

TEST(Player, SaysWhichConditionDoesNotHold) {
    const Story story =
        storyOf("- {title: One, do: start 1, until: [1 is LOOKING, 1 is LEADING], within: 2 s}\n");
    EXPECT_EQ(story.problem, "Step 1, “One”: Timed out after 2 s. Unmet conditions: 1 is LEADING.");
}

TEST(Player, SaysWhatWasRefused) {
    const Story story = storyOf(kStart + "- {title: Again, do: start 2}\n");
    EXPECT_EQ(story.problem, "Step 2, “Again”: “start 2”: Server 2 is already running.");
}

TEST(Player, AStepEndsAtTheMomentThatItWaitsFor) {
    const Story story = storyOf("- {title: S, do: start all, until: 3 has a majority}\n"
                                "- {title: T, until: 3 is LEADING}\n");
    ASSERT_FALSE(story.problem) << story.problem;
    const Duration lastWait = story.steps[1].until - story.steps[1].from;
    EXPECT_GT(lastWait, std::chrono::milliseconds(190));
    EXPECT_LT(lastWait, std::chrono::milliseconds(210));
}

TEST(Player, ClientsAreToldWhatTheyAskFor) {
    const Story story = storyOf(kStart + "- title: W\n"
                                         "  do:\n"
                                         "    - A: create /config old\n"
                                         "    - B@2: get -w /config\n"
                                         "    - A: set /config new\n"
                                         "  until: B is told NodeDataChanged /config\n");
    ASSERT_FALSE(story.problem) << story.problem;
    EXPECT_EQ(toldTo("B", story.steps[1]), (std::vector<std::string>{"old", "NodeDataChanged /config"}));
    EXPECT_EQ(story.steps[1].said.at(0).text, "create /config old");
}

TEST(Player, SeesTheZnodesWithTheirOwnersAndWatches) {
    const Story story = storyOf(
        kStart +
        "- {title: L, do: [A: create /locks all, A: create -e /locks/a, B: stat -w /locks/a, "
        "C: ls -w /locks, C: stat -w /later, C: get -w /never]}\n"
        "- {title: G, do: [A: quit], until: [B is told NodeDeleted, C is told NodeChildrenChanged]}\n");
    ASSERT_FALSE(story.problem) << story.problem;
    const Znode later{"/later", "", false, false, "", {"C"}};
    const Znodes held{
        later, {"/locks", "all", true, false, "", {"C"}}, {"/locks/a", "", true, true, "A", {"B"}}};
    EXPECT_EQ(znodesAfter(story, 0), Znodes());
    EXPECT_EQ(znodesAfter(story, 1), held);
    EXPECT_EQ(znodesAfter(story, 2), (Znodes{later, {"/locks", "all", true, false, "", {}}}));
}

TEST(Player, SeesNoZnodeThatIsNotCommitted) {
    const Story story = storyOf(
        kStart +
        "- {title: W, do: [A@3: ls /, split 3, A: create /half], until: 3 is LOOKING, within: 60 s}\n");
    ASSERT_FALSE(story.problem) << story.problem;
    EXPECT_TRUE(story.steps[1].znodeChanges.empty());
    EXPECT_EQ(znodesAfter(story, 1), Znodes());
}

// The classroom shows this zxid, and a lesson asks which server it will make the leader.
TEST(Player, ACrashedServerKeepsWhatItHasLoggedAndNotApplied) {
    const Story story = storyOf(
        kStart + "- {title: W, do: [A@3: ls /, split 3, A: create /half], until: 3 is ahead of 1 and 2}\n"
                 "- {title: C, do: crash all, until: [all are CRASHED, 3 is ahead of 1 and 2]}\n");
    EXPECT_FALSE(story.problem) << story.problem;
}

TEST(Player, AnEphemeralGoesWithItsSession) {
    const Story story = storyOf(kStart + "- title: L\n"
                                         "  do: [A: create -e /lock, B: stat -w /lock, A: quit]\n"
                                         "  until: B is told NodeDeleted /lock\n");
    EXPECT_FALSE(story.problem) << story.problem;
}

// Without a quorum, a request stays pending and its response arrives later.
TEST(Player, AnAnswerMayComeInALaterStep) {
    const Story story =
        storyOf(kStart + "- {title: A, do: [crash 1 2, A: create /x], until: A is told nothing}\n"
                         "- {title: B, do: start 1, until: A is told Created}\n");
    EXPECT_FALSE(story.problem) << story.problem;
}

TEST(Player, TellsWhichLinksWereCutAndWhen) {
    const Story story = storyOf("- {title: S, do: [cut 1 3, cut 3 1]}\n- {title: H, do: heal all}\n");
    ASSERT_FALSE(story.problem) << story.problem;
    ASSERT_EQ(story.steps[0].links.size(), 2U) << "the second time nothing changed";
    EXPECT_TRUE(story.steps[0].links[0].cut);
    ASSERT_EQ(story.steps[1].links.size(), 2U);
    EXPECT_FALSE(story.steps[1].links[0].cut);
}

TEST(Player, CanBeGivenUp) {
    const Lesson lesson = lessonOf("- {title: S, until: 1 is LEADING, within: 60 min}\n");
    Player player(lesson.seats, 1, *sim::openSimulation({}));
    player.giveUp();
    EXPECT_EQ(player.play(lesson.steps[0]).problem, "The lesson was cancelled.");
}

TEST(Player, DoesNothingMoreOnceItIsGivenUp) {
    const Lesson lesson = lessonOf("- {title: S, do: start 1, until: 1 is LOOKING}\n");
    const auto on = *sim::openSimulation({});
    Player player(lesson.seats, 1, on);
    player.giveUp();
    EXPECT_EQ(player.play(lesson.steps[0]).problem, "The lesson was cancelled.");
    EXPECT_EQ(on.ensemble->view().servers.at(0).state, trace::ServerState::Stopped);
}

} // namespace
} // namespace zk::lesson
