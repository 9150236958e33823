// Tests how the processes that host servers react to signals, and to an output that fails.
#ifndef _WIN32

#include "server_fixture.h"

#include "launch/boost_process.h"

#include <gtest/gtest.h>

#include <chrono>
#include <csignal>
#include <fstream>
#include <functional>
#include <iterator>
#include <string>
#include <thread>
#include <vector>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace zk::viv {
namespace {

class ServerProcess : public ServerCommands {
  protected:
    static std::string textIn(const std::string& path) {
        std::ifstream file(path);
        return {std::istreambuf_iterator<char>(file), {}};
    }
    static bool becomesTrue(const std::function<bool()>& condition) {
        const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(60);
        while (!condition()) {
            if (std::chrono::steady_clock::now() > deadline) return false;
            std::this_thread::sleep_for(std::chrono::milliseconds(20));
        }
        return true;
    }
    static bool comesToContain(const std::string& path, const std::string& part) {
        return becomesTrue([&] { return has(textIn(path), part); });
    }

    // Starts viv with its standard output in `output`, and returns when the server on `port` accepts a write.
    launch::process::child serveInto(launch::process::pipe& output,
                                     const std::vector<std::string>& arguments) const {
        launch::process::child child(launch::process::exe = VIV_PROGRAM, launch::process::args = arguments,
                                     launch::process::std_out > output);
        const std::string address = "127.0.0.1:" + std::to_string(port);
        EXPECT_TRUE(becomesTrue([&] {
            return !child.running() || runViv({"shell", "--server", address, "set", "/", "x"}).status == 0;
        }));
        return child;
    }
    // Returns a pipe whose reader has exited.
    static launch::process::pipe closedPipe() {
        launch::process::pipe pipe;
        ::close(pipe.native_source());
        pipe.assign_source(-1);
        return pipe;
    }
};

TEST_F(ServerProcess, AServerSurvivesAClosedOutput) {
    launch::process::pipe output = closedPipe();
    auto child = serveInto(output, {"server", "run", standalone("a")});
    ASSERT_TRUE(child.running());
    ::kill(child.id(), SIGTERM);
    child.wait();
    EXPECT_EQ(child.exit_code(), 0);
}

TEST_F(ServerProcess, ALabSurvivesAClosedOutput) {
    launch::process::pipe output = closedPipe();
    port = freePort();
    auto child = serveInto(output, {"ensemble", "up", "--dir", data("lab"), "--servers", "1", "--client-port",
                                    std::to_string(port)});
    ASSERT_TRUE(child.running());

    const std::string log = data("lab") + "/viv-ensemble.log";
    ::kill(child.id(), SIGQUIT);
    EXPECT_TRUE(comesToContain(log, "server 1: State: role="));
    ::kill(child.id(), SIGTERM);
    child.wait();
    EXPECT_TRUE(has(textIn(log), "Shutting down the lab"));
}

TEST_F(ServerProcess, AServerStopsCleanlyIfNobodyReadsItsOutput) {
    launch::process::pipe output;
    ::fcntl(output.native_sink(), F_SETFL, O_NONBLOCK);
    while (::write(output.native_sink(), "x", 1) == 1) {
    }
    ::fcntl(output.native_sink(), F_SETFL, 0);

    auto child = serveInto(output, {"server", "run", standalone("a")});
    ::kill(child.id(), SIGTERM);
    child.wait();
    EXPECT_EQ(child.exit_code(), 0);
}

TEST_F(ServerProcess, ABackgroundServerSurvivesSighupAndSigquitAndLogsAFatalSignal) {
    ASSERT_EQ(start(standalone("a")).status, 0);
    const std::string log = data("a") + "/viv-server.log";
    const int process = std::stoi(textIn(data("a") + "/zookeeper_server.pid"));

    ::kill(process, SIGHUP);
    ::kill(process, SIGQUIT);
    EXPECT_TRUE(comesToContain(log, "State: role=STANDALONE")) << textIn(log);
    ::kill(process, SIGUSR1);
    EXPECT_TRUE(comesToContain(log, "Received SIGUSR1; the process ends")) << textIn(log);
}

TEST_F(ServerProcess, StopFindsAServerThatCouldNotWriteItsProcessId) {
    const std::string file = standalone("a");
    ASSERT_EQ(start(file).status, 0);
    const std::string pidFile = write("a/zookeeper_server.pid", "");

    EXPECT_EQ(runViv({"server", "stop", file}).out, "STOPPED\n");
    EXPECT_FALSE(fs::exists(pidFile));
}

TEST_F(ServerProcess, OtherUsersCannotReadItsData) {
    const auto othersMayAccess = [](const fs::path& path) {
        return (fs::status(path).permissions() & fs::perms::others_all) != fs::perms::none;
    };

    // The log directory exists, as an operator and an earlier release have left it.
    const fs::path logs = folder / "logs";
    fs::create_directories(logs / "version-2");
    for (const fs::path& directory : {logs, logs / "version-2"})
        fs::permissions(directory, fs::perms(0755));

    const auto warns = [&logs](const Ran& command) {
        return command.err.find(logs.string() + "/version-2 unreadable") != std::string::npos;
    };
    const mode_t former = ::umask(0);
    const std::string config = standalone("data", "dataLogDir=" + logs.string() + "\n");
    EXPECT_TRUE(warns(runViv({"server", "check", config})));
    const Ran ran = start(config);
    ::umask(former);
    ASSERT_EQ(ran.status, 0) << ran.err;
    EXPECT_TRUE(warns(ran)) << ran.err;
    EXPECT_FALSE(warns(runViv({"server", "check", config})));
    ASSERT_EQ(runViv({"shell", "--server", "127.0.0.1:" + std::to_string(port), "set", "/", "x"}).status, 0);

    EXPECT_EQ(fs::status(logs).permissions(), fs::perms(0755));
    EXPECT_EQ(fs::status(folder / "data").permissions(), fs::perms(0750));
    EXPECT_EQ(fs::status(logs / "version-2/log.1").permissions(), fs::perms(0640));
    for (const fs::path& directory : {folder / "data/version-2", logs / "version-2"}) {
        EXPECT_EQ(fs::status(directory).permissions(), fs::perms(0750));
        for (const fs::directory_entry& file : fs::directory_iterator(directory))
            EXPECT_FALSE(othersMayAccess(file)) << file;
    }
}

} // namespace
} // namespace zk::viv

#endif
