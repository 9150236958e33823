// Tests that two recordings are aligned at the start of their elections.
#include "tests/core/simulation/recording/sample.h"

#include <gtest/gtest.h>

namespace zk::recording {
namespace {

using trace::ServerState;

Recorded electing(int start, int looking, int end) {
    Recorded made;
    made.start = ms(start);
    made.end = ms(end);
    made.servers.resize(1);
    made.servers[0].sid = 1;
    made.events = {{ms(looking), {}, 1, trace::StateChanged{ServerState::Looking, {}, 0, {}}}};
    made.links = {{ms(looking), 1, 2, true}};
    made.notes = {{ms(looking), "now"}};
    return made;
}

TEST(Recorded, TwoAreAlignedByTheirFirstLooking) {
    Recorded one = electing(0, 200, 1000), other = electing(5000, 5900, 6200);
    align(one, other);
    EXPECT_EQ(firstLooking(one), ms(200));
    EXPECT_EQ(firstLooking(other), ms(200));
    EXPECT_EQ(other.links.front().at, ms(200));
    EXPECT_EQ(other.notes.front().at, ms(200));
    for (const Recorded* each : {&one, &other}) {
        EXPECT_EQ(each->start, ms(-700));
        EXPECT_EQ(each->end, ms(1000));
    }
}

TEST(Recorded, OneThatBeginsInAnElectionIsAlignedByItsStart) {
    Recorded one = electing(100, 200, 1000);
    one.servers[0].state = ServerState::Looking;
    EXPECT_EQ(firstLooking(one), ms(100));
    one.servers[0].state = ServerState::Leading;
    one.events.clear();
    EXPECT_EQ(firstLooking(one), ms(100));
}

} // namespace
} // namespace zk::recording
