// The history's file permissions, and recovery after a real SIGKILL.
#include "tests/core/undo/scenario.h"

#include <sys/stat.h>

#include <csignal>

namespace zk::undo {
namespace {

TEST(HistoryFiles, ArePrivateWhateverTheUmask) {
    const ScratchFolder home;
    const mode_t former = ::umask(0);
    const History history(home.path, "servers");
    EXPECT_TRUE(history.save({.roots = {"/a"}, .name = uniqueName(1)}));
    EXPECT_TRUE(OperationLog::begin(history, {Operation::Kind::Delete, {"/a"}}));
    ::umask(former);
    namespace fs = std::filesystem;
    EXPECT_EQ(fs::status(home.path).permissions(), fs::perms::owner_all);
    int entries = 0;
    for (const auto& entry : fs::recursive_directory_iterator(home.path)) {
        EXPECT_EQ(entry.status().permissions() & ~fs::perms::owner_all, fs::perms::none) << entry.path();
        ++entries;
    }
    EXPECT_GE(entries, 4);
}

// The fake server ends with the child, so the parent repeats the same requests to get its state. The recovery
// uses only the files that the child wrote.
TEST(KilledProcess, LeavesAMoveThatCanBeRolledBack) {
    for (int step = 0;; ++step) {
        SCOPED_TRACE(step);
        const ScratchFolder ofChild, ofParent;
        Scenario child(Operation::Kind::Move, ofChild.path), parent(Operation::Kind::Move, ofParent.path);
        const Scenario::Contents initial = parent.contents();
        for (Scenario* each : {&child, &parent}) {
            each->client.fate = FlakyClient::Fault::FirstResponseLost;
            each->client.faultAt = step;
            each->client.dies = true;
        }
        if (parent.run()) {
            EXPECT_GT(step, 30);
            break;
        }
        child.atDeath = [] { std::raise(SIGKILL); };
        ASSERT_EXIT(child.run(), testing::KilledBySignal(SIGKILL), "");
        parent.recover(ofChild.path);
        parent.rollBack();
        ASSERT_EQ(parent.contents(), initial);
    }
}

} // namespace
} // namespace zk::undo
