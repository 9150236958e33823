// Servers whose buffers are full after a few writes, for the tests of back-pressure and slow disks.
#pragma once

#include "driver.h"

namespace zk::server::testing {

inline constexpr std::size_t kValueBytes = 10'000;
inline constexpr std::size_t kSmallLimit = 4 * kValueBytes;
inline constexpr std::size_t kOverSmallLimit =
    kSmallLimit + kValueBytes + 1000; // One more item may be accepted.
inline constexpr std::size_t kBurst = 50;

inline void useSmallLimits(config::ServerConfig& config) {
    config::BufferLimits& limits = config.buffers;
    limits.clientRequests = limits.writes = limits.diskBacklog = kSmallLimit;
    limits.committedLog = limits.learnerQueue = limits.leaderBacklog = kSmallLimit;
    limits.clientOutput = limits.diskBatch = limits.learnerOutput = kValueBytes;
}

inline std::string largeValue(char letter) {
    std::string value(kValueBytes, letter);
    return value;
}

inline void sendWrites(TestClient& client, std::size_t count = kBurst) {
    for (std::size_t index = 0; index < count; ++index)
        client.send(OpCode::SetData, jute::SetDataRequest{"/large", largeValue('w'), -1});
}

struct PeerBackPressure : ::testing::Test {
    PeerBackPressure() {
        EXPECT_TRUE(world.awaitServing(slow) && world.awaitServing(fast));
        client.emplace(world, leader);
        EXPECT_TRUE(client->connect());
        client->create("/large");
    }
    void expectCaughtUp() {
        world.settle();
        for (const Sid sid : world.servers()) {
            EXPECT_EQ(world.node(sid).lastZxid(), world.node(leader).lastZxid());
            EXPECT_EQ(world.node(sid).tree().digest(), world.node(leader).tree().digest());
        }
    }
    bool lostALink() { return world.trace(leader).says<trace::LinkDown>("quorum link"); }

    World world{3, useSmallLimits};
    const Sid leader = world.awaitLeader(), slow = leader % 3 + 1, fast = slow % 3 + 1;
    std::optional<TestClient> client;
};

} // namespace zk::server::testing
