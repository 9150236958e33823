#include "fixture.h"

#include "net/held_ports.h"

namespace zk::net {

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

} // namespace zk::net
