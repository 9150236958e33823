// The rows of the Children tab, without a window.
#include "ui/znode/models/children_model.h"

#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"

#include <gtest/gtest.h>

#include <QTest>

namespace viv::test {
namespace {

// A lab that is reset and filled again uses the same zxids for other znodes.
TEST(ChildrenRows, AreListedAgainByANewSessionAlthoughThePzxidIsTheSame) {
    FakeDialer dialer;
    const auto create = [](FakeZooKeeper& keeper, std::string path) {
        keeper.create(path, "", zk::jute::CreateMode::Persistent, 7, nullptr);
    };
    dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
        create(keeper, "/app");
        create(keeper, "/app/old");
    });

    Session session(dialer, {});
    ChildrenModel rows;
    rows.open(&session, "/app");
    rows.reload();
    ASSERT_TRUE(QTest::qWaitFor([&] { return rows.rowOf("/app/old") == 0; }, kPatienceMs));

    dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
        const zk::jute::Stat before = keeper.find("/app")->stat;
        keeper.remove("/app/old", -1);
        create(keeper, "/app/new");
        keeper.find("/app")->stat = before;
    });
    dialer.expireAll();
    EXPECT_TRUE(QTest::qWaitFor([&] { return rows.rowOf("/app/new") == 0; }, kPatienceMs));
}

TEST(ChildrenRows, FollowADeletionThatLeavesThePzxidUnchangedAsInKeeper) {
    FakeDialer dialer;
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        for (std::string path : {"/app", "/app/a", "/app/b"})
            keeper.create(path, "", zk::jute::CreateMode::Persistent, 7, nullptr);
    });

    Session session(dialer, {});
    ChildrenModel rows;
    rows.open(&session, "/app");
    rows.reload();
    ASSERT_TRUE(QTest::qWaitFor([&] { return rows.rowCount() == 2; }, kPatienceMs));

    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        const zk::Zxid pzxid = keeper.find("/app")->stat.pzxid;
        keeper.remove("/app/a", -1);
        keeper.find("/app")->stat.pzxid = pzxid;
    });
    rows.reload();
    EXPECT_TRUE(QTest::qWaitFor([&] { return rows.rowCount() == 1; }, kPatienceMs));
}

TEST(ChildrenRows, AreSortedByValuesOfAnySize) {
    constexpr int kCount = 60; // The values need several batches.
    FakeDialer dialer;
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        const auto create = [&keeper](std::string path, const std::string& value) {
            keeper.create(path, value, zk::jute::CreateMode::Persistent, 7, nullptr);
        };
        create("/app", "");
        create("/app/0", std::string(ChildrenModel::kReadBytes + 1, 'a'));
        for (int number = 1; number <= kCount; ++number)
            create("/app/" + std::to_string(number),
                   std::to_string(kCount - number) + std::string(number % 4 == 0 ? 1 : 200'000, ' ') + "x");
    });

    Session session(dialer, {});
    ChildrenModel rows;
    rows.open(&session, "/app");
    rows.sort(ChildrenModel::Value, Qt::AscendingOrder);
    rows.reload();
    ASSERT_TRUE(QTest::qWaitFor([&] { return rows.rowCount() > 0 && !rows.isSorting(); }, kPatienceMs));
    for (int number = 0; number <= kCount; ++number)
        EXPECT_EQ(rows.rowOf("/app/" + std::to_string(number)), kCount - number);
}

// Each visible row moves to the end when it is read, and another changed row takes its place.
TEST(ChildrenRows, AreSortedOncePerPollIfAllOfThemHaveChanged) {
    constexpr int kCount = 200, kVisible = 10;
    const auto pathOf = [](int number) { return "/app/" + std::to_string(number); };
    FakeDialer dialer;
    dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
        for (int number = -1; number < kCount; ++number) {
            std::string path = number < 0 ? "/app" : pathOf(number);
            keeper.create(path, "", zk::jute::CreateMode::Persistent, 7, nullptr);
        }
    });

    Session session(dialer, {});
    ChildrenModel rows;
    rows.setLiveCondition([] { return false; });
    rows.open(&session, "/app");
    rows.sort(ChildrenModel::Modified, Qt::AscendingOrder);
    rows.reload();
    ASSERT_TRUE(QTest::qWaitFor([&] { return rows.rowCount() > 0 && !rows.isSorting(); }, kPatienceMs));

    dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
        for (int number = 0; number < kCount; ++number)
            keeper.find(pathOf(number))->stat.mzxid.value += kCount;
    });
    QObject::connect(
        &rows, &ChildrenModel::layoutChanged, &rows, [&] { rows.setVisibleRows(0, kVisible); },
        Qt::QueuedConnection);
    rows.setVisibleRows(0, kVisible);

    const auto hasSettled = [&] {
        for (int row = 0; row < kVisible; ++row)
            if (!rows.dataAt(row)) return false;
        return rows.rowOf(pathOf(0)) > 0 && !rows.isSorting();
    };
    ASSERT_TRUE(QTest::qWaitFor(hasSettled, kPatienceMs));
    EXPECT_EQ(rows.pathAt(0), pathOf(kVisible));

    rows.poll();
    EXPECT_TRUE(QTest::qWaitFor([&] { return rows.pathAt(0) == pathOf(2 * kVisible); }, kPatienceMs));
}

} // namespace
} // namespace viv::test
