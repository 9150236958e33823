// Tests reading subtrees on a fake ZooKeeper.
#include "tests/ui/bridge/app_znodes.h"
#include "ui/bridge/subtree_reader.h"

#include "ui/bridge/error_text.h"

namespace viv::test {
namespace {

using zk::jute::Acl;
using zk::jute::CreateMode;

const std::vector<Acl> kReadOnly{{zk::jute::kPermRead, {"world", "anyone"}}};

class SubtreeCopies : public AppZnodes {
  protected:
    SubtreeContents read(const std::vector<std::string>& roots) {
        SubtreeContents branch;
        QObject reader;
        bool over = false;
        readSubtreesOf(&session, roots, {}, &reader,
                       [&](const SubtreeContents& whole, const zk::Result<void>& result) {
                           branch = whole;
                           problem = errorText(result);
                           over = true;
                       });
        EXPECT_TRUE(QTest::qWaitFor([&] { return over; }, kPatienceMs));
        return branch;
    }

    QString problem;
};

TEST_F(SubtreeCopies, SkipEphemeralAndUnreadableZnodes) {
    make("/app/lock", CreateMode::Ephemeral);
    inZooKeeper([](FakeZooKeeper& keeper) {
        keeper.forbidden = {"/app/a"};
        keeper.password = "secret";
        keeper.find("/app/b")->acl = kReadOnly;
    });

    const SubtreeContents branch = read({"/app"});
    EXPECT_EQ(problem, QString());
    ASSERT_EQ(branch.znodes.size(), 2U);
    EXPECT_EQ(branch.znodes[0].path, "/app");
    EXPECT_EQ(branch.znodes[1].path, "/app/b");
    EXPECT_EQ(branch.znodes[1].bytes, "of /app/b");
    EXPECT_EQ(branch.znodes[1].acl, kReadOnly);

    EXPECT_EQ(branch.ephemerals, 1U);
    EXPECT_EQ(branch.leftOut, 1U);
    EXPECT_TRUE(skippedZnodesText(branch).contains(QStringLiteral("/app/a")))
        << skippedZnodesText(branch).toStdString();

    EXPECT_TRUE(read({"/app/lock"}).znodes.empty());
    EXPECT_FALSE(problem.isEmpty());
}

TEST_F(SubtreeCopies, OmitTheSystemSubtree) {
    const SubtreeContents all = read({"/"});
    ASSERT_EQ(all.znodes.size(), 5U);
    EXPECT_EQ(all.znodes[0].path, "/");
    EXPECT_EQ(all.leftOut, 0U);
}

TEST(CopyDestinations, NamesAndParentsAreFound) {
    const auto exists = [](const std::string& path) { return path == "/a-copy"; };
    EXPECT_EQ(targetsBelow("/", {"/a"}, true, exists), std::vector<std::string>{"/a-copy2"});
    EXPECT_EQ(targetsBelow("/b", {"/a", "/c/a"}, true, exists),
              (std::vector<std::string>{"/b/a", "/b/a-copy"}));
    EXPECT_EQ(targetsBelow("/", {"/a"}, false, exists), std::vector<std::string>{"/a"});
    EXPECT_EQ(commonParent({"/a/b"}), "/a/b");
    EXPECT_EQ(commonParent({"/a/b", "/a/bc"}), "/a");
    EXPECT_EQ(commonParent({"/a", "/b"}), "/");
    EXPECT_EQ(movedFrom("/a", {"/a/b", "/a"}, "/x/y"), (std::vector<std::string>{"/x/y/b", "/x/y"}));
    EXPECT_EQ(movedFrom("/", {"/a", "/"}, "/x"), (std::vector<std::string>{"/x/a", "/x"}));
}

} // namespace
} // namespace viv::test
