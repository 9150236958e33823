// The undo history in memory: the links between changes, the budget, and the versions of a value.
#include "undo/change_list.h"

#include "base/rng.h"
#include "tests/core/znodes/undo/undoing_user.h"
#include "tests/seeds.h"
#include "undo/known_versions.h"

#include <random>

namespace zk::undo {
namespace {

plan::Acl aclFor(std::uint64_t number) {
    return {jute::openAcl().front(), {jute::kPermRead, {"ip", "10.0.0." + std::to_string(number)}}};
}

struct WritingUser : UndoingUser {
    int record(const plan::Producer& produce) {
        return changes.add(changeOf({}, {"/a"}, apply(planOf(produce)))).id;
    }
    // Creates or overwrites /a, with its ACL.
    int write(const std::string& value, const plan::Acl& acl) {
        plan::Plan planned =
            planOf(plan::writing({plan::wanted({{"/a", value, acl, {}}}), {plan::AclRule::Reproduce}}));
        plan::selectAll(planned);
        return changes.add(changeOf({}, {"/a"}, apply(planned))).id;
    }
    int edit(const std::string& value) {
        auto& znode = client.znodes.at("/a");
        const plan::State before{std::exchange(znode.data, value), znode.acl, znode.stat};
        ++znode.stat.version;
        return changes.add(changeOf({"/a", plan::Parts::Value, before, writes::revisionOf(znode.stat)})).id;
    }
};

TEST(ChangeList, RandomChangesOfOneZnodeAreUndoneInReverseOrderWithoutAConflict) {
    for (const unsigned seed : test::SeedRange(200)) {
        Rng rng(seed);
        WritingUser user;
        std::vector<std::pair<int, UndoingUser::Contents>> made;
        const auto undoLast = [&] {
            ASSERT_TRUE(user.undo(made.back().first)) << "seed " << seed;
            ASSERT_EQ(user.contents(), made.back().second) << "seed " << seed;
        };

        for (std::uint64_t step = 1; step < 20; ++step) {
            const UndoingUser::Contents before = user.contents();
            const std::string value = std::to_string(step);
            switch (before.contains("/a") ? rng.below(6) : 0) {
            case 0: made.emplace_back(user.write(value, aclFor(step)), before); break;
            case 1: made.emplace_back(user.write(value, user.client.znodes.at("/a").acl), before); break;
            case 2: made.emplace_back(user.edit(value), before); break;
            case 3: made.emplace_back(user.record(plan::settingAcl("/a", aclFor(step))), before); break;
            case 4: made.emplace_back(user.record(plan::deleting("/a")), before); break;
            default: undoLast(); made.pop_back();
            }
        }
        for (; !made.empty() && !HasFailure(); made.pop_back())
            undoLast();
        if (HasFailure()) return;
    }
}

TEST(ChangeList, AnotherClientsWriteBetweenTwoChangesRemainsAConflict) {
    for (const bool changesAcl : {false, true}) {
        WritingUser user;
        const int creation = user.write("ours", jute::openAcl());
        jute::Stat& stat = user.client.znodes.at("/a").stat;
        ++(changesAcl ? stat.aversion : stat.version);

        ASSERT_TRUE(user.undo(user.record(plan::deleting("/a"))));
        EXPECT_FALSE(user.undo(creation));
    }
}

TEST(ChangeList, TheBudgetDropsTheOldestValuesButNotASingleCreation) {
    WritingUser user;
    user.changes.setBudget(15'000);
    const int creation = user.write(std::string(10'000, 'x'), jute::openAcl());
    const int older = user.edit(std::string(10'000, 'y')), newer = user.edit("z");

    EXPECT_EQ(user.changes.applyBudget(), std::vector{older});
    EXPECT_LE(user.changes.bytes(), user.changes.budget());
    EXPECT_TRUE(user.changes.find(creation)->hasCopy());
    EXPECT_FALSE(user.changes.find(older)->hasCopy());
    EXPECT_TRUE(user.changes.find(newer)->hasCopy());
}

TEST(ChangeList, NoUndoIsLostUnlessItWasPredictedAndDoesNotFit) {
    for (const unsigned seed : test::SeedRange(200, 0)) {
        std::mt19937 random(seed);
        ChangeList changes;
        changes.setBudget(100'000);
        const auto countUndoable = [&] {
            return std::size_t(std::ranges::count_if(changes.entries(), [](const Change& each) {
                return each.steps && !each.reverts && each.stage == Change::Stage::Done;
            }));
        };

        for (int round = 0; round < 30; ++round) {
            const plan::State before{std::string(random() % (random() % 3 == 0 ? 90'000 : 900), 'x'), {}, {}};
            Change change = changeOf(plan::Step{"/a", plan::Parts::Value, before});
            const bool reverts = change.reverts = random() % 3 == 0;
            const std::size_t predicted = changes.displacedBy(plan::memoryOf("/a", before));
            const std::size_t expected = reverts ? countUndoable() : countUndoable() + 1 - predicted;

            changes.add(std::move(change));
            const ChangeList untrimmed = changes;
            for (const int id : changes.applyBudget())
                ASSERT_GT(changes.bytes() + untrimmed.find(id)->bytes, changes.budget()) << seed;
            ASSERT_EQ(countUndoable(), expected) << seed;
            ASSERT_LE(changes.bytes(), changes.budget()) << seed;
        }
    }
}

TEST(KnownVersions, ComeFromTheRevisionsOfStepsEvenIfNoValueWasRead) {
    WritingUser user;
    user.write("zero", aclFor(1));
    user.write("zero", aclFor(2));
    user.write("one", aclFor(3));
    ASSERT_TRUE(user.undo(user.write("two", aclFor(4))));

    KnownVersions known;
    known.record("/a", "one", user.client.znodes.at("/a").stat);
    std::string listed;
    for (const KnownVersion& version : known.versionsOf("/a", user.changes))
        listed +=
            std::to_string(version.number) + (version.isOwn ? " own " : " ") + version.value->value() + "\n";
    EXPECT_EQ(listed, "3 own one\n2 own two\n1 own one\n0 own zero\n");
}

} // namespace
} // namespace zk::undo
