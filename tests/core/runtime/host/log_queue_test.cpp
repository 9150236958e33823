// A text log whose file cannot be written for a while.
#include "host/log_queue.h"

#include <future>
#include <gtest/gtest.h>

namespace zk::host {
namespace {

TEST(LogQueue, AHungLogCountsDroppedLinesAndKeepsTheLastError) {
    constexpr std::size_t kLineBytes = 1000, kLines = 3 * LogQueue::kLimitBytes / kLineBytes;
    std::promise<void> thaw;
    std::vector<std::string> written;
    {
        LogQueue queue([&written, thawed = thaw.get_future().share()](const LogQueue::Line& line) {
            thawed.wait();
            written.push_back(line.text);
        });
        for (std::size_t index = 0; index < kLines; ++index)
            queue.add(trace::Severity::Info, std::string(kLineBytes, 'x'));
        queue.add(trace::Severity::Error, "the cause");
        thaw.set_value();
    }

    const std::size_t kept = written.size() - 2;
    EXPECT_LE(kept * kLineBytes, LogQueue::kLimitBytes);
    EXPECT_TRUE(written.at(kept).starts_with("dropped " + std::to_string(kLines - kept) + " log lines"));
    EXPECT_EQ(written.back(), "the cause");
}

} // namespace
} // namespace zk::host
