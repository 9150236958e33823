// Tests the limits of a timeline, its restorations and its files, without a server.
#include "base/path.h"
#include "tests/core/znodes/undo/scratch_folder.h"
#include "tests/seeds.h"
#include "tracking/restoration.h"
#include "tracking/timeline_store.h"
#include "undo/history_copy.h"

#include <gtest/gtest.h>

#include <fstream>
#include <random>

namespace zk::tracking {
namespace {

class TimelineTest : public testing::Test {
  protected:
    TimelineTest() {
        write("/app", "", Source::Baseline);
        write("/app/db", "good", Source::Baseline);
    }

    // `size` replaces the size in the stat, so that the limits can be reached without the memory.
    Observation write(const std::string& path, const std::string& value, Source source = Source::Watch,
                      std::size_t size = 0) {
        const auto known = timeline.znodes().find(path);
        Version version{{Buffer(value), jute::openAcl(), {}}};
        version.stat.ctime = ++nowMs;
        if (known != timeline.znodes().end() && known->second.current) {
            version.stat = known->second.current->stat;
            ++version.stat.version;
        }
        version.stat.dataLength = static_cast<std::int32_t>(std::max(size, value.size()));
        return observe({path, std::make_shared<const Version>(version), source, nowMs});
    }
    Observation erase(const std::string& path) { return observe({path, nullptr, Source::Watch, ++nowMs}); }
    Observation observe(const Observation& observation) {
        timeline.apply(observation);
        timeline.trim(nowMs);
        return observation;
    }

    static std::string listed(const Restoration& restoration) {
        std::string text;
        for (const plan::Wanted& wanted : *restoration.write.znodes)
            text += wanted.path + (wanted.value ? "=" + wanted.value->value() : " deleted") + ";";
        return text;
    }
    std::string storedBytes() const {
        std::string bytes;
        for (const auto& entry : std::filesystem::recursive_directory_iterator(pathOf(home.path))) {
            if (!entry.is_regular_file() || entry.path().extension() == ".lock") continue;
            std::ifstream file(entry.path(), std::ios::binary);
            bytes.append(std::istreambuf_iterator<char>(file), {});
        }
        return bytes;
    }
    void addKey() {
        const std::string key = undo::generateKey().value();
        keys->add(undo::keyIdOf(key), key);
    }
    Result<TimelineStore::Saved> save(TimelineStore& store) const {
        return store.replace(timeline.coverage(), timeline.observations());
    }

