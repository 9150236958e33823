// Programs in the foreground, and how they end on a signal.
#include "program.h"

#include "launch/boost_process.h"
#include "recording/file.h"

#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>
#include <gtest/gtest.h>

#include <algorithm>
#include <csignal>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <string>
#include <vector>

#ifndef _WIN32

namespace zk::viv {

namespace fs = std::filesystem;
namespace process = zk::launch::process;

namespace {

class Foreground : public testing::TestWithParam<int> {
  protected:
    Foreground() : folder(fs::temp_directory_path() / ("viv_foreground_" + std::to_string(freePort()))) {
        fs::create_directories(folder);
    }
    ~Foreground() override { fs::remove_all(folder); }

    // Starts viv, reads until a line holds `sign`, does `meanwhile`, signals it, and gives its exit status
    // and the rest of its words.
    Ran signalAt(const std::vector<std::string>& arguments, const std::string& sign,
                 const std::function<void()>& meanwhile = {}) {
        process::ipstream out;
        process::child child(process::exe = VIV_PROGRAM, process::args = arguments, process::std_out > out);
        std::string line, words;
        while (std::getline(out, line) && line.find(sign) == std::string::npos)
            words += line + "\n";
        EXPECT_NE(line.find(sign), std::string::npos) << words;
        if (meanwhile) meanwhile();
        ::kill(child.id(), GetParam());
        while (std::getline(out, line))
            words += line + "\n";
        child.wait();
        return {child.exit_code(), words, {}};
    }
    fs::path folder;
};

} // namespace

TEST_P(Foreground, AServerStopsCleanly) {
    const fs::path file = folder / "zoo.cfg";
    std::ofstream(file) << "dataDir=" << (folder / "data").string()
                        << "\nclientPort=0\nclientPortAddress=127.0.0.1\n";
    const Ran ran = signalAt({"server", "run", file.string()}, "is listening for clients on port");
    EXPECT_EQ(ran.status, 0);
    EXPECT_NE(ran.out.find("Stopped"), std::string::npos) << ran.out;
}

TEST_P(Foreground, AnEnsembleTellsItsStatesAndStopsCleanly) {
    const Ran ran = signalAt(
        {"ensemble", "up", "--dir", (folder / "lab").string(), "--client-port", "0", "--servers", "3"},
        "serving clients");
    EXPECT_EQ(ran.status, 0);
    EXPECT_NE(ran.out.find("Connect to 127.0.0.1:"), std::string::npos) << ran.out;
    EXPECT_TRUE(ran.out.ends_with("Stopped\n")) << ran.out;
}

TEST_P(Foreground, AnEnsembleInMemoryTellsAProgramWhereItIs) {
    const Ran ran = signalAt({"ensemble", "up", "--memory", "--client-port", "0", "--servers", "1", "--json"},
                             "\"connectString\":\"127.0.0.1:");
    EXPECT_EQ(ran.status, 0);
    EXPECT_EQ(ran.out, "") << "nothing but the line";
}

TEST_P(Foreground, ALabIsRecordedWhileItElectsAnotherLeader) {
    const std::string lab = (folder / "lab").string(), file = (folder / "election.jsonl").string();
    const auto ask = [&lab](std::vector<std::string> words) {
        words.insert(words.begin(), "ensemble");
        words.insert(words.end(), {"--dir", lab});
        return runViv(words);
    };
    const auto leader = [&]() -> std::int64_t {
        const auto view = boost::json::parse(ask({"status", "--json"}).out);
        for (const auto& server : view.at("servers").as_array())
            if (server.at("state").as_string() == "LEADING" && server.at("serving").as_bool())
                return server.at("sid").as_int64();
        return 0;
    };
    ASSERT_EQ(ask({"up", "--detach", "--client-port", "0", "--tick-time", "200"}).status, 0);
    const std::int64_t first = leader();
    std::int64_t second = 0;
    const Ran ran = signalAt({"ensemble", "record", file, "--dir", lab}, "on 3 servers", [&] {
        EXPECT_EQ(ask({"cut", "1", "2"}).status, 0);
        EXPECT_EQ(ask({"heal", "1", "2"}).status, 0);
        EXPECT_EQ(ask({"kill", std::to_string(first)}).status, 0);
        while (second == 0)
            second = leader();
    });
    EXPECT_EQ(ran.status, 0);
    EXPECT_NE(ran.out.find("Saved the recording to " + file), std::string::npos) << ran.out;
    const auto recorded = recording::open(file);
    ASSERT_TRUE(recorded) << recorded.error().message();
    EXPECT_EQ(recorded->servers.at(std::size_t(first - 1)).state, trace::ServerState::Leading);
    const auto& events = recorded->events;
    EXPECT_TRUE(std::any_of(events.begin(), events.end(), [&](const trace::Event& event) {
        const auto* const decided = event.as<trace::ElectionDecided>();
        return decided != nullptr && event.server == second && decided->vote.leader == second;
    }));
    EXPECT_EQ(ask({"down"}).status, 0);
}

TEST_P(Foreground, ARecordingContainsTheServersThatAreAddedMeanwhile) {
    const std::string lab = (folder / "lab").string(), file = (folder / "members.jsonl").string();
    ASSERT_EQ(runViv({"ensemble", "up", "--detach", "--client-port", "0", "--dir", lab}).status, 0);
    const Ran ran = signalAt({"ensemble", "record", file, "--dir", lab}, "on 3 servers",
                             [&] { EXPECT_EQ(runViv({"ensemble", "add-server", "--dir", lab}).status, 0); });
    EXPECT_EQ(ran.status, 0);
    EXPECT_EQ(runViv({"ensemble", "down", "--dir", lab}).status, 0);
    const auto recorded = recording::open(file);
    ASSERT_TRUE(recorded) << recorded.error().message();
    EXPECT_EQ(recorded->servers.size(), 3U);
    ASSERT_FALSE(recorded->members.empty());
    EXPECT_EQ(recorded->members.back().seats.size(), 4U);
}

TEST(Recording, IsRefusedBeforeItBeginsWhereItCannotBeWritten) {
    const fs::path folder = fs::temp_directory_path() / ("viv_recording_" + std::to_string(freePort()));
    const std::string lab = (folder / "lab").string();
    ASSERT_EQ(
        runViv({"ensemble", "up", "--detach", "--servers", "1", "--client-port", "0", "--dir", lab}).status,
        0);
    const Ran ran = runViv({"ensemble", "record", (folder / "none/x.jsonl").string(), "--dir", lab});
    EXPECT_EQ(ran.status, 1);
    EXPECT_NE(ran.err.find("none/x.jsonl"), std::string::npos) << ran.err;
    EXPECT_EQ(runViv({"ensemble", "down", "--dir", lab}).status, 0);
    fs::remove_all(folder);
}

INSTANTIATE_TEST_SUITE_P(Signals, Foreground, testing::Values(SIGINT, SIGTERM));

} // namespace zk::viv

#endif
