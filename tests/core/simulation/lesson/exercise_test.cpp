// Tests the rules of exercises, the built-in ones, and their check marks against the simulated servers.
#include "lesson/exercise.h"

#include "base/error_message.h"
#include "lesson/player.h"
#include "lesson/reader.h"
#include "lesson/shipped.h"
#include "local/lab.h"
#include "sim/sim_ensemble.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <random>

namespace zk::lesson {
namespace {

Lesson validExercise(std::string_view text) {
    Read made = read(text);
    for (const Fault& fault : made.faults)
        ADD_FAILURE() << fault.line << ": " << fault.what;
    return std::move(made.lesson);
}

std::vector<Shipped> shippedExercises() {
    std::vector<Shipped> found;
    for (const Shipped& each : shipped())
        if (read(each.text).lesson.exercise) found.push_back(each);
    return found;
}

class Exercises : public testing::TestWithParam<Shipped> {};

TEST_P(Exercises, AreSolvedWithAHundredSeedsAndNotByWaiting) {
    Lesson lesson = validExercise(GetParam().text);
    ASSERT_EQ(errorMessage(checkExercise(lesson, sim::openSimulation)), "");
    for (lesson.seed = 1; lesson.seed <= 100; ++lesson.seed)
        ASSERT_EQ(errorMessage(checkSolution(lesson, sim::openSimulation)), "") << "seed " << lesson.seed;
}

TEST_P(Exercises, AreSolvedOnRealServers) {
    EXPECT_EQ(errorMessage(checkSolution(validExercise(GetParam().text), local::openReal)), "");
}

TEST_P(Exercises, HaveHintsAndAnExplanationInBothLanguages) {
    const Exercise exercise = validExercise(GetParam().text).exercise.value();
    EXPECT_TRUE(exercise.fewest && !exercise.hints.empty());

    std::vector<Text> texts = exercise.hints;
    texts.insert(texts.end(), {exercise.title(), exercise.success});
    for (const Goal& goal : exercise.goals)
        texts.push_back(goal.text);
    for (const Text& text : texts)
        EXPECT_TRUE(!text.en.empty() && !text.zh.empty() && text.en != text.zh && text.en.size() <= 80)
            << text.en;
}

INSTANTIATE_TEST_SUITE_P(All, Exercises, testing::ValuesIn(shippedExercises()), [](const auto& test) {
    std::string name(test.param.name);
    std::ranges::replace(name, '-', '_');
    return name;
});

TEST(BuiltInCourse, EndsEachLessonWithAnExerciseAndHasTenInAll) {
    EXPECT_EQ(shippedExercises().size(), 10U);
    for (const Shipped& each : shipped().first(5))
        EXPECT_TRUE(validExercise(each.text).exercise) << each.name;
}

const std::string kReplaceLeader = R"(title: T
steps:
  - {title: Servers start, do: start all, until: [3 is LEADING, all serve]}
  - title: Replace the leader
    goals:
      - {text: First, when: 2 is LEADING}
      - {text: Second, when: 3 is FOLLOWING}
    allow: [crash, start, isolate, "A: create /x"]
)";

// Returns the goals met and the actions used, as in "1 2", or else the error.
std::string markOf(const std::vector<std::string>& lines, const std::string& text = kReplaceLeader) {
    const auto result = mark(validExercise(text), lines, sim::openSimulation);
    if (!result) return result.error().sentence().english();
    return std::to_string(result->goalsMet) + " " + std::to_string(result->actions);
}

TEST(Marking, MeetsGoalsInOrderAndKeepsThem) {
    EXPECT_EQ(markOf({}), "0 0");
    EXPECT_EQ(markOf({"crash 3"}), "1 1");
    EXPECT_EQ(markOf({"crash 3", "crash 2"}), "1 2");
    EXPECT_EQ(markOf({"crash 3", "start 3"}), "2 2");
}

TEST(Marking, CountsARefusedActionButNeitherAWaitNorAnActionAfterTheSuccess) {
    EXPECT_EQ(markOf({"start 1", "wait", "crash 3", "start 3", "crash 1"}), "2 3");
}

TEST(Marking, LetsATimeoutExpireOnlyDuringAWait) {
    EXPECT_EQ(markOf({"isolate 3"}), "0 1");
    EXPECT_EQ(markOf({"isolate 3", "wait"}), "1 1");
}

TEST(Marking, IgnoresTheBriefStatesOfAnElection) {
    EXPECT_EQ(markOf({"crash 3"},
                     "title: T\nsteps: [{title: S, setup: start all, goals: {text: G, when: nobody "
                     "is LEADING}}]"),
              "0 1");
}

TEST(Marking, FindsALogEntryAfterAnyNumberOfLaterWrites) {
    for (unsigned seed = 1; seed <= 10; ++seed) {
        std::mt19937 random(seed);
        const std::string text = "title: T\nseed: " + std::to_string(seed) + R"(
steps:
  - title: S
    setup: [start all, "A@3: create /x", "A: create /y"]
    goals:
      - {text: Keep it, when: [2 is CRASHED, 1 has logged /y, 1 has committed /y]}
      - {text: Lose it, when: 1 has not logged /y}
    allow: [crash, start, "A: set /x 1"]
)";
        std::vector<std::string> lines(10 + random() % 70, "A: set /x 1");
        lines.insert(lines.begin() + std::ptrdiff_t(random() % lines.size()), "crash 1");
        lines.insert(lines.end(), {"start 1", "crash 2"});
        EXPECT_EQ(markOf(lines, text), "1 " + std::to_string(lines.size())) << "seed " << seed;
    }
}

