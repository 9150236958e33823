// Tests the two sides of recovery with random histories: a power failure never needs help, and damage to
// synced records is never accepted.
#include "base/rng.h"
#include "storage/log_repair.h"
#include "storage/memory_disk.h"
#include "tests/core/protocol/storage/fixture.h"
#include "tests/seeds.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace zk::storage {
namespace {

const StoreOptions kRepairOptions{"data", "", 4096};
const std::string kRepairFolder = "data/version-2";

using Contents = std::map<std::string, std::string>;

Contents contentsOf(Disk& disk) {
    Contents contents;
    const std::vector<std::string> names = disk.list(kRepairFolder).value();
    for (const std::string& name : names)
        contents[name] = readFile(disk, (kRepairFolder + "/").append(name)).value();
    return contents;
}

// Returns the transactions that a server would start with, or the reason why it would not start.
Result<std::vector<Zxid>> recoveredFrom(Disk& disk, std::vector<Sentence>* warnings = nullptr) {
    const auto store = Store::open(disk, kRepairOptions);
    if (!store) return store.error();

    std::vector<Zxid> found;
    const auto done = (*store)->replay(Zxid(0), [&found](Zxid zxid, std::string_view) {
        found.push_back(zxid);
        return Result<void>();
    });
    if (!done) return done.error();
    if (warnings != nullptr) *warnings = (*store)->takeWarnings();
    return found;
}

// Writes batches of random sizes and times, with new logs and new epochs between some of them.
struct RandomHistory {
    explicit RandomHistory(unsigned seed) : rng(seed) {
        writeSnapshot(*store, Zxid(0));
        for (std::uint64_t batches = 1 + rng.below(12); batches > 0; --batches) {
            appendBatch();
            store->sync().value();
        }
    }

    void appendBatch() {
        if (rng.chance(0.3)) store->rollLog();
        if (rng.chance(0.3)) {
            last = Zxid(last.epoch() + 1, 0);
            store->setAcceptedEpoch(last.epoch()).value();
            store->setCurrentEpoch(last.epoch()).value();
        }

        const bool catchesUp = rng.chance(0.3);
        for (std::uint64_t count = 1 + rng.below(20); count > 0; --count) {
            last = last.next();
            timeMs += catchesUp ? 3'600'000 : 1;
            const char filler = rng.chance(0.2) ? '\0' : 'x';
            store->append(last, txnBytes(last, std::string(rng.below(1200), filler), timeMs)).value();
            logged.push_back(last);
        }
    }

    // Replaces one block of a log with zeros or garbage, or shortens or deletes a log.
    void damage(Disk& target) {
        const std::vector<NamedFile> logs = filesNamed(target, kRepairFolder, "log").value();
        const std::string& path = logs[rng.chance(0.5) ? logs.size() - 1 : rng.below(logs.size())].path;
        const std::size_t used = readFile(target, path)->find_last_not_of('\0') + 1;
        const std::size_t block = rng.chance(0.5) ? 512 : 4096;
        const std::uint64_t offset = rng.below(used) / block * block;

        const std::uint64_t kind = rng.below(6);
        if (kind == 0) return target.remove(path).value();
        if (kind == 1) return (*target.open(path))->truncate(offset).value();
        (*target.open(path))->write(offset, std::string(block, kind == 2 ? '\x5a' : '\0')).value();
    }

