#include "base/time_format.h"

#include <gtest/gtest.h>

#include <limits>

namespace zk {
namespace {

using namespace std::chrono_literals;

TEST(TimeFormat, ADurationUsesTheUnitThatSuitsIt) {
    const std::pair<Duration, const char*> rows[] = {
        {-5s, "0 s"},      {0s, "0 s"},       {1240us, "1.2 ms"}, {840ms, "840 ms"}, {1s, "1 s"},
        {1399ms, "1.3 s"}, {10900ms, "10 s"}, {119s, "119 s"},    {120s, "2 min"},   {7199s, "119 min"},
        {2h, "2 h"},       {47h, "47 h"},     {48h, "2 days"},    {1000h, "41 days"}};
    for (const auto& [duration, text] : rows)
        EXPECT_EQ(durationText(duration).english(), text);
    for (int tenths = 11; tenths < 100; tenths += 2)
        EXPECT_EQ(durationText(tenths * 100ms).english(),
                  std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " s");
}

TEST(TimeFormat, ADurationNeedNotBeFinite) {
    using Seconds = std::chrono::duration<double>;
    EXPECT_EQ(durationText(Seconds(std::numeric_limits<double>::quiet_NaN())).english(), "0 s");
    EXPECT_TRUE(durationText(Seconds(std::numeric_limits<double>::infinity())).english().ends_with(" days"));
}

TEST(TimeFormat, ALatencyIsAlwaysInMilliseconds) {
    const std::pair<Duration, const char*> rows[] = {
        {40us, "0.0 ms"}, {2ms, "2.0 ms"}, {9940us, "9.9 ms"}, {9960us, "10 ms"}, {2500ms, "2500 ms"}};
    for (const auto& [latency, text] : rows)
        EXPECT_EQ(latencyText(latency).english(), text);
}

TEST(TimeFormat, DatesAreInUtcAndInEnglish) {
    EXPECT_EQ(utcText({1'709'179'445'006}, "%a %b %d %H:%M:%S,%L %Y-%m"), "Thu Feb 29 04:04:05,006 2024-02");
    EXPECT_EQ(utcText({-1}, "%Y-%m-%dT%H:%M:%S.%L"), "1969-12-31T23:59:59.999");
}

} // namespace
} // namespace zk
