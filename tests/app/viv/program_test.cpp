// The program itself: its subcommands, what they print, their exit statuses.
#include "program.h"
#include "server_fixture.h"

#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>
#include <gtest/gtest.h>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <optional>
#include <unistd.h>

#ifdef __linux__
#include <net/if.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/wait.h>

#include <cstring>
#include <iterator>
#endif

namespace zk::viv {

namespace fs = std::filesystem;

namespace {

class Program : public testing::Test {
  protected:
    void SetUp() override {
        const auto* const info = testing::UnitTest::GetInstance()->current_test_info();
        folder = fs::temp_directory_path() /
                 ("viv_" + std::string(info->name()) + "_" + std::to_string(freePort()));
        fs::create_directories(folder);
        dataHome.emplace("XDG_DATA_HOME", folder.string());
    }
    void TearDown() override { fs::remove_all(folder); }

    std::string config(const std::string& more = {}) {
        const fs::path file = folder / "zoo.cfg";
        std::ofstream(file) << "tickTime=500\ndataDir=" << (folder / "data").string()
                            << "\nclientPort=" << port << "\nclientPortAddress=127.0.0.1\npreAllocSize=64\n"
                            << more;
        return file.string();
    }
    Ran shell(std::vector<std::string> words, const std::string& input = {}) {
        words.insert(words.begin(), {"shell", "-server", "127.0.0.1:" + std::to_string(port)});
        return runViv(words, input);
    }

