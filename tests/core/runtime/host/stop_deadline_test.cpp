#include "host/quit.h"

#include <gtest/gtest.h>

namespace zk::host {
namespace {

TEST(StopDeadlineDeathTest, EndsAProcessThatHangsAfterTheRequest) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    const auto hang = [] {
        Quit quit, never;
        const StopDeadline deadline(quit, std::chrono::milliseconds(1));
        quit.request();
        never.wait();
    };
    EXPECT_EXIT(hang(), testing::ExitedWithCode(1), "did not stop in time");
}

} // namespace
} // namespace zk::host
