// Labs whose servers are processes of the real viv.
#include "tests/core/runtime/local/fault_scenarios.h"

#include "launch/boost_process.h"
#include "launch/process_server.h"
#include "storage/disk.h"

#include <csignal>
#include <fstream>

namespace zk::launch {
namespace {

using ensemble::LinkVerb;
using host::eventually;
using local::all;
using local::one;
using local::ServerState;
using local::Verb;

class ProcessLab : public testing::Test {
  protected:
    void start(int servers) {
        auto opened = local::openLab(local::options(directory, servers), {}, inProcesses(VIV_PROGRAM));
        ASSERT_TRUE(opened.has_value()) << opened.error().message();
        lab = std::move(opened->ensemble);
        watched = lab->subscribe(watching);
        ASSERT_EQ(all(*lab, Verb::Start), "");
        ASSERT_TRUE(eventually([&] { return lab->view().servers.front().serving; }));
    }
    // Returns the id of the process that uses this server's data, or 0 if there is none.
    long process(Sid sid) const {
        return storage::lockOwner(directory / ("lab/server" + std::to_string(sid) + "/data")).value_or(0);
    }
    ServerState state() const { return lab->view().servers.front().state; }
    std::string read(const std::string& path, Sid from = -1) {
        net::BlockingSession session(local::clientOf(*lab, from));
        const auto data = host::get(session, path);
        return data ? std::string(data->bytes.value_or("")) : data.error().message();
    }
    bool write(const std::string& path, const std::string& data) {
        net::BlockingSession session(local::clientOf(*lab));
        return local::createSoon(session, path, data);
    }

