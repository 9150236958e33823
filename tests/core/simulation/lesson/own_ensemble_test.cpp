// Tests the exercise on a student's own servers with given poll results.
#include "lesson/own_ensemble.h"

#include "base/error_message.h"

#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

namespace zk::lesson {
namespace {

// Each letter is the state of one server.
OwnEnsemble::Servers polledAs(std::string_view letters) {
    using enum health::State;
    const std::map<char, health::State> states{{'D', Down},       {'L', Leading},    {'F', Following},
                                               {'S', Standalone}, {'N', NotServing}, {'P', NotResponding},
                                               {'U', Unknown}};
    OwnEnsemble::Servers servers;
    for (std::size_t index = 0; index < servers.size(); ++index)
        servers[index] = {static_cast<std::uint16_t>(2181 + index), states.at(letters[index])};
    return servers;
}

void expectAfterPolls(const std::vector<std::string_view>& polls, std::size_t goals,
                      const std::string& advice) {
    OwnEnsemble exercise;
    for (const std::string_view poll : polls)
        exercise.observe(polledAs(poll));
    EXPECT_EQ(exercise.goalsMet(), goals) << testing::PrintToString(polls);
    EXPECT_NE(exercise.advice().english().find(advice), std::string::npos) << exercise.advice();
}

TEST(OwnServers, MeetEachGoalInTurn) {
    expectAfterPolls({"FLD"}, 0, "Nothing listens on port 2183");
    expectAfterPolls({"FLN"}, 1, "port 2183 has no leader yet");
    expectAfterPolls({"FLF"}, 2, "Stop the leader, which is on port 2182");
    expectAfterPolls({"FLF", "NDN"}, 3, "port 2181 has no leader yet");
    expectAfterPolls({"FLF", "FDL"}, 4, "Start the server on port 2182 again");
    expectAfterPolls({"FLF", "FDL", "FFL"}, 5, "");
}

TEST(OwnServers, GetNoMarkForAnotherSequence) {
    expectAfterPolls({"SSS"}, 1, "port 2181 is standalone");
    expectAfterPolls({"NND"}, 0, "Nothing listens on port 2183");
    expectAfterPolls({"FLU"}, 0, "4lw.commands.whitelist");
    expectAfterPolls({"FLL"}, 1, "exactly one leader");
    expectAfterPolls({"FLF", "DLF", "FLF"}, 2, "Stop the leader");
    expectAfterPolls({"FLF", "NDD"}, 3, "Nothing listens on port 2183");
    expectAfterPolls({"FLF", "NDN", "FLF"}, 3, "leads again");
}

TEST(OwnServers, GetNoMarkThatPollingCannotDecide) {
    expectAfterPolls({"FLF", "FPL"}, 2, "Polling cannot decide whether that server is paused");
    expectAfterPolls({"FLF", "FFL"}, 2,
                     "polling cannot decide whether it was stopped. Stop the new leader, on port 2183");
    expectAfterPolls({"FLF", "FFL", "FLD", "FLF"}, 5, "");
}

TEST(OwnServers, KeepTheirMarksAfterAnErrorButNotOnOtherPorts) {
    OwnEnsemble exercise;
    OwnEnsemble::Servers servers = polledAs("FFL");
    exercise.observe(servers);
    exercise.observe(makeError(Sentence::data("Invalid file.")));
    EXPECT_EQ(exercise.goalsMet(), 2U);
    EXPECT_EQ(exercise.advice().english(), "Invalid file.");

    servers[2] = {2999, health::State::Down};
    exercise.observe(servers);
    EXPECT_EQ(exercise.goalsMet(), 0U) << "A mistyped port is not a stopped leader.";
}

TEST(OwnServers, AreExplainedByTheirFiles) {
    OwnEnsemble::Servers correct = polledAs("FLD");
    for (Sid sid = 1; health::LocalServer & server : correct) {
        config::ServerConfig& config = server.config.emplace();
        config.dataDir = "data" + std::to_string(sid);
        config.self = sid++;
        config.servers = {{1, {}}, {2, {}}, {3, {}}};
    }
    const auto adviceAfter = [&](const auto& change) {
        OwnEnsemble::Servers servers = correct;
        change(servers[2]);
        OwnEnsemble exercise;
        exercise.observe(servers);
        EXPECT_EQ(exercise.goalsMet(), 0U);
        return exercise.advice().english();
    };

    EXPECT_TRUE(adviceAfter([](health::LocalServer&) {}).starts_with("Nothing listens on port 2183"));
    EXPECT_EQ(adviceAfter([](health::LocalServer& server) { server.config.value().self = 2; }),
              "Duplicate myid: data2/myid and data3/myid both contain 2. Give each server its own ID.");
    EXPECT_TRUE(adviceAfter([](health::LocalServer& server) {
                    server.config.value().dataDir = "data1";
                }).ends_with("its own directory."));
    EXPECT_TRUE(adviceAfter([](health::LocalServer& server) {
                    server.config.value().servers.erase(1);
                }).ends_with("in all three files."));
    EXPECT_TRUE(adviceAfter([&](health::LocalServer& server) {
                    server = correct[0];
                }).ends_with("its own clientPort."));
}

} // namespace
} // namespace zk::lesson
