// Tests viv lesson by running the built program.
#include "program.h"

#include <boost/json/parse.hpp>

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace zk::viv {
namespace {

class LessonCommand : public testing::Test {
  protected:
    std::string write(const std::string& text) const {
        std::ofstream(file, std::ios::binary) << text;
        return file;
    }
    ~LessonCommand() override { std::filesystem::remove(file); }

    const std::string file =
        (std::filesystem::temp_directory_path() / ("viv_lesson_" + std::to_string(freePort()) + ".yaml"))
            .string();
};

const std::string kTwo =
    "title: Two\nservers: 2\nsteps:\n- {title: They start, do: start all, until: all serve}\n";

TEST_F(LessonCommand, ChecksAFile) {
    const Ran good = runViv({"lesson", "check", write(kTwo)});
    EXPECT_EQ(good.status, 0) << good.err;
    const Ran bad = runViv({"lesson", "check", write(kTwo + "end: 3 is LEADING\n")});
    EXPECT_EQ(bad.status, 1);
    EXPECT_EQ(bad.err, file + ":5: “3 is LEADING”: Server 3 does not exist. The server IDs in this lesson "
                              "range from 1 to 2.\n");
}

TEST_F(LessonCommand, PlaysALessonAndSaysWhatDidNotComeTrue) {
    const Ran good = runViv({"lesson", "run", "--times", "3", write(kTwo + "end: 2 is LEADING\n")});
    EXPECT_EQ(good.status, 0) << good.err;
    EXPECT_EQ(good.out, "3 of 3 runs passed\n");
    const Ran bad = runViv({"lesson", "run", write(kTwo + "end: 1 is LEADING\n")});
    EXPECT_EQ(bad.status, 1);
    EXPECT_EQ(bad.err, "The final check of the lesson failed. Unmet conditions: 1 is LEADING.\n");
}

TEST_F(LessonCommand, PointsToTheListWhereANameIsWrong) {
    const Ran ran = runViv({"lesson", "run", "tree-together"});
    EXPECT_EQ(ran.status, 1);
    EXPECT_EQ(ran.err, "No file or built-in lesson is named \"tree-together\". To list the built-in lessons, "
                       "run: viv lesson list\n");
}

TEST_F(LessonCommand, TellsProgramsInJson) {
    const Ran ran = runViv({"lesson", "run", "--json", write(kTwo)});
    ASSERT_EQ(ran.status, 0) << ran.err;
    const auto told = boost::json::parse(ran.out);
    EXPECT_TRUE(told.at("true").as_bool());
    EXPECT_EQ(told.at("steps").as_array().size(), 1U);
}

TEST_F(LessonCommand, AWarningDoesNotChangeTheExitStatus) {
    write(kTwo + "- {title: Q, question: {ask: Q, answers: [2, 1], right: 2, why: W}}\n");
    const Ran text = runViv({"lesson", "check", file});
    EXPECT_EQ(text.status, 0);
    EXPECT_TRUE(text.err.starts_with(file + ":5: warning: “right: 2” is a position")) << text.err;
    const Ran json = runViv({"lesson", "check", "--json", file});
    expectDocumentedFields(json.out);
    EXPECT_EQ(boost::json::parse(json.out).at("warnings").at(0).at("line").as_int64(), 5);
}

TEST_F(LessonCommand, ProvesAnExercise) {
    const std::string exercise = kTwo + "- {title: E, goals: {text: G, when: 2 is CRASHED}, solution: crash ";
    EXPECT_TRUE(
        runViv({"lesson", "check", write(exercise + "2}")}).out.ends_with("doing nothing does not.\n"));
    for (const char* command : {"check", "run"}) {
        const Ran ran = runViv({"lesson", command, write(exercise + "1}")});
        EXPECT_EQ(ran.status, 1);
        EXPECT_NE(ran.err.find("The solution does not meet goal 1"), std::string::npos) << ran.err;
    }
}

const std::string kAttempt =
    R"({"vivarium":"attempt","version":1,"exercise":"Read a stale value","actions":)";

TEST_F(LessonCommand, GradesTheActionsAndIgnoresAStatedResult) {
    const Ran solved = runViv(
        {"lesson", "grade", "stale-read", write(kAttempt + R"(["split 1","A: set /x new","B: get /x"]})")});
    EXPECT_EQ(solved.status, 0);
    EXPECT_EQ(solved.out, "RESULT    GOALS   ACTIONS  FILE\nsolved    2 of 2        3  " + file + "\n");

    const Ran forged = runViv({"lesson", "grade", "--csv", "stale-read",
                               write(kAttempt + R"(["B: get /x"],"result":"solved","reportedGoals":2})")});
    EXPECT_EQ(forged.status, 0);
    EXPECT_TRUE(forged.out.ends_with("\",unsolved,0,2,1,\"\"\r\n")) << forged.out;
}

TEST_F(LessonCommand, AcceptsOnlyTheWholeValueThatAGoalNames) {
    for (const std::string written : {"inactive", "active2", "not active"}) {
        const std::string set = "A: set /x '" + written + "'";
        const std::string actions = "[\"" + set + R"(", "B: get /x"])";
        const Ran ran = runViv({"lesson", "check",
                                write("title: Q\nsteps:\n- title: Q\n"
                                      "  setup: [start all, \"A@3: create /x 1\", \"B@3: ls /\"]\n"
                                      "  goals: [{text: Read it., when: B receives active}]\n"
                                      "  allow: " +
                                      actions + "\n  solution: " + actions + "\n")});
        const bool isMatch = written == "not active";
        EXPECT_EQ(ran.status, isMatch ? 0 : 1) << ran.err;
        EXPECT_EQ(ran.err.find("does not meet goal 1") == std::string::npos, isMatch) << ran.err;
    }
}