TEST(Marking, SeesAllOutputAndMessagesSinceThePreviousGoal) {
    for (unsigned seed = 1; seed <= 40; ++seed) {
        std::mt19937 random(seed);
        const std::vector<std::string> choices{"A: get /x", "wait", "A: set /x 1", "A: ls /"};
        std::vector<std::string> lines{"crash 1"};
        for (auto left = random() % 5; left > 0; --left)
            lines.push_back(choices[random() % choices.size()]);
        lines.emplace_back("start 1");
        const bool hasWritten = std::ranges::count(lines, "A: set /x 1") > 0;

        const auto meets = [&](const std::string& condition) {
            return markOf(lines, R"(title: T
steps:
  - title: S
    setup: [start all, "A@3: create /x", "B@2: get -w /x"]
    allow: [crash, start, "A: get /x", "A: set /x 1", "A: ls /"]
    goals:
      - {text: First, when: 1 is CRASHED}
      - {text: Second, when: [1 is FOLLOWING, )" +
                                     condition + "]}")
                .starts_with("2 ");
        };
        EXPECT_EQ(meets("B receives nothing"), !hasWritten) << testing::PrintToString(lines);
        EXPECT_EQ(meets("B receives NodeDataChanged"), hasWritten) << testing::PrintToString(lines);
        EXPECT_EQ(meets("3 has sent PROPOSAL to 2"), hasWritten) << testing::PrintToString(lines);
    }
}

// The model is a one-time watch on each path. Each notification for /config meets one goal.
TEST(Marking, CountsEachNotificationOnceAndOnlyForItsOwnPath) {
    const std::vector<std::string> paths{"/config", "/config", "/config/db", "/config-old"};
    const std::string text = R"(title: T
steps:
  - title: S
    setup: [start all, "A@3: create /config", "A: create /config/db", "A: create /config-old", "B@3: ls /"]
    allow: ["A: set /config 1", "A: set /config/db 1", "A: set /config-old 1",
            "B: get -w /config", "B: get -w /config/db", "B: get -w /config-old"]
    goals:
      - {text: First, when: B receives NodeDataChanged /config}
      - {text: Second, when: B receives NodeDataChanged /config}
      - {text: Third, when: B receives NodeDataChanged /config}
)";
    for (unsigned seed = 1; seed <= 40; ++seed) {
        std::mt19937 random(seed);
        std::vector<std::string> lines;
        bool isWatched = false;
        std::size_t notifications = 0;
        while (lines.size() < 12) {
            const std::string& path = paths[random() % paths.size()];
            const bool watches = random() % 2 == 0;
            lines.push_back(watches ? "B: get -w " + path : "A: set " + path + " 1");
            if (path == "/config" && std::exchange(isWatched, watches) && !watches) ++notifications;
        }
        EXPECT_EQ(mark(validExercise(text), lines, sim::openSimulation).value().goalsMet,
                  std::min<std::size_t>(notifications, 3))
            << testing::PrintToString(lines);
    }
}

TEST(Marking, LeavesAClientsLaterOutputForTheNextGoal) {
    const std::string text = R"(title: T
steps:
  - title: S
    setup: [start all, "A@3: create /x", "A: get -w /x"]
    allow: ["A: set -s /x 1"]
    goals:
      - {text: First, when: A receives NodeDataChanged}
      - {text: Second, when: A receives dataVersion = 1}
)";
    EXPECT_EQ(markOf({"A: set -s /x 1"}, text), "2 1");
}