    Rng rng;
    MemoryDisk disk;
    std::unique_ptr<Store> store = *Store::open(disk, kRepairOptions);
    Zxid last{1, 0};
    std::int64_t timeMs = 1'700'000'000'000;
    std::vector<Zxid> logged;
};

TEST(LogRepair, DamageToSyncedRecordsIsNeverAccepted) {
    for (const unsigned seed : zk::test::SeedRange(400)) {
        RandomHistory history(seed);
        // The server is stopped, or killed, or loses power after the mark has been flushed.
        if (seed % 3 == 1) history.disk.crash();
        if (seed % 3 == 2) flushSyncMarks(history.disk, kRepairFolder, kRepairFolder).value();
        const auto afterPowerFailure = history.disk.survivors(seed);
        history.store.reset();
        history.disk.goOn();
        MemoryDisk& disk = seed % 3 == 2 ? *afterPowerFailure : history.disk;

        const Contents intact = contentsOf(disk);
        history.damage(disk);
        const Contents damaged = contentsOf(disk);
        const auto found = recoveredFrom(disk);
        if (found) {
            EXPECT_EQ(*found, history.logged);
            continue;
        }

        EXPECT_TRUE(damaged != intact);
        EXPECT_TRUE(contentsOf(disk) == damaged) << "A server that refuses to start changed the files.";
        EXPECT_NE(found.error().message().find("backup"), std::string::npos) << found.error().message();
    }
}

TEST(LogRepair, APowerFailureRecoversWhicheverSectorsAreMissing) {
    for (const unsigned seed : zk::test::SeedRange(400)) {
        RandomHistory history(seed);
        const std::size_t acknowledged = history.logged.size();
        history.appendBatch();

        // The last write is complete in `history.disk`. Any of its sectors may reach `disk`.
        const auto disk = history.disk.survivors(seed);
        history.store->sync().value();
        const std::string path = filesNamed(history.disk, kRepairFolder, "log")->back().path;
        const std::string complete = readFile(history.disk, path).value();
        {
            const auto file = *disk->exists(path) ? *disk->open(path) : *disk->create(path);
            file->truncate(complete.size()).value();
            const double arrives = 0.1 * static_cast<double>(1 + seed % 9);
            for (std::size_t at = 0; at < complete.size(); at += 512)
                if (history.rng.chance(arrives)) file->write(at, complete.substr(at, 512)).value();
        }
        const std::string torn = readFile(*disk, path).value();

        const auto found = recoveredFrom(*disk);
        ASSERT_TRUE(found) << found.error().message();
        ASSERT_GE(found->size(), acknowledged);
        EXPECT_TRUE(std::equal(found->begin(), found->end(), history.logged.begin()));

        // The rest of the log and the discarded file together have all bytes, except for a bare header.
        std::string kept = *disk->exists(path) ? readFile(*disk, path).value() : std::string();
        if (kept.empty() && torn.starts_with("ZKLG")) kept = torn.substr(0, kLogHeader);
        for (const auto& [name, bytes] : contentsOf(*disk))
            if (name.starts_with("discarded.")) kept += bytes.substr(kLogHeader);
        kept.resize(torn.size());
        EXPECT_TRUE(kept == torn);
    }
}

class LogRepairCase : public testing::Test {
  protected:
    void writeHistory(bool forceSync = true) {
        StoreOptions options = kRepairOptions;
        options.forceSync = forceSync;
        const auto store = *Store::open(disk, options);
        writeSnapshot(*store, Zxid(0));
        appendAll(*store, 1, 50);
    }
    void zeroSector(std::uint64_t sector) {
        (*disk.open(kRepairFolder + "/log.1"))->write(512 * sector, std::string(512, '\0')).value();
    }
    void removeMark() { disk.remove(kRepairFolder + "/lastSynced").value(); }

