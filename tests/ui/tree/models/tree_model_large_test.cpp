// The tree model with levels too large to be arranged in place, and what it keeps up of the rows in sight.
#include "acts/natural_order.h"
#include "tests/ui/support/busy_pool.h"
#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"
#include "ui/tree/models/tree_model.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>
#include <QPersistentModelIndex>
#include <QSignalSpy>
#include <QTest>

#include <algorithm>

namespace viv::test {
namespace {

using zk::jute::CreateMode;
using zk::jute::ErrorCode;

constexpr int kMany = 5000; // arranged on a thread of the pool

class LargeTree : public testing::Test {
  protected:
    LargeTree() : session(dialer, {}), tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal) {
        dialer.inZooKeeper([](FakeZooKeeper& keeper) {
            std::string path = "/big";
            keeper.create(path, "", CreateMode::Persistent, 0, nullptr);
            for (int i = 0; i < kMany; ++i) {
                std::string child = "/big/n" + std::to_string(i);
                keeper.create(child, "", CreateMode::Persistent, 0, nullptr);
            }
        });
        model.setSession(&session);
        model.fetchMore(model.indexOf("/"));
        model.setExpanded(model.indexOf("/"), true);
        EXPECT_TRUE(wait([this] { return big().isValid(); }));
        model.setSight({big()});
        EXPECT_TRUE(wait([this] { return model.hasChildren(big()); }));
    }
    bool wait(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, kPatienceMs); }
    QModelIndex big() const { return model.indexOf("/big"); }
    int rows() const { return model.rowCount(big()); }
    void open() {
        model.fetchMore(big());
        model.setExpanded(big(), true);
        ASSERT_TRUE(wait([this] { return rows() == kMany; }));
    }
    std::string nameAt(int row) const { return model.index(row, 0, big()).data().toString().toStdString(); }
    std::vector<std::string> shown() const {
        std::vector<std::string> names;
        for (int row = 0; row < rows(); ++row)
            names.push_back(nameAt(row));
        return names;
    }
    // Every other one goes, and as many come.
    void churn() {
        dialer.inZooKeeper([](FakeZooKeeper& keeper) {
            for (int i = 0; i < kMany; i += 2) {
                EXPECT_EQ(keeper.remove("/big/n" + std::to_string(i), -1), ErrorCode::Ok);
                std::string fresh = "/big/m" + std::to_string(i);
                EXPECT_EQ(keeper.create(fresh, "", CreateMode::Persistent, 0, nullptr), ErrorCode::Ok);
            }
        });
    }

    FakeDialer dialer;
    Session session;
    TreeModel model;
    QAbstractItemModelTester tester;
};

TEST_F(LargeTree, TheFirstRowsComeBeforeTheRest) {
    QSignalSpy inserted(&model, &QAbstractItemModel::rowsInserted);
    open();
    ASSERT_EQ(inserted.size(), 2);
    EXPECT_EQ(inserted[0][2].toInt(), 499);
    EXPECT_EQ(nameAt(0), "n0");
    EXPECT_EQ(nameAt(499), "n499");
    EXPECT_EQ(nameAt(kMany - 1), "n4999");
}

TEST_F(LargeTree, ScatteredChangesAreOneArrangementThatKeepsWhatStays) {
    open();
    model.setSight({big()});
    const QPersistentModelIndex stays(model.indexOf("/big/n4001")), goes(model.indexOf("/big/n4000"));
    QSignalSpy arranged(&model, &TreeModel::rearranged);
    churn();
    ASSERT_TRUE(wait([this] { return model.indexOf("/big/m4998").isValid(); }));
    EXPECT_FALSE(arranged.isEmpty());
    EXPECT_EQ(rows(), kMany);
    const std::vector<std::string> names = shown();
    EXPECT_TRUE(std::is_sorted(names.begin(), names.end(), zk::acts::naturallyBefore));
    EXPECT_EQ(stays, model.indexOf("/big/n4001"));
    EXPECT_EQ(stays.data(TreeModel::PathRole).toString().toStdString(), "/big/n4001");
    EXPECT_FALSE(goes.isValid());
}

TEST_F(LargeTree, FilterAndOrderAreArrangedElsewhere) {
    open();
    model.setFilter(big(), "99");
    EXPECT_TRUE(wait([this] { return rows() == 95; }));
    EXPECT_EQ(big().data(TreeModel::FilteredRole).toInt(), 95);
    EXPECT_FALSE(model.indexOf("/big/n1").isValid()) << "hidden";
    model.setOrder(TreeOrder::NameBackwards);
    EXPECT_TRUE(wait([this] { return nameAt(0) == "n4999"; }));
    model.setFilter(big(), "n1"); // typed quickly: the last one counts
    model.setFilter(big(), "n12");
    model.setFilter(big(), "");
    EXPECT_TRUE(wait([this] { return rows() == kMany; }));
    EXPECT_EQ(nameAt(0), "n4999");
    EXPECT_EQ(big().data(TreeModel::FilteredRole).toInt(), -1);
}

