#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"
#include "ui/bridge/session.h"
#include "ui/bridge/text.h"

#include <gtest/gtest.h>

#include <QSignalSpy>
#include <QTest>

namespace viv::test {
namespace {

using zk::jute::CreateMode;
using zk::jute::ErrorCode;

class SessionTest : public testing::Test {
  protected:
    bool wait(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, kPatienceMs); }

    FakeDialer dialer;
    QObject receiver;
};

TEST_F(SessionTest, FollowsWithWatchesThatStay) {
    Session session(dialer, {});
    QSignalSpy told(&session, &Session::told);
    session.follow({"/zookeeper", "/"});
    for (int i = 1; i <= 2; ++i) {
        dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.set("/zookeeper", "1", -1, nullptr); });
        ASSERT_TRUE(wait([&] { return told.size() == i; }));
        EXPECT_EQ(told.back()[0].value<std::vector<std::string>>(), std::vector<std::string>{"/zookeeper"});
    }
    session.follow({"/"});
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        EXPECT_FALSE(keeper.isWatchedAlways("/zookeeper"));
        EXPECT_EQ(keeper.watches(), 1U);
    });
    EXPECT_EQ(session.following(), 1U);
}

TEST_F(SessionTest, FollowsWithOneShotWatchesWhereThereAreNoOthers) {
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.hasPersistentWatches = false; });
    Session session(dialer, {});
    QSignalSpy told(&session, &Session::told);
    session.follow({"/zookeeper"});
    for (int i = 1; i <= 3; ++i) {
        dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.set("/zookeeper", "1", -1, nullptr); });
        ASSERT_TRUE(wait([&] { return told.size() == i; })) << i;
    }
    session.follow({});
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { EXPECT_EQ(keeper.watches(), 0U); });
}

// The session lives on, and its watches with it, but nobody has kept what they would have told.
TEST_F(SessionTest, WhatIsFollowedIsLookedAtAgainOnceThereIsAServerAgain) {
    Session session(dialer, {});
    QSignalSpy told(&session, &Session::told);
    session.follow({"/zookeeper"});
    ASSERT_TRUE(wait([&] { return session.connected(); }));
    dialer.loseAll("the server has gone");
    ASSERT_TRUE(wait([&] { return !session.connected(); }));
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.set("/zookeeper", "1", -1, nullptr); });
    dialer.findAll();
    ASSERT_TRUE(wait([&] { return session.connected(); }));
    ASSERT_TRUE(wait([&] { return told.size() == 1; }));
    EXPECT_EQ(told.back()[0].value<std::vector<std::string>>(), std::vector<std::string>{"/zookeeper"});
}

TEST_F(SessionTest, AStormIsToldTenTimesASecond) {
    Session session(dialer, {});
    QSignalSpy told(&session, &Session::told);
    session.follow({"/zookeeper"});
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        for (int i = 0; i < 10000; ++i)
            keeper.set("/zookeeper", "1", -1, nullptr);
    });
    ASSERT_TRUE(wait([&] { return !told.isEmpty(); }));
    EXPECT_EQ(told.size(), 1);
}

TEST_F(SessionTest, FollowsNoMoreThanTheBound) {
    Session session(dialer, {});
    std::vector<std::string> many;
    for (std::size_t i = 0; i <= Session::kFollowed; ++i)
        many.push_back("/n" + std::to_string(i));
    session.follow(many);
    EXPECT_EQ(session.following(), Session::kFollowed);
}

TEST_F(SessionTest, WhatElseIsWatchedThereStaysWatched) {
    Session session(dialer, {});
    QSignalSpy fired(&session, &Session::watchFired);
    session.follow({"/zookeeper"});
    bool read = false;
    session.data("/zookeeper", true, &receiver, [&](const auto&) { read = true; });
    ASSERT_TRUE(wait([&] { return read; }));
    session.follow({});
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.set("/zookeeper", "1", -1, nullptr); });
    ASSERT_TRUE(wait([&] { return fired.size() == 1; }));
    session.follow({}); // now it can go
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { EXPECT_FALSE(keeper.isWatchedAlways("/zookeeper")); });
}

