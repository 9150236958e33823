// A lab must not take the port of a running ZooKeeper, and a server must not take that of a lab.
#include "net/port_overlap.h"

#include "net/clock.h"
#include "net/sockets.h"

#include <gtest/gtest.h>
#include <optional>

namespace zk::net {
namespace {

// Follows the rule of macOS and Windows, which refuse only the identical address.
bool overlaps(std::string_view wanted, std::string_view listening) {
    return overlapsListener(wanted, [&](std::string_view address) { return address == listening; });
}

TEST(PortOverlap, WildcardAndLoopbackAddressesOverlapInBothOrders) {
    for (const auto& [one, other] : {std::pair("::", "127.0.0.1"), std::pair("::", "::1"),
                                     std::pair("::", "0.0.0.0"), std::pair("0.0.0.0", "127.0.0.1")}) {
        EXPECT_TRUE(overlaps(one, other)) << one << " after " << other;
        EXPECT_TRUE(overlaps(other, one)) << other << " after " << one;
    }
    EXPECT_TRUE(overlaps("192.0.2.7", "0.0.0.0"));
}

TEST(PortOverlap, SeparateAddressesMayShareAPort) {
    EXPECT_FALSE(overlaps("127.0.0.2", "127.0.0.1"));
    EXPECT_FALSE(overlaps("::1", "127.0.0.1"));
    EXPECT_FALSE(overlaps("::1", "0.0.0.0"));
}

// Linux refuses these by itself. On other systems this test checks our probes.
TEST(PortOverlap, ASecondListenerIsRefused) {
    for (const auto& [first, second] : {std::pair("", "127.0.0.1"), std::pair("0.0.0.0", "127.0.0.1"),
                                        std::pair("127.0.0.1", "0.0.0.0"), std::pair("127.0.0.1", "")}) {
        Loop loop;
        const auto running = Listener::open(loop, first, 0, 1, Core::tr("port"));
        ASSERT_TRUE(running);
        const std::uint16_t port = (*running)->port();
        EXPECT_FALSE(portIsFree("127.0.0.1", port)) << first;
        const auto refused = Listener::open(loop, second, port, 1, Core::tr("port"));
        ASSERT_FALSE(refused) << second << " after " << first;
        EXPECT_NE(refused.error().message().find("in use"), std::string::npos) << refused.error().message();
    }
}

// Returns the address from which the listener sees a connection to `host`, or an empty text if there is none.
std::string addressOfCaller(Loop& loop, Listener& listener, const std::string& host) {
    std::optional<std::string> seen;
    std::unique_ptr<Stream> outgoing;
    listener.accept([&](std::unique_ptr<Stream> stream) { seen = stream->address(); },
                    [](const Sentence&) {});
    const Dial dial(loop, host, listener.port(), std::chrono::seconds(30),
                    [&](Result<std::unique_ptr<Stream>> stream) {
                        if (stream) outgoing = std::move(*stream);
                        if (!stream) seen = "";
                    });
    for (const Instant end = now() + std::chrono::seconds(60); !seen && now() < end;)
        loop.turn(end);
    return seen.value_or("timeout");
}

TEST(WildcardListener, AcceptsBothFamiliesAndReportsIpv4AddressesPlainly) {
    const bool hasIpv6 = portIsFree("::1", 0);
    const auto seenBy = [](const std::string& listening, const std::string& host) {
        Loop loop;
        return addressOfCaller(loop, *Listener::open(loop, listening, 0, 1, Core::tr("port")).value(), host);
    };
    for (const std::string wildcard : {"", "0.0.0.0", "::"}) {
        if (wildcard == "::" && !hasIpv6) continue;
        EXPECT_EQ(seenBy(wildcard, "127.0.0.1"), "127.0.0.1") << wildcard;
        EXPECT_EQ(seenBy(wildcard, "::1"), hasIpv6 ? "::1" : "") << wildcard;
    }
    EXPECT_EQ(seenBy("127.0.0.1", "::1"), "");
}

} // namespace
} // namespace zk::net
