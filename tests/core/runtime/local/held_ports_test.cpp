#include "tests/core/runtime/host/fixture.h"

#include "local/held_ports.h"
#include "net/clock.h"

#include <list>

namespace zk::local {

using namespace host;

TEST(HeldPorts, ThatOfAServerThatIsDownGoesToNoOtherLab) {
    HeldPorts other;
    config::ServerConfig server;
    {
        HeldPorts own;
        do
            server.client.port = freePort();
        while (!own.finder()("127.0.0.1", server.client.port));
        own.release(server);
        EXPECT_TRUE(portIsFree("127.0.0.1", server.client.port)) << "for its server";
        EXPECT_FALSE(other.finder()("127.0.0.1", server.client.port));
    }
    EXPECT_TRUE(other.finder()("127.0.0.1", server.client.port));
}

TEST(HeldPorts, LeaveNoServerThatCallsEarlyWithoutAnAnswer) {
    constexpr int kCallers = 12;
    HeldPorts own;
    std::uint16_t port = freePort();
    while (!own.finder()("127.0.0.1", port))
        port = freePort();
    Loop loop;
    std::list<Dial> calls;
    int over = 0, connected = 0;
    for (int each = 0; each < kCallers; ++each)
        calls.emplace_back(loop, "127.0.0.1", port, 20s, [&](const Result<std::unique_ptr<Stream>>& stream) {
            ++over;
            connected += int(stream.has_value());
        });
    while (over < kCallers)
        loop.turn(now() + 1s);
    EXPECT_EQ(connected, kCallers);
}

} // namespace zk::local