    fs::path folder;
    std::optional<Variable> dataHome; // It hides the user's own labs.
    int port = freePort();
};

TEST_F(Program, APropertyOfTheCommandLineIsAKeyOfTheFile) {
    const Ran ran = runViv({"server", "check", "-Dzookeeper.snapCount=none", "-Djute.maxbuffer=5", config()});
    EXPECT_EQ(ran.status, 0);
    EXPECT_NE(ran.out.find("jute.maxbuffer=5\n"), std::string::npos) << ran.out;
    EXPECT_NE(ran.err.find("-D: zookeeper.snapCount=none: the value must be an integer"), std::string::npos)
        << ran.err;
}

// A background server for as long as the test runs.
class RunningServer : public Program {
  protected:
    void SetUp() override {
        Program::SetUp();
        file = config();
        const Ran ran = runViv({"server", "start", file});
        ASSERT_EQ(ran.status, 0) << ran.err;
        EXPECT_TRUE(ran.out.starts_with("STARTED")) << ran.out;
    }
    void TearDown() override {
        EXPECT_EQ(runViv({"server", "stop", file}).status, 0);
        Program::TearDown();
    }
    std::string file;
};

} // namespace

TEST(ProgramWords, VersionHelpAndMisuse) {
    const Ran version = runViv({"--version"});
    EXPECT_EQ(version.status, 0);
    EXPECT_EQ(version.out, "viv " VIV_VERSION "\n");
    const Ran help = runViv({"--help"});
    EXPECT_EQ(help.status, 0);
    for (const char* word : {"server", "shell", "ensemble", "bench", "Exit status"})
        EXPECT_NE(help.out.find(word), std::string::npos) << word;
    EXPECT_EQ(runViv({}).status, 2);
    EXPECT_EQ(runViv({"frobnicate"}).status, 2);
    EXPECT_EQ(runViv({"server", "run"}).status, 2);
    EXPECT_EQ(runViv({"ensemble", "up", "--servers", "0"}).status, 2);
    EXPECT_EQ(runViv({"bench", "--workload", "nonsense"}).status, 2);
}

TEST(ProgramWords, TheShellChecksItsWordsBeforeItDials) {
    EXPECT_EQ(runViv({"shell", "-server", "127.0.0.1:1", "ls"}).status, 2);
    EXPECT_EQ(runViv({"shell", "-server", "127.0.0.1:1", "frobnicate"}).status, 127);
    EXPECT_EQ(runViv({"shell", "-server", "127.0.0.1:x", "ls", "/"}).status, 2);
    EXPECT_EQ(runViv({"shell", "--auth", "nonsense", "ls", "/"}).status, 2);
}

TEST_F(Program, WhatCannotStartSaysWhy) {
    const Ran missing = runViv({"server", "start", (folder / "none.cfg").string()});
    EXPECT_EQ(missing.status, 1);
    EXPECT_NE(missing.err.find("none.cfg"), std::string::npos);
    const Ran wrong = runViv({"server", "run", config("tickTime=never\n")});
    EXPECT_EQ(wrong.status, 1);
    EXPECT_NE(wrong.err.find("zoo.cfg"), std::string::npos);
    const Ran stopped = runViv({"server", "status", config()});
    EXPECT_EQ(stopped.status, 1);
    EXPECT_NE(stopped.err.find("not running"), std::string::npos);
    EXPECT_EQ(runViv({"server", "stop", config()}).status, 0);
}

// The file of a server that crashed names what may be anybody's process by now: here it is this test's, which
// would end.
TEST_F(Program, AProcessThatIsNoServerIsNotStopped) {
    const std::string file = config();
    fs::create_directories(folder / "data");
    std::ofstream(folder / "data" / "zookeeper_server.pid") << ::getpid() << "\n";
    const Ran stopped = runViv({"server", "stop", file});
    EXPECT_EQ(stopped.status, 0) << stopped.err;
    EXPECT_NE(stopped.out.find("No server to stop"), std::string::npos) << stopped.out;
    EXPECT_EQ(runViv({"server", "start", file}).status, 0) << "nor does it stand in the way";
    EXPECT_EQ(runViv({"server", "stop", file}).out, "STOPPED\n");

#ifndef _WIN32
    // A link that points to itself is unreadable even for root.
    fs::remove(folder / "data" / "vivarium.lock");
    fs::create_symlink("vivarium.lock", folder / "data" / "vivarium.lock");
    const Ran unknown = runViv({"server", "stop", file});
    EXPECT_EQ(unknown.status, 1);
    EXPECT_NE(unknown.err.find("whether the server is running"), std::string::npos) << unknown.err;
    fs::remove(folder / "data" / "vivarium.lock");
#endif
}

TEST_F(RunningServer, AnswersStatusAndIsNotStartedTwice) {
    const Ran status = runViv({"server", "status", file});
    EXPECT_EQ(status.status, 0);
    EXPECT_NE(status.out.find("Mode: standalone\n"), std::string::npos) << status.out;
    const Ran again = runViv({"server", "start", file});
    EXPECT_EQ(again.status, 1);
    EXPECT_NE(again.err.find("already running"), std::string::npos);
    EXPECT_TRUE(fs::exists(folder / "data" / "viv-server.log"));
    EXPECT_TRUE(fs::exists(folder / "data" / "zookeeper_server.pid"));
}

TEST_F(RunningServer, IsReportedAsRunningWithoutItsDataDirectory) {
    std::string process;
    std::ifstream(folder / "data" / "zookeeper_server.pid") >> process;
    ASSERT_EQ(shell({"ls", "/"}).status, 0);
    fs::rename(folder / "data", folder / "moved");

    EXPECT_NE(runViv({"server", "list"}).out.find(process), std::string::npos);
    for (const char* const command : {"stop", "start", "restart"}) {
        const Ran ran = runViv({"server", command, file});
        EXPECT_EQ(ran.status, 1) << command;
        EXPECT_NE(ran.err.find("still running as process " + process), std::string::npos) << ran.err;
    }

    fs::rename(folder / "moved", folder / "data");
}

TEST_F(RunningServer, KeepsItsDataOverARestart) {
    EXPECT_EQ(shell({"create", "/kept", "value"}).out, "Created /kept\n");
    const Ran restarted = runViv({"server", "restart", file});
    EXPECT_EQ(restarted.status, 0) << restarted.err;
    EXPECT_EQ(shell({"get", "/kept"}).out, "value\n");
}

TEST_F(RunningServer, ATakenPortStopsTheStart) {
    const fs::path other = folder / "other.cfg";
    std::ofstream(other) << "dataDir=" << (folder / "other").string() << "\nclientPort=" << port << "\n";
    const Ran ran = runViv({"server", "start", other.string()});
    EXPECT_EQ(ran.status, 1);
    EXPECT_NE(ran.err.find("port is in use"), std::string::npos) << ran.err;
}

TEST_F(RunningServer, OneShotCommandsHaveStatusesForScripts) {
    EXPECT_EQ(shell({"create", "/a", "two words"}).status, 0);
    EXPECT_EQ(shell({"get", "/a"}).out, "two words\n");
    const Ran missing = shell({"get", "/none"});
    EXPECT_EQ(missing.status, 1);
    EXPECT_EQ(missing.err, "Node does not exist: /none\n");
    EXPECT_EQ(shell({"set", "-v", "9", "/a", "x"}).status, 1);
    EXPECT_EQ(shell({"-r", "set", "/a", "x"}).status, 1);
    EXPECT_EQ(shell({"ls", "-R", "/a"}).out, "/a\n");
    EXPECT_EQ(shell({"deleteall", "/a"}).status, 0);
    EXPECT_EQ(shell({"get", "/a"}).status, 1);
}

TEST_F(RunningServer, JsonIsOneLineEach) {
    shell({"create", "/a", "x"});
    const Ran ran = shell({"--json", "get", "/a"});
    const auto value = boost::json::parse(ran.out);
    EXPECT_EQ(value.at("data").as_string(), "x");
    EXPECT_EQ(value.at("stat").at("dataLength").as_int64(), 1);
    const Ran missing = shell({"--json", "get", "/none"});
    EXPECT_EQ(missing.status, 1);
    EXPECT_EQ(boost::json::parse(missing.out).at("error").as_string(), "NoNode");
}

TEST_F(RunningServer, SubtreeAndServerCommandsPrintDocumentedJson) {
    const std::string exported = "'" + (folder / "a.json").string() + "'";
    const Ran script =
        shell({"--json", "--keep-going"}, "create /a x\ncreate /a/b y\ndu /a\nfind /a\nexport /a " +
                                              exported + "\nimport " + exported +
                                              " /c\nset /c/b z\ncp -r /a /c\n"
                                              "diff /c file:a.json\ndiff /a /c\nruok\n");
    EXPECT_EQ(script.status, 1) << script.out;
    expectDocumentedFields(script.out);
    EXPECT_NE(script.out.find("whitelist"), std::string::npos) << "the refusal of ruok has a remedy";
    EXPECT_EQ(shell({"get", "/c"}).out, "x\n");
    EXPECT_EQ(shell({"-r", "cp", "/a", "/d"}).status, 1);
    EXPECT_NE(shell({"srvr"}).out.find("Mode: standalone\n"), std::string::npos);
    EXPECT_EQ(shell({"admin", "monitor"}).status, 2) << "the port is never guessed";
}

TEST_F(RunningServer, TheManualDescribesEveryJsonField) {
    const Ran script = shell({"--json"}, "help ls\nversion\nprintwatches\naddauth digest ann:secret\nwhoami\n"
                                         "create /a x\ncreate -e /a/b\naddWatch /a\nset -b /a /w==\nget /a\n"
                                         "ls /a\nls -R /a\ngetAcl /a\nsetAcl -R /a world:anyone:cdrwa\n"
                                         "removewatches /a\nsync /a\ngetEphemerals\ngetAllChildrenNumber /a\n"
                                         "config\nsetquota -n 5 /a\nlistquota /a\ndelquota /a\ndeleteall /a\n"
                                         "history\nclose\nconnect\n");
    EXPECT_EQ(script.status, 0) << script.out;
    expectDocumentedFields(script.out);
    expectDocumentedFields(shell({"--json", "get", "/none"}).out);
    expectDocumentedFields(runViv({"server", "list", "--json"}).out);
    const std::string server = "127.0.0.1:" + std::to_string(port);
    expectDocumentedFields(runViv({"bench", "nodes", "--server", server, "--count", "10", "--json"}).out);
    const fs::path lesson = folder / "lesson.yaml";
    std::ofstream(lesson)
        << "title: One\nservers: 3\nsteps:\n- {title: Start, do: start all, until: all serve}\n";
    expectDocumentedFields(runViv({"lesson", "run", "--json", lesson.string()}).out);
}

TEST_F(RunningServer, AScriptComesFromStandardInput) {
    const Ran ran = shell({}, "create /s one\nget -w /s\nset /s two\nget /s\nquit\nget /none\n");
    EXPECT_EQ(ran.status, 0) << ran.err;
    EXPECT_TRUE(ran.out.starts_with("Created /s\none\n")) << ran.out;
    EXPECT_NE(ran.out.find("WatchedEvent state:SyncConnected type:NodeDataChanged path:/s\n"),
              std::string::npos);
    EXPECT_TRUE(ran.out.ends_with("two\n")) << ran.out;
    EXPECT_EQ(shell({}, "get /none\nls /\n").status, 1);
}

TEST_F(RunningServer, ADigestIdentityOpensWhatItClosed) {
    EXPECT_EQ(shell({"--auth", "digest:ann:secret", "create", "/mine", "x", "auth::cdrwa"}).status, 0);
    EXPECT_EQ(shell({"get", "/mine"}).err, "Insufficient permission : /mine\n");
    EXPECT_EQ(shell({"--auth", "digest:ann:secret", "get", "/mine"}).out, "x\n");
}

TEST_F(RunningServer, BenchMeasuresIt) {
    const std::string server = "127.0.0.1:" + std::to_string(port);
    for (const char* workload : {"read", "write", "mixed"}) {
        const Ran ran =
            runViv({"bench", "--server", server, "--workload", workload, "--seconds", "0.1", "--warm-up", "0",
                    "--rounds", "2", "--keys", "10", "--sessions", "2", "--json"});
        ASSERT_EQ(ran.status, 0) << ran.err;
        const auto value = boost::json::parse(ran.out);
        expectDocumentedFields(ran.out);
        EXPECT_EQ(value.at("rounds").as_array().size(), 2u);
        EXPECT_GT(value.at("median").as_double(), 0);
        EXPECT_EQ(value.at("rounds").at(0).at("refused").as_int64(), 0);
    }
    EXPECT_EQ(shell({"ls", "/"}).out, "[zookeeper]\n") << "the keys are gone";
    const Ran outage = runViv({"bench", "outage", "--server", server, "--seconds", "2", "--json"});
    ASSERT_EQ(outage.status, 0) << outage.err;
    EXPECT_GT(boost::json::parse(outage.out).at("writes").as_int64(), 0);
    expectDocumentedFields(outage.out);
}

TEST_F(RunningServer, BenchSubcommandsHonourOrRefuseTheOptionsBeforeThem) {
    const std::string server = "127.0.0.1:" + std::to_string(port);
    for (const char* subcommand : {"nodes", "outage", "ceiling"}) {
        const Ran refused = runViv({"bench", "--server", server, "--tls", subcommand});
        EXPECT_EQ(refused.status, 1) << subcommand;
        EXPECT_NE(refused.err.find("does not support TLS"), std::string::npos) << refused.err;
    }
    const Ran ran = runViv({"bench", "--server", server, "--json", "nodes", "--count", "10", "--keep"});
    ASSERT_EQ(ran.status, 0) << ran.err;
    EXPECT_TRUE(boost::json::parse(ran.out).is_object());
    EXPECT_EQ(shell({"ls", "/"}).out, "[viv-nodes, zookeeper]\n");
}

TEST_F(Program, AnOutageIsTakenApartOnServersOfItsOwn) {
    const Ran ran = runViv({"bench", "outage", "--steps", "--seconds", "2", "--json"});
    ASSERT_EQ(ran.status, 0) << ran.err;
    expectDocumentedFields(ran.out);
    const auto told = boost::json::parse(ran.out);
    double last = 0;
    for (const char* const step :
         {"noticedMs", "electedMs", "epochMs", "servingMs", "connectedMs", "writtenMs"}) {
        ASSERT_TRUE(told.as_object().contains(step)) << step << " is missing in " << ran.out;
        EXPECT_GE(told.at(step).to_number<double>(), last) << ran.out;
        last = told.at(step).to_number<double>();
    }
    EXPECT_LE(last - told.at("connectedMs").to_number<double>(), told.at("longestMs").to_number<double>())
        << "the next write, and not the one behind a longer wait that came later: " << ran.out;
}

TEST_F(Program, BenchWithoutAServerSaysWhichOne) {
    const std::string server = "127.0.0.1:" + std::to_string(port);
    const Ran ran = runViv({"bench", "--server", server});
    EXPECT_EQ(ran.status, 1);
    EXPECT_NE(ran.err.find(server), std::string::npos) << ran.err;
}

TEST_F(Program, ACommandThatDoesNotExistIsNamed) {
    const auto fault = [](const std::vector<std::string>& words) {
        const Ran ran = runViv(words);
        EXPECT_EQ(ran.status, 2);
        return ran.err;
    };
    EXPECT_EQ(fault({"shel", "ls", "/"}),
              "viv: unknown command \"shel\". Did you mean \"shell\"?\nRun \"viv --help\" for usage.\n");
    EXPECT_TRUE(fault({"server", "strat", "zoo.cfg"})
                    .starts_with("viv server: unknown command \"strat\". Did you mean \"start\"?"));
    EXPECT_NE(fault({"export"}).find("Did you mean \"shell export\"?"), std::string::npos);
    EXPECT_TRUE(fault({"--bogus"}).starts_with("viv: unknown option \"--bogus\".\n"));
    EXPECT_EQ(fault({"server"}), "");
    EXPECT_NE(fault({"ensemble", "kill"}).find("SID is required"), std::string::npos);
}

TEST_F(Program, LabsAreWorkedWithByName) {
    const auto ask = [](std::vector<std::string> words) {
        words.insert(words.begin(), "ensemble");
        return runViv(words);
    };
    EXPECT_NE(ask({"list"}).out.find("no saved labs"), std::string::npos);
    const Ran up = ask({"up", "--lab", "demo 1", "--servers", "1", "--client-port", "0", "--detach"});
    ASSERT_EQ(up.status, 0) << up.err;
    EXPECT_TRUE(fs::exists(folder / "vivarium/labs/demo 1/server1/zoo.cfg"));
    const Ran listed = ask({"list"});
    EXPECT_TRUE(listed.out.starts_with("demo 1  voting servers: 1; observers: 0; client ports: "))
        << listed.out;
    EXPECT_NE(listed.out.find("in use by process"), std::string::npos) << listed.out;
    EXPECT_EQ(ask({"status", "--lab", "demo 1"}).status, 0);
    EXPECT_EQ(ask({"status"}).status, 1) << "the first one is another";
    EXPECT_EQ(ask({"down", "--lab", "demo 1"}).status, 0);
    const std::string labs = ask({"list", "--json"}).out;
    expectDocumentedFields(labs);
    const auto closed = boost::json::parse(labs);
    ASSERT_EQ(closed.as_array().size(), 1U);
    EXPECT_EQ(closed.at(0).at("name").as_string(), "demo 1");
    EXPECT_EQ(closed.at(0).at("process").as_int64(), 0);
    const Ran bad = ask({"up", "--lab", "de:mo"});
    EXPECT_EQ(bad.status, 1);
    EXPECT_NE(bad.err.find("name"), std::string::npos) << bad.err;
    EXPECT_EQ(ask({"up", "--lab", "a", "--dir", "b"}).status, 2);
}

TEST_F(Program, AnEnsembleInTheBackgroundIsWorkedWithFromOutside) {
    const std::string dir = (folder / "lab").string();
    const auto ask = [&](std::vector<std::string> words) {
        words.insert(words.begin(), "ensemble");
        words.insert(words.end(), {"--dir", dir});
        return runViv(words);
    };
    EXPECT_EQ(ask({"status"}).status, 1);
    const Ran up = ask({"up", "--detach", "--client-port", "0", "--json", "--tick-time", "200"});
    ASSERT_EQ(up.status, 0) << up.err;
    expectDocumentedFields(up.out);
    const auto view = boost::json::parse(up.out);
    ASSERT_EQ(view.at("servers").as_array().size(), 3u);
    for (const auto& server : view.at("servers").as_array())
        EXPECT_TRUE(server.at("serving").as_bool()) << up.out;
    const std::string servers(view.at("connectString").as_string());
    EXPECT_EQ(runViv({"shell", "-server", servers, "create", "/a", "x"}).status, 0);
    EXPECT_EQ(ask({"up"}).status, 1) << "it is hosted already";
    EXPECT_EQ(ask({"kill", "3"}).status, 0);
    const auto killed = boost::json::parse(ask({"status", "--json"}).out);
    EXPECT_EQ(killed.at("servers").at(2).at("state").as_string(), "CRASHED");
    EXPECT_EQ(runViv({"shell", "-server", servers, "get", "/a"}).out, "x\n");
    EXPECT_EQ(ask({"start", "3"}).status, 0);
    EXPECT_EQ(ask({"restart", "1"}).status, 0);
    EXPECT_EQ(runViv({"shell", "-server", servers, "set", "/a", "y"}).status, 0);
    EXPECT_EQ(ask({"cut", "1", "2"}).status, 0);
    EXPECT_NE(ask({"status"}).out.find("messages from server 1 are blocked"), std::string::npos);
    EXPECT_EQ(ask({"heal", "1", "2"}).status, 0);
    EXPECT_EQ(ask({"status"}).out.find("are blocked"), std::string::npos);
    const Ran noLink = ask({"cut", "1", "7"});
    EXPECT_EQ(noLink.status, 1);
    EXPECT_NE(noLink.err.find("no link from server 1 to server 7"), std::string::npos) << noLink.err;
    const Ran other = ask({"up", "--detach", "--servers", "5"});
    EXPECT_EQ(other.status, 1) << "it is hosted already";
    const Ran nobody = ask({"kill", "7"});
    EXPECT_EQ(nobody.status, 1);
    EXPECT_FALSE(nobody.err.empty());
    EXPECT_EQ(ask({"down"}).status, 0);
    EXPECT_EQ(ask({"status"}).status, 1);
    const Ran again = ask({"up", "--detach", "--servers", "5"});
    EXPECT_EQ(again.status, 0) << again.err;
    EXPECT_NE(again.err.find("keeps its 3 voting servers and 0 observers"), std::string::npos) << again.err;
    EXPECT_EQ(ask({"down"}).status, 0);
}

TEST_F(Program, ALabGrowsShrinksAndMovesWhetherItRunsOrNot) {
    const std::string lab = (folder / "lab").string();
    const auto ask = [&](std::vector<std::string> words) {
        words.insert(words.begin(), "ensemble");
        words.insert(words.end(), {"--dir", lab});
        return runViv(words);
    };
    EXPECT_EQ(ask({"add-server"}).status, 1) << "there is no such lab";
    ASSERT_EQ(ask({"up", "--servers", "1", "--client-port", "0", "--tick-time", "500", "--detach"}).status,
              0);
    for (const bool hosted : {true, false}) {
        const Ran more = ask({"add-server", "--observer"});
        EXPECT_EQ(more.status, 0) << more.err;
        EXPECT_NE(more.out.find("Connect to 127.0.0.1:"), std::string::npos) << more.out;
        const int other = freePort();
        const Ran moved = ask({"move-ports", std::to_string(other)});
        EXPECT_EQ(moved.status, 0) << moved.err;
        EXPECT_NE(moved.out.find("127.0.0.1:" + std::to_string(other)), std::string::npos) << moved.out;
        const Ran less = ask({"remove-server", "2"});
        EXPECT_EQ(less.status, 0) << less.err;
        EXPECT_FALSE(fs::exists(fs::path(lab) / "server2"));
        EXPECT_EQ(ask({"remove-server", "1"}).status, 1) << "it is the last";
        EXPECT_EQ(ask({"down"}).status, hosted ? 0 : 1);
    }
}

#ifdef __linux__
namespace {

// Moves this process into a new network namespace with only a loopback interface. Returns false if the system
// does not allow that.
bool enterPrivateNetwork() {
    if (::unshare(CLONE_NEWNET) != 0 && ::unshare(CLONE_NEWUSER | CLONE_NEWNET) != 0) return false;
    ifreq request{};
    std::memcpy(request.ifr_name, "lo", sizeof "lo");
    request.ifr_flags = IFF_UP | IFF_RUNNING;
    const int control = ::socket(AF_INET, SOCK_DGRAM, 0);
    const bool isUp = ::ioctl(control, SIOCSIFFLAGS, &request) == 0;
    ::close(control);
    return isUp;
}

} // namespace

// The labs run in a private network, so the test neither needs nor occupies this machine's port 2181.
TEST_F(Program, ANewLabReportsThatTheDefaultPortsAreInUse) {
    const pid_t child = ::fork();
    ASSERT_GE(child, 0);
    if (child == 0) {
        if (!enterPrivateNetwork()) ::_exit(1);
        for (const char* name : {"first", "second"}) {
            const std::string lab = (folder / name).string();
            const Ran up = runViv({"ensemble", "up", "--dir", lab, "--servers", "1", "--detach", "--json"});
            std::ofstream(lab + ".out") << up.out;
            std::ofstream(lab + ".err") << up.err;
        }
        for (const char* name : {"first", "second"})
            runViv({"ensemble", "down", "--dir", (folder / name).string()});
        ::_exit(0);
    }
    int status = 0;
    ASSERT_EQ(::waitpid(child, &status, 0), child);
    ASSERT_TRUE(WIFEXITED(status));
    if (WEXITSTATUS(status) != 0) GTEST_SKIP() << "This system does not allow a private network.";
    const auto printed = [this](const char* name) {
        std::ifstream file(folder / name);
        return std::string(std::istreambuf_iterator<char>(file), {});
    };
    EXPECT_EQ(printed("first.err"), "");
    EXPECT_EQ(printed("second.err"),
              "The default client ports, starting at 2181, are in use, so this lab uses "
              "127.0.0.1:2281 instead. Use --client-port to choose the ports.\n");
    EXPECT_EQ(boost::json::parse(printed("second.out")).at("connectString").as_string(), "127.0.0.1:2281");
}
#endif

TEST_F(RunningServer, AnEnsembleOfWhichNoServerStartsEnds) {
    const Ran up = runViv({"ensemble", "up", "--dir", (folder / "lab").string(), "--servers", "1",
                           "--client-port", std::to_string(port)});
    EXPECT_EQ(up.status, 1);
    EXPECT_NE(up.err.find("port is in use"), std::string::npos) << up.err;
    EXPECT_EQ(up.out.find("Connect to"), std::string::npos) << up.out;
}

} // namespace zk::viv
