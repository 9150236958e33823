// Snapshot scheduling and completion callbacks.
#include "parts.h"

#include "server/snapshots.h"

namespace zk::server::testing {

class SnapshotsTest : public Parts {
  protected:
    SnapshotsTest() : Parts([](config::ServerConfig& its) { its.snapCount = 4; }) { snapshots.start(); }

    void create(const std::string& path) {
        propose(path);
        const TxnHistory::Waiting created = history->takeFirst();
        history->log(created.zxid, created.bytes, true);
        history->apply(created, false);
        proposer->preparer.applied(created.zxid);
    }
    std::size_t taken() const { return trace.count<trace::SnapshotTaken>(); }
    Snapshots::Done into(std::vector<std::optional<Zxid>>& told) {
        return [&told](std::optional<Zxid> zxid) { told.push_back(zxid); };
    }

    Snapshots snapshots{*common, *history};
    std::vector<std::optional<Zxid>> first, second;
};

TEST_F(SnapshotsTest, OneBeginsOnceEnoughWasAppliedSinceTheLast) {
    create("/a");
    snapshots.beginIfDue();
    runDiskQueue();
    EXPECT_EQ(taken(), 0U);
    for (const char* path : {"/b", "/c", "/d"})
        create(path);
    snapshots.beginIfDue();
    runDiskQueue();
    EXPECT_EQ(taken(), 1U);
    snapshots.beginIfDue();
    runDiskQueue();
    EXPECT_EQ(taken(), 1U) << "nothing was applied since";
}

TEST_F(SnapshotsTest, WhoAsksWhileOneIsWrittenGetsTheNext) {
    for (int number = 0; number < 100; ++number) // The snapshot needs more than one piece.
        create("/" + std::to_string(number) + std::string(10'000, 'x'));
    const Zxid before = history->lastProcessed();
    snapshots.write(into(first));
    create("/later");
    snapshots.write(into(second));
    runDiskQueue();
    EXPECT_EQ(first, std::vector{std::optional(before)});
    EXPECT_EQ(second, std::vector{std::optional(history->lastProcessed())});
}

TEST_F(SnapshotsTest, WhoWaitsForOneThatIsGivenUpIsToldSo) {
    for (int number = 0; number < 100; ++number)
        create("/" + std::to_string(number) + std::string(10'000, 'x'));
    const std::vector<std::optional<Zxid>> givenUp{std::nullopt};
    snapshots.write(into(first));
    snapshots.write(into(second));
    snapshots.cancelPending();
    EXPECT_TRUE(first.empty());
    EXPECT_EQ(second, givenUp);
    snapshots.abandon();
    EXPECT_EQ(first, givenUp);
    runDiskQueue();
    EXPECT_EQ(taken(), 0U);
}

} // namespace zk::server::testing
