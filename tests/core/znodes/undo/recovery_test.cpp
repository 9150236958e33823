// Bulk operations with a lost connection, or the end of the process, at each of their requests.
#include "tests/core/znodes/undo/scenario.h"

#include "tests/seeds.h"

#include <random>

namespace zk::undo {
namespace {

class EveryStep : public testing::TestWithParam<Origin::Kind> {
  protected:
    EveryStep() {
        const ScratchFolder home;
        Scenario undisturbed(GetParam(), home.path);
        initial = undisturbed.contents();
        EXPECT_TRUE(undisturbed.run());
        finished = undisturbed.contents();
        EXPECT_NE(initial, finished);
    }

    // Runs the operation with each kind of fault at each request, and calls `check` after each run.
    void withEachFault(bool dies, const std::function<void(Scenario&, const std::string& home)>& check) {
        using enum FlakyClient::Fault;
        for (const auto fate : {RequestsLost, FirstResponseLost, ResponsesLost}) {
            int step = 0;
            for (;; ++step) {
                SCOPED_TRACE(testing::Message()
                             << "fault " << static_cast<int>(fate) << " at request " << step);
                const ScratchFolder home;
                Scenario scenario(GetParam(), home.path);
                scenario.client.fate = fate;
                scenario.client.faultAt = step;
                scenario.client.dies = dies;

                const bool survived = scenario.run();
                if (!scenario.client.struck) break;
                ASSERT_EQ(survived, !dies);
                check(scenario, home.path);
                EXPECT_TRUE(OperationLog::findInterrupted(home.path).empty());
                if (HasFailure()) return;
            }
            EXPECT_GT(step, 10);
        }
    }

