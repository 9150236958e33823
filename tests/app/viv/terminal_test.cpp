// The shell on a terminal, as a person has it: a pseudo-terminal of this machine.
#include "program.h"

#include "launch/boost_process.h"

#include <gtest/gtest.h>

#include <fcntl.h>
#include <poll.h>
#include <termios.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>

namespace zk::viv {

namespace fs = std::filesystem;
namespace process = zk::launch::process;

TEST(Terminal, TheHistoryIsKeptWithoutValues) {
    const fs::path home = fs::temp_directory_path() / ("viv_terminal_" + std::to_string(freePort()));
    fs::create_directories(home);
    const int terminal = ::posix_openpt(O_RDWR | O_NOCTTY);
    ASSERT_TRUE(terminal >= 0 && ::grantpt(terminal) == 0 && ::unlockpt(terminal) == 0);
    std::FILE* const end = std::fopen(::ptsname(terminal), "r+");
    ASSERT_NE(end, nullptr);
    process::environment environment = boost::this_process::environment();
    environment["HOME"] = home.string();
    environment["TERM"] = "dumb";
    // One word too many: that is said without a server.
    const std::string typed = "set /db/password s3cret s3cret\nquit\n";
    ASSERT_EQ(::write(terminal, typed.data(), typed.size()), ssize_t(typed.size()));
    process::child shell(
        process::exe = VIV_PROGRAM,
        process::args = {"shell", "--keep-going", "-server", "127.0.0.1:" + std::to_string(freePort())},
        environment, process::std_in<end, process::std_out> end, process::std_err > process::null);
    shell.wait();
    std::fclose(end);
    ::close(terminal);
    std::ifstream file(home / ".viv_history");
    const std::string kept{std::istreambuf_iterator<char>(file), {}};
    fs::remove_all(home);
    EXPECT_NE(kept.find("/db/password"), std::string::npos) << kept;
    EXPECT_EQ(kept.find("s3cret"), std::string::npos) << kept;
}

namespace {

// What the terminal shows from here on, up to and with `part`; less where that does not come.
std::string showsUntil(int terminal, const std::string& part) {
    constexpr int kPatienceMs = 60000; // as long as a busy machine may take
    std::string shown;
    char piece[4096];
    pollfd ready{terminal, POLLIN, 0};
    while (shown.find(part) == std::string::npos && ::poll(&ready, 1, kPatienceMs) > 0) {
        const ssize_t size = ::read(terminal, piece, sizeof piece);
        if (size <= 0) break;
        shown.append(piece, static_cast<std::size_t>(size));
    }
    return shown;
}

} // namespace

TEST(Terminal, HealthShowsProgressUntilItsCheckEnds) {
    const int terminal = ::posix_openpt(O_RDWR | O_NOCTTY);
    ASSERT_TRUE(terminal >= 0 && ::grantpt(terminal) == 0 && ::unlockpt(terminal) == 0);
    std::FILE* const end = std::fopen(::ptsname(terminal), "r+");
    ASSERT_NE(end, nullptr);

    process::child health(process::exe = VIV_PROGRAM,
                          process::args = {"health", "--server", "127.0.0.1:" + std::to_string(freePort())},
                          process::std_out > process::null, process::std_err > end);
    const std::string shown = showsUntil(terminal, "No server is reachable");
    EXPECT_NE(shown.find("Checking the ensemble"), std::string::npos) << shown;
    EXPECT_NE(shown.find(" \rNo server is reachable"), std::string::npos) << "the line is erased first";

    health.wait();
    std::fclose(end);
    ::close(terminal);
}

#ifdef __linux__
TEST(Terminal, ALineThatTheTerminalHasCutIsNotRun) {
    const int terminal = ::posix_openpt(O_RDWR | O_NOCTTY);
    ASSERT_TRUE(terminal >= 0 && ::grantpt(terminal) == 0 && ::unlockpt(terminal) == 0);
    std::FILE* const end = std::fopen(::ptsname(terminal), "r+");
    ASSERT_NE(end, nullptr);
    process::environment environment = boost::this_process::environment();
    environment["HOME"] = "";
    environment["TERM"] = "dumb";

    const std::string typed = "set /a " + std::string(5000, 'x') + "\n";
    ASSERT_EQ(::write(terminal, typed.data(), typed.size()), ssize_t(typed.size()));
    process::child shell(process::exe = VIV_PROGRAM,
                         process::args = {"shell", "-server", "127.0.0.1:" + std::to_string(freePort())},
                         environment, process::std_in<end, process::std_out> end, process::std_err > end);
    EXPECT_NE(showsUntil(terminal, "It was not run").find("It was not run"), std::string::npos);

    shell.terminate();
    std::fclose(end);
    ::close(terminal);
}
#endif

TEST(Terminal, ALineThatIsBeingTypedStandsThereAgainBehindAnEvent) {
    const fs::path home = fs::temp_directory_path() / ("viv_terminal_" + std::to_string(freePort()));
    fs::create_directories(home);
    const int port = freePort();
    const std::string config = (home / "zoo.cfg").string(), server = "127.0.0.1:" + std::to_string(port);
    std::ofstream(config) << "dataDir=" << (home / "data").string() << "\nclientPort=" << port
                          << "\npreAllocSize=64\n";
    ASSERT_EQ(runViv({"server", "start", config}).status, 0);
    const int terminal = ::posix_openpt(O_RDWR | O_NOCTTY);
    ASSERT_TRUE(terminal >= 0 && ::grantpt(terminal) == 0 && ::unlockpt(terminal) == 0);
    std::FILE* const end = std::fopen(::ptsname(terminal), "r+");
    ASSERT_NE(end, nullptr);
    process::environment environment = boost::this_process::environment();
    environment["HOME"] = home.string();
    environment["TERM"] = "xterm";
    process::child shell(process::exe = VIV_PROGRAM, process::args = {"shell", "-server", server},
                         environment, process::std_in<end, process::std_out> end,
                         process::std_err > process::null);
    const auto type = [terminal](const std::string& text) {
        EXPECT_EQ(::write(terminal, text.data(), text.size()), ssize_t(text.size()));
    };
    type("ls -w /\n");
    EXPECT_NE(showsUntil(terminal, "CONNECTED) 1] ").find("[zookeeper]"), std::string::npos);
    type("stat /zoo");
    EXPECT_TRUE(showsUntil(terminal, "stat /zoo").ends_with("stat /zoo"));
    EXPECT_EQ(runViv({"shell", "-server", server, "create", "/a"}).status, 0);
    const std::string event = showsUntil(terminal, "stat /zoo");
    EXPECT_NE(event.find("NodeChildrenChanged"), std::string::npos) << event;
    EXPECT_TRUE(event.ends_with("CONNECTED) 1] stat /zoo")) << event;
    EXPECT_EQ(runViv({"server", "stop", config}).status, 0);
    const std::string lost = "state:Disconnected type:None path:null";
    EXPECT_NE(showsUntil(terminal, lost).find(lost), std::string::npos);
    type("\x15quit\n"); // Ctrl+U empties the line
    shell.wait();
    std::fclose(end);
    ::close(terminal);
    fs::remove_all(home);
}

// Otherwise the terminal and the shell would both display what is typed right after the prompt appears.
TEST(Terminal, EchoIsOffAtEveryPromptAndRestoredOnExit) {
    const int terminal = ::posix_openpt(O_RDWR | O_NOCTTY);
    ASSERT_TRUE(terminal >= 0 && ::grantpt(terminal) == 0 && ::unlockpt(terminal) == 0);
    std::FILE* const end = std::fopen(::ptsname(terminal), "r+");
    ASSERT_NE(end, nullptr);
    const auto echoes = [end] {
        termios mode{};
        EXPECT_EQ(::tcgetattr(::fileno(end), &mode), 0);
        return (mode.c_lflag & ECHO) != 0;
    };

    process::environment environment = boost::this_process::environment();
    environment["TERM"] = "xterm";
    environment.erase("HOME");
    process::child shell(process::exe = VIV_PROGRAM,
                         process::args = {"shell", "-server", "127.0.0.1:" + std::to_string(freePort())},
                         environment, process::std_in<end, process::std_out> end,
                         process::std_err > process::null);

    constexpr int kPrompts = 500;
    for (int number = 0; number < kPrompts && !HasFailure(); ++number) {
        const std::string prompt = ") " + std::to_string(number) + "] ";
        EXPECT_NE(showsUntil(terminal, prompt).find(prompt), std::string::npos);
        EXPECT_FALSE(echoes()) << "at prompt " << number;
        ASSERT_EQ(::write(terminal, "version\n", 8), 8);
    }

    ASSERT_EQ(::write(terminal, "quit\n", 5), 5);
    shell.wait();
    EXPECT_TRUE(echoes());
    std::fclose(end);
    ::close(terminal);
}

TEST(Terminal, NoTypedCharacterIsDroppedInAnyLocale) {
    for (const char* locale : {"xx_XX.UTF-8", "C", "C.UTF-8"}) {
        const int terminal = ::posix_openpt(O_RDWR | O_NOCTTY);
        ASSERT_TRUE(terminal >= 0 && ::grantpt(terminal) == 0 && ::unlockpt(terminal) == 0);
        std::FILE* const end = std::fopen(::ptsname(terminal), "r+");
        ASSERT_NE(end, nullptr);
        process::environment environment = boost::this_process::environment();
        environment["LC_ALL"] = locale;
        environment.erase("HOME");
        // The three lines are in UTF-8, GBK and Windows-1252. None of them needs a server.
        const std::string typed = "help ls备份\nhelp ls\xB1\xB8\xB7\xDD\nhelp ls\xE9\nversion\nquit\n";
        ASSERT_EQ(::write(terminal, typed.data(), typed.size()), ssize_t(typed.size()));
        process::child shell(process::exe = VIV_PROGRAM,
                             process::args = {"shell", "--json", "--keep-going", "-server",
                                              "127.0.0.1:" + std::to_string(freePort())},
                             environment, process::std_in<end, process::std_out> end,
                             process::std_err > process::null);
        const std::string shown = showsUntil(terminal, VIV_VERSION);
        shell.wait();
        std::fclose(end);
        ::close(terminal);
        EXPECT_NE(shown.find("Unknown command: ls备份."), std::string::npos) << locale << shown;
        EXPECT_NE(shown.find("not valid UTF-8"), shown.rfind("not valid UTF-8")) << locale << shown;
    }
}

TEST(Terminal, APasswordIsAskedForAndNotShown) {
    const int terminal = ::posix_openpt(O_RDWR | O_NOCTTY);
    ASSERT_TRUE(terminal >= 0 && ::grantpt(terminal) == 0 && ::unlockpt(terminal) == 0);
    std::FILE* const end = std::fopen(::ptsname(terminal), "r+");
    ASSERT_NE(end, nullptr);
    process::environment environment = boost::this_process::environment();
    environment["TERM"] = "dumb";
    environment.erase("HOME");
    process::child shell(process::exe = VIV_PROGRAM,
                         process::args = {"shell", "-server", "127.0.0.1:" + std::to_string(freePort()),
                                          "--auth", "digest:ops"},
                         environment, process::std_in<end, process::std_out> end,
                         process::std_err > process::null);
    EXPECT_TRUE(showsUntil(terminal, "Password for ops: ").ends_with("Password for ops: "));
    const auto type = [terminal](const std::string& text) {
        EXPECT_EQ(::write(terminal, text.data(), text.size()), ssize_t(text.size()));
    };
    type("s3cret\n");
    const std::string after = showsUntil(terminal, "to list the commands");
    EXPECT_NE(after.find("Connecting to"), std::string::npos) << after;
    EXPECT_EQ(after.find("s3cret"), std::string::npos) << after;
    type("quit\n");
    shell.wait();
    std::fclose(end);
    ::close(terminal);
}

} // namespace zk::viv