TEST(Marking, AwardsAGoalThatRealServersHaveMetBetweenTwoActions) {
    Lesson attempt = validExercise("title: T\nsteps:\n- title: S\n  setup: start all\n"
                                   "  goals: [{text: G, when: 1 is CRASHED}]\n");
    const auto opened = local::openReal(attempt.simulation());
    Player player(attempt.seats, attempt.seed, *opened);
    player.play(attempt.steps.back());

    Step meanwhile;
    meanwhile.actions = {parseAction("crash 1", attempt.seats).value()};
    meanwhile.until = attempt.exercise.value().goals.front().when;
    player.play(meanwhile);
    ASSERT_TRUE(addTurn(attempt, "start 1"));
    EXPECT_EQ(player.play(attempt.steps.back()).goalsMet, 1U);
}

TEST(Marking, ComparesWholeValuesAndFields) {
    const auto receives = [](const std::string& words, const std::string& output) {
        const std::vector<TranscriptLine> transcript{{{}, "B", output, false}};
        return parseCondition("B receives " + words, {}).value().holds({{}, transcript});
    };
    EXPECT_FALSE(receives("1", "-1") || receives("5", "0.5") || receives("ratio=1", "ratio=1.5"));
    EXPECT_FALSE(receives("/config", "NodeDeleted /app/config"));
    EXPECT_FALSE(receives("dataVersion = 1", "dataVersion = 0\ndataLength = 1"));
    EXPECT_TRUE(receives("dataVersion = 1", "dataVersion = 1\ndataLength = 0"));
    EXPECT_TRUE(receives("n-0000000001", "Created /lock/n-0000000001") && receives("[a, b]", "[a, b]"));
    EXPECT_TRUE(receives("already exists /a", "Node already exists: /a"));
}

TEST(Marking, RejectsWhatTheExerciseDoesNotAllow) {
    for (const char* line : {"pause 3", "crash 2 3", "crash all", "isolate 2 3", "isolate all", "split 3",
                             "A: create /y", "A: cp -r / /copy", "create /x"})
        EXPECT_NE(markOf({line}).find("does not allow this action"), std::string::npos) << line;
    EXPECT_NE(markOf({"crash 3", "start 3", "crash 9"}).find("does not exist"), std::string::npos);
    EXPECT_EQ(markOf({"A: create /x"}), "0 1");
}

TEST(Marking, LimitsTheNumberOfTurns) {
    std::vector<std::string> lines(kMostTurns, "wait");
    EXPECT_EQ(markOf(lines), "0 0");
    lines.emplace_back("wait");
    EXPECT_NE(markOf(lines).find("limited to 100"), std::string::npos);
}

TEST(ExerciseCheck, NamesWhatIsWrong) {
    const auto problemOf = [](const std::string& text) {
        return errorMessage(checkExercise(validExercise(text), sim::openSimulation)).english();
    };
    EXPECT_EQ(problemOf(kReplaceLeader + "    solution: [crash 3, start 3]\n    fewest: 2\n"), "");
    for (const auto& [keys, problem] :
         {std::pair("", "The exercise has no solution"),
          {"    solution: crash 3\n", "The solution does not meet goal 2, “Second”"},
          {"    solution: [start 1, crash 3, start 3]\n", "The solution failed"},
          {"    solution: [crash 3, start 3]\n    fewest: 1\n", "The value of “fewest” is 1"}})
        EXPECT_TRUE(problemOf(kReplaceLeader + keys).starts_with(problem)) << problem;

    EXPECT_TRUE(
        problemOf("title: T\nsteps: [{title: S, setup: [start all, 'A: ls /', split 3], solution: crash "
                  "3, goals: {text: G, when: 2 is LEADING}}]")
            .starts_with("All goals are met without any action"));
}

TEST(ExerciseReader, ReportsEachMistakeAtItsLine) {
    for (const auto& [keys, problem] : {std::pair("    do: start 1\n", "cannot have “do”"),
                                        {"    solution: pause 3\n", "does not allow this action"},
                                        {"  - title: Later\n", "must be the last one"}}) {
        const std::vector<Fault> faults = read(kReplaceLeader + keys).faults;
        ASSERT_EQ(faults.size(), 1U) << keys;
        EXPECT_EQ(faults[0].line, 9);
        EXPECT_NE(faults[0].what.english().find(problem), std::string::npos) << faults[0].what;
    }
    for (const char* keys :
         {"hints: H", "goals: []", "goals: {text: G}", "goals: {text: G, when: []}",
          "goals: {text: G, when: 1 s has passed}", "goals: {text: G, when: A receives x}"})
        EXPECT_EQ(read("title: T\nsteps: [{title: S, " + std::string(keys) + "}]").faults.size(), 1U) << keys;
}

