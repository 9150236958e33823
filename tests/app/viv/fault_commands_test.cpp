// Tests the fault commands of viv ensemble. interop.faults tests their effect on clients.
#include "program.h"

#include "viv/ensemble/fault_text.h"
#include "viv/ensemble/request_text.h"

#include <boost/json/serialize.hpp>
#include <gtest/gtest.h>

#include <filesystem>

namespace zk::viv {
namespace {

TEST(FaultCommands, InvalidArgumentsAreUsageErrors) {
    const Ran session = runViv({"ensemble", "expire", "xyz"});
    EXPECT_EQ(session.status, 2);
    EXPECT_NE(session.err.find("\"xyz\" is not a valid session ID"), std::string::npos) << session.err;
    EXPECT_EQ(runViv({"ensemble", "split"}).status, 2);
    EXPECT_EQ(runViv({"ensemble", "split", "1", "--off"}).status, 2);
    EXPECT_EQ(runViv({"ensemble", "delay", "0x1", "600001"}).status, 2);
    EXPECT_EQ(runViv({"ensemble", "trace", "0x1", "--count", "0"}).status, 2);
    EXPECT_EQ(runViv({"ensemble", "trace", "0x1", "--last", "5"}).status, 2);
}

TEST(FaultCommands, OutputIsDocumentedAndEscapesPaths) {
    const std::chrono::milliseconds delay(5);
    using ensemble::FaultKind;
    const ensemble::Faults faults{{FaultKind::Stall, 1},
                                  {FaultKind::Delay, 1, delay, delay},
                                  {FaultKind::LoseReply, 1},
                                  {FaultKind::SlowDisk, 1, delay},
                                  {FaultKind::DelayLink, 1, delay, {}, 2}};
    const std::vector<ensemble::LabSession> sessions{{1, 2, "127.0.0.1:9", delay, 3}, {2, {}, {}, delay, 0}};
    const ensemble::RequestRecord request{.op = jute::OpCode::GetData, .path = "/\x1b[2J\xff"};
    ensemble::EnsembleView view;
    view.faults = faults;
    view.cuts = {{2, 1}};

    for (const auto& object :
         {sessionsJson(sessions, faults), activeFaultsJson(view), requestJson(request, 0)})
        expectDocumentedFields(boost::json::serialize(object));

    EXPECT_NE(sessionsText(sessions, faults).find("stalled, latency 5 ms, jitter 5 ms"), std::string::npos);
    EXPECT_NE(sessionsText(sessions, faults).find("disconnected"), std::string::npos);
    EXPECT_EQ(
        faultsText(view, true),
        "Active faults (to end them, run viv ensemble clear-faults):\n"
        "  session 0x1: stalled, latency 5 ms, jitter 5 ms, the response to the next write will be lost\n"
        "  disk of server 1: each sync takes 5 ms longer\n"
        "  link from server 1 to server 2: delayed by 5 ms\n"
        "  link from server 2 to server 1: cut\n");

    EXPECT_EQ(boost::json::serialize(activeFaultsJson(view)),
              R"({"sessions":[{"id":"0x1","faults":{"latencyMs":5,"jitterMs":5,"stalled":true,)"
              R"("loseNextReply":true}}],"slowDisks":[{"server":1,"delayMs":5}],)"
              R"("delayedLinks":[{"from":1,"to":2,"delayMs":5}],"cutLinks":[{"from":2,"to":1}],)"
              R"("partition":[]})");
    EXPECT_EQ(requestLine(request).find('\x1b'), std::string::npos);
}

class FaultsOfALab : public testing::Test {
  protected:
    void TearDown() override {
        EXPECT_EQ(run({"down"}).status, 0);
        std::filesystem::remove_all(lab_);
    }
    std::string directory() const { return lab_.string(); }
    Ran run(std::vector<std::string> words) const {
        words.insert(words.begin(), "ensemble");
        words.insert(words.end(), {"--dir", lab_.string()});
        return runViv(words);
    }

