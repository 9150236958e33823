#include "tests/ui/bridge/app_znodes.h"
#include "ui/bridge/subtree.h"
#include "ui/bridge/text.h"

#include <algorithm>

namespace viv::test {
namespace {

using zk::jute::Acl;
using zk::jute::CreateMode;
using zk::jute::ErrorCode;
using Stage = Subtree::Stage;

const std::vector<Acl> kReaders{{zk::jute::kPermRead, {"world", "anyone"}}};

class BulkActs : public AppZnodes {
  protected:
    void giveAcl(const std::string& path, const std::vector<Acl>& acl) {
        inZooKeeper([&](FakeZooKeeper& keeper) {
            keeper.find(path)->acl = acl;
            ++keeper.find(path)->stat.aversion;
        });
    }
    // Path, value and ACL of each that there is.
    std::vector<std::string> all() {
        std::vector<std::string> found;
        inZooKeeper([&](FakeZooKeeper& keeper) {
            for (const char* path : {"/app", "/app/a", "/app/a/x", "/app/b", "/app/lock", "/app/own"})
                if (const auto* node = keeper.find(path))
                    found.push_back(std::string(path) + " " + node->data.value_or("null") + " " +
                                    node->acl.front().id.id + std::to_string(node->acl.front().perms));
        });
        return found;
    }
    bool counted(const Subtree& subtree) {
        return QTest::qWaitFor([&] { return subtree.stage() == Stage::Counted; }, kPatienceMs);
    }
    bool finished(const Subtree& subtree) {
        return QTest::qWaitFor([&] { return subtree.stage() == Stage::Finished; }, kPatienceMs);
    }
    // Deletes /app and gives what was kept, parents first.
    std::shared_ptr<const Images> deleteApp(std::size_t budget = 1 << 20) {
        const auto kept = std::make_shared<Kept>(budget);
        Subtree subtree(session, {"/app"});
        EXPECT_TRUE(counted(subtree));
        subtree.perform(deletion(kept));
        EXPECT_TRUE(finished(subtree));
        for (const auto& failure : subtree.failures())
            failures += failureSentence(failure);
        std::reverse(kept->images.begin(), kept->images.end());
        return std::make_shared<Images>(kept->images);
    }
    std::size_t putBack(const std::shared_ptr<const Images>& images) {
        const std::int64_t ours = session.status().session;
        const auto kept = std::make_shared<Kept>();
        Subtree subtree(session, {"/app"}, asDeleted(images, ours));
        EXPECT_TRUE(counted(subtree));
        obstacles = subtree.survey().obstacles;
        subtree.perform(puttingBack(images, ours, kept));
        EXPECT_TRUE(finished(subtree));
        for (const auto& failure : subtree.failures())
            failures += failureSentence(failure);
        return kept->images.size();
    }

