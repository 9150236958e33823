// Monitors an address that may lead to several servers. The simulation in health_test has a random balancer.
#include "monitor/service.h"

#include "health/address_check.h"
#include "tests/core/tools/monitor/fakes.h"

namespace zk::monitor {
namespace {

// Returns the member at this server's address after its first poll.
health::Member firstPollOf(const FakeServer& server) {
    health::MonitorOptions options;
    options.connection.connect.servers = {server.address};
    options.interval = std::chrono::hours(1);
    options.timeout = host::kPatience;
    std::promise<health::Member> polled;
    const auto service = makeService(nullptr);
    const auto monitor = service->start(options, [&polled, done = false](const auto& report) mutable {
        if (report->rounds > 0 && !std::exchange(done, true)) polled.set_value(report->members.at(0));
    });
    return polled.get_future().get();
}

// The address leads to follower 3, but the last srvr of each check gets the given response.
health::Member memberIfLastStatusIs(const std::string& last) {
    int count = 0;
    return firstPollOf(FakeServer([&](const std::string& word) -> std::optional<std::string> {
        if (word == "conf") return "serverId=3\n";
        if (word != "srvr") return word + " is not executed because it is not in the whitelist.\n";
        return ++count % (health::AddressCheck::kRepeats + 1) == 0 ? last : "Received: 5\nMode: follower\n";
    }));
}

TEST(LoadBalancer, AnIdIsNotCombinedWithTheStateOfAnotherServer) {
    EXPECT_EQ(memberIfLastStatusIs("Received: 6\nMode: follower\n").id, 3);
    for (const char* const other : {"Received: 6\nMode: leader\n", "Received: 4\nMode: follower\n"}) {
        const health::Member member = memberIfLastStatusIs(other);
        EXPECT_FALSE(member.id) << other;
        EXPECT_TRUE(member.shared) << other;
    }
}

TEST(LoadBalancer, AnElectionDuringTheCheckIsNotMistakenForOne) {
    const health::Member member =
        memberIfLastStatusIs("This ZooKeeper instance is not currently serving requests\n");
    EXPECT_FALSE(member.id);
    EXPECT_FALSE(member.shared);
}

// An election can be over between two requests, so that the monitor never finds the server LOOKING.
TEST(LoadBalancer, AnElectionBetweenAnyTwoRequestsOfAPollIsNotMistakenForOne) {
    for (int before = 1; before <= health::AddressCheck::kRepeats; ++before) {
        int count = 0;
        const health::Member member =
            firstPollOf(FakeServer([&](const std::string& word) -> std::optional<std::string> {
                const bool leads = ++count > before; // The new role also restarts the packet counter.
                if (word == "conf") return "serverId=3\n";
                if (word == "mntr")
                    return leads ? "zk_server_state\tleader\n" : "zk_server_state\tfollower\n";
                if (word != "srvr") return word + " is not executed because it is not in the whitelist.\n";
                return leads ? "Received: 1\nMode: leader\n" : "Received: 5\nMode: follower\n";
            }));
        EXPECT_FALSE(member.shared) << before;
        EXPECT_EQ(member.id, 3) << before;
        EXPECT_EQ(member.state, health::State::Leading) << before;
    }
}

} // namespace
} // namespace zk::monitor
