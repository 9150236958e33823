// A log that is filled with zeros ahead of its last record.
#include "storage/memory_disk.h"
#include "tests/core/protocol/storage/fixture.h"

namespace zk::storage {
namespace {

StoreOptions withPrefill(std::uint64_t bytes) {
    StoreOptions options{"/data", ""};
    options.preallocateBytes = 64 * std::uint64_t{1024};
    options.prefillBytes = bytes;
    return options;
}

// Writes 60 batches of 40 transactions, or until the disk fails. Returns the last zxid that was synced.
std::int64_t writeBatches(Disk& disk, std::uint64_t prefillBytes) {
    const auto store = Store::open(disk, withPrefill(prefillBytes));
    std::int64_t synced = 0;
    while (store && synced < 2400) {
        for (const Zxid zxid : zxids(synced + 1, synced + 40))
            if (!(*store)->append(zxid, txnBytes(zxid))) return synced;
        if (!(*store)->sync()) return synced;
        synced += 40;
    }
    return synced;
}

TEST(Prefill, DoesNotChangeTheFile) {
    MemoryDisk plain, filled;
    ASSERT_EQ(writeBatches(plain, 0), 2400);
    ASSERT_EQ(writeBatches(filled, 16384), 2400);
    EXPECT_GT(filled.operations(), plain.operations());
    EXPECT_TRUE(*readFile(filled, "/data/version-2/log.1") == *readFile(plain, "/data/version-2/log.1"));
}

TEST(Prefill, SyncedTransactionsSurviveACrashAtEveryStep) {
    MemoryDisk whole;
    writeBatches(whole, 16384);
    for (std::uint64_t step = 1; step <= whole.operations(); ++step) {
        MemoryDisk disk;
        disk.failAt(step, Fault::Crash);
        const std::int64_t synced = writeBatches(disk, 16384);
        const auto survivors = disk.survivors(step);
        const auto store = Store::open(*survivors, withPrefill(16384));
        ASSERT_TRUE(store) << "step " << step << ": " << store.error().message();
        const std::vector<Zxid> found = replayed(**store);
        EXPECT_GE(std::ssize(found), synced) << "step " << step;
        EXPECT_TRUE(found == zxids(1, std::ssize(found))) << "step " << step;
    }
}

} // namespace
} // namespace zk::storage
