#include "tests/core/protocol/tree/fixture.h"

#include "base/rng.h"

namespace zk::tree {
namespace {

using jute::ErrorCode;
using jute::EventType;
using jute::OpCode;

using Told = std::vector<std::pair<EventType, std::string>>;
Told told(const Applied& applied) {
    Told changes;
    for (const Change& change : applied.changes)
        changes.emplace_back(change.type, change.path);
    return changes;
}

TEST(DataTree, CreateFillsTheStatsAndTellsInOrder) {
    DataTree tree;
    Maker make{tree};
    EXPECT_EQ(told(make.create("/a")), (Told{{EventType::Created, "/a"}, {EventType::ChildrenChanged, "/"}}));
    make.create("/a/b");
    make.create("/a/c", std::nullopt);
    const jute::Stat stat = tree.find("/a")->stat();
    EXPECT_EQ(stat.cversion, 2);
    EXPECT_EQ(stat.numChildren, 2);
    EXPECT_EQ(stat.pzxid, Zxid(3));
    EXPECT_EQ(stat.czxid, Zxid(1));
    EXPECT_EQ(stat.ctime, 1001);
    EXPECT_EQ(tree.find("/a/c")->data(), std::nullopt);
    EXPECT_EQ(told(make.remove("/a/b")),
              (Told{{EventType::Deleted, "/a/b"}, {EventType::ChildrenChanged, "/a"}}));
    EXPECT_EQ(tree.find("/a")->stat().cversion, 3);
    EXPECT_EQ(tree.find("/a")->persisted().cversion, 2);
    EXPECT_EQ(tree.find("/a")->stat().pzxid, Zxid(4));
    std::vector<std::string> names;
    for (const auto name : tree.find("/a")->children())
        names.emplace_back(name);
    EXPECT_EQ(names, (std::vector<std::string>{"c"}));
}

TEST(DataTree, WhatDoesNotFitGivesItsError) {
    DataTree tree;
    Maker make{tree};
    make.create("/a/b");
    EXPECT_EQ(make.create("/x/y").result.err, ErrorCode::NoNode);
    EXPECT_EQ(make.remove("/x").result.err, ErrorCode::NoNode);
    EXPECT_EQ(make.remove("/").result.err, ErrorCode::BadArguments);
    EXPECT_EQ(make.create("/").result.err, ErrorCode::NodeExists);
    EXPECT_EQ(make.create("/a/").result.err, ErrorCode::BadArguments);
    EXPECT_EQ(make.create("/a/..").result.err, ErrorCode::BadArguments);
    EXPECT_EQ(make.set("/x", "", 1).result.err, ErrorCode::NoNode);
    EXPECT_EQ(make.remove("/zookeeper").result.err, ErrorCode::NotEmpty);
    const std::uint64_t before = tree.digest();
    EXPECT_EQ(make.apply(OpCode::Error, jute::ErrorTxn{-101}).result.err, ErrorCode::NoNode);
    EXPECT_EQ(tree.digest(), before);
    EXPECT_EQ(tree.lastZxid(), Zxid(make.zxid));
}

// The snapshot has the old /p, but the subtree that was created below the new /p.
TEST(DataTree, AReplayedDeleteRemovesChildrenThatWereCreatedLater) {
    DataTree fuzzy, exact;
    for (DataTree* const tree : {&fuzzy, &exact}) {
        Maker make{*tree};
        make.create("/p", "old");
        make.create("/p/c");
        if (tree == &fuzzy) make.create("/p/c/d");
        make.zxid = 10;
        EXPECT_EQ(make.remove("/p/c").result.err, ErrorCode::Ok);
        make.remove("/p");
        make.create("/p", "new");
        make.create("/p/c");
        make.create("/p/c/d");
    }
    EXPECT_EQ(fuzzy.find("/p")->data(), "new");
    EXPECT_EQ(fuzzy.digest(), exact.digest());
}

TEST(DataTree, AReplayedCreateRaisesTheParentsCversionOnlyUp) {
    DataTree tree;
    Maker make{tree};
    make.create("/a", "x", false, 9);
    EXPECT_EQ(tree.find("/")->persisted().cversion, 9);
    make.create("/b", "x", false, 4);
    EXPECT_EQ(tree.find("/")->persisted().cversion, 9);
    EXPECT_EQ(tree.find("/")->persisted().pzxid, Zxid(1));
    EXPECT_EQ(make.create("/a", "x", false, 12).result.err, ErrorCode::NodeExists);
    EXPECT_EQ(tree.find("/")->persisted().cversion, 12);
}

TEST(DataTree, ClosingASessionTakesItsEphemerals) {
    DataTree tree;
    Maker make{tree};
    make.apply(OpCode::CreateSession, jute::CreateSessionTxn{5000});
    const std::uint64_t empty = tree.digest();
    EXPECT_EQ(tree.sessions().at(0x51), 5000);
    make.create("/e1", "", true);
    make.create("/e2", "", true);
    EXPECT_EQ(tree.ephemeralCount(), 2u);
    EXPECT_EQ(tree.ephemerals(0x51), (std::set<std::string>{"/e1", "/e2"}));
    const Applied closed =
        make.apply(OpCode::CloseSession, jute::CloseSessionTxn{std::vector<std::string>{"/e2", "/none"}});
    EXPECT_EQ(told(closed), (Told{{EventType::Deleted, "/e2"},
                                  {EventType::ChildrenChanged, "/"},
                                  {EventType::Deleted, "/e1"},
                                  {EventType::ChildrenChanged, "/"}}));
    EXPECT_TRUE(tree.sessions().empty());
    EXPECT_TRUE(tree.ephemerals(0x51).empty());
    EXPECT_NE(tree.digest(), empty); // the root's cversion went on
    make.create("/e3", "", true);
    make.apply(OpCode::CloseSession, jute::CloseSessionTxn{});
    EXPECT_EQ(tree.find("/e3"), nullptr);
}

TEST(DataTree, ContainersAndTtlNodesBelongToNoSession) {
    DataTree tree({.extendedTypes = true});
    Maker make{tree};
    make.apply(OpCode::CreateContainer, jute::CreateContainerTxn{"/c", "", jute::openAcl(), -1});
    make.apply(OpCode::CreateTtl, jute::CreateTtlTxn{"/t", "", jute::openAcl(), -1, 1234});
    EXPECT_EQ(tree.find("/c")->persisted().ephemeralOwner, kContainerOwner);
    EXPECT_EQ(tree.find("/t")->persisted().ephemeralOwner, kTtlOwnerMask | 1234);
    // Clients are told of sessions only.
    EXPECT_EQ(tree.find("/c")->stat().ephemeralOwner, 0);
    EXPECT_EQ(tree.find("/t")->stat().ephemeralOwner, 0);
    EXPECT_EQ(tree.ephemeralCount(), 0u);
}

TEST(DataTree, WithoutExtendedTypesATtlsMarkIsASession) {
    DataTree tree;
    Maker make{tree};
    make.session = kTtlOwnerMask | 77; // of server 255
    make.create("/e", "", true);
    make.apply(OpCode::CreateTtl, jute::CreateTtlTxn{"/t", "", jute::openAcl(), -1, 77});
    EXPECT_EQ(tree.find("/e")->stat().ephemeralOwner, make.session);
    EXPECT_EQ(tree.ephemeralCount(), 2u);
    make.apply(OpCode::CloseSession, jute::CloseSessionTxn{});
    EXPECT_EQ(tree.find("/e"), nullptr);
    EXPECT_EQ(tree.find("/t"), nullptr);
}

TEST(DataTree, ATtlThatNobodyMayProposeChangesNothing) {
    DataTree tree({.extendedTypes = true});
    Maker make{tree};
    for (const std::int64_t ttlMs : {std::int64_t{-1}, std::int64_t{0}, kMaxTtlMs + 1})
        EXPECT_EQ(make.apply(OpCode::CreateTtl, jute::CreateTtlTxn{"/t", "", jute::openAcl(), -1, ttlMs})
                      .result.err,
                  ErrorCode::BadArguments);
    EXPECT_EQ(tree.find("/t"), nullptr);
    EXPECT_EQ(make.apply(OpCode::CreateTtl, jute::CreateTtlTxn{"/t", "", jute::openAcl(), -1, kMaxTtlMs})
                  .result.err,
              ErrorCode::Ok);
}

TEST(DataTree, RemovableZnodesStandInTheOrderOfTheirCreation) {
    DataTree tree({.extendedTypes = true});
    Maker make{tree};
    const auto all = [&] {
        std::vector<std::string> paths;
        for (std::uint64_t place = 0; const Znode* znode = tree.nextRemovable(place);)
            paths.emplace_back(znode->diskPath());
        return paths;
    };
    EXPECT_TRUE(all().empty());
    make.apply(OpCode::CreateContainer, jute::CreateContainerTxn{"/z", "", jute::openAcl(), -1});
    make.create("/plain");
    make.apply(OpCode::CreateTtl, jute::CreateTtlTxn{"/t", "", jute::openAcl(), -1, 1});
    make.apply(OpCode::CreateContainer, jute::CreateContainerTxn{"/a", "", jute::openAcl(), -1});
    EXPECT_EQ(all(), (std::vector<std::string>{"/z", "/t", "/a"}));
    make.remove("/t");
    EXPECT_EQ(all(), (std::vector<std::string>{"/z", "/a"}));
    Loader loader({.extendedTypes = true});
    ASSERT_TRUE(loader.feed(bodyOf(tree)));
    const auto loaded = loader.finish(tree.lastZxid());
    std::uint64_t place = 0;
    EXPECT_EQ(loaded->nextRemovable(place)->diskPath(), "/z");
}

TEST(DataTree, MultiTellsEachPartAndAFailedOneChangesNothing) {
    DataTree tree;
    Maker make{tree};
    const auto sub = [](OpCode type, const auto& record) {
        return jute::SubTxn{static_cast<std::int32_t>(type), jute::encode(record)};
    };
    const Applied done =
        make.apply(OpCode::Multi,
                   jute::MultiTxn{{sub(OpCode::Create, jute::CreateTxn{"/m", "1", jute::openAcl(), false, 1}),
                                   sub(OpCode::SetData, jute::SetDataTxn{"/m", "2", 1}),
                                   sub(OpCode::Check, jute::CheckVersionTxn{"/m", 1})}});
    ASSERT_EQ(done.parts.size(), 3u);
    EXPECT_EQ(done.result.err, ErrorCode::Ok);
    EXPECT_EQ(done.parts[1].stat.version, 1);
    EXPECT_EQ(told(done), (Told{{EventType::Created, "/m"},
                                {EventType::ChildrenChanged, "/"},
                                {EventType::DataChanged, "/m"}}));
    const std::uint64_t before = tree.digest();
    const Applied failed =
        make.apply(OpCode::Multi, jute::MultiTxn{{sub(OpCode::Error, jute::ErrorTxn{0}),
                                                  sub(OpCode::Error, jute::ErrorTxn{-101}),
                                                  sub(OpCode::Delete, jute::DeleteTxn{"/m"})}});
    EXPECT_EQ(failed.result.err, ErrorCode::NoNode);
    EXPECT_EQ(failed.parts[0].err, ErrorCode::Ok);
    EXPECT_EQ(failed.parts[2].err, ErrorCode::RuntimeInconsistency);
    EXPECT_EQ(tree.digest(), before);
    EXPECT_TRUE(failed.changes.empty());
}

TEST(DataTree, EqualAclsShareANumberAndTheOpenOneOfATransactionHasItsOwn) {
    DataTree tree;
    Maker make{tree};
    make.create("/a");
    make.create("/b");
    EXPECT_EQ(tree.find("/")->aclId(), -1);
    EXPECT_EQ(tree.find("/zookeeper/config")->aclId(), 1);
    EXPECT_EQ(tree.find("/a")->aclId(), 2);
    EXPECT_EQ(tree.find("/b")->aclId(), 2);
    make.setAcl("/a", {{1, {"ip", "::1"}}}, 1);
    EXPECT_EQ(tree.find("/a")->aclId(), 3);
    EXPECT_EQ(tree.find("/a")->stat().aversion, 1);
    EXPECT_EQ(tree.acl(*tree.find("/a")).at(0).id.id, "::1");
    make.setAcl("/a", jute::openAcl(), 2);
    make.setAcl("/a", {{1, {"ip", "::1"}}}, 3);
    EXPECT_EQ(tree.find("/a")->aclId(), 4); // a number is never given twice
}

TEST(DataTree, ItsDigestIsAlwaysThatOfItsSnapshotReadAnew) {
    DataTree tree;
    Maker make{tree};
    int version = 0;
    const auto check = [&](const char* after) {
        Loader loader;
        ASSERT_TRUE(loader.feed(bodyOf(tree)));
        ASSERT_TRUE(loader.done());
        EXPECT_EQ(tree.digest(), loader.finish(Zxid(make.zxid))->digest()) << after;
    };
    make.create("/a"), check("a parent");
    for (const char* name : {"/a/1", "/a/2", "/a/3"})
        make.create(name), check("children");
    make.remove("/a/2"), check("a child gone");
    make.create("/b"), check("one in the place of another");
    make.set("/b", "long " + std::string(2000, 'x'), ++version), check("its data");
    make.set("/b", std::nullopt, ++version), check("none");
    make.create("/b/1"), check("another's child");
    make.remove("/b/1"), make.remove("/b"), check("a parent gone that was changed last");
    make.create("/c"), make.create("/c/1"), check("and one in its place");
    make.create("/a/4"), make.setAcl("/a", {{1, {"ip", "::1"}}}, 1), check("its ACL");
}

TEST(DataTree, ChangesThatNobodyWaitsForAreNotListed) {
    DataTree tree, unwatched;
    const auto apply = [&](OpCode type, jute::TxnBody body) {
        const jute::Txn txn{{1, 1, unwatched.lastZxid().next(), 1000 + unwatched.lastZxid().value + 1,
                             static_cast<std::int32_t>(type)},
                            std::move(body),
                            {}};
        EXPECT_TRUE(unwatched.apply(txn, false).changes.empty());
        EXPECT_FALSE(tree.apply(txn).changes.empty());
        EXPECT_EQ(unwatched.digest(), tree.digest());
    };
    apply(OpCode::Create, jute::CreateTxn{"/a", "x", jute::openAcl(), true, 1});
    apply(OpCode::SetData, jute::SetDataTxn{"/a", "yz", 1});
    apply(OpCode::CloseSession, jute::CloseSessionTxn{{{"/a"}}});
}

TEST(DataTree, TellsADigestThatIsNotOurs) {
    DataTree tree;
    jute::Txn txn{
        {1, 1, Zxid(1), 5, 1}, jute::CreateTxn{"/a", "", jute::openAcl(), false, 1}, jute::TxnDigest{2, 7}};
    EXPECT_TRUE(tree.apply(txn).digestDiffers);
    txn = {{1, 1, Zxid(2), 5, -1},
           jute::ErrorTxn{-1},
           jute::TxnDigest{2, static_cast<std::int64_t>(tree.digest())}};
    EXPECT_FALSE(tree.apply(txn).digestDiffers);
}

// How many znodes stand below this path, and the bytes of their data, by a walk; each znode's own account is
// checked.
std::pair<std::size_t, std::size_t> below(const DataTree& tree, const std::string& path) {
    std::size_t count = 0, bytes = 0;
    const Znode* const node = tree.find(path);
    for (const std::string_view name : node->children()) {
        const std::string child = (path == "/" ? "" : path) + "/" + std::string(name);
        const auto [count1, bytes1] = below(tree, child);
        count += 1 + count1;
        bytes += bytes1 + tree.find(child)->data().value_or("").size();
    }
    EXPECT_EQ(node->descendantCount(), count) << path;
    EXPECT_EQ(node->descendantBytes(), bytes) << path;
    return {count, bytes};
}

TEST(DataTree, EveryZnodeKnowsHowManyStandBelowItAndTheirBytes) {
    DataTree tree;
    Maker make{tree};
    Rng rng(7);
    make.create("/zookeeper/quota/a", std::nullopt);
    make.create(quotaLimitsPath("/a"), "count=10,bytes=-1");
    make.create(quotaStatsPath("/a"), "");
    for (int step = 0; step < 2000; ++step) {
        std::string path;
        for (std::uint64_t depth = 1 + rng.below(4); depth > 0; --depth)
            path += "/" + std::string(1, static_cast<char>('a' + rng.below(3)));
        const Buffer data = rng.below(5) == 0 ? Buffer() : Buffer(std::string(rng.below(2000), 'x'));
        switch (rng.below(3)) {
        case 0: make.create(path, data); break;
        case 1: make.set(path, data, 0); break;
        default: make.remove(path);
        }
        if (step % 50 == 0) below(tree, "/");
    }
    EXPECT_EQ(tree.find("/")->descendantCount(), tree.znodeCount() - 2);
    Loader loader;
    ASSERT_TRUE(loader.feed(bodyOf(tree)));
    const auto loaded = loader.finish(tree.lastZxid());
    EXPECT_EQ(below(*loaded, "/"), below(tree, "/"));
}

} // namespace
} // namespace zk::tree