TEST_F(LargeTree, ChangesWhileItIsArrangedAreNotLost) {
    open();
    model.setSight({big()});
    model.setOrder(TreeOrder::NameBackwards);
    churn();
    model.setFilter(big(), "m1");
    std::size_t right = 0;
    for (int i = 0; i < kMany; i += 2)
        right += ("m" + std::to_string(i)).starts_with("m1");
    EXPECT_TRUE(wait([&] { return std::size_t(rows()) == right; }));
}

TEST_F(LargeTree, ABranchThatGoesWhileItIsSortedIsDropped) {
    model.fetchMore(big());
    model.setExpanded(big(), true);
    ASSERT_TRUE(wait([this] { return rows() > 0; }));
    model.setSession(nullptr);
    EXPECT_EQ(model.rowCount(), 0);
    EXPECT_FALSE(
        QTest::qWaitFor([this] { return model.rowCount() > 0; }, 50)); // what is under way comes to nobody
    EXPECT_EQ(model.rowCount(), 0);
}

TEST_F(LargeTree, ABranchThatIsNotOpenCountsItsChildren) {
    model.setSight({big()});
    churn();
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        std::string child = "/big/another";
        keeper.create(child, "", CreateMode::Persistent, 0, nullptr);
    });
    EXPECT_TRUE(wait([this] { return big().data(TreeModel::ChildrenRole).toInt() == kMany + 1; }));
}

TEST_F(LargeTree, WhatIsToldWhileABranchIsSortedCounts) {
    model.setSession(nullptr);
    auto busy = std::make_unique<BusyPool>();
    model.setSession(&session);
    model.fetchMore(model.indexOf("/"));
    ASSERT_TRUE(wait([this] { return big().isValid(); }));
    model.setSight({big()});
    ASSERT_TRUE(wait([this] { return model.hasChildren(big()); }));
    model.fetchMore(big());
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        std::string child = "/big/another";
        keeper.create(child, "", CreateMode::Persistent, 0, nullptr);
        keeper.set("/big", "", -1, nullptr);
    });
    ASSERT_TRUE(wait([this] {
        return big().siblingAtColumn(TreeModel::Version).data().toString() == QStringLiteral("1");
    }));
    busy.reset();
    ASSERT_TRUE(wait([this] { return rows() > 0; }));
    EXPECT_EQ(big().data(TreeModel::ChildrenRole).toInt(), kMany + 1);
    model.setExpanded(big(), true);
    EXPECT_TRUE(wait([this] { return rows() == kMany + 1; }));
}

// Without the tester, which opens every branch.
TEST(HugeTree, SaysHowManyNamesWouldComeBeforeTheyDo) {
    constexpr int kHuge = 10001;
    FakeDialer dialer;
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        std::string path = "/huge";
        keeper.create(path, "", CreateMode::Persistent, 0, nullptr);
        for (int i = 0; i < kHuge; ++i) {
            std::string child = "/huge/n" + std::to_string(i);
            keeper.create(child, "", CreateMode::Persistent, 0, nullptr);
        }
    });
    Session session(dialer, {});
    TreeModel model;
    model.setAnnounceAbove(kHuge - 1);
    model.setSession(&session);
    const auto wait = [](const auto& condition) { return QTest::qWaitFor(condition, kPatienceMs); };
    const auto huge = [&] { return model.indexOf("/huge"); };
    model.fetchMore(model.indexOf("/"));
    ASSERT_TRUE(wait([&] { return huge().isValid(); }));
    model.setSight({huge()});
    ASSERT_TRUE(wait([&] { return model.hasChildren(huge()); }));
    QSignalSpy announced(&model, &TreeModel::announced);
    model.fetchMore(huge());
    ASSERT_TRUE(wait([&] { return announced.size() == 1; }));
    EXPECT_EQ(announced[0][1].toInt(), kHuge);
    EXPECT_EQ(model.rowCount(huge()), 0);
    model.cancelLoad("/huge");
    EXPECT_TRUE(model.canFetchMore(huge())) << "opening it again asks again";
    model.fetchMore(huge());
    ASSERT_TRUE(wait([&] { return announced.size() == 2; }));
    model.loadAnnounced("/huge");
    EXPECT_TRUE(wait([&] { return model.rowCount(huge()) == kHuge; }));
    model.setAnnounceAbove(kHuge);
    model.setSession(&session);
    model.fetchMore(model.indexOf("/"));
    ASSERT_TRUE(wait([&] { return huge().isValid(); }));
    model.setSight({huge()});
    ASSERT_TRUE(wait([&] { return model.hasChildren(huge()); }));
    model.fetchMore(huge());
    EXPECT_TRUE(wait([&] { return model.rowCount(huge()) == kHuge; })) << "as many as the limit come unasked";
}