    MemoryDisk disk;
    std::vector<Sentence> warnings;
};

TEST_F(LogRepairCase, AnUncertainGapIsReportedWithItsRecords) {
    writeHistory();
    replaceFile(disk, kRepairFolder + "/lastSynced", "").value(); // A power failure can leave it empty.
    zeroSector(1);
    EXPECT_EQ(recoveredFrom(disk, &warnings).value(), zxids(1, 10));
    ASSERT_EQ(warnings.size(), 1U);
    EXPECT_NE(warnings[0].english().find("the 29 valid records after it, from zxid 0x16 to zxid 0x32, to "
                                         "data/version-2/discarded.log.1.1"),
              std::string::npos)
        << warnings[0];
}

TEST_F(LogRepairCase, AnotherProgramsLogMustHaveNoGap) {
    writeHistory();
    removeMark();
    for (const std::uint64_t sector : {1U, 0U}) {
        zeroSector(sector);
        EXPECT_FALSE(recoveredFrom(disk));
    }
}

TEST_F(LogRepairCase, ACleanStopProtectsALogThatWasNotSynced) {
    writeHistory(false);
    zeroSector(1);
    EXPECT_FALSE(recoveredFrom(disk));
}

TEST_F(LogRepairCase, AnotherProgramMayTruncateTheLogForANewLeader) {
    writeHistory();
    (*disk.open(kRepairFolder + "/log.1"))->truncate(16 + 10 * 49).value();
    EXPECT_FALSE(recoveredFrom(disk));
    replaceFile(disk, kRepairFolder + "/acceptedEpoch", "2").value();
    EXPECT_EQ(recoveredFrom(disk).value(), zxids(1, 10));
}

TEST_F(LogRepairCase, TheMarkOutlivesTheEpochFiles) {
    disk.makeDirectories(kRepairFolder).value();
    for (const char* name : {"/acceptedEpoch", "/currentEpoch"})
        replaceFile(disk, kRepairFolder + name, "1").value();
    writeHistory();
    (*disk.open(kRepairFolder + "/log.1"))->truncate(16 + 10 * 49).value();

    for (const char* name : {"/acceptedEpoch", "/currentEpoch"}) {
        replaceFile(disk, kRepairFolder + name, "").value();
        EXPECT_FALSE(recoveredFrom(disk));
        disk.remove(kRepairFolder + name).value();
        EXPECT_FALSE(recoveredFrom(disk));
    }
}

TEST_F(LogRepairCase, AnEmptyLogDirectoryStopsTheServerUntilItsLossIsAccepted) {
    StoreOptions options = kRepairOptions;
    options.dataLogDir = "logs";
    {
        const auto store = *Store::open(disk, options);
        writeSnapshot(*store, Zxid(0));
        appendAll(*store, 1, 50);
    }

    for (const char* wrong : {"unmounted", ""}) {
        options.dataLogDir = wrong;
        const auto refused = Store::open(disk, options);
        ASSERT_FALSE(refused);
        EXPECT_NE(refused.error().sentence().english().find("dataLogDir"), std::string::npos);
    }
    options.dataLogDir = "logs";
    EXPECT_EQ((*Store::open(disk, options))->lastLogged().value(), Zxid(50));

    options.dataLogDir = "unmounted";
    disk.remove(kRepairFolder + "/lastSynced").value();
    EXPECT_TRUE(Store::open(disk, options));
}

TEST_F(LogRepairCase, ATruncationKeepsWhatItRemoves) {
    writeHistory();
    const auto store = *Store::open(disk, kRepairOptions);
    store->truncate(Zxid(40)).value();
    EXPECT_EQ(store->takeWarnings().size(), 1U);

    std::vector<Zxid> kept;
    scanLog(disk, kRepairFolder + "/discarded.log.1.1", [&kept](Zxid zxid, std::string_view, std::uint64_t) {
        kept.push_back(zxid);
        return Result<void>();
    }).value();
    EXPECT_EQ(kept, zxids(41, 50));
}

TEST_F(LogRepairCase, ALearnerIsNotFedAcrossAZeroedLog) {
    writeHistory();
    const auto store = *Store::open(disk, kRepairOptions);
    appendAll(*store, 51, 52);
    store->rollLog();
    appendAll(*store, Zxid(1, 1).value, Zxid(1, 2).value);
    (*disk.open(kRepairFolder + "/log.33"))->write(0, std::string(512, '\0')).value();

    LogPlace place{Zxid(49)};
    Result<bool> more = true;
    while (more && *more)
        more = store->readOn(place, 1000, [](Zxid zxid, std::string_view) { EXPECT_EQ(zxid, Zxid(50)); });
    EXPECT_FALSE(more);
}

} // namespace
} // namespace zk::storage
