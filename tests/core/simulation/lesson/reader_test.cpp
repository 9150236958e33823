// Tests reading lesson files, and the errors for invalid ones.
#include "lesson/reader.h"

#include <gtest/gtest.h>

namespace zk::lesson {
namespace {

const std::string kGood = "title: {en: Two, zh: 两台}\n"
                          "servers: 2\n"
                          "steps:\n"
                          "  - title: They start\n"
                          "    do:\n"
                          "      - start all\n"
                          "      - A: create -e /lock \"a b\"\n"
                          "    until: 2 is LEADING\n"
                          "    within: 5 s\n"
                          "    question: {ask: Who?, answers: [1, 2], right: 2, why: It is larger.}\n"
                          "end: [A is told Created]\n";

// Returns each error in the form "4: message".
std::vector<std::string> faultsOf(const std::string& text) {
    std::vector<std::string> all;
    for (const Fault& fault : read(text).faults)
        all.push_back(std::to_string(fault.line) + ": " + fault.what.english());
    return all;
}

std::string with(const std::string& text, const std::string& instead) {
    std::string changed = kGood;
    return changed.replace(changed.find(text), text.size(), instead);
}

using Faults = std::vector<std::string>;

TEST(Reader, ReadsALesson) {
    const Read made = read(kGood);
    ASSERT_TRUE(made.faults.empty()) << made.faults[0].what;
    const Lesson& lesson = made.lesson;
    EXPECT_EQ(lesson.title.in(true), "两台");
    EXPECT_EQ(lesson.seats.servers, 2);
    const Step& step = lesson.steps.at(0);
    EXPECT_EQ(step.title.in(true), "They start") << "there is no Chinese";
    ASSERT_EQ(step.actions.size(), 2U);
    const auto& action = std::get<Action::ByClient>(step.actions[1].what);
    EXPECT_EQ(action.client, "A");
    EXPECT_EQ(action.command.arguments, (std::vector<std::string>{"/lock", "a b"}));
    EXPECT_EQ(step.until.at(0).line, "2 is LEADING");
    EXPECT_EQ(step.within, std::chrono::seconds(5));
    ASSERT_TRUE(step.question);
    EXPECT_EQ(step.question->right, 1U);
}

TEST(Reader, ReadsWhatAStepShows) {
    const Read made =
        read("title: T\ngroup: {en: Locks, zh: 锁}\nsteps:\n"
             "- {title: S, do: [A: ls /], show: timeline, messages: [VOTE, TRUNC], labels: {A: waits}}\n"
             "- {title: T, question: {ask: Q, answers: [a, b, c], right: B, why: W}}\n"
             "- {title: U, do: advance 1}\n"
             "- {title: V, until: 1 has sent VOTE}\n");
    ASSERT_TRUE(made.faults.empty()) << made.faults[0].what;
    const std::vector<Step>& steps = made.lesson.steps;
    EXPECT_EQ(made.lesson.group.zh, "锁");
    EXPECT_EQ(steps[0].view, View::Timeline);
    EXPECT_EQ(steps[0].messages, (std::vector<std::string>{"VOTE", "TRUNC"}));
    EXPECT_EQ(steps[0].labels.at("A").en, "waits");
    EXPECT_EQ(steps[1].view, View::Timeline);
    EXPECT_EQ(steps[1].question->right, 1U);
    EXPECT_EQ(steps[2].view, View::Logs);
    EXPECT_EQ(steps[3].view, View::Votes);
}

TEST(Reader, RejectsHoldersThatAreNotClients) {
    for (const std::string value : {"B", "[A, B]", "{A: yes}", "[[A]]"})
        EXPECT_EQ(read("title: T\nsteps: [{title: S, do: [A: ls /], holders: " + value + "}]").faults.size(),
                  1U)
            << value;
}

TEST(Reader, TakesFilesAsEditorsSaveThem) {
    std::string windows = "\xEF\xBB\xBF";
    for (const char each : kGood)
        windows += each == '\n' ? std::string("\r\n") : std::string(1, each);
    const Read made = read(windows);
    EXPECT_TRUE(made.faults.empty());
    EXPECT_EQ(made.lesson.title.en, "Two");
    EXPECT_EQ(made.lesson.steps.at(0).actions.at(0).line, "start all");
}

TEST(Reader, FindsEverythingThatIsWrong) {
    EXPECT_EQ(
        faultsOf(with("start all", "start 3").replace(0, 5, "titel")),
        (Faults{"1: Unknown key “titel”. Did you mean “title”?",
                "6: “start 3”: Server 3 does not exist. The server IDs in this lesson range from 1 to 2."}));
    EXPECT_EQ(faultsOf(with("servers: 2", "servers: 20")),
              (Faults{"2: The value of “servers” must be an integer from 1 to 9."}));
    EXPECT_EQ(faultsOf(with("5 s", "soon")), (Faults{"9: The value of “within” must be a duration of at most "
                                                     "one hour, such as 200 ms, 5 s or 2 min."}));
    EXPECT_EQ(faultsOf(with("right: 2", "right: 3")),
              (Faults{"10: The value of “right” must be a letter from A to B, or a number from 1 to 2."}));

    EXPECT_EQ(faultsOf(with("end: [A", "end: [B")),
              (Faults{"11: “B is told Created”: Client B has not run any command yet. First add an action "
                      "such as “B: ls /”."}));
    EXPECT_EQ(faultsOf(with("- start all", "- A: ls /\n      - A@2: ls /")),
              (Faults{"7: “A@2: ls /”: Client A is already connected. To use server 2, specify it in the "
                      "client's first command."}));
    EXPECT_EQ(faultsOf(with("- start all", "- A: quit\n      - A@2: ls /")), Faults());

    EXPECT_EQ(faultsOf(kGood + "servers: 2\n"),
              (Faults{"12: Duplicate key “servers”. Remove one of the two entries."}));
    EXPECT_TRUE(faultsOf("a word").at(0).starts_with("1: Expected “key: value” pairs. "));
}

TEST(Reader, ReadsHowTheServersElect) {
    EXPECT_FALSE(read(kGood).lesson.simulation().olderElection);
    EXPECT_FALSE(read("election: fast\n" + kGood).lesson.olderElection);
    const Read older = read("election: older\n" + kGood);
    EXPECT_TRUE(older.faults.empty());
    EXPECT_TRUE(older.lesson.simulation().olderElection);
    EXPECT_EQ(older.lesson.simulation().servers, 2);
    EXPECT_EQ(faultsOf("election: paxos\n" + kGood),
              (Faults{"1: The value of “election” must be one of: fast, older."}));
}

TEST(Reader, SaysWhereATextIsNoYaml) {
    EXPECT_EQ(faultsOf(with("servers: 2", "servers：2")),
              (Faults{"2: Invalid YAML: ： is a full-width character; replace it with :."}));
    for (const char* text : {"title:\u00a0T\nservers: 2\n", "servers: 2\ntitle:\u00a0T\nsteps: []\n"})
        EXPECT_NE(faultsOf(text).at(0).find("no-break space"), std::string::npos) << faultsOf(text).at(0);
    EXPECT_TRUE(faultsOf(with("[1, 2]", "[1, 2")).at(0).starts_with("10: Invalid YAML"));

    EXPECT_EQ(faultsOf("title: \xC4\xE3\xBA\xC3\n"),
              (Faults{"0: The file is not valid UTF-8 text. Save it as UTF-8."}));
    EXPECT_EQ(faultsOf(std::string(20'000, '[')),
              (Faults{"0: The file contains too many brackets. The limit is 10000."}));
    EXPECT_EQ(faultsOf("title: T\nsteps: [&a {title: S}, *a]\n"),
              (Faults{"2: YAML anchors and aliases are not supported. Write out the "
                      "repeated content."}));
    EXPECT_EQ(faultsOf(""), (Faults{"0: The file is empty. A lesson needs the keys “title” and “steps”."}));
    EXPECT_EQ(faultsOf("```yaml\n" + kGood),
              (Faults{"1: Invalid YAML: this line is a Markdown code fence. Remove it."}));

    EXPECT_EQ(
        faultsOf(with("- start all", "- start 1\n       - start 2\n      - start 1")),
        (Faults{"7: Invalid YAML: the indentation of this line is wrong. Spaces found: 7; expected: 6."}));
    EXPECT_TRUE(faultsOf(with("- start all", "- start 1\n      start 2")).at(0).find("starts on line 7)") !=
                std::string::npos);
}

TEST(Reader, ListsOnlyTheFirstErrors) {
    std::string steps;
    for (int each = 0; each < 1000; ++each)
        steps += "- {title: S, do: jump 1}\n";
    const Faults faults = faultsOf("title: T\nsteps:\n" + steps);
    ASSERT_EQ(faults.size(), 101U);
    EXPECT_EQ(faults.back(), "0: The file has more errors. Only the first 100 are listed.");
}

TEST(Reader, SaysWhatIsWrongWithAFile) {
    const Read made = readFile("/nowhere/a.yaml");
    ASSERT_EQ(made.faults.size(), 1U);
    EXPECT_EQ(
        made.faults[0].what,
        "Cannot read /nowhere/a.yaml: No such file or directory. Check the path and the file's permissions.");
}

} // namespace
} // namespace zk::lesson
