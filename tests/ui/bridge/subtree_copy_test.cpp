// Tests reading, planning, writing, undoing and deleting subtrees on a fake ZooKeeper.
#include "tests/ui/bridge/app_znodes.h"
#include "ui/bridge/subtree_reader.h"

namespace viv::test {
namespace {

using zk::jute::Acl;
using zk::jute::CreateMode;
using zk::jute::ErrorCode;
using Obstacle = Subtree::Obstacle;
using Stage = Subtree::Stage;

const std::vector<Acl> kReadOnly{{zk::jute::kPermRead, {"world", "anyone"}}};

class SubtreeCopies : public AppZnodes {
  protected:
    void set(const std::string& path, const std::string& bytes) {
        inZooKeeper(
            [&](FakeZooKeeper& keeper) { EXPECT_EQ(keeper.set(path, bytes, -1, nullptr), ErrorCode::Ok); });
    }
    std::string bytesOf(const std::string& path) {
        std::string bytes = "(none)";
        inZooKeeper([&](FakeZooKeeper& keeper) {
            if (const auto* node = keeper.find(path)) bytes = node->data.value_or("(null)");
        });
        return bytes;
    }
    SubtreeContents read(const std::vector<std::string>& roots) {
        SubtreeContents branch;
        SubtreeReader reader(session, roots);
        bool over = false;
        QObject::connect(&reader, &SubtreeReader::finished, &reader,
                         [&](const SubtreeContents& whole, const QString& why) {
                             branch = whole;
                             problem = why;
                             over = true;
                         });
        EXPECT_TRUE(QTest::qWaitFor([&] { return over; }, kPatienceMs));
        return branch;
    }
    // Counts the subtree, and optionally runs the operation.
    std::unique_ptr<Subtree> start(Subtree::Known known) {
        auto walk = std::make_unique<Subtree>(session, std::vector<std::string>{"/copy"}, std::move(known));
        EXPECT_TRUE(QTest::qWaitFor([&] { return walk->stage() == Stage::Counted; }, kPatienceMs));
        return walk;
    }
    void finish(Subtree& walk, Subtree::Act act) {
        walk.perform(std::move(act));
        EXPECT_TRUE(QTest::qWaitFor([&] { return walk.stage() == Stage::Finished; }, kPatienceMs));
    }
    // Writes a copy of /app at /copy.
    std::shared_ptr<const Images> writeCopy(bool overwrites) {
        const SubtreeContents branch = read({"/app"});
        const auto images = std::make_shared<const Images>(placedAt(branch, {"/copy"}));
        const auto walk = start(asPlanned(images));
        survey = walk->survey();
        how = std::make_shared<SubtreeWriting>();
        how->overwrites = overwrites;
        const auto kept = std::make_shared<Kept>();
        finish(*walk, writing(images, how, kept));
        failed = walk->failed();
        return std::make_shared<const Images>(std::move(kept->images));
    }
    std::shared_ptr<const Images> undo(const std::shared_ptr<const Images>& written) {
        const auto walk = start(asWritten(written));
        survey = walk->survey();
        const auto kept = std::make_shared<Kept>();
        finish(*walk, undoOfWrite(written, kept));
        failed = walk->failed();
        sortParentsFirst(kept->images);
        return std::make_shared<const Images>(std::move(kept->images));
    }

