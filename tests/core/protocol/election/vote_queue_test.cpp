#include "election/vote_queue.h"

#include <gtest/gtest.h>

namespace zk::election {
namespace {

TEST(VoteQueue, TheNewestMessageGoesOnce) {
    VoteQueue queue;
    EXPECT_EQ(queue.take(), std::nullopt);
    queue.send("a");
    queue.send("b");
    EXPECT_EQ(queue.take(), "b");
    EXPECT_EQ(queue.take(), std::nullopt);
}

TEST(VoteQueue, ANewConnectionBeginsWithTheLastMessage) {
    VoteQueue queue;
    queue.connected();
    EXPECT_EQ(queue.take(), std::nullopt) << "nothing was said yet";
    queue.send("a");
    EXPECT_EQ(queue.take(), "a");
    queue.connected();
    EXPECT_EQ(queue.take(), "a");
    queue.send("b");
    queue.connected();
    EXPECT_EQ(queue.take(), "b") << "not what is older than what waits";
}

} // namespace
} // namespace zk::election
