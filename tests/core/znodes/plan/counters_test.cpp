#include "subtrees/sequence_counter.h"

#include "slow_link.h"
#include "tests/seeds.h"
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

TEST_F(SequenceCounters, AnUndoAdvancesTheCounterOfARecreatedParent) {
    perform(plan(deleting("/app/job-0000000005")));
    const Steps deleted = record->steps;
    perform(plan(deleting("/app")));
    create("/app");

    perform(plan(undoing(deleted)));
    EXPECT_EQ(counter("/app"), 6);
}

TEST_F(SequenceCounters, TheVersionThatNumbersKafkasBrokersSurvivesCopiesAndUndos) {
    for (const char* path : {"/kafka", "/kafka/brokers", "/kafka/brokers/seqid"})
        create(path, "value");
    for (int broker = 0; broker < 100; ++broker)
        asOther([](client::Client& client) { client.setData("/kafka/brokers/seqid", "value", -1, {}); });

    perform(plan(readFor("/kafka", "/copy")));
    EXPECT_TRUE(executor->hasSucceeded());
    EXPECT_EQ(find("/copy/brokers/seqid")->stat().version, 100);
    EXPECT_EQ(values("/copy"), values("/kafka"));
    undo();
    EXPECT_EQ(find("/copy"), nullptr);

    perform(plan(deleting("/kafka")));
    undo();
    EXPECT_EQ(find("/kafka/brokers/seqid")->stat().version, 100);
}

TEST_F(SequenceCounters, AnUndoRestoresTheVersionOfSolrsAliasesAndKafkasController) {
    for (const char* path : {"/aliases.json", "/controller_epoch"}) {
        create(path, "1");
        for (int write = 0; write < 3; ++write)
            asOther([path](client::Client& client) { client.setData(path, "1", -1, {}); });

        perform(plan(deleting(path)));
        undo();
        EXPECT_EQ(find(path)->stat().version, 3) << path;
    }
}

TEST_F(SequenceCounters, AnUndoRestoresTheEpochOfAKafkaPartition) {
    std::string path;
    for (const char* name : {"/brokers", "/topics", "/orders", "/partitions", "/0", "/state"})
        create(path += name, "value");
    for (int election = 0; election < 8; ++election)
        asOther([&path](client::Client& client) { client.setData(path, "value", -1, {}); });

    perform(plan(deleting("/brokers/topics/orders")));
    undo();
    EXPECT_EQ(find(path)->stat().version, 8);
}

TEST_F(SequenceCounters, ByDefaultEveryCounterIsAdvancedCompletely) {
    const std::map<std::string, std::int32_t> counters{{"/app", 20}, {"/a", 5000}, {"/b", 300}};
    const Plan planned = planGenerators(counters);
    EXPECT_TRUE(planned.summary.warnings.empty());

    perform(planned);
    EXPECT_TRUE(executor->hasSucceeded());
    EXPECT_EQ(progress().counterSteps, 5313);
    for (const auto& [path, value] : counters)
        EXPECT_EQ(counter(path), value) << path;
}

TEST_F(SequenceCounters, AnExistingZnodeThatMayBeAContainerIsAdvancedOnlyOnRequest) {
    create("/empty");
    Plan planned = planGenerators({{"/empty", 3}});
    perform(planned);
    EXPECT_FALSE(executor->hasSucceeded());
    EXPECT_EQ(counter("/empty"), 0);

    planned.choices.counters = CounterRule::All;
    evaluate(planned);
    perform(planned);
    EXPECT_TRUE(executor->hasSucceeded());
    EXPECT_EQ(counter("/empty"), 3);
}