TEST_F(LargeTree, DetailsAreAskedForOnlyInSight) {
    open();
    model.setLive(TreeModel::Live::Off); // leaving a watch asks once more
    int before = 0, after = 0;
    dialer.inZooKeeper([&](FakeZooKeeper& keeper) { before = keeper.detailsAsked; });
    std::vector<QModelIndex> sight;
    for (int row = 0; row < 300; ++row)
        sight.push_back(model.index(row, 0, big()));
    model.setSight(sight);
    const QModelIndex last = sight[TreeModel::kInSight - 1];
    EXPECT_TRUE(wait([&] { return last.siblingAtColumn(TreeModel::Version).data().isValid(); }));
    dialer.inZooKeeper([&](FakeZooKeeper& keeper) { after = keeper.detailsAsked; });
    EXPECT_EQ(after - before, int(TreeModel::kInSight));
    EXPECT_FALSE(sight[TreeModel::kInSight].siblingAtColumn(TreeModel::Version).data().isValid());
    model.setSight(sight); // known already
    dialer.inZooKeeper([&](FakeZooKeeper& keeper) { before = keeper.detailsAsked; });
    EXPECT_EQ(before, after);
}

TEST_F(LargeTree, WatchesWhatIsInSightAndGivesItBack) {
    open();
    model.setSight({big(), model.index(7, 0, big())});
    const auto watched = [this](const std::string& path) {
        bool is = false;
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) { is = keeper.isWatchedAlways(path); });
        return is;
    };
    EXPECT_TRUE(wait([&] { return watched("/big") && watched("/big/n7"); }));
    model.setSight({big(), model.index(8, 0, big())});
    EXPECT_TRUE(wait([&] { return !watched("/big/n7") && watched("/big/n8"); }));
    model.setLive(TreeModel::Live::Off);
    EXPECT_FALSE(watched("/big"));
    model.setPinned(model.index(3, 0, big()), true);
    EXPECT_FALSE(watched("/big/n3"));
    model.setLive(TreeModel::Live::Pinned);
    EXPECT_TRUE(watched("/big/n3"));
    EXPECT_FALSE(watched("/big"));
}

TEST_F(LargeTree, WhatHappenedOutOfSightIsLookedFor) {
    open();
    model.setSight({});
    churn();
    EXPECT_FALSE(model.indexOf("/big/m0").isValid());
    model.setSight({big()});
    EXPECT_TRUE(wait([this] { return model.indexOf("/big/m0").isValid(); }));
}

TEST_F(LargeTree, MarksGoWithTheirZnodes) {
    open();
    model.setSight({big()});
    model.setFilter(big(), "n49");
    ASSERT_TRUE(wait([this] { return rows() == 111; }));
    model.markChildren(big());
    EXPECT_EQ(model.marked(), 111U) << "what the filter hides is not marked";
    model.setFilter(big(), "");
    ASSERT_TRUE(wait([this] { return rows() == kMany; }));
    EXPECT_EQ(model.markedPaths().size(), 111U);
    model.setMarked(model.indexOf("/big/n49"), false);
    EXPECT_EQ(model.marked(), 110U);
    churn();
    ASSERT_TRUE(wait([this] { return model.indexOf("/big/m0").isValid(); }));
    EXPECT_EQ(model.marked(), 55U) << "half of them are gone";
    EXPECT_EQ(model.markedPaths().size(), 55U);
    model.clearMarks();
    EXPECT_TRUE(model.markedPaths().empty());
}

TEST(OlderServer, IsFollowedWithOneShotWatches) {
    FakeDialer dialer;
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.hasPersistentWatches = false; });
    Session session(dialer, {});
    TreeModel model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    model.setSession(&session);
    model.fetchMore(model.indexOf("/"));
    model.setExpanded(model.indexOf("/"), true);
    ASSERT_TRUE(QTest::qWaitFor([&] { return model.indexOf("/zookeeper").isValid(); }, kPatienceMs));
    model.setSight({model.indexOf("/"), model.indexOf("/zookeeper")});
    for (const char* path : {"/one", "/two", "/three"}) {
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
            std::string made = path;
            keeper.create(made, "", CreateMode::Persistent, 0, nullptr);
        });
        EXPECT_TRUE(QTest::qWaitFor([&] { return model.indexOf(path).isValid(); }, kPatienceMs)) << path;
    }
}

} // namespace
} // namespace viv::test
