// Compares the moment "before the deletion" with the true one, while an application keeps writing.
#include "inspect/versions.h"

#include "directory_builder.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

namespace zk::inspect {
namespace {

// Writes the history of /orders, which has settings and a queue.
struct OrdersHistory {
    static constexpr SessionId kProducer = 1, kConsumer = 2, kCulprit = 3;

    explicit OrdersHistory(unsigned seed) : random(seed) {
        files.as(kProducer).every(20);
        for (const char* path : {"/orders", "/orders/config", "/orders/queue"})
            files.create(path);
        for (int number = 0; number < 12; ++number) {
            files.create("/orders/config/key" + std::to_string(number));
            produce();
        }
        work(15);
    }

    static std::string job(int number) { return tree::sequential("/orders/queue/job-", number); }
    void produce() { files.as(kProducer).create(job(produced++)); }
    void work(int jobs) {
        for (; jobs > 0; --jobs) {
            produce();
            files.as(kConsumer).remove(job(consumed++));
        }
    }

    // Deletes up to `count` znodes in a random order, each after its children, and returns their paths.
    std::vector<std::string> deleteZnodes(SessionId session, std::size_t count) {
        std::vector<std::string> deleted;
        while (deleted.size() < count && files.tree().find("/orders") != nullptr) {
            std::vector<std::string> leaves;
            walkSubtree(files.tree(), "/orders", [&](const std::string& path, const tree::Znode& znode) {
                if (znode.stat().numChildren == 0) leaves.push_back(path);
                return true;
            });
            files.as(session).remove(deleted.emplace_back(leaves[random() % leaves.size()]));
        }
        return deleted;
    }

    // Logs a single delete or a multi that fails with NotEmpty. The logs do not record its path.
    void failToDelete(SessionId session) {
        files.as(session);
        if (random() % 2 == 0)
            files.error(jute::ErrorCode::NotEmpty);
        else
            files.multi({files.part(jute::OpCode::Error, jute::ErrorTxn{int(jute::ErrorCode::NotEmpty)})});
    }

    std::optional<FullerTree> fullerThan(Zxid zxid) const {
        return findFullerTree(*PastTree::at(files.open(), zxid).value(), "/orders").value();
    }

