// Past trees: their contents, their accuracy, and what can be made of them.
#include "inspect/past_tree.h"

#include "directory_builder.h"

#include "acts/znode_kind.h"
#include "base/rng.h"
#include "inspect/past_dialer.h"
#include "inspect/past_snapshot.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <future>

namespace zk::inspect {
namespace {

std::vector<jute::Acl> aclOfAddress(int number) {
    return {{jute::kPermAll, {"ip", "10.0.0." + std::to_string(number)}}};
}

std::string dumpOfTree(const tree::DataTree& tree) {
    std::string text;
    walkSubtree(tree, "/", [&](const std::string& path, const tree::Znode& znode) {
        text += path + " " + std::string(znode.data().value_or("null")) + " " +
                jute::describe(znode.persisted()) + jute::describe(tree.acl(znode)) + "\n";
        return true;
    });
    return text;
}

std::shared_ptr<const PastTree> pastTreeAt(const DirectoryBuilder& builder, Zxid zxid) {
    return PastTree::at(builder.open(), zxid).value();
}

std::string pastValueOf(const PastTree& past, const std::string& path) {
    const tree::Znode* const znode = past.tree().find(path);
    return znode != nullptr ? std::string(znode->data().value_or("null")) : "missing";
}

BuilderOptions withoutFirstSnapshot(bool digests) {
    BuilderOptions options;
    options.firstSnapshot = false;
    options.digests = digests;
    options.epoch = 5; // The logs do not begin with the ensemble's first transaction.
    return options;
}

// Writes a random history, and snapshots in the way of Apache's server: znode by znode, between transactions.
class FuzzyHistory {
  public:
    FuzzyHistory(std::uint64_t seed, const BuilderOptions& options, int snapshots)
        : builder(options), rng_(seed), digests_(options.digests) {
        for (; snapshots > 0; --snapshots) {
            write(12);
            writeSnapshot();
        }
        write(12);
    }

    DirectoryBuilder builder;
    std::map<Zxid, std::string> dumps;

  private:
    void write(std::uint64_t count) {
        for (; count > 0; --count) {
            writeOne();
            dumps[builder.last()] = dumpOfTree(builder.tree());
        }
    }
    Zxid writeOne() {
        std::string path;
        for (std::uint64_t depth = 1 + rng_.below(3); depth > 0; --depth) {
            path += rng_.below(2) == 0 ? "/a" : "/b";
            const tree::Znode* const znode = builder.tree().find(path);
            if (znode == nullptr)
                return rng_.below(6) == 0 ? builder.createEphemeral(path)
                                          : builder.create(path, "new", randomAcl());
            if (znode->ownerKind() == tree::OwnerKind::Session) return builder.closeSession();
        }
        if (rng_.below(3) != 0 && builder.tree().find(path)->childCount() == 0) return builder.remove(path);
        return rng_.below(2) == 0 ? builder.setData(path, hex(builder.last()))
                                  : builder.setAcl(path, randomAcl());
    }
    std::vector<jute::Acl> randomAcl() { return aclOfAddress(static_cast<int>(rng_.below(20))); }

    void appendSubtree(std::string& body, const std::string& path) {
        write(rng_.below(4));
        const tree::Znode* const znode = builder.tree().find(path);
        if (znode == nullptr) return;
        appendSnapshotZnode(body, {path, znode->data(), znode->aclId(), znode->persisted()});
        for (const std::string& child :
             std::vector<std::string>(znode->children().begin(), znode->children().end()))
            appendSubtree(body, path + "/" + child);
    }
    void writeSnapshot() {
        const Zxid named = builder.last();
        builder.roll();
        std::map<std::int32_t, std::vector<jute::Acl>> acls;
        walkSubtree(builder.tree(), "/", [&](const std::string&, const tree::Znode& znode) {
            if (znode.aclId() > 0) acls[znode.aclId()] = builder.tree().acl(znode);
            return true;
        });

        std::string body;
        jute::Writer out(body);
        out.i32(0);
        out.i32(static_cast<std::int32_t>(acls.size()));
        for (const auto& [id, acl] : acls) {
            out.i64(id);
            jute::write(out, acl);
        }
        appendSubtree(body, "");

        const auto disk = storage::systemDisk();
        storage::SnapshotWriter writer(*disk, builder.folder(), builder.last());
        writer.begin().value();
        writer.piece(body.append(kEndOfZnodes)).value();
        writer.finish(digests_ ? std::optional(builder.tree().digest()) : std::nullopt, false).value();
        disk->rename(builder.folder() + "/" + storage::nameOf("snapshot", builder.last()),
                     builder.snapshots() + "/" + storage::nameOf("snapshot", named))
            .value();
    }

