// The history's file permissions, and recovery after a real SIGKILL.
#include "tests/core/znodes/undo/scenario.h"

#include <sys/stat.h>

#include <csignal>

namespace zk::undo {
namespace {

TEST(HistoryFiles, ArePrivateWhateverTheUmask) {
    const ScratchFolder home;
    const mode_t former = ::umask(0);
    const ChangeHistory history(home.path, "servers");
    EXPECT_TRUE(history.save({.roots = {"/a"}, .name = uniqueName(1)}));
    EXPECT_TRUE(OperationLog::begin(history, {{Origin::Kind::Delete}, {"/a"}}));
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

class KilledProcess : public testing::TestWithParam<Origin::Kind> {};

// The fake server ends with the child, so the parent repeats the same requests to get its state. The recovery
// uses only the files that the child wrote.
TEST_P(KilledProcess, LeavesAnOperationThatCanBeRolledBackOrFinished) {
    const ScratchFolder undisturbedHome;
    Scenario undisturbed(GetParam(), undisturbedHome.path);
    const Scenario::Contents initial = undisturbed.contents();
    ASSERT_TRUE(undisturbed.run());
    const Scenario::Contents intended = undisturbed.contents();
    ASSERT_NE(initial, intended);

    int partlyDone = 0;
    for (int step = 0;; ++step) {
        SCOPED_TRACE(testing::Message() << "killed at request " << step);
        const ScratchFolder ofChild, copyOfChild, unused, alsoUnused;
        Scenario child(GetParam(), ofChild.path);
        Scenario rolledBack(GetParam(), unused.path), finished(GetParam(), alsoUnused.path);
        for (Scenario* each : {&child, &rolledBack, &finished}) {
            each->client.fate = FlakyClient::Fault::FirstResponseLost;
            each->client.faultAt = step;
            each->client.dies = true;
        }
        if (rolledBack.run()) break;
        ASSERT_FALSE(finished.run());
        child.atDeath = [] { std::raise(SIGKILL); };
        ASSERT_EXIT(child.run(), testing::KilledBySignal(SIGKILL), "");

        if (rolledBack.contents() != initial) {
            ++partlyDone;
            ASSERT_EQ(OperationLog::findInterrupted(ofChild.path).size(), 1U);
        }
        if (std::filesystem::exists(ofChild.path)) // Recovery deletes the log, and both outcomes need it.
            std::filesystem::copy(ofChild.path, copyOfChild.path, std::filesystem::copy_options::recursive);
        rolledBack.recover(ofChild.path);
        rolledBack.rollBack();
        ASSERT_EQ(rolledBack.contents(), initial);
        finished.recover(copyOfChild.path);
        ASSERT_TRUE(finished.finish());
        ASSERT_EQ(finished.contents(), intended);
        for (const std::string& home : {ofChild.path, copyOfChild.path})
            ASSERT_TRUE(OperationLog::findInterrupted(home).empty());
    }
    EXPECT_GE(partlyDone, 4);
}

INSTANTIATE_TEST_SUITE_P(Operations, KilledProcess, testing::ValuesIn(kScenarioKinds), nameOfScenario);

} // namespace
} // namespace zk::undo