    Scenario::Contents initial, finished;
};

TEST_P(EveryStep, CompletesAfterALostConnectionAndCanBeUndone) {
    withEachFault(false, [this](Scenario& scenario, const std::string&) {
        EXPECT_EQ(scenario.contents(), finished);
        scenario.rollBack();
        EXPECT_EQ(scenario.contents(), initial);
    });
}

TEST_P(EveryStep, CanBeRolledBackAfterACrash) {
    withEachFault(true, [this](Scenario& scenario, const std::string& home) {
        scenario.recover(home);
        scenario.rollBack();
        EXPECT_EQ(scenario.contents(), initial);
    });
}

TEST_P(EveryStep, CanBeFinishedAfterACrash) {
    withEachFault(true, [this](Scenario& scenario, const std::string& home) {
        scenario.recover(home);
        EXPECT_TRUE(scenario.finish());
        EXPECT_EQ(scenario.contents(), finished);
    });
}

INSTANTIATE_TEST_SUITE_P(Operations, EveryStep, testing::ValuesIn(kScenarioKinds), nameOfScenario);

TEST(InterruptedCopy, TheNextProcessUsesItsTemporaryLogin) {
    const ScratchFolder home;
    Operation operation{{Origin::Kind::Copy}, {"/dst"}};
    operation.temporaryLogin = "vivarium-copy:0123";
    ASSERT_TRUE(OperationLog::begin(ChangeHistory(home.path, "servers"), operation));

    Scenario scenario(Origin::Kind::Copy, home.path);
    scenario.recover(home.path);
    EXPECT_EQ(scenario.client.authenticated, std::vector<std::string>{"digest vivarium-copy:0123"});
}

TEST(Recovery, DoesNotClaimWhatAnotherClientWrote) {
    FlakyClient client;
    client.put("/ours", "planned");
    client.put("/theirs", "something else");
    const auto contents = std::make_shared<OperationLog::Contents>();
    for (const char* path : {"/ours", "/theirs", "/missing"}) {
        contents->intents.push_back(plan::writesOf({{path, "planned", jute::openAcl(), {}}}).front());
        contents->attempts.push_back({path});
    }
    std::optional<Change> done;
    findAppliedChange(client, {{Origin::Kind::Import}, {"/"}}, contents,
                      [&](const Result<AppliedChange>& found) { done = found->change; });
    ASSERT_TRUE(client.run());
    ASSERT_TRUE(done && done->steps);
    ASSERT_EQ(done->steps->size(), 1U);
    EXPECT_EQ(done->steps->front().path, "/ours");
}

TEST(Recovery, NeverCountsAnUnreadableZnodeAsUnchanged) {
    zk::test::forEachSeed([](std::uint64_t seed) {
        std::mt19937_64 random(seed);
        FlakyClient client;
        const auto contents = std::make_shared<OperationLog::Contents>();
        std::size_t readableChanges = 0;
        for (int number = 0; number < 10; ++number) {
            const std::string path = "/" + std::to_string(number);
            client.put(path, "old");
            auto& znode = client.znodes[path];
            contents->intents.push_back({.path = path, .value = "new"});
            contents->attempts.push_back({.path = path, .before = plan::State{"old", znode.acl, znode.stat}});

            if (random() % 3 == 0) client.refusals[path] = jute::ErrorCode::NoAuth;
            if (random() % 2 == 0) continue;
            znode.data = "new";
            ++znode.stat.version;
            readableChanges += !client.refusals.contains(path);
        }

        AppliedChange applied;
        findAppliedChange(client, {{Origin::Kind::Import}, {"/"}}, contents,
                          [&](const auto& found) { applied = found.value(); });
        ASSERT_TRUE(client.run());
        EXPECT_EQ(applied.change.count, readableChanges);
        EXPECT_EQ(applied.unknown, client.refusals.size());
    });
}

TEST(Recovery, ARollbackKeepsAnAclThatWasSetAfterTheInterruption) {
    const plan::Acl open = jute::openAcl(), later{{jute::kPermAll, {"ip", "10.0.0.1"}}};
    zk::test::forEachSeed([&](std::uint64_t seed) {
        std::mt19937_64 random(seed);
        FlakyClient client;
        const auto contents = std::make_shared<OperationLog::Contents>();
        std::vector<std::string> protectedPaths;
        for (int number = 0; number < 8; ++number) {
            const std::string path = "/" + std::to_string(number);
            const bool creates = random() % 2 == 0, sendsAcl = creates || random() % 2 == 0;
            client.put(path, "new");
            auto& znode = client.znodes[path];
            contents->intents.push_back({.path = path, .value = "new"});
            if (sendsAcl) contents->intents.back().acl = std::make_shared<const plan::Acl>(open);

            contents->attempts.push_back({path});
            if (!creates) {
                contents->attempts.back().before = plan::State{"old", open, znode.stat};
                ++znode.stat.version;
            }
            if (random() % 2 == 0) continue;

            znode.acl = later;
            ++znode.stat.aversion;
            protectedPaths.push_back(path);
        }

        Change change;
        findAppliedChange(client, {{Origin::Kind::Copy}, {"/"}}, contents,
                          [&](const auto& found) { change = found.value().change; });
        ASSERT_TRUE(client.run());
        const auto reversal = std::make_shared<plan::Plan>();
        plan::undoing (*change.steps)(client, [&](const auto& planned) { *reversal = planned.value(); });
        ASSERT_TRUE(client.run());
        std::make_shared<plan::Executor>(reversal, nullptr, scheduling::Stopped())->start(client);
        ASSERT_TRUE(client.run());

        for (const auto& [path, znode] : client.znodes)
            EXPECT_TRUE(znode.data != "new" || znode.acl == later) << path << " was not rolled back";
        for (const std::string& path : protectedPaths)
            EXPECT_TRUE(client.znodes.contains(path) && client.znodes[path].acl == later) << path;
    });
}

TEST(Recovery, ARollbackListsTheZnodesThatWereRewrittenAndLeavesThemUnselected) {
    zk::test::forEachSeed([](std::uint64_t seed) {
        std::mt19937_64 random(seed);
        FlakyClient client;
        const auto contents = std::make_shared<OperationLog::Contents>();
        std::map<std::string, bool> isSelected;
        for (int number = 0; number < 8; ++number) {
            const std::string path = "/" + std::to_string(number);
            client.put(path, "new");
            auto& znode = client.znodes[path];
            contents->intents.push_back({.path = path, .value = "new"});
            contents->attempts.push_back({path});
            if (random() % 2 == 0) {
                contents->attempts.back().before = plan::State{"old", znode.acl, znode.stat};
                ++znode.stat.version;
            }

            isSelected[path] = random() % 2 == 0;
            if (isSelected[path]) continue;
            znode.data = "later";
            ++znode.stat.version;
        }

        Change change;
        findAppliedChange(client, {{Origin::Kind::Import}, {"/"}}, contents,
                          [&](const auto& found) { change = found.value().change; });
        ASSERT_TRUE(client.run());
        ASSERT_EQ(change.count, isSelected.size());

        plan::Plan reversal;
        plan::undoing (*change.steps)(client, [&](const auto& planned) { reversal = planned.value(); });
        ASSERT_TRUE(client.run());
        for (const auto& [path, expected] : isSelected)
            EXPECT_EQ(findRow(reversal, path)->isApplied(), expected) << path;
    });
}

TEST(Recovery, FinishCreatesOnlyZnodesThatCannotHaveBeenDeleted) {
    enum class Fate { Unannounced, Lost, Created, Consumed };
    zk::test::forEachSeed([](std::uint64_t seed) {
        std::mt19937_64 random(seed);
        FlakyClient client;
        const auto contents = std::make_shared<OperationLog::Contents>();
        std::map<std::string, bool> isCreated;
        for (const std::string queue : {"/a", "/b", "/c"}) {
            client.put(queue, "");
            std::map<std::string, Fate> fates;
            for (int number = 0; number < 3; ++number)
                fates[queue + "/" + std::to_string(number)] = static_cast<Fate>(random() % 4);

            const auto isConsumed = [](const auto& each) { return each.second == Fate::Consumed; };
            const bool hasConsumer = std::ranges::any_of(fates, isConsumed);
            jute::Stat& parent = client.znodes[queue].stat;
            for (const auto& [path, fate] : fates) {
                contents->intents.push_back(plan::writesOf({{path, "job", jute::openAcl(), {}}}).front());
                contents->intents.back().expected = plan::Missing();
                if (fate != Fate::Unannounced) contents->attempts.push_back({path});
                if (fate == Fate::Created) client.put(path, "job");

                parent.numChildren += fate == Fate::Created ? 1 : 0;
                parent.cversion += (fate == Fate::Created ? 1 : 0) + (fate == Fate::Consumed ? 2 : 0);
                isCreated[path] = fate == Fate::Unannounced || (fate == Fate::Lost && !hasConsumer);
            }
        }

        const Operation import{{Origin::Kind::Import}, {"/"}};
        Change change;
        plan::Plan remainder;
        findAppliedChange(client, import, contents,
                          [&](const auto& found) { change = found.value().change; });
        planRemainder(client, import, contents, {},
                      [&](const auto& planned) { remainder = planned.value(); });
        ASSERT_TRUE(client.run());

        if (change.count > 0) deselectRecreations(remainder, possiblyWritten(*contents, change));
        for (const auto& [path, expected] : isCreated)
            EXPECT_EQ(findRow(remainder, path)->isApplied(), expected) << path;
    });
}

TEST(Recovery, DoesNotMistakeAnotherClientsAclForALostEdit) {
    FlakyClient client;
    client.put("/a", "old");
    auto& znode = client.znodes["/a"];
    const auto contents = std::make_shared<OperationLog::Contents>();
    contents->intents.push_back({.path = "/a", .value = "new"});
    contents->attempts.push_back({"/a", plan::Parts::Value, plan::State{"old", znode.acl, znode.stat}});
    ++znode.stat.aversion;

    AppliedChange applied;
    findAppliedChange(client, {{Origin::Kind::SetValue}, {"/a"}}, contents,
                      [&](const auto& found) { applied = found.value(); });
    ASSERT_TRUE(client.run());
    EXPECT_EQ(applied.change.count, 0U);
}

} // namespace
} // namespace zk::undo