    Rng rng_;
    const bool digests_;
};

TEST(PastTrees, AnExactTreeIsExactDespiteFuzzySnapshots) {
    for (const bool digests : {true, false}) {
        std::map<Accuracy, int> counts;
        for (const std::uint64_t seed : zk::test::SeedRange(12)) {
            const FuzzyHistory history(seed, withoutFirstSnapshot(digests), 3);
            const auto directory = history.builder.open();
            for (const auto& [zxid, dump] : history.dumps) {
                const auto past = PastTree::at(directory, zxid).value();
                SCOPED_TRACE(hex(zxid) + " of seed " + std::to_string(seed) + ": " +
                             past->caveat().english());
                ++counts[past->accuracy()];
                ASSERT_EQ(past->accuracy() == Accuracy::Exact, past->caveat().empty());
                if (past->accuracy() == Accuracy::Exact) {
                    ASSERT_EQ(dumpOfTree(past->tree()), dump);
                } else if (digests) {
                    ASSERT_LT(zxid, directory->files().snapshots[1].zxid);
                }
            }
        }

        if (!zk::test::usesDefaultSeeds()) continue;
        EXPECT_GT(counts[Accuracy::Exact], 50) << digests;
        EXPECT_GT(counts[Accuracy::Fuzzy], 10) << digests;
    }
}

TEST(PastTrees, CompleteLogsGiveAnExactTreeEvenIfEverySnapshotIsFuzzy) {
    BuilderOptions options;
    options.digests = false;
    for (const std::uint64_t seed : zk::test::SeedRange(6)) {
        const FuzzyHistory history(seed, options, 8);
        const auto directory = history.builder.open();
        for (const auto& [zxid, dump] : history.dumps) {
            const auto past = PastTree::at(directory, zxid).value();
            SCOPED_TRACE(hex(zxid) + " of seed " + std::to_string(seed));
            ASSERT_EQ(past->accuracy(), Accuracy::Exact) << past->caveat().english();
            ASSERT_EQ(dumpOfTree(past->tree()), dump);
        }
    }
}

TEST(PastTrees, AnOlderSnapshotIsPreferredToAFuzzyOne) {
    DirectoryBuilder builder;
    const Zxid created = builder.create("/a", "old");
    builder.setData("/a", "new");
    builder.fuzzySnapshot(created, storage::Compression::Gz);
    const auto past = pastTreeAt(builder, created);
    EXPECT_EQ(past->accuracy(), Accuracy::Exact);
    EXPECT_EQ(pastValueOf(*past, "/a"), "old");
    EXPECT_EQ(past->time().value_or(WallTime()).ms, DirectoryBuilder::kStart.ms);
    EXPECT_EQ(pastTreeAt(builder, Zxid(9, 9))->zxid(), builder.last());
}

TEST(PastTrees, ASnapshotWithoutLogsIsExactOnlyIfItsDigestShowsIt) {
    for (const bool digests : {true, false}) {
        DirectoryBuilder builder(withoutFirstSnapshot(digests));
        builder.setLogging(false);
        builder.create("/a", "value");
        builder.snapshot();
        const auto past = pastTreeAt(builder, builder.last());
        EXPECT_EQ(past->accuracy(), digests ? Accuracy::Exact : Accuracy::Fuzzy);
        EXPECT_EQ(pastValueOf(*past, "/a"), "value");
        EXPECT_FALSE(past->time());
    }
}

TEST(PastTrees, TheTimeOfASnapshotBoundsItsWindow) {
    DirectoryBuilder builder(withoutFirstSnapshot(false));
    builder.create("/a");
    builder.snapshot();
    const WallTime written = builder.now();
    builder.advance(120'000).setData("/a", "later");
    Files files = findFiles(builder.location()).value();
    const auto accuracyIfModifiedAt = [&](std::int64_t ms) {
        files.snapshots[0].modifiedMs = ms;
        return PastTree::at(DataDirectory::open(files).value(), builder.last()).value()->accuracy();
    };
    EXPECT_EQ(accuracyIfModifiedAt(written.ms), Accuracy::Exact);
    EXPECT_EQ(accuracyIfModifiedAt(written.ms + 3'600'000), Accuracy::Fuzzy);
    EXPECT_EQ(accuracyIfModifiedAt(0), Accuracy::Fuzzy);
}

TEST(PastTrees, GapsMakeATreeIncomplete) {
    DirectoryBuilder builder;
    const Zxid before = builder.create("/stale");
    builder.setLogging(false);
    const Zxid missing = builder.create("/lost");
    builder.setLogging(true);
    const Zxid after = builder.create("/lost/child", "kept");
    EXPECT_EQ(pastTreeAt(builder, before)->accuracy(), Accuracy::Exact);
    EXPECT_EQ(pastTreeAt(builder, missing)->accuracy(), Accuracy::Incomplete);
    EXPECT_EQ(pastTreeAt(builder, after)->accuracy(), Accuracy::Incomplete);
    EXPECT_EQ(pastValueOf(*pastTreeAt(builder, after), "/lost/child"), "kept");
    builder.snapshot();
    EXPECT_EQ(pastTreeAt(builder, after)->accuracy(), Accuracy::Exact);
}

TEST(PastTrees, TheLostEndOfAnEpochIsNoticed) {
    for (const bool digests : {true, false}) {
        BuilderOptions options;
        options.digests = digests;
        DirectoryBuilder builder(options);
        builder.create("/a");
        builder.setLogging(false);
        builder.create("/lost");
        builder.setLogging(true);
        builder.newEpoch();
        EXPECT_EQ(pastTreeAt(builder, builder.setData(digests ? "/a" : "/lost", "x"))->accuracy(),
                  Accuracy::Incomplete);
    }
}

TEST(PastTrees, LogsWithoutASnapshotShowWhatTheyMention) {
    DirectoryBuilder builder(withoutFirstSnapshot(true));
    builder.setLogging(false);
    builder.create("/old");
    builder.create("/old/config");
    builder.setLogging(true);
    builder.multi({DirectoryBuilder::part(jute::OpCode::SetData, jute::SetDataTxn{"/old/config", "set", 1})});
    const auto past = pastTreeAt(builder, builder.last());
    EXPECT_EQ(past->accuracy(), Accuracy::Incomplete);
    EXPECT_EQ(pastValueOf(*past, "/old/config"), "set");
}

TEST(PastTrees, ADamagedSnapshotIsSkippedOrReadInPart) {
    for (const bool hasLogs : {true, false}) {
        DirectoryBuilder builder(hasLogs ? BuilderOptions() : withoutFirstSnapshot(true));
        builder.setLogging(hasLogs);
        builder.create("/first", "one");
        builder.create("/second", std::string(1000, 'x'));
        const std::string file = builder.snapshot();
        builder.truncate(file, std::filesystem::file_size(pathOf(file)) - 500);
        const auto past = pastTreeAt(builder, builder.last());
        EXPECT_EQ(past->accuracy(), hasLogs ? Accuracy::Exact : Accuracy::Incomplete);
        EXPECT_EQ(pastValueOf(*past, "/first"), "one");
        EXPECT_EQ(past->tree().find("/second") != nullptr, hasLogs);
    }
}

TEST(PastTrees, NoChangedByteOfASnapshotPassesAsExact) {
    DirectoryBuilder builder(withoutFirstSnapshot(true));
    builder.setLogging(false);
    builder.createSession();
    builder.create("/a", "one", aclOfAddress(1));
    builder.createEphemeral("/a/b");
    const std::string file = builder.snapshot();
    const std::string bytes = storage::systemDisk()->openToRead(file).value()->read(0, 4096).value();
    const auto directory = builder.open();
    for (std::size_t offset = 0; offset < bytes.size(); ++offset) {
        builder.overwrite(file, offset, std::string(1, static_cast<char>(~bytes[offset])));
        if (const auto past = PastTree::at(directory, builder.last())) {
            EXPECT_EQ((*past)->accuracy(), Accuracy::Incomplete) << offset;
            EXPECT_TRUE((*past)->subtree("/")) << offset;
        }
        builder.overwrite(file, offset, bytes.substr(offset, 1));
    }
}

TEST(PastTrees, ABranchKeepsTypesAndOmitsEphemerals) {
    DirectoryBuilder builder;
    builder.create("/app", std::nullopt, aclOfAddress(1));
    builder.add(jute::OpCode::CreateTtl, jute::CreateTtlTxn{"/app/ttl", "t", jute::openAcl(), -1, 5000});
    builder.add(jute::OpCode::CreateContainer,
                jute::CreateContainerTxn{"/app/box", "c", jute::openAcl(), -1});
    builder.createEphemeral("/app/lock");
    builder.snapshot();

    const auto past = pastTreeAt(builder, builder.last());
    const subtrees::SubtreeContents branch = past->subtree("/app").value();
    ASSERT_EQ(branch.znodes.size(), 3U);
    EXPECT_EQ(branch.ephemerals, 1U);
    EXPECT_FALSE(branch.znodes[0].bytes);
    EXPECT_EQ(branch.znodes[0].acl, aclOfAddress(1));
    EXPECT_TRUE(acts::isContainer(branch.znodes[1].stat));
    EXPECT_EQ(acts::creationOf(branch.znodes[2]).ttl.count(), 5000);

    EXPECT_TRUE(past->hasTtlZnodes());
    EXPECT_EQ(past->subtree("/").value().znodes.size(), 4U);
    EXPECT_TRUE(client::is(past->subtree("/none").error(), jute::ErrorCode::NoNode));
}

TEST(PastTrees, ANewDataDirectoryHasTheTreeButNotTheMembers) {
    DirectoryBuilder builder;
    builder.create("/a", "one", aclOfAddress(1));
    builder.createEphemeral("/a/lock");
    const std::string expected = dumpOfTree(builder.tree());
    builder.add(jute::OpCode::Reconfig, jute::SetDataTxn{"/zookeeper/config", "server.1=old:1:2", -1});
    const auto past = pastTreeAt(builder, builder.last());
    const std::string target = builder.folder() + "/new";
    EXPECT_TRUE(isCancelled(past->writeDataDirectory(target, [](const Progress&) { return false; }).error()));
    ASSERT_TRUE(past->writeDataDirectory(target));
    const auto copy =
        PastTree::at(DataDirectory::open(findFiles({target}).value()).value(), past->zxid()).value();
    EXPECT_EQ(copy->accuracy(), Accuracy::Exact);
    EXPECT_EQ(dumpOfTree(copy->tree()), expected);
    EXPECT_TRUE(copy->tree().sessions().contains(DirectoryBuilder::kSession));
    EXPECT_FALSE(past->writeDataDirectory(target));
    EXPECT_FALSE(past->writeDataDirectory(builder.path()));
}

TEST(PastTrees, RebuildingCanBeCancelled) {
    DirectoryBuilder builder;
    builder.create("/a");
    for (const int allowed : {0, 1}) { // While reading the snapshot, and while reading the log.
        int calls = 0;
        const auto past =
            PastTree::at(builder.open(), builder.last(), [&](const Progress&) { return calls++ < allowed; });
        ASSERT_FALSE(past);
        EXPECT_TRUE(isCancelled(past.error()));
    }
}

TEST(PastDialers, ResponsesArriveInOrderAndNeverDuringTheCall) {
    DirectoryBuilder builder;
    builder.create("/a", "secret", aclOfAddress(1));
    builder.create("/a/b");

    std::vector<std::string> seen;
    std::promise<void> finished;
    const auto connection =
        pastDialer(pastTreeAt(builder, builder.last()))->dial({}, [&](const client::Status& status) {
            seen.push_back(client::name(status.state).english());
        });

    connection->use([&](client::Client& session) {
        session.getData("/a", {}, [&](const auto& data) { seen.push_back(*data.value().bytes); });
        session.remove("/a/b", -1, [&](const auto& result) {
            seen.emplace_back(jute::name(client::toErrorCode(result.error())));
        });
        session.sync("/", [&](const auto& result) { seen.emplace_back(result ? "synced" : "cancelled"); });
        EXPECT_TRUE(session.cancel(session.lastRequest()));
        session.getChildren("/a", {},
                            [&](const auto& children) { seen.push_back(children.value().names.at(0)); });
        session.exists("/none", {}, [&](const auto& stat) { EXPECT_FALSE(stat.value()); });
        session.getAcl("/a", [&](const auto& acl) { EXPECT_EQ(acl.value().acl, aclOfAddress(1)); });
        session.getAllChildrenNumber("/a", [&](const auto& number) { EXPECT_EQ(number.value(), 1); });
        session.multiRead({client::GetDataOp{"/none"}, client::GetChildrenOp{"/a"}},
                          [&](const auto& outcomes) {
                              EXPECT_EQ(outcomes.value().at(0).err, jute::ErrorCode::NoNode);
                              EXPECT_EQ(outcomes.value().at(1).names.size(), 1U);
                          });

        session.close({});
        session.getData("/a", {}, [&](const auto& data) {
            EXPECT_FALSE(data);
            finished.set_value();
        });
        seen.emplace_back("sent");
    });

    finished.get_future().wait();
    const std::string refused(jute::name(jute::ErrorCode::NotReadOnly));
    EXPECT_EQ(seen,
              (std::vector<std::string>{"connected", "sent", "cancelled", "secret", refused, "b", "closed"}));
}

TEST(PastDialers, AConnectionMayBeReleasedOnItsOwnThread) {
    DirectoryBuilder builder;
    builder.create("/a", "value");
    client::Options options;
    options.connect.chroot = "/a";
    auto connection = pastDialer(pastTreeAt(builder, builder.last()))->dial(options, {});
    const auto value = std::make_shared<std::promise<Buffer>>();
    std::promise<void> released;
    connection->use(
        [value, kept = connection, gate = released.get_future().share()](client::Client& session) {
            gate.wait();
            session.getData("/", {}, [value](const auto& data) { value->set_value(data.value().bytes); });
        });
    connection.reset();
    released.set_value();
    EXPECT_EQ(value->get_future().get(), "value");
}

} // namespace
} // namespace zk::inspect
