#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"
#include "ui/bridge/subtree.h"
#include "ui/bridge/text.h"

#include <gtest/gtest.h>

#include <QTest>

namespace viv::test {
namespace {

using zk::jute::CreateMode;
using Stage = Subtree::Stage;

class SubtreeTest : public testing::Test {
  protected:
    SubtreeTest() {
        make("/app");
        for (int i = 0; i < 300; ++i) {
            const std::string branch = "/app/n" + std::to_string(i);
            make(branch);
            make(branch + "/leaf", CreateMode::Ephemeral);
        }
    }
    void make(const std::string& path, CreateMode mode = CreateMode::Persistent) {
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
            std::string made = path;
            EXPECT_EQ(keeper.create(made, "abc", mode, 7, nullptr), zk::jute::ErrorCode::Ok);
        });
    }
    void inZooKeeper(const std::function<void(FakeZooKeeper&)>& work) { dialer.inZooKeeper(work); }
    bool exists(const std::string& path) {
        bool found = false;
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) { found = keeper.find(path) != nullptr; });
        return found;
    }
    bool waitFor(const Subtree& subtree, Stage stage) {
        return QTest::qWaitFor([&] { return subtree.stage() == stage; }, kPatienceMs);
    }

    FakeDialer dialer;
    Session session{dialer, {}};
};

TEST_F(SubtreeTest, CountsAndTouchesNothingUntilItIsTold) {
    Subtree subtree(session, {"/app"});
    ASSERT_TRUE(waitFor(subtree, Stage::Counted));
    const Subtree::Survey survey = subtree.survey();
    EXPECT_EQ(survey.znodes, 601U);
    EXPECT_EQ(survey.ephemerals, 300U);
    EXPECT_EQ(survey.protectedOnes, 0U);
    EXPECT_EQ(survey.bytes, 601 * 3);
    ASSERT_EQ(survey.first.size(), Subtree::kFirst);
    EXPECT_EQ(survey.first.front().path, "/app");
    EXPECT_TRUE(exists("/app/n0/leaf"));
    subtree.perform(deletion());
    ASSERT_TRUE(waitFor(subtree, Stage::Finished));
    EXPECT_EQ(subtree.done(), 601U);
    EXPECT_EQ(subtree.failed(), 0U);
    EXPECT_FALSE(exists("/app"));
}

TEST_F(SubtreeTest, WhatLiesBelowAnotherIsCountedOnce) {
    Subtree subtree(session, {"/app/n1/leaf", "/app/n2", "/app/n1", "/app/n10", "/app/n1"});
    ASSERT_TRUE(waitFor(subtree, Stage::Counted));
    EXPECT_EQ(subtree.roots(), (std::vector<std::string>{"/app/n1", "/app/n10", "/app/n2"}));
    EXPECT_EQ(subtree.found(), 6U);
    subtree.perform(deletion());
    ASSERT_TRUE(waitFor(subtree, Stage::Finished));
    EXPECT_FALSE(exists("/app/n2"));
    EXPECT_TRUE(exists("/app/n3/leaf"));
}

TEST_F(SubtreeTest, CancellingStopsAndLeavesTheRest) {
    Subtree subtree(session, {"/app"});
    subtree.cancel();
    EXPECT_TRUE(QTest::qWaitFor(
        [&] { return subtree.stage() == Stage::Cancelled || subtree.stage() == Stage::Counted; },
        kPatienceMs));
    subtree.perform(deletion());
    EXPECT_TRUE(waitFor(subtree, Stage::Cancelled));
    EXPECT_TRUE(exists("/app"));
}

TEST_F(SubtreeTest, WhatFailsIsReportedAndTheRestIsDone) {
    Subtree subtree(session, {"/app"});
    ASSERT_TRUE(waitFor(subtree, Stage::Counted));
    make("/app/n7/new");
    inZooKeeper([](FakeZooKeeper& keeper) { // since it was counted
        EXPECT_EQ(keeper.set("/app/n9/leaf", "changed", -1, nullptr), zk::jute::ErrorCode::Ok);
    });
    subtree.perform(deletion());
    ASSERT_TRUE(waitFor(subtree, Stage::Finished));
    EXPECT_EQ(subtree.failed(), 2U);
    EXPECT_EQ(subtree.kept(), 2U) << "/app/n9 and /app, for what stayed below them";
    EXPECT_EQ(subtree.done(), 597U);
    const auto failures = subtree.failures();
    ASSERT_EQ(failures.size(), 2U);
    EXPECT_EQ(failures[0].path, "/app/n9/leaf");
    EXPECT_EQ(failures[1].path, "/app/n7");
    EXPECT_TRUE(failureSentence(failures[1]).contains(QStringLiteral("/app/n7")));
    EXPECT_TRUE(exists("/app/n7/new"));
    EXPECT_TRUE(exists("/app/n9/leaf"));
    EXPECT_FALSE(exists("/app/n8"));
}

TEST_F(SubtreeTest, WhatMayNotBeListedIsFlagged) {
    inZooKeeper([](FakeZooKeeper& keeper) { keeper.forbidden.insert("/app/n3"); });
    Subtree subtree(session, {"/app"});
    ASSERT_TRUE(waitFor(subtree, Stage::Counted));
    EXPECT_EQ(subtree.survey().protectedOnes, 1U);
    subtree.perform(deletion());
    ASSERT_TRUE(waitFor(subtree, Stage::Finished));
    EXPECT_EQ(subtree.failed(), 1U);
    EXPECT_TRUE(exists("/app/n3/leaf"));
}

TEST_F(SubtreeTest, WhatIsNotThereFails) {
    Subtree subtree(session, {"/nobody"});
    EXPECT_TRUE(waitFor(subtree, Stage::Failed));
    EXPECT_TRUE(subtree.problem().contains(QStringLiteral("/nobody")));
}

TEST_F(SubtreeTest, MoreThanTheBoundIsRefused) {
    Subtree fits(session, {"/app"}, nullptr, 601);
    EXPECT_TRUE(waitFor(fits, Stage::Counted));
    Subtree tooMany(session, {"/app"}, nullptr, 600);
    EXPECT_TRUE(waitFor(tooMany, Stage::TooMany));
}

} // namespace
} // namespace viv::test
