#include "storage/log_repair.h"
#include "storage/memory_disk.h"
#include "tests/core/protocol/storage/fixture.h"

#include <set>

namespace zk::storage {
namespace {

const StoreOptions kOptions{"data", "logs", 4096};

class StoreTest : public testing::Test {
  protected:
    std::unique_ptr<Store> opened() {
        auto store = Store::open(disk_, kOptions);
        EXPECT_TRUE(store) << store.error().message();
        return store ? std::move(*store) : nullptr;
    }
    std::vector<std::string> logs() { return logsOn(disk_); }
    static std::vector<std::string> logsOn(Disk& disk) {
        std::vector<std::string> names = *disk.list("logs/version-2");
        std::erase_if(names, isLogCompanion);
        return names;
    }
    std::vector<std::string> snapshots() {
        std::vector<std::string> names = *disk_.list("data/version-2");
        std::erase_if(names, isLogCompanion);
        return names;
    }

    MemoryDisk disk_;
};

TEST_F(StoreTest, NewDirectoriesAreEmpty) {
    const auto store = opened();
    EXPECT_FALSE(readNewest(*store)->has_value());
    EXPECT_EQ(*store->lastLogged(), Zxid(0));
    EXPECT_FALSE(store->currentEpoch()->has_value());
    EXPECT_FALSE(store->acceptedEpoch()->has_value());
    EXPECT_TRUE(replayed(*store).empty());
    EXPECT_TRUE(store->takeWarnings().empty());
    EXPECT_TRUE(store->sync()); // of nothing
    EXPECT_TRUE(logs().empty());
}

TEST_F(StoreTest, AppendsComeBackAsTheyWere) {
    {
        const auto store = opened();
        ASSERT_TRUE(store->append(Zxid(1), txnBytes(Zxid(1), "")));
        ASSERT_TRUE(store->append(Zxid(2), txnBytes(Zxid(2), std::string(3 << 20, 'x'))));
        ASSERT_TRUE(store->append(Zxid(3), txnBytes(Zxid(3), "BBBBB")));
        ASSERT_TRUE(store->sync());
        EXPECT_EQ(*store->lastLogged(), Zxid(3));
    }
    const auto store = opened();
    std::vector<std::string> txns;
    ASSERT_TRUE(store->replay(Zxid(0), [&](Zxid, std::string_view txn) {
        txns.emplace_back(txn);
        return Result<void>();
    }));
    EXPECT_EQ(txns,
              (std::vector<std::string>{txnBytes(Zxid(1), ""), txnBytes(Zxid(2), std::string(3 << 20, 'x')),
                                        txnBytes(Zxid(3), "BBBBB")}));
    EXPECT_EQ(replayed(*store, Zxid(2)), zxids(3, 3));
    EXPECT_TRUE(replayed(*store, Zxid(3)).empty());
}

TEST_F(StoreTest, WhatWasNotSyncedIsLostInACrash) {
    const auto store = opened();
    appendAll(*store, 1, 5);
    ASSERT_TRUE(store->append(Zxid(6), txnBytes(Zxid(6))));
    const auto after = disk_.survivors();
    EXPECT_EQ(replayed(**Store::open(*after, kOptions)), zxids(1, 5));
}

TEST_F(StoreTest, WhatAKilledServerLeftIsMadeDurableBeforeItIsReliedOn) {
    {
        appendAll(*opened(), 1, 3);
    }
    const std::string log = *readFile(disk_, "logs/version-2/log.1");
    MemoryDisk other;
    ASSERT_TRUE(other.makeDirectories("logs/version-2"));
    ASSERT_TRUE((*other.create("logs/version-2/log.1"))->write(0, log)); // neither synced
    ASSERT_TRUE(Store::open(other, kOptions));
    EXPECT_EQ(replayed(**Store::open(*other.survivors(), kOptions)), zxids(1, 3));
}

TEST_F(StoreTest, OneSyncIsOneWriteAndOneSync) {
    const auto store = opened();
    appendAll(*store, 1, 1);
    const auto before = disk_.operations();
    appendAll(*store, 2, 20);
    EXPECT_EQ(disk_.operations() - before, 4u) << "The other two look for the sync mark and write it.";
}

TEST_F(StoreTest, WithoutForceSyncTheSystemIsTrusted) {
    StoreOptions options = kOptions;
    options.forceSync = false;
    auto store = *Store::open(disk_, options);
    appendAll(*store, 1, 1);
    const auto before = disk_.operations();
    appendAll(*store, 2, 20);
    EXPECT_EQ(disk_.operations() - before, 1u) << "a write and no sync";
}

TEST_F(StoreTest, LogsGrowByWholeSteps) {
    const auto store = opened();
    appendAll(*store, 1, 1);
    EXPECT_EQ(readFile(disk_, "logs/version-2/log.1")->size(), 16u + 2 * 4096);
    appendAll(*store, 2, 200);
    EXPECT_EQ((readFile(disk_, "logs/version-2/log.1")->size() - 16) % 4096, 0u);
    EXPECT_GT(store->logBytes(), 200u * 32);
    EXPECT_GE(readFile(disk_, "logs/version-2/log.1")->size(), store->logBytes() + 4096);
}

TEST_F(StoreTest, WithoutPreallocationALogHasNoPadding) {
    StoreOptions options = kOptions;
    options.preallocateBytes = 0;
    auto store = *Store::open(disk_, options);
    appendAll(*store, 1, 3);
    EXPECT_EQ(readFile(disk_, "logs/version-2/log.1")->size(), store->logBytes());
}

TEST_F(StoreTest, EachStartAndEachRollBeginsAFile) {
    {
        const auto store = opened();
        appendAll(*store, 1, 2);
        ASSERT_TRUE(store->append(Zxid(3), txnBytes(Zxid(3)))); // belongs to the old file
        store->rollLog();
        appendAll(*store, 4, 5);
    }
    {
        appendAll(*opened(), 6, 6);
    }
    EXPECT_EQ(logs(), (std::vector<std::string>{"log.1", "log.4", "log.6"}));
    EXPECT_EQ(replayed(*opened()), zxids(1, 6));
    EXPECT_EQ(replayed(*opened(), Zxid(4)), zxids(5, 6));
}

TEST_F(StoreTest, NamesAreLowerCaseHexadecimal) {
    const auto store = opened();
    writeSnapshot(*store, Zxid(0x1F0000000A));
    ASSERT_TRUE(store->append(Zxid(0x1F0000000B), txnBytes(Zxid(0x1F0000000B))));
    ASSERT_TRUE(store->sync());
    EXPECT_EQ(logs(), std::vector<std::string>{"log.1f0000000b"});
    EXPECT_EQ(snapshots(), std::vector<std::string>{"snapshot.1f0000000a"});
}

TEST_F(StoreTest, AppendMustGoForward) {
    const auto store = opened();
    appendAll(*store, 1, 5);
    EXPECT_FALSE(store->append(Zxid(5), txnBytes(Zxid(5))));
    EXPECT_FALSE(store->append(Zxid(4), txnBytes(Zxid(4))));
    EXPECT_TRUE(store->append(Zxid(6), txnBytes(Zxid(6))));
}

TEST_F(StoreTest, ReplayStopsAtTheTakersError) {
    const auto store = opened();
    appendAll(*store, 1, 5);
    const auto done = store->replay(Zxid(0), [](Zxid zxid, std::string_view) -> Result<void> {
        if (zxid == Zxid(3)) return Error{Errc::Io, Core::tr("enough")};
        return {};
    });
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().message(), "enough");
}

TEST_F(StoreTest, HolesBetweenTransactionsAreErrors) {
    {
        const auto store = opened();
        for (const std::int64_t first : {1, 4, 7}) {
            appendAll(*store, first, first + 2);
            store->rollLog();
        }
    }
    ASSERT_TRUE(disk_.remove("logs/version-2/log.4"));
    const auto store = opened();
    const auto take = [](Zxid, std::string_view) { return Result<void>(); };
    EXPECT_EQ(store->replay(Zxid(0), take).error().code, make_error_code(Errc::Corrupt));
    EXPECT_EQ(store->replay(Zxid(3), take).error().code, make_error_code(Errc::Missing));
    EXPECT_TRUE(store->replay(Zxid(6), take));
}

// What is read on behind a transaction, piece by piece; nothing where the logs do not lead on from there.
std::optional<std::vector<Zxid>> readBehind(Store& store, Zxid after) {
    std::vector<Zxid> found;
    LogPlace place{after};
    for (bool more = true; more;) {
        const auto read = store.readOn(place, 100, [&](Zxid zxid, std::string_view txn) {
            EXPECT_EQ(txn, txnBytes(zxid));
            found.push_back(zxid);
        });
        if (!read) {
            EXPECT_EQ(read.error().code, make_error_code(Errc::Missing));
            return std::nullopt;
        }
        more = *read;
    }
    return found;
}

TEST_F(StoreTest, LogsAreReadOnWhileTheyAreWritten) {
    const auto store = opened();
    appendAll(*store, 1, 10);
    store->rollLog();
    appendAll(*store, 11, 15);
    for (const std::int64_t after : {1, 4, 10, 11, 14})
        EXPECT_EQ(readBehind(*store, Zxid(after)), zxids(after + 1, 15)) << after;
    EXPECT_EQ(readBehind(*store, Zxid(0)), zxids(1, 15)) << "the first has number 1";
    EXPECT_EQ(readBehind(*store, Zxid(15)), std::vector<Zxid>());

    LogPlace place{Zxid(14)};
    std::vector<Zxid> found;
    const auto readOn = [&] {
        for (int piece = 0; piece < 3; ++piece)
            EXPECT_TRUE(
                store->readOn(place, 1000, [&](Zxid zxid, std::string_view) { found.push_back(zxid); }));
        return std::exchange(found, {});
    };
    EXPECT_EQ(readOn(), zxids(15, 15));
    appendAll(*store, 16, 17);
    EXPECT_EQ(readOn(), zxids(16, 17));
    store->rollLog();
    appendAll(*store, 18, 20);
    EXPECT_EQ(readOn(), zxids(18, 20));
}

TEST_F(StoreTest, LogsThatDoNotLeadOnFromSomewhereSaySo) {
    const auto store = opened();
    for (const Zxid zxid : {Zxid(2, 4), Zxid(2, 5), Zxid(3, 1), Zxid(3, 2)})
        ASSERT_TRUE(store->append(zxid, txnBytes(zxid)));
    ASSERT_TRUE(store->sync());
    EXPECT_EQ(readBehind(*store, Zxid(2, 5)), (std::vector{Zxid(3, 1), Zxid(3, 2)}));
    EXPECT_EQ(readBehind(*store, Zxid(2, 3)), (std::vector{Zxid(2, 4), Zxid(2, 5), Zxid(3, 1), Zxid(3, 2)}));
    EXPECT_EQ(readBehind(*store, Zxid(3, 0)), (std::vector{Zxid(3, 1), Zxid(3, 2)}));
    for (const Zxid after : {Zxid(2, 1), Zxid(2, 6), Zxid(1, 9)})
        EXPECT_FALSE(readBehind(*store, after)) << hex(after);
    store->rollLog();
    const Zxid behindAHole(3, 9); // a leader's snapshot was there
    ASSERT_TRUE(store->append(behindAHole, txnBytes(behindAHole)));
    ASSERT_TRUE(store->sync());
    EXPECT_FALSE(readBehind(*store, Zxid(2, 5)));
}

TEST_F(StoreTest, LogsThatAreRemovedWhileTheyAreReadLeaveNoGap) {
    const auto store = opened();
    appendAll(*store, 1, 10);
    LogPlace place{Zxid(1)};
    const auto pass = [](Zxid, std::string_view) {};
    ASSERT_TRUE(store->readOn(place, 1, pass));
    store->rollLog();
    const Zxid next(1, 1); // a new epoch does not tell what the last one ended with
    ASSERT_TRUE(store->append(next, txnBytes(next)));
    ASSERT_TRUE(store->sync());
    writeSnapshot(*store, next);
    ASSERT_TRUE(store->purge(1));
    const auto read = store->readOn(place, 1000, pass);
    ASSERT_FALSE(read);
    EXPECT_EQ(read.error().code, make_error_code(Errc::Missing));
}

TEST_F(StoreTest, ALogThatIsDamagedWhileItIsReadDoesNotEndThere) {
    const auto store = opened();
    appendAll(*store, 1, 10);
    store->rollLog();
    const Zxid next(1, 1);
    ASSERT_TRUE(store->append(next, txnBytes(next)));
    ASSERT_TRUE(store->sync());
    const std::size_t fifth = 16 + 4 * (12 + txnBytes(next).size() + 1);
    ASSERT_TRUE((*disk_.open("logs/version-2/log.1"))->write(fifth + 8, "#")); // its length
    LogPlace place{Zxid(1)};
    const auto read = store->readOn(place, 1000, [](Zxid, std::string_view) {});
    ASSERT_FALSE(read);
    EXPECT_EQ(read.error().code, make_error_code(Errc::Corrupt));
    EXPECT_EQ(place.after, Zxid(4));
}

TEST_F(StoreTest, ANewEpochIsNoHole) {
    const auto store = opened();
    for (const Zxid zxid : {Zxid(1, 1), Zxid(1, 2), Zxid(4, 1), Zxid(4, 2)})
        ASSERT_TRUE(store->append(zxid, txnBytes(zxid)));
    ASSERT_TRUE(store->sync());
    EXPECT_EQ(replayed(*store).size(), 4u);
}

TEST_F(StoreTest, SnapshotComesBack) {
    const auto store = opened();
    ASSERT_TRUE(store->beginSnapshot(Zxid(9)));
    for (const char c : snapshotBody({"/a", "/a/b"}))
        ASSERT_TRUE(store->snapshotPiece(std::string_view(&c, 1)));
    EXPECT_FALSE(readNewest(*store)->has_value()); // not before it is finished
    ASSERT_TRUE(store->finishSnapshot(0xFEDCBA9876543210));
    const auto snapshot = readNewest(*store)->value();
    EXPECT_EQ(snapshot.zxid, Zxid(9));
    EXPECT_EQ(snapshot.body, snapshotBody({"/a", "/a/b"}));
    EXPECT_EQ(snapshot.digest, 0xFEDCBA9876543210);
    EXPECT_EQ(snapshot.digestZxid, Zxid(9));
    EXPECT_EQ(snapshot.file, "data/version-2/snapshot.9");
    EXPECT_EQ(*store->lastLogged(), Zxid(9));
    EXPECT_FALSE(store->snapshotPiece("x"));
    EXPECT_FALSE(store->finishSnapshot({}));
}

TEST_F(StoreTest, SnapshotsWithoutDigestOrLastZxid) {
    StoreOptions options = kOptions;
    options.serializeLastProcessedZxid = false;
    const auto store = *Store::open(disk_, options);
    writeSnapshot(*store, Zxid(5), std::nullopt);
    EXPECT_EQ(readFile(disk_, "data/version-2/snapshot.5")->size(), 16 + snapshotBody().size() + 13);
    EXPECT_FALSE(readNewest(*store)->value().digest);
    writeSnapshot(*store, Zxid(0), 0x51c6d660);
    EXPECT_EQ(readFile(disk_, "data/version-2/snapshot.0")->size(), 16 + snapshotBody().size() + 13 + 33);
}

// Apache 3.8 would read a last zxid that stands alone as the beginning of a digest.
TEST_F(StoreTest, SnapshotsWithoutDigestHaveNoLastZxidEither) {
    const auto store = opened();
    writeSnapshot(*store, Zxid(5), std::nullopt);
    EXPECT_EQ(readFile(disk_, "data/version-2/snapshot.5")->size(), 16 + snapshotBody().size() + 13);
}

TEST_F(StoreTest, DigestOfZxidZeroIsNone) {
    const auto store = opened();
    writeSnapshot(*store, Zxid(0), 0x51c6d660);
    EXPECT_EQ(readFile(disk_, "data/version-2/snapshot.0")->size(),
              16 + snapshotBody().size() + 13 + 33 + 21);
    EXPECT_FALSE(readNewest(*store)->value().digest);
}

TEST_F(StoreTest, AbandonedAndUnfinishedSnapshotsLeaveNothing) {
    auto store = opened();
    ASSERT_TRUE(store->beginSnapshot(Zxid(1)));
    store->abandonSnapshot();
    EXPECT_TRUE(snapshots().empty());
    ASSERT_TRUE(store->beginSnapshot(Zxid(2)));
    ASSERT_TRUE(store->snapshotPiece("half of"));
    EXPECT_EQ(snapshots(), std::vector<std::string>{"unfinished.snapshot.2"});
    const auto after = disk_.survivors(3);
    ASSERT_TRUE(Store::open(*after, kOptions));
    EXPECT_TRUE(after->list("data/version-2")->empty());
}

TEST_F(StoreTest, OlderSnapshotStandsInWhereTheLogsLeadAsFar) {
    {
        const auto store = opened();
        writeSnapshot(*store, Zxid(0));
        appendAll(*store, 1, 5);
        writeSnapshot(*store, Zxid(5));
    }
    ASSERT_TRUE((*disk_.open("data/version-2/snapshot.5"))->write(30, "#"));
    const auto store = opened();
    EXPECT_EQ(readNewest(*store)->value().zxid, Zxid(0));
    const auto warnings = store->takeWarnings();
    ASSERT_EQ(warnings.size(), 1u);
    EXPECT_NE(warnings[0].english().find("snapshot.5 is corrupt at offset "), std::string::npos)
        << warnings[0];
    EXPECT_TRUE(store->takeWarnings().empty());
    EXPECT_EQ(replayed(*store), zxids(1, 5));
    EXPECT_EQ(*store->lastLogged(), Zxid(5));
}

// The logs around a leader's snapshot fit together, an epoch begins where they meet; and yet its transactions
// are missing.
TEST_F(StoreTest, OlderSnapshotCannotStandInForOneThatALeaderSent) {
    {
        const auto store = opened();
        writeSnapshot(*store, Zxid(0));
        appendAll(*store, 1, 5);
        writeSnapshot(*store, Zxid(2, 7)); // came from a leader
        store->rollLog();
        for (const std::uint32_t counter : {1, 2})
            ASSERT_TRUE(store->append(Zxid(3, counter), txnBytes(Zxid(3, counter))));
        ASSERT_TRUE(store->sync());
        EXPECT_EQ(replayed(*store, Zxid(2, 7)), (std::vector{Zxid(3, 1), Zxid(3, 2)}));
    }
    ASSERT_TRUE((*disk_.open("data/version-2/snapshot.200000007"))->write(30, "#"));
    const auto store = opened();
    ASSERT_EQ(readNewest(*store)->value().zxid, Zxid(0));
    const auto done = store->replay(Zxid(0), [](Zxid, std::string_view) { return Result<void>(); });
    ASSERT_FALSE(done);
    EXPECT_NE(done.error().message().find("between zxid 0x5 and zxid 0x300000001 are missing"),
              std::string::npos)
        << done.error().message();
}

TEST_F(StoreTest, DamagedSnapshotBeyondTheLogsIsAnError) {
    {
        const auto store = opened();
        writeSnapshot(*store, Zxid(0));
        appendAll(*store, 1, 5);
        writeSnapshot(*store, Zxid(2, 7)); // came from a leader
    }
    ASSERT_TRUE((*disk_.open("data/version-2/snapshot.200000007"))->write(30, "#"));
    const auto store = opened();
    const auto snapshot = readNewest(*store);
    ASSERT_FALSE(snapshot);
    EXPECT_EQ(snapshot.error().code, make_error_code(Errc::Corrupt));
    EXPECT_NE(snapshot.error().message().find("snapshot.200000007 is corrupt at offset"), std::string::npos);
    EXPECT_FALSE(store->lastLogged());
}

TEST_F(StoreTest, TruncateCutsAndNothingComesBack) {
    {
        const auto store = opened();
        writeSnapshot(*store, Zxid(0));
        appendAll(*store, 1, 10);
        store->rollLog();
        appendAll(*store, 11, 20);
        writeSnapshot(*store, Zxid(15));
        ASSERT_TRUE(store->append(Zxid(21), txnBytes(Zxid(21)))); // not synced
        ASSERT_TRUE(store->truncate(Zxid(7)));
        EXPECT_EQ(*store->lastLogged(), Zxid(7));
        EXPECT_EQ(replayed(*store), zxids(1, 7));
        EXPECT_EQ(readNewest(*store)->value().zxid, Zxid(0));
        EXPECT_EQ(logs(), std::vector<std::string>{"log.1"});
        appendAll(*store, 8, 9);
    }
    const auto after = disk_.survivors();
    EXPECT_EQ(replayed(**Store::open(*after, kOptions)), zxids(1, 9));
    EXPECT_EQ(logsOn(*after), (std::vector<std::string>{"log.1", "log.8"}));
}

TEST_F(StoreTest, TruncateToALogsLastAndFirst) {
    const auto store = opened();
    writeSnapshot(*store, Zxid(0));
    appendAll(*store, 1, 3);
    store->rollLog();
    appendAll(*store, 4, 6);
    ASSERT_TRUE(store->truncate(Zxid(4)));
    EXPECT_EQ(replayed(*store), zxids(1, 4));
    ASSERT_TRUE(store->truncate(Zxid(3)));
    EXPECT_EQ(replayed(*store), zxids(1, 3));
    ASSERT_TRUE(store->truncate(Zxid(3)));
    ASSERT_TRUE(store->truncate(Zxid(0))); // the snapshot's
    EXPECT_TRUE(replayed(*store).empty());
    EXPECT_TRUE(logs().empty());
    appendAll(*store, 1, 2);
    EXPECT_EQ(replayed(*store), zxids(1, 2));
}

TEST_F(StoreTest, TruncateToWhatIsNotThereIsRefused) {
    const auto store = opened();
    appendAll(*store, 1, 3);
    for (const Zxid zxid : {Zxid(4), Zxid(1, 1), Zxid(0)}) {
        const auto done = store->truncate(zxid);
        ASSERT_FALSE(done);
        EXPECT_EQ(done.error().code, make_error_code(Errc::Missing));
        EXPECT_NE(done.error().message().find(hex(zxid)), std::string::npos);
    }
    writeSnapshot(*store, Zxid(3));
    EXPECT_FALSE(store->truncate(Zxid(2))); // no snapshot as old
    EXPECT_EQ(replayed(*store), zxids(1, 3));
    appendAll(*store, 4, 4); // a refusal breaks nothing
}

TEST_F(StoreTest, TruncateToASnapshotDropsLogsThatDisagree) {
    const auto store = opened();
    writeSnapshot(*store, Zxid(0));
    for (const Zxid zxid : {Zxid(1, 1), Zxid(1, 2), Zxid(1, 3)})
        ASSERT_TRUE(store->append(zxid, txnBytes(zxid)));
    writeSnapshot(*store, Zxid(1, 1)); // from the leader, who never saw 2 and 3
    ASSERT_TRUE(store->truncate(Zxid(1, 1)));
    EXPECT_EQ(*store->lastLogged(), Zxid(1, 1));
    ASSERT_TRUE(store->append(Zxid(2, 1), txnBytes(Zxid(2, 1))));
    ASSERT_TRUE(store->sync());
    EXPECT_EQ(replayed(*store, Zxid(1, 1)), std::vector<Zxid>{Zxid(2, 1)});
}

// A leader whose data was wiped uses the same zxids again, so its snapshot can have any position.
TEST(StoreSynchronisation, KeepsEverySnapshotThatItRemovesOrReplaces) {
    const auto contents = [](Disk& disk, std::string_view prefix) {
        const std::vector<std::string> names = *disk.list("data/version-2");
        std::multiset<std::string> found;
        for (const std::string& name : names)
            if (name.starts_with(prefix))
                found.emplace(*(*disk.openToRead("data/version-2/" + name))->read(0, 1 << 20));
        return found;
    };

    for (const Compression compression : {Compression::None, Compression::Gz})
        for (std::int64_t leader = 1; leader <= 6; ++leader) {
            SCOPED_TRACE(leader);
            MemoryDisk disk;
            StoreOptions options = kOptions;
            options.compression = compression;
            auto store = *Store::open(disk, options);
            std::multiset<std::string> expected;
            for (std::int64_t last = 2; last <= 6; last += 2) {
                appendAll(*store, last - 1, last);
                writeSnapshot(*store, Zxid(last), 1, {"/old"});
                if (last >= leader) expected.merge(contents(disk, snapshotName(Zxid(last), compression)));
            }

            writeSnapshot(*store, Zxid(leader), 2, {"/new"});
            ASSERT_TRUE(store->truncate(Zxid(leader)));
            writeSnapshot(*store, Zxid(leader), 2, {"/new"}); // An identical snapshot needs no copy.
            ASSERT_TRUE(store->purge(1));
            EXPECT_EQ(contents(disk, "discarded.snapshot."), expected);
            EXPECT_EQ(*store->lastLogged(), Zxid(leader));

            store.reset();
            ASSERT_TRUE(Store::wipe(disk, options));
            EXPECT_TRUE(disk.list("data/version-2")->empty());
        }
}

TEST_F(StoreTest, PurgeKeepsWhatTheKeptSnapshotsNeed) {
    const auto store = opened();
    writeSnapshot(*store, Zxid(0));
    for (std::int64_t first = 1; first <= 41; first += 10) {
        appendAll(*store, first, first + 9);
        writeSnapshot(*store, Zxid(first + 4));
        store->rollLog();
    }
    // Snapshots 0, 5, 15, 25, 35, 45; logs 1, 11, 21, 31, 41.
    EXPECT_EQ(*store->purge(10), 0u);
    EXPECT_EQ(*store->purge(3), 3u + 2u);
    EXPECT_EQ(snapshots(), (std::vector<std::string>{"snapshot.19", "snapshot.23", "snapshot.2d"}));
    EXPECT_EQ(logs(), (std::vector<std::string>{"log.15", "log.1f", "log.29"}));
    EXPECT_EQ(replayed(*store, Zxid(25)), zxids(26, 50));
    EXPECT_EQ(*store->purge(3), 0u);
}

TEST_F(StoreTest, PurgeDoesNotCountASnapshotThatIsNotWhole) {
    const auto store = opened();
    for (const std::int64_t zxid : {1, 2, 3, 4})
        writeSnapshot(*store, Zxid(zxid));
    ASSERT_TRUE((*disk_.open("data/version-2/snapshot.4"))->truncate(40));
    EXPECT_EQ(*store->purge(2), 1u);
    EXPECT_EQ(snapshots(), (std::vector<std::string>{"snapshot.2", "snapshot.3", "snapshot.4"}));
}

TEST_F(StoreTest, PurgeKeepsAnIntactSnapshotWhicheverAreDamaged) {
    constexpr int kSnapshots = 5;
    for (unsigned damaged = 0; damaged + 1 < 1U << kSnapshots; ++damaged) {
        MemoryDisk disk;
        const StoreOptions options{.dataDir = "data", .dataLogDir = "", .preallocateBytes = 1024};
        {
            const auto store = *Store::open(disk, options);
            for (int index = 0; index < kSnapshots; ++index) {
                appendAll(*store, index + 1, index + 1);
                writeSnapshot(*store, Zxid(index + 1));
                store->rollLog();
                if ((damaged >> index & 1U) != 0)
                    (*disk.open("data/version-2/snapshot." + std::to_string(index + 1)))
                        ->write(20, "?!")
                        .value();
            }
        }

        const auto store = *Store::open(disk, options);
        const Zxid loaded = readNewest(*store).value().value().zxid;
        store->purge(2).value();
        ASSERT_EQ(readNewest(*store).value().value().zxid, loaded) << damaged;
        EXPECT_EQ(replayed(*store, loaded).size(), std::size_t(kSnapshots - loaded.value)) << damaged;
    }
}

TEST_F(StoreTest, EpochsAreDurable) {
    const auto store = opened();
    ASSERT_TRUE(store->setAcceptedEpoch(7));
    ASSERT_TRUE(store->setCurrentEpoch(6));
    ASSERT_TRUE(store->setCurrentEpoch(7));
    const auto after = disk_.survivors();
    const auto again = *Store::open(*after, kOptions);
    EXPECT_EQ(*again->acceptedEpoch(), 7);
    EXPECT_EQ(*again->currentEpoch(), 7);
}

TEST_F(StoreTest, EpochThatIsNoNumberIsAnError) {
    const auto store = opened();
    for (const std::string text : {"", "x", "-1", "1 2", "99999999999999999999"}) {
        ASSERT_TRUE(replaceFile(disk_, "data/version-2/currentEpoch", text));
        const auto epoch = store->currentEpoch();
        ASSERT_FALSE(epoch) << text;
        EXPECT_EQ(epoch.error().code, make_error_code(Errc::Corrupt));
        EXPECT_NE(epoch.error().message().find("data/version-2/currentEpoch"), std::string::npos);
    }
    ASSERT_TRUE(replaceFile(disk_, "data/version-2/currentEpoch", "12\n"));
    EXPECT_EQ(*store->currentEpoch(), 12);
}

TEST_F(StoreTest, EpochWhoseRenamingACrashPreventedIsTaken) {
    const auto store = opened();
    ASSERT_TRUE(store->append(Zxid(3, 1), txnBytes(Zxid(3, 1))));
    ASSERT_TRUE(store->sync());
    ASSERT_TRUE(store->setCurrentEpoch(2));
    EXPECT_EQ(*store->currentEpoch(), 2);
    ASSERT_TRUE((*disk_.create("data/version-2/currentEpoch.tmp"))->write(0, "3"));
    EXPECT_EQ(*store->currentEpoch(), 3);
    EXPECT_EQ(*readFile(disk_, "data/version-2/currentEpoch"), "3");
}

TEST_F(StoreTest, SecondOpenerIsRefused) {
    auto store = opened();
    const auto other = Store::open(disk_, kOptions);
    ASSERT_FALSE(other);
    EXPECT_EQ(other.error().code, make_error_code(Errc::Locked));
    store.reset();
    EXPECT_TRUE(Store::open(disk_, kOptions));
    EXPECT_TRUE(Store::open(disk_, StoreOptions{"one/", "one", 0}));
}

TEST_F(StoreTest, FilesInTheOtherDirectoryAreNotPassedOver) {
    StoreOptions together{"data", "", 0};
    {
        const auto store = *Store::open(disk_, together);
        appendAll(*store, 1, 2);
    }
    const auto store = Store::open(disk_, kOptions);
    ASSERT_FALSE(store);
    EXPECT_NE(store.error().message().find("data/version-2/log.1"), std::string::npos);
    EXPECT_NE(store.error().message().find("dataLogDir"), std::string::npos);
    StoreOptions swapped{"elsewhere", "data2", 0};
    {
        writeSnapshot(**Store::open(disk_, StoreOptions{"data2", "", 0}), Zxid(0));
    }
    EXPECT_FALSE(Store::open(disk_, swapped));
}

TEST_F(StoreTest, AWipeThatIsCutShortLeavesNoEpochWithoutItsLog) {
    bool isDone = false;
    for (std::uint64_t step = 1; !isDone; ++step) {
        MemoryDisk disk;
        {
            const auto store = *Store::open(disk, kOptions);
            appendAll(*store, 1, 3);
            ASSERT_TRUE(store->setCurrentEpoch(4));
        }
        disk.failAt(disk.operations() + step, Fault::Crash);
        isDone = Store::wipe(disk, kOptions).has_value();
        const auto left = disk.survivors();
        if (*left->exists("data/version-2/currentEpoch")) {
            EXPECT_TRUE(*left->exists("logs/version-2/log.1")) << step;
        }
    }
}

TEST_F(StoreTest, WipedItIsNew) {
    {
        const auto store = opened();
        EXPECT_FALSE(Store::wipe(disk_, kOptions)) << "it is open";
        appendAll(*store, 1, 3);
        writeSnapshot(*store, Zxid(3));
        ASSERT_TRUE(store->setCurrentEpoch(4));
        ASSERT_TRUE(store->setAcceptedEpoch(4));
    }
    ASSERT_TRUE((*disk_.create("data/version-2/notes"))->write(0, "mine"));
    ASSERT_TRUE((*disk_.open("logs/version-2/log.1"))->write(20, "damage")); // which opening would refuse
    ASSERT_TRUE(Store::wipe(disk_, kOptions));
    EXPECT_TRUE(disk_.list("logs/version-2")->empty());
    EXPECT_EQ(snapshots(), std::vector<std::string>{"notes"}) << "what is not the store's stays";
    const auto store = opened();
    EXPECT_EQ(*store->lastLogged(), Zxid(0));
    EXPECT_FALSE(store->currentEpoch()->has_value());
}

} // namespace
} // namespace zk::storage
