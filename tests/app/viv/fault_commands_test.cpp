// Tests the fault commands of viv ensemble. interop.faults tests their effect on clients.
#include "program.h"

#include "viv/ensemble/fault_text.h"

#include <boost/json/serialize.hpp>
#include <gtest/gtest.h>

#include <filesystem>

namespace zk::viv {
namespace {

TEST(FaultCommands, InvalidArgumentsAreUsageErrors) {
    const Ran session = runViv({"ensemble", "expire", "xyz"});
    EXPECT_EQ(session.status, 2);
    EXPECT_NE(session.err.find("\"xyz\" is not a valid session ID"), std::string::npos) << session.err;
    EXPECT_EQ(runViv({"ensemble", "delay", "0x1", "600001"}).status, 2);
    EXPECT_EQ(runViv({"ensemble", "trace", "0x1", "--count", "0"}).status, 2);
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
    const ensemble::TracedRequest request{1, 2, {}, delay, "getData", "/\x1b[2J\xff", "OK", {}, false};
    for (const auto& object :
         {sessionsJson(sessions, faults), activeFaultsJson(faults, {{2, 1}}), requestJson(request, 0)})
        expectDocumentedFields(boost::json::serialize(object));
    EXPECT_NE(sessionsText(sessions, faults).find("stalled, latency 5 ms, jitter 5 ms"), std::string::npos);
    EXPECT_NE(sessionsText(sessions, faults).find("disconnected"), std::string::npos);
    EXPECT_EQ(
        faultsText(faults, {{2, 1}}),
        "Active faults (to end them, run viv ensemble clear-faults):\n"
        "  session 0x1: stalled, latency 5 ms, jitter 5 ms, the response to the next write will be lost\n"
        "  disk of server 1: each sync takes 5 ms longer\n"
        "  link from server 1 to server 2: delayed by 5 ms\n"
        "  link from server 2 to server 1: cut\n");
    EXPECT_EQ(boost::json::serialize(activeFaultsJson(faults, {{2, 1}})),
              R"({"sessions":[{"id":"0x1","faults":{"latencyMs":5,"jitterMs":5,"stalled":true,)"
              R"("loseNextReply":true}}],"slowDisks":[{"server":1,"delayMs":5}],)"
              R"("delayedLinks":[{"from":1,"to":2,"delayMs":5}],"cutLinks":[{"from":2,"to":1}]})");
    EXPECT_EQ(requestLine(request).find('\x1b'), std::string::npos);
}

TEST(FaultCommands, StatusShowsFaultsUntilTheyAreCleared) {
    const auto lab = std::filesystem::temp_directory_path() / ("viv_faults_" + std::to_string(freePort()));
    const auto run = [&](std::vector<std::string> words) {
        words.insert(words.begin(), "ensemble");
        words.insert(words.end(), {"--dir", lab.string()});
        return runViv(words);
    };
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
    EXPECT_EQ(run({"down"}).status, 0);
    std::filesystem::remove_all(lab);
}

} // namespace
} // namespace zk::viv
