// The transcripts of whole ensembles in virtual time, tests/transcripts/ensemble, and the script that plays
// them.
#include "sim/script.h"
#include "tests/transcript.h"

namespace zk::sim {
namespace {

using zk::test::Words;

class Player {
  public:
    void play(const std::string& verb, Words& words) {
        const std::string command = verb + words.rest();
        const auto told = script_.play(command);
        ASSERT_TRUE(told) << told.error().message();
        if (!told->empty()) trace_ += "  the client: " + *told + "\n";
        for (const std::string& fault : script_.faults())
            ADD_FAILURE() << command << ": " << fault;
    }
    std::string takeTrace() { return std::exchange(trace_, {}); }

  private:
    std::string trace_;
    Script script_{[this](const trace::Event& event) { trace_ += zk::test::traceLine(event); }};
};

class Transcript : public testing::TestWithParam<std::string> {};

TEST_P(Transcript, TellsTheExpectedTrace) {
    zk::test::expectTranscript<Player>("ensemble", GetParam());
}

INSTANTIATE_TEST_SUITE_P(Ensemble, Transcript, testing::ValuesIn(zk::test::transcripts("ensemble")),
                         [](const auto& chosen) { return chosen.param; });

TEST(Script, WhatIsNoCommandIsSaidWithWhatToWrite) {
    Script script([](const trace::Event&) {});
    EXPECT_NE(script.play("start all").error().message().find("must start with a line such as \"servers 3\""),
              std::string::npos);
    for (const char* command : {"servers", "servers 0", "servers 3 -1", "servers 1000", "servers three"})
        EXPECT_FALSE(script.play(command)) << command;
    ASSERT_TRUE(script.play("servers 3 1"));
    for (const char* command : {"", "sleep 1", "start", "start 5", "crash", "partition 0", "run long",
                                "cut 1", "mend 1 1", "pause x"})
        EXPECT_FALSE(script.play(command)) << command;
    EXPECT_NE(script.play("crash 5").error().message().find("server 5"), std::string::npos);
    ASSERT_TRUE(script.play("start all") && script.play("run 2000"));
    EXPECT_EQ(*script.play("create /a"), "created /a");
    EXPECT_NE(*script.play("create /a"), "created /a") << "it is there";
}

} // namespace
} // namespace zk::sim
