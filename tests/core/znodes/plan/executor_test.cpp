// Applies plans while another client changes the tree.
#include "slow_link.h"

namespace zk::plan {
namespace {

class Execution : public testing::Test, protected RemoteUser {
  protected:
    Execution() {
        for (const char* path : {"/a", "/a/b", "/a/b/c", "/a/d"})
            create(path);
    }
    void set(const std::string& path, const std::string& value) {
        asOther([&](client::Client& client) { client.setData(path, value, -1, {}); });
    }
    void remove(const std::string& path) {
        asOther([&](client::Client& client) { client.remove(path, -1, {}); });
    }
    Plan planCommit() {
        const Images seen = read("/a").znodes;
        return planTransaction(
            {{client::DeleteOp{"/a/b/c", 0}, seen.at(2)},
             {client::DeleteOp{"/a/b", 0}, seen.at(1)},
             {client::SetDataOp{"/a/d", "ours", 0}, seen.at(3)},
             {client::CreateOp{"/a/n-", "new", jute::openAcl(), jute::CreateMode::PersistentSequential}, {}}},
            0);
    }
};

TEST_F(Execution, PlanningReportsWhyItFailed) {
    const auto failure = [&](const std::string& root, const PlanningOptions& options) {
        return await<Plan>([&](client::Client& client, const OnPlan& done) {
                   planDeletion(client, {root}, options, done);
               })
            .error();
    };
    EXPECT_TRUE(isTooLarge(failure("/a", {.maxZnodes = 3}).error));
    EXPECT_TRUE(isCancelled(failure("/a", {.stopped = [] { return true; }}).error));
    EXPECT_EQ(failure("/missing", {}).path, "/missing");
}

TEST_F(Execution, AChangedZnodeIsKeptWithItsAncestors) {
    const Plan deletion = plan(deleting("/a"));
    set("/a/b/c", "theirs");
    perform(deletion);
    EXPECT_EQ(count(Outcome::Applied), 1U);
    EXPECT_EQ(count(Outcome::Changed), 1U);
    EXPECT_EQ(count(Outcome::ChildRemains), 2U);
    EXPECT_EQ(executor->errors().size(), 1U);
}

TEST_F(Execution, AZnodeThatKeepsChangingIsWrittenOnlyOnRequest) {
    for (const Producer& producer : {writing({wanted({{"/a/d", "ours", {}, {}}})}), deleting("/a/d")})
        for (const bool evenIfChanged : {false, true}) {
            Plan planned = plan(producer);
            planned.choices.evenIfChanged = evenIfChanged;
            start(planned);
            while (!progress().hasEnded())
                set("/a/d", "heartbeat");
            EXPECT_EQ(count(evenIfChanged ? Outcome::Applied : Outcome::Changed), 1U);
        }
}

TEST_F(Execution, ADescendantThatVanishesIsNoError) {
    for (const Producer& producer :
         {settingAcl("/a", {{jute::kPermAll, {"ip", "127.0.0.1"}}}), deleting("/a")}) {
        create("/a/lock");
        const Plan planned = plan(producer);
        remove("/a/lock");
        perform(planned);
        EXPECT_TRUE(executor->hasSucceeded());
        EXPECT_EQ(count(Outcome::Applied), 4U);
        EXPECT_EQ(count(Outcome::Vanished), 1U);
    }
}

TEST_F(Execution, ADescendantThatVanishesIsNoOmission) {
    set("/a/d", std::string(600, 'x')); // A smaller value would be read during the listing.
    const auto deleteAfterListing = [&](std::size_t, std::size_t done) {
        if (done == 1) other->use([](client::Client& client) { client.remove("/a/d", -1, {}); });
    };
    const SubtreeContents contents = read("/a", {.progressed = deleteAfterListing});
    EXPECT_EQ(contents.znodes.size(), 3U);
    EXPECT_EQ(contents.leftOut + contents.omissions.size(), 0U);
}

TEST_F(Execution, AReviewDeselectsAChangedRowAndCanAcceptItsNewState) {
    Plan deletion = plan(deleting("/a"));
    EXPECT_FALSE(updateSeenStates(deletion, {{3, read("/a/b/c").znodes.data()}}));
    set("/a/b/c", "theirs");
    EXPECT_TRUE(updateSeenStates(deletion, {{3, read("/a/b/c").znodes.data()}}));
    EXPECT_EQ(deletion.summary.deletes, 1U);

    select(deletion, std::array<std::size_t, 1>{1}, true);
    perform(deletion);
    EXPECT_EQ(find("/a"), nullptr);
}

TEST_F(Execution, FinishingAnInterruptedPlanSparesWhatHasChangedSince) {
    const Plan original = plan(shared({{"/a/b", "ours", {}, {}},
                                       {"/a/b/c", "ours", {}, {}},
                                       {"/a/d", "ours", {}, {}},
                                       {"/a/e", "ours", {}, {}}}));
    WantedZnodes intents;
    for (const Row& row : original.rows)
        if (row.isApplied()) intents.push_back(intentOf(row));

    set("/a/d", "theirs");
    create("/a/e", "theirs");
    perform(plan(deleting("/a/b/c")));

    perform(plan([&](client::Client& client, const OnPlan& done) {
        planIntents(client, std::make_shared<const WantedZnodes>(intents), {}, done);
    }));
    EXPECT_EQ(count(Outcome::Applied), 1U);
    EXPECT_EQ(values("/a").at("/b"), "ours");
}

TEST_F(Execution, ATransactionWritesNothingIfAZnodeWasRecreated) {
    const Plan commit = planCommit();
    remove("/a/d");
    create("/a/d");
    const Values before = values("/a");
    perform(commit);
    EXPECT_EQ(executor->outcome(2), Outcome::Changed);
    EXPECT_EQ(values("/a"), before);
}

TEST_F(Execution, ATransactionCommitsTheSelectedRowsTogether) {
    const Values before = values("/a");
    Plan commit = planCommit();
    select(commit, std::array<std::size_t, 1>{0}, false);
    perform(commit);
    ASSERT_EQ(count(Outcome::Applied), 2U);
    EXPECT_EQ(find("/a/d")->stat().mzxid, find("/a/n-0000000002")->stat().czxid);

    undo();
    EXPECT_EQ(values("/a"), before);
}

TEST(Roots, DescendantsOfOtherRootsAreRemoved) {
    using List = std::vector<std::string>;
    EXPECT_EQ(withoutDescendants({"/a/b", "/a-b", "/c", "/a", "/a"}), (List{"/a", "/a-b", "/c"}));
    EXPECT_EQ(withoutDescendants({"/a", "/"}), List{"/"});
}

} // namespace
} // namespace zk::plan
