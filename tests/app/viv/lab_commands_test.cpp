// Tests the commands of viv ensemble that control one server of a running lab.
#include "program.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace zk::viv {
namespace {

// The parameter is true if each server has its own process.
class LabCommands : public testing::TestWithParam<bool> {
  protected:
    void SetUp() override {
        std::vector<std::string> up{"up", "--servers", "3", "--client-port", "0", "--detach"};
        if (GetParam()) up.emplace_back("--processes");
        ASSERT_EQ(run(up).status, 0);
    }
    void TearDown() override {
        EXPECT_EQ(run({"down"}).status, 0);
        std::filesystem::remove_all(lab_);
    }
    Ran run(std::vector<std::string> words) const {
        words.insert(words.begin(), "ensemble");
        words.insert(words.end(), {"--dir", lab_.string()});
        return runViv(words);
    }
    // Returns the servers that are stopped or paused, such as "2 PAUSED".
    std::string inactive() const {
        const std::string status = run({"status"}).out;
        std::string found;
        for (const char* const sid : {"1", "2", "3"})
            for (const char* const state : {"STOPPED", "CRASHED", "PAUSED"})
                if (status.find(std::string("server ") + sid + "  " + state) != std::string::npos)
                    found += std::string(sid) + " " + state;
        return found;
    }
    std::string directory() const { return lab_.string(); }

  private:
    const std::filesystem::path lab_ =
        std::filesystem::temp_directory_path() / ("viv_commands_" + std::to_string(freePort()));
};

TEST_P(LabCommands, PauseResumeAndStopAffectOneServer) {
    EXPECT_EQ(run({"pause", "2"}).status, 0);
    EXPECT_EQ(inactive(), "2 PAUSED");
    EXPECT_EQ(run({"resume", "2"}).status, 0);
    EXPECT_EQ(inactive(), "");
    EXPECT_EQ(run({"pause", "3"}).status, 0);
    EXPECT_EQ(run({"resume", "all"}).status, 0);
    EXPECT_EQ(inactive(), "");
    EXPECT_EQ(run({"stop", "1"}).status, 0);
    EXPECT_EQ(inactive(), "1 STOPPED");

    EXPECT_EQ(run({"pause", "1"}).err, "Server 1 is not running.\n");
    EXPECT_EQ(run({"resume", "2"}).status, 1);
    EXPECT_EQ(run({"stop", "9"}).status, 1);
    EXPECT_EQ(run({"stop"}).status, 2) << "it never stops the whole lab";
    EXPECT_EQ(inactive(), "1 STOPPED");

    EXPECT_EQ(run({"start", "1"}).status, 0);
    EXPECT_EQ(inactive(), "");
}

TEST_P(LabCommands, TheAdviceBringsBackALabWithADamagedServer) {
    ASSERT_EQ(runViv({"shell", "--lab", directory(), "create", "/kept", "value"}).status, 0);
    ASSERT_EQ(run({"down"}).status, 0);
    EXPECT_EQ(runViv({"inspect", "check", directory()}).status, 0);
    std::ofstream(directory() + "/server2/data/version-2/currentEpoch") << "damage";

    const Ran check = runViv({"inspect", "check", directory()});
    EXPECT_EQ(check.status, 4);
    for (const char* const server : {"server1", "server2", "server3"})
        EXPECT_NE(check.out.find(server), std::string::npos) << check.out;
    const Ran json = runViv({"inspect", "check", directory(), "--json"});
    EXPECT_TRUE(json.out.starts_with(R"({"sound":false)")) << json.out;
    expectDocumentedFields(json.out);

    const Ran failed = run({"up", "--detach"});
    EXPECT_EQ(failed.status, 1);
    EXPECT_NE(failed.err.find("run: viv ensemble wipe 2 --lab "), std::string::npos) << failed.err;
    EXPECT_EQ(run({"wipe", "2"}).status, 0);
    ASSERT_EQ(run({"up", "--detach"}).status, 0);
    EXPECT_EQ(inactive(), "");
    EXPECT_EQ(runViv({"shell", "--lab", directory(), "get", "/kept"}).out, "value\n");
}

INSTANTIATE_TEST_SUITE_P(Processes, LabCommands, testing::Bool());

} // namespace
} // namespace zk::viv