    QString failures;
    std::size_t obstacles = 0;
};

TEST_F(BulkActs, WhatWasDeletedComesBackWithValuesAndAcls) {
    giveAcl("/app/a/x", kReaders);
    const auto before = all();
    const auto images = deleteApp();
    EXPECT_EQ(images->size(), 4U);
    EXPECT_TRUE(all().empty());
    EXPECT_EQ(putBack(images), 4U);
    EXPECT_EQ(all(), before);
    EXPECT_EQ(failures, QString());
    EXPECT_EQ(obstacles, 0U);
}

TEST_F(BulkActs, AnAclThatWasChangedAfterTheCountIsTheOneThatComesBack) {
    Subtree subtree(session, {"/app/b"});
    ASSERT_TRUE(counted(subtree));
    giveAcl("/app/b", kReaders);
    const auto kept = std::make_shared<Kept>();
    subtree.perform(deletion(kept));
    ASSERT_TRUE(finished(subtree));
    ASSERT_EQ(kept->images.size(), 1U);
    EXPECT_EQ(kept->images.front().acl, kReaders);
}

TEST_F(BulkActs, AnotherZnodeOfTheSamePathAndVersionIsNotDeleted) {
    for (const auto& kept : {std::make_shared<Kept>(), std::shared_ptr<Kept>()}) {
        Subtree subtree(session, {"/app/b"});
        ASSERT_TRUE(counted(subtree));
        inZooKeeper([](FakeZooKeeper& keeper) {
            EXPECT_EQ(keeper.remove("/app/b", -1), ErrorCode::Ok);
            std::string path = "/app/b";
            EXPECT_EQ(keeper.create(path, "another", CreateMode::Persistent, 0, nullptr), ErrorCode::Ok);
        });
        subtree.perform(deletion(kept));
        ASSERT_TRUE(finished(subtree));
        EXPECT_EQ(subtree.failed(), 1U) << (kept ? "kept" : "not kept");
        EXPECT_TRUE(!kept || kept->images.empty());
        EXPECT_EQ(all().back(), "/app/b another anyone31");
    }
}

TEST_F(BulkActs, WhatCouldNotBePutBackStaysUnlessNothingIsKept) {
    giveAcl("/app/b", {{zk::jute::kPermRead, {"world", "anyone"}}, {31, {"digest", "alice:x"}}});
    const auto images = deleteApp();
    EXPECT_EQ(images->size(), 2U);
    EXPECT_TRUE(failures.contains(QStringLiteral("/app/b"))) << failures.toStdString();
    EXPECT_EQ(all().size(), 2U) << "/app and /app/b";
    Subtree again(session, {"/app"});
    ASSERT_TRUE(counted(again));
    again.perform(deletion());
    ASSERT_TRUE(finished(again));
    EXPECT_TRUE(all().empty());
}

TEST_F(BulkActs, WhatFindsNoRoomStays) {
    const std::size_t one = Image{"/app/a", "of /app/a", zk::jute::openAcl(), {}}.size();
    const auto images = deleteApp(2 * one + 8);
    EXPECT_EQ(images->size(), 2U);
    EXPECT_EQ(all().size(), 2U);
    EXPECT_FALSE(failures.isEmpty());
}

TEST_F(BulkActs, AnEphemeralComesBackToItsOwnSessionOnly) {
    make("/app/lock", CreateMode::Ephemeral, 7);
    make("/app/own", CreateMode::Ephemeral, session.status().session);
    const auto images = deleteApp();
    EXPECT_EQ(images->size(), 6U);
    EXPECT_EQ(putBack(images), 5U);
    EXPECT_EQ(obstacles, 1U);
    EXPECT_TRUE(failures.contains(QStringLiteral("/app/lock"))) << failures.toStdString();
    inZooKeeper([this](FakeZooKeeper& keeper) {
        EXPECT_EQ(keeper.find("/app/lock"), nullptr);
        ASSERT_NE(keeper.find("/app/own"), nullptr);
        EXPECT_EQ(keeper.find("/app/own")->stat.ephemeralOwner, session.status().session);
    });
}

TEST_F(BulkActs, WhatExistsAgainStaysAsItIs) {
    const auto images = deleteApp();
    make("/app");
    inZooKeeper(
        [](FakeZooKeeper& keeper) { EXPECT_EQ(keeper.set("/app", "theirs", -1, nullptr), ErrorCode::Ok); });
    EXPECT_EQ(putBack(images), 3U);
    EXPECT_EQ(obstacles, 1U);
    EXPECT_EQ(all().front(), "/app theirs anyone31");
    EXPECT_EQ(all().size(), 4U);
}

TEST_F(BulkActs, AclsAreGivenAndReturnedWhereNobodyChangedThem) {
    giveAcl("/app/a", {{31, {"ip", "10.0.0.1"}}});
    const auto before = all();
    const auto kept = std::make_shared<Kept>();
    Subtree subtree(session, {"/app"});
    ASSERT_TRUE(counted(subtree));
    subtree.perform(givingAcl(kReaders, kept));
    ASSERT_TRUE(finished(subtree));
    EXPECT_EQ(all()[1], "/app/a of /app/a anyone1");
    giveAcl("/app/b", {{31, {"ip", "10.0.0.2"}}}); // somebody else, since
    const auto images = std::make_shared<const Images>(kept->images);
    Subtree back(session, {"/app"}, withAclsGiven(images));
    ASSERT_TRUE(counted(back));
    EXPECT_EQ(back.survey().obstacles, 1U);
    back.perform(returningAcls(images, std::make_shared<Kept>()));
    ASSERT_TRUE(finished(back));
    EXPECT_EQ(back.failed(), 1U);
    auto expected = before;
    expected[3] = "/app/b of /app/b 10.0.0.231";
    EXPECT_EQ(all(), expected);
}

// The answer to one deletion is lost with the connection: nobody knows whether it was done, so it is kept;
// the rest waits for another connection.
TEST_F(BulkActs, ALostConnectionIsWaitedForAndWhatIsInDoubtIsKept) {
    inZooKeeper([](FakeZooKeeper& keeper) {
        keeper.removing = [&keeper](const std::string& path) {
            if (path != "/app/a/x") return ErrorCode::Ok;
            EXPECT_EQ(keeper.remove(path, -1), ErrorCode::Ok);
            return ErrorCode::ConnectionLoss;
        };
    });
    const auto kept = std::make_shared<Kept>();
    Subtree subtree(session, {"/app"});
    ASSERT_TRUE(counted(subtree));
    subtree.perform(deletion(kept));
    ASSERT_TRUE(QTest::qWaitFor([&] { return subtree.waiting(); }, kPatienceMs));
    EXPECT_EQ(subtree.stage(), Stage::Working);
    inZooKeeper([](FakeZooKeeper& keeper) { EXPECT_NE(keeper.find("/app/a"), nullptr); });
    dialer.findAll();
    ASSERT_TRUE(finished(subtree));
    EXPECT_TRUE(all().empty());
    EXPECT_EQ(kept->images.size(), 4U);
    EXPECT_EQ(subtree.failed(), 0U);
}

TEST_F(BulkActs, WhatWaitsForAConnectionCanBeStopped) {
    inZooKeeper([](FakeZooKeeper& keeper) {
        keeper.removing = [](const std::string&) { return ErrorCode::ConnectionLoss; };
    });
    Subtree subtree(session, {"/app"});
    ASSERT_TRUE(counted(subtree));
    subtree.perform(deletion());
    ASSERT_TRUE(QTest::qWaitFor([&] { return subtree.waiting(); }, kPatienceMs));
    subtree.cancel();
    EXPECT_TRUE(QTest::qWaitFor([&] { return subtree.stage() == Stage::Cancelled; }, kPatienceMs));
    EXPECT_EQ(all().size(), 4U);
}

} // namespace
} // namespace viv::test
