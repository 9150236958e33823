// Tests the parsing of actions and conditions, and the errors for invalid lines.
#include "lesson/acts.h"
#include "lesson/conditions.h"

#include <gtest/gtest.h>

namespace zk::lesson {
namespace {

using trace::ServerState;
using trace::Vote;

const Seats kFive{5, 1};

std::string problemOfAct(const std::string& line) {
    const auto act = parseAct(line, kFive);
    return act ? std::string() : act.error().message();
}

std::string problemOfCondition(const std::string& line) {
    const auto condition = parseCondition(line, kFive);
    return condition ? std::string() : condition.error().message();
}

TEST(Phrases, EveryExampleIsUnderstood) {
    for (const Form& form : actForms())
        EXPECT_EQ(problemOfAct(std::string(form.example)), "") << form.example;
    for (const Form& form : conditionForms())
        EXPECT_EQ(problemOfCondition(std::string(form.example)), "") << form.example;
}

TEST(Phrases, SayWhatIsWrong) {
    EXPECT_EQ(problemOfAct("start 7"),
              "Server 7 does not exist. The server IDs in this lesson range from 1 to 6.");
    EXPECT_EQ(problemOfAct("jump 1"),
              "Unknown action. Examples of valid actions are “start 1”, “cut 1 3” and “A: ls /”.");
    EXPECT_EQ(problemOfAct("A: create"), "create [-s] [-e] [-c] [-t ttl] path [data] [acl]");
    EXPECT_EQ(problemOfAct("A: history"),
              "The command “history” is available only in the interactive shell, not in a lesson.");
    for (const char* act : {"A: export / file", "A: import file", "A: diff / file", "A: srst"})
        EXPECT_TRUE(problemOfAct(act).ends_with("not in a lesson.")) << act;
    EXPECT_EQ(problemOfCondition("1 is SLEEPING"), "Unknown server state SLEEPING. Use LOOKING, FOLLOWING, "
                                                   "LEADING, OBSERVING, STOPPED, CRASHED or PAUSED.");
    EXPECT_EQ(problemOfCondition("1 is happy"),
              "Unknown condition. Examples of valid conditions are “3 is LEADING” and “1 and 2 vote for 3”.");
}

TEST(Phrases, ASplitCutsTheLinksBetweenTheTwoSides) {
    const auto act = parseAct("split 1 2", {3, 0});
    ASSERT_TRUE(act);
    const std::vector<ensemble::Link> expected{{1, 3}, {3, 1}, {2, 3}, {3, 2}};
    EXPECT_EQ(std::get<Act::OnLinks>(act->what).links, expected);
}

// Three of five servers vote for server 3. They have the same log, and server 5 has a longer one.
class Conditions : public testing::Test {
  protected:
    Conditions() {
        for (const Sid sid : kFive.all()) {
            ensemble::Seat seat;
            seat.observer = sid == 6;
            scene.seat(sid, seat);
        }
        for (const Sid sid : {1, 2, 3}) {
            scene.servers[sid].state = ServerState::Looking;
            scene.servers[sid].vote = Vote{3, Zxid(0x100000002), 4, 1};
            scene.servers[sid].zxid = Zxid(0x100000002);
        }
        scene.servers[5].zxid = Zxid(0x100000007);
    }
    bool holds(const std::string& line) const {
        const auto condition = parseCondition(line, kFive);
        return condition && condition->holds({scene, said, std::chrono::seconds(2)});
    }

    ensemble::ElectionScene scene;
    std::vector<Said> said{{{}, "A", "ls /config", true}, {{}, "B", "NodeDataChanged /config", false}};
};

TEST_F(Conditions, AreAskedOfTheServers) {
    for (const char* const line :
         {"1, 2 and 3 are LOOKING", "1 2 3 vote for 3", "3 has a majority", "nobody is LEADING",
          "1 is in round 4", "1 and 3 have the same log", "5 is ahead of 1, 2 and 3", "2 s have passed"})
        EXPECT_TRUE(holds(line)) << line;
    for (const char* const line :
         {"all are LOOKING", "1 votes for 2", "2 has a majority", "nobody has a majority",
          "nobody is LOOKING", "1 is in round 3", "1 and 5 have the same log", "1 is ahead of 5",
          "3 s have passed", "1 serves", "epoch is 1"})
        EXPECT_FALSE(holds(line)) << line;
}

TEST_F(Conditions, AreAskedOfWhatClientsWereTold) {
    EXPECT_TRUE(holds("B is told NodeDataChanged /config"));
    EXPECT_TRUE(holds("A is told nothing")) << "it has only typed";
    EXPECT_FALSE(holds("A is told /config"));
    EXPECT_FALSE(holds("B is told nothing"));
    EXPECT_FALSE(holds("B is told NodeDeleted"));
}

} // namespace
} // namespace zk::lesson
