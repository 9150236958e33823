// Finding the process that uses a port. Wine does not report it, and it is not implemented for macOS.
#include "tests/core/runtime/host/hosts.h"

namespace zk::net {

using namespace host;

TEST(PortHolder, IsNamedByAServerThatCannotHaveThePort) {
    Directory directory, other;
    Server first(standalone(directory)), second(standalone(other));
    ASSERT_EQ(first.start(), "");
    second.config.client.port = first.port();
    const std::string problem = second.start();
    EXPECT_NE(problem.find("in use by net_test (process "), std::string::npos) << problem;
}

} // namespace zk::net