// A condition, and its meaning in terms of the servers themselves instead of their events.
struct TrueCondition {
    std::string line;
    std::function<bool(const std::vector<ensemble::ServerView>&)> holds;
    bool readsDisks = false;
};

TrueCondition randomCondition(std::mt19937& random, std::size_t servers) {
    using State = trace::ServerState;
    const std::size_t one = random() % servers, other = (one + 1 + random() % (servers - 1)) % servers;
    const std::string id = std::to_string(one + 1);
    const auto isIn = [&](State state) {
        return TrueCondition{id + " is " + std::string(name(state)),
                             [=](const auto& all) { return all[one].state == state; }};
    };
    const std::vector<TrueCondition> choices{
        isIn(State::Leading),
        isIn(State::Following),
        isIn(State::Looking),
        isIn(State::Crashed),
        {id + " serves",
         [=](const auto& all) { return all[one].serving && all[one].state != State::Paused; }},
        {"nobody is LEADING",
         [](const auto& all) {
             return std::ranges::count(all, State::Leading, &ensemble::ServerView::state) == 0;
         }},
        {id + " is ahead of " + std::to_string(other + 1),
         [=](const auto& all) { return all[one].zxid > all[other].zxid; }, true}};
    return choices[random() % choices.size()];
}

// Returns the servers with the last zxids on their disks. A running server reports only what it has applied,
// so this repeats the attempt and crashes them all.
std::vector<ensemble::ServerView> crashedAfter(Lesson attempt) {
    attempt.steps.emplace_back().actions = {parseAction("crash all", attempt.seats).value()};
    const auto opened = sim::openSimulation(attempt.simulation());
    Player player(attempt.seats, attempt.seed, *opened);
    for (const Step& step : attempt.steps)
        player.play(step);
    return opened->ensemble->view().servers;
}

TEST(Marking, AgreesWithTheServersAfterRandomActions) {
    std::size_t marks = 0;
    for (unsigned seed = 1; seed <= 60; ++seed) {
        std::mt19937 random(seed);
        const std::size_t servers = 3 + seed % 3;
        std::vector<TrueCondition> goals;
        std::string text =
            "title: T\nseed: " + std::to_string(seed) + "\nservers: " + std::to_string(servers) +
            "\nsteps:\n- title: S\n  setup: [start all, 'A@1+: create /x']\n  allow: [crash, start, "
            "pause, resume, isolate, reconnect, heal, 'A: set /x 1']\n  goals:\n";
        while (goals.size() < 6)
            text +=
                "  - {text: G, when: " + goals.emplace_back(randomCondition(random, servers)).line + "}\n";

        Lesson attempt = validExercise(text);
        const auto opened = sim::openSimulation(attempt.simulation());
        Player player(attempt.seats, attempt.seed, *opened);
        ASSERT_EQ(player.play(attempt.steps.back()).goalsMet, 0U);

        std::size_t expected = 0;
        for (int turn = 0; turn < 25 && expected < goals.size(); ++turn) {
            const std::string id = std::to_string(1 + random() % servers);
            const std::vector<std::string> lines{
                "crash " + id,   "start " + id, "start " + id, "pause " + id, "resume " + id,
                "isolate " + id, "heal all",    "A: set /x 1", "A: set /x 1", "wait"};
            ASSERT_TRUE(addTurn(attempt, lines[random() % lines.size()]));
            const StepResult played = player.play(attempt.steps.back());

            const auto isTrue = [&](const TrueCondition& goal) {
                return goal.holds(goal.readsDisks ? crashedAfter(attempt) : opened->ensemble->view().servers);
            };
            while (expected < goals.size() && isTrue(goals[expected]))
                ++expected;
            ASSERT_EQ(played.goalsMet, expected) << text << testing::PrintToString(linesOf(attempt));
        }
        ASSERT_EQ(mark(attempt, linesOf(attempt), sim::openSimulation).value().goalsMet, expected) << text;
        marks += expected;
    }
    EXPECT_GT(marks, 40U) << "The random actions must meet some goals.";
}

} // namespace
} // namespace zk::lesson
