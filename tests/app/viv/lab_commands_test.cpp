// Tests the commands of viv ensemble that control one server of a running lab.
#include "program.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/json/parse.hpp>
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
    EXPECT_NE(json.out.find(R"("assessment":{"outcome":"found")"), std::string::npos) << json.out;
    expectDocumentedFields(json.out);

    const Ran failed = run({"up", "--detach"});
    EXPECT_EQ(failed.status, 1);
    EXPECT_NE(failed.err.find("run: viv ensemble wipe 2 --lab "), std::string::npos) << failed.err;
    EXPECT_EQ(run({"wipe", "2"}).status, 0);
    ASSERT_EQ(run({"up", "--detach"}).status, 0);
    EXPECT_EQ(inactive(), "");
    EXPECT_EQ(runViv({"shell", "--lab", directory(), "get", "/kept"}).out, "value\n");
}

TEST_P(LabCommands, NoCommandContactsAnotherServerOnThePortOfAStoppedOne) {
    using boost::asio::ip::tcp;
    const std::string all(boost::json::parse(run({"status", "--json"}).out).at("connectString").as_string());
    const auto port = static_cast<std::uint16_t>(std::stoi(all.substr(all.find(':') + 1)));
    const auto printConnectString = [&] {
        return runViv({"ensemble", "run", "--lab", directory(), "--", "printenv", "ZOOKEEPER_CONNECT"}).out;
    };
    ASSERT_EQ(run({"kill", "1"}).status, 0);
    EXPECT_EQ(printConnectString(), all + "\n") << "the command may start the server again";

    boost::asio::io_context context;
    tcp::acceptor foreign(context, {boost::asio::ip::address_v4::loopback(), port});
    const auto expectNoContact = [&](std::vector<std::string> words, int status) {
        words.insert(words.begin() + (words[1] == "outage" || words[1] == "nodes" ? 2 : 1),
                     {"--lab", directory()});
        const Ran ran = runViv(words);
        EXPECT_EQ(ran.status, status) << words[0] << ": " << ran.out << ran.err;

        boost::system::error_code error;
        foreign.accept(error);
        EXPECT_EQ(error, boost::asio::error::would_block) << words[0] << " contacted the other server";
        return ran.out;
    };
    foreign.non_blocking(true);

    EXPECT_EQ(printConnectString(), all.substr(all.find(',') + 1) + "\n");
    for (int attempt = 0; attempt < 8; ++attempt) // Each session picks a random server.
        expectNoContact({"shell", "create", "-s", "/t", "x"}, 0);
    expectNoContact({"bench", "--rounds", "1", "--seconds", "0.01", "--warm-up", "0", "--keys", "1"}, 0);
    expectNoContact({"bench", "nodes", "--count", "1"}, 0);
    expectNoContact({"bench", "outage", "--seconds", "0.01"}, 0);
    const std::string report = expectNoContact({"health", "--json", "--interval", "0.05"}, 4);
    EXPECT_NE(report.find(R"("state":"DOWN")"), std::string::npos) << report;

    ASSERT_EQ(run({"stop", "all"}).status, 0);
    expectNoContact({"bench", "--rounds", "1"}, 1);
    expectNoContact({"health", "--interval", "0.05"}, 3);
}

INSTANTIATE_TEST_SUITE_P(Processes, LabCommands, testing::Bool());

} // namespace
} // namespace zk::viv
