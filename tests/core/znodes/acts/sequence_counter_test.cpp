#include "acts/sequence_counter.h"

#include "slow_link.h"

namespace zk::acts {
namespace {

// The counter of /app is 7. It has generated job-0000000005, whereas user-0000090000 only looks sequential.
class SequenceCounters : public testing::Test, protected RemoteUser {
  protected:
    SequenceCounters() {
        create("/app");
        for (int number = 0; number < 6; ++number)
            create("/app/job-", "", jute::CreateMode::PersistentSequential);
        for (int number = 0; number < 5; ++number)
            asOther([&](client::Client& client) {
                client.remove(tree::sequential("/app/job-", number), -1, {});
            });
        create("/app/user-0000090000");
    }
    std::int64_t counter(const std::string& path) const { return counterOf(find(path)->stat()); }
    Subtree::Act planImport() {
        return plan(std::make_shared<const Images>(
            Images{{"/in", "", jute::openAcl(), {}}, {"/in/job-0000090000", "", jute::openAcl(), {}}}));
    }
};

TEST_F(SequenceCounters, ACopyAdvancesOnlyPastTheNamesThatTheSourceHasGenerated) {
    perform(plan(readFor("/app", "/copy")));
    EXPECT_EQ(counter("/copy"), 6);
    create("/other");
    perform(plan(readFor("/app/user-0000090000", "/other/user-0000090000")));
    EXPECT_EQ(counter("/other"), 1);
    perform(plan(readFor("/app/job-0000000005", "/other/job-0000000005")));
    EXPECT_EQ(counter("/other"), 6);
}

TEST_F(SequenceCounters, AnUndoAdvancesOnlyTheCounterOfARestoredParent) {
    for (const auto& [root, expected] : {std::pair("/app/user-0000090000", 8), std::pair("/app", 6)}) {
        count({}, root);
        perform(deletion(kept));
        undoDeletion();
        EXPECT_EQ(counter("/app"), expected) << root;
    }
}

TEST_F(SequenceCounters, AnAdvanceCanBeSkipped) {
    Subtree::Act act = planImport();
    EXPECT_EQ(report().survey.notes.counterSteps, 90'000);
    act.advancesCounters = false;
    perform(act);
    EXPECT_EQ(report().done, 2U);
    EXPECT_EQ(counter("/in"), 1);
}

TEST_F(SequenceCounters, AnAdvanceCanBeStopped) {
    start(planImport());
    until([this] { return find("/in") != nullptr && counter("/in") > 1; });
    stopped = true;
    finish();
    EXPECT_EQ(report().stage, Subtree::Stage::Cancelled);
    EXPECT_LT(counter("/in"), 3000);
}

} // namespace
} // namespace zk::acts
