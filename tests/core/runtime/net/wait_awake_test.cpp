#include "net/wait_awake.h"

#include <gtest/gtest.h>

namespace zk::net {
namespace {

using std::chrono::microseconds;

// Something that is awaited again and again, and comes after so many microseconds.
class Awaited {
  public:
    // For how long it was to be looked for awake before it came.
    Duration comesAfter(std::int64_t us) {
        at_ += microseconds(1000);
        prompt_.await(at_);
        const Duration awake = std::max(prompt_.awakeUntil() - at_, Duration());
        at_ += microseconds(us);
        prompt_.came(at_);
        EXPECT_EQ(prompt_.awakeUntil(), Instant()) << "what has come is not looked for";
        return awake;
    }
    void comesPromptly(int times) {
        while (times-- > 0)
            comesAfter(40);
    }

  private:
    Instant at_{std::chrono::hours(1)};
    Promptness prompt_{microseconds(100)};
};

TEST(WaitAwake, WhatComesPromptlyIsLookedForOnceThatIsProven) {
    Awaited request;
    for (int time = 0; time < Promptness::kProof; ++time)
        EXPECT_EQ(request.comesAfter(40), Duration()) << time;
    EXPECT_EQ(request.comesAfter(40), microseconds(100));
    EXPECT_EQ(request.comesAfter(100), microseconds(100)) << "at the very end of it";
}

TEST(WaitAwake, ASlowClientIsNeverLookedFor) {
    Awaited request;
    for (int time = 0; time < 1000; ++time)
        EXPECT_EQ(request.comesAfter(101 + time), Duration());
    // Nor one who is quick now and then.
    for (int time = 0; time < 100; ++time) {
        for (int quick = 1; quick < Promptness::kProof; ++quick)
            EXPECT_EQ(request.comesAfter(40), Duration());
        EXPECT_EQ(request.comesAfter(5000), Duration());
    }
}

TEST(WaitAwake, WhoStaysAwayIsLookedForInVainOnce) {
    Awaited request;
    request.comesPromptly(100);
    EXPECT_EQ(request.comesAfter(1000000), microseconds(100));
    for (int time = 0; time < Promptness::kProof; ++time)
        EXPECT_EQ(request.comesAfter(40), Duration()) << "the proof begins anew";
    EXPECT_EQ(request.comesAfter(40), microseconds(100));
}

// A client that is told of changes, and asks nothing of it.
TEST(WaitAwake, WhoOnlyListensIsLookedForInVainOnce) {
    Promptness prompt{microseconds(100)};
    Instant at{std::chrono::hours(1)};
    for (int time = 0; time < Promptness::kProof; ++time)
        prompt.await(at), prompt.came(at += microseconds(40));
    prompt.await(at);
    EXPECT_NE(prompt.awakeUntil(), Instant());
    for (int time = 0; time < 10; ++time) {
        prompt.await(at += microseconds(1000));
        EXPECT_EQ(prompt.awakeUntil(), Instant()) << time;
    }
}

TEST(WaitAwake, WhatNobodyAwaitsTellsNothing) {
    Promptness prompt{microseconds(100)};
    Instant at{std::chrono::hours(1)};
    for (int time = 0; time < 2 * Promptness::kProof; ++time)
        prompt.came(at += microseconds(1));
    prompt.await(at);
    EXPECT_EQ(prompt.awakeUntil(), Instant());
}

TEST(WaitAwake, OnlyABusyMachineMakesTheRestLong) {
    Rest rest;
    const auto takenAwayAfter = [&rest](Duration awake) {
        const Instant from = rest.until() + awake, to = from + microseconds(9000);
        rest.takenAway(from, to);
        return rest.until() - to;
    };
    for (int time = 0; time < 10; ++time)
        EXPECT_EQ(takenAwayAfter(microseconds(100000)), Rest::kShortest);
    for (const int times : {4, 16, 64})
        EXPECT_EQ(takenAwayAfter(microseconds(200)), Rest::kShortest * times);
    for (int time = 0; time < 100; ++time)
        EXPECT_EQ(takenAwayAfter(microseconds(200)), Rest::kLongest);
    EXPECT_EQ(takenAwayAfter(microseconds(100000)), Rest::kShortest);
}

TEST(WaitAwake, NothingIsLookedForWhereSleepingIsRight) {
    WaitAwake awake;
    int looks = 0;
    EXPECT_FALSE(awake.wait(Instant(), [&] { return ++looks > 0; }));
    EXPECT_FALSE(awake.wait(now() - microseconds(1), [&] { return ++looks > 0; }));
    EXPECT_EQ(looks, 0);
}

} // namespace
} // namespace zk::net