    host::Directory directory;
    local::EventWatcher watching;
    std::shared_ptr<ensemble::Ensemble> lab;
    ensemble::Subscription watched;
};

TEST_F(ProcessLab, AWriteOutlivesTheProcess) {
    start(1);
    const long first = process(1);
    EXPECT_NE(first, ::getpid());
    ASSERT_TRUE(write("/kept", "value"));
    ASSERT_EQ(one(*lab, Verb::Crash, 1), "");
    EXPECT_EQ(state(), ServerState::Crashed);
    EXPECT_TRUE(watching.record.toldOf(ServerState::Crashed)) << watching.record.text();
    EXPECT_NE(::kill(static_cast<pid_t>(first), 0), 0) << "it is still there";
    ASSERT_EQ(one(*lab, Verb::Start, 1), "");
    EXPECT_NE(process(1), first);
    EXPECT_EQ(read("/kept"), "value");
}

TEST_F(ProcessLab, AProcessThatSomebodyElseKillsIsSeenAndStartsAgain) {
    start(1);
    ASSERT_TRUE(write("/kept", "value"));
    ::kill(static_cast<pid_t>(process(1)), SIGKILL);
    EXPECT_TRUE(eventually([&] { return state() == ServerState::Crashed; }));
    EXPECT_EQ(lab->view().servers.front().problem, "The process of server 1 exited unexpectedly.");
    ASSERT_EQ(one(*lab, Verb::Start, 1), "");
    EXPECT_EQ(read("/kept"), "value");
}

TEST_F(ProcessLab, GrowsAndShrinksWithoutRestartingAProcess) {
    auto options = local::options(directory);
    options.tickTimeMs = 2000;
    lab = local::openLab(options, {}, inProcesses(VIV_PROGRAM))->ensemble;
    ASSERT_EQ(all(*lab, Verb::Start), "");
    const long third = process(3);
    local::expectResizingWithoutRestarts(*lab);
    EXPECT_EQ(process(3), third);
    EXPECT_NE(process(4), 0);
    EXPECT_FALSE(lab->view().servers.back().observer);
}

TEST_F(ProcessLab, SupportsAllFaults) {
    start(3);
    local::expectAllFaultsToWork(*lab);
}

TEST_F(ProcessLab, ATraceMarksTheGapThatAKilledProcessLeaves) {
    start(3);
    ASSERT_TRUE(local::isUp(*lab, 2));
    const std::string gap = "gap at server " + std::to_string(local::leader(*lab)) + "\n";
    EXPECT_EQ(local::traceOfCrashDuringWrite(*lab, gap), "getData / OK\n" + gap);
}

TEST_F(ProcessLab, PausesResumesAndStopsInOrder) {
    start(1);
    ASSERT_EQ(one(*lab, Verb::Pause, 1), "");
    EXPECT_EQ(state(), ServerState::Paused);
    ASSERT_EQ(one(*lab, Verb::Resume, 1), "");
    EXPECT_EQ(state(), ServerState::Standalone);
    EXPECT_EQ(one(*lab, Verb::Start, 1), "Server 1 is already running.");
    ASSERT_EQ(one(*lab, Verb::Stop, 1), "");
    EXPECT_EQ(state(), ServerState::Stopped);
    EXPECT_EQ(process(1), 0);
    EXPECT_FALSE(watching.record.toldOf(ServerState::Crashed)) << watching.record.text();
    EXPECT_EQ(one(*lab, Verb::Pause, 1), "Server 1 is not running.");
}

TEST_F(ProcessLab, TellsOfTransactionsWheneverSomebodyBeginsToListen) {
    start(1);
    net::BlockingSession session(local::clientOf(*lab));
    for (int round = 0; round < 2; ++round) {
        local::EventWatcher listener;
        const auto listening = lab->listenToTransactions(listener);
        EXPECT_TRUE(eventually([&] {
            return host::create(session, "/a", "", jute::CreateMode::PersistentSequential) &&
                   listener.record.has(
                       [](const trace::Event& event) { return event.is<trace::Committed>(); });
        }));
    }
}

TEST_F(ProcessLab, ReportsLoggedTransactions) {
    start(1);
    const auto listening = lab->listenToTransactions(watching);
    net::BlockingSession session(local::clientOf(*lab));
    EXPECT_TRUE(eventually([&] {
        return host::create(session, "/a", "", jute::CreateMode::PersistentSequential) &&
               watching.record.has([](const trace::Event& event) {
                   return event.is<trace::Logged>() && event.as<trace::Logged>()->path.starts_with("/a0");
               });
    }));
    ASSERT_EQ(one(*lab, Verb::Stop, 1), "");
    ASSERT_EQ(one(*lab, Verb::Advance, 1), "");
    EXPECT_TRUE(watching.record.says<trace::Logged>("create /only-on-1"));
}

TEST_F(ProcessLab, SaysWhyAServerCannotStart) {
    start(1);
    ASSERT_EQ(one(*lab, Verb::Stop, 1), "");
    const std::string file = directory / "lab/server1/zoo.cfg";
    std::filesystem::remove(file);
    EXPECT_NE(one(*lab, Verb::Start, 1).find(file), std::string::npos);
    EXPECT_EQ(state(), ServerState::Stopped);
    EXPECT_NE(lab->view().servers.front().problem.english().find(file), std::string::npos);
}

// Processes that start concurrently must not inherit each other's output pipe.
TEST_F(ProcessLab, AProcessThatEndsWithoutAWordIsSeenWhileOthersStart) {
    const std::string program = directory / "program", end = directory / "end";
    std::ofstream(program) << "#!/bin/sh\ncase \"$2\" in */server1/*) exit;; esac\n"
                           << "until [ -e '" << end << "' ]; do sleep 0.01; done\n";
    std::filesystem::permissions(program, std::filesystem::perms::owner_all);
    auto opened = local::openLab(local::options(directory), {}, inProcesses(program));
    ASSERT_TRUE(opened.has_value()) << opened.error().message();
    std::vector<std::future<std::string>> outcomes;
    for (const Sid sid : {1, 2, 3}) {
        const auto told = std::make_shared<std::promise<std::string>>();
        outcomes.push_back(told->get_future());
        opened->ensemble->act(Verb::Start, sid,
                              [told](const Sentence& problem) { told->set_value(problem.english()); });
    }
    EXPECT_TRUE(outcomes.front().wait_for(host::kPatience / 2) == std::future_status::ready);
    std::ofstream(end).close();
    for (auto& outcome : outcomes)
        EXPECT_NE(outcome.get().find("the process produced no output"), std::string::npos);
}

TEST_F(ProcessLab, AnotherLeadsWhereTheLeaderIsKilledOrCutOff) {
    start(3);
    ASSERT_TRUE(local::isUp(*lab, 2));
    ASSERT_TRUE(write("/kept", "value"));
    const Sid first = local::leader(*lab);
    ASSERT_EQ(one(*lab, Verb::Crash, first), "");
    ASSERT_TRUE(local::isUp(*lab, 1));
    ASSERT_TRUE(write("/later", "too"));
    ASSERT_EQ(one(*lab, Verb::Start, first), "");
    ASSERT_TRUE(local::isUp(*lab, 2));
    EXPECT_EQ(read("/kept", first), "value");
    EXPECT_EQ(read("/later", first), "too");

    const Sid second = local::leader(*lab);
    const auto changeAll = [&](LinkVerb verb) {
        for (Sid other = 1; other <= 3; ++other) {
            if (other == second) continue;
            EXPECT_EQ(local::link(*lab, verb, second, other), "");
            EXPECT_EQ(local::link(*lab, verb, other, second), "");
        }
    };
    changeAll(LinkVerb::Cut);
    EXPECT_TRUE(eventually([&] { return local::leader(*lab) > 0 && local::leader(*lab) != second; }));
    changeAll(LinkVerb::Heal);
    EXPECT_TRUE(local::isUp(*lab, 2));
}

TEST_F(ProcessLab, RunsInTheBackgroundUntilItIsToldToEnd) {
    const auto run = [&](std::vector<std::string> words) {
        words.insert(words.begin(), "ensemble");
        words.insert(words.end(), {"--dir", directory / "lab"});
        launch::process::child viv(launch::process::exe = VIV_PROGRAM, launch::process::args = words,
                                   launch::process::std_out > launch::process::null);
        viv.wait();
        return viv.exit_code();
    };
    EXPECT_EQ(run({"up", "--detach", "--processes", "--servers", "1", "--client-port", "0"}), 0);
    EXPECT_NE(process(1), 0);
    EXPECT_EQ(run({"down"}), 0);
    EXPECT_EQ(process(1), 0);
}

// The servers of `viv ensemble up --processes` exit even if their parent is killed without warning.
TEST_F(ProcessLab, NoProcessOutlivesItsParent) {
    launch::process::ipstream out;
    launch::process::child parent(
        launch::process::exe = VIV_PROGRAM,
        launch::process::args = std::vector<std::string>{"ensemble", "up", "--processes", "--json",
                                                         "--client-port", "0", "--dir", directory / "lab"},
        launch::process::std_out > out);
    std::string line;
    ASSERT_TRUE(std::getline(out, line)); // The servers have started.
    for (const Sid sid : {1, 2, 3}) {
        EXPECT_NE(process(sid), 0);
        EXPECT_NE(process(sid), parent.id());
    }
    parent.terminate();
    EXPECT_TRUE(eventually([&] { return process(1) + process(2) + process(3) == 0; }));
}

} // namespace
} // namespace zk::launch
