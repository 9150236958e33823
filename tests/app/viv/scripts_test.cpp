// Tests viv as scripts call it: with redirected output, through zkCli.sh, and with or without a terminal.
#include "server_fixture.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <iterator>

namespace zk::viv {
namespace {

class Scripts : public ServerCommands {
  protected:
    void SetUp() override {
        ASSERT_EQ(start(standalone("zoo")).status, 0);
        ASSERT_EQ(runScript("viv shell -server $ZK create -p /app/config value").status, 0);
    }

    // Runs a script in the test's folder, with the server's address in $ZK. Returns its status and errors.
    Ran runScript(const std::string& script) {
        const Variable path("PATH", fs::path(VIV_PROGRAM).parent_path().string() + ":" + std::getenv("PATH"));
        const Variable server("ZK", "127.0.0.1:" + std::to_string(port));
        const Variable userHome("HOME", folder.string());
        write("script", script + "\nexit $?\n");
        const int status =
            std::system("cd && bash script < /dev/null > out 2> err"); // NOLINT(bugprone-command-processor)

        std::ifstream err(folder / "err");
        return {WEXITSTATUS(status), {}, {std::istreambuf_iterator<char>(err), {}}};
    }

    // Runs a command with a terminal as its input and error output, and returns its status.
    int runOnTerminal(const std::string& command, const std::string& typed) {
        const int terminal = ::posix_openpt(O_RDWR | O_NOCTTY);
        EXPECT_TRUE(terminal >= 0 && ::grantpt(terminal) == 0 && ::unlockpt(terminal) == 0);
        const std::string name = ::ptsname(terminal);
        const int device = ::open(name.c_str(), O_RDWR | O_NOCTTY);
        EXPECT_EQ(::write(terminal, typed.data(), typed.size()), std::ssize(typed));

        const int status = runScript(command + " < " + name + " 2> " + name).status;
        ::close(device);
        ::close(terminal);
        return status;
    }

