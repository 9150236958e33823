#include "viv/bench/bench_report.h"

#include <boost/json/serialize.hpp>
#include <gtest/gtest.h>

namespace zk::viv {

using namespace std::chrono_literals;

TEST(BenchReport, MedianAndSpread) {
    EXPECT_EQ(spreadOf({3, 1, 2}).median, 2);
    EXPECT_EQ(spreadOf({4, 1, 2, 3}).median, 2.5);
    EXPECT_EQ(spreadOf({3, 1, 2}).least, 1);
    EXPECT_EQ(spreadOf({3, 1, 2}).most, 3);
    EXPECT_EQ(spreadOf({7}).median, 7);
}

TEST(BenchReport, TextAndJson) {
    const BenchRound round{1000, 5000, 0, 1500us, 3ms, 10ms};
    EXPECT_EQ(roundText(1, round),
              "Round 1: 1000 ops/s, 5000 operations; latency: median 1.50 ms, p99 3.00 ms, max 10.00 ms\n");
    BenchRound refused = round;
    refused.refused = 3;
    EXPECT_TRUE(roundText(2, refused).ends_with("; FAILED operations: 3\n"));
    EXPECT_EQ(summaryText({round, round}), "Throughput: median 1000 ops/s, min 1000, max 1000 (rounds: 2)\n");
    const auto json = roundsJson({round});
    EXPECT_EQ(json.at("median").as_double(), 1000);
    EXPECT_EQ(json.at("rounds").at(0).at("p99Ms").as_double(), 3);
}

} // namespace zk::viv