    std::int64_t nowMs = 1000;
    Timeline timeline{{"/app"}};
    undo::ScratchFolder home;
    std::shared_ptr<undo::KeyRing> keys = std::make_shared<undo::KeyRing>();
    undo::ChangeHistory history{home.path, "server:2181", keys};
};

TEST_F(TimelineTest, ABusyZnodeKeepsItsFirstValueAndNamesTheDroppedVersions) {
    const std::int64_t firstMs = write("/app/db", "bad").atMs;
    for (int count = 0; count < 1000; ++count)
        write("/app/db", "bad");

    EXPECT_LT(timeline.changes().size(), 2 * Timeline::kChangesPerZnode);
    EXPECT_EQ(timeline.unseen(), timeline.changes().size());
    const TrackedChange& oldest = *timeline.changes().front();
    EXPECT_EQ(oldest.missedVersions(), std::pair(1, oldest.version->stat.version - 1));
    EXPECT_EQ(listed(restorationBefore(timeline, firstMs)), "/app/db=good;");

    const Restoration between = restorationBefore(timeline, firstMs + 5);
    EXPECT_EQ(listed(between), "");
    EXPECT_EQ(between.unknown, std::vector<std::string>{"/app/db"});
}

TEST_F(TimelineTest, AFloodOfShortLivedZnodesDoesNotDisplaceOtherChanges) {
    const std::int64_t damageMs = write("/app/db", "bad").atMs;
    for (std::size_t count = 0; count <= Timeline::kMaxChanges / 2; ++count) {
        const std::string path = "/app/job" + std::to_string(count);
        write(path, "");
        erase(path);
    }

    EXPECT_LE(timeline.changes().size(), Timeline::kMaxChanges);
    const Restoration restoration = restorationBefore(timeline, damageMs);
    EXPECT_EQ(listed(restoration), "/app/db=good;");
    EXPECT_TRUE(restoration.mayLackShortLived);
}

TEST_F(TimelineTest, TheOldestChangesAreDroppedAtTheLimitsForBytesAndAge) {
    for (int count = 0; count < 200; ++count) {
        const std::string path = "/app/large" + std::to_string(count);
        write(path, "", Source::Baseline, 1 << 20);
        write(path, "small");
    }
    EXPECT_LE(timeline.changes().size(), Timeline::kMaxBytes >> 20);
    EXPECT_GT(timeline.coverage().droppedUntilMs, 0);
    EXPECT_LT(timeline.coverage().droppedUntilMs, timeline.changes().front()->atMs);

    nowMs += std::chrono::milliseconds(Timeline::kMaxAge + std::chrono::days(1)).count();
    write("/app/db", "new");
    EXPECT_EQ(timeline.changes().size(), 1U);
    EXPECT_EQ(timeline.existing(), 202U);
}

TEST_F(TimelineTest, ADeletedZnodeReturnsWithWhatWasDeletedWithIt) {
    for (const char* path : {"/app/db/old", "/app/db/user", "/app/db-2"})
        write(path, "x", Source::Baseline);
    erase("/app/db/old");
    nowMs += 2 * std::chrono::milliseconds(kDeletionPause).count();
    for (const char* path : {"/app/db-2", "/app/db/user", "/app/db"})
        erase(path);

    EXPECT_EQ(listed(restorationOf(timeline, *timeline.changes().back())), "/app/db=good;/app/db/user=x;");
    EXPECT_EQ(listed(restorationOf(timeline, *timeline.changes().front())), "/app/db=good;/app/db/old=x;");
}

TEST_F(TimelineTest, RestoringOneChangeConflictsWithEachLaterValue) {
    for (const unsigned seed : zk::test::SeedRange(20)) {
        std::mt19937 random(seed);
        const std::string path = "/app/" + std::to_string(seed);
        write(path, "first", Source::Baseline);
        for (int step = 0; step < 5; ++step)
            write(path, std::to_string(random() % 3));

        const Timeline::Znode& znode = timeline.znodes().at(path);
        for (const SharedChange& change : znode.changes) {
            const plan::Expected expected = restorationOf(timeline, *change).write.znodes->front().expected;
            EXPECT_EQ(matches(expected, znode.current->revision()),
                      change->version->value == znode.current->value);
        }
    }
}

TEST_F(TimelineTest, ADeploymentThatRecreatesASubtreeIsOneOperation) {
    const std::vector<std::string> paths{"/app/s", "/app/s/a", "/app/s/db", "/app/s/db/pool", "/app/s/z"};
    for (const std::string& path : paths)
        write(path, "good", Source::Baseline);

    for (const unsigned seed : zk::test::SeedRange(20)) {
        std::mt19937 random(seed);
        nowMs += 3 * std::chrono::milliseconds(kDeletionPause).count();
        timeline.apply({{}, nullptr, Source::Seen, nowMs});
        const std::size_t first = timeline.changes().size();
        const Versions before = timeline.current();

        const std::string& broken = paths[random() % paths.size()];
        for (auto path = paths.rbegin(); path != paths.rend(); ++path)
            erase(*path);
        nowMs += static_cast<std::int64_t>(random() % 5000);
        for (const std::string& path : paths)
            write(path, path == broken ? std::to_string(seed) : before.at(path)->value.value().value());

        const auto changes = std::span(timeline.changes()).subspan(first);
        for (const Observation& seen : seenPartsOfRecreations(timeline, changes))
            timeline.apply(seen);
        EXPECT_EQ(timeline.unseen(), 1U);

        std::size_t rows = 0;
        for (const SharedChange& change : changes) {
            EXPECT_EQ(startOfOperation(timeline, change->atMs), changes.front()->atMs) << change->path;
            const SharedChange row = asListed(timeline, change);
            if (!row) continue;

            ++rows;
            EXPECT_EQ(row->before, before.at(row->path));
            EXPECT_EQ(timeline.isSeen(*row), row->path != broken);
        }
        EXPECT_EQ(rows, paths.size());
    }
}

TEST_F(TimelineTest, ConsumedQueueEntriesAreNotOneOperation) {
    for (const char* path : {"/app/1", "/app/2"})
        write(path, "job");
    erase("/app/1");
    const std::int64_t lastMs = erase("/app/2").atMs;
    EXPECT_EQ(startOfOperation(timeline, lastMs), lastMs);
}

TEST_F(TimelineTest, UnseenChangesMarkTheirAncestorsAndSurviveARestart) {
    const Observation seen = write("/app/db", "bad");
    write("/app/db-2", "new");
    timeline.apply({seen.path, nullptr, Source::Seen, seen.atMs});
    TimelineStore store(history, "/app");
    ASSERT_TRUE(save(store));

    const Timeline loaded = store.load().value();
    EXPECT_EQ(loaded.unseen(), 1U);
    EXPECT_FALSE(loaded.hasUnseenWithin("/app/db"));
    for (const char* path : {"/", "/app", "/app/db-2"})
        EXPECT_TRUE(loaded.hasUnseenWithin(path)) << path;
}

TEST_F(TimelineTest, SecretsAreEncryptedOrNotStored) {
    write("/app/db", "password=hunter2");
    write("/app/x?password=swordfish", "");
    TimelineStore store(history, "/app");

    EXPECT_TRUE(save(store).value().lacksKey);
    const Timeline withoutKey = store.load().value();
    EXPECT_FALSE(withoutKey.current().at("/app/db")->value);
    EXPECT_TRUE(withoutKey.lacksSecretNames());
    for (const char* secret : {"hunter2", "swordfish"})
        EXPECT_EQ(storedBytes().find(secret), std::string::npos);

    addKey();
    EXPECT_FALSE(save(store).value().lacksKey);
    EXPECT_EQ(store.load().value().current().at("/app/db")->value.value(), "password=hunter2");
    for (const char* secret : {"hunter2", "swordfish"})
        EXPECT_EQ(storedBytes().find(secret), std::string::npos);

    TimelineStore locked({home.path, "server:2181"}, "/app");
    EXPECT_EQ(locked.load().error().code, undo::KeyErrc::Missing);
    EXPECT_EQ(locked.readRoot(), "/app");
}

TEST_F(TimelineTest, OnlyOneConsoleWritesAndTheOtherTakesOverWithASnapshot) {
    auto first = std::make_unique<TimelineStore>(history, "/app");
    ASSERT_TRUE(save(*first));
    TimelineStore second(history, "/app");
    EXPECT_EQ(second.load().value().existing(), 2U);

    const Observation change = write("/app/db", "bad");
    EXPECT_EQ(second.append({change}).error().code, storage::Errc::Locked);
    EXPECT_EQ(second.erase().error().code, storage::Errc::Locked);
    first.reset();
    EXPECT_TRUE(second.append({change}).value().needsSnapshot);
    ASSERT_TRUE(save(second));
    EXPECT_EQ(second.load().value().changes().size(), 1U);
}

TEST_F(TimelineTest, ALongLogAsksForASnapshotWhichDeletesIt) {
    TimelineStore store(history, "/app");
    ASSERT_TRUE(save(store));
    const Observation large =
        write("/app/db", std::string(TimelineStore::kLogBytes / 8, ' '), Source::Baseline);
    for (int count = 1; count <= 8; ++count)
        EXPECT_EQ(store.append({large}).value().needsSnapshot, count == 8);

    ASSERT_TRUE(save(store));
    EXPECT_LT(storedBytes().size(), TimelineStore::kLogBytes / 4);
}

TEST_F(TimelineTest, ATruncatedSnapshotIsRefused) {
    TimelineStore store(history, "/app");
    ASSERT_TRUE(save(store));
    const std::string folder = undo::entriesOf(history.folder(), undo::kTrackedSuffix).at(0);
    const std::filesystem::path file = pathOf(undo::entriesOf(folder, ".snapshot").at(0));
    std::filesystem::resize_file(file, std::filesystem::file_size(file) - 20);
    EXPECT_EQ(store.load().error().code, Errc::Malformed);
}

TEST_F(TimelineTest, TheFilesSurvivePruningAndMoveWithTheHistory) {
    ASSERT_TRUE(TimelineStore(history, "/app").replace(timeline.coverage(), timeline.observations()));
    undo::pruneHistories(home.path, INT64_MAX / 2);
    const undo::ChangeHistory renamed(home.path, "lab:renamed");
    ASSERT_TRUE(undo::moveHistory(history, renamed));
    EXPECT_EQ(TimelineStore::allIn(renamed).at(0)->load().value().existing(), 2U);
}

} // namespace
} // namespace zk::tracking
