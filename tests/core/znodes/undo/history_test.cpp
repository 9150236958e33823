// The files of the undo history and of operation logs: their format, damage, and limits.
#include "undo/history.h"

#include "plan/producers.h"
#include "tests/core/znodes/undo/scratch_folder.h"
#include "undo/draft_store.h"
#include "undo/history_copy.h"
#include "undo/shared_log.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

namespace zk::undo {
namespace {

class HistoryOnDisk : public testing::Test {
  protected:
    Change saved(std::int64_t atMs) {
        Change change = changeOf({.path = "/a", .before = plan::State{"value", jute::openAcl(), {}}});
        change.atMs = atMs;
        change.name = uniqueName(atMs);
        EXPECT_TRUE(history.save(change));
        return change;
    }
    std::string fileOf(const Change& change) const {
        return history.folder() + "/" + change.name + ".change";
    }
    static std::string read(const std::string& path) {
        return *storage::readFile(*storage::systemDisk(), path);
    }
    static void write(const std::string& path, const std::string& bytes) {
        std::ofstream(path, std::ios::binary) << bytes;
    }

    static std::shared_ptr<KeyRing> ringWithKey() {
        const std::string key = generateKey().value();
        auto ring = std::make_shared<KeyRing>();
        ring->add(keyIdOf(key), key);
        return ring;
    }