  private:
    const std::filesystem::path lab_ =
        std::filesystem::temp_directory_path() / ("viv_faults_" + std::to_string(freePort()));
};

TEST_F(FaultsOfALab, ASplitIsListedAndEndedAsOneFault) {
    const std::string heading = "Active faults (to end them, run viv ensemble clear-faults):\n";
    ASSERT_EQ(run({"up", "--servers", "5", "--client-port", "0", "--detach"}).status, 0);
    EXPECT_NE(run({"split", "1", "6"}).err.find("Server 6 does not exist"), std::string::npos);
    EXPECT_EQ(run({"split", "1", "2", "3", "4", "5"}).status, 1);
    EXPECT_EQ(run({"faults"}).out, "No faults are active.\n");

    EXPECT_EQ(run({"split", "4", "2"}).status, 0);
    EXPECT_TRUE(
        run({"faults"})
            .out.starts_with(heading +
                             "  partition: servers 1, 3, 5 | 2, 4\n  link from server 1 to server 2: cut\n"));
    const std::string status = run({"status"}).out, json = run({"faults", "--json"}).out;
    EXPECT_NE(status.find("  partition: servers 1, 3, 5 | 2, 4\n"), std::string::npos) << status;
    EXPECT_NE(status.find("link cut"), std::string::npos) << status;
    EXPECT_NE(json.find(R"("cutLinks":[{"from":1,"to":2},{"from":1,"to":4},)"), std::string::npos) << json;
    EXPECT_NE(json.find(R"("partition":[[1,3,5],[2,4]])"), std::string::npos) << json;

    EXPECT_EQ(run({"cut", "1", "3"}).status, 0);
    EXPECT_EQ(run({"split", "--off"}).status, 0);
    EXPECT_EQ(run({"faults"}).out, heading + "  link from server 1 to server 3: cut\n");
}

TEST_F(FaultsOfALab, TheTraceShowsClientsThatHaveAlreadyLeft) {
    ASSERT_EQ(run({"up", "--servers", "1", "--client-port", "0", "--detach"}).status, 0);
    ASSERT_EQ(runViv({"shell", "--lab", directory(), "create", "-s", "/job-", "secret"}).status, 0);

    const Ran all = run({"trace", "--last", "100"});
    EXPECT_EQ(all.status, 0);
    for (const char* const part : {"  client 1  opened a new session ", "  client 1  create /job- ",
                                   " created /job-0000000000\n", "  client 1  closeSession "})
        EXPECT_NE(all.out.find(part), std::string::npos) << all.out;
    EXPECT_EQ(all.out.find("secret"), std::string::npos);

    EXPECT_TRUE(all.out.ends_with("\n" + run({"trace", "--last", "1"}).out));
    EXPECT_TRUE(
        run({"trace", "--count", "1", "--json"}).out.starts_with(R"({"type":"connected","client":1,)"));
}

TEST_F(FaultsOfALab, StatusShowsFaultsUntilTheyAreCleared) {
    ASSERT_EQ(run({"up", "--servers", "1", "--client-port", "0", "--detach"}).status, 0);
    EXPECT_EQ(run({"sessions", "--json"}).out, "{\"sessions\":[]}\n");
    const Ran unknown = run({"lose-reply", "ABC"});
    EXPECT_EQ(unknown.status, 1);
    EXPECT_NE(unknown.err.find("Session 0xabc does not exist"), std::string::npos) << unknown.err;
    EXPECT_EQ(run({"trace", "ABC"}).status, 1);
    EXPECT_EQ(run({"slow-disk", "1", "25"}).status, 0);
    EXPECT_NE(run({"status"}).out.find("disk of server 1: each sync takes 25 ms longer"), std::string::npos);
    EXPECT_NE(run({"status", "--json"}).out.find(R"("slowDisks":[{"server":1,"delayMs":25}])"),
              std::string::npos);
    EXPECT_EQ(run({"clear-faults"}).status, 0);
    EXPECT_EQ(run({"faults"}).out, "No faults are active.\n");
}

} // namespace
} // namespace zk::viv