TEST_F(SessionTest, DetailsAreStatQuotaAndProtection) {
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        for (std::string path : {"/zookeeper/quota", "/zookeeper/quota/app",
                                 "/zookeeper/quota/app/zookeeper_limits", "/app", "/secret"})
            keeper.create(path, "abc", CreateMode::Persistent, 0, nullptr);
        keeper.forbidden.insert("/secret");
    });
    Session session(dialer, {});
    std::map<std::string, Session::Details> all;
    for (const char* path : {"/app", "/secret", "/nobody"})
        session.details(path, &receiver, [&all, path](const auto& result) {
            ASSERT_TRUE(result);
            all[path] = *result;
        });
    ASSERT_TRUE(wait([&] { return all.size() == 3; }));
    EXPECT_TRUE(all["/app"].hasQuota);
    EXPECT_FALSE(all["/app"].isProtected);
    EXPECT_EQ(all["/app"].stat->dataLength, 3);
    EXPECT_TRUE(all["/secret"].isProtected);
    EXPECT_FALSE(all["/secret"].hasQuota);
    EXPECT_FALSE(all["/nobody"].stat);
}

TEST_F(SessionTest, WatchesFireOnce) {
    Session session(dialer, {});
    QSignalSpy fired(&session, &Session::watchFired);
    bool read = false;
    session.data("/zookeeper", true, &receiver, [&](const auto&) { read = true; });
    ASSERT_TRUE(wait([&] { return read; }));
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        keeper.set("/zookeeper", "1", -1, nullptr);
        keeper.set("/zookeeper", "2", -1, nullptr);
    });
    ASSERT_TRUE(wait([&] { return fired.size() == 1; }));
    EXPECT_FALSE(QTest::qWaitFor([&] { return fired.size() > 1; }, 50));
}

TEST_F(SessionTest, ReadingAgainLeavesNoSecondWatch) {
    Session session(dialer, {});
    int answers = 0;
    for (int i = 0; i < 3; ++i) {
        session.data("/zookeeper", true, &receiver, [&](const auto&) { ++answers; });
        session.children("/zookeeper", true, &receiver, [&](const auto&) { ++answers; });
    }
    ASSERT_TRUE(wait([&] { return answers == 6; }));
    std::size_t watches = 0;
    dialer.inZooKeeper([&](FakeZooKeeper& keeper) { watches = keeper.watches(); });
    EXPECT_EQ(watches, 2u);
}

TEST_F(SessionTest, AZnodeThatWasNotThereIsWatchedOnceItIs) {
    Session session(dialer, {});
    QSignalSpy fired(&session, &Session::watchFired);
    int answers = 0;
    const auto read = [&] { session.data("/new", true, &receiver, [&](const auto&) { ++answers; }); };
    read();
    ASSERT_TRUE(wait([&] { return answers == 1; }));
    session.create("/new", "", CreateMode::Persistent, &receiver, [&](const auto&) { ++answers; });
    read();
    ASSERT_TRUE(wait([&] { return answers == 3; }));
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.set("/new", "1", -1, nullptr); });
    EXPECT_TRUE(wait([&] { return fired.size() == 1; }));
}

TEST_F(SessionTest, AnswersDoNotReachAReceiverThatIsGone) {
    Session session(dialer, {});
    auto gone = std::make_unique<QObject>();
    bool called = false;
    session.stat("/", gone.get(), [&](const auto&) { called = true; });
    gone.reset();
    bool later = false;
    session.stat("/", &receiver, [&](const auto&) { later = true; });
    ASSERT_TRUE(wait([&] { return later; }));
    EXPECT_FALSE(called);
}

TEST_F(SessionTest, AnExpiredOneIsOpenedAnew) {
    Session session(dialer, {});
    ASSERT_TRUE(wait([&] { return session.connected(); }));
    QSignalSpy renewed(&session, &Session::renewed);
    const auto before = session.status().session;
    dialer.expireAll();
    ASSERT_TRUE(wait([&] { return renewed.size() == 1 && session.connected(); }));
    EXPECT_NE(session.status().session, before);
}

TEST(Failures, SayWhatHappenedWhyAndWhatToDo) {
    const auto sentence = [](ErrorCode code, std::string detail = "") {
        return failureSentence(OperationType::Write, "/app",
                               {zk::client::toErrorCode(code), zk::Sentence::data(std::move(detail))})
            .toStdString();
    };
    EXPECT_EQ(
        sentence(ErrorCode::NoAuth),
        "/app was not saved: the ACL does not allow this. Authenticate as a user who has the permission.");
    EXPECT_EQ(sentence(ErrorCode::ConnectionLoss, "127.0.0.1:2181 hung up."),
              "The result of the change to /app is unknown: 127.0.0.1:2181 hung up.");
    for (const ErrorCode code : {ErrorCode::NoNode, ErrorCode::SystemError, ErrorCode::QuotaExceeded})
        EXPECT_GT(sentence(code).size(), std::string("/app was not saved: ").size());
}

} // namespace
} // namespace viv::test