TEST_F(SequenceCounters, ACounterThatIsTooFarBehindFails) {
    const Images images{{"/queue", "", jute::openAcl(), {}},
                        {"/queue/job-0050000000", "", jute::openAcl(), {}}};
    for (const Plan& planned : {planGenerators({{"/in", INT32_MAX}}), plan(shared(images))}) {
        perform(planned);
        ASSERT_EQ(executor->errors().size(), 1U);
        EXPECT_NE(executor->errors().begin()->second.message().find("data directory"), std::string::npos);
    }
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
    for (const CounterRule rule : {CounterRule::Safe, CounterRule::All}) {
        const Plan planned = plan(writing({wanted({container}), {.counters = rule}}));
        EXPECT_NE(planned.summary.warnings.at(0).english().find("container"), std::string::npos);
        perform(planned);
        EXPECT_TRUE(executor->hasSucceeded());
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
    EXPECT_EQ(executor->lowCounters().size(), 1U);
}

// An application takes numbers from the sequential children of some znodes below /from.
class NumberedQueues : public RemoteUser {
  public:
    explicit NumberedQueues(unsigned seed) : RemoteUser(seed) {
        link.roundTrip = 2ms;
        create("/from");
        for (const std::string& name : names_) {
            create("/from" + name);
            for (auto numbers = pick(3) == 0 ? 1100 + pick(900) : pick(4); numbers > 0; --numbers)
                takeNumber(name, numbers < 3 && pick(2) == 0);
        }
    }
    std::uint64_t pick(std::uint64_t count) { return rng.next() % count; }

    // Creates destinations that are unused, used or closed to new children.
    void occupy() {
        create("/to");
        for (const std::string& name : names_) {
            const auto state = pick(8);
            if (state < 4) create("/to" + name);
            if (state < 2) create("/to" + name + "/other");
            if (state == 1 || state == 2)
                asOther([&](client::Client& client) {
                    client.setAcl("/to" + name, {{jute::kPermRead, {"world", "anyone"}}}, -1, {});
                });
        }
    }

    void move() {
        const SubtreeContents source = read("/from");
        const Plan copy = plan(shared(placedAt(source, {"/to"})));
        Plan deletion = plan(deletingExactly(source.znodes));
        if (pick(2) == 0) takeNumber(names_[pick(names_.size())], false);

        perform(copy);
        keepUncopiedSources(*executor, deletion);
        perform(deletion);
    }

    // Checks the server's next name, wherever the application would continue.
    void expectNoRepetition(const std::vector<std::string>& roots) {
        for (const auto& [name, highest] : highest_) {
            const auto root = std::ranges::find_if(roots, [this, &queue = name](const std::string& each) {
                return find(each + queue) != nullptr;
            });
            ASSERT_NE(root, roots.end()) << name;
            EXPECT_GT(nextNumber(*root + name, true), highest) << *root + name;
        }
    }

  private:
    std::int64_t nextNumber(const std::string& parent, bool keepsChild) {
        std::string path;
        asOther([&](client::Client& client) {
            client.create(parent + "/job-", "", jute::openAcl(), jute::CreateMode::PersistentSequential,
                          [&](const auto& created) { path = created ? created->path : ""; });
        });
        if (path.empty()) return counterOf(find(parent)->stat()); // Its ACL denies new children.

        if (!keepsChild) asOther([&](client::Client& client) { client.remove(path, -1, {}); });
        return sequenceOf(path);
    }
    void takeNumber(const std::string& name, bool keepsChild) {
        highest_[name] = nextNumber("/from" + name, keepsChild);
    }

    const std::vector<std::string> names_{"/a", "/a/b", "/c"};
    std::map<std::string, std::int64_t> highest_;
};

TEST(SequenceNumbers, NeverRepeatAfterACopyThatSucceeds) {
    int succeeded = 0, failed = 0;
    for (const unsigned seed : zk::test::SeedRange(20)) {
        NumberedQueues user(seed);
        const bool isOccupied = user.pick(2) == 0;
        if (isOccupied) user.occupy();

        user.perform(user.plan(user.readFor("/from", "/to")));
        EXPECT_TRUE(isOccupied || user.executor->hasSucceeded());
        ++(user.executor->hasSucceeded() ? succeeded : failed);
        if (user.executor->hasSucceeded()) user.expectNoRepetition({"/to"});
    }
    EXPECT_TRUE(!zk::test::usesDefaultSeeds() || (succeeded > 0 && failed > 0));
}

TEST(SequenceNumbers, NeverRepeatAfterAMove) {
    for (const unsigned seed : zk::test::SeedRange(20)) {
        NumberedQueues user(seed);
        if (user.pick(2) == 0) user.occupy();
        user.move();
        user.expectNoRepetition({"/from", "/to"});
    }
}

TEST(SequenceNumbers, NeverRepeatAfterAnUndo) {
    for (const unsigned seed : zk::test::SeedRange(10)) {
        NumberedQueues user(seed);
        user.perform(user.plan(deleting("/from")));
        user.undo();
        EXPECT_TRUE(user.executor->hasSucceeded());
        user.expectNoRepetition({"/from"});
    }
}

TEST_F(SequenceCounters, AMoveOnKeeperKeepsItsSourceUnlessTheCountersAreWaived) {
    link.isKeeper = true;
    openSession();
    for (const CounterRule rule : {CounterRule::Safe, CounterRule::None}) {
        const bool isWaived = rule == CounterRule::None;
        const SubtreeContents source = read("/app");
        WriteRequest request = requestToWrite(source, {isWaived ? "/waived" : "/kept"});
        request.choices.counters = rule;
        const Plan copy = plan(writing(request));
        Plan deletion = plan(deletingExactly(source.znodes));
        EXPECT_TRUE(copy.summary.advances.empty());

        perform(copy);
        keepUncopiedSources(*executor, deletion);
        perform(deletion);
        EXPECT_EQ(find("/app") == nullptr, isWaived);
    }
}

TEST_F(SequenceCounters, AnUndoOnKeeperNeedsNoCounterForAParentThatHasRemained) {
    link.isKeeper = true;
    openSession();
    perform(plan(deleting("/app/job-0000000005")));
    undo();
    EXPECT_NE(find("/app/job-0000000005"), nullptr);
    EXPECT_TRUE(executor->lowCounters().empty());
}

} // namespace
} // namespace zk::plan
