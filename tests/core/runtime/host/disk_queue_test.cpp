// The disk queue with a snapshot disk that hangs or fails.
#include "host/disk_queue.h"
#include "host/volatile_disk.h"
#include "tests/core/protocol/storage/fixture.h"

#include <future>

namespace zk::host {
namespace {

// Creating a snapshot file blocks until release() is called.
class HangingSnapshotDisk : public VolatileDisk {
  public:
    Result<std::unique_ptr<storage::File>> create(const std::string& path) override {
        if (path.find("snapshot") != std::string::npos && !released_.get())
            return Error{storage::Errc::Io, Core::tr("no space left")};
        return VolatileDisk::create(path);
    }
    void release(bool works) { release_.set_value(works); }

  private:
    std::promise<bool> release_;
    std::shared_future<bool> released_ = release_.get_future();
};

class SlowSnapshotDisk : public testing::Test {
  protected:
    static server::StoreDuty append(std::int64_t zxid) {
        return server::AppendTxn{Zxid(zxid),
                                 std::make_shared<const std::string>(storage::txnBytes(Zxid(zxid)))};
    }

    // Submits batch 1: transaction 1, and a snapshot of it.
    void submitSnapshot(bool routine) {
        queue.submit(1, {append(1), server::RollLog{}, server::BeginSnapshot{Zxid(1), routine},
                         server::SnapshotPiece{storage::snapshotBody()}, server::FinishSnapshot{}});
    }

    // Waits for the next result.
    DiskQueue::Done next() {
        std::unique_lock lock(mutex);
        const bool arrived = finished.wait_for(lock, std::chrono::seconds(60), [this] {
            std::ranges::move(queue.takeDone(), std::back_inserter(results));
            return !results.empty();
        });
        EXPECT_TRUE(arrived);
        if (!arrived) return {};
        DiskQueue::Done first = std::move(results.front());
        results.pop_front();
        return first;
    }

    bool hasSnapshot() { return *disk.exists("/data/version-2/snapshot.1"); }

    HangingSnapshotDisk disk;
    std::mutex mutex;
    std::condition_variable finished;
    std::deque<DiskQueue::Done> results;
    DiskQueue queue{*storage::Store::open(disk, {"/data", ""}), {}, [this] {
                        const std::lock_guard lock(mutex);
                        finished.notify_all();
                    }};
};

using Batches = std::vector<std::uint64_t>;

TEST_F(SlowSnapshotDisk, DoesNotStallTheLog) {
    submitSnapshot(true);
    EXPECT_TRUE(next().performed.snapshotPending);
    queue.submit(2, {append(2)});
    const DiskQueue::Done logged = next();
    EXPECT_EQ(logged.batches, Batches{2});
    EXPECT_TRUE(logged.performed.result);
    EXPECT_FALSE(hasSnapshot());

    disk.release(true);
    const DiskQueue::Done written = next();
    EXPECT_TRUE(written.batches.empty());
    EXPECT_TRUE(written.performed.result);
    EXPECT_TRUE(hasSnapshot());
}

TEST_F(SlowSnapshotDisk, ALeadersSnapshotIsDurableBeforeItsBatchIsDone) {
    submitSnapshot(false);
    disk.release(true);
    const DiskQueue::Done done = next();
    EXPECT_EQ(done.batches, Batches{1});
    EXPECT_FALSE(done.performed.snapshotPending);
    EXPECT_TRUE(hasSnapshot());
}

TEST_F(SlowSnapshotDisk, CuttingTheLogWaitsForTheSnapshot) {
    submitSnapshot(true);
    EXPECT_EQ(next().batches, Batches{1});
    queue.submit(2, {server::CutLog{Zxid(1)}});
    disk.release(true);
    EXPECT_TRUE(next().batches.empty());
    EXPECT_EQ(next().batches, Batches{2});
}

TEST_F(SlowSnapshotDisk, AFailedSnapshotIsReported) {
    submitSnapshot(true);
    EXPECT_TRUE(next().performed.result);
    disk.release(false);
    const DiskQueue::Done failed = next();
    ASSERT_FALSE(failed.performed.result);
    EXPECT_NE(failed.performed.result.error().message().find("no space left"), std::string::npos);
    queue.drain();
}

} // namespace
} // namespace zk::host