    bool hasConfig() { return runScript("viv shell -server $ZK stat /app/config").status == 0; }
};

TEST_F(Scripts, EveryCommandFailsIfItsOutputCannotBeWritten) {
    const std::pair<std::string, int> commands[] = {{"--version", 1},
                                                    {"shell -server $ZK get /app/config -file -", 1},
                                                    {"shell -server $ZK <<< 'ls /'", 1},
                                                    {"shell -server $ZK export /app", 1},
                                                    {"shell -server $ZK diff /app /app/config", 2},
                                                    {"inspect get zoo /app/config", 1},
                                                    {"inspect log zoo", 1},
                                                    {"inspect export zoo /app", 1},
                                                    {"server check zoo.cfg", 1}};
    for (const auto& [command, status] : commands) {
        const Ran ran = runScript("viv " + command + " 1< /dev/null"); // The output is open only for reading.
        EXPECT_EQ(ran.status, status) << command;
        EXPECT_TRUE(has(ran.err, "standard output could not be written")) << command << ": " << ran.err;
    }
    EXPECT_EQ(runScript("viv shell -server $ZK set /app silent 1< /dev/null").status, 0);
}

TEST_F(Scripts, ADetachedLabDoesNotKeepTheCallersDescriptors) {
    // Writing to a named pipe fails once its last reader has closed it.
    const Ran ran = runScript("mkfifo pipe; exec 7<> pipe 8> pipe\n"
                              "viv lab up --lab ./lab --servers 1 --client-port 0 --detach 8>&- || exit 9\n"
                              "exec 7>&-; trap '' PIPE; echo probe >&8");
    EXPECT_EQ(ran.status, 1) << ran.err;
    EXPECT_EQ(runScript("viv lab down --lab ./lab").status, 0);
}

TEST_F(Scripts, InspectCheckTakesTheBufferLimitFromTheConfiguration) {
    runScript("viv shell -server $ZK create /large $(printf %02000d 0)");
    runScript("(cat zoo.cfg; echo jute.maxbuffer=0x400) > small.cfg");
    EXPECT_EQ(runScript("viv inspect check zoo.cfg").status, 0);
    EXPECT_EQ(runScript("viv inspect check small.cfg").status, 4);
    EXPECT_EQ(runScript("viv inspect check small.cfg --jute-maxbuffer 4096").status, 0);
}

TEST_F(Scripts, DeletingTheRootPrintsTheCount) {
    const Ran ran = runScript("viv shell -server $ZK deleteall / --yes");
    EXPECT_EQ(ran.status, 0);
    EXPECT_EQ(ran.err, "Deleted 2 znodes below the root (/).\n");
}

TEST_F(Scripts, ZkCliRefusesToDeleteTheRootUnlessItIsAChroot) {
    const std::string zkCli = "'" VIV_TESTS_DIR "/../installers/zookeeper/bin/zkCli.sh' -server $ZK";
    EXPECT_EQ(runScript(zkCli + " deleteall /").status, 1);
    EXPECT_EQ(runScript(zkCli + " <<< 'deleteall / -b 5'").status, 1);
    EXPECT_TRUE(hasConfig());

    EXPECT_EQ(runScript(zkCli + "/app deleteall /").status, 0);
    EXPECT_FALSE(hasConfig());
}

TEST_F(Scripts, AUserMustConfirmTheDeletionOfTheRoot) {
    // With -m, Bash starts the command as an interactive shell does.
    const std::string byHand = "set -m; viv shell -server $ZK deleteall /";
    for (const char* response : {"\n", "no\n", "\x04"})
        EXPECT_EQ(runOnTerminal(byHand, response), 1);
    runOnTerminal("viv shell -server $ZK", "deleteall /\nn\nquit\n");
    EXPECT_TRUE(hasConfig());

    EXPECT_EQ(runOnTerminal(byHand, "y\n"), 0);
    EXPECT_FALSE(hasConfig());
}

TEST_F(Scripts, AScriptOnATerminalIsRefusedWithoutAQuestion) {
    EXPECT_EQ(runOnTerminal("viv shell -server $ZK deleteall /", "y\n"), 1);
    EXPECT_TRUE(hasConfig());
}

TEST_F(Scripts, InspectNamesTheWholeDeletionAndWarnsOfAPartialExport) {
    runScript("viv shell -server $ZK delete /app/config");
    EXPECT_TRUE(has(runScript("viv inspect export zoo /app").err, "1 znode was deleted"));

    runScript("viv shell -server $ZK <<< $'create /app/queue\\ndeleteall /app'");
    EXPECT_TRUE(has(runScript("viv inspect deleted zoo queue").err, "deleted with /app (2 znodes)"));
    expectDocumentedFields(runViv({"inspect", "deleted", data("zoo"), "queue", "--json"}).out);
}

TEST_F(Scripts, InspectListsADeletedSubtreeBeforeTheTurnoverOfALock) {
    runScript("viv shell -server $ZK <<< $'deleteall /app\\ncreate /lock'");
    runScript("for n in 1 2 3; do echo create -e -s /lock/n-; done | viv shell -server $ZK");

    const std::string listed = runScript("viv inspect deleted zoo >&2").err;
    EXPECT_TRUE(has(listed.substr(0, listed.find('\n')), "/app (2 znodes)")) << listed;
    EXPECT_TRUE(has(listed, "latest of 3 sequential znodes")) << listed;
}

TEST_F(Scripts, ARepairWithoutLogsAsksOnATerminalAndIsRefusedElsewhere) {
    runScript("mkdir -p bare/version-2; cp $(find zoo* -name snapshot.0) bare/version-2");
    const std::string repair = "viv inspect check bare --repair-into copy";

    EXPECT_EQ(runOnTerminal(repair, "n\n"), 5);
    const auto unasked = runScript(repair + " < /dev/null");
    EXPECT_EQ(unasked.status, 5);
    EXPECT_TRUE(has(unasked.err, "--incomplete"));
    EXPECT_EQ(runOnTerminal(repair, "y\n"), 0) << "the refused repairs wrote nothing";
}

} // namespace
} // namespace zk::viv
