// Applies random operators' actions to a store. A copy always opens, a loss never does, each remedy works,
// and a member keeps the proof of its loss until it has a leader's history.
#include "base/bytes.h"
#include "base/checksum.h"
#include "base/path.h"
#include "base/rng.h"
#include "storage/data_loss.h"
#include "storage/discarded_files.h"
#include "storage/memory_disk.h"
#include "storage/txn_log.h"
#include "tests/core/protocol/storage/fixture.h"
#include "tests/seeds.h"

#include <algorithm>
#include <filesystem>
#include <random>
#include <string>
#include <utility>
#include <vector>

namespace zk::storage {
namespace {

namespace fs = std::filesystem;

// A server in a temporary folder, with a random history and layout. Its directories are below "live".
class OperatedServer {
  public:
    OperatedServer(unsigned seed, bool hasLogDirectory) : rng(seed) {
        options.dataDir = (root / "live/data").generic_string();
        if (hasLogDirectory) options.dataLogDir = (root / "live/logs").generic_string();
        options.preallocateBytes = 4096;

        store = Store::open(*disk, options).value();
        writeSnapshot(*store, Zxid(0));
        for (std::uint64_t count = 1 + rng.below(4); count > 0; --count)
            write();
    }
    OperatedServer(const OperatedServer&) = delete;
    OperatedServer& operator=(const OperatedServer&) = delete;
    ~OperatedServer() {
        store.reset();
        fs::remove_all(root);
    }

    void write() {
        if (last > 0 && rng.chance(0.3)) {
            writeSnapshot(*store, Zxid(last));
            store->rollLog();
        }

        const std::int64_t first = last + 1;
        last += 1 + static_cast<std::int64_t>(rng.below(5));
        appendAll(*store, first, last);
        flushSyncMarks(*disk, snapDir(), logDir()).value();
    }

    // Copies or links the files to "backup" in a random order. A running server writes after each file.
    void backUp(bool links) {
        std::vector<fs::path> files;
        for (const auto& entry : fs::recursive_directory_iterator(root / "live"))
            if (entry.is_regular_file() && entry.path().extension() != ".lock") files.push_back(entry.path());
        std::ranges::sort(files);

        for (; !files.empty(); files.pop_back()) {
            std::swap(files[rng.below(files.size())], files.back());
            const fs::path copy = root / "backup" / fs::relative(files.back(), root / "live");
            fs::create_directories(copy.parent_path());
            if (links)
                fs::create_hard_link(files.back(), copy);
            else
                fs::copy_file(files.back(), copy);
            if (store) write();
        }
    }

    // Replaces a directory, or only the files in it, with its backup.
    void restore(const std::string& name, bool keepsDirectory) {
        const fs::path live = root / "live" / name / "version-2",
                       backup = root / "backup" / name / "version-2";
        if (keepsDirectory) {
            for (const auto& entry : std::vector(fs::directory_iterator(live), {}))
                fs::remove(entry);
            // MinGW's fs::copy() takes any two existing directories for the same one.
            for (const auto& entry : fs::directory_iterator(backup))
                fs::copy_file(entry, live / entry.path().filename());
            return;
        }

        fs::remove_all(live);
        fs::rename(backup, live);
    }

    void removeAll(const std::string& directory, std::string_view kind) const {
        const std::vector<NamedFile> files = filesNamed(*disk, directory, kind).value();
        for (const NamedFile& file : files)
            disk->remove(file.path).value();
    }

    std::string snapDir() const { return options.dataDir + "/version-2"; }
    std::string logDir() const {
        return options.dataLogDir.empty() ? snapDir() : options.dataLogDir + "/version-2";
    }

