// Tests that a transaction which a leader tells a learner to discard never returns.
#include "server/recovery.h"
#include "sim/machine.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <initializer_list>
#include <memory>
#include <string>
#include <vector>

namespace zk::sim {
namespace {

// All servers have the znode /only-on-1. Server 3 is stopped, and has also logged the creation of /only-on-3.
// The other two servers have started a new epoch without it.
class DivergedServer : public testing::Test {
  protected:
    void begin(bool offersTruncation) {
        WorldOptions options;
        options.network.electionLoss = 0;
        options.configure = [offersTruncation](config::ServerConfig& config) {
            config.offersTruncation = offersTruncation;
        };
        world = std::make_unique<World>(options);
        world->onEvent([this](const trace::Event& event) {
            if (const auto* const sync = event.as<trace::SyncStarted>(); sync != nullptr && event.server == 3)
                methods += std::string(name(sync->way)) + " ";
        });
        startAndServe({1, 2, 3});
        stopAllAndAdvance(1);
        startAndServe({1, 2});
        startAndServe({3});
        stopAllAndAdvance(3);
        startAndServe({1, 2});
        methods.clear();
    }
    void stopAllAndAdvance(Sid advanced) {
        for (const Sid sid : world->servers())
            world->stop(sid);
        ASSERT_TRUE(world->workAtRest(advanced, server::AtRest::Advance));
    }
    void startAndServe(std::initializer_list<Sid> servers) {
        for (const Sid sid : servers)
            world->start(sid);
        ASSERT_TRUE(world->runUntil(
            [&] {
                return std::ranges::all_of(servers, [&](Sid sid) { return world->node(sid)->serving(); });
            },
            std::chrono::seconds(30)));
    }
    // Writes a snapshot that includes the extra transaction, as an Apache server does during an election.
    void takeSnapshot(bool deleteOlderFiles) {
        const World::Machine& machine = world->machine(3);
        storage::StoreOptions options;
        options.dataDir = machine.config.dataDir;
        const auto store = *storage::Store::open(*machine.disk, options);
        const auto recovered = server::recover(*store, machine.config);
        ASSERT_TRUE(recovered && recovered->tree->find("/only-on-3") != nullptr);
        std::string body;
        for (const auto view = recovered->tree->view(); view->next(body, 1 << 20);) {
        }
        ASSERT_TRUE(store->beginSnapshot(recovered->lastLogged) && store->snapshotPiece(body) &&
                    store->finishSnapshot(recovered->tree->digest()));
        if (deleteOlderFiles) {
            ASSERT_TRUE(store->purge(1));
        }
    }
    void expectDiscardedForGood(const std::string& expectedMethods) {
        startAndServe({3});
        EXPECT_EQ(methods, expectedMethods);
        world->crash(3);
        world->start(3); // The server has now read its disk, and has not contacted the leader.
        const tree::DataTree& tree = world->node(3)->tree();
        EXPECT_EQ(tree.find("/only-on-3"), nullptr);
        EXPECT_NE(tree.find("/only-on-1"), nullptr);
        EXPECT_EQ(tree.digest(), world->node(2)->tree().digest());
        EXPECT_EQ(world->faults(), std::vector<std::string>());
    }

    std::unique_ptr<World> world;
    std::string methods; // The synchronisation packets that server 3 has received.
};

TEST_F(DivergedServer, ReceivesTrunc) {
    begin(true);
    expectDiscardedForGood("TRUNC ");
}

TEST_F(DivergedServer, ReceivesSnapIfItMayBeAnApacheServer) {
    begin(false);
    expectDiscardedForGood("SNAP ");
}

TEST_F(DivergedServer, DeletesASnapshotThatContainsTheTransaction) {
    begin(true);
    takeSnapshot(false);
    expectDiscardedForGood("TRUNC ");
}

TEST_F(DivergedServer, ReceivesSnapIfItHasNoOlderSnapshot) {
    begin(true);
    takeSnapshot(true);
    expectDiscardedForGood("TRUNC SNAP ");
}

} // namespace
} // namespace zk::sim
