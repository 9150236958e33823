// Examples of the rules for ACLs, extra znodes and omissions.
#include "slow_link.h"
#include "tree/acl.h"

namespace zk::plan {
namespace {

class PlanRules : public testing::Test, protected RemoteUser {
  protected:
    PlanRules() {
        create("/open");
        createWith("/prod", production);
        createWith("/prod/old", production);
    }
    void createWith(const std::string& path, const Acl& acl) {
        asOther(
            [&](client::Client& client) { client.create(path, "", acl, jute::CreateMode::Persistent, {}); });
    }
    // Plans to write one znode, and returns its row.
    Row rowFor(const std::string& path, const Acl& acl, AclRule rule = AclRule::Protect) {
        last = plan(writing({wanted({{path, "new", acl, {}}}), {rule}}));
        return last.rows.back();
    }

    const Acl open = jute::openAcl(), production{{jute::kPermAll, {"ip", "127.0.0.1"}}},
              staging{{jute::kPermAll, {"ip", "10.0.0.1"}}};
    Plan last;
};

TEST_F(PlanRules, NobodyGainsAccessByDefault) {
    for (const char* path : {"/prod/old", "/prod/new", "/prod/missing/parent/new"})
        for (const Acl& source : {open, Acl(), production}) {
            EXPECT_EQ(*rowFor(path, source).acl, production) << path;
            EXPECT_EQ(last.summary.widening + last.summary.aclConflicts, 0U);
        }
    EXPECT_EQ(*rowFor("/open/new", staging).acl, staging);

    EXPECT_EQ(rowFor("/open", staging).widening, Widening::ExposesValue);
    EXPECT_EQ(last.summary.applied(), 0U);
}

TEST_F(PlanRules, TheUserChoosesBetweenTwoProtectedAcls) {
    rowFor("/prod/new", staging);
    EXPECT_TRUE(last.needsAclChoice());

    for (const auto& [rule, acl] :
         {std::pair(AclRule::PreferSource, staging), {AclRule::PreferParent, production}}) {
        EXPECT_EQ(*rowFor("/prod/new", staging, rule).acl, acl);
        EXPECT_FALSE(last.needsAclChoice());
        EXPECT_EQ(last.summary.widening, 1U);
    }
}

TEST_F(PlanRules, ReproducedAclsAreMarkedIfTheyWidenAccess) {
    EXPECT_EQ(rowFor("/prod/old", open, AclRule::Reproduce).widening, Widening::BeyondCurrent);
    EXPECT_EQ(rowFor("/prod/new", open, AclRule::Reproduce).widening, Widening::BeyondParent);
    EXPECT_EQ(rowFor("/prod/new", {}, AclRule::Reproduce).widening, Widening::None);
    EXPECT_EQ(rowFor("/open", staging, AclRule::Reproduce).widening, Widening::None);
}

TEST_F(PlanRules, HiddenDigestsAreNeverInherited) {
    createWith("/hidden", {{jute::kPermAll, {"digest", tree::digestId("admin:secret")}},
                           {jute::kPermRead | jute::kPermCreate, open.front().id}});
    EXPECT_EQ(rowFor("/hidden/new", open).skip, Skip::UnknownParentAcl);
    EXPECT_EQ(rowFor("/hidden/parent/new", staging).skip, Skip::ParentSkipped);
}

TEST_F(PlanRules, AMoveBetweenConnectionsSkipsWhatMayBeItsSource) {
    Images source = read("/open").znodes;
    const auto move = [&] { return plan(writing({wanted(source), {}, TreeRelation::MayBeOneTree})); };
    EXPECT_EQ(move().rows.back().skip, Skip::Itself);
    source.front().bytes = "from the same multi";
    EXPECT_EQ(move().rows.back().action, Action::Change);
}

TEST_F(PlanRules, ACopyOfAProtectedZnodeCanTakeAnOpenParentsAcl) {
    EXPECT_EQ(*rowFor("/open/new", staging, AclRule::PreferParent).acl, staging);

    const Row row = rowFor("/open/new", staging, AclRule::Parent);
    EXPECT_EQ(*row.acl, open);
    EXPECT_EQ(row.widening, Widening::BeyondSource);
    EXPECT_TRUE(row.isApplied());
}

TEST_F(PlanRules, AZnodeThatDiffersOnlyInAKeptAclIsIdentical) {
    const Plan planned = plan(shared({{"/prod/old", "", staging, {}}}));
    EXPECT_EQ(planned.summary.identical, 1U);
    EXPECT_EQ(planned.summary.skipped, 0U);
    EXPECT_NE(planned.summary.details.at(0).english().find("different ACL"), std::string::npos);
}

TEST_F(PlanRules, ARecursiveAclChangeFindsTheZnodesThatItMissed) {
    create("/open/old");
    create("/open/replaced");
    const auto applied = std::make_shared<const Plan>(plan(settingAcl("/open", production)));
    create("/open/old/token");
    createWith("/open/protected", production);
    perform(*applied);
    asOther([](client::Client& client) { client.remove("/open/replaced", -1, {}); });
    create("/open/replaced");

    const MissedAcls missed = await<MissedAcls>([&](client::Client& client, const auto& done) {
                                  findMissedAcls(client, applied, {}, done);
                              }).value();
    EXPECT_EQ(missed.paths, (std::vector<std::string>{"/open/old/token", "/open/replaced"}));
    EXPECT_EQ(missed.unlisted, 0U);
}

TEST_F(PlanRules, ADeletionSparesAZnodeThatHasChangedSinceItWasChosen) {
    create("/open/stale");
    const Expected chosen = unchangedSince(revisionOf(find("/open/stale")->stat()), Goal::Delete);
    asOther([](client::Client& client) { client.setData("/open/stale", "in use", -1, {}); });

    const Plan planned = plan([&](client::Client& client, const OnPlan& done) {
        planDeletion(client, {"/open"}, {}, done, {{"/open/stale", chosen}});
    });
    EXPECT_EQ(planned.rows.back().caution, Caution::Changed);
    EXPECT_EQ(planned.summary.deletes, 0U);
}

TEST_F(PlanRules, AnInvalidValueDeselectsAChangeButNotACreation) {
    const auto check = [](const std::string&, const Buffer*, const Buffer& after) {
        return after == "bad" ? Sentence::data("invalid") : Sentence();
    };
    const SharedWanted znodes = wanted({{"/open", "bad", {}, {}},
                                        {"/open/a", "bad", {}, {}},
                                        {"/open/a/b", "bad", {}, {}},
                                        {"/open/c", "", {}, {}}});
    Plan planned = plan([&](client::Client& client, const OnPlan& done) {
        planWrite(client, {znodes}, {.checkValue = check}, done);
    });
    EXPECT_EQ(planned.summary.invalidValues, 3U);

    deselectInvalidValues(planned);
    EXPECT_EQ(planned.summary.changes, 0U);
    EXPECT_EQ(planned.summary.creates, 3U);
}

TEST_F(PlanRules, ChangesOfTheSourceAreListedUnlessTheirRowsAreDeselected) {
    const auto image = [&](const char* path, const char* value) { return Image{path, value, open, {}}; };
    const Images before{image("/a", "1"), image("/a/gone", "1"), image("/a/other", "1"),
                        image("/a/set", "1")};
    const Images now{image("/a", "1"), image("/a/new", "1"), image("/a/other", "2"), image("/a/set", "2")};
    Plan planned = plan(shared(before));
    selectIf(planned, [](const Row& row) { return row.path == "/a/other"; }, false);

    EXPECT_EQ(changedSources(planned, statesOf(before), now),
              (std::vector<std::string>{"/a/gone", "/a/new", "/a/set"}));
    EXPECT_TRUE(changedSources(planned, statesOf(before), before).empty());
}

TEST_F(PlanRules, ExtraZnodesThatTheSourceCouldNotHaveAreSpared) {
    for (const std::string name : {"extra", "extra/child", "omitted", "omitted/child", ".hidden", "locks"})
        create("/open/" + name);
    create("/open/locks/held", "", jute::CreateMode::Ephemeral);
    createWith("/open/unreadable", staging);
    Values expected = values("/open");

    SubtreeContents source = read("/prod", {.valuesOnly = true});
    source.omissions.push_back({"/prod/omitted", {}});
    source.excludesName = [](std::string_view name) { return name.starts_with('.'); };
    WriteRequest request = requestToWrite(source, {"/open"});
    request.findsExtras = true;
    Plan planned = plan(writing(request));
    EXPECT_EQ(planned.summary.deletes, 0U);

    selectAll(planned);
    perform(planned);
    EXPECT_TRUE(executor->hasSucceeded());
    std::erase_if(expected, [](const auto& each) { return each.first.starts_with("/extra"); });
    expected["/old"] = "";
    EXPECT_EQ(values("/open"), expected);
}

TEST_F(PlanRules, AZnodeThatReplacedAnUnreadableOneIsNotDeleted) {
    createWith("/open/secret", staging);
    const Plan deletion = plan(deleting("/open/secret"));
    asOther([](client::Client& client) { client.remove("/open/secret", -1, {}); });
    create("/open/secret", "theirs");

    perform(deletion);
    EXPECT_EQ(count(Outcome::Changed), 1U);
}

TEST_F(PlanRules, AnEmptySourceDeletesNothing) {
    WriteRequest request = requestToWrite(read("/open"), {"/prod"});
    request.findsExtras = true;
    const Plan planned = plan(writing(request));
    EXPECT_TRUE(planned.extrasProblem);
    EXPECT_EQ(planned.summary.extras, 0U);
}

TEST_F(PlanRules, OnlyTheServersOwnZookeeperIsReserved) {
    create("/open/zookeeper");
    EXPECT_EQ(read("/").znodes.back().path, "/prod/old");
    EXPECT_EQ(rowFor("/zookeeper/new", open).skip, Skip::Reserved);

    openSession("/open");
    EXPECT_EQ(read("/").znodes.back().path, "/zookeeper");
    EXPECT_EQ(rowFor("/zookeeper/new", open).action, Action::Create);
}

TEST_F(PlanRules, QuotasAreMentioned) {
    asOther([](client::Client& client) {
        writeQuota(client, "/prod", {.hardCount = 3}, {}, [](const auto& result) { EXPECT_TRUE(result); });
    });
    EXPECT_EQ(read("/").quotas, std::vector<std::string>{"/prod"});
    EXPECT_TRUE(read("/prod/old").quotas.empty());

    rowFor("/prod/new", open);
    EXPECT_TRUE(last.summary.warnings.empty());
    rowFor("/prod/parent/new", open);
    EXPECT_TRUE(last.summary.warnings.at(0).english().starts_with("/prod would have 4 znodes"));
}

} // namespace
} // namespace zk::plan