    QString problem;
    Subtree::Survey survey;
    std::shared_ptr<SubtreeWriting> how;
    std::size_t failed = 0;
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

TEST_F(SubtreeCopies, ACopyIsUndoneAndRedone) {
    inZooKeeper([](FakeZooKeeper& keeper) { keeper.find("/app/a/x")->acl = kReadOnly; });
    const auto written = writeCopy(false);
    EXPECT_EQ(survey.obstacles, 0U);
    EXPECT_EQ(how->whole.size(), 4U);
    EXPECT_EQ(bytesOf("/copy/a/x"), "of /app/a/x");
    inZooKeeper([](FakeZooKeeper& keeper) { EXPECT_EQ(keeper.find("/copy/a/x")->acl, kReadOnly); });
    const auto undone = undo(written);
    EXPECT_EQ(bytesOf("/copy"), "(none)");
    undo(undone);
    EXPECT_EQ(bytesOf("/copy/a/x"), "of /app/a/x");
    EXPECT_EQ(bytesOf("/app/a/x"), "of /app/a/x");
}

TEST_F(SubtreeCopies, DifferingZnodesAreOverwrittenOnlyOnRequestAndCanBeRestored) {
    for (const char* path : {"/copy", "/copy/a"})
        make(path);
    set("/copy/a", "of /app/a");
    writeCopy(false);
    EXPECT_EQ(survey.obstacles, 2U);
    EXPECT_EQ(survey.differing, 1U) << "the other one is the same";
    ASSERT_EQ(survey.firstDiffering.size(), 1U);
    EXPECT_EQ(survey.firstDiffering[0].obstacle, Obstacle::OtherValue);
    EXPECT_EQ(bytesOf("/copy"), "of /copy");
    EXPECT_EQ(how->whole.size(), 3U);

    inZooKeeper([](FakeZooKeeper& keeper) { keeper.find("/copy/b")->acl = kReadOnly; });
    const auto written = writeCopy(true);
    EXPECT_EQ(written->size(), 2U);
    EXPECT_EQ(bytesOf("/copy"), "of /app");
    inZooKeeper([](FakeZooKeeper& keeper) { EXPECT_EQ(keeper.find("/copy/b")->acl, zk::jute::openAcl()); });
    undo(written);
    EXPECT_EQ(bytesOf("/copy"), "of /copy");
    EXPECT_EQ(bytesOf("/copy/a"), "of /app/a");
    inZooKeeper([](FakeZooKeeper& keeper) { EXPECT_EQ(keeper.find("/copy/b")->acl, kReadOnly); });
}

TEST_F(SubtreeCopies, ZnodesChangedAfterThePlanAreNotOverwritten) {
    make("/copy");
    const auto images = std::make_shared<const Images>(placedAt(read({"/app"}), {"/copy"}));
    const auto walk = start(asPlanned(images));
    set("/copy", "newer");
    make("/copy/b");
    how = std::make_shared<SubtreeWriting>();
    how->overwrites = true;
    finish(*walk, writing(images, how, std::make_shared<Kept>()));
    EXPECT_EQ(walk->failed(), 2U);
    EXPECT_EQ(bytesOf("/copy"), "newer");
    EXPECT_EQ(bytesOf("/copy/b"), "of /copy/b");
    EXPECT_EQ(bytesOf("/copy/a/x"), "of /app/a/x");
}

TEST_F(SubtreeCopies, UndoKeepsLaterChangesByOtherClients) {
    const auto written = writeCopy(false);
    set("/copy/a/x", "theirs");
    const auto undone = undo(written);
    EXPECT_EQ(survey.obstacles, 1U);
    EXPECT_EQ(undone->size(), 1U);
    EXPECT_EQ(bytesOf("/copy/a/x"), "theirs");
    EXPECT_EQ(bytesOf("/copy/b"), "(none)");
}

TEST_F(SubtreeCopies, OnlyUnchangedZnodesAreDeleted) {
    const auto images = std::make_shared<const Images>(read({"/app"}).znodes);
    set("/app/b", "changed");
    make("/app/a/new");
    const auto walk = start(asWritten(images));
    const auto kept = std::make_shared<Kept>();
    finish(*walk, deletionIfUnchanged(images, kept));
    EXPECT_EQ(kept->images.size(), 1U);
    EXPECT_EQ(bytesOf("/app/a/x"), "(none)");
    EXPECT_EQ(bytesOf("/app/a/new"), "of /app/a/new");
    EXPECT_EQ(bytesOf("/app/b"), "changed");
}

// Two connections may lead to the same servers. A move between them must not delete the only copy.
TEST_F(SubtreeCopies, AZnodeIsNotCopiedOntoItself) {
    const auto images = std::make_shared<const Images>(read({"/app"}).znodes);
    const auto walk = start(asPlanned(images));
    EXPECT_EQ(walk->survey().first.front().obstacle, Obstacle::Itself);
    how = std::make_shared<SubtreeWriting>();
    how->overwrites = true;
    finish(*walk, writing(images, how, std::make_shared<Kept>()));
    EXPECT_TRUE(how->whole.empty());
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
    Images images{{"/x/y/z", "", zk::jute::openAcl(), {}}};
    EXPECT_EQ(addAncestors(images, {"/x/y/z"}, [](const std::string& path) { return path == "/x"; }), 1U);
    ASSERT_EQ(images.size(), 2U);
    EXPECT_EQ(images[0].path, "/x/y");
}

} // namespace
} // namespace viv::test
