// Tests monitoring an ensemble through its servers' responses to "srvr".
#include "examine/watched.h"
#include "tests/core/runtime/local/labs.h"

namespace zk::examine {
namespace {

using namespace local;
using namespace net;

ensemble::ServerView viewOfAnswer(const std::string& answer) {
    Probe::Outcome outcome;
    outcome.connected = Duration(1);
    outcome.answer = answer;
    return viewOf(outcome);
}

TEST(Watched, ParsesTheSrvrResponse) {
    const auto leader = viewOfAnswer("Zookeeper version: 3.8.0\nZxid: 0x500000007\nMode: leader\n");
    EXPECT_EQ(leader.state, ServerState::Leading);
    EXPECT_EQ(leader.zxid, Zxid(5, 7));
    EXPECT_TRUE(leader.serving && leader.inferred);
    EXPECT_TRUE(viewOfAnswer("Zxid: 0x0\nMode: observer\n").observer);
    const auto looking = viewOfAnswer("This ZooKeeper instance is not currently serving requests\n");
    EXPECT_EQ(looking.state, ServerState::Looking);
    EXPECT_FALSE(looking.serving);
    EXPECT_EQ(viewOfAnswer("Zxid: 0x0\nMode: read-only\n").state, ServerState::Looking);
    const auto quiet = viewOfAnswer("srvr is not executed because it is not in the whitelist.\n");
    EXPECT_NE(quiet.problem.english().find("4lw.commands.whitelist"), std::string::npos);
}

TEST(Watched, ReportsServerStatesWhileThereIsAListener) {
    Directory directory;
    const auto lab = openLab(options(directory));
    ASSERT_TRUE(lab.has_value()) << lab.error().message();
    ASSERT_EQ(all(*lab->ensemble, Verb::Start), "");
    ASSERT_TRUE(isUp(*lab->ensemble, 2));
    const auto watched = watch(clientOf(*lab->ensemble), 5ms, kPatience);
    EXPECT_TRUE(watched->verbs().empty());
    EXPECT_NE(one(*watched, Verb::Stop, 1), "");
    EXPECT_EQ(count(*watched, ServerState::Leading), 0) << "nobody has been asked yet";
    Watching watching;
    const auto told = watched->subscribe(watching);
    const auto looking = watched->listenToTransactions(watching);
    ASSERT_TRUE(isUp(*watched, 2));
    const Sid first = leader(*lab->ensemble);
    EXPECT_EQ(leader(*watched), first);
    ASSERT_EQ(one(*lab->ensemble, Verb::Crash, first), "");
    ASSERT_TRUE(isUp(*lab->ensemble, 1));
    EXPECT_TRUE(eventually([&] { return leader(*watched) == leader(*lab->ensemble); }));
    EXPECT_FALSE(watched->view().servers[std::size_t(first - 1)].problem.empty()) << "it does not answer";
}

} // namespace
} // namespace zk::examine