    std::mt19937 random;
    DirectoryBuilder files;
    int produced = 0, consumed = 0;
};

TEST(WholeDeletions, EveryDeletedZnodeLeadsToTheTreeBeforeAQuicklyRepeatedDeletion) {
    for (const unsigned seed : zk::test::SeedRange(18)) {
        OrdersHistory history(seed);
        DirectoryBuilder& files = history.files;
        const Zxid intact = files.last();
        const auto before = PastTree::at(files.open(), intact).value();

        std::vector<std::string> deleted;
        const SessionId session = OrdersHistory::kCulprit;
        for (unsigned failures = seed % 3; failures > 0; --failures) {
            std::ranges::copy(history.deleteZnodes(session, 1 + history.random() % 6),
                              std::back_inserter(deleted));
            history.failToDelete(session);
            files.advance(static_cast<std::int64_t>(history.random() % 9'000));
            history.produce();
        }
        std::ranges::copy(history.deleteZnodes(session, SIZE_MAX), std::back_inserter(deleted));

        const auto directory = files.open();
        for (const std::string& path : deleted) {
            SCOPED_TRACE(path);
            const Deletion found = findDeleted(*directory, path, {1, 1}).value().at(0);
            EXPECT_EQ(deletionBefore(*directory, path, files.last()).value().value().lastIntact,
                      found.lastIntact);
            if (before->tree().find(path) == nullptr) {
                EXPECT_NE(PastTree::at(directory, found.lastIntact).value()->tree().find(path), nullptr);
                continue;
            }
            EXPECT_EQ(found.lastIntact, intact);
            EXPECT_EQ(found.deletedWith ? found.deletedWith->znodes : found.znodes, deleted.size());
        }
        EXPECT_FALSE(history.fullerThan(intact)) << "ordinary work causes no warning";
    }
}

TEST(WholeDeletions, AnInterruptedAttemptIsOfferedBeforeARestore) {
    for (const unsigned seed : zk::test::SeedRange(8)) {
        OrdersHistory history(seed);
        const Zxid intact = history.files.last();
        const std::size_t missing = history.deleteZnodes(OrdersHistory::kCulprit, 13 + seed % 9).size();
        history.files.advance(60'000);
        history.deleteZnodes(OrdersHistory::kCulprit + 1, SIZE_MAX);

        const Deletion second = findDeleted(*history.files.open(), "/orders", {1}).value().at(0);
        const FullerTree fuller = history.fullerThan(second.lastIntact).value();
        EXPECT_EQ(fuller.zxid, intact);
        EXPECT_EQ(fuller.missing, missing);
    }
}

TEST(WholeDeletions, AdvancingASequenceCounterDeletesNothing) {
    OrdersHistory history(1);
    history.files.as(OrdersHistory::kCulprit).create("/orders/queue/vivarium-counter");
    history.files.remove("/orders/queue/vivarium-counter");
    EXPECT_FALSE(history.fullerThan(history.files.last()));
}

TEST(WholeDeletions, AFailedAttemptIsOfferedEvenIfItDeletedOnlyAFewJobs) {
    for (const unsigned seed : zk::test::SeedRange(8)) {
        OrdersHistory history(seed);
        const Zxid intact = history.files.last();
        const std::size_t missing = 1 + history.random() % 9;
        for (std::size_t count = 0; count < missing; ++count)
            history.files.as(OrdersHistory::kCulprit).remove(OrdersHistory::job(history.consumed++));
        history.failToDelete(OrdersHistory::kCulprit);
        history.files.advance(11'000 + static_cast<std::int64_t>(history.random() % 300'000));
        history.produce();
        history.deleteZnodes(OrdersHistory::kCulprit + seed % 2, SIZE_MAX);

        const Deletion second = findDeleted(*history.files.open(), "/orders", {1}).value().at(0);
        const FullerTree fuller = history.fullerThan(second.lastIntact).value();
        EXPECT_EQ(fuller.zxid, intact);
        EXPECT_EQ(fuller.missing, missing);
    }
}

TEST(WholeDeletions, AFailedRequestOfTheApplicationDoesNotMakeItsWorkPartOfADeletion) {
    for (const unsigned seed : zk::test::SeedRange(18)) {
        OrdersHistory history(seed);
        for (unsigned failures = 1 + seed % 3; failures > 0; --failures) {
            history.failToDelete(OrdersHistory::kConsumer);
            history.files.advance(static_cast<std::int64_t>(history.random() % 60'000));
            history.work(static_cast<int>(history.random() % 20));
        }
        const Zxid intact = history.files.last();
        const std::size_t deleted = history.deleteZnodes(OrdersHistory::kCulprit, SIZE_MAX).size();

        const Deletion found = findDeleted(*history.files.open(), "/orders", {1}).value().at(0);
        EXPECT_EQ(found.lastIntact, intact);
        EXPECT_EQ(found.znodes, deleted);
    }
}

TEST(WholeDeletions, LaterWorkDoesNotHideADeletion) {
    OrdersHistory history(1);
    const Zxid intact = history.files.last();
    history.deleteZnodes(OrdersHistory::kCulprit, SIZE_MAX);
    history.files.as(OrdersHistory::kProducer).every(7000).create("/orders");
    history.files.create("/orders/queue");
    history.consumed = history.produced;
    history.work(60);

    const auto directory = history.files.open();
    for (const char* text : {"", "ord", "/orders", "orders/queue"}) {
        SCOPED_TRACE(text);
        EXPECT_EQ(findDeleted(*directory, text, {50, 5}).value().at(0).lastIntact, intact);

        const std::vector<Deletion> collapsed = findDeleted(*directory, text, {50, 5, true}).value();
        ASSERT_EQ(collapsed.size(), 2U);
        EXPECT_EQ(collapsed[1].zxid, history.files.last());
        EXPECT_EQ(collapsed[1].olderSiblings, 74U);
    }
}

} // namespace
} // namespace zk::inspect
