// Who has a port. Wine does not tell, and macOS is not asked.
#include "tests/core/host/hosts.h"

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
