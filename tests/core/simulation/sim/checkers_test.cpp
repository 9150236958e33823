// Tests that the checkers accept valid histories that random seeds may never produce. planted_test.cpp tests
// that they detect bugs.
#include "sim/checkers.h"

#include <gtest/gtest.h>

namespace zk::sim {

namespace {

TEST(AllCommitTheSame, WhatALeaderCommitsBeforeItGoesTheNextOneCommitsAgain) {
    World world{{}};
    world.start(1);
    const auto checker = allCommitTheSame();
    const auto tell = [&](trace::What what) { checker->event({{}, {}, 1, std::move(what)}, world); };
    for (int leader = 2; leader <= 3; ++leader) {
        tell(trace::SyncStarted{1, jute::PacketType::Diff, Zxid(1, 2)});
        tell(trace::Committed{Zxid(1, 1)});
    }
    EXPECT_EQ(checker->violations(), Violations());
    tell(trace::Committed{Zxid(1, 1)});
    EXPECT_EQ(checker->violations().size(), 1U) << "by the same leader";
}

} // namespace

} // namespace zk::sim
