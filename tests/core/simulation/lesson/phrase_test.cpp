// Tests the parsing of actions and conditions, and the errors for invalid lines.
#include "lesson/actions.h"
#include "lesson/conditions.h"

#include <gtest/gtest.h>

namespace zk::lesson {
namespace {

using trace::ServerState;
using trace::Vote;

const ServerCounts kFive{5, 1};

std::string problemOfAction(const std::string& line) {
    const auto action = parseAction(line, kFive);
    return action ? std::string() : action.error().message();
}

std::string problemOfCondition(const std::string& line) {
    const auto condition = parseCondition(line, kFive);
    return condition ? std::string() : condition.error().message();
}

TEST(Phrases, EveryExampleIsUnderstood) {
    for (const Form& form : actionForms())
        EXPECT_EQ(problemOfAction(std::string(form.example)), "") << form.example;
    for (const Form& form : conditionForms())
        EXPECT_EQ(problemOfCondition(std::string(form.example)), "") << form.example;
}

TEST(Phrases, SayWhatIsWrong) {
    EXPECT_EQ(problemOfAction("start 7"),
              "Server 7 does not exist. The server IDs in this lesson range from 1 to 6.");
    EXPECT_EQ(problemOfAction("jump 1"),
              "Unknown action. Examples of valid actions are “start 1”, “cut 1 3” and “A: ls /”.");
    EXPECT_EQ(problemOfAction("A: create"),
              "An argument is missing.\n"
              "create [-s] [-e] [-c] [-t ttl] [-p] [-b] [--no-check] path [data|-file file] [acl]");
    EXPECT_EQ(problemOfAction("A: history"),
              "The command “history” is available only in the interactive shell, not in a lesson.");
    EXPECT_EQ(problemOfCondition("1 is SLEEPING"), "Unknown server state SLEEPING. Use LOOKING, FOLLOWING, "
                                                   "LEADING, OBSERVING, STOPPED, CRASHED or PAUSED.");
    EXPECT_EQ(problemOfCondition("1 is happy"),
              "Unknown condition. Examples of valid conditions are “3 is LEADING” and “1 and 2 vote for 3”.");
}

TEST(Phrases, ALessonCannotReachLocalFilesOrOtherServers) {
    for (const char* action : {"A: export / file", "A: import file", "A: diff / file",
                               "A: reconfig -file a.cfg", "A@1: reconfig -s -file a.cfg"})
        EXPECT_NE(problemOfAction(action).find("can access local files"), std::string::npos) << action;
    // Check what a new shell command can reach before you add it to this list.
    std::string allowed;
    for (const shell::Spec& spec : shell::specs()) {
        std::string line = "A: " + std::string(spec.name);
        for (std::size_t each = 0; each < spec.least; ++each)
            line += " /a";
        if (problemOfAction(line).empty()) allowed += std::string(spec.name) + " ";
    }
    EXPECT_EQ(allowed,
              "addWatch addauth config create delete deleteall delquota get getAcl getAllChildrenNumber "
              "getEphemerals listquota ls quit reconfig removewatches set setAcl setquota stat sync whoami "
              "cp du find ");
}

TEST(Phrases, ASplitCutsTheLinksBetweenTheTwoSides) {
    const auto action = parseAction("split 1 2", {3, 0});
    ASSERT_TRUE(action);
    const std::vector<ensemble::Link> expected{{1, 3}, {3, 1}, {2, 3}, {3, 2}};
    EXPECT_EQ(std::get<Action::OnLinks>(action->what).links, expected);
}

TEST(Phrases, IsolateAndReconnectApplyToAllLinksOfEachServer) {
    for (const auto& [line, verb] :
         {std::pair("isolate 1 2", ensemble::LinkVerb::Cut), {"reconnect 1 2", ensemble::LinkVerb::Heal}}) {
        const auto action = std::get<Action::OnLinks>(parseAction(line, {3, 0}).value().what);
        EXPECT_EQ(action.verb, verb);
        EXPECT_EQ(ensemble::Links(action.links.begin(), action.links.end()),
                  (ensemble::Links{{1, 2}, {1, 3}, {2, 1}, {2, 3}, {3, 1}, {3, 2}}));
    }
}

// Three of five servers vote for server 3. They have the same log, and server 5 has a longer one.
class Conditions : public testing::Test {
  protected:
    Conditions() {
        for (const Sid sid : kFive.all()) {
            ensemble::Seat seat;
            seat.observer = sid == 6;
            scene.setSeat(sid, seat);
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
        return condition && condition->holds({scene, transcript, std::chrono::seconds(2), messages});
    }

    ensemble::ElectionScene scene;
    std::vector<Message> messages{{"COMMIT", 3, 1, false}, {"COMMIT", 3, 2, false}, {"COMMIT", 3, 1, true}};
    std::vector<TranscriptLine> transcript{{{}, "A", "ls /config", true},
                                           {{}, "B", "NodeDataChanged /config", false}};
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
    EXPECT_TRUE(holds("B receives NodeDataChanged /config"));
    EXPECT_TRUE(holds("A receives nothing"));
    EXPECT_FALSE(holds("B receives nothing"));
}

TEST_F(Conditions, TestMessages) {
    for (const char* const line : {"3 has sent COMMIT", "3 has sent COMMIT to 1 and 2",
                                   "1 has received COMMIT", "1 has received COMMIT from 3"})
        EXPECT_TRUE(holds(line)) << line;
    for (const char* const line : {"1 has sent COMMIT", "3 has sent ACK", "3 has sent COMMIT to all",
                                   "1 and 2 have received COMMIT", "1 has received COMMIT from 2"})
        EXPECT_FALSE(holds(line)) << line;
}

TEST_F(Conditions, TestLogs) {
    const ensemble::LogEntry created{Zxid(0x100000001), "create", "/a", 1, true};
    scene.servers[1].log.entries = {created};
    scene.servers[2].log.entries = {created, {Zxid(0x100000002), "setData", "/a", 1, false}};
    for (const char* const line :
         {"1 and 2 have logged /a", "3 and 4 have not logged /a", "1 has committed /a"})
        EXPECT_TRUE(holds(line)) << line;
    for (const char* const line :
         {"all have logged /a", "1 has logged /b", "2 and 3 have not logged /a", "2 has committed /a"})
        EXPECT_FALSE(holds(line)) << line;
}

} // namespace
} // namespace zk::lesson