    Rng rng;
    const fs::path root =
        fs::temp_directory_path() / ("vivarium-loss-" + std::to_string(std::random_device()()));
    const std::unique_ptr<Disk> disk = systemDisk();
    StoreOptions options;
    std::unique_ptr<Store> store;
    std::int64_t last = 0;
};

TEST(DataLoss, ABackupOpensWhicheverFileWasCopiedFirst) {
    for (const unsigned seed : zk::test::SeedRange(24)) {
        OperatedServer server(seed, seed % 2 == 0);
        const Zxid before(server.last);
        const bool links = seed % 3 == 0;
        server.backUp(links);
        server.store.reset();

        const bool keepsDirectory = !links && server.rng.chance(0.5);
        server.restore("data", keepsDirectory);
        if (seed % 2 == 0) server.restore("logs", keepsDirectory);

        for (int start = 0; start < 2; ++start) {
            const auto store = Store::open(*server.disk, server.options);
            ASSERT_TRUE(store) << store.error().message();
            EXPECT_GE((*store)->lastLogged().value(), before);
        }

        // The restored directories are protected like the original ones.
        server.removeAll(server.logDir(), "log");
        EXPECT_FALSE(Store::open(*server.disk, server.options));
    }
}

// Deletes the files that a refusal names.
void acceptLoss(Disk& disk, const std::string& message) {
    constexpr std::string_view kVerb = "delete ";
    ASSERT_NE(message.rfind(kVerb), std::string::npos) << message;

    std::string files = message.substr(message.rfind(kVerb) + kVerb.size());
    files.back() = ',';
    for (std::size_t end = files.find(','); end != std::string::npos; end = files.find(',')) {
        disk.remove(files.substr(0, end)).value();
        files.erase(0, end + 2);
    }
}

TEST(DataLoss, ALossIsRefusedUntilTheNamedFilesAreDeleted) {
    for (const unsigned seed : zk::test::SeedRange(24)) {
        const unsigned action = seed % 6;
        OperatedServer server(seed, action < 2 || (action < 5 && seed % 4 < 2));
        server.backUp(false);
        server.write();
        server.store.reset();

        switch (action) {
        case 0: server.restore("logs", server.rng.chance(0.5)); break;
        case 1: fs::remove_all(pathOf(server.options.dataLogDir)); break;
        case 2: server.removeAll(server.snapDir(), "snapshot"); [[fallthrough]];
        case 3: server.removeAll(server.logDir(), "log"); break;
        case 4:
            server.disk->remove(filesNamed(*server.disk, server.logDir(), "log")->back().path).value();
            break;
        default:
            server.removeAll(server.logDir(), "log");
            server.options.dataLogDir = (server.root / "new").generic_string();
        }

        // A member that finds no leader must leave the proof intact.
        StoreOptions member = server.options;
        member.canRejoin = true;
        EXPECT_TRUE(Store::open(*server.disk, member).value()->loss());

        const auto refused = Store::open(*server.disk, server.options);
        ASSERT_FALSE(refused);
        acceptLoss(*server.disk, refused.error().sentence().english());
        const auto accepted = Store::open(*server.disk, server.options);
        EXPECT_TRUE(accepted) << accepted.error().message();
    }
}

#ifndef _WIN32
TEST(DataLoss, APurgeJobDeletesAMarkBeforeAnyDataAndTheMarkReturns) {
    for (const unsigned seed : zk::test::SeedRange(8)) {
        OperatedServer server(seed, seed % 2 == 0);
        for (const std::string& directory : {server.snapDir(), server.logDir()})
            for (const auto& entry : fs::directory_iterator(pathOf(directory)))
                if (entry.path().filename() != kSyncMarkName) {
                    EXPECT_GT(entry.last_write_time(), fs::last_write_time(pathOf(syncMarkPath(directory))));
                }

        for (const std::string& directory : {server.snapDir(), server.logDir()})
            fs::remove(pathOf(syncMarkPath(directory)));
        appendAll(*server.store, server.last + 1, server.last + 2);
        flushSyncMarks(*server.disk, server.snapDir(), server.logDir()).value();
        const SyncMarks marks = readSyncMarks(*server.disk, server.snapDir(), server.logDir()).value();
        EXPECT_EQ(marks.first.zxid, Zxid(server.last + 2));
        EXPECT_EQ(marks.second.zxid, seed % 2 == 0 ? marks.first.zxid : Zxid());
        server.store.reset();

        server.removeAll(server.logDir(), "log");
        EXPECT_FALSE(Store::open(*server.disk, server.options));
    }
}
#endif

TEST(DataLoss, OlderLogsAreALossInACopyOfAStoppedServersDataDirectory) {
    for (const unsigned seed : zk::test::SeedRange(12)) {
        OperatedServer server(seed, true);
        server.backUp(false);
        if (seed % 2 == 0) server.store->setAcceptedEpoch(1).value();
        server.write();
        server.store.reset();

        server.restore("logs", server.rng.chance(0.5));
        fs::copy(pathOf(server.options.dataDir), server.root / "moved", fs::copy_options::recursive);
        server.options.dataDir = (server.root / "moved").generic_string();

        const auto refused = Store::open(*server.disk, server.options);
        ASSERT_FALSE(refused);
        acceptLoss(*server.disk, refused.error().sentence().english());
        EXPECT_TRUE(Store::open(*server.disk, server.options));
    }
}

TEST(DataLoss, AnEarlierLogDirectoryIsALossInACopyOfARunningServersDataDirectory) {
    for (const unsigned seed : zk::test::SeedRange(12)) {
        OperatedServer server(seed, true);
        server.store.reset();

        // The operator moves the logs, and the server writes more.
        StoreOptions mistaken = server.options;
        server.options.dataLogDir = (server.root / "new logs").generic_string();
        fs::copy(pathOf(mistaken.dataLogDir), pathOf(server.options.dataLogDir), fs::copy_options::recursive);
        server.store = Store::open(*server.disk, server.options).value();
        server.write();

        mistaken.dataDir = (server.root / "copy").generic_string();
        fs::create_directory(pathOf(mistaken.dataDir));
        fs::copy(pathOf(server.snapDir()), pathOf(mistaken.dataDir) / "version-2");

        const auto refused = Store::open(*server.disk, mistaken);
        ASSERT_FALSE(refused);
        acceptLoss(*server.disk, refused.error().sentence().english());
        EXPECT_TRUE(Store::open(*server.disk, mistaken));
    }
}

TEST(DataLoss, AnIncompleteCopyOfAStoppedServerIsALoss) {
    for (const unsigned seed : zk::test::SeedRange(12)) {
        OperatedServer server(seed, seed % 2 == 0);
        server.store.reset();
        server.backUp(seed % 3 == 0);
        server.restore("data", false);
        if (seed % 2 == 0) server.restore("logs", false);
        server.disk->remove(filesNamed(*server.disk, server.logDir(), "log")->back().path).value();

        const auto refused = Store::open(*server.disk, server.options);
        ASSERT_FALSE(refused);
        acceptLoss(*server.disk, refused.error().sentence().english());
        EXPECT_TRUE(Store::open(*server.disk, server.options));
    }
}

TEST(DataLoss, OlderLogsOfAnotherServerAreALossHoweverOftenItHasMoved) {
    for (const unsigned seed : zk::test::SeedRange(12)) {
        OperatedServer server(seed, true), other(seed, true); // Both have the same history.
        for (std::uint64_t moves = seed % 3; moves > 0; --moves) {
            other.store.reset();
            other.backUp(false);
            other.restore("logs", false);
            fs::remove_all(other.root / "backup");
            other.store = Store::open(*other.disk, other.options).value();
        }
        server.write();
        server.store.reset();

        fs::remove_all(pathOf(server.logDir()));
        fs::copy(pathOf(other.logDir()), pathOf(server.logDir()));
        EXPECT_FALSE(Store::open(*server.disk, server.options));
    }
}

TEST(DataLoss, TheOriginalLogsUnderAnUnmountedVolumeAreOutdated) {
    OperatedServer server(1, true);
    server.store.reset();
    const StoreOptions original = server.options;

    server.options.dataLogDir = (server.root / "volume").generic_string();
    fs::copy(pathOf(original.dataLogDir), server.root / "volume", fs::copy_options::recursive);
    server.store = Store::open(*server.disk, server.options).value();
    server.write();
    server.store.reset();

    EXPECT_FALSE(Store::open(*server.disk, original));
    EXPECT_TRUE(Store::open(*server.disk, server.options));
}

TEST(DataLoss, AHistoryThatCannotBeTruncatedIsKeptWhenALeaderReplacesIt) {
    for (const unsigned seed : zk::test::SeedRange(12)) {
        OperatedServer server(seed, seed % 2 == 0);
        server.write();
        server.removeAll(server.snapDir(), "snapshot"); // A purge job has kept only the newest one.
        writeSnapshot(*server.store, Zxid(server.last));
        const std::size_t logs = filesNamed(*server.disk, server.logDir(), "log")->size();
        ASSERT_FALSE(server.store->truncate(Zxid(1)));

        writeSnapshot(*server.store, Zxid(2, 0));
        server.store->truncate(Zxid(2, 0)).value();
        EXPECT_EQ(discardedLogs(*server.disk, server.logDir()).size(), logs);
        EXPECT_EQ(filesNamed(*server.disk, server.snapDir(), "snapshot")->size(), 1U);
        EXPECT_EQ(server.store->takeWarnings().size(), 1U);

        appendAll(*server.store, Zxid(2, 1).value, Zxid(2, 2).value);
        server.store.reset();
        EXPECT_EQ(Store::open(*server.disk, server.options).value()->lastLogged().value(), Zxid(2, 2));
    }
}

TEST(DataLoss, AMarkOfVersion1StillProvesALoss) {
    MemoryDisk disk;
    const StoreOptions options{"data", "", 4096};
    appendAll(**Store::open(disk, options), 1, 5);

    for (const std::int64_t synced : {6, 5}) {
        std::string mark = "VVLS";
        jute::Writer out(mark);
        out.i32(1);
        for (const std::int64_t field : {synced, std::int64_t{-1}, std::int64_t{-1}})
            out.i64(field);
        out.i32(0);
        out.i32(static_cast<std::int32_t>(adler32(mark)));

        replaceFile(disk, "data/version-2/lastSynced", mark).value();
        EXPECT_EQ(Store::open(disk, options).has_value(), synced == 5);
    }
}

// Performs a learner's steps, and returns true if all succeed.
bool synchroniseWithLeader(Disk& disk, const StoreOptions& options) {
    const auto opened = Store::open(disk, options);
    if (!opened) return false;

    Store& store = **opened;
    return store.setAcceptedEpoch(2) && store.beginSnapshot(Zxid(1, 20)) &&
           store.snapshotPiece(snapshotBody()) && store.finishSnapshot({}) &&
           store.append(Zxid(1, 21), txnBytes(Zxid(1, 21))) && store.sync() && store.setCurrentEpoch(2);
}

TEST(DataLoss, AMemberRemembersItsLossWheneverItsSynchronisationIsInterrupted) {
    for (const char* logs : {"", "logs"}) {
        StoreOptions options{"data", logs, 4096};
        options.canRejoin = true;
        const std::string logDir = std::string(*logs == '\0' ? "data" : logs) + "/version-2";

        bool isDone = false;
        for (std::uint64_t step = 1; !isDone; ++step) {
            MemoryDisk disk;
            {
                const auto store = Store::open(disk, options).value();
                writeSnapshot(*store, Zxid(0));
                store->setAcceptedEpoch(1).value();
                store->setCurrentEpoch(1).value();
                appendAll(*store, Zxid(1, 1).value, Zxid(1, 25).value);
                store->rollLog();
                appendAll(*store, Zxid(1, 26).value, Zxid(1, 30).value);
            }
            disk.remove(logDir + "/log.10000001a").value();
            disk.syncDirectory(logDir).value();

            disk.failAt(disk.operations() + step, Fault::Crash);
            isDone = synchroniseWithLeader(disk, options);
            const auto after = disk.survivors(step);
            const auto store = Store::open(*after, options).value();
            if (store->loss() && !isDone) continue;

            ASSERT_FALSE(store->loss()) << step;
            EXPECT_EQ(store->lastLogged().value(), Zxid(1, 21)) << step;
            EXPECT_EQ(store->currentEpoch().value(), 2) << step;
        }
    }
}

} // namespace
} // namespace zk::storage
