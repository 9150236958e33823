// Tests tab completion through the command that the completion scripts call.
#include "program.h"

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>
#include <sstream>

namespace zk::viv {

namespace {

constexpr int kNoFileFits = 3;

// Returns the candidates without their descriptions.
std::vector<std::string> offered(std::vector<std::string> words) {
    words.insert(words.begin(), {"complete", "--"});
    const Ran ran = runViv(words);
    EXPECT_TRUE(ran.status == 0 || ran.status == kNoFileFits) << ran.err;
    std::istringstream lines(ran.out);
    std::vector<std::string> found;
    for (std::string line; std::getline(lines, line);)
        found.push_back(line.substr(0, line.find('\t')));
    return found;
}

using Words = std::vector<std::string>;

} // namespace

TEST(Completion, OffersSubcommandsAndTheirOptions) {
    EXPECT_EQ(offered({"en"}), Words{"ensemble"});
    EXPECT_EQ(offered({"server", "st"}), (Words{"start-foreground", "start", "stop", "status"}));
    EXPECT_EQ(offered({"ensemble", "up", "--servers", "3", "--mem"}), Words{"--memory"});
    EXPECT_EQ(offered({"ensemble", "up", "--servers=3", "--mem"}), Words{"--memory"});
}

TEST(Completion, OffersTheValuesOfAnOptionThatHasAFew) {
    EXPECT_EQ(offered({"bench", "--workload", "w"}), Words{"write"});
}

TEST(Completion, OffersFaultsAndSettings) {
    EXPECT_EQ(offered({"lab", "run", "--faults", "expire,lose-rep"}), Words{"expire,lose-reply"});
    EXPECT_EQ(offered({"lab", "run", "--faults=ea"}), Words{"--faults=each"});
    EXPECT_EQ(offered({"lab", "run", "--faults="}).size(), 4U);
    EXPECT_EQ(offered({"ensemble", "settings", "--set", "maxCli"}), Words{"maxClientCnxns="});
    EXPECT_TRUE(offered({"ensemble", "settings", "--set", "dataDi"}).empty()) << "a lab sets this key itself";
}

TEST(Completion, LeavesFilesAndTheShellsCommandsToTheShell) {
    EXPECT_TRUE(offered({"server", "run", ""}).empty());
    EXPECT_TRUE(offered({"server", "run", "--log-file", "s"}).empty());
    EXPECT_TRUE(offered({"shell", "ls", "s"}).empty());
}

TEST(Completion, OffersAliasesHelpTopicsAndLessons) {
    EXPECT_EQ(offered({"la"}), Words{"lab"});
    EXPECT_EQ(offered({"help", "ens"}), Words{"ensemble"});
    EXPECT_EQ(offered({"help", "lab", "dow"}), Words{"down"});
    EXPECT_EQ(offered({"lab", "help", "dow"}), Words{"down"});
    EXPECT_EQ(offered({"lesson", "run", "leader-cra"}), Words{"leader-crashes"});
}

TEST(Completion, OffersTheProgramOfRunButNoOptionsOfVivAfterIt) {
    EXPECT_EQ(offered({"lab", "run", "--", "printen"}), Words{"printenv"});
    EXPECT_EQ(offered({"lab", "run", "--memory", "printen"}), Words{"printenv"});
    EXPECT_TRUE(offered({"lab", "run", "--", "pytest", "--mem"}).empty());
    EXPECT_TRUE(offered({"lab", "run", "pytest", "printen"}).empty());
}

TEST(Completion, OffersShellCommandsAndNoFileForAZnode) {
    EXPECT_EQ(offered({"shell", "-server", "zk1", "deletea"}), Words{"deleteall"});
    EXPECT_EQ(runViv({"complete", "--", "shell", "ls", "/"}).status, kNoFileFits);
    EXPECT_EQ(runViv({"complete", "--", "shell", "import", "/"}).status, 0);
    EXPECT_EQ(runViv({"complete", "--", "shell", "set", "/a", "-file", "/"}).status, 0);
}

TEST(Completion, PrintsTheScriptsThatThePackagesInstall) {
    for (const std::string shell : {"bash", "zsh", "fish"}) {
        std::ifstream file(VIV_TESTS_DIR "/../installers/linux/completion/viv." + shell);
        EXPECT_EQ(runViv({"completion", shell}).out, std::string(std::istreambuf_iterator<char>(file), {}));
    }
    EXPECT_EQ(runViv({"completion", "csh"}).status, 2);
}

TEST(Completion, SaysWhatEachWordMeans) {
    EXPECT_EQ(runViv({"complete", "--", "simu"}).out.substr(0, 13), "simulate\tTest");
}

} // namespace zk::viv
