#include "subtrees/sequence_counter.h"

#include "slow_link.h"
#include "tree/owner.h"

namespace zk::plan {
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
    Plan planImport() {
        return plan(
            shared({{"/in", "", jute::openAcl(), {}}, {"/in/job-0000090000", "", jute::openAcl(), {}}}));
    }
    // Plans to import childless znodes with these counters.
    Plan planGenerators(const std::map<std::string, std::int32_t>& counters) {
        Images images;
        for (const auto& [path, value] : counters)
            recordCounter(images.emplace_back(Image{path, "", jute::openAcl(), {}}), value);
        return plan(shared(images));
    }
};

TEST_F(SequenceCounters, ACopyAdvancesOnlyAsFarAsItsSource) {
    perform(plan(readFor("/app", "/copy")));
    EXPECT_EQ(counter("/copy"), 7);

    create("/other");
    perform(plan(readFor("/app/user-0000090000", "/other/user-0000090000")));
    EXPECT_EQ(counter("/other"), 1);
    perform(plan(readFor("/app/job-0000000005", "/other/job-0000000005")));
    EXPECT_EQ(counter("/other"), 6);
}

TEST_F(SequenceCounters, AnUndoAdvancesOnlyTheCounterOfARestoredParent) {
    for (const char* root : {"/app/user-0000090000", "/app"}) {
        perform(plan(deleting(root)));
        undo();
        EXPECT_EQ(counter("/app"), 8) << root;
    }
}

TEST_F(SequenceCounters, ByDefaultOnlyCheapAdvancesOfNewZnodesAreMade) {
    const std::map<std::string, std::int32_t> counters{{"/app", 20}, {"/a", 900}, {"/b", 300}, {"/c", 400}};
    Plan planned = planGenerators(counters);
    EXPECT_EQ(planned.summary.counterSteps, 700);
    EXPECT_EQ(planned.summary.offeredCounterSteps, 913);
    EXPECT_NE(planned.summary.warnings.at(0).english().find("/a, /app."), std::string::npos);

    planned.choices.counters = CounterRule::All;
    evaluate(planned);
    EXPECT_TRUE(planned.summary.warnings.empty());
    perform(planned);
    for (const auto& [path, value] : counters)
        EXPECT_EQ(counter(path), value) << path;
}

TEST_F(SequenceCounters, ACounterThatIsTooFarBehindIsReported) {
    Images images;
    for (const char* path : {"/in", "/in/job-0000002000", "/in/job-0050000000"})
        images.push_back({path, "", jute::openAcl(), {}});

    for (const Plan& planned : {planGenerators({{"/in", INT32_MAX}}), plan(shared(images))})
        EXPECT_NE(planned.summary.warnings.at(0).english().find("data directory"), std::string::npos);
    perform(plan(shared(images)));
    EXPECT_EQ(counter("/in"), 2001);
}

TEST_F(SequenceCounters, AReusedNumberIsNotOverwrittenByDefault) {
    const Plan planned =
        plan(shared({{"/app/job-0000000005", "old job", {}, {}}, {"/app/user-0000090000", "x", {}, {}}}));
    EXPECT_EQ(planned.rows.at(2).caution, Caution::SequenceCollision);
    EXPECT_FALSE(planned.rows.at(2).isApplied());
    EXPECT_TRUE(planned.rows.at(3).isApplied());
}

TEST_F(SequenceCounters, TheCounterOfAnEmptyContainerIsNotAdvanced) {
    Image container{"/locks", "", jute::openAcl(), {}};
    container.stat.ephemeralOwner = tree::kContainerOwner;
    recordCounter(container, 5);

    // The container is new in the first round, and exists in the second.
    for (const CounterRule rule : {CounterRule::Affordable, CounterRule::All}) {
        const Plan planned = plan(writing({wanted({container}), {.counters = rule}}));
        EXPECT_NE(planned.summary.warnings.at(0).english().find("container"), std::string::npos);
        perform(planned);
        EXPECT_EQ(counter("/locks"), 0);
    }

    perform(plan(writing({wanted({container, {"/locks/a", "", {}, {}}}), {.counters = CounterRule::All}})));
    EXPECT_EQ(counter("/locks"), 5);
}

TEST_F(SequenceCounters, AnAdvanceCanBeSkipped) {
    Plan planned = planImport();
    EXPECT_EQ(planned.summary.counterSteps, 90'000);

    planned.choices.counters = CounterRule::None;
    evaluate(planned);
    perform(planned);
    EXPECT_EQ(count(Outcome::Applied), 2U);
    EXPECT_EQ(counter("/in"), 1);
}

TEST_F(SequenceCounters, AnAdvanceCanBeStopped) {
    start(planImport());
    until([this] { return find("/in") != nullptr && counter("/in") > 1; });
    stopped = true;
    finish();
    EXPECT_EQ(progress().stage, Progress::Stage::Stopped);
    EXPECT_LT(counter("/in"), 3000);
}

} // namespace
} // namespace zk::plan
