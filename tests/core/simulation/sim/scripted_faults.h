// Building blocks for the scripts of scenarios. Server 1 never wins the first election of an ensemble.
#pragma once

#include "sim/run.h"

#include <gtest/gtest.h>

namespace zk::sim {

// Runs the world until a leader serves, and returns it. The test fails if none does.
inline Sid awaitServingLeader(World& world) {
    Sid leader = 1;
    const auto isFound = [&] {
        for (const Sid sid : world.servers()) {
            const server::Node* const node = world.node(sid);
            if (node == nullptr || !node->serving() || node->state() != trace::ServerState::Leading) continue;
            leader = sid;
            return true;
        }
        return false;
    };
    EXPECT_TRUE(world.runUntil(isFound, std::chrono::seconds(60)));
    return leader;
}

inline void killAndRestart(World& world, Sid sid) {
    world.kill(sid);
    world.start(sid);
}

inline void expireSessionsOn(World& world, Sid leader) {
    world.turn(leader, [](server::Node& node) {
        const auto sessions = node.tree().sessions();
        for (const auto& [session, timeout] : sessions)
            node.expireSession(session);
    });
}

inline void delayAllDisks(World& world, Duration delay) {
    for (const Sid sid : world.servers())
        world.setDiskDelay(sid, delay);
}

} // namespace zk::sim