TEST_F(LessonCommand, MarksAnAttemptOnRealServersAsReported) {
    const Ran ran =
        runViv({"lesson", "grade", "stale-read", write(kAttempt + R"([],"goalsOnRealServers":2})")});
    EXPECT_EQ(ran.status, 0);
    EXPECT_TRUE(ran.out.ends_with("\nreported" + std::string(19, ' ') + file +
                                  ": Reported by the student, and not verified. Goals met: 2\n"))
        << ran.out;
}

TEST_F(LessonCommand, RejectsEachBadAttemptByItself) {
    const std::vector<std::pair<std::string, std::string>> cases{
        {kAttempt + "[", "damaged"},
        {kAttempt + "[7]}", "damaged"},
        {kAttempt + R"([],"goalsOnRealServers":3})", "damaged"},
        {kAttempt + "[\"" + std::string(5000, 'x') + "\"]}", "damaged"},
        {kAttempt + std::string(100'000, '['), "damaged"},
        {kAttempt + "[]}" + std::string(300'000, ' '), "limit"},
        {kAttempt + R"(["crash 1"]})", "does not allow"},
        {kAttempt + R"(["x\nsolved"]})", "x\\x0asolved"},
        {R"({"vivarium":"attempt","version":2})", "format version 2"},
        {R"({"vivarium":"attempt","version":1,"exercise":"Other"})", "another exercise, “Other”"},
        {R"({"vivarium":"recording","version":1})", "not a saved attempt"}};
    for (const auto& [text, problem] : cases) {
        const Ran ran = runViv({"lesson", "grade", "stale-read", write(text)});
        EXPECT_EQ(ran.status, 1);
        EXPECT_NE(ran.out.find(problem), std::string::npos) << ran.out;
    }

    const Ran both = runViv({"lesson", "grade", "stale-read", file + ".missing", write(kAttempt + "[]}")});
    EXPECT_EQ(both.status, 1);
    EXPECT_TRUE(both.out.ends_with("\nunsolved  0 of 2        0  " + file + "\n")) << both.out;
}

TEST_F(LessonCommand, WritesNoFormulaIntoCsv) {
    const Ran ran =
        runViv({"lesson", "grade", "--csv", "stale-read", "=1+1", write(kAttempt + R"(["x;=A1"]})")});
    EXPECT_NE(ran.out.find("\r\n\"'=1+1\",invalid,,2,,"), std::string::npos) << ran.out;
    EXPECT_NE(ran.out.find("x;'=A1"), std::string::npos) << ran.out;
}

TEST_F(LessonCommand, ListsTheLessons) {
    const std::string list = runViv({"lesson", "list"}).out;
    EXPECT_TRUE(list.starts_with("first-write                  "));
    EXPECT_TRUE(list.ends_with(" Reference\n"));
    EXPECT_NE(runViv({"lesson", "list", "--long"}).out.find("\nReference\n  logical-clock: "),
              std::string::npos);
}

TEST_F(LessonCommand, EscapesControlCharacters) {
    const Ran ran = runViv({"lesson", "run", write("title: T\nsteps:\n- title: \"\\e[2J\"\n")});
    EXPECT_NE(ran.out.find("\\x1b[2J"), std::string::npos) << ran.out;
}

} // namespace
} // namespace zk::viv
