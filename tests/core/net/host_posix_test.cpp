#include "hosts.h"

#include <unistd.h>

namespace zk::net {

TEST(Host, GoesOnWhenFileHandlesHaveRunOut) {
    Directory directory;
    Server server(standalone(directory));
    ASSERT_EQ(server.start(), "");
    Raw early(server.port());
    // Accepted before the handles are gone: else it takes one of those that are left for the other.
    ASSERT_TRUE(eventually([&] {
        std::promise<std::size_t> connections;
        server.host.status([&](const std::optional<admin::NodeStatus>& status) {
            connections.set_value(status->connections.size());
        });
        return connections.get_future().get() == 1;
    }));
    std::vector<int> handles;
    for (int handle = ::dup(0); handle >= 0; handle = ::dup(0))
        handles.push_back(handle);
    const auto free = [&](std::size_t count) {
        for (; count > 0 && !handles.empty(); --count, handles.pop_back())
            ::close(handles.back());
    };
    free(4); // enough for the test's own side of one connection
    Raw late(server.port());
    EXPECT_TRUE(server.record.says<trace::Log>("could not be accepted"));
    free(handles.size());
    late.send("ruok");
    early.send("ruok");
    EXPECT_TRUE(late.closed());
    EXPECT_TRUE(early.closed());
}

} // namespace zk::net