    ScratchFolder home;
    ChangeHistory history{home.path, "servers", ringWithKey()};
};

TEST_F(HistoryOnDisk, ACopyAddsOnlyWhatTheOtherHistoryLacks) {
    Change shared = saved(1000);
    const ChangeHistory other(home.path, "other servers");
    ASSERT_EQ(copyHistory(history, other), std::error_code());
    ASSERT_EQ(other.load().size(), 1U);

    shared.count = 7;
    ASSERT_TRUE(other.save(shared));
    saved(2000);
    ASSERT_EQ(copyHistory(history, other), std::error_code());
    ASSERT_EQ(other.load().size(), 2U);
    EXPECT_EQ(other.load().front().count, 7U);
    EXPECT_EQ(history.load().size(), 2U);
}

TEST_F(HistoryOnDisk, APlanThatIsWrittenInPartsIsReadAsAWhole) {
    const Buffer value = std::string(600'000, 'x');
    const std::vector<plan::TransactionStep> writes(
        5, {client::SetDataOp{"/a", value, 2}, {"/a", "", jute::openAcl(), {}}});
    SharedLog(history, {.roots = {"/a"}}, std::make_shared<plan::Plan>(plan::planTransaction(writes, 1)),
              nullptr)
        .start();

    const auto log = OperationLog::takeInterrupted(history);
    EXPECT_GT(readRecords(entriesOf(history.folder(), kOperationSuffix).at(0) + "/log", KeyRing())->size(),
              3U);
    const plan::WantedZnodes intents = log->read().intents;
    ASSERT_EQ(intents.size(), 5U);
    for (const plan::Wanted& intent : intents) {
        EXPECT_TRUE(intent.value == value);
        EXPECT_EQ(std::get<plan::Versions>(intent.expected).value, 2);
    }
}

TEST_F(HistoryOnDisk, DraftsAreRecoveredOnlyAfterTheirOwnerHasEnded) {
    const Draft draft{Draft::Kind::PendingCreate,
                      {"/a", "old", jute::openAcl(), {}},
                      {"/a/b", std::nullopt, jute::openAcl(), jute::CreateMode::Ttl, std::chrono::seconds(5)},
                      "typed"};
    {
        DraftStore owner(history, 1000);
        ASSERT_TRUE(owner.save({draft}));
        EXPECT_TRUE(DraftStore(history, 2000).recover().empty());
    }

    DraftStore next(history, 3000);
    const std::vector<Draft> found = next.recover();
    ASSERT_EQ(found.size(), 1U);
    const auto fields = [](const Draft& of) {
        return std::tie(of.kind, of.base.bytes, of.wanted.path, of.wanted.data, of.wanted.acl, of.wanted.mode,
                        of.wanted.ttl, of.typed);
    };
    EXPECT_TRUE(fields(found.front()) == fields(draft));

    ASSERT_TRUE(next.save({}));
    EXPECT_TRUE(entriesOf(history.folder(), "").empty());
}

TEST_F(HistoryOnDisk, TheDraftsOfSeveralConsolesAreRecoveredWithoutReplacingEachOther) {
    using Kind = Draft::Kind;
    const auto draft = [](Kind kind, const char* path, const char* text) {
        return Draft{kind, {}, {path, {}, {}}, text};
    };
    ASSERT_TRUE(DraftStore(history, 1000)
                    .save({draft(Kind::Text, "/a", "1"), draft(Kind::Acl, "/a", "2"),
                           draft(Kind::Text, "/b", "3"), draft(Kind::PendingSet, "/c", "4")}));
    ASSERT_TRUE(DraftStore(history, 2000)
                    .save({draft(Kind::Bytes, "/a", "5"), draft(Kind::PendingDelete, "/d", "6")}));
    EXPECT_EQ(DraftStore(history, 3000).recover().size(), 4U); // This console crashes too.

    for (const char* expected : {"5623", "14", ""}) {
        DraftStore store(history, 4000);
        std::string texts;
        for (const Draft& each : store.recover())
            texts += *each.typed;
        EXPECT_EQ(texts, expected);
        ASSERT_TRUE(store.save({}));
    }
}

TEST_F(HistoryOnDisk, DamagedDraftsAreLeftUnchanged) {
    ASSERT_TRUE(DraftStore(history, 1000).save({Draft()}));
    const std::string file = entriesOf(history.folder(), ".drafts").at(0) + "/drafts", whole = read(file);
    for (std::size_t size = 0; size < whole.size(); ++size) {
        write(file, whole.substr(0, size));
        DraftStore store(history, 2000);
        EXPECT_TRUE(store.recover().empty());
        EXPECT_TRUE(store.save({}));
        EXPECT_EQ(read(file), whole.substr(0, size));
    }
}

TEST_F(HistoryOnDisk, RestoresEveryField) {
    jute::Stat stat;
    stat.czxid = Zxid(9);
    stat.aversion = 4;
    const plan::Acl secret{{jute::kPermRead, {"digest", "ann:hash"}}};
    const writes::Revision after{Zxid(1), 2, 3};
    const plan::Steps steps{
        {"/a", plan::Parts::ValueAndAcl, plan::State{std::string("\0\xff", 2), secret, stat}},
        {"/a/acl", plan::Parts::Acl, plan::State{{}, jute::openAcl(), {}}, after},
        {"/a/empty", plan::Parts::Value, plan::State{"", {}, {}}, after},
        {"/a/new", plan::Parts::ValueAndAcl, {}, after},
        {"/a/null", plan::Parts::Value, plan::State{Buffer(), jute::openAcl(), {}}, after}};
    const Change change{.origin = {Origin::Kind::Copy, "staging: /a"},
                        .roots = {"/a", "/数据"},
                        .count = 5,
                        .steps = std::make_shared<const plan::Steps>(steps),
                        .quota = QuotaChange{subtrees::parseQuota("count=5,bytes=-1"), {}},
                        .links = {{"/a/new", {{Zxid(7), 1, 2}, {Zxid(8), 3, 4}}}},
                        .movedTo = "/b",
                        .copy = "other",
                        .stage = Change::Stage::Partial,
                        .reverts = true,
                        .unknown = 2,
                        .atMs = 1234,
                        .name = uniqueName(1234),
                        .listsOnlyRoots = true,
                        .estimatesRevisions = true};

    ASSERT_TRUE(history.save(change));
    const std::vector<Change> loaded = history.load();
    ASSERT_EQ(loaded.size(), 1U);

    const auto fields = [](const Change& of) {
        return std::tie(of.origin.kind, of.origin.source, of.roots, of.count, of.quota.value().before,
                        of.quota.value().after, of.links, of.movedTo, of.copy, of.stage, of.reverts,
                        of.unknown, of.atMs, of.name, of.listsOnlyRoots, of.estimatesRevisions);
    };
    EXPECT_TRUE(fields(loaded[0]) == fields(change));
    const auto parts = [](const plan::Step& of) {
        const plan::State state = of.before.value_or(plan::State());
        return std::tuple(of.path, of.parts, of.after, of.isCreation(), state.value, state.acl, state.stat);
    };
    EXPECT_TRUE(std::ranges::equal(*loaded[0].steps, steps, {}, parts, parts));

    EXPECT_TRUE(ChangeHistory(home.path, "other servers").load().empty());
}

TEST_F(HistoryOnDisk, SkipsAndKeepsAFileOfAnotherVersion) {
    const std::string path = fileOf(saved(1));
    std::string bytes = read(path);
    ASSERT_EQ(bytes.substr(0, 12), std::string("VIVUNDO\n\0\0\0\3", 12));
    bytes[11] = 4;
    write(path, bytes);
    EXPECT_TRUE(history.load().empty());
    EXPECT_NE(readRecords(path, KeyRing()).error().message().find("newer version"), std::string::npos);
    EXPECT_EQ(read(path), bytes);
}

TEST_F(HistoryOnDisk, SkipsTruncatedAndDamagedFiles) {
    const std::string path = fileOf(saved(1)), bytes = read(path);
    saved(2);
    for (std::size_t at = 0; at < bytes.size(); ++at) {
        std::string damaged = bytes;
        damaged[at] = static_cast<char>(damaged[at] ^ 0x40);
        for (const std::string& contents : {bytes.substr(0, at), damaged}) {
            write(path, contents);
            ASSERT_EQ(history.load().size(), 1U) << "at byte " << at;
        }
    }
}

TEST_F(HistoryOnDisk, DeletesChangesAndLogsThatAreTooOld) {
    saved(999);
    saved(1000);
    ASSERT_TRUE(OperationLog::begin(history, {.roots = {"/a"}, .atMs = 999}));
    pruneHistories(home.path, 1000 + std::chrono::milliseconds(kLongestAge).count());
    ASSERT_EQ(history.load().size(), 1U);
    EXPECT_EQ(history.load()[0].atMs, 1000);
    EXPECT_TRUE(OperationLog::findInterrupted(home.path).empty());
}

TEST_F(HistoryOnDisk, PruningKeepsAFolderThatAnotherProcessHasJustCreated) {
    std::filesystem::create_directories(history.folder());
    pruneHistories(home.path, 0);
    EXPECT_TRUE(std::filesystem::is_directory(history.folder()));
}

TEST_F(HistoryOnDisk, DeletesTheOldestChangesBeyondTheCountAndSizeLimits) {
    for (std::size_t atMs = 1; atMs <= kMostChanges + 2; ++atMs)
        saved(static_cast<std::int64_t>(atMs));
    pruneHistories(home.path, 0);
    const std::vector<Change> left = history.load();
    ASSERT_EQ(left.size(), kMostChanges);
    EXPECT_EQ(left.front().atMs, 3);
    std::filesystem::resize_file(fileOf(left[kMostChanges - 3]), kMostHistoryBytes);
    pruneHistories(home.path, 0);
    EXPECT_EQ(history.load().size(), 2U);
}

TEST_F(HistoryOnDisk, ALogCountsAsInterruptedOnlyWhenItsOwnerHasEnded) {
    auto log =
        OperationLog::begin(history, {.roots = {"/b"}, .others = {"/a"}, .connection = "Shop", .atMs = 5});
    ASSERT_TRUE(log);
    ASSERT_TRUE((*log)->add(Intents{{{.path = "/b", .value = "value"}}}, Secrecy::Public));
    ASSERT_TRUE((*log)->add(plan::Attempt{"/b"}, Secrecy::Public));
    EXPECT_EQ(OperationLog::takeInterrupted(history), nullptr);
    log->reset();
    const auto taken = OperationLog::takeInterrupted(history);
    ASSERT_NE(taken, nullptr);
    EXPECT_EQ(taken->operation().others, std::vector<std::string>{"/a"});
    EXPECT_EQ(taken->operation().connection, "Shop");
    EXPECT_EQ(taken->read().intents.at(0).value, "value");
    EXPECT_FALSE(taken->read().attempts.at(0).before);
    taken->finish();
    EXPECT_TRUE(OperationLog::findInterrupted(home.path).empty());
}

TEST_F(HistoryOnDisk, ReportsAFolderThatCannotBeCreated) {
    write(home.path, "a file");
    EXPECT_FALSE(history.save({.roots = {"/a"}, .name = uniqueName(1)}));
    int failures = 0;
    SharedLog log(history, {{Origin::Kind::Delete}, {"/a"}}, nullptr, [&](const Error&) { ++failures; });
    log.start();
    log.announce(plan::Attempt{"/a"});
    EXPECT_EQ(failures, 1);
}

} // namespace
} // namespace zk::undo
