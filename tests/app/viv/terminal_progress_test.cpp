// Tests the line that shows the progress of a shell command.
#include "viv/common/terminal_progress.h"

#include <gtest/gtest.h>

#include <future>
#include <sstream>

namespace zk::viv {
namespace {

TEST(TerminalProgressLine, AppearsWhileTheCallerBlocksAndIsErased) {
    std::ostringstream terminal;
    std::promise<void> described;
    {
        bool isFirst = true;
        const TerminalProgress progress(terminal, [&] {
            if (std::exchange(isFirst, false)) described.set_value();
            return "busy";
        });
        described.get_future().wait();
    }

    EXPECT_TRUE(terminal.str().starts_with("\rbusy\r")) << terminal.str();
    EXPECT_TRUE(terminal.str().ends_with("\r    \r")) << terminal.str();
}

TEST(TerminalProgressLine, LeavesAQuestionAlone) {
    std::ostringstream terminal;
    TerminalProgress progress(terminal, [] { return "busy"; });
    progress.show("50%");
    progress.show({});

    EXPECT_TRUE(progress.suspendFor([&] {
        const std::string before = terminal.str();
        std::this_thread::sleep_for(TerminalProgress::kDelay + TerminalProgress::kInterval);
        return before.find("\r50%") != std::string::npos && before.ends_with(" \r") &&
               terminal.str() == before;
    }));
}

} // namespace
} // namespace zk::viv
